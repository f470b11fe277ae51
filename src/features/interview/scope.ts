/** Says which parts of a problem an interview judges, so that its score is not taken for a score on the whole problem. */

import type { Specification } from '@quorum/judge/problem';
import { joinWithAnd } from '@quorum/util';
import { meanBy, sumBy } from 'es-toolkit/math';
import { getProblemCatalog } from '../../content/problems/index.ts';
import { loadJudgedProblem } from '../../content/problems/judged.ts';
import type { InterviewScope, InterviewState } from './interview.ts';
import { INTERVIEW_STAGES } from './stages.ts';

const CREDIT_BY_COVERAGE = { judged: 1, 'partly judged': 0.5, 'not judged': 0 };

/** Returns the scope of a problem or of its first follow-up, or undefined if the judge doesn't have the problem. */
export async function loadProblemScope(
  problemId: string,
  isFollowUp = false,
): Promise<InterviewScope | undefined> {
  const original = (await loadJudgedProblem(problemId))?.specification;
  if (!original) return undefined;
  const change = isFollowUp ? original.followUps?.[0] : undefined;
  const { operations, notJudged, sizingOnly, deepDives = [] }: Specification = { ...original, ...change };
  const deepDiveShare = meanBy(deepDives, ({ coverage, followUp }) =>
    followUp === undefined || followUp === change?.name ? CREDIT_BY_COVERAGE[coverage] : 0,
  );
  return {
    operations: Object.keys(operations),
    ...(sizingOnly && { isSizingOnly: true }),
    notJudged,
    deepDiveShare: deepDives.length > 0 ? deepDiveShare : 0,
  };
}

/** An interview from before scopes were stored gets its problem's current one. */
export async function loadInterviewScope(interview: InterviewState): Promise<InterviewScope | undefined> {
  const { scope, problem, isFollowUpTask, isDesignLed, checks, submissions } = interview;
  if (scope) return scope;
  const current = await loadProblemScope(
    getProblemCatalog().find(problem)?.id ?? problem,
    isFollowUpTask || checks.some(({ kind, outcome }) => kind === 'follow-up' && outcome === 'right'),
  );
  const hadJudge = isDesignLed || submissions.length > 0;
  return current && !hadJudge ? { ...current, operations: [], deepDiveShare: 0 } : current;
}

/** Returns a line of Markdown on what is judged, and one on what is not. */
export function formatScope(scope: InterviewScope | undefined): string {
  if (!scope?.operations.length) return '**Not judged:** whether the design is correct.';
  const { operations, isSizingOnly, notJudged } = scope;
  const names = joinWithAnd(operations.map((name) => `\`${name}\``));
  return [
    `**Judged parts of this problem:** ${isSizingOnly ? `only the capacity for ${names}, and not whether the design is correct` : `the design of ${names}`}.`,
    ...(notJudged.length > 0 ? [`**Out of scope:** ${notJudged.join('; ')}.`] : []),
  ].join('\n');
}

export const SCOPE_CAVEAT =
  'A real interview also covers the parts that aren’t judged, so even a perfect score doesn’t mean that you are ready.';

/**
 * Returns the share (0 to 1) of a real interview that a score stands for. The sections about the design count only as
 * far as the judge tests the problem's deep dives.
 */
export function computeScoreCoverage({ deepDiveShare }: InterviewScope): number {
  const { design, dive, failure } = INTERVIEW_STAGES;
  const sumWeights = (stages: readonly (typeof design)[]) => sumBy(stages, ({ scoreWeight }) => scoreWeight);
  const designShare = sumWeights([design, dive, failure]) / sumWeights(Object.values(INTERVIEW_STAGES));
  return 1 - designShare * (1 - deepDiveShare);
}
