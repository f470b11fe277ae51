// biome-ignore-all lint/style/noNonNullAssertion: These typed arrays have a slot for every item or partition and are updated for every request.

import type { NodeContext } from '@quorum/sim';
import {
  DYNAMODB_READ,
  DYNAMODB_WRITE,
  DynamoDbAdmissionController,
  type DynamoDbAdmissionRules,
} from '@quorum/sim/aws/admission';
import {
  type DynamoDbPartitionSplit,
  DynamoDbTablePartitions,
  MAX_DYNAMODB_PARTITIONS,
} from '@quorum/sim/aws/partitions';
import { computeDynamoDbReadUnits, computeDynamoDbWriteUnits } from '@quorum/sim/aws/units';
import { DynamoDbCapacityAuditor } from './auditor.ts';
import type { TableCapacityParams } from './params.ts';
import { createTableRequestSampler, type TableRequestSampler } from './request-sampler.ts';
import { TableRequestStats, type ThrottlingReason } from './request-stats.ts';
import { type TableRequestAttempt, ThrottledRequestQueue } from './retry-queue.ts';
import { GsiCapacityModel, type GsiCapacityRules } from './secondary-index.ts';

/** The rules that DynamoDB follows when it admits requests. Each mutant turns one of them off. */
export interface TableCapacityRules extends GsiCapacityRules, DynamoDbAdmissionRules {
  readonly roundsUpCapacityUnits: boolean;
  /** A throttled request consumes no capacity. */
  readonly chargesOnlyServedRequests: boolean;
  /** A throttled write has no effect. */
  readonly appliesOnlyServedWrites: boolean;
  /** A throttled request gets an error response. */
  readonly respondsWhenThrottled: boolean;
}

const SECOND_US = 1e6;

/**
 * Returns the configured partition count or, in on-demand mode, the count that the warm throughput requires.
 */
export const getInitialPartitionCount = (params: TableCapacityParams): number =>
  params.mode === 'provisioned'
    ? params.partitions
    : Math.min(
        MAX_DYNAMODB_PARTITIONS,
        Math.max(
          Math.ceil(params.warmWrites / params.partitionWrites),
          Math.ceil(params.warmReads / params.partitionReads),
        ),
      );

/** Models one table under load. Requests are admitted or throttled per second and per partition. */
export class DynamoDbTableModel {
  readonly auditor: DynamoDbCapacityAuditor;
  readonly stats: TableRequestStats;
  readonly partitions: DynamoDbTablePartitions;
  readonly index: GsiCapacityModel | undefined;
  readonly itemCount: number;
  now: number;
  /**
   * These counters hold capacity units for the current time slice. Pairs are indexed by `DYNAMODB_READ`
   * and `DYNAMODB_WRITE`.
   */
  readonly requestedUnits: [number, number] = [0, 0];
  readonly servedUnits: [number, number] = [0, 0];
  readonly throttledUnits: [number, number] = [0, 0];
  readonly throttledHotKeyUnits: [number, number] = [0, 0];
  readonly servedByPartition = [
    new Float64Array(MAX_DYNAMODB_PARTITIONS),
    new Float64Array(MAX_DYNAMODB_PARTITIONS),
  ] as const;
  readonly throttledByPartition = new Float64Array(MAX_DYNAMODB_PARTITIONS);
  readonly throttledByReason: Record<ThrottlingReason, number> = {
    partition: 0,
    capacity: 0,
    quota: 0,
    index: 0,
    indexPartition: 0,
  };
  indexApplied = 0;
  /**
   * The units that each index partition applied in this slice, and the write units throttled because of it.
   */
  readonly appliedByIndexPartition = new Float64Array(MAX_DYNAMODB_PARTITIONS);
  readonly throttledByIndexPartition = new Float64Array(MAX_DYNAMODB_PARTITIONS);
  /** The largest index backlog in this slice, in write units. */
  peakIndexBacklog = 0;
  splits: DynamoDbPartitionSplit[] = [];
  readonly #params: TableCapacityParams;
  readonly #rules: TableCapacityRules;
  readonly #sampler: TableRequestSampler;
  readonly #retryQueue = new ThrottledRequestQueue();
  readonly #request: TableRequestAttempt = {
    item: 0,
    gsiPartitionIndex: 0,
    isWrite: false,
    sizeKb: 0,
    attemptNumber: 0,
    arrivedAtUs: 0,
  };
  readonly #round: (n: number) => number;
  readonly #isOnDemand: boolean;
  readonly #admission: DynamoDbAdmissionController;
  /** The read and write units served since an on-demand table last scaled to its peak. */
  readonly #peakWindowUnits: [number, number] = [0, 0];
  #peakWindowStart: number;
  #nextArrivalAt: number;
  #nextSecondAt: number;
  #chargedUnits = 0;
  #appliedWrites = 0;
  #versions: Uint32Array;

  constructor(ctx: NodeContext<TableCapacityParams>, rules: TableCapacityRules) {
    const { params } = ctx;
    this.#params = params;
    this.#rules = rules;
    this.now = ctx.uptimeUs;
    this.#sampler = createTableRequestSampler(ctx);
    this.itemCount = params.keys * params.suffixes;
    this.auditor = new DynamoDbCapacityAuditor(params, this.now);
    this.stats = new TableRequestStats(params);
    this.partitions = new DynamoDbTablePartitions(
      getInitialPartitionCount(params),
      this.itemCount,
      this.#sampler.hashRng,
    );
    this.#versions = new Uint32Array(this.itemCount);
    this.index =
      params.indexes > 0 ? new GsiCapacityModel(params, rules, this.#sampler.indexHashRng) : undefined;
    this.#round = rules.roundsUpCapacityUnits ? Math.ceil : Math.floor;
    this.#isOnDemand = params.mode === 'on-demand';
    this.#admission = new DynamoDbAdmissionController(params, rules, this.partitions.count);
    this.#nextArrivalAt = this.now + (this.#sampler.drawGapUs() ?? Number.POSITIVE_INFINITY);
    this.#nextSecondAt = (Math.floor(this.now / SECOND_US) + 1) * SECOND_US;
    this.#peakWindowStart = this.now;
  }

  /**
   * Processes all events before `until` (µs) in time order. On a tie, a new second starts before requests
   * arrive.
   */
  advance(until: number): void {
    this.#resetSliceCounters();
    for (;;) {
      const nextRetryAt = this.#retryQueue.nextRetryAt;
      const nextRequestAt = Math.min(this.#nextArrivalAt, nextRetryAt);
      if (Math.min(nextRequestAt, this.#nextSecondAt) >= until) break;
      if (this.#nextSecondAt <= nextRequestAt) {
        this.now = this.#nextSecondAt;
        this.#nextSecondAt += SECOND_US;
        this.#startNextSecond();
      } else if (nextRetryAt <= this.#nextArrivalAt) {
        this.now = nextRetryAt;
        this.#retryQueue.takeNext(this.#request);
        this.#attempt(this.#request);
      } else {
        this.now = this.#nextArrivalAt;
        this.#nextArrivalAt += this.#sampler.drawGapUs() ?? Number.POSITIVE_INFINITY;
        this.#drawRequest(this.#request);
        this.#attempt(this.#request);
      }
    }
    this.now = until;
    this.auditor.checkTotals(until, this.#chargedUnits, this.#appliedWrites);
  }

  #resetSliceCounters(): void {
    for (const kind of [DYNAMODB_READ, DYNAMODB_WRITE] as const) {
      this.requestedUnits[kind] = 0;
      this.servedUnits[kind] = 0;
      this.throttledUnits[kind] = 0;
      this.throttledHotKeyUnits[kind] = 0;
      this.servedByPartition[kind].fill(0);
    }
    this.throttledByPartition.fill(0);
    for (const reason of Object.keys(this.throttledByReason) as ThrottlingReason[])
      this.throttledByReason[reason] = 0;
    this.indexApplied = 0;
    this.appliedByIndexPartition.fill(0);
    this.throttledByIndexPartition.fill(0);
    this.peakIndexBacklog = this.index?.backlog ?? 0;
    this.splits = [];
  }

  #drawRequest(request: TableRequestAttempt): void {
    const sampler = this.#sampler;
    request.item = sampler.drawKey() * this.#params.suffixes + sampler.drawSuffix();
    request.isWrite = sampler.drawIsWrite();
    request.sizeKb = sampler.drawSizeKb();
    request.attemptNumber = 1;
    request.arrivedAtUs = this.now;
    if (this.index) request.gsiPartitionIndex = this.index.partitionByKey[sampler.drawIndexKey()]!;
  }

  #attempt(request: TableRequestAttempt): void {
    const params = this.#params;
    const { now } = this;
    const { item, isWrite, sizeKb, attemptNumber } = request;
    const { auditor, stats, partitions } = this;
    const rules = this.#rules;
    const kind = isWrite ? DYNAMODB_WRITE : DYNAMODB_READ;
    const units = isWrite
      ? computeDynamoDbWriteUnits(sizeKb, params.writes, this.#round)
      : computeDynamoDbReadUnits(sizeKb, params.reads, this.#round);
    const partition = partitions.owner[item]!;
    const isHotKey = item < params.suffixes;
    auditor.onArrival();
    this.requestedUnits[kind] += units;
    partitions.demand[item]! += units;
    if (attemptNumber === 1) stats.recordArrival(now, partition, units);

    const reason =
      this.#admission.getThrottleReason(partition, kind, units) ??
      (isWrite ? this.index?.getThrottlingReason(request.gsiPartitionIndex, units) : undefined);
    if (reason === undefined) {
      this.#admission.take(partition, kind, units);
      this.#peakWindowUnits[kind] += units;
      this.#chargedUnits += units;
      auditor.onServed(now, partition, isWrite, sizeKb, units);
      stats.recordServed(now, request.arrivedAtUs, units);
      this.servedUnits[kind] += units;
      this.servedByPartition[kind][partition]! += units;
      if (isWrite) {
        this.#applyWrite(item);
        if (this.index) {
          const applied = this.index.enqueueUpdate(request.gsiPartitionIndex, units);
          auditor.onIndexUpdateQueued(now, request.gsiPartitionIndex, units, applied);
          this.#recordIndexProgress(request.gsiPartitionIndex, applied);
        }
      }
      return;
    }
    if (rules.respondsWhenThrottled)
      auditor.onThrottled(now, partition, isWrite, sizeKb, request.gsiPartitionIndex);
    if (!rules.chargesOnlyServedRequests && this.#admission.chargeThrottled(partition, kind, units))
      this.#chargedUnits += units;
    if (!rules.appliesOnlyServedWrites && isWrite) this.#applyWrite(item);
    const isLastAttempt = params.retries === 'none' || attemptNumber >= params.attempts;
    stats.recordThrottled(now, reason, isHotKey, isLastAttempt);
    this.throttledUnits[kind] += units;
    if (isHotKey) this.throttledHotKeyUnits[kind] += units;
    this.throttledByPartition[partition]! += units;
    this.throttledByReason[reason] += units;
    if (reason === 'index' || reason === 'indexPartition')
      this.throttledByIndexPartition[request.gsiPartitionIndex]! += units;
    if (!isLastAttempt) {
      // With full jitter, the delay is uniform between zero and the exponential backoff.
      const maxBackoffUs = Math.min(params.backoffCap, params.throttleBase * 2 ** (attemptNumber - 1)) * 1000;
      const backoffUs = Math.max(1, Math.round(maxBackoffUs * this.#sampler.jitterRng()));
      this.#retryQueue.schedule(now + backoffUs, request);
    }
  }

  #applyWrite(item: number): void {
    this.#versions[item]!++;
    this.#appliedWrites++;
  }

  #recordIndexProgress(partition: number, units: number): void {
    this.indexApplied += units;
    this.appliedByIndexPartition[partition]! += units;
    const backlog = this.index?.backlog ?? 0;
    if (backlog > this.peakIndexBacklog) this.peakIndexBacklog = backlog;
    if (backlog > this.stats.maxIndexBacklog) this.stats.maxIndexBacklog = backlog;
  }

  #startNextSecond(): void {
    const params = this.#params;
    this.#admission.tick();
    this.index?.tick((partition, units) => {
      this.auditor.onIndexUpdateApplied(this.now, partition, units);
      this.#recordIndexProgress(partition, units);
    });
    if (params.splitAfter > 0) {
      for (let i = this.partitions.count - 1; i >= 0; i--)
        if (this.partitions.updateHotSeconds(i, this.#admission.saturated[i] === 1) >= params.splitAfter)
          this.#split(i);
      if (this.#isOnDemand && this.now - this.#peakWindowStart >= params.splitAfter * SECOND_US)
        this.#growToPeak();
    }
    this.#admission.saturated.fill(0);
  }

  #split(partition: number): boolean {
    const split = this.partitions.split(partition);
    if (!split) return false;
    this.splits.push(split);
    this.#admission.divide(this.partitions.count);
    return true;
  }

  /** Splits partitions until an on-demand table can serve twice its previous peak without throttling. */
  #growToPeak(): void {
    const params = this.#params;
    const seconds = (this.now - this.#peakWindowStart) / SECOND_US;
    const neededPartitions = Math.min(
      MAX_DYNAMODB_PARTITIONS,
      Math.max(
        Math.ceil(
          Math.min(params.tableQuota, (params.peakFactor * this.#peakWindowUnits[DYNAMODB_WRITE]) / seconds) /
            params.partitionWrites,
        ),
        Math.ceil(
          Math.min(params.tableQuota, (params.peakFactor * this.#peakWindowUnits[DYNAMODB_READ]) / seconds) /
            params.partitionReads,
        ),
      ),
    );
    this.#peakWindowUnits.fill(0);
    this.#peakWindowStart = this.now;
    while (this.partitions.count < neededPartitions) if (!this.#split(this.#findBusiestPartition())) break;
  }

  #findBusiestPartition(): number {
    const load = new Float64Array(this.partitions.count);
    for (let i = 0; i < this.itemCount; i++) load[this.partitions.owner[i]!]! += this.partitions.demand[i]!;
    return load.indexOf(load.reduce((a, b) => Math.max(a, b), 0));
  }

  /**
   * Returns the units per second that the table can serve under uniform load: its provisioned capacity or
   * quota, or the sum of its partitions' limits if that is lower.
   */
  getThroughputLimit(isWrite: boolean): number {
    const params = this.#params;
    const partitionTotal = this.partitions.count * (isWrite ? params.partitionWrites : params.partitionReads);
    if (this.#isOnDemand) return Math.min(params.tableQuota, partitionTotal);
    return Math.min(partitionTotal, isWrite ? params.writeCapacity : params.readCapacity);
  }

  /** Returns the remaining burst capacity, expressed in seconds of provisioned throughput. */
  getBurstSeconds(isWrite: boolean): number {
    return this.#admission.getBurstSeconds(isWrite ? DYNAMODB_WRITE : DYNAMODB_READ);
  }
}
