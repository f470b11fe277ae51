// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createAliasSampler } from '@quorum/sim';
import type { AdmissionGate, GateLimits, ThroughputLimits } from '../../model/mechanisms/gates.ts';
import { OUTCOME_THROTTLED } from '../../model/mechanisms/outcomes.ts';
import { OPERATION_READ, OPERATION_UNSPECIFIED, OPERATION_WRITE } from '../../model/mechanisms/visits.ts';
import { RateEstimator } from './estimators.ts';

/** A gate can have 10,000 partitions, so it is refreshed less often than other estimates. */
const REFRESH_INTERVAL_US = 200_000;

/**
 * Enforces a gate's rate limits on a sample of its requests. Counting the sample against scaled-down limits would
 * throttle by chance, because a partition may see only a few sampled requests per second. Instead, this
 * estimates the full rate at each partition and throttles the share of requests that exceeds its limit.
 */
export class SampledGate implements AdmissionGate {
  resourceId = -1;
  readonly billableUsage: AdmissionGate['billableUsage'];
  /** The only entry follows the busiest limit. */
  readonly usedCapacity = new Float64Array(1);
  /** The simulated time during which chance alone could have throttled a noticeable share of requests. */
  borderlineUs = 0;
  readonly #gate: AdmissionGate;
  readonly #limits: GateLimits;
  /** There is one throttle for reads and one for writes, or one for both. */
  readonly #throttles: readonly Throttle[];
  readonly #rng: () => number;
  #refreshedAtUs = 0;
  #usedUntilUs = 0;

  constructor(gate: AdmissionGate, limits: GateLimits, weight: number, rng: () => number) {
    this.billableUsage = gate.billableUsage;
    this.#gate = gate;
    this.#limits = limits;
    this.#throttles = limits.byOperation.map((one) => new Throttle(one, weight, rng));
    this.#rng = rng;
  }

  /** The resource id is that of the wrapped gate, so a retry asks for the same partition. */
  admit(nowUs: number, previousResourceId: number, operation: number): number {
    if (nowUs >= this.#refreshedAtUs + REFRESH_INTERVAL_US) this.#refresh(nowUs);
    const { length } = this.#throttles;
    const isRetry = previousResourceId >= 0 && this.#limits.hasPartitionResourceIds;
    const resourceId = isRetry ? previousResourceId : this.#drawResourceId(operation);
    const throttle = this.#throttles[resourceId % length]!;
    this.resourceId = this.#limits.hasPartitionResourceIds ? resourceId : -1;
    this.usedCapacity[0]! += (throttle.maxUtilization * (nowUs - this.#usedUntilUs)) / 1e6;
    this.#usedUntilUs = nowUs;
    if (!throttle.tryAdmit(Math.floor(resourceId / length), isRetry)) return -OUTCOME_THROTTLED;
    const delayMs = this.#limits.onAdmitted?.(nowUs, resourceId) ?? 0;
    if (!this.#limits.hasPartitionResourceIds) this.resourceId = this.#gate.resourceId;
    return delayMs;
  }

  leave(nowUs: number, resourceId: number): void {
    this.#gate.leave(nowUs, resourceId);
  }

  #drawResourceId(operation: number): number {
    const { length } = this.#throttles;
    let index = length === 1 ? 0 : operation;
    if (index === OPERATION_UNSPECIFIED)
      index = this.#rng() < this.#limits.writeShare! ? OPERATION_WRITE : OPERATION_READ;
    return this.#throttles[index]!.drawPartition() * length + index;
  }

  #refresh(nowUs: number): void {
    const elapsedUs = nowUs - this.#refreshedAtUs;
    this.#refreshedAtUs = nowUs;
    if (this.#throttles.some(({ isBorderline }) => isBorderline)) this.borderlineUs += elapsedUs;
    for (const throttle of this.#throttles) throttle.refresh(elapsedUs);
    const busiest = Math.max(...this.#throttles.map((throttle) => throttle.maxUtilization));
    for (const throttle of this.#throttles) throttle.maxUtilization = busiest;
  }
}

/** Partitions near their limit matter only if together they get at least this share of the requests. */
const MIN_BORDERLINE_SHARE = 0.01;

/** Decides what share of each partition's requests fits into its own limit and those that it shares. */
class Throttle {
  /** The utilization (0 to 1) of the busiest limit. */
  maxUtilization = 0;
  isBorderline = false;
  readonly drawPartition: () => number;
  readonly #limits: ThroughputLimits;
  readonly #weight: number;
  readonly #rng: () => number;
  readonly #firstAttempts = new RateEstimator();
  readonly #retries = new RateEstimator();
  /** For each partition, the share of its requests that is admitted, and its share of all retries. */
  readonly #admittedShares: Float64Array;
  #retryShares: Float64Array;
  /** The tokens left in each shared limit's bucket. */
  readonly #tokens: Float64Array;
  /** The utilization that one request per second causes at the busiest partition or shared limit. */
  readonly #utilizationPerRate: number;
  #isThrottling = false;

  constructor(limits: ThroughputLimits, weight: number, rng: () => number) {
    const { shares, sharedLimits = [] } = limits;
    const sample = createAliasSampler(shares);
    this.drawPartition = () => (shares.length === 1 ? 0 : sample(rng));
    this.#limits = limits;
    this.#weight = weight;
    this.#rng = rng;
    this.#admittedShares = new Float64Array(shares.length).fill(1);
    this.#retryShares = shares;
    this.#tokens = Float64Array.from(sharedLimits, ({ burst = 0 }) => burst);
    const sharedLoads = this.#sumBySharedLimit(shares).map((share, n) => share / sharedLimits[n]!.perSecond);
    this.#utilizationPerRate = [
      ...shares.map((share, p) => share / this.#getLimit(p)),
      ...sharedLoads,
    ].reduce((max, load) => Math.max(max, load));
  }

  tryAdmit(partition: number, isRetry: boolean): boolean {
    (isRetry ? this.#retries : this.#firstAttempts).count++;
    return !this.#isThrottling || this.#rng() < this.#admittedShares[partition]!;
  }

  refresh(elapsedUs: number): void {
    this.#firstAttempts.update(elapsedUs);
    this.#retries.update(elapsedUs);
    const toPerSecond = ({ value }: RateEstimator) => value * this.#weight * 1e6;
    const [firstRate, retryRate] = [toPerSecond(this.#firstAttempts), toPerSecond(this.#retries)];
    const { shares, sharedLimits = [], bucketSize = 1000 } = this.#limits;
    // The count within a bucket's worth of requests varies by its square root.
    const margin = Math.min(0.5, 1 / Math.sqrt(bucketSize));
    const utilization = (firstRate + retryRate) * this.#utilizationPerRate;
    this.maxUtilization = Math.min(1, utilization);
    this.isBorderline = false;
    const areBucketsFull = sharedLimits.every(({ burst = 0 }, n) => this.#tokens[n] === burst);
    if (utilization < 1 - margin && !this.#isThrottling && areBucketsFull) return;

    const demands = shares.map((share, p) => firstRate * share + retryRate * this.#retryShares[p]!);
    const passed = demands.map((demand, p) => Math.min(demand, this.#getLimit(p)));
    const sharedAdmitted = this.#sumBySharedLimit(passed).map((demand, n) => {
      const { perSecond, burst = 0 } = sharedLimits[n]!;
      this.#tokens[n] = Math.max(
        0,
        Math.min(burst, this.#tokens[n]! + ((perSecond - demand) * elapsedUs) / 1e6),
      );
      return this.#tokens[n]! > 0 ? 1 : Math.min(1, perSecond / demand);
    });
    let borderlineShare = 0;
    for (const [p, demand] of demands.entries()) {
      const sharedShare = Math.min(1, ...this.#listSharedLimits(p).map((n) => sharedAdmitted[n]!));
      this.#admittedShares[p] = demand > 0 ? (passed[p]! / demand) * sharedShare : 1;
      if (Math.abs(demand / this.#getLimit(p) - 1) < margin) borderlineShare += shares[p]!;
    }
    this.isBorderline = borderlineShare >= MIN_BORDERLINE_SHARE;
    // Retries return to the partitions that throttled them.
    const throttled = demands.map((demand, p) => demand * (1 - this.#admittedShares[p]!));
    const totalThrottled = throttled.reduce((sum, rate) => sum + rate, 0);
    this.#isThrottling = totalThrottled > 0;
    this.#retryShares = this.#isThrottling ? throttled.map((rate) => rate / totalThrottled) : shares;
  }

  #getLimit(partition: number): number {
    return this.#limits.getPartitionLimit?.(partition) ?? Number.POSITIVE_INFINITY;
  }

  #listSharedLimits(partition: number): readonly number[] {
    return this.#limits.listSharedLimits?.(partition) ?? [...this.#tokens.keys()];
  }

  #sumBySharedLimit(byPartition: Float64Array): Float64Array {
    const sums = new Float64Array(this.#tokens.length);
    for (const [p, value] of byPartition.entries())
      for (const n of this.#listSharedLimits(p)) sums[n]! += value;
    return sums;
  }
}
