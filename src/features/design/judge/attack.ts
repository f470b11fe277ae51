/** Try to break it yourself: the learner looks for the run that got their submission rejected. It stores nothing. */
import type { AttackView } from '@quorum/judge/puzzle-play';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import type { DesignSubmission } from '../api.ts';
import { attackJob } from '../jobs.ts';
import type { DesignContext } from '../services.ts';
import { getShownVerdict } from './rules.ts';
import { refreshTarget, toJobInput } from './targets.ts';

/**
 * Plays moves against a submission that the Races test rejected.
 *
 * @returns Undefined if there is nothing to find, the search is too large, or the learner is in an interview or an exam.
 * @throws InvalidInputError if a move was not on offer, or the queue is full.
 */
export async function attackSubmission(
  submission: DesignSubmission,
  moves: readonly number[],
  context: DesignContext,
): Promise<AttackView | undefined> {
  const { store, workers, learner, now } = context;
  const { verdict, test, scenario } = getShownVerdict(submission);
  if (verdict !== 'rejected' || test !== 'Races' || scenario === undefined) return undefined;
  if ((await store.interviews.findActive(learner.id)) || (await store.exams.isTakingExam(learner.id, now())))
    return undefined;
  const target = await refreshTarget(submission, context);
  if (submission.problemVersion !== target.own?.version) return undefined;
  try {
    return await workers.run(attackJob, { ...toJobInput(target, submission.text), scenario, moves });
  } catch (error) {
    if (error instanceof JobTimeoutError) return undefined;
    throw error;
  }
}
