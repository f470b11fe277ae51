// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { DistributionSampler } from '@quorum/sim';
import { createRandomStream } from '@quorum/sim';
import type { CacheModel } from '../model/mechanisms/cache-models.ts';
import type { AdmissionGate } from '../model/mechanisms/gates.ts';
import { findShardOfPrimary, type KeyRouter } from '../model/mechanisms/key-routers.ts';
import {
  OUTCOME_CACHE_MISS,
  OUTCOME_ERROR,
  OUTCOME_OK,
  OUTCOME_REFUSED,
} from '../model/mechanisms/outcomes.ts';
import type { ReplicationLagModel } from '../model/mechanisms/replication-lag.ts';
import { type LoadBalancingPolicy, NORMAL_PRIORITY } from '../model/mechanisms/station.ts';
import {
  ComponentVisitTable,
  OPERATION_READ,
  OPERATION_UNSPECIFIED,
  OPERATION_WRITE,
  VISIT_AWAITING_DOWNSTREAM,
  VISIT_AWAITING_SLOT,
  VISIT_ON_FAILED_INSTANCE,
  VISIT_WORKING,
} from '../model/mechanisms/visits.ts';
import { DesignEventQueue, WORK_DONE_EVENT } from './event-queue.ts';
import { EngineInstanceLayer, INSTANCE_DOWN, INSTANCE_UP } from './instances.ts';
import { LatencyHistograms } from './latencies.ts';
import type { CompiledDesign } from './plan.ts';
import { InstanceWaitQueues } from './wait-queues.ts';
import { createWorkResources, WorkScheduler } from './work-scheduler.ts';

const UNBOUNDED = 2 ** 30;
/** The number of array entries reserved per component or client for the codes in `outcomes.ts`. */
export const OUTCOME_ARRAY_STRIDE = 8;

/**
 * The engine layer for concurrency slots, wait queues and service time. Higher layers decide which calls a
 * visit makes and who receives its outcome. All state is in flat arrays, and counters accumulate from the
 * start of the run.
 */
export abstract class EngineConcurrencyLayer extends EngineInstanceLayer {
  readonly events = new DesignEventQueue();
  readonly visits: ComponentVisitTable;
  readonly latencies: LatencyHistograms;

  /** The number of requests that have reached each component. */
  readonly arrived: Float64Array;
  /** The number of arrivals that had to wait. */
  readonly waited: Float64Array;
  /** Counts finished visits at index component × `OUTCOME_ARRAY_STRIDE` + outcome. */
  readonly outcomeCounts: Float64Array;
  readonly completedAfterTimeout: Float64Array;
  /** The total time that finished visits spent in each component. */
  readonly totalResponseTimeUs: Float64Array;
  readonly slowdownFactors: Float64Array;
  readonly errorRates: Float64Array;
  readonly gates: (AdmissionGate | undefined)[];
  readonly caches: (CacheModel | undefined)[];
  readonly replicationModels: (ReplicationLagModel | undefined)[];
  readonly keyRouters: (KeyRouter | undefined)[];
  readonly workSchedulers: (WorkScheduler | undefined)[];
  readonly #routingRngs: (() => number)[];
  readonly callOffsets: Int32Array;
  readonly storesMessages: Uint8Array;
  /** The number of requests waiting at each component. */
  readonly queueLengths: Int32Array;
  readonly maxQueueLengths: Int32Array;
  readonly concurrency: Int32Array;
  readonly #queueLimits: Int32Array;
  readonly #writeTimeFactors: Float64Array;
  readonly #serviceTimes: (DistributionSampler | undefined)[];
  readonly #rngs: (() => number)[];
  /** The instance that pulled the next request, or -1 if any instance may get it. */
  protected targetInstance = -1;
  /** An extra delay, such as a cold start, for the request that is being admitted. */
  #extraDelayMs = 0;

  readonly #waitQueues: InstanceWaitQueues;
  /** How long a request may wait at each component before it is shed, or 0 for no limit. */
  readonly #maxQueueDelaysUs: Float64Array;

  constructor(plan: CompiledDesign, seed: number) {
    super(plan, seed);
    const { stations } = plan;
    const componentCount = stations.length;
    const instanceCount = plan.instanceOffsets[componentCount]!;
    const createRngs = (purpose: string) =>
      plan.design.components.map((component) => createRandomStream(seed, `${component.name}: ${purpose}`));
    this.visits = new ComponentVisitTable(plan.priorities.indexOf(NORMAL_PRIORITY));
    this.callOffsets = plan.callOffsets;
    this.latencies = new LatencyHistograms(componentCount);
    this.arrived = new Float64Array(componentCount);
    this.waited = new Float64Array(componentCount);
    this.outcomeCounts = new Float64Array(componentCount * OUTCOME_ARRAY_STRIDE);
    this.completedAfterTimeout = new Float64Array(componentCount);
    this.totalResponseTimeUs = new Float64Array(componentCount);
    this.slowdownFactors = new Float64Array(componentCount).fill(1);
    this.errorRates = Float64Array.from(stations, (station) => station.errorRate ?? 0);
    this.gates = stations.map((station, component) =>
      station.createGate?.(
        createRandomStream(seed, `${plan.design.components[component]!.name}: gate`),
        plan.sampleWeight,
      ),
    );
    this.caches = stations.map((station, component) =>
      station.createCache?.(
        createRandomStream(seed, `${plan.design.components[component]!.name}: keys`),
        plan.sampleWeight,
      ),
    );
    this.replicationModels = stations.map((station, component) =>
      station.createReplicationModel?.(
        createRandomStream(seed, `${plan.design.components[component]!.name}: rows`),
        plan.sampleWeight,
      ),
    );
    this.storesMessages = Uint8Array.from(stations, (station) =>
      Number(station.messageStorage !== undefined),
    );
    this.queueLengths = new Int32Array(componentCount);
    this.maxQueueLengths = new Int32Array(componentCount);
    this.concurrency = Int32Array.from(stations, (station) =>
      Math.min(UNBOUNDED, station.concurrency ?? UNBOUNDED),
    );
    this.#queueLimits = Int32Array.from(stations, (station) =>
      Math.min(UNBOUNDED, station.queueLimit ?? UNBOUNDED),
    );
    this.#serviceTimes = stations.map((station) => station.serviceTime);
    this.#writeTimeFactors = Float64Array.from(stations, (station) => station.writeTimeFactor ?? 1);
    this.#rngs = createRngs('work');
    this.#routingRngs = createRngs('instances');
    this.keyRouters = stations.map((station, component) => {
      const first = plan.instanceOffsets[component]!;
      return station.createKeyRouter?.(
        {
          isUp: (i) => this.status[first + i] === INSTANCE_UP,
          isRegistered: (i) => this.isRegistered(component, first + i),
          getCpuWaitUs: (i) => this.workSchedulers[component]?.cores?.getWaitUs(i, this.now) ?? 0,
        },
        this.#routingRngs[component]!,
      );
    });
    this.workSchedulers = stations.map((station, component) =>
      station.serviceTime && (station.cpu || station.locksRows)
        ? new WorkScheduler(
            station,
            createWorkResources(
              station,
              plan.instanceOffsets[component + 1]! - plan.instanceOffsets[component]!,
            ),
            this.keyRouters[component]?.fanOut,
            this.#rngs[component]!,
          )
        : undefined,
    );
    this.#waitQueues = new InstanceWaitQueues(this.visits, instanceCount, plan.priorities.length);
    this.#maxQueueDelaysUs = Float64Array.from(stations, (station) => (station.maxQueueDelayMs ?? 0) * 1000);
  }

  /** Continues a visit that has finished its own work or has none. */
  protected abstract proceed(visit: number): void;
  /** Reports the outcome of a visit, admitted or not, to its caller and frees its row. */
  protected abstract onVisitEnded(visit: number, outcome: number): void;
  /** Handles a message that a queue or stream has accepted. */
  protected abstract onMessageAccepted(component: number, visit: number): void;
  /** Handles a slot that became free while no request was waiting for it. */
  protected abstract onSlotFreed(component: number, instance: number): void;

  /** Handles a request's arrival at a component. */
  protected enter(visit: number, balancing: LoadBalancingPolicy): void {
    const component = this.visits.component[visit]!;
    this.arrived[component]!++;
    const cache = this.caches[component];
    if (cache !== undefined) this.visits.key[visit] = cache.sampleKey();
    const isPulled = this.targetInstance >= 0;
    const router = this.keyRouters[component];
    let i = this.targetInstance;
    if (router !== undefined) i = this.#routeByKey(visit, component, router);
    else if (!isPulled) i = this.chooseInstance(component, balancing, this.visits.key[visit]!);
    this.targetInstance = -1;
    if (i < 0 || this.status[i] === INSTANCE_DOWN) {
      this.reject(visit, i === -OUTCOME_REFUSED ? OUTCOME_REFUSED : OUTCOME_ERROR);
      return;
    }
    const gate = this.gates[component];
    if (gate !== undefined) {
      const delayMs = gate.admit(this.now, this.visits.resourceId[visit]!, this.visits.operation[visit]!);
      this.visits.resourceId[visit] = gate.resourceId;
      if (delayMs < 0) {
        this.reject(visit, -delayMs);
        return;
      }
      this.#extraDelayMs = delayMs;
    }
    this.acquireSlot(visit, i, isPulled);
  }

  /**
   * Returns the data store's instance for a visit, or a negated outcome. The visit's resource id holds key × 2 +
   * operation, so that a retry or a hedged request repeats the same operation on the same key.
   */
  #routeByKey(visit: number, component: number, router: KeyRouter): number {
    const { visits } = this;
    if (visits.resourceId[visit]! < 0) {
      const rng = this.#routingRngs[component]!;
      if (visits.operation[visit] === OPERATION_UNSPECIFIED)
        visits.operation[visit] = rng() < router.readShare ? OPERATION_READ : OPERATION_WRITE;
      let key = router.keySpace.drawKey(rng);
      if (this.plan.calls[visits.call[visit]!]!.fanOut > 0)
        key = router.keySpace.moveToPartition(key, visits.completedRepetitions[visit]!);
      visits.resourceId[visit] = key * 2 + visits.operation[visit]!;
    }
    const resourceId = visits.resourceId[visit]!;
    visits.operation[visit] = resourceId & 1;
    const instance = router.route(resourceId >> 1, visits.operation[visit] === OPERATION_WRITE);
    return instance < 0 ? instance : this.instanceOffsets[component]! + instance;
  }

  /**
   * Takes a slot, joins the wait queue or refuses the request. A request that the instance pulled itself is
   * never refused, and a full queue makes room for a request by shedding one of lower priority.
   */
  protected acquireSlot(visit: number, i: number, isPulled: boolean): void {
    const { visits } = this;
    const component = visits.component[visit]!;
    const busySlots = this.busySlots[i]!;
    if (busySlots < this.concurrency[component]!) {
      this.accumulateLoad(i);
      this.busySlots[i] = busySlots + 1;
      this.begin(visit, component, i);
      return;
    }
    const isFull = !isPulled && this.waiting[i]! >= this.#queueLimits[component]!;
    const displaced = isFull ? this.#waitQueues.takeLessImportant(i, visits.priorityRank[visit]!) : -1;
    if (isFull && displaced < 0) {
      this.gates[component]?.leave(this.now, visits.resourceId[visit]!);
      this.reject(visit, OUTCOME_REFUSED);
      return;
    }
    this.accumulateLoad(i);
    this.waiting[i]!++;
    this.waited[component]!++;
    if (++this.queueLengths[component]! > this.maxQueueLengths[component]! && !isFull)
      this.maxQueueLengths[component] = this.queueLengths[component]!;
    visits.state[visit] = VISIT_AWAITING_SLOT;
    visits.instance[visit] = i;
    this.#waitQueues.add(i, visit);
    if (displaced >= 0) this.#shed(displaced, component, i);
  }

  /** Refuses a request that has just been removed from an instance's wait queue. */
  #shed(visit: number, component: number, i: number): void {
    this.accumulateLoad(i);
    this.waiting[i]!--;
    this.queueLengths[component]!--;
    this.totalResponseTimeUs[component]! += this.now - this.visits.startedAtUs[visit]!;
    this.gates[component]?.leave(this.now, this.visits.resourceId[visit]!);
    this.reject(visit, OUTCOME_REFUSED);
  }

  #shedOverdueRequests(component: number, i: number): void {
    const cutoffUs = this.now - this.#maxQueueDelaysUs[component]!;
    for (
      let visit = this.#waitQueues.takeOlderThan(i, cutoffUs);
      visit >= 0;
      visit = this.#waitQueues.takeOlderThan(i, cutoffUs)
    )
      this.#shed(visit, component, i);
  }

  protected reject(visit: number, outcome: number): void {
    this.outcomeCounts[this.visits.component[visit]! * OUTCOME_ARRAY_STRIDE + outcome]!++;
    this.onVisitEnded(visit, outcome);
  }

  /** Starts a visit's own work, after `delayUs` if its wait for the slot was computed instead of simulated. */
  protected begin(visit: number, component: number, i: number, hasWaited = false, delayUs = 0): void {
    const { visits } = this;
    visits.instance[visit] = i;
    const serviceTime = this.#serviceTimes[component];
    if (serviceTime === undefined) {
      visits.state[visit] = VISIT_AWAITING_DOWNSTREAM;
      visits.workEndsAtUs[visit] = this.now;
      this.proceed(visit);
      return;
    }
    visits.state[visit] = VISIT_WORKING;
    const scheduler = this.workSchedulers[component];
    const slowdown =
      this.slowdownFactors[component]! *
      (visits.operation[visit] === OPERATION_WRITE ? this.#writeTimeFactors[component]! : 1);
    const durationUs =
      scheduler === undefined
        ? (serviceTime.sample(this.#rngs[component]!) * slowdown + this.#extraDelayMs) * 1000
        : scheduler.schedule(
            i - this.instanceOffsets[component]!,
            visits.operation[visit] === OPERATION_WRITE ? visits.resourceId[visit]! >> 1 : -1,
            this.now,
            slowdown,
          ) +
          this.#extraDelayMs * 1000;
    this.#extraDelayMs = 0;
    if (scheduler?.isLastRequestDelayed && !hasWaited) this.waited[component]!++;
    const endUs = this.now + delayUs + durationUs;
    visits.workEndsAtUs[visit] = endUs;
    this.events.push(endUs, WORK_DONE_EVENT, visit);
  }

  /** Handles the end of a visit's service time. */
  protected onWorkDone(visit: number): void {
    const { visits } = this;
    if (visits.state[visit] === VISIT_ON_FAILED_INSTANCE) {
      visits.release(visit);
      return;
    }
    const component = visits.component[visit]!;
    visits.state[visit] = VISIT_AWAITING_DOWNSTREAM;
    const errorRate = this.errorRates[component]!;
    if (errorRate > 0 && this.#rngs[component]!() < errorRate) {
      this.leave(visit, OUTCOME_ERROR);
      return;
    }
    const replication = this.replicationModels[component];
    if (replication !== undefined) {
      if (visits.operation[visit] === OPERATION_WRITE) replication.write(this.now);
      else if (!this.isPrimary(component, visits.instance[visit]!)) replication.read(this.now);
    }
    const cache = this.caches[component];
    if (cache !== undefined) {
      // A write must reach the backing store, so it is never a hit and does not count as a lookup.
      if (visits.operation[visit] !== OPERATION_WRITE && cache.has(visits.key[visit]!, this.now)) {
        this.leave(visit, OUTCOME_OK);
        return;
      }
      if (this.callOffsets[component] === this.callOffsets[component + 1]) {
        this.leave(visit, OUTCOME_CACHE_MISS);
        return;
      }
    }
    if (this.storesMessages[component] === 1) {
      this.onMessageAccepted(component, visit);
      this.leave(visit, OUTCOME_OK);
    } else this.proceed(visit);
  }

  /** Ends a visit that holds a slot. */
  protected leave(visit: number, outcome: number): void {
    const { visits, now } = this;
    const component = visits.component[visit]!;
    const responseTimeUs = now - visits.startedAtUs[visit]!;
    this.totalResponseTimeUs[component]! += responseTimeUs;
    this.latencies.add(component, responseTimeUs);
    this.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]!++;
    const gate = this.gates[component];
    if (gate !== undefined) gate.leave(now, visits.resourceId[visit]!);
    this.releaseSlot(visit, component);
    this.onVisitEnded(visit, outcome);
  }

  /** Gives the visit's slot to the next waiting request. */
  protected releaseSlot(visit: number, component: number): void {
    const i = this.visits.instance[visit]!;
    this.accumulateLoad(i);
    if (this.#maxQueueDelaysUs[component]! > 0) this.#shedOverdueRequests(component, i);
    const next = this.#waitQueues.takeNext(i);
    if (next >= 0) {
      this.waiting[i]!--;
      this.queueLengths[component]!--;
      this.begin(next, component, i, true);
    } else {
      this.busySlots[i]!--;
      this.onSlotFreed(component, i);
    }
  }

  protected countFreeSlots(component: number, i: number): number {
    return this.concurrency[component]! - this.busySlots[i]!;
  }

  isPrimary(component: number, i: number): boolean {
    return findShardOfPrimary(this.plan.stations[component]!, i - this.instanceOffsets[component]!) >= 0;
  }

  /** Marks an instance as down and empties its slots and its wait queue. */
  #shutDown(component: number, i: number): void {
    this.accumulateLoad(i);
    this.status[i] = INSTANCE_DOWN;
    this.workSchedulers[component]?.clear(i - this.instanceOffsets[component]!, this.now);
    this.queueLengths[component]! -= this.waiting[i]!;
    this.busySlots[i] = 0;
    this.waiting[i] = 0;
    this.#waitQueues.clear(i);
    const gate = this.gates[component];
    if (gate?.onInstanceDown !== undefined) {
      gate.onInstanceDown(this.now);
      // Clients notice a broken connection without waiting for a health check.
      this.deregister(component, i);
    }
  }

  /** Takes running instances down and fails every request in them. Later calls to them fail immediately. */
  killInstances(component: number, instances: readonly number[]): void {
    const { visits, now } = this;
    for (const i of instances) this.#shutDown(component, i);
    const inside: number[] = [];
    for (let visit = 0; visit < visits.rowCount; visit++)
      if (
        visits.component[visit] === component &&
        this.status[visits.instance[visit]!] === INSTANCE_DOWN &&
        isInStation(visits.state[visit]!)
      )
        inside.push(visit);
    // A notified caller may send a new call right away and reuse one of these rows, so generations are
    // compared.
    const generations = inside.map((visit) => visits.generation[visit]);
    for (const [index, visit] of inside.entries()) {
      if (visits.generation[visit] !== generations[index]) continue;
      this.totalResponseTimeUs[component]! += now - visits.startedAtUs[visit]!;
      this.latencies.add(component, now - visits.startedAtUs[visit]!);
      this.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + OUTCOME_ERROR]!++;
      this.gates[component]?.leave(now, visits.resourceId[visit]!);
      this.onVisitEnded(visit, OUTCOME_ERROR);
    }
  }

  /** Brings up an empty instance. Callers learn about it separately. */
  reviveInstance(component: number, i: number): void {
    this.accumulateLoad(i);
    this.status[i] = INSTANCE_UP;
    this.gates[component]?.onInstanceUp?.(this.now);
    this.onSlotFreed(component, i);
  }
}

const isInStation = (state: number): boolean =>
  state === VISIT_AWAITING_SLOT || state === VISIT_WORKING || state === VISIT_AWAITING_DOWNSTREAM;
