/** Ranks what a candidate left out by what it would cost them. */

import { sortBy } from 'es-toolkit';
import type { InterviewLevel, Problem } from '../../../content/problems/index.ts';
import { describeExpectations } from '../preparation/agenda.ts';
import type { InterviewState } from '../running/interview.ts';
import { listPointResults, type PointResult } from '../running/ticks.ts';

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
 * Finds the point that a debrief leads with. A partner who ticked part of a question was listening for the rest, so an
 * unticked point there qualifies too, although it is never called a miss.
 */
export const findCostliestGap = (interview: InterviewState, problem: Problem): PointResult | undefined =>
  rankPointResults(interview, problem).find(
    ({ outcome, topic }) =>
      outcome === 'missed' || (outcome === 'unassessed' && interview.peerTicks?.[topic.id]?.made.length),
  );

export const describeBar = (problem: Problem, level: InterviewLevel): string =>
  `**The bar at this level:** ${describeExpectations(problem, level).replace(/^\*\*.*?\*\* */, '')}`;
