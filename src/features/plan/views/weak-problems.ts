/** Gathers what Weak spots says about each problem that a learner has tried. */

import { formatCountWithNoun } from '@quorum/util';
import { partition } from 'es-toolkit/array';
import { upperFirst } from 'es-toolkit/string';
import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { listProvedMistakes, type ProvedMistake } from '../../design/index.ts';
import { loadProblemResults, type ProblemResult } from '../../interview/index.ts';
import type { WeakProblem } from '../api.ts';
import type { StudyHistory } from '../rules/history.ts';
import { trackProblem } from '../rules/tasks/problems.ts';
import type { PlanViewContext } from '../services.ts';

export interface TriedProblem extends ProblemResult {
  readonly mistakes: readonly ProvedMistake[];
}

/**
 * Lists the problems with a proved mistake, and then the others from the weakest. One that the learner is being
 * interviewed on is left out, because its points would give the answer away.
 */
export async function loadTriedProblems(
  history: StudyHistory,
  { store, learner }: PlanViewContext,
): Promise<TriedProblem[]> {
  const [results, tests, running] = await Promise.all([
    loadProblemResults(history, store),
    store.designTests.listOutcomes(learner.id),
    store.interviews.findActive(learner.id),
  ]);
  const proved = listProvedMistakes({
    tests,
    unaccepted: history.unacceptedDesigns,
    accepted: history.acceptedDesigns,
  });
  const unassessed = getProblemCatalog()
    .problems.filter((problem) => !results.some((one) => one.problem === problem))
    .map((problem) => ({ problem, assessedCount: 0, missed: [] }));
  const tried = [...results, ...unassessed]
    .map((result) => ({ ...result, mistakes: proved.filter(({ problem }) => problem === result.problem.id) }))
    .filter(
      ({ problem, assessedCount, mistakes }) =>
        assessedCount + mistakes.length > 0 || isFinished(problem, history),
    )
    .filter(({ problem }) => problem.id !== running?.state.problem);
  return partition(tried, ({ mistakes }) => mistakes.length > 0).flat();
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
  result: TriedProblem,
  history: StudyHistory,
  { store, learner }: PlanViewContext,
): Promise<WeakProblem> {
  const { id, title, modelAnswer } = result.problem;
  const [draft] = await store.drafts.listVersions(learner.id, getSketchDraftName(id));
  // A candidate who stopped an interview early is advised to take it again, which the summary would spoil.
  const hasSummary = isFinished(result.problem, history) || history.viewedAnswerIds.includes(id);
  return {
    id,
    title,
    result: describeResult(result),
    mistakes: result.mistakes,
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
