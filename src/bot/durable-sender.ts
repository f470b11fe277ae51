/**
 * Sends a message that a database row says is due, despite crashes, failures and other processes. Each feature keeps
 * its own rows, and its tick offers the due ones again. Times are epoch milliseconds.
 */

import { MINUTE_MS } from '@quorum/util';
import type { ClusterCoordination } from '../chat/cluster.ts';
import { runWithWorkClaim } from '../chat/request-context.ts';

/** How long a claim lasts when nothing else keeps other processes away. It is longer than any successful post takes. */
export const UNLEASED_CLAIM_MS = 3 * MINUTE_MS;
/** A lease excludes other processes for exactly as long as its holder lives, so a short claim is enough. */
const LEASED_CLAIM_MS = 1000;
/** This is under a minute, so that the next tick makes the first retry. */
const FIRST_RETRY_DELAY_MS = 30_000;
const MAX_RETRY_DELAY_MS = 30 * MINUTE_MS;
/** With these delays, this many attempts span about a day. */
const DEFAULT_MAX_ATTEMPTS = 54;

/**
 * Returns how long to wait after a failed attempt. The first seven attempts span about half an hour, and each further
 * one adds another half hour.
 *
 * @param attemptCount The number of attempts before the one that failed.
 */
export const computeRetryDelayMs = (attemptCount: number): number =>
  Math.min(MAX_RETRY_DELAY_MS, FIRST_RETRY_DELAY_MS * 2 ** attemptCount);

interface DueMessage<Row> {
  /** The cluster's lease to hold during the attempt. Without one, a crash delays the message by a few minutes. */
  readonly leaseName?: string;
  /** The number of attempts before this one. */
  readonly attemptCount: number;
  /** By default, a message is retried for about a day. */
  readonly maxAttempts?: number;
  /** Counts the attempt and postpones the row. It returns undefined if another attempt got there first. */
  claim(until: number): Promise<Row | undefined>;
  /** Sends the message and marks the row as done. A retry must look for the message first, as `postOnce` does. */
  send(claimed: Row): Promise<unknown>;
  /** Sets the time of the next attempt, unless the row has changed since it was claimed. */
  postpone(claimed: Row, until: number): Promise<unknown>;
  giveUp(claimed: Row): Promise<unknown>;
}

/**
 * Makes one attempt to send a message, or does nothing if another attempt is in progress.
 *
 * @throws Whatever `send` threw, after the row has been postponed or given up on, or a database error.
 */
export async function sendDurably<Row>(
  { cluster, now }: { readonly cluster?: ClusterCoordination | undefined; now(): number },
  message: DueMessage<Row>,
): Promise<void> {
  const { leaseName, attemptCount, maxAttempts = DEFAULT_MAX_ATTEMPTS } = message;
  const claimAndSend = async (claimMs: number) => {
    const claimed = await message.claim(now() + claimMs);
    if (claimed === undefined) return;
    try {
      await message.send(claimed);
    } catch (error) {
      if (attemptCount + 1 >= maxAttempts) await message.giveUp(claimed);
      else await message.postpone(claimed, now() + computeRetryDelayMs(attemptCount));
      throw error;
    }
  };
  if (!cluster || leaseName === undefined) return claimAndSend(UNLEASED_CLAIM_MS);
  const lease = await cluster.tryAcquireLease(leaseName);
  if (lease) await runWithWorkClaim({ lease }, () => claimAndSend(LEASED_CLAIM_MS)).finally(lease.release);
}
