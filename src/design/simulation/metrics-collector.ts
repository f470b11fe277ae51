// biome-ignore-all lint/style/noNonNullAssertion: The kernel's typed arrays are sized from the plan.

import {
  OUTCOME_CACHE_MISS,
  OUTCOME_ERROR,
  OUTCOME_OK,
  OUTCOME_REFUSED,
  OUTCOME_REJECTED_BY_GUARD,
  OUTCOME_THROTTLED,
  OUTCOME_TIMED_OUT,
} from '../model/mechanisms/outcomes.ts';
import { DesignCallCounters } from './call-attempts.ts';
import { INSTANCE_UP } from './instances.ts';
import type { DesignEngineKernel } from './kernel.ts';
import type {
  ConsumerLagMetrics,
  DesignCallMetrics,
  DesignClientMetrics,
  DesignComponentMetrics,
} from './metrics.ts';
import { OUTCOME_ARRAY_STRIDE } from './stations.ts';
import type { WorkCounters } from './work-scheduler.ts';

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

/** Turns the kernel's monotonic counters into metrics by taking differences between snapshots. */
export class DesignMetricsCollector {
  readonly #kernel: DesignEngineKernel;
  readonly #firstSnapshot: CounterSnapshot;
  #lastSnapshot: CounterSnapshot;
  readonly sampleTimesMs: number[] = [];
  readonly #series: readonly ComponentTimeSeries[];
  /** Flags the components whose instances all get the same load, because no key or partition picks them. */
  readonly #isBalanced: readonly boolean[];
  /** For each component, the number of intervals in which its cores and its hottest row were saturated. */
  readonly #saturatedIntervals: readonly { cpu: number; rowLock: number }[];
  readonly #clients: readonly { sent: number[]; succeeded: number[]; p50: number[]; p99: number[] }[];

  /** Create the collector when the warm-up ends. */
  constructor(kernel: DesignEngineKernel) {
    this.#kernel = kernel;
    this.#firstSnapshot = new CounterSnapshot(kernel);
    this.#lastSnapshot = this.#firstSnapshot;
    const { stations } = kernel.plan;
    this.#isBalanced = stations.map(
      ({ createKeyRouter, createCache }, component) =>
        !createKeyRouter &&
        !createCache &&
        !kernel.plan.calls.some(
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
    this.#clients = kernel.clients.map(() => ({ sent: [], succeeded: [], p50: [], p99: [] }));
    kernel.measureFromUs = kernel.now;
    for (let component = 0; component < stations.length; component++) kernel.latencies.clear(component);
    kernel.maxQueueLengths.set(kernel.queueLengths);
    kernel.maxAgeUs.fill(0);
    kernel.maxLagUs.fill(0);
  }

  /** Ends the current sampling interval and appends a value to every series. */
  closeInterval(): void {
    const kernel = this.#kernel;
    const snapshot = new CounterSnapshot(kernel);
    this.sampleTimesMs.push(Math.round(kernel.now) / 1000);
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
      for (let i = kernel.instanceOffsets[component]!; i < kernel.instanceOffsets[component + 1]!; i++)
        instanceCount += kernel.status[i]!;
      series.instances.push(instanceCount);
      series.billableUsage.push(this.#getUsage(component, this.#lastSnapshot, snapshot, [instanceCount]));
      if (kernel.storesMessages[component] === 1) {
        const age = kernel.getOldestAgeUs(component);
        series.oldestAgeMs.push(age / 1000);
        series.oldestVisibleAgeMs.push(kernel.getOldestVisibleAgeUs(component) / 1000);
        kernel.maxAgeUs[component] = Math.max(kernel.maxAgeUs[component]!, age);
      }
    }
    for (const [i, clientSeries] of this.#clients.entries()) {
      const countAnswered = (m: CounterSnapshot) =>
        m.outcomes[i * OUTCOME_ARRAY_STRIDE + OUTCOME_OK]! +
        m.outcomes[i * OUTCOME_ARRAY_STRIDE + OUTCOME_CACHE_MISS]!;
      clientSeries.sent.push(snapshot.sent[i]! - this.#lastSnapshot.sent[i]!);
      clientSeries.succeeded.push(countAnswered(snapshot) - countAnswered(this.#lastSnapshot));
      const { p50, p99 } = kernel.intervalLatencies.summarize(i);
      clientSeries.p50.push(p50);
      clientSeries.p99.push(p99);
      kernel.intervalLatencies.clear(i);
    }
    this.#lastSnapshot = snapshot;
  }

  getClientMetrics(): DesignClientMetrics[] {
    const kernel = this.#kernel;
    return kernel.clients.map((component, i) => {
      const countOutcome = (outcome: number) => kernel.measuredOutcomes[i * OUTCOME_ARRAY_STRIDE + outcome]!;
      return {
        name: kernel.plan.design.components[component]!.name,
        sent: kernel.measuredOutcomes
          .subarray(i * OUTCOME_ARRAY_STRIDE, (i + 1) * OUTCOME_ARRAY_STRIDE)
          .reduce((sum, n) => sum + n, 0),
        succeeded: countOutcome(OUTCOME_OK) + countOutcome(OUTCOME_CACHE_MISS),
        failed: {
          error: countOutcome(OUTCOME_ERROR) + countOutcome(OUTCOME_REJECTED_BY_GUARD),
          refused: countOutcome(OUTCOME_REFUSED),
          throttled: countOutcome(OUTCOME_THROTTLED),
          timedOut: countOutcome(OUTCOME_TIMED_OUT),
        },
        latency: kernel.clientLatencies.summarize(i),
        ...kernel.requestClasses[i]?.getMetrics(),
        series: this.#clients[i]!,
      };
    });
  }

  getComponentMetrics(): DesignComponentMetrics[] {
    const kernel = this.#kernel;
    const current = new CounterSnapshot(kernel);
    return kernel.plan.stations.flatMap((station, component) => {
      if (station.workload) return [];
      const countOutcome = (outcome: number) =>
        current.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]! -
        this.#firstSnapshot.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]!;
      const { utilization, waiting, ...resources } = this.#getLoad(component, this.#firstSnapshot, current);
      const saturated = this.#saturatedIntervals[component]!;
      const requestCount = current.arrived[component]! - this.#firstSnapshot.arrived[component]!;
      const lookups = current.lookups[component]! - this.#firstSnapshot.lookups[component]!;
      return {
        name: kernel.plan.design.components[component]!.name,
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
            kernel.maxQueueLengths[component]!,
            ...(kernel.workSchedulers[component] ? this.#series[component]!.waiting.map(Math.round) : []),
          ),
        },
        waitedCount: current.waited[component]! - this.#firstSnapshot.waited[component]!,
        latency: kernel.latencies.summarize(component),
        ...(station.createCache && {
          hitRate:
            lookups > 0
              ? (current.hitCount[component]! - this.#firstSnapshot.hitCount[component]!) / lookups
              : 0,
        }),
        ...(station.messageStorage && {
          messages: {
            maxAgeMs: kernel.maxAgeUs[component]! / 1000,
            retentionMs: station.messageStorage.retention,
            lost: kernel.expired[component]! + kernel.lostWithBroker[component]!,
            consumerLag: this.#getConsumerLag(component),
            ...(kernel.couldHaveLostRecords(component) && { couldHaveLostRecords: true }),
            ...(station.streamJob && { windowMs: station.streamJob.windowMs }),
            deadLettered: kernel.deadLettered[component]!,
            remaining: kernel.countWaitingMessages(component) + kernel.inFlight[component]!,
          },
        }),
        ...(kernel.replicationModels[component] && {
          replicas: {
            reads:
              kernel.replicationModels[component].reads - this.#firstSnapshot.replicaReads[component]![0],
            stale:
              kernel.replicationModels[component].stale - this.#firstSnapshot.replicaReads[component]![1],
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
    const kernel = this.#kernel;
    return kernel.subscribers.flatMap((calls, subscription) => {
      if (calls.length === 0 || kernel.plan.calls[subscription]!.callerIndex !== component) return [];
      const { size, ageUs } = kernel.getBacklog(subscription);
      return {
        consumers: calls.map((callIndex) => kernel.plan.calls[callIndex]!.call.to),
        maxMs: Math.max(ageUs, kernel.maxLagUs[subscription]!) / 1000,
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
    const kernel = this.#kernel;
    const { memoryGigabytes, transitions, messageStorage } = kernel.plan.stations[component]!;
    const requestCount = current.arrived[component]! - from.arrived[component]!;
    const used: Record<string, number> = {
      requests: requestCount,
      instances: instances.reduce((sum, n) => sum + n, 0) / Math.max(1, instances.length),
    };
    for (const [name, units] of Object.entries(current.billableUsage[component]!))
      used[name] = units - from.billableUsage[component]![name]!;
    if (transitions) used.transitions = requestCount * transitions;
    if (messageStorage) used.receives = current.receives[component]! - from.receives[component]!;
    if (memoryGigabytes) {
      const i = kernel.instanceOffsets[component]!;
      used['GB-seconds'] = ((current.busySlotTimeUs[i]! - from.busySlotTimeUs[i]!) / 1e6) * memoryGigabytes;
    }
    return used;
  }

  getCallMetrics(): DesignCallMetrics[] {
    const kernel = this.#kernel;
    const current = new CounterSnapshot(kernel);
    const rows = kernel.plan.calls.map(({ call, indexInDesign }, callIndex) => {
      const getDelta = (name: keyof DesignEngineKernel['counts']) =>
        current.counts[name][callIndex]! - this.#firstSnapshot.counts[name][callIndex]!;
      return {
        indexInDesign,
        row: {
          from: call.from,
          to: call.to,
          firstAttempts: getDelta('firstAttempts'),
          retries: getDelta('retries'),
          hedges: getDelta('hedges'),
          succeeded: getDelta('succeeded'),
          timedOut: getDelta('timedOut'),
          failed: getDelta('failed'),
          rejected: getDelta('rejected'),
          duplicates: getDelta('duplicates'),
        },
      };
    });
    return rows.sort((a, b) => a.indexInDesign - b.indexInDesign).map(({ row }) => row);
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
    const kernel = this.#kernel;
    const elapsedUs = to.timeUs - from.timeUs;
    let busiest = 0;
    let occupied = 0;
    let activeCount = 0;
    let waiting = 0;
    for (let i = kernel.instanceOffsets[component]!; i < kernel.instanceOffsets[component + 1]!; i++) {
      if (kernel.status[i] === INSTANCE_UP || to.busySlotTimeUs[i]! > from.busySlotTimeUs[i]!) activeCount++;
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
      Math.max(busiest / kernel.concurrency[component]!, gateLoad * 1e6) / elapsedUs,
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
}

const EMPTY_ARRAY = new Float64Array(0);

/** A copy of the counters at one point in time. */
class CounterSnapshot {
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
  readonly sent: Float64Array;
  readonly outcomes: Float64Array;
  readonly counts: DesignEngineKernel['counts'];
  readonly receives: Float64Array;
  /** The capacity that each component's gate has used. */
  readonly usedCapacity: readonly Float64Array[];
  /** The billable usage that each component's gate has counted. */
  readonly billableUsage: readonly Readonly<Record<string, number>>[];

  constructor(kernel: DesignEngineKernel) {
    for (let i = 0; i < kernel.busySlots.length; i++) kernel.accumulateLoad(i);
    this.timeUs = kernel.now;
    this.arrived = kernel.arrived.slice();
    this.waited = kernel.waited.slice();
    this.outcomeCounts = kernel.outcomeCounts.slice();
    this.completedAfterTimeout = kernel.completedAfterTimeout.slice();
    this.busySlotTimeUs = kernel.busySlotTimeUs.slice();
    this.waitingTimeUs = kernel.waitingTimeUs.slice();
    this.receives = kernel.receives.slice();
    this.usedCapacity = kernel.gates.map((gate) => gate?.usedCapacity.slice() ?? EMPTY_ARRAY);
    this.billableUsage = kernel.gates.map((gate) => ({ ...gate?.billableUsage }));
    this.workCounters = kernel.workSchedulers.map((scheduler) => scheduler?.readCounters(kernel.now));
    this.lookups = kernel.caches.map((m) => m?.lookups ?? 0);
    this.hitCount = kernel.caches.map((m) => m?.hitCount ?? 0);
    this.replicaReads = kernel.replicationModels.map((copies) => [copies?.reads ?? 0, copies?.stale ?? 0]);
    this.sent = kernel.sent.slice();
    this.outcomes = kernel.outcomes.slice();
    this.counts = new DesignCallCounters((name) => kernel.counts[name].slice());
  }
}
