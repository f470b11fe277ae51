/** An attempt to show what a row of the store says is to be shown, by one process at a time. */

import type { Peers } from '../chat/cluster.ts';
import { under } from '../chat/request.ts';

/** ms a row is left alone: longer than any post takes that still succeeds */
const UNWATCHED = 180_000;
/** the same under a lease, which keeps the others away for as long as its holder lives and no longer */
const WATCHED = 1000;

/**
 * Does nothing while another attempt of that name is under way.
 * @param work counts the attempt in its row and puts the row off by `ms`, before it shows anything
 */
export async function attempt(
  cluster: Peers | undefined,
  name: string,
  work: (ms: number) => Promise<void>,
): Promise<void> {
  if (!cluster) return work(UNWATCHED);
  const lease = await cluster.lease(name);
  if (lease) await under({ tenure: lease }, () => work(WATCHED)).finally(lease.release);
}
