import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { computeMean, countMessages } from '@quorum/sim';
import { detectLockGrant, detectStorageWrite, LeaseHolderTracker } from './properties.ts';
import type { LockStates } from './roles.ts';

export const metrics = {
  overlap_ms: {
    title: 'total time with two holders',
    unit: 'ms',
    description: 'time during which two or more clients believed they held the lock',
  },
  writes_refused: {
    title: 'requests rejected by fencing',
    unit: 'requests',
    description: 'requests that storage rejected because of a stale token',
    counter: countMessages('Fenced'),
  },
  wait_ms: {
    title: 'mean lock wait time',
    unit: 'ms',
    description: 'mean time from requesting the lock to acquiring it',
  },
  free_ms: {
    title: 'longest time with no holder',
    unit: 'ms',
    description: 'longest time that no client held the lock while a client was waiting for it',
  },
  grants: { unit: 'grants', description: 'number of times the lock was granted' },
  updates: { unit: 'updates', description: 'writes that storage accepted' },
  updates_lost: {
    title: 'lost updates',
    unit: 'updates',
    description: 'updates overwritten by a client that had not read them',
  },
} satisfies MetricDefinitions;

export function createLockMetricsCollector() {
  const holders = new LeaseHolderTracker();
  const waitingSinceUs = new Map<string, number>();
  const waitsUs: number[] = [];
  let overlapUs = 0;
  let overlapSinceUs: number | undefined;
  let freeSinceUs: number | undefined;
  let longestFreeUs = 0;
  let grants = 0;
  let updates = 0;
  let lostUpdates = 0;
  const updateIntervals = (now: number) => {
    if (holders.leases.size > 1) overlapSinceUs ??= now;
    else if (overlapSinceUs !== undefined) {
      overlapUs += now - overlapSinceUs;
      overlapSinceUs = undefined;
    }
    if (holders.leases.size === 0 && waitingSinceUs.size > 0) freeSinceUs ??= now;
    else if (freeSinceUs !== undefined) {
      longestFreeUs = Math.max(longestFreeUs, now - freeSinceUs);
      freeSinceUs = undefined;
    }
  };
  return {
    changed(change, world) {
      const { role, node, after } = change;
      if (detectLockGrant(change)) grants++;
      const write = detectStorageWrite(change);
      if (write) {
        updates++;
        if (write.baseVersion !== write.overwritten.version) lostUpdates++;
      }
      if (role !== 'client') return undefined;
      const hasAcquired = holders.onStateChange(change);
      if (after?.pendingAcquire) {
        if (!waitingSinceUs.has(node)) waitingSinceUs.set(node, world.now);
      } else {
        const from = waitingSinceUs.get(node);
        waitingSinceUs.delete(node);
        if (from !== undefined && hasAcquired) waitsUs.push(world.now - from);
      }
      updateIntervals(world.now);
      return undefined;
    },
    end(world) {
      if (overlapSinceUs !== undefined) overlapUs += world.now - overlapSinceUs;
      if (freeSinceUs !== undefined) longestFreeUs = Math.max(longestFreeUs, world.now - freeSinceUs);
      return {
        overlap_ms: overlapUs / 1000,
        ...(waitsUs.length > 0 && { wait_ms: computeMean(waitsUs) / 1000 }),
        free_ms: longestFreeUs / 1000,
        grants,
        updates,
        updates_lost: lostUpdates,
      };
    },
  } satisfies MetricsCollector<LockStates>;
}

export type LockMetrics = RunMetrics<typeof metrics, typeof createLockMetricsCollector>;
