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
  /** The gate of a stream returns each partition's expected share (0 to 1) of the records. */
  getPartitionShares?(): Float64Array;
  /** A gate that counts requests states its limits, so that a sampled run can enforce them in its place. */
  describeLimits?(): GateLimits;
}

export interface GateLimits {
  /** The limits for reads and for writes, or a single entry for both. */
  readonly byOperation: readonly ThroughputLimits[];
  /** With two entries, the share of writes (0 to 1) among requests whose caller does not say. */
  readonly writeShare?: number;
  /** Whether a resource id is partition × the number of entries + the entry's index. */
  readonly hasPartitionResourceIds: boolean;
  /** Does what `admit` does besides enforcing the limits, and returns what `admit` would. */
  onAdmitted?(nowUs: number, resourceId: number): number;
}

/** Rates are requests per second. A request must fit its partition's limit and then every limit that it shares. */
export interface ThroughputLimits {
  /** Each partition's share (0 to 1) of the requests. */
  readonly shares: Float64Array;
  getPartitionLimit?(partition: number): number;
  /** The number of requests over which a partition's limit is averaged. The default is 1,000. */
  readonly bucketSize?: number;
  /** `burst` is the number of requests that may exceed a limit after an idle period. */
  readonly sharedLimits?: readonly { readonly perSecond: number; readonly burst?: number }[];
  /** Returns the indexes of the shared limits that apply to a partition. By default, all of them do. */
  listSharedLimits?(partition: number): readonly number[];
}

/** Describes one limit on all requests together. */
export const describeOverallLimit = (perSecond: number, burst?: number): ThroughputLimits => ({
  shares: Float64Array.of(1),
  sharedLimits: [{ perSecond, burst }],
});

/** A token bucket that admits a fixed rate of requests, plus a burst after an idle period. */
export class RateLimitGate implements AdmissionGate {
  readonly resourceId = -1;
  readonly billableUsage = {};
  readonly usedCapacity = new Float64Array(1);
  readonly #capacityPerRequest: number;
  readonly #bucket: TokenBucket;
  readonly #limit: ThroughputLimits;

  constructor(perSecond: number, burst = perSecond) {
    this.#capacityPerRequest = 1 / perSecond;
    this.#limit = describeOverallLimit(perSecond, burst);
    this.#bucket = new TokenBucket(Math.max(1, burst), perSecond / 1e6);
  }

  admit(nowUs: number): number {
    if (!this.#bucket.take(nowUs)) return -OUTCOME_THROTTLED;
    this.usedCapacity[0]! += this.#capacityPerRequest;
    return 0;
  }

  leave(): void {}

  describeLimits(): GateLimits {
    return { byOperation: [this.#limit], hasPartitionResourceIds: false };
  }
}
