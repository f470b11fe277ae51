/** Works out which points of each problem a learner still misses, from their sketches, debriefs and reviews. */

import { sortBy, uniqBy } from 'es-toolkit';
import { findInterviewProblem, type Problem, type RubricPoint } from '../../../content/problems/index.ts';
import { type AnswerSummary, formatDeepDiveCardId, isMiss, readTicks } from '../../practice/index.ts';
import { isInterviewOver } from '../rules/design.ts';
import { listPointResults } from '../rules/point-results.ts';
import type { InterviewViewStore } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import type { FinishedSketch } from '../store/sketches.ts';
import { listSketchQuestions } from '../whiteboard/sketch.ts';

const MAX_INTERVIEWS = 200;

interface AssessedPoint {
  readonly problem: Problem;
  readonly point: RubricPoint;
  /** The review card of the question in which the point was expected. */
  readonly questionId: string;
  readonly isMissed: boolean;
  /** When the sketch was ticked or the interview began, in epoch milliseconds. */
  readonly at: number;
}

export interface ProblemResult {
  readonly problem: Problem;
  /** The number of different points that anyone assessed, which is at least 1. */
  readonly assessedCount: number;
  /** The points that are still missed, starting with the essential ones. */
  readonly missed: readonly Pick<AssessedPoint, 'point' | 'questionId'>[];
}

function assessSketch({ problem: id, pointIds, at, retickedAt }: FinishedSketch): AssessedPoint[] {
  const problem = findInterviewProblem({ problem: id });
  if (!problem) return [];
  return listSketchQuestions(problem).flatMap((question) =>
    question.points.map((point) => ({
      problem,
      point,
      questionId: formatDeepDiveCardId(problem.id, question.id),
      isMissed: !pointIds.includes(point.id),
      at: retickedAt ?? at,
    })),
  );
}

function assessInterview({ state, at }: InterviewRecord): AssessedPoint[] {
  const problem = isInterviewOver(state) && findInterviewProblem(state);
  // A member's own question has no vetted answer to reread.
  if (!problem || problem.general) return [];
  return listPointResults(state, problem)
    .filter(({ outcome }) => outcome !== 'unassessed')
    .map(({ topic, point, outcome }) => ({
      problem,
      point,
      questionId: formatDeepDiveCardId(problem.id, topic.id),
      isMissed: outcome === 'missed',
      at,
    }));
}

/**
 * Lists the problems that have an assessed point, starting with the largest share still missed. A point's latest
 * assessment decides, and a miss is cleared if the latest review of its question since then ticked the point,
 * or passed without listing it.
 *
 * @param history The learner's finished sketches, and their answers from oldest to newest.
 */
export async function loadProblemResults(
  history: {
    readonly learner: { readonly id: number };
    readonly sketches: readonly FinishedSketch[];
    readonly answers: readonly AnswerSummary[];
  },
  store: Pick<InterviewViewStore, 'answers' | 'interviews'>,
): Promise<ProblemResult[]> {
  const latestResults = new Map(history.answers.map((row) => [row.question, row]));
  const assessments = [
    ...history.sketches.flatMap(assessSketch),
    ...(await store.interviews.listByLearner(history.learner.id, MAX_INTERVIEWS)).flatMap(assessInterview),
  ];
  const ticks = new Map<string, Record<string, boolean>>();
  for (const id of new Set(
    assessments.filter(({ isMissed }) => isMissed).map(({ questionId }) => questionId),
  )) {
    const isReviewed = (latestResults.get(id)?.mode ?? 'interview') !== 'interview';
    const review = isReviewed && (await store.answers.findLatest(history.learner.id, id));
    if (review) ticks.set(id, readTicks(review));
  }
  const isCleared = ({ questionId, point, at }: AssessedPoint) => {
    const result = latestResults.get(questionId);
    return result && result.at >= at && (ticks.get(questionId)?.[point.id] ?? !isMiss(result));
  };
  const newestFirst = sortBy(assessments, [({ at }) => -at]);
  const results = [...Map.groupBy(newestFirst, ({ problem }) => problem)].map(([problem, all]) => {
    const assessed = uniqBy(all, ({ point }) => point.id);
    const missed = assessed.filter((one) => one.isMissed && !isCleared(one));
    return {
      problem,
      assessedCount: assessed.length,
      missed: sortBy(missed, [({ point }) => point.weight !== 'must']),
    };
  });
  return sortBy(results, [(one) => -one.missed.length / one.assessedCount, (one) => -one.missed.length]);
}

/** Lists the IDs of the problems that have missed points, weakest first. */
export async function rankWeakProblems(
  learner: { readonly id: number },
  store: Pick<InterviewViewStore, 'answers' | 'interviews' | 'sketches'>,
): Promise<string[]> {
  const [sketches, answers] = await Promise.all([
    store.sketches.listByLearner(learner.id),
    store.answers.listSummaries(learner.id),
  ]);
  const results = await loadProblemResults({ learner, sketches, answers }, store);
  return results.flatMap(({ problem, missed }) => (missed.length > 0 ? problem.id : []));
}
