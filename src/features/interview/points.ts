/**
 * Decides what an interview earns. The bot can't hear a voice call, and friends grade each other, so points follow the
 * time spent and never what an assessment or a vote says.
 */

import { MINUTE_MS } from '@quorum/util';
import { sumBy } from 'es-toolkit';
import { canSender } from '../../bot/assistant-policy.ts';
import type { Learner } from '../../infra/db/index.ts';
import { INTERVIEW_POINTS, recordAchievement, recordPractice } from '../practice/index.ts';
import type { BehavioralRoundInput } from './behavioral/state-machine.ts';
import { recordDeepDiveResults } from './debrief/results.ts';
import { type InterviewState, isTeamInterview } from './interview.ts';
import type { InterviewParticipant } from './participants.ts';
import type { InterviewContext, InterviewServices } from './services.ts';
import type { InterviewMove } from './state-machine.ts';
import type { BehavioralRound } from './store/behavioral-rounds.ts';
import type { InterviewRecord, InterviewRepository } from './store/interviews.ts';

type Store = InterviewContext['store'];

const { perMinute, minMinutes, maxMinutes } = INTERVIEW_POINTS;
/** The bot reads all of a solo interview, so there each message or design vouches for at most this many minutes. */
const SOLO_MINUTES = { message: 3, design: 10 };
/** How many of the latest interviews and answers are searched for a repeat or an overlap. */
const HISTORY_LENGTH = 200;
const WORK_MOVES: readonly InterviewMove['type'][] = ['message', 'interviewer-message', 'enter-design'];

/** Returns the minutes that count, which are 0 for an interview that is unfinished or too short. */
function countActiveMinutes(interview: InterviewState): number {
  const {
    clock,
    messageCount,
    design: { submissions },
  } = interview;
  if (clock.status !== 'over') return 0;
  // The start of its last section is the last sign that anyone was in an abandoned interview.
  const elapsedMs = clock.endReason === 'left' ? clock.sectionStartMs : clock.elapsedMs;
  const vouched = isTeamInterview(interview)
    ? maxMinutes
    : messageCount * SOLO_MINUTES.message + submissions.length * SOLO_MINUTES.design;
  const minutes = Math.min(Math.floor(elapsedMs / MINUTE_MS), vouched, maxMinutes);
  return minutes < minMinutes ? 0 : minutes;
}

/** Says why a finished team interview earns nothing, or returns `undefined` if it was long enough. */
export const explainTooShort = (interview: InterviewState): string | undefined =>
  countActiveMinutes(interview) === 0
    ? `An interview of under ${minMinutes} minutes earns no leaderboard points.`
    : undefined;

/** Only the first award for a learner and an interview counts. */
function award(
  record: InterviewRecord,
  learner: Learner,
  points: number,
  at: number,
  store: Store,
): Promise<number> {
  // SQLite can reuse the id of an erased interview, so the start time is part of the key.
  const id = `interview:${record.id}:${record.at}` as const;
  const row = {
    id,
    eventKey: `${id}:${learner.id}`,
    mode: 'interview',
    topic: 'mock-interview',
    detail: record.state.problem,
    score: 1,
  };
  return recordAchievement(
    { ...row, learner, channelRef: record.channelRef, level: record.state.level, at },
    points,
    store,
  );
}

/** Anyone can be named or let a timer run, so only a vote, whatever it says, shows that a team interview took place. */
function listEarners(
  { learner, state }: InterviewRecord,
  participants: readonly InterviewParticipant[],
): number[] {
  const voters = participants.flatMap((one) => (one.ballot && one.role !== 'observer' ? one.learner : []));
  return isTeamInterview(state) && voters.length === 0 ? [] : [learner, ...voters];
}

/** Lists those who have already been through this problem with this candidate. Solo and team interviews count apart. */
async function listRepeaters({ id, learner, state }: InterviewRecord, store: Store): Promise<number[]> {
  const repeaters: number[] = [];
  for (const other of await store.interviews.listByLearner(learner, HISTORY_LENGTH)) {
    const isSame =
      other.state.problem === state.problem && isTeamInterview(other.state) === isTeamInterview(state);
    if (other.id === id || !isSame || countActiveMinutes(other.state) === 0) continue;
    repeaters.push(...listEarners(other, await store.interviews.listParticipants(other.id)));
  }
  return repeaters;
}

/** Of the `minutes` before `end` (epoch milliseconds), counts those that no other interview has paid the learner for. */
async function countUnpaidMinutes(
  learner: number,
  minutes: number,
  end: number,
  store: Store,
): Promise<number> {
  const paid = (await store.answers.listByLearner(learner, HISTORY_LENGTH)).filter(
    ({ mode }) => mode === 'interview',
  );
  const overlapMs = sumBy(paid, ({ at, points }) => {
    const start = Math.max(end - minutes * MINUTE_MS, at - (points / perMinute) * MINUTE_MS);
    return Math.max(0, Math.min(end, at) - start);
  });
  return Math.max(0, minutes - Math.round(overlapMs / MINUTE_MS));
}

/** Credits everyone who took part in a finished interview and hasn't been credited yet. */
export async function creditIfOver(record: InterviewRecord, store: Store): Promise<void> {
  const { state, channelRef } = record;
  const minutes = countActiveMinutes(state);
  if (state.clock.status !== 'over' || minutes === 0 || state.interviewer.kind === 'assistant') return;
  // An abandoned interview can be closed days later, on a day when nobody practiced.
  const at = state.clock.endReason === 'left' ? record.at + state.clock.sectionStartMs : state.clock.since;
  const repeaters = await listRepeaters(record, store);
  const participants = await store.interviews.listParticipants(record.id);
  const earners = listEarners(record, participants);
  const people = [record, ...participants];
  // Every transaction locks learners in the same order, which prevents deadlocks.
  for (const { learner: id } of people.sort((a, b) => a.learner - b.learner)) {
    const learner = await store.learners.get(id);
    if (!learner) continue;
    if (!earners.includes(id) || repeaters.includes(id))
      await recordPractice({ learner, channelRef, store }, at);
    else
      await award(record, learner, perMinute * (await countUnpaidMinutes(id, minutes, at, store)), at, store);
  }
}

/** Credits a move, and the interview if the move ended it. Call it in the move's transaction. It is safe to repeat. */
export async function creditInterviewMove(
  record: InterviewRecord,
  { type }: InterviewMove,
  context: InterviewContext,
): Promise<void> {
  const { store, learner, now } = context;
  if (WORK_MOVES.includes(type)) {
    await recordPractice(context, now());
    // An award of nothing takes the place of the one that the member would get at the end.
    if (!canSender('compete', context) && record.state.interviewer.kind !== 'assistant')
      await award(record, learner, 0, now(), store);
  }
  await creditIfOver(record, store);
  await recordDeepDiveResults(record, context);
}

/** Applies an update that no member made, and credits the interview in the same transaction if that ended it. */
export const applyUpdateAndCredit = (
  services: InterviewServices,
  ...update: Parameters<InterviewRepository['applyUpdate']>
) =>
  services.store.transaction(async () => {
    const result = await services.store.interviews.applyUpdate(...update);
    if (!result) return undefined;
    await creditIfOver(result.record, services.store);
    await recordDeepDiveResults(result.record, services);
    return result;
  });

/** A behavioral round has no clock to earn points by, but it keeps the streaks of its candidate and partner. */
export async function creditBehavioralMove(
  round: BehavioralRound,
  { type }: BehavioralRoundInput,
  { store, now }: InterviewContext,
): Promise<void> {
  const { channelRef, state } = round;
  const partner = state.isSolo ? undefined : round.partner;
  const isOnCall = partner !== undefined && now() - round.at >= minMinutes * MINUTE_MS;
  if (type !== 'answer' && type !== 'partial-answer' && !isOnCall) return;
  for (const id of [round.learner, ...(partner ? [partner.learner] : [])].sort((a, b) => a - b)) {
    const learner = await store.learners.get(id);
    if (learner) await recordPractice({ learner, channelRef, store }, now());
  }
}
