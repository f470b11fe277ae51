/** Gathers what Weak spots says about each problem that a learner has tried. */

import { formatCountWithNoun } from '@quorum/util';
import { upperFirst } from 'es-toolkit/string';
import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { loadProblemResults, type ProblemResult } from '../../interview/index.ts';
import type { WeakProblem } from '../api.ts';
import type { StudyHistory } from '../rules/history.ts';
import { trackProblem } from '../rules/tasks/problems.ts';
import type { PlanViewContext } from '../services.ts';

/** A problem that the learner is being interviewed on is left out, because its points would give the answer away. */
export async function loadTriedProblems(
  history: StudyHistory,
  { store, learner }: PlanViewContext,
): Promise<ProblemResult[]> {
  const [results, running] = await Promise.all([
    loadProblemResults(history, store),
    store.interviews.findActive(learner.id),
  ]);
  const unassessed = getProblemCatalog()
    .problems.filter(
      (problem) => isFinished(problem, history) && !results.some((one) => one.problem === problem),
    )
    .map((problem) => ({ problem, assessedCount: 0, missed: [] }));
  return [...results, ...unassessed].filter(({ problem }) => problem.id !== running?.state.problem);
}

const isFinished = ({ id }: Problem, history: StudyHistory): boolean =>
  trackProblem(id, history).completedAt !== undefined;

export function describeResult({ missed, assessedCount }: ProblemResult): string {
  if (assessedCount === 0) return 'None of its points has been assessed';
  const points = formatCountWithNoun(assessedCount, 'point');
  return missed.length > 0 ? `You still miss ${missed.length} of ${points}` : `You miss none of ${points}`;
}

/** Gathers a problem's whole entry. Chat and the browser only lay it out. */
export async function loadProblemEntry(
  result: ProblemResult,
  history: StudyHistory,
  { store, learner }: PlanViewContext,
): Promise<WeakProblem> {
  const { id, title, modelAnswer } = result.problem;
  const [draft] = await store.drafts.listVersions(learner.id, getSketchDraftName(id));
  // Whoever stopped an interview early is advised to take it again, which the summary would spoil.
  const hasSummary = isFinished(result.problem, history) || history.viewedAnswerIds.includes(id);
  return {
    id,
    title,
    result: describeResult(result),
    missedPoints: result.missed.map(({ point: { term, text, advice } }) => ({
      term: upperFirst(term),
      text,
      advice,
    })),
    summary: hasSummary ? modelAnswer.Summary.map(({ above }) => above.trim()).join('\n\n') : undefined,
    hasSketch: draft !== undefined,
    notes: draft?.text?.trim() || undefined,
  };
}
