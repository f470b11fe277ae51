/**
 * Leader election for the scheduler. One process per platform posts, because all processes share the
 * platform's rate limit. Protection against duplicate posts does not depend on this; it comes from the claims
 * in the database.
 */

import type { ClusterCoordination, NamedLease } from '../../../../chat/cluster.ts';
import type { Platform } from '../../../../chat/index.ts';
import { getCurrentWorkClaim, runWithWorkClaim } from '../../../../chat/request-context.ts';
import { DAILY_POST_LEASE_MS, type DailyPost } from '../../rules/post.ts';
import type { DailyPostingServices } from '../../services.ts';

export function createSchedulerLeadership(cluster: ClusterCoordination) {
  const leases = new Map<Platform, NamedLease>();
  const isLeader = (platform: Platform) => leases.get(platform)?.lostSignal.aborted === false;
  return {
    isLeader,
    /** Acquires leadership of the platforms that have no leader. Returns whether it acquired any. */
    async tryAcquire(platforms: readonly Platform[]): Promise<boolean> {
      let hasAcquired = false;
      for (const platform of platforms.filter((one) => !isLeader(one))) {
        const lease = await cluster.tryAcquireLease(`clock ${platform}`);
        if (lease) leases.set(platform, lease);
        hasAcquired ||= lease !== undefined;
      }
      return hasAcquired;
    },
    runFenced: <T>(work: () => T): T => runWithWorkClaim({ lease: cluster.getSelf() }, work),
  };
}

/**
 * How many expired claims on daily posts are fetched at once. One process can hold fewer than this per platform, so
 * one batch covers everything that a stopped leader abandoned.
 */
export const EXPIRED_CLAIM_BATCH_SIZE = 240;
const MANUAL_POST_LEASE_PREFIX = 'posting by hand ';

/** Runs a manual post under a lease that keeps the scheduler from taking over that schedule's claims. */
export async function withManualPostLease<T>(
  schedule: number,
  cluster: ClusterCoordination | undefined,
  work: () => Promise<T>,
): Promise<T> {
  const lease = await cluster?.tryAcquireLease(
    `${MANUAL_POST_LEASE_PREFIX}${schedule} ${crypto.randomUUID()}`,
  );
  return work().finally(lease?.release);
}

/**
 * Expires the claims of a departed process now rather than in a few minutes. Only the platform's leader may
 * call this, and only while it has no work in progress.
 */
export async function expireAbandonedPostClaims(
  platform: Platform,
  cluster: ClusterCoordination,
  { store, now }: DailyPostingServices,
): Promise<void> {
  const horizon = now() + DAILY_POST_LEASE_MS;
  const unposted = await store.dailyPosts.listExpiredClaims(platform, horizon, EXPIRED_CLAIM_BATCH_SIZE);
  const manualLeases = [...(await cluster.listLeaseHolders(MANUAL_POST_LEASE_PREFIX)).keys()];
  const isAbandoned = ({ leaseExpiresAt, schedule }: DailyPost) =>
    leaseExpiresAt > now() &&
    !manualLeases.some((name) => name.startsWith(`${MANUAL_POST_LEASE_PREFIX}${schedule} `));
  if ((await getCurrentWorkClaim()?.lease.isHeld()) === false) return;
  for (const post of unposted.filter(isAbandoned)) await store.dailyPosts.renewLease(post, now());
}
