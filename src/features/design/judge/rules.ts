import { listProblemHints } from '@quorum/judge/hints';
import { createBrief, createStarter, describeDeepDives } from '@quorum/judge/notation';
import type { Hint, Specification } from '@quorum/judge/problem';
import { JUDGE_VERSION, TEST_NAMES, type Verdict } from '@quorum/judge/verdict';
import type {
  DesignSubmission,
  JudgedProblemDetails,
  JudgeTarget,
  ProblemStatus,
  RecheckState,
} from '../api.ts';
import { isOwnProblemId } from '../own-problems/rules.ts';

/** For each problem, a learner keeps this many of their latest submissions, and of their latest disputed ones. */
export const MAX_KEPT_SUBMISSIONS = 20;
const MAX_KEPT_DISPUTES = 5;

/** The texts of a problem, tutorial or follow-up. */
export interface ProblemContent
  extends Pick<JudgedProblemDetails, 'problem' | 'followUp' | 'title' | 'isTutorial' | 'statement'> {
  readonly followUpNames: readonly string[];
  /** The listed designs that pass every test. */
  readonly answers: readonly { readonly title: string; readonly text: string }[];
}

export const isSameTarget = (a: JudgeTarget, b: JudgeTarget): boolean =>
  a.problem === b.problem && a.followUp === b.followUp;

/** Returns `follow-up` for the first, and `follow-up 2` for the second. */
export const formatFollowUp = (followUp: number): string =>
  followUp > 1 ? `follow-up ${followUp}` : 'follow-up';

export const formatTargetTitle = ({ title, followUp }: Pick<ProblemContent, 'title' | 'followUp'>): string =>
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

/** @param submissions The learner's, most recent first. */
export function buildProblemDetails(
  {
    problem,
    followUp,
    followUpNames,
    title,
    isTutorial,
    statement,
    summary: { hints, ...summary },
  }: ProblemContent & { readonly summary: SpecificationSummary },
  submissions: readonly DesignSubmission[],
  getStatus: (target: JudgeTarget) => ProblemStatus,
): JudgedProblemDetails {
  const status = getStatus({ problem, followUp });
  return {
    problem,
    followUp,
    title,
    isTutorial,
    statement,
    ...summary,
    status,
    hintCount: hints.length,
    hintCountsByTest: Object.fromEntries(
      TEST_NAMES.map((test) => [test, listProblemHints(hints, test).length]),
    ),
    followUps: followUpNames.map((name, i) => ({
      followUp: i + 1,
      name,
      status: getStatus({ problem, followUp: i + 1 }),
    })),
    submissions,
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

/**
 * Says why a shared design won't be opened, if so. The editor parses on the page's own thread, so it gets only a text
 * that a worker has read without mistakes and within its limits.
 */
export function explainSharedRefusal({ verdict, test, errors }: Verdict): string | undefined {
  if (errors.length === 0 && (verdict !== 'not-judged' || test !== null)) return undefined;
  const reason =
    errors.length > 0
      ? 'The text in this link isn’t a valid design for this problem'
      : 'This design is beyond the judge’s limits';
  return `${reason}, so it wasn’t opened. Ask for it as a file.`;
}

/**
 * Returns the latest submissions, the latest disputed ones, and the first and latest accepted ones, in their order.
 *
 * @param submissions A learner's submissions to one problem or follow-up, oldest first.
 */
export function selectKeptSubmissions<Submission>(
  submissions: readonly Submission[],
  describe: (submission: Submission) => Record<'isAccepted' | 'isDisputed', boolean>,
): Submission[] {
  const accepted = submissions.filter((one) => describe(one).isAccepted);
  const kept = new Set([
    ...submissions.slice(-MAX_KEPT_SUBMISSIONS),
    ...submissions.filter((one) => describe(one).isDisputed).slice(-MAX_KEPT_DISPUTES),
    accepted[0],
    accepted.at(-1),
  ]);
  return submissions.filter((one) => kept.has(one));
}
