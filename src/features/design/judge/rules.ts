import { createBrief, createStarter, describeDeepDives } from '@quorum/judge/notation';
import type { Hint, Specification } from '@quorum/judge/problem';
import { JUDGE_VERSION, type Verdict } from '@quorum/judge/verdict';
import type {
  DesignSubmission,
  JudgedProblemDetails,
  JudgeTarget,
  ProblemStatus,
  RecheckState,
} from '../api.ts';
import { isOwnProblemId } from '../own-problems/rules.ts';

export const isSameTarget = (a: JudgeTarget, b: JudgeTarget): boolean =>
  a.problem === b.problem && a.followUp === b.followUp;

/** Returns `follow-up` for the first, and `follow-up 2` for the second. */
export const formatFollowUp = (followUp: number): string =>
  followUp > 1 ? `follow-up ${followUp}` : 'follow-up';

export const formatTargetTitle = ({
  title,
  followUp,
}: Pick<JudgedProblemDetails, 'title' | 'followUp'>): string =>
  followUp > 0 ? `${title}: ${formatFollowUp(followUp)}` : title;

/** Returns the web app's path for a problem or follow-up, without the leading slash. */
export const getTargetPath = ({ problem, followUp }: JudgeTarget): string =>
  `problems/${problem}${followUp > 0 ? '?follow-up' : ''}${followUp > 1 ? `=${followUp}` : ''}`;

/** Returns the web app's address at which any problem or follow-up is solved. */
export const getWorkspacePath = ({ problem, followUp }: JudgeTarget): string =>
  isOwnProblemId(problem)
    ? `/problems/own?id=${problem}${followUp > 0 ? `&follow-up=${followUp}` : ''}`
    : `/${getTargetPath({ problem, followUp })}`;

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

/** What is shown of a specification. It is plain data, so it can leave a worker and be stored. */
export interface SpecificationSummary
  extends Pick<JudgedProblemDetails, 'brief' | 'starter' | 'deepDives' | 'sizingOnly'> {
  readonly hints: readonly Hint[];
}

export function summarizeSpecification(specification: Specification): SpecificationSummary {
  const brief = createBrief(specification);
  return {
    brief,
    starter: createStarter(brief),
    deepDives: describeDeepDives(specification),
    hints: specification.hints,
    sizingOnly: specification.sizingOnly,
  };
}

/** Ignores comments, spacing, case and the order of the lines. */
export const normalizeDesignText = (text: string): string =>
  text
    .toLowerCase()
    .split('\n')
    .map((line) => line.replace(/(?:#|--|\/\/).*|\s/gs, ''))
    .sort()
    .join('');
