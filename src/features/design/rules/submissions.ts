/** What a submission's verdicts mean, and when two designs count as the same. */
import { JUDGE_VERSION, type Verdict } from '@quorum/judge/verdict';
import type { DesignSubmission, ProblemStatus, RecheckState } from '../api.ts';

export const isSolved = (status: ProblemStatus): boolean => status === 'solved';

/**
 * Returns a learner's solution, which is their latest accepted submission.
 *
 * @param submissions The learner's, most recent first.
 */
export const findSolution = (submissions: readonly DesignSubmission[]): DesignSubmission | undefined =>
  submissions.find(({ verdict }) => verdict.verdict === 'accepted');

/** A text that the notation no longer allows fails as surely as one that is rejected. An undecided one doesn't. */
export function getRecheckState(solution: DesignSubmission | undefined): RecheckState | undefined {
  // A solution to a user's problem has no status to protect, so it is never judged again.
  if (!solution || solution.problemVersion !== undefined) return undefined;
  const { verdict, recheck } = solution;
  if ((recheck ?? verdict).judgeVersion < JUDGE_VERSION) return 'pending';
  return recheck && (recheck.verdict === 'rejected' || recheck.errors.length > 0) ? 'failing' : undefined;
}

export const isNoLongerPassing = (submission: DesignSubmission | undefined): boolean =>
  getRecheckState(submission) === 'failing';

/** Returns the verdict to show for a submission, which is the later one if it no longer passes. */
export const getShownVerdict = (submission: DesignSubmission): Verdict =>
  (isNoLongerPassing(submission) && submission.recheck) || submission.verdict;

/** Ignores comments, spacing, case and the order of the lines. */
export const normalizeDesignText = (text: string): string =>
  text
    .toLowerCase()
    .split('\n')
    .map((line) => line.replace(/(?:#|--|\/\/).*|\s/gs, ''))
    .sort()
    .join('');

/** The title on the first line outlasts the learner's edits. */
export const isColleaguesDesign = (text: string, flawedDesign: string | undefined): boolean =>
  flawedDesign?.split('\n', 1)[0] === text.split('\n', 1)[0];
