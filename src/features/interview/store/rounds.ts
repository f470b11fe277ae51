/** Loads any kind of round, and a member's seat in it. A design, a behavioral round and an Amazon round's two parts look alike here. */

import { isRequestFromChannel } from '../../../bot/access.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { findInterviewProblem, type Problem } from '../../../content/problems/index.ts';
import type { DebriefRef, FocusSource } from '../api.ts';
import { formatThreadSubject, isRoundOver, parseThreadSubject } from '../rules/behavioral.ts';
import { getCardAudience } from '../rules/card-posts.ts';
import { getElapsedMs, wasAbandoned } from '../rules/clock.ts';
import { isInterviewOver, isTeamInterview } from '../rules/design.ts';
import type { InterviewParticipant } from '../rules/participants.ts';
import type { InterviewServices, InterviewViewContext, InterviewViewServices } from '../services.ts';
import type { BehavioralRound } from './behavioral-rounds.ts';
import type { InterviewRecord, SeatFilter } from './interviews.ts';

export type RoundPart = InterviewRecord | BehavioralRound;

export interface Round {
  readonly stories?: BehavioralRound;
  readonly design?: InterviewRecord;
  /** The half that came first, or the only one. */
  readonly first: RoundPart;
  readonly last: RoundPart;
  readonly isTeam: boolean;
  readonly isOver: boolean;
  /** The unpaused time from Start until now, or until the end. */
  readonly elapsedMs: number;
  /** When it ended, in epoch milliseconds. An abandoned round can close days later, so it has a time from its last part. */
  readonly endedAt: number;
}

export const isDesign = (part: RoundPart): part is InterviewRecord => 'clock' in part.state;

/** Returns a key such as `12` or `behavioral:5`. An Amazon round is one interview, so its design has its stories' key. */
export function getRoundKey(part: RoundPart): string {
  const storiesId = isDesign(part) ? part.state.stories?.roundId : part.id;
  return storiesId === undefined ? String(part.id) : `behavioral:${storiesId}`;
}

export const isPartOver = (part: RoundPart, now: number): boolean =>
  isDesign(part) ? isInterviewOver(part.state) : isRoundOver(part.state, now);

/** It is false once the candidate continues alone. */
export const isTeamPart = (part: RoundPart): boolean =>
  isDesign(part) ? isTeamInterview(part.state) : part.partner !== undefined;

/** A team has a live card, and stories in a channel open with one. */
export const hasCard = (part: RoundPart): boolean =>
  isTeamPart(part) || (!isDesign(part) && part.state.cardPosts !== undefined);

/** Names a part, such as `12` or `behavioral 5`, as the subject of its thread and of its messages in the outbox. */
export const getSubject = (part: RoundPart): string =>
  isDesign(part) ? String(part.id) : formatThreadSubject(part.id);

export const getPartRef = (part: RoundPart): DebriefRef =>
  isDesign(part) ? { interviewId: part.id } : { roundId: part.id };

export function loadPart(subject: string, { store }: InterviewViewServices): Promise<RoundPart | undefined> {
  const roundId = parseThreadSubject(subject);
  return roundId === undefined ? store.interviews.get(Number(subject)) : store.behavioralRounds.get(roundId);
}

/**
 * Changes a field that both kinds of part have, and returns the updated part unless it has been erased.
 *
 * @param reason A design's store takes this as the event's key.
 */
export async function updatePart(
  part: RoundPart,
  reason: string,
  change: <State extends RoundPart['state']>(state: State) => State,
  { store }: InterviewServices,
): Promise<RoundPart | undefined> {
  if (!isDesign(part))
    return (await store.behavioralRounds.update(part.id, ({ state }) => ({ state: change(state) })))?.round;
  const saved = await store.interviews.applyUpdate(part.id, reason, ({ state }) => ({
    state: change(state),
  }));
  return saved?.record;
}

/** Stores where a part takes place. */
export const setPartChannel = (
  part: RoundPart,
  channelRef: ChannelRef,
  { store }: InterviewServices,
): Promise<void> =>
  (isDesign(part) ? store.interviews : store.behavioralRounds).setChannel(part.id, channelRef);

/** Lists the parts that nothing has ended yet, including stories that have just expired. */
export const listActiveParts = async ({ store }: InterviewViewServices): Promise<RoundPart[]> => [
  ...(await store.interviews.listActive()),
  ...(await store.behavioralRounds.listActive()),
];

/** Describes the whole round that a part belongs to. */
export async function loadWholeRound(part: RoundPart, services: InterviewViewServices): Promise<Round> {
  const { store, now } = services;
  if (isDesign(part)) {
    const { state } = part;
    const { clock } = state;
    const stories = state.stories && (await store.behavioralRounds.get(state.stories.roundId));
    const first = stories ?? part;
    return {
      stories,
      design: part,
      first,
      last: part,
      isTeam: isTeamPart(part),
      isOver: isInterviewOver(state),
      elapsedMs: part.at - first.at + getElapsedMs(clock, now()),
      endedAt: wasAbandoned(clock) ? part.at + clock.sectionStartMs : clock.since,
    };
  }
  const { state, at } = part;
  const design = state.amazon?.interviewId && (await store.interviews.get(state.amazon.interviewId));
  if (design) return loadWholeRound(design, services);
  return {
    stories: part,
    first: part,
    last: part,
    isTeam: isTeamPart(part),
    isOver: isRoundOver(state, now()),
    elapsedMs: (state.isEnded ? (state.closedAt ?? state.activeAt) : now()) - at,
    endedAt: state.activeAt,
  };
}

/** Finds nothing if there is no key, or the round has been erased. */
export async function loadRoundByKey(
  key: string | null,
  services: InterviewViewServices,
): Promise<Round | undefined> {
  if (key === null) return undefined;
  const { interviews, behavioralRounds } = services.store;
  const [designId, storiesId] = key.split(':');
  const part = await (storiesId ? behavioralRounds.get(Number(storiesId)) : interviews.get(Number(designId)));
  return part && loadWholeRound(part, services);
}

/** Returns the learner IDs of those who have an interviewer's seat. */
export async function listInterviewers(
  part: RoundPart,
  { store }: InterviewViewServices,
  filter?: SeatFilter,
): Promise<number[]> {
  if (!isDesign(part))
    return part.partner ? [part.partner.learner, ...(part.state.otherInterviewers ?? [])] : [];
  const participants = await store.interviews.listParticipants(part.id, filter);
  return participants.filter(({ role }) => role === 'interviewer').map(({ learner }) => learner);
}

export const createInterviewNotFoundError = () =>
  new UserError('That interview no longer exists. Use `/mock start` to start a new one.');

export async function loadInterview(id: number, { store }: InterviewViewContext): Promise<InterviewRecord> {
  const record = Number.isSafeInteger(id) ? await store.interviews.get(id) : undefined;
  if (!record) throw createInterviewNotFoundError();
  return record;
}

export async function loadFinishedInterview(
  id: number,
  context: InterviewViewContext,
): Promise<InterviewRecord> {
  const record = await loadInterview(id, context);
  if (!isInterviewOver(record.state)) throw new UserError('This is available after the interview ends.');
  return record;
}

export function requireInterviewProblem({ state }: InterviewRecord): Problem {
  const problem = findInterviewProblem(state);
  if (problem) return problem;
  throw new UserError(
    'This interview can’t continue because its problem is no longer available. Your answers are saved in `/mock history`.',
  );
}

export const findOwnParticipant = async (
  id: number,
  { store, learner }: InterviewViewContext,
  filter?: SeatFilter,
): Promise<InterviewParticipant | undefined> =>
  (await store.interviews.listParticipants(id, filter)).find(
    (participant) => participant.learner === learner.id,
  );

/** An `onlooker` is in the round's channel but has not joined it. */
export type BehavioralRoundRole = 'candidate' | 'partner' | 'onlooker';

export const createRoundNotFoundError = () =>
  new UserError('That round no longer exists. Use `/mock start round=behavioral` to start a new one.');

export async function loadRound(id: number, context: InterviewViewContext): Promise<BehavioralRound> {
  const round = Number.isSafeInteger(id) ? await context.store.behavioralRounds.get(id) : undefined;
  if (!round) throw createRoundNotFoundError();
  // A practice round can hold its saved story word for word.
  if (round.state.savedStoryId !== undefined) assertSenderCan('use-saved-stories', context);
  return round;
}

/** Loads the part that either ID names or, if an Amazon round has moved on since, its design. */
export async function loadLatestPart(
  { interviewId, roundId = 0 }: FocusSource,
  context: InterviewViewContext,
): Promise<RoundPart> {
  if (interviewId !== undefined) return loadInterview(interviewId, context);
  const stories = await loadRound(roundId, context);
  return (await loadWholeRound(stories, context)).last;
}

export function getRoundRole(
  round: BehavioralRound,
  context: InterviewViewContext,
): BehavioralRoundRole | undefined {
  if (round.learner === context.learner.id) return 'candidate';
  if (round.partner?.learner === context.learner.id) return 'partner';
  if (round.state.otherInterviewers?.includes(context.learner.id)) return 'partner';
  // A round that has moved to a direct message still has buttons in its first channel.
  if (round.channelRef.isDirect) return undefined;
  return isRequestFromChannel(getCardAudience(round.channelRef), context) ? 'onlooker' : undefined;
}
