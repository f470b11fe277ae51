/** Presents a design interview, a behavioral round and the two halves of an Amazon round alike. */

import { formatThreadSubject, isRoundOver, parseThreadSubject } from '../behavioral/round.ts';
import { getElapsedMs, wasAbandoned } from '../running/clock.ts';
import { isInterviewOver, isTeamInterview } from '../running/interview.ts';
import type { InterviewServices } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import type { InterviewRecord, SeatFilter } from '../store/interviews.ts';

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

export function loadPart(subject: string, { store }: InterviewServices): Promise<RoundPart | undefined> {
  const roundId = parseThreadSubject(subject);
  return roundId === undefined ? store.interviews.get(Number(subject)) : store.behavioralRounds.get(roundId);
}

/** Lists the parts that nothing has ended yet, including stories that have just expired. */
export const listActiveParts = async ({ store }: InterviewServices): Promise<RoundPart[]> => [
  ...(await store.interviews.listActive()),
  ...(await store.behavioralRounds.listActive()),
];

/** Describes the whole round that a part belongs to. */
export async function loadWholeRound(part: RoundPart, services: InterviewServices): Promise<Round> {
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
  services: InterviewServices,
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
  { store }: InterviewServices,
  filter?: SeatFilter,
): Promise<number[]> {
  if (!isDesign(part))
    return part.partner ? [part.partner.learner, ...(part.state.otherInterviewers ?? [])] : [];
  const participants = await store.interviews.listParticipants(part.id, filter);
  return participants.filter(({ role }) => role === 'interviewer').map(({ learner }) => learner);
}
