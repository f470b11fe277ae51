// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import type { DesignCall } from '../../model/design.ts';
import {
  OUTCOME_ERROR,
  OUTCOME_OK,
  OUTCOME_REFUSED,
  OUTCOME_THROTTLED,
} from '../../model/mechanisms/outcomes.ts';
import type { LoadBalancingPolicy } from '../../model/mechanisms/station.ts';
import {
  OPERATION_WRITE,
  VISIT_AWAITING_DOWNSTREAM,
  VISIT_AWAITING_SLOT,
  VISIT_WORKING,
} from '../../model/mechanisms/visits.ts';
import { CallResilienceGuards } from '../guards.ts';
import { INSTANCE_DOWN, INSTANCE_UP } from '../instances.ts';
import { DesignEngineKernel } from '../kernel.ts';
import type { SamplingMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';
import { InstanceWaitQueues } from '../wait-queues.ts';
import { WorkScheduler } from '../work-scheduler.ts';
import { TICK_US } from './estimators.ts';
import type { InstanceShares } from './instance-group.ts';
import { LanePacer } from './lane-pacer.ts';
import { SampledGate } from './sampled-gate.ts';
import { SampledStation } from './sampled-station.ts';

/** A component is borderline if it spends this share of the run too close to its capacity to call. */
const BORDERLINE_SHARE = 0.25;
/** A bulkhead whose share of the sample is smaller than this fills up by chance. */
const MIN_RELIABLE_BULKHEAD = 30;

/**
 * The engine for a sample of the requests. Sampled requests take the same path as in a full simulation, with the
 * same timeouts, retries and faults. Only the places where requests compete with each other are replaced.
 */
export class SampledKernel extends DesignEngineKernel {
  /** These are indexed by component, and clients have none. */
  readonly #stations: readonly (SampledStation | undefined)[];
  /** These are indexed by subscription, and only streams have one. */
  readonly #pacers: readonly (LanePacer | undefined)[];
  /** The requests that wait for a slot pool, with one queue per component. */
  readonly #poolQueues: InstanceWaitQueues;
  readonly #rng: () => number;
  readonly #componentByInstance: Int32Array;
  readonly #loadReadAtUs: Float64Array;
  /** The registered instances of each component that are down, which attract load-aware balancing. */
  readonly #deadRegisteredCounts: Int32Array;

  constructor(plan: CompiledDesign, seed: number, resolutionUs: number) {
    super(plan, seed, resolutionUs);
    const componentCount = plan.stations.length;
    this.#rng = createRandomStream(seed, 'sampling');
    this.#poolQueues = new InstanceWaitQueues(this.visits, componentCount, plan.priorities.length);
    this.#componentByInstance = new Int32Array(this.status.length);
    for (const [component, first] of this.instanceOffsets.entries())
      this.#componentByInstance.fill(component, first);
    this.#loadReadAtUs = new Float64Array(this.status.length);
    this.#deadRegisteredCounts = new Int32Array(componentCount);
    this.#stations = plan.stations.map((spec, c) => (spec.workload ? undefined : this.#createStation(c)));
    this.#pacers = plan.calls.map(({ callerIndex }, callIndex) => {
      const shares =
        this.subscriptionByCall[callIndex] === callIndex && this.gates[callerIndex]?.getPartitionShares?.();
      const batchSize = plan.stations[callerIndex]!.messageStorage?.batch ?? 1;
      return shares ? new LanePacer(shares, plan.sampleWeight, batchSize) : undefined;
    });
    for (const [component, gate] of this.gates.entries())
      if (gate?.describeLimits !== undefined)
        this.gates[component] = new SampledGate(gate, gate.describeLimits(), plan.sampleWeight, this.#rng);
    this.#tick();
  }

  #createStation(component: number): SampledStation {
    const { plan } = this;
    const spec = plan.stations[component]!;
    const router = this.keyRouters[component];
    const callers = plan.calls.filter(({ calleeIndex }) => calleeIndex === component);
    const isKeyed = router !== undefined || this.caches[component] !== undefined;
    const isPulledFromQueue = callers.some(({ callerIndex }) => {
      const { messageStorage } = plan.stations[callerIndex]!;
      return messageStorage !== undefined && messageStorage.shards === undefined;
    });
    const instanceCount = this.instanceOffsets[component + 1]! - this.instanceOffsets[component]!;
    const rowShares = spec.locksRows ? router?.keySpace.getKeyShares() : undefined;
    const station = new SampledStation(
      {
        spec,
        instanceCount,
        balancing: isKeyed ? 'random' : (callers[0]?.balancing ?? 'random'),
        hasSlotPool: spec.concurrency !== undefined && (!isKeyed || isPulledFromQueue),
        onlyConsumesMessages: callers.every(
          ({ callerIndex }) => plan.stations[callerIndex]!.messageStorage !== undefined,
        ),
        listShares: () => this.#listShares(component, rowShares),
        rowShares,
      },
      plan.sampleWeight,
      this.#rng,
    );
    if (this.workSchedulers[component] !== undefined)
      this.workSchedulers[component] = new WorkScheduler(spec, station, router?.fanOut, this.#rng);
    return station;
  }

  #listShares(component: number, rowShares: Float64Array | undefined): (InstanceShares | undefined)[] {
    const first = this.instanceOffsets[component]!;
    const listed = this.registeredInstances.subarray(first, first + this.registeredCount[component]!);
    const shares = new Array<InstanceShares | undefined>(this.instanceOffsets[component + 1]! - first).fill(
      undefined,
    );
    const router = this.keyRouters[component];
    if (router !== undefined) {
      const [perRead, perWrite] = [router.getInstanceShares(1), router.getInstanceShares(0)];
      const instancesPerShard = shares.length / router.keySpace.partitionCount;
      return shares.map((_, i) => {
        // Rows are dealt out to the shards in order of popularity, so a shard's most popular row has its number.
        const hottestRowShare = perWrite[i]! > 0 ? (rowShares?.[Math.floor(i / instancesPerShard)] ?? 0) : 0;
        const isUp = this.status[first + i] === INSTANCE_UP;
        return isUp
          ? { operationsPerRead: perRead[i]!, operationsPerWrite: perWrite[i]!, hottestRowShare }
          : undefined;
      });
    }
    const live = listed.filter((i) => this.status[i] === INSTANCE_UP);
    this.#deadRegisteredCounts[component] = listed.length - live.length;
    const byKey = listed.length > 1 ? this.caches[component]?.getInstanceShares(listed.length) : undefined;
    // Only requests that reach a live instance are counted, so the shares of those instances add up to 1.
    const even = {
      operationsPerRead: 1 / live.length,
      operationsPerWrite: 1 / live.length,
      hottestRowShare: 0,
    };
    const liveShare = byKey?.reduce((sum, share, n) => (this.status[listed[n]!] ? sum + share : sum), 0);
    for (const [n, i] of listed.entries()) {
      if (this.status[i] !== INSTANCE_UP) continue;
      const share = byKey && byKey[n]! / liveShare!;
      shares[i - first] =
        share === undefined
          ? even
          : { operationsPerRead: share, operationsPerWrite: share, hottestRowShare: 0 };
    }
    return shares;
  }

  #tick(): void {
    for (const [component, station] of this.#stations.entries()) {
      if (station === undefined) continue;
      if (this.now > 0) station.endTick();
      this.#refresh(component, station);
    }
    for (const [subscription, pacer] of this.#pacers.entries())
      pacer?.endTick(this.#stations[this.plan.calls[subscription]!.calleeIndex]?.timeInSlotUs ?? 0);
    this.schedule(this.now + TICK_US, () => this.#tick());
  }

  #refresh(component: number, station: SampledStation): void {
    station.refresh(this.now, this.slowdownFactors[component]!);
    const waiting = Math.round(station.countAllWaiting());
    this.queueLengths[component] = waiting;
    this.maxQueueLengths[component] = Math.max(this.maxQueueLengths[component]!, waiting);
    if (station.pool !== undefined) this.#fillSlots(component, station);
  }

  #markChanged(component: number): void {
    this.#stations[component]!.isGroupingStale = true;
  }

  override register(component: number, i: number): void {
    super.register(component, i);
    // The base class registers the first instances before the stations exist.
    if (#stations in this) this.#markChanged(component);
  }

  override deregister(component: number, i: number): void {
    super.deregister(component, i);
    this.#markChanged(component);
  }

  override reviveInstance(component: number, i: number): void {
    this.#markChanged(component);
    super.reviveInstance(component, i);
  }

  override killInstances(component: number, instances: readonly number[]): void {
    const { visits } = this;
    const station = this.#stations[component]!;
    this.#markChanged(component);
    super.killInstances(component, instances);
    let busy = 0;
    for (let visit = 0; visit < visits.rowCount; visit++) {
      const state = visits.state[visit];
      if (
        visits.component[visit] === component &&
        (state === VISIT_WORKING || state === VISIT_AWAITING_DOWNSTREAM)
      )
        busy++;
    }
    station.pool?.setBusy(this.now, busy);
  }

  /** The time integrals follow the estimated load, because sampled requests are not counted per instance. */
  override accumulateLoad(i: number): void {
    const elapsedUs = this.now - this.#loadReadAtUs[i]!;
    if (elapsedUs === 0) return;
    this.#loadReadAtUs[i] = this.now;
    const component = this.#componentByInstance[i]!;
    const station = this.#stations[component];
    if (station === undefined) return;
    const instance = i - this.instanceOffsets[component]!;
    this.busySlotTimeUs[i]! += elapsedUs * station.countBusySlots(instance);
    this.waitingTimeUs[i]! += elapsedUs * station.countWaiting(instance);
  }

  protected override chooseInstance(component: number, balancing: LoadBalancingPolicy, key: number): number {
    // Among live instances, the choice does not matter, because they share one pool.
    return super.chooseInstance(
      component,
      this.#deadRegisteredCounts[component] ? balancing : 'round-robin',
      key,
    );
  }

  /** A failed instance has no requests, so it looks less loaded than any other. */
  protected override countOutstanding(i: number): number {
    return this.status[i]!;
  }

  protected override countFreeSlots(component: number): number {
    const { pool } = this.#stations[component]!;
    return pool === undefined
      ? Number.POSITIVE_INFINITY
      : pool.waiting > 0
        ? 0
        : pool.countFreeSlots(this.now);
  }

  protected override acquireSlot(visit: number, i: number, isPulled: boolean): void {
    const { visits, now } = this;
    const component = visits.component[visit]!;
    const station = this.#stations[component]!;
    (visits.operation[visit] === OPERATION_WRITE ? station.writes : station.reads).count++;
    const { pool } = station;
    if (pool === undefined) this.#observeLoad(visit, station, i);
    else {
      if (pool.waiting > 0) this.#fillSlots(component, station);
      const group = station.getGroup(i - this.instanceOffsets[component]!);
      if (pool.waiting > 0 || pool.countFreeSlots(now) <= 0) this.#joinPoolQueue(visit, station, isPulled);
      else if (isPulled) this.#takePoolSlot(visit, station, i, 0);
      else if (group?.isRefusedByChance()) this.#refuse(visit);
      else this.#takePoolSlot(visit, station, i, group?.drawSlotWaitUs(now) ?? 0);
    }
  }

  /** Starts a request at a component without a slot pool, after the wait that its instance's load implies. */
  #observeLoad(visit: number, station: SampledStation, i: number): void {
    const { now } = this;
    const component = this.visits.component[visit]!;
    const fanOut = this.keyRouters[component]?.fanOut;
    const group = station.getGroup(i - this.instanceOffsets[component]!);
    const waitUs = group?.drawSlotWaitUs(now) ?? 0;
    if (fanOut !== undefined)
      for (let n = 0; n < fanOut.nodeCount; n++) station.getGroup(fanOut.nodes[n]!)?.queue.tryAdd(now);
    else if (group !== undefined && (group.isRefusedByChance() || !group.queue.tryAdd(now))) {
      this.#refuse(visit);
      return;
    }
    this.begin(visit, component, i, waitUs > 0, waitUs);
    if (waitUs > 0) this.waited[component]!++;
  }

  #takePoolSlot(visit: number, station: SampledStation, i: number, waitUs: number, hasQueued = false): void {
    const component = this.visits.component[visit]!;
    station.pool!.take(this.now, waitUs);
    station.getGroup(i - this.instanceOffsets[component]!)?.queue.tryAdd(this.now);
    if (waitUs > 0) this.waited[component]!++;
    this.begin(visit, component, i, hasQueued || waitUs > 0, waitUs);
  }

  #joinPoolQueue(visit: number, station: SampledStation, isPulled: boolean): void {
    const { visits } = this;
    const component = visits.component[visit]!;
    const pool = station.pool!;
    // The limit is fractional, so the last place exists only part of the time.
    const isFull = !isPulled && pool.waiting + this.#rng() >= station.poolQueueLimit;
    const displaced = isFull
      ? this.#poolQueues.takeLessImportant(component, visits.priorityRank[visit]!)
      : -1;
    if (isFull && displaced < 0) {
      this.#refuse(visit);
      return;
    }
    this.waited[component]!++;
    visits.state[visit] = VISIT_AWAITING_SLOT;
    this.#poolQueues.add(component, visit);
    if (displaced >= 0) this.#refuse(displaced);
    else pool.waiting++;
  }

  /** Starts waiting requests while the pool has room, and then lets the component pull messages. */
  #fillSlots(component: number, station: SampledStation): void {
    const pool = station.pool!;
    const { maxQueueDelayMs } = this.plan.stations[component]!;
    while (maxQueueDelayMs) {
      const overdue = this.#poolQueues.takeOlderThan(component, this.now - maxQueueDelayMs * 1000);
      if (overdue < 0) break;
      pool.waiting--;
      this.#refuse(overdue);
    }
    while (pool.waiting > 0 && (pool.isEmpty || pool.countFreeSlots(this.now) > 0)) {
      const visit = this.#poolQueues.takeNext(component);
      const i = this.#findLiveInstance(component, visit);
      pool.waiting--;
      if (i < 0) this.#refuse(visit, OUTCOME_ERROR);
      else this.#takePoolSlot(visit, station, i, 0, true);
    }
    if (pool.waiting > 0 || !this.isQueueConsumer(component)) return;
    const i = this.#findLiveInstance(component, -1);
    if (i >= 0) this.onSlotFreed(component, i);
  }

  /** Returns an instance that is up for a request that waited, or for a message if `visit` is -1. */
  #findLiveInstance(component: number, visit: number): number {
    const router = this.keyRouters[component];
    const first = this.instanceOffsets[component]!;
    if (router !== undefined && visit >= 0) {
      const resourceId = this.visits.resourceId[visit]!;
      const instance = router.route(resourceId >> 1, (resourceId & 1) === OPERATION_WRITE);
      return instance >= 0 && this.status[first + instance] !== INSTANCE_DOWN ? first + instance : -1;
    }
    const count = this.registeredCount[component]!;
    const start = Math.floor(this.#rng() * count);
    for (let n = 0; n < count; n++) {
      const i = this.registeredInstances[first + ((start + n) % count)]!;
      if (this.status[i] === INSTANCE_UP) return i;
    }
    return -1;
  }

  /** A managed service throttles the requests that exceed its concurrency limit. */
  #refuse(visit: number, outcome?: number): void {
    const component = this.visits.component[visit]!;
    this.gates[component]?.leave(this.now, this.visits.resourceId[visit]!);
    this.reject(
      visit,
      outcome ?? (this.plan.stations[component]!.isManaged ? OUTCOME_THROTTLED : OUTCOME_REFUSED),
    );
  }

  protected override releaseSlot(visit: number, component: number): void {
    const station = this.#stations[component]!;
    station.downstreamTime.add(this.now - this.visits.workEndsAtUs[visit]!);
    if (station.pool === undefined) return;
    station.pool.setBusy(this.now, station.pool.busySlots - 1);
    this.#fillSlots(component, station);
  }

  protected override createGuards(call: DesignCall, instances: number): CallResilienceGuards {
    if (call.bulkhead === undefined) return super.createGuards(call, instances);
    const share = getBulkheadShare(this.plan, call);
    const bulkhead = share < MIN_RELIABLE_BULKHEAD ? share + 3 * Math.sqrt(share) + 2 : share;
    return new CallResilienceGuards({ ...call, bulkhead: Math.round(bulkhead) }, 1);
  }

  protected override enqueue(subscription: number, visit: number, receives: number): void {
    const pacer = this.#pacers[subscription];
    if (pacer !== undefined) pacer.records.count++;
    super.enqueue(subscription, visit, receives);
  }

  protected override getReadTimeUs(
    subscription: number,
    shard: number,
    writtenUs: number,
    readyAtUs: number,
  ): number {
    const pacer = this.#pacers[subscription]!;
    const reachedAtUs = pacer.getReadTimeUs(shard, writtenUs);
    pacer.stall(shard, readyAtUs);
    return Math.max(reachedAtUs, readyAtUs);
  }

  protected override onShardStalled(subscription: number, shard: number): void {
    this.#pacers[subscription]!.stall(shard, this.now);
  }

  /** Of the records in one batch, only one makes the call that stands for all of them. */
  protected override deliverRecords(message: number, callIndex: number, shard: number, count: number): void {
    const batchSize = this.#pacers[this.subscriptionByCall[callIndex]!]!.getBatchSize(shard);
    if (batchSize <= count || this.#rng() * batchSize < count) this.sendSingleCall(message, callIndex);
    else this.onMessageSettled(message, OUTCOME_OK);
  }

  /** Says where the sample is too small to stand for the full traffic. */
  getSamplingMetrics(): SamplingMetrics {
    const { plan } = this;
    const isBorderline = (part?: { readonly borderlineUs: number }) =>
      part !== undefined && part.borderlineUs > BORDERLINE_SHARE * this.now;
    const caveats = plan.design.components.flatMap(({ name }, c): SamplingMetrics['caveats'] => {
      const station = this.#stations[c];
      const gate = this.gates[c];
      const calls = [...plan.calls.keys()].filter((callIndex) => plan.calls[callIndex]!.callerIndex === c);
      const hasSmallBulkhead = (callIndex: number) => {
        const { call } = plan.calls[callIndex]!;
        return call.bulkhead !== undefined && getBulkheadShare(plan, call) < MIN_RELIABLE_BULKHEAD;
      };
      const causes = {
        'near-capacity':
          (isBorderline(station) && !this.isQueueConsumer(c)) ||
          (gate instanceof SampledGate && isBorderline(gate)),
        'consumers-near-capacity': calls.some((callIndex) => isBorderline(this.#pacers[callIndex])),
        bulkhead: calls.some(
          (callIndex) => hasSmallBulkhead(callIndex) && this.counts.rejected[callIndex]! > 0,
        ),
        priorities:
          plan.priorities.length > 1 && station?.pool === undefined && station?.hasBacklogged === true,
      };
      return (Object.keys(causes) as (keyof typeof causes)[])
        .filter((cause) => causes[cause])
        .map((cause) => ({ component: name, cause }));
    });
    return { weight: plan.sampleWeight, caveats };
  }
}

/** Returns the sample's share of the calls that the bulkheads of all of the caller's instances allow. */
const getBulkheadShare = (plan: CompiledDesign, call: DesignCall): number =>
  (call.bulkhead! * (plan.stations[plan.findComponent(call.from)]!.instances ?? 1)) / plan.sampleWeight;
