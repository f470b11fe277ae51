// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import {
  OUTCOME_CACHE_MISS,
  OUTCOME_ERROR,
  OUTCOME_OK,
  OUTCOME_REFUSED,
} from '../../model/mechanisms/outcomes.ts';
import type { LoadBalancingPolicy } from '../../model/mechanisms/station.ts';
import {
  type ComponentVisitTable,
  OPERATION_WRITE,
  VISIT_AWAITING_DOWNSTREAM,
  VISIT_AWAITING_SLOT,
  VISIT_ON_FAILED_INSTANCE,
  VISIT_WORKING,
} from '../../model/mechanisms/visits.ts';
import type { CompiledDesign } from '../plan.ts';
import { ANY_INSTANCE, type InstanceBalancer } from './balancer.ts';
import type { ComponentModels } from './component-models.ts';
import type { SimulationClock } from './event-loop.ts';
import { WORK_DONE_EVENT } from './event-queue.ts';
import { INSTANCE_DOWN, INSTANCE_UP, type InstanceTable, UNBOUNDED } from './instances.ts';
import type { InstanceRegistry } from './registry.ts';
import { StationCounters } from './station-counters.ts';
import { InstanceWaitQueues } from './wait-queues.ts';
import type { ComponentWork } from './work.ts';

/** What the stations report. They know nothing of calls or of how messages are stored. */
export interface StationListener {
  /** A visit has finished its own work, or has none. It keeps its slot until `leave` is called. */
  onReadyForCalls(visit: number): void;
  /** A visit has ended, whether or not it was admitted. The listener frees its row. */
  onVisitEnded(visit: number, outcome: number): void;
  /** A queue or stream has accepted the message that a visit brought. */
  onMessageAccepted(component: number, visit: number): void;
  /** A slot became free while no request was waiting for it. */
  onSlotFreed(component: number, instance: number): void;
}

interface StationDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'push'>;
  readonly visits: ComponentVisitTable;
  readonly instances: InstanceTable;
  readonly registry: Pick<InstanceRegistry, 'deregister'>;
  readonly balancer: Pick<InstanceBalancer, 'chooseInstance'>;
  readonly work: Pick<ComponentWork, 'hasWork' | 'start' | 'isLastStartDelayed' | 'drawFailure' | 'cancel'>;
  readonly models: ComponentModels;
  readonly listener: StationListener;
}

/**
 * Treats each component as a station in a queueing network, and takes a request through one of them: past the
 * admission gate, through the wait queue into a slot, and out again once its work and its calls are done.
 */
export class Stations {
  readonly counters: StationCounters;
  readonly #clock: StationDependencies['clock'];
  readonly #visits: ComponentVisitTable;
  readonly #instances: InstanceTable;
  readonly #registry: StationDependencies['registry'];
  readonly #balancer: StationDependencies['balancer'];
  readonly #work: StationDependencies['work'];
  readonly #models: ComponentModels;
  readonly #listener: StationListener;
  readonly #waitQueues: InstanceWaitQueues;
  readonly #callOffsets: Int32Array;
  readonly #storesMessages: Uint8Array;
  readonly #queueLimits: Int32Array;
  /** How long a request may wait at each component before it is shed, or 0 for no limit. */
  readonly #maxQueueDelaysUs: Float64Array;
  /** An extra delay, such as a cold start, for the request that is being admitted. */
  #extraDelayMs = 0;

  constructor(plan: CompiledDesign, dependencies: StationDependencies) {
    const { stations } = plan;
    this.#clock = dependencies.clock;
    this.#visits = dependencies.visits;
    this.#instances = dependencies.instances;
    this.#registry = dependencies.registry;
    this.#balancer = dependencies.balancer;
    this.#work = dependencies.work;
    this.#models = dependencies.models;
    this.#listener = dependencies.listener;
    this.counters = new StationCounters(stations.length);
    this.#waitQueues = new InstanceWaitQueues(
      dependencies.visits,
      plan.instanceOffsets[stations.length]!,
      plan.priorities.length,
    );
    this.#callOffsets = plan.callOffsets;
    this.#storesMessages = Uint8Array.from(stations, (station) =>
      Number(station.messageStorage !== undefined),
    );
    this.#queueLimits = Int32Array.from(stations, (station) =>
      Math.min(UNBOUNDED, station.queueLimit ?? UNBOUNDED),
    );
    this.#maxQueueDelaysUs = Float64Array.from(stations, (station) => (station.maxQueueDelayMs ?? 0) * 1000);
  }

  /**
   * Handles a request's arrival at a component.
   *
   * @param pulledBy The instance that asked for the request, or `ANY_INSTANCE`.
   */
  enter(visit: number, balancing: LoadBalancingPolicy, pulledBy: number): void {
    const visits = this.#visits;
    const component = visits.component[visit]!;
    this.counters.arrived[component]!++;
    const cache = this.#models.caches[component];
    if (cache !== undefined) visits.key[visit] = cache.sampleKey();
    const i = this.#balancer.chooseInstance(visit, balancing, pulledBy);
    if (i < 0 || this.#instances.status[i] === INSTANCE_DOWN) {
      this.#reject(visit, i === -OUTCOME_REFUSED ? OUTCOME_REFUSED : OUTCOME_ERROR);
      return;
    }
    const gate = this.#models.gates[component];
    if (gate !== undefined) {
      const delayMs = gate.admit(this.#clock.now, visits.resourceId[visit]!, visits.operation[visit]!);
      visits.resourceId[visit] = gate.resourceId;
      if (delayMs < 0) {
        this.#reject(visit, -delayMs);
        return;
      }
      this.#extraDelayMs = delayMs;
    }
    const instances = this.#instances;
    if (instances.countFreeSlots(component, i) > 0) {
      instances.accumulateLoad(i);
      instances.busySlots[i]!++;
      this.#begin(visit, component, i, false);
    } else this.#wait(visit, component, i, pulledBy !== ANY_INSTANCE);
  }

  /**
   * Puts a request in the wait queue or refuses it. A request that the instance pulled itself is never refused,
   * and a full queue makes room for a request by shedding one of lower priority.
   */
  #wait(visit: number, component: number, i: number, isPulled: boolean): void {
    const visits = this.#visits;
    const instances = this.#instances;
    const { waited, queueLengths, maxQueueLengths } = this.counters;
    const isFull = !isPulled && instances.waiting[i]! >= this.#queueLimits[component]!;
    const displaced = isFull ? this.#waitQueues.takeLessImportant(i, visits.priorityRank[visit]!) : -1;
    if (isFull && displaced < 0) {
      this.#leaveGate(visit, component);
      this.#reject(visit, OUTCOME_REFUSED);
      return;
    }
    instances.accumulateLoad(i);
    instances.waiting[i]!++;
    waited[component]!++;
    if (++queueLengths[component]! > maxQueueLengths[component]! && !isFull)
      maxQueueLengths[component] = queueLengths[component]!;
    visits.state[visit] = VISIT_AWAITING_SLOT;
    visits.instance[visit] = i;
    this.#waitQueues.add(i, visit);
    if (displaced >= 0) this.#shed(displaced, component, i);
  }

  /** Refuses a request that has just been removed from an instance's wait queue. */
  #shed(visit: number, component: number, i: number): void {
    this.#instances.accumulateLoad(i);
    this.#instances.waiting[i]!--;
    this.counters.queueLengths[component]!--;
    this.counters.totalResponseTimeUs[component]! += this.#clock.now - this.#visits.startedAtUs[visit]!;
    this.#leaveGate(visit, component);
    this.#reject(visit, OUTCOME_REFUSED);
  }

  #shedOverdueRequests(component: number, i: number): void {
    const cutoffUs = this.#clock.now - this.#maxQueueDelaysUs[component]!;
    for (
      let visit = this.#waitQueues.takeOlderThan(i, cutoffUs);
      visit >= 0;
      visit = this.#waitQueues.takeOlderThan(i, cutoffUs)
    )
      this.#shed(visit, component, i);
  }

  #reject(visit: number, outcome: number): void {
    this.counters.countOutcome(this.#visits.component[visit]!, outcome);
    this.#listener.onVisitEnded(visit, outcome);
  }

  #leaveGate(visit: number, component: number): void {
    this.#models.gates[component]?.leave(this.#clock.now, this.#visits.resourceId[visit]!);
  }

  /** Starts the work of a visit that has just been given a slot. */
  #begin(visit: number, component: number, i: number, hasWaited: boolean): void {
    const visits = this.#visits;
    visits.instance[visit] = i;
    if (!this.#work.hasWork(component)) {
      visits.state[visit] = VISIT_AWAITING_DOWNSTREAM;
      this.#listener.onReadyForCalls(visit);
      return;
    }
    visits.state[visit] = VISIT_WORKING;
    const durationUs = this.#work.start(visit, this.#extraDelayMs);
    this.#extraDelayMs = 0;
    if (!hasWaited && this.#work.isLastStartDelayed(component)) this.counters.waited[component]!++;
    this.#clock.push(this.#clock.now + durationUs, WORK_DONE_EVENT, visit);
  }

  /** Handles the end of a visit's service time. */
  finishWork(visit: number): void {
    const visits = this.#visits;
    if (visits.state[visit] === VISIT_ON_FAILED_INSTANCE) {
      visits.release(visit);
      return;
    }
    const component = visits.component[visit]!;
    visits.state[visit] = VISIT_AWAITING_DOWNSTREAM;
    if (this.#work.drawFailure(component)) {
      this.leave(visit, OUTCOME_ERROR);
      return;
    }
    const { now } = this.#clock;
    const replication = this.#models.replicationModels[component];
    if (replication !== undefined) {
      if (visits.operation[visit] === OPERATION_WRITE) replication.write(now);
      else if (!this.#instances.isPrimary(component, visits.instance[visit]!)) replication.read(now);
    }
    const cache = this.#models.caches[component];
    if (cache !== undefined) {
      // A write must reach the backing store, so it is never a hit and does not count as a lookup.
      if (visits.operation[visit] !== OPERATION_WRITE && cache.has(visits.key[visit]!, now)) {
        this.leave(visit, OUTCOME_OK);
        return;
      }
      if (this.#callOffsets[component] === this.#callOffsets[component + 1]) {
        this.leave(visit, OUTCOME_CACHE_MISS);
        return;
      }
    }
    if (this.#storesMessages[component] === 1) {
      this.#listener.onMessageAccepted(component, visit);
      this.leave(visit, OUTCOME_OK);
    } else this.#listener.onReadyForCalls(visit);
  }

  /** Ends a visit that holds a slot. */
  leave(visit: number, outcome: number): void {
    const visits = this.#visits;
    const component = visits.component[visit]!;
    this.counters.countResponse(component, outcome, this.#clock.now - visits.startedAtUs[visit]!);
    this.#leaveGate(visit, component);
    this.#releaseSlot(component, visits.instance[visit]!);
    this.#listener.onVisitEnded(visit, outcome);
  }

  /** Gives a slot to the next waiting request. */
  #releaseSlot(component: number, i: number): void {
    const instances = this.#instances;
    instances.accumulateLoad(i);
    if (this.#maxQueueDelaysUs[component]! > 0) this.#shedOverdueRequests(component, i);
    const next = this.#waitQueues.takeNext(i);
    if (next >= 0) {
      instances.waiting[i]!--;
      this.counters.queueLengths[component]!--;
      this.#begin(next, component, i, true);
    } else {
      instances.busySlots[i]!--;
      this.#listener.onSlotFreed(component, i);
    }
  }

  /** Takes running instances down and fails every request in them. Later calls to them fail immediately. */
  killInstances(component: number, killed: readonly number[]): void {
    const visits = this.#visits;
    for (const i of killed) this.#shutDown(component, i);
    const inside: number[] = [];
    for (let visit = 0; visit < visits.rowCount; visit++)
      if (
        visits.component[visit] === component &&
        this.#instances.status[visits.instance[visit]!] === INSTANCE_DOWN &&
        isInStation(visits.state[visit]!)
      )
        inside.push(visit);
    // A notified caller may send a new call right away and reuse one of these rows, so generations are
    // compared.
    const generations = inside.map((visit) => visits.generation[visit]);
    for (const [index, visit] of inside.entries()) {
      if (visits.generation[visit] !== generations[index]) continue;
      this.counters.countResponse(component, OUTCOME_ERROR, this.#clock.now - visits.startedAtUs[visit]!);
      this.#leaveGate(visit, component);
      this.#listener.onVisitEnded(visit, OUTCOME_ERROR);
    }
  }

  /** Marks an instance as down and empties its slots and its wait queue. */
  #shutDown(component: number, i: number): void {
    const instances = this.#instances;
    instances.accumulateLoad(i);
    instances.status[i] = INSTANCE_DOWN;
    this.#work.cancel(component, i);
    this.counters.queueLengths[component]! -= instances.waiting[i]!;
    instances.busySlots[i] = 0;
    instances.waiting[i] = 0;
    this.#waitQueues.clear(i);
    const gate = this.#models.gates[component];
    if (gate?.onInstanceDown !== undefined) {
      gate.onInstanceDown(this.#clock.now);
      // Clients notice a broken connection without waiting for a health check.
      this.#registry.deregister(component, i);
    }
  }

  /** Brings up an empty instance. Callers learn about it separately. */
  reviveInstance(component: number, i: number): void {
    this.#instances.accumulateLoad(i);
    this.#instances.status[i] = INSTANCE_UP;
    this.#models.gates[component]?.onInstanceUp?.(this.#clock.now);
    this.#listener.onSlotFreed(component, i);
  }
}

/** Checks whether a visit in this state holds a slot or waits for one. */
export const isInStation = (state: number): boolean =>
  state === VISIT_AWAITING_SLOT || state === VISIT_WORKING || state === VISIT_AWAITING_DOWNSTREAM;
