// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { DistributionSampler } from '@quorum/sim';
import type { LoadBalancingPolicy, QueueingStationSpec } from '../../model/mechanisms/station.ts';
import type { CoreModel, LockModel } from '../work-scheduler.ts';
import { DurationEstimator, RateEstimator, TICK_US } from './estimators.ts';
import { type ComponentLoad, InstanceGroup, type InstanceShares, isBorderline } from './instance-group.ts';
import { SlotPool } from './slot-pool.ts';
import { drawWaitUs } from './steady-state-wait.ts';

/** Instances count as identical if their shares of the load differ by less than about 2%. */
const SHARE_STEP = Math.log(1.02);
const VARIABILITY_SAMPLE_COUNT = 2000;

/** What a sampled station needs to know about its component. Instances are numbered from 0. */
export interface SampledStationSource {
  readonly spec: QueueingStationSpec;
  readonly instanceCount: number;
  readonly balancing: LoadBalancingPolicy;
  /** Whether sampled requests hold real slots (see `SlotPool`) or only observe the load. */
  readonly hasSlotPool: boolean;
  /** Whether the component only consumes messages, which wait in their queue and not for a slot. */
  readonly onlyConsumesMessages: boolean;
  /** Returns each instance's current shares, or `undefined` for one that is down. */
  listShares(): readonly (InstanceShares | undefined)[];
  /** Each row's share of the writes, if the component locks rows. */
  readonly rowShares?: Float64Array;
}

/**
 * Models the capacity of one component when only a sample of its requests is simulated. At every tick it
 * estimates the full load from the sample and passes it to its groups of identical instances.
 */
export class SampledStation {
  readonly pool: SlotPool | undefined;
  readonly reads = new RateEstimator();
  readonly writes = new RateEstimator();
  /** The time that requests spend in a slot after their own work, waiting for their calls. */
  readonly downstreamTime = new DurationEstimator();
  readonly cores: CoreModel | undefined;
  readonly locks: LockModel | undefined;
  /** Set this when an instance starts, stops or changes its share, so that the next tick regroups them. */
  isGroupingStale = true;
  /** The simulated time during which some group was too close to its capacity to call. */
  borderlineUs = 0;
  /** Whether requests have ever waited in a backlog. */
  hasBacklogged = false;
  readonly #source: SampledStationSource;
  readonly #weight: number;
  readonly #rng: () => number;
  readonly #workVariability: number;
  #groups: readonly InstanceGroup[] = [];
  #groupByInstance: readonly (InstanceGroup | undefined)[] = [];
  #liveCount = 0;
  #workUs = 0;
  #cpuAndLockWaitUs = 0;
  #hottestRowBusyUs = 0;
  #updatedAtUs = 0;

  constructor(source: SampledStationSource, weight: number, rng: () => number) {
    const { spec } = source;
    this.#source = source;
    this.#weight = weight;
    this.#rng = rng;
    this.pool = source.hasSlotPool ? new SlotPool() : undefined;
    const isLimited = spec.concurrency !== undefined || spec.cpu !== undefined;
    this.#workVariability = spec.serviceTime && isLimited ? measureVariability(spec.serviceTime, rng) : 1;
    this.cores = spec.cpu && this.#createCores(spec.cpu.cores);
    this.locks = source.rowShares && this.#createLocks(source.rowShares);
  }

  /** Returns the group of an instance, or `undefined` if the instance was down at the last tick. */
  getGroup(instance: number): InstanceGroup | undefined {
    return this.#groupByInstance[instance];
  }

  /** The mean time from the start of a request's work until it leaves, at the busiest instances. */
  get timeInSlotUs(): number {
    return this.#groups[0]?.timeInSlotUs ?? 0;
  }

  /** The number of sampled requests that may wait for the pool. It can be fractional. */
  get poolQueueLimit(): number {
    return ((this.#source.spec.queueLimit ?? Number.POSITIVE_INFINITY) * this.#liveCount) / this.#weight;
  }

  /** Returns the mean number of occupied slots at an instance. */
  countBusySlots(instance: number): number {
    const group = this.getGroup(instance);
    if (group === undefined) return 0;
    return this.pool?.waiting ? this.#source.spec.concurrency! : group.busySlots;
  }

  /** Returns the mean number of requests that wait for a slot at an instance. */
  countWaiting(instance: number): number {
    const group = this.getGroup(instance);
    return group === undefined ? 0 : group.waitingForSlot + this.#countPoolWaiting() / this.#liveCount;
  }

  countAllWaiting(): number {
    return this.#groups.reduce(
      (sum, group) => sum + group.size * group.waitingForSlot,
      this.#countPoolWaiting(),
    );
  }

  #countPoolWaiting(): number {
    return Math.min(this.pool?.waiting ?? 0, this.poolQueueLimit) * this.#weight;
  }

  endTick(): void {
    this.reads.update();
    this.writes.update();
    this.downstreamTime.update();
    if (this.#groups.some(({ utilization }) => isBorderline(utilization))) this.borderlineUs += TICK_US;
  }

  /** Recomputes waits and capacities from the latest estimates. `slowdown` is the factor of an active fault. */
  refresh(nowUs: number, slowdown: number): void {
    this.#accumulate(nowUs);
    if (this.isGroupingStale) this.#regroup(nowUs);
    const load = this.#estimateLoad(slowdown);
    this.#workUs = load.workUs;
    for (const group of this.#groups) {
      group.update(nowUs, load, this.pool === undefined);
      if (group.queue.getBacklog(nowUs) > 0) this.hasBacklogged = true;
    }
    this.pool?.configure(
      nowUs,
      (this.#source.spec.concurrency! * this.#liveCount) / this.#weight,
      this.timeInSlotUs,
      this.#groups.length === 1 ? this.#groups[0]!.slotVerdict : 'borderline',
    );
  }

  #estimateLoad(slowdown: number): ComponentLoad {
    const { reads, writes, downstreamTime } = this;
    const { spec, balancing, onlyConsumesMessages } = this.#source;
    const serviceUs = (spec.serviceTime?.mean ?? 0) * slowdown * 1000;
    const cpuUs = spec.cpu?.timeMs === undefined ? serviceUs : spec.cpu.timeMs * slowdown * 1000;
    const workUs = Math.max(serviceUs, cpuUs);
    const timeInSlotUs = workUs + downstreamTime.value;
    const rate = reads.value + writes.value;
    const rateError = Math.hypot(reads.standardError, writes.standardError) / rate;
    return {
      readsPerUs: reads.value * this.#weight,
      writesPerUs: writes.value * this.#weight,
      relativeError: rate > 0 ? Math.hypot(rateError, downstreamTime.standardError / timeInSlotUs) : 0,
      cpuUs,
      workUs,
      timeInSlotUs,
      workVariability: this.#workVariability,
      // We assume that the time in downstream calls is about as variable as an exponential distribution.
      timeInSlotVariability:
        (this.#workVariability * workUs ** 2 + downstreamTime.value ** 2) / timeInSlotUs ** 2 || 0,
      balancing,
      onlyConsumesMessages,
    };
  }

  #regroup(nowUs: number): void {
    this.isGroupingStale = false;
    const allShares = this.#source.listShares();
    const membersByLoad = new Map<string, number[]>();
    const toStep = (share: number) => Math.round(Math.log(share) / SHARE_STEP);
    let key = '';
    for (const [instance, shares] of allShares.entries()) {
      if (shares === undefined) continue;
      // The instances of a balanced fleet share one object, which saves building 100,000 keys.
      if (shares !== allShares[instance - 1])
        key = `${toStep(shares.operationsPerRead)} ${toStep(shares.operationsPerWrite)} ${toStep(shares.hottestRowShare)}`;
      if (!membersByLoad.get(key)?.push(instance)) membersByLoad.set(key, [instance]);
    }
    const previous = this.#groupByInstance;
    const groupByInstance = allShares.map((): InstanceGroup | undefined => undefined);
    this.#groups = [...membersByLoad.values()].map((members) => {
      const average = (field: keyof InstanceShares) =>
        members.reduce((sum, instance) => sum + allShares[instance]![field], 0) / members.length;
      const shares = {
        operationsPerRead: average('operationsPerRead'),
        operationsPerWrite: average('operationsPerWrite'),
        hottestRowShare: average('hottestRowShare'),
      };
      const group = new InstanceGroup(this.#source.spec, members.length, shares, this.#weight, this.#rng);
      const predecessor = previous[members[0]!];
      if (predecessor !== undefined) group.queue.inherit(predecessor.queue, nowUs);
      for (const instance of members) groupByInstance[instance] = group;
      return group;
    });
    this.#groupByInstance = groupByInstance;
    this.#liveCount = this.#groups.reduce((sum, { size }) => sum + size, 0);
  }

  #accumulate(nowUs: number): void {
    const elapsedUs = nowUs - this.#updatedAtUs;
    if (elapsedUs === 0) return;
    let rowUtilization = 0;
    for (const group of this.#groups) {
      this.#cpuAndLockWaitUs += group.size * group.waitingForCpuOrLock * elapsedUs;
      rowUtilization = Math.max(rowUtilization, group.rowUtilization);
    }
    this.#hottestRowBusyUs += rowUtilization * elapsedUs;
    this.#updatedAtUs = nowUs;
  }

  #createCores(coresPerInstance: number): CoreModel {
    const { instanceCount } = this.#source;
    const busyUs = new Float64Array(instanceCount);
    const readAtUs = new Float64Array(instanceCount);
    return {
      instanceCount,
      coresPerInstance,
      reserve: (instance, nowUs) => this.getGroup(instance)?.drawCpuWaitUs(nowUs) ?? 0,
      getWaitUs: (instance, nowUs) => this.getGroup(instance)?.drawCpuBacklogUs(nowUs) ?? 0,
      getBusyUs: (instance, nowUs) => {
        this.#accumulate(nowUs);
        busyUs[instance]! += (this.getGroup(instance)?.cpuUtilization ?? 0) * (nowUs - readAtUs[instance]!);
        readAtUs[instance] = nowUs;
        return busyUs[instance]!;
      },
      getTotalWaitUs: () => this.#cpuAndLockWaitUs,
      clear: () => {},
    };
  }

  #createLocks(rowShares: Float64Array): LockModel {
    return {
      reserve: (row, nowUs, _holdUs, instance) => {
        const group = this.getGroup(instance);
        const isHottest = group !== undefined && rowShares[row]! > 0.9 * group.shares.hottestRowShare;
        const backlog = isHottest ? group.drawLockBacklog(nowUs) : 0;
        if (backlog > 0) return backlog * this.#workUs;
        // A row that keeps up is an M/G/1 queue (the Pollaczek-Khinchine formula).
        const utilization = Math.min(0.98, this.writes.value * this.#weight * rowShares[row]! * this.#workUs);
        const meanUs = (this.#workUs * (1 + this.#workVariability)) / 2 / (1 - utilization);
        const maxWaitUs = (this.#source.spec.concurrency ?? Number.POSITIVE_INFINITY) * this.#workUs;
        return Math.min(maxWaitUs, drawWaitUs({ probability: utilization, meanUs }, this.#rng));
      },
      getHottestRowBusyUs: (nowUs) => {
        this.#accumulate(nowUs);
        return this.#hottestRowBusyUs;
      },
      getTotalWaitUs: () => (this.cores === undefined ? this.#cpuAndLockWaitUs : 0),
      clear: () => {},
    };
  }
}

/** Returns a distribution's variance divided by its squared mean, which a sampler does not state. */
function measureVariability({ mean, sample }: DistributionSampler, rng: () => number): number {
  let sum = 0;
  let sumOfSquares = 0;
  // Stratified draws make the estimate exact enough for distributions that use one random number.
  for (let n = 0; n < VARIABILITY_SAMPLE_COUNT; n++) {
    let isFirstDraw = true;
    const value = sample(() => {
      const draw = isFirstDraw ? (n + 0.5) / VARIABILITY_SAMPLE_COUNT : rng();
      isFirstDraw = false;
      return draw;
    });
    sum += value;
    sumOfSquares += value * value;
  }
  return mean > 0 ? Math.max(0, (sumOfSquares * VARIABILITY_SAMPLE_COUNT) / sum ** 2 - 1) : 0;
}
