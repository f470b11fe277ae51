import { useEffect } from 'react';
import type { JudgeTarget } from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';

/**
 * Has the judge look at solutions that an earlier version accepted, while the page is already in use.
 *
 * @param pendingCount How many are left. Each call that lowers it leads to another.
 * @param reload Reloads the query that the count comes from.
 * @param target Limits this to one problem or follow-up.
 */
export function useRecheck(pendingCount: number, reload: () => Promise<unknown>, target?: JudgeTarget): void {
  const { problem, followUp = 0 } = target ?? {};
  useEffect(() => {
    if (pendingCount === 0) return;
    designApi
      .callSlow('design/recheck', problem === undefined ? {} : { target: { problem, followUp } })
      .then(() => reload())
      // The learner didn't ask for this, and the next visit tries again.
      .catch(() => undefined);
  }, [pendingCount, reload, problem, followUp]);
}
