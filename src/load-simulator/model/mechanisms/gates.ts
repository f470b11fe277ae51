// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { TokenBucket } from '@quorum/sim';
import { OUTCOME_THROTTLED } from './outcomes.ts';

/**
 * Admission control in addition to a component's concurrency limit, such as a rate limit or a table's
 * partitions.
 */
export interface AdmissionGate {
  /**
   * The resource that the last request received or asked for, such as an environment or a shard, or -1 for
   * none.
   */
  readonly resourceId: number;
  /**
   * The seconds of capacity used so far by each partition, shard or limit. Each provides one second of
   * capacity per second.
   */
  readonly usedCapacity: Float64Array;
  /** The billable usage so far, for the cost estimate. */
  readonly billableUsage: Readonly<Record<string, number>>;
  /**
   * Returns the added delay in milliseconds, such as a cold start, or a negated outcome code if the request
   * is rejected. `previousResourceId` is that of an earlier attempt, or -1. A retry must ask for the same
   * key, or retries would cure a hot key. `operation` is one of the `OPERATION_` constants.
   */
  admit(nowUs: number, previousResourceId: number, operation: number): number;
  /** Records that an admitted request has finished. */
  leave(nowUs: number, resourceId: number): void;
  /** A gate that holds connections implements these two, because its capacity depends on the live instances. */
  onInstanceDown?(nowUs: number): void;
  onInstanceUp?(nowUs: number): void;
}

/** A token bucket that admits a fixed rate of requests, plus a burst after an idle period. */
export class RateLimitGate implements AdmissionGate {
  readonly resourceId = -1;
  readonly billableUsage = {};
  readonly usedCapacity = new Float64Array(1);
  readonly #capacityPerRequest: number;
  readonly #bucket: TokenBucket;

  constructor(perSecond: number, burst = perSecond) {
    this.#capacityPerRequest = 1 / perSecond;
    this.#bucket = new TokenBucket(Math.max(1, burst), perSecond / 1e6);
  }

  admit(nowUs: number): number {
    if (!this.#bucket.take(nowUs)) return -OUTCOME_THROTTLED;
    this.usedCapacity[0]! += this.#capacityPerRequest;
    return 0;
  }

  leave(): void {}
}
