// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { DistributionSampler } from '../../sim/protocol.ts';
import { type FanOut, findShardOfPrimary } from '../model/mechanisms/key-routers.ts';
import type { QueueingStationSpec } from '../model/mechanisms/station.ts';
import { CpuCores } from './cpu-cores.ts';
import { RowLocks } from './row-locks.ts';

/** Totals since the start of the run. A field is absent if the component does not model that resource. */
export interface WorkCounters {
  /** For each instance, the time for which its average core was busy. */
  readonly coreBusyUs?: Float64Array;
  /** The time for which the most popular row was locked. */
  readonly rowBusyUs?: number;
  readonly waitUs: number;
}

/** The cores of a component's instances. `CpuCores` documents the methods. */
export type CoreModel = Pick<
  CpuCores,
  'instanceCount' | 'coresPerInstance' | 'reserve' | 'getWaitUs' | 'getBusyUs' | 'getTotalWaitUs' | 'clear'
>;

/** The row locks of a component. `RowLocks` documents the methods. */
export interface LockModel extends Pick<RowLocks, 'getHottestRowBusyUs' | 'getTotalWaitUs' | 'clear'> {
  reserve(row: number, nowUs: number, holdUs: number, instance: number): number;
}

interface WorkResources {
  readonly cores: CoreModel | undefined;
  readonly locks: LockModel | undefined;
}

export const createWorkResources = (
  { cpu, locksRows }: QueueingStationSpec,
  instanceCount: number,
): WorkResources => ({
  cores: cpu && new CpuCores(instanceCount, cpu.cores),
  locks: locksRows ? new RowLocks() : undefined,
});

/**
 * Computes how long a request's own work takes at a component where it competes for cores or row locks, or
 * runs on several nodes. Instances are numbered from 0 within the component.
 */
export class WorkScheduler {
  readonly cores: CoreModel | undefined;
  readonly locks: LockModel | undefined;
  /** Whether the request that was scheduled last has to wait for a core or a lock. */
  isLastRequestDelayed = false;
  readonly #station: QueueingStationSpec;
  readonly #serviceTime: DistributionSampler;
  /** The share of the service time that is spent on a core. Above 1, the CPU time sets the duration. */
  readonly #cpuShare: number;
  /** The CPU time if the service time has no usable mean that it could be a share of, and otherwise 0. */
  readonly #fixedCpuUs: number;
  readonly #fanOut: FanOut | undefined;
  readonly #replyTimesUs: Float64Array;
  readonly #rng: () => number;

  constructor(
    station: QueueingStationSpec,
    { cores, locks }: WorkResources,
    fanOut: FanOut | undefined,
    rng: () => number,
  ) {
    const { cpu } = station;
    const serviceTime = station.serviceTime!;
    this.cores = cores;
    this.locks = locks;
    this.#station = station;
    this.#serviceTime = serviceTime;
    const hasMean = serviceTime.mean > 0 && Number.isFinite(serviceTime.mean);
    this.#cpuShare = cpu?.timeMs === undefined ? 1 : hasMean ? cpu.timeMs / serviceTime.mean : 0;
    this.#fixedCpuUs = hasMean ? 0 : (cpu?.timeMs ?? 0) * 1000;
    this.#fanOut = fanOut;
    this.#replyTimesUs = new Float64Array(fanOut?.nodes.length ?? 0);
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
    // Insertion sort keeps the replies in order. It is skipped if only the slowest one matters.
    const timesUs = this.#replyTimesUs;
    const needsAll = fanOut.repliesNeeded === fanOut.nodeCount;
    let slowestUs = 0;
    for (let n = 0; n < fanOut.nodeCount; n++) {
      const timeUs = this.#runOn(fanOut.nodes[n]!, -1, nowUs, slowdown);
      slowestUs = Math.max(slowestUs, timeUs);
      if (needsAll) continue;
      let position = n;
      for (; position > 0 && timesUs[position - 1]! > timeUs; position--)
        timesUs[position] = timesUs[position - 1]!;
      timesUs[position] = timeUs;
    }
    return needsAll ? slowestUs : timesUs[fanOut.repliesNeeded - 1]!;
  }

  #runOn(instance: number, writtenRow: number, nowUs: number, slowdown: number): number {
    let workUs = this.#serviceTime.sample(this.#rng) * slowdown * 1000;
    let waitUs = 0;
    if (this.cores !== undefined) {
      const cpuUs = workUs * this.#cpuShare + this.#fixedCpuUs * slowdown;
      waitUs = this.cores.reserve(instance, nowUs, cpuUs);
      workUs = Math.max(workUs, cpuUs);
    }
    if (this.locks !== undefined && writtenRow >= 0)
      waitUs += this.locks.reserve(writtenRow, nowUs + waitUs, workUs, instance);
    if (waitUs > 0) this.isLastRequestDelayed = true;
    return waitUs + workUs;
  }

  readCounters(nowUs: number): WorkCounters {
    const { cores, locks } = this;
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
    if (shard >= 0) this.locks?.clear(shard, this.#station.primary?.shards ?? 1, nowUs);
  }
}
