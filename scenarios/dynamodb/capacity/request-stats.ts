// biome-ignore-all lint/style/noNonNullAssertion: The typed array has a slot for every partition and is updated for every request.
import { MAX_DYNAMODB_PARTITIONS } from '@quorum/sim/aws/partitions';
import type { TableCapacityParams } from './params.ts';

/**
 * Why a request was throttled. The table below has the names that DynamoDB's exceptions use (Developer Guide,
 * "Diagnosing throttling").
 */
export type ThrottlingReason = 'partition' | 'capacity' | 'quota' | 'index' | 'indexPartition';

export const AWS_THROTTLING_REASON_NAMES: Readonly<Record<ThrottlingReason, string>> = {
  partition: 'KeyRangeThroughputExceeded',
  capacity: 'ProvisionedThroughputExceeded',
  quota: 'AccountLimitExceeded',
  index: 'IndexWriteProvisionedThroughputExceeded',
  indexPartition: 'IndexWriteKeyRangeThroughputExceeded',
};

/** Accumulates the statistics of a run, ignoring requests during the warm-up. */
export class TableRequestStats {
  requests = 0;
  attempts = 0;
  throttled = 0;
  served = 0;
  failed = 0;
  hotKeyThrottled = 0;
  readonly throttledByReason: Record<ThrottlingReason, number> = {
    partition: 0,
    capacity: 0,
    quota: 0,
    index: 0,
    indexPartition: 0,
  };
  /** The capacity units requested by first attempts. */
  readonly requestedByPartition = new Float64Array(MAX_DYNAMODB_PARTITIONS);
  servedUnits = 0;
  maxIndexBacklog = 0;
  /** The time in µs of the first throttled request, or -1 if there was none. */
  firstThrottleAt = -1;
  totalWaitUs = 0;
  readonly warmupEndUs: number;

  constructor(params: TableCapacityParams) {
    this.warmupEndUs = params.warmup * 1000;
  }

  recordArrival(now: number, partition: number, units: number): void {
    if (now < this.warmupEndUs) return;
    this.requests++;
    this.requestedByPartition[partition]! += units;
  }

  recordServed(now: number, arrivedAt: number, units: number): void {
    if (now < this.warmupEndUs) return;
    this.attempts++;
    this.served++;
    this.servedUnits += units;
    this.totalWaitUs += now - arrivedAt;
  }

  recordThrottled(now: number, reason: ThrottlingReason, isHotKey: boolean, isLastAttempt: boolean): void {
    if (now < this.warmupEndUs) return;
    if (this.firstThrottleAt < 0) this.firstThrottleAt = now;
    this.attempts++;
    this.throttled++;
    this.throttledByReason[reason]++;
    if (isHotKey) this.hotKeyThrottled++;
    if (isLastAttempt) this.failed++;
  }

  /** The busiest partition's share of all requested capacity units. */
  get hottestShare(): number {
    let total = 0;
    let max = 0;
    for (const units of this.requestedByPartition) {
      total += units;
      if (units > max) max = units;
    }
    return total > 0 ? max / total : 0;
  }
}
