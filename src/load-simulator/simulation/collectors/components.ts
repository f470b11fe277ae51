// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import {
  OUTCOME_ARRAY_STRIDE,
  OUTCOME_CACHE_MISS,
  OUTCOME_ERROR,
  OUTCOME_OK,
  OUTCOME_REFUSED,
  OUTCOME_THROTTLED,
} from '../../model/mechanisms/outcomes.ts';
import type { ComponentModels } from '../engine/component-models.ts';
import type { SimulationClock } from '../engine/event-loop.ts';
import { INSTANCE_UP, type InstanceTable } from '../engine/instances.ts';
import type { MessageStore } from '../engine/message-store.ts';
import type { StationCounters } from '../engine/station-counters.ts';
import type { WorkCounters, WorkScheduler } from '../engine/work-scheduler.ts';
import type { ConsumerLagMetrics, DesignComponentMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';

interface ComponentMetricSources {
  readonly clock: Pick<SimulationClock, 'now'>;
  readonly instances: InstanceTable;
  readonly counters: StationCounters;
  readonly completedAfterTimeout: Float64Array;
  readonly schedulers: readonly (WorkScheduler | undefined)[];
  readonly models: ComponentModels;
  readonly store: MessageStore;
}

interface ComponentTimeSeries {
  readonly utilization: number[];
  readonly waiting: number[];
  readonly failed: number[];
  readonly instances: number[];
  readonly oldestAgeMs: number[];
  readonly oldestVisibleAgeMs: number[];
  readonly billableUsage: Record<string, number>[];
}

/** Cores or a row lock count as saturated if they reach this utilization in this many intervals. */
const SATURATED = 0.98;
const MIN_SATURATED_INTERVALS = 3;

/** Turns the components' monotonic counters into metrics by taking differences between snapshots. */
export class ComponentMetricsCollector {
  readonly #plan: CompiledDesign;
  readonly #clock: ComponentMetricSources['clock'];
  readonly #instances: ComponentMetricSources['instances'];
  readonly #counters: ComponentMetricSources['counters'];
  readonly #completedAfterTimeout: ComponentMetricSources['completedAfterTimeout'];
  readonly #schedulers: ComponentMetricSources['schedulers'];
  readonly #models: ComponentMetricSources['models'];
  readonly #store: ComponentMetricSources['store'];
  readonly #firstSnapshot: CounterSnapshot;
  #lastSnapshot: CounterSnapshot;
  readonly #series: readonly ComponentTimeSeries[];
  /** Flags the components whose instances all get the same load, because no key or partition picks them. */
  readonly #isBalanced: readonly boolean[];
  /** For each component, the number of intervals in which its cores and its hottest row were saturated. */
  readonly #saturatedIntervals: readonly { cpu: number; rowLock: number }[];

  /** Create the collector when the warm-up ends. */
  constructor(plan: CompiledDesign, sources: ComponentMetricSources) {
    this.#plan = plan;
    this.#clock = sources.clock;
    this.#instances = sources.instances;
    this.#counters = sources.counters;
    this.#completedAfterTimeout = sources.completedAfterTimeout;
    this.#schedulers = sources.schedulers;
    this.#models = sources.models;
    this.#store = sources.store;
    this.#firstSnapshot = this.#takeSnapshot();
    this.#lastSnapshot = this.#firstSnapshot;
    const { stations } = this.#plan;
    this.#isBalanced = stations.map(
      ({ createKeyRouter, createCache }, component) =>
        !createKeyRouter &&
        !createCache &&
        !this.#plan.calls.some(
          ({ callerIndex, calleeIndex }) =>
            calleeIndex === component && stations[callerIndex]!.messageStorage?.shards,
        ),
    );
    this.#series = stations.map(() => ({
      utilization: [],
      waiting: [],
      failed: [],
      instances: [],
      oldestAgeMs: [],
      oldestVisibleAgeMs: [],
      billableUsage: [],
    }));
    this.#saturatedIntervals = stations.map(() => ({ cpu: 0, rowLock: 0 }));
    this.#counters.startMeasuring();
    this.#store.startMeasuring();
  }

  /** Ends the current interval and appends a value to every series. */
  closeInterval(): void {
    const snapshot = this.#takeSnapshot();
    for (const [component, series] of this.#series.entries()) {
      const { utilization, waiting, cpu, hottestRowUtilization } = this.#getLoad(
        component,
        this.#lastSnapshot,
        snapshot,
      );
      const saturated = this.#saturatedIntervals[component]!;
      if ((cpu?.busiest ?? 0) >= SATURATED) saturated.cpu++;
      if ((hottestRowUtilization ?? 0) >= SATURATED) saturated.rowLock++;
      series.utilization.push(utilization);
      series.waiting.push(waiting);
      const countOutcome = (outcome: number) =>
        snapshot.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]! -
        this.#lastSnapshot.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]!;
      series.failed.push(
        countOutcome(OUTCOME_ERROR) + countOutcome(OUTCOME_REFUSED) + countOutcome(OUTCOME_THROTTLED),
      );
      let instanceCount = 0;
      for (
        let i = this.#plan.instanceOffsets[component]!;
        i < this.#plan.instanceOffsets[component + 1]!;
        i++
      )
        instanceCount += this.#instances.status[i]!;
      series.instances.push(instanceCount);
      series.billableUsage.push(this.#getUsage(component, this.#lastSnapshot, snapshot, [instanceCount]));
      if (this.#plan.stations[component]!.messageStorage !== undefined) {
        const age = this.#store.getOldestAgeUs(component);
        series.oldestAgeMs.push(age / 1000);
        series.oldestVisibleAgeMs.push(this.#store.getOldestVisibleAgeUs(component) / 1000);
        this.#store.maxAgeUs[component] = Math.max(this.#store.maxAgeUs[component]!, age);
      }
    }
    this.#lastSnapshot = snapshot;
  }

  getMetrics(): DesignComponentMetrics[] {
    const current = this.#takeSnapshot();
    return this.#plan.stations.flatMap((station, component) => {
      if (station.workload) return [];
      const countOutcome = (outcome: number) =>
        current.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]! -
        this.#firstSnapshot.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]!;
      const { utilization, waiting, ...resources } = this.#getLoad(component, this.#firstSnapshot, current);
      const saturated = this.#saturatedIntervals[component]!;
      const requestCount = current.arrived[component]! - this.#firstSnapshot.arrived[component]!;
      const lookups = current.lookups[component]! - this.#firstSnapshot.lookups[component]!;
      return {
        name: this.#plan.design.components[component]!.name,
        requestCount,
        completed: countOutcome(OUTCOME_OK) + countOutcome(OUTCOME_CACHE_MISS),
        refused: countOutcome(OUTCOME_REFUSED),
        throttled: countOutcome(OUTCOME_THROTTLED),
        errors: countOutcome(OUTCOME_ERROR),
        completedAfterTimeout:
          current.completedAfterTimeout[component]! - this.#firstSnapshot.completedAfterTimeout[component]!,
        utilization,
        ...resources,
        ...(Math.max(saturated.cpu, saturated.rowLock) >= MIN_SATURATED_INTERVALS && {
          saturatedResource: saturated.cpu > saturated.rowLock ? ('cpu' as const) : ('row-lock' as const),
        }),
        waiting: {
          mean: waiting,
          max: Math.max(
            this.#counters.maxQueueLengths[component]!,
            ...(this.#schedulers[component] ? this.#series[component]!.waiting.map(Math.round) : []),
          ),
        },
        waitedCount: current.waited[component]! - this.#firstSnapshot.waited[component]!,
        latency: this.#counters.latencies.summarize(component),
        ...(station.createCache && {
          hitRate:
            lookups > 0
              ? (current.hitCount[component]! - this.#firstSnapshot.hitCount[component]!) / lookups
              : 0,
        }),
        ...(station.messageStorage && {
          messages: {
            maxAgeMs: this.#store.maxAgeUs[component]! / 1000,
            lost: this.#store.counters.expired[component]! + this.#store.counters.lostWithBroker[component]!,
            consumerLag: this.#getConsumerLag(component),
            ...(station.streamJob && { windowMs: station.streamJob.windowMs }),
            deadLettered: this.#store.counters.deadLettered[component]!,
            remaining:
              this.#store.countWaitingMessages(component) + this.#store.counters.inFlight[component]!,
          },
        }),
        ...(this.#models.replicationModels[component] && {
          replicas: {
            reads:
              this.#models.replicationModels[component].reads -
              this.#firstSnapshot.replicaReads[component]![0],
            stale:
              this.#models.replicationModels[component].stale -
              this.#firstSnapshot.replicaReads[component]![1],
          },
        }),
        series: this.#series[component]!,
        billableUsage: this.#getUsage(
          component,
          this.#firstSnapshot,
          current,
          this.#series[component]!.instances,
        ),
      };
    });
  }

  #getConsumerLag(component: number): ConsumerLagMetrics[] {
    return this.#store.subscribers.flatMap((calls, subscription) => {
      if (calls.length === 0 || this.#plan.calls[subscription]!.callerIndex !== component) return [];
      const { size, ageUs } = this.#store.getBacklog(subscription);
      return {
        consumers: calls.map((callIndex) => this.#plan.calls[callIndex]!.call.to),
        maxMs: Math.max(ageUs, this.#store.maxLagUs[subscription]!) / 1000,
        backlog: size,
      };
    });
  }

  #getUsage(
    component: number,
    from: CounterSnapshot,
    current: CounterSnapshot,
    instances: readonly number[],
  ): Record<string, number> {
    const { memoryGigabytes, messageStorage } = this.#plan.stations[component]!;
    const requestCount = current.arrived[component]! - from.arrived[component]!;
    const used: Record<string, number> = {
      requests: requestCount,
      instances: instances.reduce((sum, n) => sum + n, 0) / Math.max(1, instances.length),
    };
    for (const [name, units] of Object.entries(current.billableUsage[component]!))
      used[name] = units - from.billableUsage[component]![name]!;
    if (messageStorage) used.receives = current.receives[component]! - from.receives[component]!;
    if (memoryGigabytes) {
      const i = this.#plan.instanceOffsets[component]!;
      used['GB-seconds'] = ((current.busySlotTimeUs[i]! - from.busySlotTimeUs[i]!) / 1e6) * memoryGigabytes;
    }
    return used;
  }

  /**
   * Returns the utilization of the busiest instance (0 to 1) and the requests waiting at all instances,
   * averaged between two snapshots.
   */
  #getLoad(
    component: number,
    from: CounterSnapshot,
    to: CounterSnapshot,
  ): Pick<DesignComponentMetrics, 'utilization' | 'cpu' | 'hottestRowUtilization'> & { waiting: number } {
    const elapsedUs = to.timeUs - from.timeUs;
    let busiest = 0;
    let occupied = 0;
    let activeCount = 0;
    let waiting = 0;
    for (
      let i = this.#plan.instanceOffsets[component]!;
      i < this.#plan.instanceOffsets[component + 1]!;
      i++
    ) {
      if (this.#instances.status[i] === INSTANCE_UP || to.busySlotTimeUs[i]! > from.busySlotTimeUs[i]!)
        activeCount++;
      busiest = Math.max(busiest, to.busySlotTimeUs[i]! - from.busySlotTimeUs[i]!);
      occupied += to.busySlotTimeUs[i]! - from.busySlotTimeUs[i]!;
      waiting += to.waitingTimeUs[i]! - from.waitingTimeUs[i]!;
    }
    if (elapsedUs === 0) return { utilization: 0, waiting: 0 };
    // In a balanced fleet, some instance is always the busiest by chance, and a larger fleet would look busier.
    const isBalanced = this.#isBalanced[component];
    if (isBalanced) busiest = occupied / Math.max(1, activeCount);
    // A gate is as utilized as its busiest partition.
    const gateLoad = to.usedCapacity[component]!.reduce(
      (max, s, part) => Math.max(max, s - from.usedCapacity[component]![part]!),
      0,
    );
    const utilization = Math.min(
      1,
      Math.max(busiest / this.#instances.concurrency[component]!, gateLoad * 1e6) / elapsedUs,
    );
    const before = from.workCounters[component];
    const after = to.workCounters[component];
    if (before === undefined || after === undefined) return { utilization, waiting: waiting / elapsedUs };
    const toUtilization = (busyUs: number) => Math.max(0, Math.min(1, busyUs / elapsedUs));
    const loads = after.coreBusyUs?.map((busyUs, i) => toUtilization(busyUs - before.coreBusyUs![i]!));
    const cpu = loads && {
      busiest: isBalanced
        ? loads.reduce((sum, load) => sum + load, 0) / Math.max(1, activeCount)
        : loads.reduce((max, load) => Math.max(max, load), 0),
      mean:
        loads.reduce((sum, load) => sum + load, 0) / Math.max(1, after.coreBusyUs!.filter(Boolean).length),
    };
    const hottestRowUtilization =
      after.rowBusyUs === undefined ? undefined : toUtilization(after.rowBusyUs - before.rowBusyUs!);
    return {
      utilization: Math.max(utilization, cpu?.busiest ?? 0, hottestRowUtilization ?? 0),
      // A wait for a core or a lock is counted when it starts, so it is capped by the requests that are inside.
      waiting: (waiting + Math.min(occupied, after.waitUs - before.waitUs)) / elapsedUs,
      ...(cpu && { cpu }),
      ...(hottestRowUtilization !== undefined && { hottestRowUtilization }),
    };
  }

  #takeSnapshot(): CounterSnapshot {
    for (let i = 0; i < this.#instances.busySlots.length; i++) this.#instances.accumulateLoad(i);
    return {
      timeUs: this.#clock.now,
      arrived: this.#counters.arrived.slice(),
      waited: this.#counters.waited.slice(),
      outcomeCounts: this.#counters.outcomeCounts.slice(),
      completedAfterTimeout: this.#completedAfterTimeout.slice(),
      busySlotTimeUs: this.#instances.busySlotTimeUs.slice(),
      waitingTimeUs: this.#instances.waitingTimeUs.slice(),
      receives: this.#store.counters.receives.slice(),
      usedCapacity: this.#models.gates.map((gate) => gate?.usedCapacity.slice() ?? EMPTY_ARRAY),
      billableUsage: this.#models.gates.map((gate) => ({ ...gate?.billableUsage })),
      workCounters: this.#schedulers.map((scheduler) => scheduler?.readCounters(this.#clock.now)),
      lookups: this.#models.caches.map((m) => m?.lookups ?? 0),
      hitCount: this.#models.caches.map((m) => m?.hitCount ?? 0),
      replicaReads: this.#models.replicationModels.map((copies) => [copies?.reads ?? 0, copies?.stale ?? 0]),
    };
  }
}

const EMPTY_ARRAY = new Float64Array(0);

/** A copy of the counters at one point in time. */
interface CounterSnapshot {
  readonly timeUs: number;
  readonly arrived: Float64Array;
  readonly waited: Float64Array;
  readonly outcomeCounts: Float64Array;
  readonly completedAfterTimeout: Float64Array;
  readonly busySlotTimeUs: Float64Array;
  readonly waitingTimeUs: Float64Array;
  readonly workCounters: readonly (WorkCounters | undefined)[];
  readonly lookups: readonly number[];
  readonly hitCount: readonly number[];
  /** For each component, the replica reads and how many of them were stale. */
  readonly replicaReads: readonly (readonly [number, number])[];
  readonly receives: Float64Array;
  /** The capacity that each component's gate has used. */
  readonly usedCapacity: readonly Float64Array[];
  /** The billable usage that each component's gate has counted. */
  readonly billableUsage: readonly Readonly<Record<string, number>>[];
}
