/** The stress test of a learner's design. Chat and the web app's endpoint both call these functions. */

import { UserError } from '../../../bot/command.ts';
import type { DesignContext } from '../services.ts';
import { refreshUnlockedTarget } from './submissions.ts';
import type { ResolvedTarget, TargetRequest } from './targets.ts';

/**
 * Resolves a problem for a stress test. It is refused for every problem while the learner is being scored, because a
 * design can be adapted to another problem to learn the same answers.
 *
 * @throws UserError during an exam, and whatever `refreshUnlockedTarget` throws.
 */
export async function requireStressTarget(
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
