/**
 * Judges a learner's solutions again after the judge has changed. That happens in their own request, when they look at
 * their problems, so it waits its turn like a submission, and an upgrade starts no work at all.
 */

import { InvalidInputError } from '@quorum/util';
import type { JudgeTarget } from '../api.ts';
import type { JudgeContext } from '../services.ts';
import { getRecheckState, isSameTarget } from './rules.ts';
import { refreshTarget } from './targets.ts';
import { judgeInWorker } from './verdicts.ts';

/** A request starts no further solution after this long, and leaves the rest to the next one. */
const RECHECK_TIME_MS = 2000;

/**
 * Judges the solutions that the current version hasn't seen, and keeps each verdict, even an undecided one.
 *
 * @param target Limits this to one problem or follow-up.
 */
export async function recheckSolutions(context: JudgeContext, target?: JudgeTarget): Promise<void> {
  const { store, learner, now } = context;
  const deadline = now() + RECHECK_TIME_MS;
  const pending = (await store.designSubmissions.listSolutions(learner.id)).filter(
    (solution) => getRecheckState(solution) === 'pending' && (!target || isSameTarget(solution, target)),
  );
  for (const solution of pending) {
    try {
      const verdict = await judgeInWorker(await refreshTarget(solution, context), solution.text, context);
      await store.designSubmissions.saveRecheck(learner.id, solution.id, verdict);
    } catch (error) {
      // A full queue or a problem that has been removed must not keep the learner from the page that they asked for.
      if (!(error instanceof InvalidInputError)) throw error;
    }
    if (now() >= deadline) return;
  }
}
