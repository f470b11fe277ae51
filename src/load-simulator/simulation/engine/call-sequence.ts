// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import {
  OUTCOME_CACHE_MISS,
  OUTCOME_ERROR,
  OUTCOME_OK,
  OUTCOME_TIMED_OUT,
} from '../../model/mechanisms/outcomes.ts';
import {
  type ComponentVisitTable,
  OPERATION_READ,
  OPERATION_UNSPECIFIED,
  VISIT_AWAITING_DOWNSTREAM,
  VISIT_FOR_CLIENT_REQUEST,
  VISIT_FOR_QUEUE_MESSAGE,
  VISIT_IN_BACKGROUND,
} from '../../model/mechanisms/visits.ts';
import type { CompiledDesign } from '../plan.ts';
import { ANY_INSTANCE } from './balancer.ts';
import type { CallAttempts } from './call-attempts.ts';
import type { ComponentModels } from './component-models.ts';
import type { SimulationClock } from './event-loop.ts';
import type { Stations } from './stations.ts';

/** Hears that a visit without a slot has made all of its calls, or has failed. The listener frees its row. */
export interface CallSequenceListener {
  onClientRequestDone(visit: number, outcome: number): void;
  onMessageDelivered(message: number, outcome: number): void;
}

interface CallSequenceDependencies {
  readonly clock: Pick<SimulationClock, 'now'>;
  readonly visits: ComponentVisitTable;
  readonly attempts: Pick<CallAttempts, 'send'>;
  readonly stations: Pick<Stations, 'leave'>;
  readonly caches: ComponentModels['caches'];
  readonly listener: CallSequenceListener;
}

/**
 * Decides which calls a visit makes, in what order, and how their outcomes affect it. After the last call, it
 * ends the visit.
 */
export class CallSequencer {
  /**
   * The relative weight of each call of a component that chooses one, indexed by the component that sent the
   * request and then by call. Health checks change the weights (see `routing.ts`).
   */
  readonly routingWeights: readonly Float64Array[];
  readonly #plan: CompiledDesign;
  readonly #clock: CallSequenceDependencies['clock'];
  readonly #visits: CallSequenceDependencies['visits'];
  readonly #attempts: CallSequenceDependencies['attempts'];
  readonly #stations: CallSequenceDependencies['stations'];
  readonly #caches: CallSequenceDependencies['caches'];
  readonly #listener: CallSequenceDependencies['listener'];
  readonly #share: Float64Array;
  readonly #operation: Int32Array;
  /** The call relays the backend's pushes to a client, so the messages that users send do not make it. */
  readonly #isRelayedPush: Uint8Array;
  readonly #onMiss: Uint8Array;
  readonly #hasCacheFallback: Uint8Array;
  readonly #async: Uint8Array;
  readonly #isReplication: Uint8Array;
  readonly #isParallel: Uint8Array;
  readonly #rngs: (() => number)[];
  /** These two arrays are indexed by component, and those above by call. */
  readonly #isProxy: Uint8Array;
  /** The first of the calls that the component chooses between, or the end of its calls if it has no choice. */
  readonly #firstRoute: Int32Array;

  constructor(plan: CompiledDesign, seed: number, dependencies: CallSequenceDependencies) {
    const { calls, stations } = plan;
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#visits = dependencies.visits;
    this.#attempts = dependencies.attempts;
    this.#stations = dependencies.stations;
    this.#caches = dependencies.caches;
    this.#listener = dependencies.listener;
    const toFlags = (predicate: (c: (typeof calls)[number]) => boolean) =>
      Uint8Array.from(calls, (c) => Number(predicate(c)));
    this.#share = Float64Array.from(calls, (c) => c.call.share);
    this.routingWeights = stations.map(() => this.#share.slice());
    this.#operation = Int32Array.from(calls, (c) => c.operation);
    this.#isRelayedPush = toFlags(
      (c) =>
        c.isPush &&
        plan.design.components[c.callerIndex]!.kind === 'websocket' &&
        calls.some((other) => other.isPush && other.calleeIndex === c.callerIndex),
    );
    this.#onMiss = toFlags((c) => c.onMiss);
    this.#hasCacheFallback = toFlags((c) => c.hasCacheFallback);
    this.#isReplication = toFlags((c) => c.isReplication);
    this.#async = toFlags((c) => c.call.async && !c.isEnqueue);
    this.#isParallel = toFlags((c) => c.call.isParallel && c.fanOut === 0);
    this.#rngs = calls.map((c) =>
      createRandomStream(seed, `${c.call.from} → ${c.call.to}: ${c.indexInDesign}`),
    );
    this.#isProxy = Uint8Array.from(stations, (s) => Number(s.isProxy === true));
    this.#firstRoute = Int32Array.from(stations, (_, component) => {
      const routeCount = calls.filter((c) => c.callerIndex === component && c.isRoute).length;
      return plan.callOffsets[component + 1]! - (routeCount > 1 ? routeCount : 0);
    });
  }

  /** Makes calls from the visit's next step on, until it reaches one that it must wait for. */
  proceed(visit: number): void {
    const visits = this.#visits;
    const component = visits.component[visit]!;
    const end = this.#plan.callOffsets[component + 1]!;
    let callIndex = visits.nextCall[visit]!;
    const firstRoute = this.#firstRoute[component]!;
    while (callIndex < firstRoute) {
      if (callIndex + 1 < firstRoute && this.#isParallel[callIndex + 1] === 1) {
        callIndex = this.#sendInParallel(visit, callIndex, firstRoute);
        if (callIndex < 0) return;
        continue;
      }
      if (!this.#shouldCall(visit, callIndex)) {
        callIndex++;
        continue;
      }
      if (this.#async[callIndex] === 1) {
        this.#sendAsync(visit, callIndex++);
        continue;
      }
      visits.nextCall[visit] = callIndex + 1;
      visits.pendingCalls[visit] = 1;
      this.#attempts.send(visit, callIndex, ANY_INSTANCE);
      return;
    }
    const route = callIndex < end ? this.#chooseCall(visit, callIndex, end) : -1;
    if (route < 0) this.#finish(visit, visits.firstFailure[visit]!);
    else this.sendSingleCall(visit, route, ANY_INSTANCE);
  }

  #finish(visit: number, outcome: number): void {
    const visits = this.#visits;
    const state = visits.state[visit];
    if (state === VISIT_AWAITING_DOWNSTREAM) {
      const cache = this.#caches[visits.component[visit]!];
      if (cache !== undefined && outcome === OUTCOME_OK) cache.put(visits.key[visit]!, this.#clock.now);
      this.#stations.leave(visit, outcome);
      return;
    }
    if (state === VISIT_FOR_CLIENT_REQUEST) this.#listener.onClientRequestDone(visit, outcome);
    else if (state === VISIT_FOR_QUEUE_MESSAGE) this.#listener.onMessageDelivered(visit, outcome);
    else if (state === VISIT_IN_BACKGROUND) visits.release(visit);
  }

  /** Checks a call's conditions. A request without a class, such as a message, makes the calls of both classes. */
  #appliesTo(visit: number, callIndex: number): boolean {
    if (this.#onMiss[callIndex] === 1 && this.#visits.missedCache[visit]! < 0) return false;
    if (this.#isReplication[callIndex] === 1) {
      // Reads are not replicated, and a replicated write is not sent back.
      const { operation, call } = this.#visits;
      if (operation[visit] === OPERATION_READ || this.#isReplication[call[visit]!] === 1) return false;
    }
    if (this.#isRelayedPush[callIndex] === 1 && !this.#plan.calls[this.#visits.call[visit]!]!.isPush)
      return false;
    const required = this.#operation[callIndex]!;
    if (required === OPERATION_UNSPECIFIED) return true;
    const operation = this.#visits.operation[visit]!;
    return operation === required || operation === OPERATION_UNSPECIFIED;
  }

  #shouldCall(visit: number, callIndex: number): boolean {
    if (!this.#appliesTo(visit, callIndex)) return false;
    const share = this.#share[callIndex]!;
    return share >= 1 || this.#rngs[callIndex]!() < share;
  }

  /** Chooses among the routes that apply to the visit, by their weights. Returns -1 if none applies. */
  #chooseCall(visit: number, from: number, end: number): number {
    const weights = this.routingWeights[this.#plan.calls[this.#visits.call[visit]!]!.callerIndex]!;
    let total = 0;
    let last = -1;
    for (let callIndex = from; callIndex < end; callIndex++)
      if (this.#appliesTo(visit, callIndex)) {
        total += weights[callIndex]!;
        last = callIndex;
      }
    let remaining = this.#rngs[from]!() * total;
    for (let callIndex = from; callIndex < last; callIndex++) {
      if (!this.#appliesTo(visit, callIndex)) continue;
      remaining -= weights[callIndex]!;
      if (remaining < 0) return callIndex;
    }
    return last;
  }

  /**
   * Sends a group of parallel calls. Returns -1 if the visit must wait for any of them, or else the next
   * step.
   */
  #sendInParallel(visit: number, first: number, end: number): number {
    const visits = this.#visits;
    let after = first + 1;
    while (after < end && this.#isParallel[after] === 1) after++;
    const awaited: number[] = [];
    for (let callIndex = first; callIndex < after; callIndex++)
      if (this.#shouldCall(visit, callIndex)) {
        if (this.#async[callIndex] === 1) this.#sendAsync(visit, callIndex);
        else awaited.push(callIndex);
      }
    visits.nextCall[visit] = after;
    visits.pendingCalls[visit] = awaited.length;
    // The visit may end as soon as the last call is sent, so its state is updated first.
    for (const callIndex of awaited) this.#attempts.send(visit, callIndex, ANY_INSTANCE);
    return awaited.length > 0 ? -1 : after;
  }

  /** Makes an asynchronous call from a separate background visit, which handles its timeout and retries. */
  #sendAsync(visit: number, callIndex: number): void {
    const visits = this.#visits;
    const backgroundVisit = visits.allocate(visits.component[visit]!, this.#clock.now);
    visits.state[backgroundVisit] = VISIT_IN_BACKGROUND;
    visits.instance[backgroundVisit] = visits.instance[visit]!;
    visits.missedCache[backgroundVisit] = visits.missedCache[visit]!;
    visits.key[backgroundVisit] = visits.key[visit]!;
    visits.operation[backgroundVisit] = visits.operation[visit]!;
    visits.call[backgroundVisit] = callIndex;
    visits.priorityRank[backgroundVisit] = visits.priorityRank[visit]!;
    this.sendSingleCall(backgroundVisit, callIndex, ANY_INSTANCE);
  }

  /**
   * Makes one call, after which the visit makes no others.
   *
   * @param pulledBy The instance that asked for the call, or `ANY_INSTANCE`.
   */
  sendSingleCall(visit: number, callIndex: number, pulledBy: number): void {
    this.#visits.nextCall[visit] = this.#plan.callOffsets[this.#visits.component[visit]! + 1]!;
    this.#visits.pendingCalls[visit] = 1;
    this.#attempts.send(visit, callIndex, pulledBy);
  }

  /**
   * On a cache miss, the caller falls back to another source or passes the miss on. If it can do neither, the
   * key is cached right away.
   */
  handleAnswer(visit: number, callIndex: number, isMiss: boolean, key: number, cache: number): void {
    const visits = this.#visits;
    if (!isMiss) {
      if (this.#onMiss[callIndex] === 1 && visits.key[visit]! >= 0)
        this.#caches[visits.missedCache[visit]!]!.put(visits.key[visit]!, this.#clock.now);
      return;
    }
    const passesMissOn =
      this.#isProxy[visits.component[visit]!] === 1 && !this.#plan.calls[callIndex]!.call.runsBeforeRouting;
    if (this.#hasCacheFallback[callIndex] === 0 && !passesMissOn) {
      this.#caches[cache]!.put(key, this.#clock.now);
      return;
    }
    visits.key[visit] = key;
    visits.missedCache[visit] = cache;
    if (this.#hasCacheFallback[callIndex] === 0) visits.firstFailure[visit] = OUTCOME_CACHE_MISS;
  }

  /** A failed call fails the visit too, unless it was optional or the visit has a fallback. */
  handleFailure(visit: number, callIndex: number, outcome: number): void {
    const visits = this.#visits;
    if (this.#hasCacheFallback[callIndex] === 1)
      visits.missedCache[visit] = this.#plan.calls[callIndex]!.calleeIndex;
    else if (
      !this.#plan.calls[callIndex]!.call.isOptional &&
      visits.firstFailure[visit]! <= OUTCOME_CACHE_MISS
    ) {
      const canPropagate =
        visits.state[visit] !== VISIT_AWAITING_DOWNSTREAM || this.#isProxy[visits.component[visit]!] === 1;
      visits.firstFailure[visit] =
        canPropagate && (outcome < OUTCOME_TIMED_OUT || visits.state[visit] !== VISIT_AWAITING_DOWNSTREAM)
          ? outcome
          : OUTCOME_ERROR;
    }
    this.settleCall(visit);
  }

  /** Records that the visit has one less call to wait for, and continues it after the last one. */
  settleCall(visit: number): void {
    const visits = this.#visits;
    if (--visits.pendingCalls[visit]! > 0) return;
    if (visits.firstFailure[visit]! > OUTCOME_CACHE_MISS) this.#finish(visit, visits.firstFailure[visit]!);
    else this.proceed(visit);
  }
}
