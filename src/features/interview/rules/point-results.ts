/** Records who says that a point was made, and joins their opinions with the figures that Quorum checked. */

import { isDeepStrictEqual } from 'node:util';
import { InvalidInputError, joinWithAnd } from '@quorum/util';
import { sortBy, union } from 'es-toolkit';
import {
  findTopic,
  type InterviewLevel,
  type Problem,
  type RubricPoint,
  type Topic,
} from '../../../content/problems/index.ts';
import { describeExpectations, getTopic, listAllTopicIds } from './agenda.ts';
import { type InterviewState, isInterviewOver, updateDiscussion } from './design.ts';

export interface PointResult {
  readonly topic: Topic;
  /** A missed point that has several figures is reworded to leave out those that were right. */
  readonly point: RubricPoint;
  readonly wasAsked: boolean;
  readonly outcome: 'made' | 'prompted' | 'missed' | 'unassessed';
  /** These are in order of precedence. Quorum assesses only the figures that it checked. */
  readonly assessor?: 'quorum' | 'peer' | 'model' | 'candidate';
  readonly quote?: string;
}

const isLateReview = ({ discussions }: InterviewState, topic: string): boolean =>
  topic === 'design-review' && !discussions[topic];

const getOwnRecord = (interview: InterviewState, topic: string): NonNullable<InterviewState['lateReview']> =>
  (isLateReview(interview, topic) ? interview.lateReview : interview.discussions[topic]) ?? {};

/** Counts how often anyone has changed a topic's ticks since the interview ended. */
export const countRevisions = (interview: InterviewState, topic: string): number =>
  (getOwnRecord(interview, topic).revisionCount ?? 0) + (interview.peerTicks?.[topic]?.revisionCount ?? 0);

/** Records which of a topic's points the candidate says they made. The others are missed if the level expects them. */
export function recordOwnTicks(
  interview: InterviewState,
  problem: Problem,
  topic: string,
  tickedIds: readonly string[],
): InterviewState {
  const { points } = getTopic(problem, topic);
  const made = points.flatMap(({ id }) => (tickedIds.includes(id) ? id : []));
  const missed = points.flatMap(({ id, level }) =>
    level <= interview.level && !made.includes(id) ? id : [],
  );
  const assessment = { assessor: 'candidate' as const, made, missed };
  const { assessment: before, revisionCount = 0 } = getOwnRecord(interview, topic);
  if (isDeepStrictEqual(before, assessment)) return interview;
  const save = (changes: NonNullable<InterviewState['lateReview']>) =>
    isLateReview(interview, topic)
      ? { ...interview, lateReview: { ...interview.lateReview, ...changes } }
      : updateDiscussion(interview, changes, topic);
  const hasMiss = (state: InterviewState) =>
    points.some((point) => assessPoint(state, topic, point).outcome === 'missed');
  const ticked = save({ assessment });
  // Each revision adds a row to the answer log, so a tick that leaves the result as it was isn't one.
  const isRevision = isInterviewOver(interview) && (!before || hasMiss(interview) !== hasMiss(ticked));
  return isRevision ? save({ assessment, revisionCount: revisionCount + 1 }) : ticked;
}

/**
 * Ticks or unticks the point at `index` for the interviewers, which says nothing about the other points. Without an
 * index, the unticked points that the level expects are missed.
 *
 * @throws InvalidInputError if the agenda has no such topic, or if points would be missed in one that wasn't asked.
 */
export function recordPeerTick(
  interview: InterviewState,
  problem: Problem,
  { topic, index, isHeard }: { readonly topic: string; readonly index?: number; readonly isHeard: boolean },
): InterviewState {
  if (!listAllTopicIds(interview).includes(topic) || (index === undefined && !interview.discussions[topic]))
    throw new InvalidInputError('That question wasn’t asked in this interview.');
  const { points } = getTopic(problem, topic);
  const {
    made: madeBefore = [],
    missed: missedBefore = [],
    revisionCount = 0,
  } = interview.peerTicks?.[topic] ?? {};
  const made = points.flatMap(({ id }, i) => ((i === index ? isHeard : madeBefore.includes(id)) ? id : []));
  const missed = points
    .filter(({ id, level }) => (index === undefined ? level <= interview.level : missedBefore.includes(id)))
    .flatMap(({ id }) => (made.includes(id) ? [] : id));
  if (isDeepStrictEqual([made, missed], [madeBefore, missedBefore])) return interview;
  const ticks = { made, missed, ...(isInterviewOver(interview) && { revisionCount: revisionCount + 1 }) };
  return { ...interview, peerTicks: { ...interview.peerTicks, [topic]: ticks } };
}

function narrowToFigures(point: RubricPoint, figures: RubricPoint['estimates']): RubricPoint {
  if (figures.length === point.estimates.length) return point;
  const term = joinWithAnd(figures.map(({ name }) => name));
  return { ...point, term, text: `The ${term}. ${figures.map(({ calculation }) => calculation).join(' ')}` };
}

function assessPoint(
  interview: InterviewState,
  topic: string,
  point: RubricPoint,
): Omit<PointResult, 'topic' | 'wasAsked'> {
  const { id, estimates } = point;
  const getOutcome = (name: string) => interview.estimates.find((one) => one.name === name)?.outcome;
  const wrong = estimates.filter(({ name }) => getOutcome(name) === 'wrong');
  const unverified = estimates.filter(({ name }) => getOutcome(name) !== 'right');
  if (wrong.length > 0)
    return { point: narrowToFigures(point, wrong), outcome: 'missed', assessor: 'quorum' };
  if (estimates.length > 0 && unverified.length === 0) return { point, outcome: 'made', assessor: 'quorum' };

  const peer = interview.peerTicks?.[topic];
  const opinion = [
    peer && { ...peer, assessor: 'peer' as const },
    getOwnRecord(interview, topic).assessment,
  ].find((one) => one?.made.includes(id) || one?.missed.includes(id));
  if (!opinion) return { point, outcome: 'unassessed' };
  const { assessor } = opinion;
  if (opinion.missed.includes(id))
    return { point: narrowToFigures(point, unverified), outcome: 'missed', assessor };
  return opinion.assessor === 'model'
    ? {
        point,
        outcome: opinion.prompted.includes(id) ? 'prompted' : 'made',
        assessor,
        quote: opinion.quotes[id],
      }
    : { point, outcome: 'made', assessor };
}

/**
 * Lists the points of asked topics and the ticked points of others, in the agenda's order. A point above the interview's
 * level is listed only if it was made.
 */
export function listPointResults(interview: InterviewState, problem: Problem): PointResult[] {
  return union(listAllTopicIds(interview), ['design-review'])
    .flatMap((id) => findTopic(problem, id) ?? [])
    .flatMap((topic) =>
      topic.points.map((point) => ({
        topic,
        wasAsked: topic.id in interview.discussions,
        ...assessPoint(interview, topic.id, point),
      })),
    )
    .filter(({ point, outcome, wasAsked }) =>
      point.level > interview.level
        ? outcome === 'made' || outcome === 'prompted'
        : wasAsked || outcome !== 'unassessed',
    );
}

/** `dive` stands for every deep dive that isn't named. */
const TOPICS_BY_COST = [
  'design',
  'design-review',
  'dive',
  'failure',
  'operations',
  'api',
  'clarify',
  'estimate',
];

/** Lists every point's result, starting with the point that it would cost the most to miss. */
export const rankPointResults = (interview: InterviewState, problem: Problem): PointResult[] =>
  sortBy(listPointResults(interview, problem), [
    ({ topic }) => topic.id !== interview.deepDives[0],
    ({ point }) => point.weight !== 'must',
    ({ topic }) => TOPICS_BY_COST.indexOf(TOPICS_BY_COST.includes(topic.id) ? topic.id : 'dive'),
  ]);

/**
 * Finds the point that a debrief leads with, which is the costliest miss. Without one, it is an unticked point of a
 * question that a partner ticked in part. They may just have stopped ticking, so that is never called a miss.
 */
export function findCostliestGap(interview: InterviewState, problem: Problem): PointResult | undefined {
  const results = rankPointResults(interview, problem);
  return (
    results.find(({ outcome }) => outcome === 'missed') ??
    results.find(
      ({ outcome, topic }) => outcome === 'unassessed' && interview.peerTicks?.[topic.id]?.made.length,
    )
  );
}

export const describeBar = (problem: Problem, level: InterviewLevel): string =>
  `**The bar at this level:** ${describeExpectations(problem, level).replace(/^\*\*.*?\*\* */, '')}`;
