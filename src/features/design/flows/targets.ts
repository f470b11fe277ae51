/**
 * Resolves the problem that a request names. Only the reading of a user's problem is ever saved here, and only after the
 * judge has changed. The checks are in `views/access.ts`.
 */

import { JUDGE_VERSION } from '@quorum/judge/verdict';
import { UserError } from '../../../bot/command.ts';
import { isOwnProblemId } from '../rules/own-problems.ts';
import type { ResolvedTarget, TargetRequest } from '../rules/targets.ts';
import type { DesignContext, JudgeContext } from '../services.ts';
import type { StoredProblem } from '../store/own-problems.ts';
import {
  assertUnlocked,
  requireBuiltInTarget,
  requireOwnProblem,
  requireOwnTarget,
} from '../views/access.ts';
import { readProblemInWorker } from '../views/judging.ts';

/**
 * Returns one of the learner's problems, as the current judge reads it.
 *
 * @throws UserError for any other id.
 */
export async function refreshOwnProblem(id: string, context: JudgeContext): Promise<StoredProblem> {
  const stored = await requireOwnProblem(id, context);
  if (stored.reading.judgeVersion >= JUDGE_VERSION) return stored;
  const changes = await readProblemInWorker(stored.text, context, stored.title);
  await context.store.ownProblems.update(stored, changes);
  return { ...stored, ...changes };
}

/** @throws InvalidInputError or UserError if the problem is unknown, is someone else's, has errors or has no such follow-up. */
export const refreshTarget = async (
  request: TargetRequest,
  context: JudgeContext,
): Promise<ResolvedTarget> =>
  isOwnProblemId(request.problem)
    ? requireOwnTarget(await refreshOwnProblem(request.problem, context), request)
    : requireBuiltInTarget(request);

/** @throws What `refreshTarget` and `assertUnlocked` throw. */
export async function refreshUnlockedTarget(
  request: TargetRequest,
  context: JudgeContext,
): Promise<ResolvedTarget> {
  const target = await refreshTarget(request, context);
  await assertUnlocked(target, context);
  return target;
}

/**
 * Resolves a problem for a stress test. It is refused for every problem while the learner is being scored, because a
 * design can be adapted to another problem to learn the same answers.
 *
 * @throws UserError during an exam, and whatever `refreshUnlockedTarget` throws.
 */
export async function refreshStressTarget(
  request: TargetRequest,
  context: DesignContext,
): Promise<ResolvedTarget> {
  const { store, learner, now } = context;
  if (await store.exams.isTakingExam(learner.id, now()))
    throw new UserError(
      'The stress test is unavailable during an exam. It comes back once you finish, or a day after you started.',
    );
  return refreshUnlockedTarget(request, context);
}
