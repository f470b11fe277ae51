import { sampleStandardNormal } from '@quorum/sim';
import type { LoadBalancingPolicy, QueueingStationSpec } from '../../model/mechanisms/station.ts';
import { FluidQueue, type LoadVerdict } from './fluid-queue.ts';
import {
  computeRefusalProbability,
  computeSteadyStateWait,
  drawWaitUs,
  NO_WAIT,
} from './steady-state-wait.ts';

/** The expected operations per request at one instance. */
export interface InstanceShares {
  readonly operationsPerRead: number;
  readonly operationsPerWrite: number;
  /** The share of all writes that go to the instance's most popular row, or 0 if it locks no rows. */
  readonly hottestRowShare: number;
}

/** What a component knows about its load at one tick. Rates are for all requests and not only the sample. */
export interface ComponentLoad {
  readonly readsPerUs: number;
  readonly writesPerUs: number;
  /** The standard error of the utilization as a share of it. */
  readonly relativeError: number;
  /** The mean time for which a request occupies a core, its row and a slot, not counting waits for them. */
  readonly cpuUs: number;
  readonly workUs: number;
  readonly timeInSlotUs: number;
  /** The squared coefficients of variation of the work and of the time in a slot. */
  readonly workVariability: number;
  readonly timeInSlotVariability: number;
  readonly balancing: LoadBalancingPolicy;
  readonly onlyConsumesMessages: boolean;
}

/** Within this range of utilization, a small error in the estimated load changes the outcome. */
const BORDERLINE_UTILIZATION = { min: 0.95, max: 1.03 };

export const isBorderline = (utilization: number): boolean =>
  utilization > BORDERLINE_UTILIZATION.min && utilization < BORDERLINE_UTILIZATION.max;

const classifyLoad = (utilization: number, relativeError: number): LoadVerdict =>
  utilization * (1 + 3 * relativeError) < 1
    ? 'stable'
    : utilization * (1 - 3 * relativeError) > 1
      ? 'overloaded'
      : 'borderline';

/**
 * Instances of one component that get the same load, modeled as one representative. A shard with a hot key forms
 * a group of its own. While the representative keeps up, its waits come from queueing theory. When it does not,
 * a backlog builds up, first inside its slots if a core or a lock is the limit, and then in its wait queue.
 */
export class InstanceGroup {
  readonly size: number;
  readonly shares: InstanceShares;
  readonly queue = new FluidQueue();
  /** The offered load as a share of the capacity of the scarcest resource, and the verdict for the slots alone. */
  utilization = 0;
  slotVerdict: LoadVerdict = 'stable';
  /** The mean time in a slot, including waits for a core or a lock. */
  timeInSlotUs = 0;
  /** These describe one instance during the current tick. */
  busySlots = 0;
  waitingForSlot = 0;
  waitingForCpuOrLock = 0;
  cpuUtilization = 0;
  rowUtilization = 0;
  readonly #station: QueueingStationSpec;
  readonly #weight: number;
  readonly #rng: () => number;
  #bottleneck: 'slots' | 'cpu' | 'lock' = 'slots';
  #capacityPerUs = Number.POSITIVE_INFINITY;
  /** The part of the backlog that fits into the slots. */
  #maxBacklogInSlots = 0;
  #slotWait = NO_WAIT;
  #cpuWait = NO_WAIT;
  #refusalProbability = 0;
  #workVariability = 1;
  #drainVariability = 1;

  constructor(
    station: QueueingStationSpec,
    size: number,
    shares: InstanceShares,
    weight: number,
    rng: () => number,
  ) {
    this.size = size;
    this.shares = shares;
    this.#station = station;
    this.#weight = weight;
    this.#rng = rng;
  }

  /** @param ownsWaitQueue It is false if a `SlotPool` holds the requests that wait for a slot. */
  update(nowUs: number, load: ComponentLoad, ownsWaitQueue: boolean): void {
    const { concurrency: slots = Number.POSITIVE_INFINITY, cpu, maxQueueDelayMs } = this.#station;
    const perUs =
      load.readsPerUs * this.shares.operationsPerRead + load.writesPerUs * this.shares.operationsPerWrite;
    const hotWriteShare = perUs > 0 ? (load.writesPerUs * this.shares.hottestRowShare) / perUs : 0;
    const slotCapacity = slots / load.timeInSlotUs;
    const cpuCapacity = cpu ? cpu.cores / load.cpuUs : Number.POSITIVE_INFINITY;
    const lockCapacity = 1 / (hotWriteShare * load.workUs);
    const capacity = Math.min(slotCapacity, cpuCapacity, lockCapacity);
    this.#bottleneck = capacity === slotCapacity ? 'slots' : capacity === cpuCapacity ? 'cpu' : 'lock';
    this.#capacityPerUs = capacity;
    this.#maxBacklogInSlots =
      this.#bottleneck === 'slots' ? 0 : Math.max(0, slots - capacity * load.timeInSlotUs);
    this.#workVariability = load.workVariability;
    // Only some requests need the hot row, so the time that a request spends holding it varies even more.
    this.#drainVariability = {
      slots: load.timeInSlotVariability,
      cpu: load.workVariability,
      lock: (1 + load.workVariability) / hotWriteShare - 1,
    }[this.#bottleneck];
    this.utilization = perUs / capacity;
    const verdict = classifyLoad(this.utilization, load.relativeError);
    this.slotVerdict = this.#bottleneck === 'slots' ? verdict : 'stable';
    const queueLimit = Math.min(
      this.#station.queueLimit ?? Number.POSITIVE_INFINITY,
      maxQueueDelayMs ? maxQueueDelayMs * 1000 * capacity : Number.POSITIVE_INFINITY,
    );
    const limit = this.#maxBacklogInSlots + (ownsWaitQueue ? queueLimit : 0);
    this.queue.configure(nowUs, capacity, this.#weight / this.size, limit, verdict);

    const backlog = this.queue.getBacklog(nowUs);
    const throughput = backlog > 0 ? capacity : Math.min(perUs, capacity);
    const identical = { instanceCount: this.size, balancing: load.balancing };
    this.cpuUtilization = throughput / cpuCapacity;
    this.rowUtilization = throughput / lockCapacity;
    // With no more slots than cores, a request that has a slot also has a core.
    this.#cpuWait =
      cpu === undefined || slots <= cpu.cores || (backlog > 0 && this.#bottleneck === 'cpu')
        ? NO_WAIT
        : computeSteadyStateWait({
            ...identical,
            servers: cpu.cores,
            utilization: this.cpuUtilization,
            meanServiceUs: load.cpuUs,
            serviceVariability: load.workVariability,
          });
    const meanCpuWaitUs = this.#cpuWait.probability * this.#cpuWait.meanUs;
    this.waitingForCpuOrLock = Math.min(backlog, this.#maxBacklogInSlots) + throughput * meanCpuWaitUs;
    this.timeInSlotUs = load.timeInSlotUs + (throughput > 0 ? this.waitingForCpuOrLock / throughput : 0);
    this.busySlots = Math.min(slots, throughput * this.timeInSlotUs);
    this.#slotWait =
      backlog > 0 || verdict === 'overloaded' || load.onlyConsumesMessages
        ? NO_WAIT
        : computeSteadyStateWait({
            ...identical,
            servers: slots,
            utilization: this.busySlots / slots,
            meanServiceUs: this.timeInSlotUs,
            serviceVariability: load.timeInSlotVariability,
          });
    this.#refusalProbability = computeRefusalProbability(
      this.#slotWait,
      this.timeInSlotUs / slots,
      queueLimit,
    );
    this.waitingForSlot =
      Math.max(0, backlog - this.#maxBacklogInSlots) +
      Math.min(queueLimit, throughput * this.#slotWait.probability * this.#slotWait.meanUs);
  }

  /** Draws whether a request finds the wait queue full by chance, although the instance is keeping up. */
  isRefusedByChance(): boolean {
    return this.#refusalProbability > 1e-9 && this.#rng() < this.#refusalProbability;
  }

  drawSlotWaitUs(nowUs: number): number {
    const backlog = this.queue.getBacklog(nowUs) - this.#maxBacklogInSlots;
    if (backlog > 0) return this.#drawDrainTimeUs(backlog);
    if (this.#slotWait.probability === 0) return 0;
    const maxWaitUs = (this.#station.queueLimit ?? Number.POSITIVE_INFINITY) / this.#capacityPerUs;
    return Math.min(maxWaitUs, drawWaitUs(this.#slotWait, this.#rng));
  }

  drawCpuWaitUs(nowUs: number): number {
    return this.drawCpuBacklogUs(nowUs) || drawWaitUs(this.#cpuWait, this.#rng);
  }

  /** Draws how long the backlog keeps the cores busy, which differs a little from one instance to the next. */
  drawCpuBacklogUs(nowUs: number): number {
    const backlog = this.#bottleneck === 'cpu' ? this.#getInnerBacklog(nowUs) : 0;
    return backlog > 0 ? this.#drawDrainTimeUs(backlog) : 0;
  }

  /** Draws how long the writes that are queued for the most popular row take, in multiples of their mean. */
  drawLockBacklog(nowUs: number): number {
    const backlog = this.#bottleneck === 'lock' ? this.#getInnerBacklog(nowUs) : 0;
    return backlog > 0 ? this.#drawSum(backlog, this.#workVariability) : 0;
  }

  #getInnerBacklog(nowUs: number): number {
    return Math.min(this.#maxBacklogInSlots, this.queue.getBacklog(nowUs));
  }

  #drawDrainTimeUs(requests: number): number {
    return this.#drawSum(requests, this.#drainVariability) / this.#capacityPerUs;
  }

  /** Draws the sum of many independent values with mean 1, which is nearly normally distributed. */
  #drawSum(count: number, variance: number): number {
    return Math.max(0, count + sampleStandardNormal(this.#rng) * Math.sqrt(count * variance));
  }
}
