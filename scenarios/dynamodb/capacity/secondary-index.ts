// biome-ignore-all lint/style/noNonNullAssertion: These typed arrays have a slot for every partition and are updated for every simulated write.
import { ThroughputAllowance } from '@quorum/sim/aws/allowance';
import type { TableCapacityParams } from './params.ts';
import type { ThrottlingReason } from './request-stats.ts';

/** The rules that a global secondary index (GSI) follows. Each mutant turns one of them off. */
export interface GsiCapacityRules {
  /** The index applies no more updates than its capacity allows. */
  readonly enforcesIndexCapacity: boolean;
  /** Writes to the table are throttled when the index is too far behind. */
  readonly appliesBackPressure: boolean;
}

/**
 * Models the capacity of a global secondary index, which has its own key, partitions and write capacity.
 * Updates arrive after the table has accepted the write, and those that exceed the capacity wait in a
 * backlog. When the backlog is full, writes to the table are throttled (Developer Guide, "GSI write
 * throttling and back-pressure").
 */
export class GsiCapacityModel {
  /** The total write units waiting to be applied. */
  backlog = 0;
  readonly allowance: ThroughputAllowance;
  readonly partitionByKey: Uint16Array;
  readonly #partitionLimit: number;
  readonly #backlogByPartition: Float64Array;
  readonly #usedByPartition: Float64Array;
  readonly #maxBacklog: number;
  readonly #rules: GsiCapacityRules;
  #firstPartition = 0;

  constructor(params: TableCapacityParams, rules: GsiCapacityRules, hashRng: () => number) {
    this.allowance = new ThroughputAllowance(params.indexCapacity, params.burstSeconds, params.burstAtStart);
    // If updates are spread evenly, no single partition reaches its limit before the index runs out of
    // capacity.
    const partitionCount = params.indexKeys > 0 ? params.indexPartitions : 1;
    this.#partitionLimit = params.indexKeys > 0 ? params.partitionWrites : Number.POSITIVE_INFINITY;
    this.partitionByKey = Uint16Array.from({ length: Math.max(1, params.indexKeys) }, () =>
      Math.floor(hashRng() * partitionCount),
    );
    this.#backlogByPartition = new Float64Array(partitionCount);
    this.#usedByPartition = new Float64Array(partitionCount);
    this.#maxBacklog = params.indexBuffer;
    this.#rules = rules;
  }

  /** Returns why a write to the table must be throttled, or undefined if the index can accept its update. */
  getThrottlingReason(partition: number, units: number): ThrottlingReason | undefined {
    if (!this.#rules.appliesBackPressure || this.backlog + units <= this.#maxBacklog) return undefined;
    const pendingUnits = this.#backlogByPartition[partition]! + units;
    if (pendingUnits > this.#partitionLimit - this.#usedByPartition[partition]!) return 'indexPartition';
    return this.allowance.has(pendingUnits) ? undefined : 'index';
  }

  /** Queues the update for a write that the table accepted, and returns the units applied immediately. */
  enqueueUpdate(partition: number, units: number): number {
    this.#backlogByPartition[partition]! += units;
    this.backlog += units;
    return this.#drainBacklog(partition);
  }

  /**
   * Starts a new second and applies as much of the backlog as fits. The partitions take turns going first.
   */
  tick(onApplied: (partition: number, units: number) => void): void {
    this.allowance.tick();
    this.#usedByPartition.fill(0);
    const partitionCount = this.#backlogByPartition.length;
    this.#firstPartition = (this.#firstPartition + 1) % partitionCount;
    for (let i = 0; i < partitionCount; i++) {
      const partition = (this.#firstPartition + i) % partitionCount;
      const units = this.#drainBacklog(partition);
      if (units > 0) onApplied(partition, units);
    }
  }

  #drainBacklog(partition: number): number {
    const backlog = this.#backlogByPartition[partition]!;
    const available = Math.min(
      this.allowance.remaining + this.allowance.saved,
      this.#partitionLimit - this.#usedByPartition[partition]!,
    );
    const units = this.#rules.enforcesIndexCapacity ? Math.min(backlog, available) : backlog;
    if (units <= 0) return 0;
    if (this.allowance.has(units)) this.allowance.take(units);
    this.#usedByPartition[partition]! += units;
    this.#backlogByPartition[partition]! -= units;
    this.backlog -= units;
    return units;
  }
}
