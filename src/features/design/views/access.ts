/** Finds the problems and submissions that a learner may work on, and refuses the others. */

import { UserError } from '../../../bot/command.ts';
import { requireJudgedTarget } from '../../../content/problems/judged-targets.ts';
import type { DesignSubmission, JudgeTarget, ProblemStatus } from '../api.ts';
import { isSolved } from '../rules/submissions.ts';
import {
  isSameTarget,
  type ResolvedTarget,
  summarizeSpecification,
  type TargetRequest,
} from '../rules/targets.ts';
import type { JudgeViewContext } from '../services.ts';
import type { StoredProblem } from '../store/own-problems.ts';
import type { ProblemProgress } from '../store/submissions.ts';

/** @throws InvalidInputError if the problem is unknown or has no such follow-up. */
export async function requireBuiltInTarget({ problem, followUp }: TargetRequest): Promise<ResolvedTarget> {
  const { specification, ...content } = await requireJudgedTarget(problem, followUp);
  return { ...content, summary: summarizeSpecification(specification) };
}

/** Returns the status of a problem or follow-up, given the result of `listProgress`. */
export const getProblemStatus = (progress: readonly ProblemProgress[], target: JudgeTarget): ProblemStatus =>
  progress.find((one) => isSameTarget(one, target))?.status ?? 'not-started';

export const loadProblemStatus = async (target: JudgeTarget, { store, learner }: JudgeViewContext) =>
  getProblemStatus(await store.designSubmissions.listProgress(learner.id), target);

/** @throws UserError if the learner is being interviewed on the problem, whose brief and answers would spoil it. */
export async function assertNotInterviewedOn(
  problemId: string,
  { store, learner }: Pick<JudgeViewContext, 'store' | 'learner'>,
): Promise<void> {
  if ((await store.interviews.findActive(learner.id))?.state.problem === problemId)
    throw new UserError(
      'You’re being interviewed on this problem, so work on it there. You can practice it again once you finish, or end the interview from `/mock history`.',
    );
}

/** @throws UserError if the submission is another learner's or was deleted with its problem. */
export const requireSubmission = async (id: number, { store, learner }: JudgeViewContext) =>
  assertFound(await store.designSubmissions.get(learner.id, id));

export function assertFound(submission: DesignSubmission | undefined): DesignSubmission {
  if (submission) return submission;
  throw new UserError(
    'That submission isn’t yours or no longer exists. Use `/design submit` to see your problems.',
  );
}

/** @throws UserError if the problem isn't the learner's. Someone else's gets the same answer as one that doesn't exist. */
export async function requireOwnProblem(
  id: string,
  { store, learner }: JudgeViewContext,
): Promise<StoredProblem> {
  const stored = await store.ownProblems.get(id);
  if (stored?.learner === learner.id) return stored;
  throw new UserError('That problem isn’t yours or no longer exists. Use `/design problem` to list yours.');
}

/** @throws UserError if the problem has errors or has no such follow-up. */
export function requireOwnTarget(own: StoredProblem, request: TargetRequest): ResolvedTarget {
  const { id, title, reading } = own;
  if (!reading.problem)
    throw new UserError(
      `That problem’s text has errors. Open it with \`/design problem ${id}\` to see them.`,
    );
  const { followUpNames, summaries } = reading.problem;
  const followUp =
    followUpNames.indexOf(String(request.followUp).toLowerCase()) + 1 || Number(request.followUp);
  const summary = summaries[followUp];
  if (!summary)
    throw new UserError(`\`${id}\` has no such follow-up. Open the problem to see those that it has.`);
  return {
    problem: id,
    followUp,
    followUpNames,
    title,
    isTutorial: false,
    statement: '',
    answers: [],
    summary,
    own,
  };
}

/** @throws UserError for a follow-up that the learner hasn't unlocked, or a problem that they are being interviewed on. */
export async function assertUnlocked(
  { problem, followUp, followUpNames, own }: ResolvedTarget,
  context: JudgeViewContext,
): Promise<void> {
  if (own) return;
  await assertNotInterviewedOn(problem, context);
  if (followUp > 0 && !isSolved(await loadProblemStatus({ problem, followUp: 0 }, context)))
    throw new UserError(
      `Solve \`${problem}\` first to unlock its follow-up${followUpNames.length > 1 ? 's' : ''}.`,
    );
}
