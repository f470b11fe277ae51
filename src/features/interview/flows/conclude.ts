/** Every kind of round ends here, whether by a press, by the timer or by the bot's removal. */

import { type Learner, ONLY_MESSAGE } from '../../../infra/db/index.ts';
import { recordAchievement, recordPractice } from '../../practice/index.ts';
import { abandonRound, type BehavioralRoundState } from '../rules/behavioral.ts';
import { hasWholeStory, isDesignCompleted, isTeamRoundCompleted } from '../rules/credit-rules.ts';
import { beganAsTeam } from '../rules/design.ts';
import type { InterviewServices } from '../services.ts';
import type { Attendance } from '../store/attendance.ts';
import type { InterviewRepository } from '../store/interviews.ts';
import {
  getRoundKey,
  getSubject,
  listActiveParts,
  loadWholeRound,
  type Round,
  type RoundPart,
} from '../store/rounds.ts';
import { recordDeepDiveResults } from './deep-dive-results.ts';

/** The kind of message in the outbox that keeps a team's closing card up to date. */
export const FEEDBACK_FOLLOW_UP = 'feedback-follow-up';

/**
 * Decides for whom a finished round counts, and stores that with its unit and its points. Call it in the transaction of
 * every change that may end a round, and of any later feedback or tick. It only ever adds credit, and
 * starts a team's wait for feedback.
 */
export async function concludeIfOver(part: RoundPart, services: InterviewServices): Promise<void> {
  const round = await loadWholeRound(part, services);
  if (!round.isOver) return;
  // Rehearsing a saved story takes minutes, so it fills neither a unit's mark nor one of the plan's rounds.
  if (round.stories?.state.savedStoryId !== undefined) return;
  await credit(round, services);
  if (round.isTeam)
    await services.store.outbox.enqueue({
      kind: FEEDBACK_FOLLOW_UP,
      subject: getSubject(round.last),
      occasion: ONLY_MESSAGE,
      place: round.last.channelRef,
    });
  if (round.design) await recordDeepDiveResults(round.design, services);
}

/** Erasing a member removes the proof that they took part, so a running round that already counts is credited first. */
export async function creditPartners(learner: number, services: InterviewServices): Promise<void> {
  const { store } = services;
  const keys = (await store.attendance.listByLearner(learner)).map(({ round }) => round);
  const running = await listActiveParts(services);
  for (const part of running.filter((one) => keys.includes(getRoundKey(one))))
    if (isTeamRoundCompleted(part.learner, await store.attendance.listByRound(getRoundKey(part))))
      await store.transaction(async () => credit(await loadWholeRound(part, services), services));
}

async function credit(round: Round, { store, planAdvisor }: InterviewServices): Promise<void> {
  const { first, last, stories, design } = round;
  const people = await store.attendance.lockRound(getRoundKey(first));
  const isTeam = isTeamRoundCompleted(first.learner, people);
  const hasStories = stories !== undefined && (isTeam || hasWholeStory(stories.state));
  const isTeamDesign = isTeam && design !== undefined && beganAsTeam(design.state);
  const at = Math.max(round.endedAt, ...people.map((one) => one.at));
  for (const before of people) {
    const isCandidate = before.learner === first.learner;
    // An Amazon round whose design was left unfinished, or was taken without the partner, counts for its stories.
    const hasDesign = design && (isTeamDesign || (isCandidate && isDesignCompleted(design.state)));
    const problem = hasDesign ? design.state.problem : null;
    const counts = isTeam || (isCandidate && (problem !== null || hasStories));
    const countedAs = isTeam ? 'team' : (before.countedAs ?? 'solo');
    const isNew = countedAs !== before.countedAs || (problem !== null && before.problem === null);
    const learner = counts && isNew && (await store.learners.get(before.learner));
    if (!learner) continue;
    if (before.role === 'observer' && !isCandidate) {
      await recordPractice({ learner, channelRef: last.channelRef, store }, at);
      continue;
    }
    const result = {
      countedAs,
      unitId:
        before.unitId ?? (await planAdvisor.findInterviewUnit(learner, { ...before, problem, at })) ?? null,
      problem,
      seenProblem: before.seenProblem ?? problem,
      at,
      hasStories: isCandidate && hasStories,
      isAmazonRound: isCandidate && problem !== null && design?.state.stories?.areAllTold === true,
    } as const;
    if (!before.usedAssistant) await awardPoints(round, learner, result, store);
    await store.attendance.update(before, result);
  }
}

async function awardPoints(
  { first, last }: Round,
  learner: Learner,
  { countedAs, problem, at }: Pick<Attendance, 'countedAs' | 'problem' | 'at'>,
  store: InterviewServices['store'],
): Promise<void> {
  const detail = problem ?? 'behavioral';
  const row = { mode: 'interview', topic: 'mock-interview', level: first.state.level, score: 1, detail };
  const work = { ...row, learner, channelRef: last.channelRef, at };
  const id = `interview:${getRoundKey(first)}:${first.at}` as const;
  const soloKey = `${id}:solo`;
  if (countedAs === 'solo') {
    // A repeat of a problem earns nothing, and stays out of the answer log.
    const isRepeat =
      problem !== null &&
      (await store.attendance.listByLearner(learner.id)).some(
        (other) => other.countedAs === 'solo' && other.problem === problem && !other.usedAssistant,
      );
    if (isRepeat) return;
    await recordAchievement(
      { ...work, id: `interview:solo:${detail}`, eventKey: soloKey },
      ({ isFirstAttempt, wasUndone }) => (isFirstAttempt || wasUndone ? { kind: 'task' } : {}),
      store,
    );
    return;
  }
  const eventKey = `${id}:${learner.id}`;
  const { points } = await recordAchievement({ ...work, id, eventKey }, { kind: 'interview' }, store);
  if (points === 0 || learner.id !== first.learner) return;
  // Feedback can turn a solo interview into a team's. Nothing earns under two rules, so the larger award replaces the other.
  for (const subject of new Set([detail, 'behavioral'])) {
    const solo = await store.answers.findLatest(learner.id, `interview:solo:${subject}`);
    if (solo?.eventKey === soloKey) await store.answers.undo(solo.id, at);
  }
}

/** Applies an update that no member made, and concludes the interview in the same transaction if that ended it. */
export const applyUpdateAndConclude = (
  services: InterviewServices,
  ...update: Parameters<InterviewRepository['applyUpdate']>
) =>
  services.store.transaction(async () => {
    const result = await services.store.interviews.applyUpdate(...update);
    if (result) await concludeIfOver(result.record, services);
    return result;
  });

/** Ends stories that no move has ended, and concludes them. It is safe to repeat. */
export const closeStories = (
  id: number,
  services: InterviewServices,
  changes: Pick<BehavioralRoundState, 'feedbackStage'> = {},
): Promise<void> =>
  services.store.transaction(async () => {
    const closed = await services.store.behavioralRounds.update(id, ({ state }) => ({
      state: abandonRound({ ...state, ...changes }, services.now()),
    }));
    if (closed) await concludeIfOver(closed.round, services);
  });
