// biome-ignore-all lint/style/noNonNullAssertion: These counters are updated for every simulated request, and their indexes are always in range.

import { computeDynamoDbReadUnits, computeDynamoDbWriteUnits } from '@quorum/sim/aws/units';
import { formatThousands } from '@quorum/util';
import type { TableCapacityParams } from './params.ts';

/** Sums of whole and half capacity units are exact, but other sums have floating-point error. */
const ROUNDING_TOLERANCE = 1e-6;

/**
 * Tracks one throughput limit and its burst capacity as the Developer Guide describes, independently of the
 * table.
 */
class CapacityLedger {
  remaining: number;
  burstUnits: number;
  readonly rate: number;
  readonly #maxBurstUnits: number;

  constructor(rate: number, params: TableCapacityParams) {
    this.rate = rate;
    this.remaining = rate;
    this.#maxBurstUnits = rate * params.burstSeconds;
    this.burstUnits = rate * Math.min(params.burstSeconds, params.burstAtStart);
  }
  advance(seconds: number): void {
    this.burstUnits = Math.min(
      this.#maxBurstUnits,
      this.burstUnits + this.remaining + (seconds - 1) * this.rate,
    );
    this.remaining = this.rate;
  }
  spend(units: number): number {
    const fromThisSecond = Math.min(units, this.remaining);
    this.remaining -= fromThisSecond;
    this.burstUnits -= units - fromThisSecond;
    return this.burstUnits;
  }
  get available(): number {
    return this.remaining + this.burstUnits;
  }
}

/**
 * Checks the table from the outside. It is notified of every request, keeps its own count of capacity units,
 * and records the first violation of each property. It never asks the table how much capacity is left.
 */
export class DynamoDbCapacityAuditor {
  readonly violations = new Map<string, string>();
  arrivals = 0;
  served = 0;
  throttled = 0;
  writes = 0;
  units = 0;
  readonly #params: TableCapacityParams;
  readonly #isProvisioned: boolean;
  readonly #reads: CapacityLedger;
  readonly #writes: CapacityLedger;
  readonly #index: CapacityLedger;
  /** The read units and the write units consumed in the current second, by partition. */
  readonly #partitionUnits = [new Float64Array(256), new Float64Array(256)] as const;
  readonly #tableUnits = [0, 0];
  /** The units waiting to be applied and the units applied in the current second, by index partition. */
  readonly #indexBacklog = new Float64Array(64);
  readonly #indexUsed = new Float64Array(64);
  #totalIndexBacklog = 0;
  #second = 0;

  constructor(params: TableCapacityParams, now: number) {
    this.#params = params;
    this.#isProvisioned = params.mode === 'provisioned';
    this.#reads = new CapacityLedger(params.readCapacity, params);
    this.#writes = new CapacityLedger(params.writeCapacity, params);
    this.#index = new CapacityLedger(params.indexCapacity, params);
    this.#second = Math.floor(now / 1e6);
  }

  #advanceTo(now: number): void {
    const second = Math.floor(now / 1e6);
    const elapsedSeconds = second - this.#second;
    if (elapsedSeconds <= 0) return;
    this.#second = second;
    this.#reads.advance(elapsedSeconds);
    this.#writes.advance(elapsedSeconds);
    this.#index.advance(elapsedSeconds);
    this.#indexUsed.fill(0);
    this.#partitionUnits[0].fill(0);
    this.#partitionUnits[1].fill(0);
    this.#tableUnits[0] = 0;
    this.#tableUnits[1] = 0;
  }

  onArrival(): void {
    this.arrivals++;
  }

  onServed(now: number, partition: number, isWrite: boolean, sizeKb: number, units: number): void {
    const params = this.#params;
    this.#advanceTo(now);
    this.served++;
    if (isWrite) this.writes++;
    const expectedUnits = isWrite
      ? computeDynamoDbWriteUnits(sizeKb, params.writes)
      : computeDynamoDbReadUnits(sizeKb, params.reads);
    this.units += expectedUnits;
    if (Math.abs(units - expectedUnits) > ROUNDING_TOLERANCE)
      this.#recordViolation(
        'capacity units are rounded up',
        now,
        `a ${sizeKb.toFixed(2)} KB ${isWrite ? `${params.writes} write` : `${params.reads} read`} consumed ${units} units instead of ${expectedUnits}`,
      );
    const kind = isWrite ? 1 : 0;
    const name = isWrite ? 'write' : 'read';
    this.#partitionUnits[kind][partition]! += units;
    const used = this.#partitionUnits[kind][partition]!;
    const partitionLimit = isWrite ? params.partitionWrites : params.partitionReads;
    if (used > partitionLimit + ROUNDING_TOLERANCE)
      this.#recordViolation(
        'partition limits respected',
        now,
        `p${partition + 1} served ${formatThousands(used)} ${name} units in one second, but its limit is ${partitionLimit}`,
      );
    this.#tableUnits[kind]! += units;
    const tableUnits = this.#tableUnits[kind]!;
    if (!this.#isProvisioned && tableUnits > params.tableQuota + ROUNDING_TOLERANCE)
      this.#recordViolation(
        'table quota respected',
        now,
        `the table served ${formatThousands(tableUnits)} ${name} units in one second, but its quota is ${params.tableQuota}`,
      );
    if (this.#isProvisioned) {
      const burstUnits = (isWrite ? this.#writes : this.#reads).spend(units);
      if (burstUnits < -ROUNDING_TOLERANCE)
        this.#recordViolation(
          'provisioned and burst limits respected',
          now,
          `the table exceeded its provisioned capacity and ${params.burstSeconds} s of burst capacity by ${formatThousands(-burstUnits)} ${name} units`,
        );
    }
  }

  onThrottled(
    now: number,
    partition: number,
    isWrite: boolean,
    sizeKb: number,
    indexPartition: number,
  ): void {
    const params = this.#params;
    this.#advanceTo(now);
    this.throttled++;
    const units = isWrite
      ? computeDynamoDbWriteUnits(sizeKb, params.writes)
      : computeDynamoDbReadUnits(sizeKb, params.reads);
    const kind = isWrite ? 1 : 0;
    const partitionLimit = isWrite ? params.partitionWrites : params.partitionReads;
    if (this.#partitionUnits[kind][partition]! + units > partitionLimit) return;
    const available = this.#isProvisioned
      ? (isWrite ? this.#writes : this.#reads).available
      : params.tableQuota - this.#tableUnits[kind]!;
    if (available < units - ROUNDING_TOLERANCE) return;
    if (isWrite && params.indexes > 0 && this.#isIndexFull(indexPartition, units)) return;
    this.#recordViolation(
      'no unnecessary throttling',
      now,
      `p${partition + 1} throttled a request after using only ${formatThousands(this.#partitionUnits[kind][partition]!)} of its ${partitionLimit} units, while the table had ${formatThousands(available)} left`,
    );
  }

  /** Returns whether the index backlog is full and this update could not be applied immediately either. */
  #isIndexFull(partition: number, units: number): boolean {
    const params = this.#params;
    const pendingUnits = this.#indexBacklog[partition]! + units;
    const partitionLimit = params.indexKeys > 0 ? params.partitionWrites : Number.POSITIVE_INFINITY;
    return (
      this.#totalIndexBacklog + units > params.indexBuffer &&
      (pendingUnits > this.#index.available || pendingUnits + this.#indexUsed[partition]! > partitionLimit)
    );
  }

  /**
   * Records a write that the table accepted. `applied` is how many units of the index partition's backlog,
   * including this update, were applied immediately.
   */
  onIndexUpdateQueued(now: number, partition: number, units: number, applied: number): void {
    this.#advanceTo(now);
    this.#indexBacklog[partition]! += units;
    this.#totalIndexBacklog += units;
    if (applied > 0) this.onIndexUpdateApplied(now, partition, applied);
    if (this.#totalIndexBacklog > this.#params.indexBuffer + ROUNDING_TOLERANCE)
      this.#recordViolation(
        'bounded index backlog',
        now,
        `the index backlog reached ${formatThousands(this.#totalIndexBacklog)} units, but the limit is ${this.#params.indexBuffer}`,
      );
  }

  onIndexUpdateApplied(now: number, partition: number, units: number): void {
    const params = this.#params;
    this.#advanceTo(now);
    this.#indexBacklog[partition]! -= units;
    this.#totalIndexBacklog -= units;
    this.#indexUsed[partition]! += units;
    const used = this.#indexUsed[partition]!;
    const burstUnits = this.#index.spend(units);
    if (burstUnits < -ROUNDING_TOLERANCE)
      this.#recordViolation(
        'index capacity respected',
        now,
        `the index exceeded its provisioned and burst capacity by ${formatThousands(-burstUnits)} units`,
      );
    if (params.indexKeys > 0 && used > params.partitionWrites + ROUNDING_TOLERANCE)
      this.#recordViolation(
        'index capacity respected',
        now,
        `an index partition consumed ${formatThousands(used)} units in one second, but its limit is ${params.partitionWrites}`,
      );
  }

  /** Checks that every attempt got a response and that only the served ones were charged and applied. */
  checkTotals(now: number, charged: number, applied: number): void {
    if (this.arrivals !== this.served + this.throttled)
      this.#recordViolation(
        'every request gets a response',
        now,
        `${this.arrivals - this.served - this.throttled} of ${this.arrivals} requests had no response (${this.served} were served and ${this.throttled} were throttled)`,
      );
    if (
      Math.abs(charged - this.units) > ROUNDING_TOLERANCE * Math.max(1, this.units) &&
      !this.violations.has('capacity units are rounded up')
    )
      this.#recordViolation(
        'throttled requests have no effect',
        now,
        `the table had charged ${formatThousands(charged)} units but served only ${formatThousands(this.units)}`,
      );
    if (applied !== this.writes)
      this.#recordViolation(
        'throttled requests have no effect',
        now,
        `${applied} writes had taken effect, but only ${this.writes} were accepted`,
      );
  }

  #recordViolation(property: string, now: number, text: string): void {
    if (!this.violations.has(property))
      this.violations.set(property, `at ${(now / 1e6).toFixed(2)} s, ${text}`);
  }
}
