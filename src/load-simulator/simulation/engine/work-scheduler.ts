// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { DistributionSampler } from '@quorum/sim';
import { type FanOut, findShardOfPrimary } from '../../model/mechanisms/key-routers.ts';
import { KEY_COUNT } from '../../model/mechanisms/key-space.ts';
import type { QueueingStationSpec } from '../../model/mechanisms/station.ts';

/** Totals since the start of the run. A field is absent if the component does not model that resource. */
export interface WorkCounters {
  /** For each instance, the time for which its average core was busy. */
  readonly coreBusyUs?: Float64Array;
  /** The time for which the most popular row was locked. */
  readonly rowBusyUs?: number;
  readonly waitUs: number;
}

/**
 * Computes how long a request's own work takes at a component where it competes for cores or row locks, or
 * runs on several nodes. Instances are numbered from 0 within the component.
 */
export class WorkScheduler {
  readonly cores: CpuCores | undefined;
  /** Whether the request that was scheduled last has to wait for a core or a lock. */
  isLastRequestDelayed = false;
  readonly #locks: RowLocks | undefined;
  readonly #station: QueueingStationSpec;
  readonly #serviceTime: DistributionSampler;
  /** The share of the service time that is spent on a core. Above 1, the CPU time sets the duration. */
  readonly #cpuShare: number;
  /** The CPU time if the service time has no usable mean that it could be a share of, and otherwise 0. */
  readonly #fixedCpuUs: number;
  /** Turns the CPU time that a write would have in proportion to its duration into the one that is stated. */
  readonly #writeCpuFactor: number;
  readonly #fanOut: FanOut | undefined;
  readonly #rng: () => number;

  constructor(
    station: QueueingStationSpec,
    instanceCount: number,
    fanOut: FanOut | undefined,
    rng: () => number,
  ) {
    const { cpu, locksRows } = station;
    const serviceTime = station.serviceTime!;
    this.cores = cpu && new CpuCores(instanceCount, cpu.cores);
    this.#locks = locksRows ? new RowLocks() : undefined;
    this.#station = station;
    this.#serviceTime = serviceTime;
    const hasMean = serviceTime.mean > 0 && Number.isFinite(serviceTime.mean);
    this.#cpuShare = cpu?.timeMs === undefined ? 1 : hasMean ? cpu.timeMs / serviceTime.mean : 0;
    this.#fixedCpuUs = hasMean ? 0 : (cpu?.timeMs ?? 0) * 1000;
    const proportionalWriteMs = (cpu?.timeMs ?? serviceTime.mean) * (station.writeTimeFactor ?? 1);
    this.#writeCpuFactor =
      cpu?.writeTimeMs !== undefined && proportionalWriteMs > 0 ? cpu.writeTimeMs / proportionalWriteMs : 1;
    this.#fanOut = fanOut;
    this.#rng = rng;
  }

  /**
   * Reserves what a request needs and returns the microseconds until its work is done, including waits. If
   * requests fan out, it must be the request that was routed last.
   *
   * @param writtenRow The row that the request writes, or -1 for a read.
   * @param slowdown The factor by which a fault stretches the work.
   */
  schedule(instance: number, writtenRow: number, nowUs: number, slowdown: number): number {
    this.isLastRequestDelayed = false;
    const fanOut = this.#fanOut;
    if (fanOut === undefined) return this.#runOn(instance, writtenRow, nowUs, slowdown);
    let slowestUs = 0;
    for (let n = 0; n < fanOut.nodeCount; n++)
      slowestUs = Math.max(slowestUs, this.#runOn(fanOut.nodes[n]!, writtenRow, nowUs, slowdown));
    return slowestUs;
  }

  #runOn(instance: number, writtenRow: number, nowUs: number, slowdown: number): number {
    let workUs = this.#serviceTime.sample(this.#rng) * slowdown * 1000;
    let waitUs = 0;
    if (this.cores !== undefined) {
      const cpuUs =
        (workUs * this.#cpuShare + this.#fixedCpuUs * slowdown) *
        (writtenRow >= 0 ? this.#writeCpuFactor : 1);
      waitUs = this.cores.reserve(instance, nowUs, cpuUs);
      workUs = Math.max(workUs, cpuUs);
    }
    if (this.#locks !== undefined && writtenRow >= 0)
      waitUs += this.#locks.reserve(writtenRow, nowUs + waitUs, workUs);
    if (waitUs > 0) this.isLastRequestDelayed = true;
    return waitUs + workUs;
  }

  readCounters(nowUs: number): WorkCounters {
    const { cores } = this;
    const locks = this.#locks;
    return {
      coreBusyUs: cores && new Float64Array(cores.instanceCount).map((_, i) => cores.getBusyUs(i, nowUs)),
      rowBusyUs: locks?.getHottestRowBusyUs(nowUs),
      waitUs: (cores?.getTotalWaitUs() ?? 0) + (locks?.getTotalWaitUs() ?? 0),
    };
  }

  /** Frees the cores and locks that the requests on a failed instance had reserved. */
  clear(instance: number, nowUs: number): void {
    this.cores?.clear(instance, nowUs);
    const shard = findShardOfPrimary(this.#station, instance);
    if (shard >= 0) this.#locks?.clear(shard, this.#station.primary?.shards ?? 1, nowUs);
  }
}

/**
 * Models exclusive row locks, which writers get in the order in which they ask. Readers take none, as under
 * multiversion concurrency control. Row 0 is the most popular.
 */
class RowLocks {
  #totalWaitUs = 0;
  readonly #freeAtUs = new Float64Array(KEY_COUNT);
  /** The time for which row 0 has been promised to writers, including the future. */
  #hottestReservedUs = 0;

  /** Locks a row for `holdUs` as soon as it is free, and returns the wait in microseconds. */
  reserve(row: number, nowUs: number, holdUs: number): number {
    const waitUs = Math.max(0, this.#freeAtUs[row]! - nowUs);
    this.#freeAtUs[row] = nowUs + waitUs + holdUs;
    if (row === 0) this.#hottestReservedUs += holdUs;
    this.#totalWaitUs += waitUs;
    return waitUs;
  }

  /** Returns the total time that writes have been told to wait for a lock. */
  getTotalWaitUs(): number {
    return this.#totalWaitUs;
  }

  /** Returns the time for which the most popular row has been locked since the start of the run. */
  getHottestRowBusyUs(nowUs: number): number {
    return this.#hottestReservedUs - Math.max(0, this.#freeAtUs[0]! - nowUs);
  }

  /** Releases the locks of a shard whose primary has failed. */
  clear(shard: number, shardCount: number, nowUs: number): void {
    if (shard === 0) this.#hottestReservedUs = this.getHottestRowBusyUs(nowUs);
    for (let row = shard; row < KEY_COUNT; row += shardCount) this.#freeAtUs[row] = 0;
  }
}

/**
 * Models the CPU cores of a component's instances. Each instance runs its work first come, first served, so a
 * request's start time is known when it arrives and no events are needed (Kiefer and Wolfowitz 1955).
 * Instances are numbered from 0 within the component.
 */
class CpuCores {
  readonly instanceCount: number;
  readonly coresPerInstance: number;
  #totalWaitUs = 0;
  /** For each instance that has run anything, the time at which each of its cores becomes free. */
  readonly #freeAtUs: (Float64Array | undefined)[];
  /** The CPU time that each instance has promised, including what it has not run yet. */
  readonly #reservedUs: Float64Array;

  constructor(instanceCount: number, coresPerInstance: number) {
    this.instanceCount = instanceCount;
    this.coresPerInstance = coresPerInstance;
    this.#freeAtUs = Array.from({ length: instanceCount }, () => undefined);
    this.#reservedUs = new Float64Array(instanceCount);
  }

  /** Reserves `demandUs` on the core that is free first, and returns the wait in microseconds. */
  reserve(instance: number, nowUs: number, demandUs: number): number {
    this.#freeAtUs[instance] ??= new Float64Array(this.coresPerInstance);
    const freeAtUs = this.#freeAtUs[instance];
    const core = findFreeCore(freeAtUs, nowUs);
    const waitUs = Math.max(0, freeAtUs[core]! - nowUs);
    freeAtUs[core] = nowUs + waitUs + demandUs;
    this.#reservedUs[instance]! += demandUs;
    this.#totalWaitUs += waitUs;
    return waitUs;
  }

  /** Returns the total time that requests have been told to wait for a core. */
  getTotalWaitUs(): number {
    return this.#totalWaitUs;
  }

  /** Returns how many microseconds a request that arrived now would wait for a core. */
  getWaitUs(instance: number, nowUs: number): number {
    const freeAtUs = this.#freeAtUs[instance];
    return freeAtUs === undefined ? 0 : Math.max(0, freeAtUs[findFreeCore(freeAtUs, nowUs)]! - nowUs);
  }

  /** Returns the time for which an instance's average core has been busy since the start of the run. */
  getBusyUs(instance: number, nowUs: number): number {
    return (this.#reservedUs[instance]! - this.#getBacklogUs(instance, nowUs)) / this.coresPerInstance;
  }

  /** Discards the work that a failed instance had not run yet. */
  clear(instance: number, nowUs: number): void {
    this.#reservedUs[instance]! -= this.#getBacklogUs(instance, nowUs);
    this.#freeAtUs[instance] = undefined;
  }

  #getBacklogUs(instance: number, nowUs: number): number {
    return this.#freeAtUs[instance]?.reduce((sum, timeUs) => sum + Math.max(0, timeUs - nowUs), 0) ?? 0;
  }
}

/** Returns an idle core or, if there is none, the core that becomes free first. */
function findFreeCore(freeAtUs: Float64Array, nowUs: number): number {
  let best = 0;
  for (let core = 1; core < freeAtUs.length && freeAtUs[best]! > nowUs; core++)
    if (freeAtUs[core]! < freeAtUs[best]!) best = core;
  return best;
}
