// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { type BackoffPolicy, computeBackoffMs, createRandomStream } from '@quorum/sim';
import { DYNAMODB_CAPACITY_LIMITS } from '@quorum/sim/aws/dynamodb';
import {
  OUTCOME_CACHE_MISS,
  OUTCOME_ERROR,
  OUTCOME_OK,
  OUTCOME_REJECTED_BY_GUARD,
  OUTCOME_TIMED_OUT,
} from '../../model/mechanisms/outcomes.ts';
import type { LoadBalancingPolicy } from '../../model/mechanisms/station.ts';
import type { ComponentVisitTable } from '../../model/mechanisms/visits.ts';
import {
  OPERATION_UNSPECIFIED,
  VISIT_IN_BACKOFF,
  VISIT_IN_TRANSIT,
  VISIT_WORKING,
} from '../../model/mechanisms/visits.ts';
import type { CompiledDesign } from '../plan.ts';
import { ANY_INSTANCE } from './balancer.ts';
import type { SimulationClock } from './event-loop.ts';
import {
  CALL_TIMEOUT_EVENT,
  HEDGE_DUE_EVENT,
  RESPONSE_ARRIVAL_EVENT,
  RETRY_DUE_EVENT,
} from './event-queue.ts';
import type { CallResilienceGuards } from './guards.ts';
import { RegionLatencies } from './region-latencies.ts';
import type { Stations } from './stations.ts';
import { TimeoutRingBuffers } from './timeout-rings.ts';

/** Counts the outcomes of calls, indexed by their position in the plan. */
export class DesignCallCounters {
  readonly firstAttempts: Float64Array;
  readonly retries: Float64Array;
  readonly hedges: Float64Array;
  readonly succeeded: Float64Array;
  readonly timedOut: Float64Array;
  readonly failed: Float64Array;
  readonly rejected: Float64Array;
  readonly duplicates: Float64Array;

  constructor(createCounter: (name: keyof DesignCallCounters) => Float64Array) {
    this.firstAttempts = createCounter('firstAttempts');
    this.retries = createCounter('retries');
    this.hedges = createCounter('hedges');
    this.succeeded = createCounter('succeeded');
    this.timedOut = createCounter('timedOut');
    this.failed = createCounter('failed');
    this.rejected = createCounter('rejected');
    this.duplicates = createCounter('duplicates');
  }
}

/**
 * Replaces the caller of an attempt that nobody waits for because a retry or a hedged request superseded it.
 */
const SUPERSEDED = -2;

/** What is reported about a call. `caller` is the visit that made it. */
export interface CallListener {
  /** A response has arrived. On a cache miss, `key` and `cache` identify what was missing. */
  onCallAnswered(caller: number, callIndex: number, isMiss: boolean, key: number, cache: number): void;
  /** The call has all the responses that it needs. */
  onCallSucceeded(caller: number): void;
  /** The call has failed and will not be retried. */
  onCallFailed(caller: number, callIndex: number, outcome: number): void;
}

interface CallAttemptDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'push'>;
  readonly visits: ComponentVisitTable;
  readonly stations: Pick<Stations, 'enter'>;
  /** The guards of each call that has any. */
  readonly guards: readonly (CallResilienceGuards | undefined)[];
  readonly listener: CallListener;
}

/**
 * Follows one call from sending to response, through its timeouts, retries, hedged requests and guards. Each
 * attempt is a visit to the callee. Arrays are indexed by call unless they say otherwise.
 */
export class CallAttempts {
  readonly counts: DesignCallCounters;
  /** For each component, the requests that it finished after their caller had stopped waiting. */
  readonly completedAfterTimeout: Float64Array;
  readonly #plan: CompiledDesign;
  readonly #clock: CallAttemptDependencies['clock'];
  readonly #visits: CallAttemptDependencies['visits'];
  readonly #stations: CallAttemptDependencies['stations'];
  readonly #guards: CallAttemptDependencies['guards'];
  readonly #listener: CallAttemptDependencies['listener'];
  readonly #regionLatencies: RegionLatencies | undefined;
  readonly #callee: Int32Array;
  readonly #balancing: LoadBalancingPolicy[];
  readonly #times: Int32Array;
  readonly #fanOut: Int32Array;
  readonly #operation: Int32Array;
  /** The step at which the callee starts. A push skips all of the callee's calls except those to clients. */
  readonly #entryStep: Int32Array;
  readonly #maxRetries: Int32Array;
  readonly #backoff: readonly BackoffPolicy[];
  readonly #idempotent: Uint8Array;
  readonly #timeouts: TimeoutRingBuffers;
  readonly #hedges: TimeoutRingBuffers;
  readonly #rngs: (() => number)[];

  constructor(plan: CompiledDesign, seed: number, dependencies: CallAttemptDependencies) {
    const { calls } = plan;
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#visits = dependencies.visits;
    this.#stations = dependencies.stations;
    this.#guards = dependencies.guards;
    this.#listener = dependencies.listener;
    this.counts = new DesignCallCounters(() => new Float64Array(calls.length));
    this.completedAfterTimeout = new Float64Array(plan.stations.length);
    this.#regionLatencies = RegionLatencies.isNeededFor(plan)
      ? new RegionLatencies(plan, this.#visits)
      : undefined;
    this.#callee = Int32Array.from(calls, (c) => c.calleeIndex);
    this.#balancing = calls.map((c) => (c.fanOut > 0 ? 'round-robin' : c.balancing));
    this.#times = Int32Array.from(calls, (c) => c.call.times);
    this.#fanOut = Int32Array.from(calls, (c) => c.fanOut);
    this.#operation = Int32Array.from(calls, (c) => c.operation);
    this.#entryStep = Int32Array.from(calls, ({ calleeIndex, isPush }) => {
      if (!isPush) return plan.callOffsets[calleeIndex]!;
      const onwardPush = calls.findIndex(
        (c) => c.callerIndex === calleeIndex && plan.stations[c.calleeIndex]!.workload,
      );
      return onwardPush < 0 || plan.stations[calleeIndex]!.workload
        ? plan.callOffsets[calleeIndex + 1]!
        : onwardPush;
    });
    this.#maxRetries = Int32Array.from(calls, (c) => c.call.retries.maxRetries);
    // The backoff formula doubles the base before the first wait, whereas a design states the first wait
    // itself.
    this.#backoff = calls.map(({ call: { retries } }) => ({
      backoff: 'full-jitter',
      base: retries.backoff / 2,
      cap: Math.max(retries.backoff, DYNAMODB_CAPACITY_LIMITS.backoffCap.value),
    }));
    this.#idempotent = Uint8Array.from(calls, (c) => Number(c.call.idempotent));
    this.#timeouts = new TimeoutRingBuffers(
      this.#visits,
      calls.map((c) => (c.timeoutMs < Number.POSITIVE_INFINITY ? c.timeoutMs * 1000 : -1)),
    );
    this.#hedges = new TimeoutRingBuffers(
      this.#visits,
      calls.map((c) => (c.call.hedgeDelayMs === undefined ? -1 : c.call.hedgeDelayMs * 1000)),
    );
    this.#rngs = calls.map((c) =>
      createRandomStream(seed, `${c.call.from} → ${c.call.to}: ${c.indexInDesign}, waits`),
    );
  }

  /**
   * Makes a call. However often it is repeated, it succeeds or fails exactly once.
   *
   * @param pulledBy The instance that asked for the first attempt, or `ANY_INSTANCE`.
   */
  send(caller: number, callIndex: number, pulledBy: number): void {
    const fanOut = this.#fanOut[callIndex]!;
    if (fanOut === 0) this.#sendRound(caller, callIndex, 0, pulledBy);
    else this.#scatter(caller, callIndex, fanOut, pulledBy);
  }

  /** Sends all repetitions of a call at once. Round-robin balancing gives each instance its turn. */
  #scatter(caller: number, callIndex: number, fanOut: number, pulledBy: number): void {
    const visits = this.#visits;
    const generation = visits.generation[caller];
    const needed = Math.min(fanOut, this.#plan.calls[callIndex]!.call.requiredResponses ?? fanOut);
    visits.scatterGatherCall[caller] = callIndex;
    visits.neededResponses[caller] = needed;
    visits.tolerableFailures[caller] = fanOut - needed;
    // An immediate rejection can end the call, and with it the caller, before the rest has been sent.
    for (
      let round = 0;
      round < fanOut &&
      visits.generation[caller] === generation &&
      visits.scatterGatherCall[caller] === callIndex;
      round++
    )
      this.#sendRound(caller, callIndex, round, round === 0 ? pulledBy : ANY_INSTANCE);
  }

  /** Checks whether the caller still needs this attempt's response. */
  #isAwaited(attempt: number): boolean {
    const visits = this.#visits;
    const caller = visits.caller[attempt]!;
    if (caller < 0 || visits.generation[caller] !== visits.callerGeneration[attempt]) return false;
    const callIndex = visits.call[attempt]!;
    return this.#fanOut[callIndex] === 0 || visits.scatterGatherCall[caller] === callIndex;
  }

  /** Continues a call after one of its repetitions has succeeded. */
  #completeRound(caller: number, callIndex: number, round: number): void {
    const visits = this.#visits;
    if (this.#fanOut[callIndex]! > 0) {
      if (--visits.neededResponses[caller]! > 0) return;
      visits.scatterGatherCall[caller] = -1;
    } else if (round + 1 < this.#times[callIndex]!) {
      this.#sendRound(caller, callIndex, round + 1, ANY_INSTANCE);
      return;
    }
    this.#listener.onCallSucceeded(caller);
  }

  /** Fails a call after one of its repetitions has failed for good, unless enough others can still succeed. */
  #failRound(caller: number, callIndex: number, outcome: number): void {
    if (this.#fanOut[callIndex]! > 0) {
      if (this.#visits.tolerableFailures[caller]!-- > 0) return;
      this.#visits.scatterGatherCall[caller] = -1;
    }
    this.#listener.onCallFailed(caller, callIndex, outcome);
  }

  /** `round` counts the repetitions of a call that is made several times per request. */
  #sendRound(caller: number, callIndex: number, round: number, pulledBy: number): void {
    const attempt = this.#prepare(caller, callIndex, 0, round);
    this.#guards[callIndex]?.earnRetryTokens();
    this.#dispatch(attempt, callIndex, this.counts.firstAttempts, pulledBy);
  }

  #prepare(caller: number, callIndex: number, priorAttempts: number, round: number): number {
    const visits = this.#visits;
    const attempt = visits.allocate(this.#callee[callIndex]!, this.#clock.now);
    visits.caller[attempt] = caller;
    visits.callerGeneration[attempt] = visits.generation[caller]!;
    visits.call[attempt] = callIndex;
    visits.priorAttempts[attempt] = priorAttempts;
    visits.completedRepetitions[attempt] = round;
    const operation = visits.operation[caller]!;
    visits.operation[attempt] = operation === OPERATION_UNSPECIFIED ? this.#operation[callIndex]! : operation;
    visits.priorityRank[attempt] = visits.priorityRank[caller]!;
    visits.nextCall[attempt] = this.#entryStep[callIndex]!;
    return attempt;
  }

  #dispatch(attempt: number, callIndex: number, counter: Float64Array, pulledBy: number): void {
    const visits = this.#visits;
    const { now } = this.#clock;
    const guards = this.#guards[callIndex];
    if (guards !== undefined) {
      const caller = visits.caller[attempt]!;
      const callerInstance = Math.max(
        0,
        visits.instance[caller]! - this.#plan.instanceOffsets[visits.component[caller]!]!,
      );
      if (!guards.tryBegin(callerInstance, now)) {
        this.counts.rejected[callIndex]!++;
        const sibling = counter === this.counts.hedges ? visits.hedgeSibling[attempt]! : -1;
        visits.release(attempt);
        if (sibling >= 0) visits.hedgeSibling[sibling] = -1;
        else this.#failRound(caller, callIndex, OUTCOME_REJECTED_BY_GUARD);
        return;
      }
      visits.guardedInstance[attempt] = callerInstance;
    }
    counter[callIndex]!++;
    const timeoutUs = this.#timeouts.timeoutUs[callIndex]!;
    if (timeoutUs >= 0 && this.#timeouts.add(callIndex, attempt))
      this.#clock.push(now + timeoutUs, CALL_TIMEOUT_EVENT, callIndex);
    const hedgeDelayUs = this.#hedges.timeoutUs[callIndex]!;
    if (hedgeDelayUs >= 0 && counter !== this.counts.hedges && this.#hedges.add(callIndex, attempt))
      this.#clock.push(now + hedgeDelayUs, HEDGE_DUE_EVENT, callIndex);
    this.#stations.enter(attempt, this.#balancing[callIndex]!, pulledBy);
  }

  /** Sends a visit's response, which carries the whole round trip if it succeeded in another Region. */
  respond(attempt: number, outcome: number): void {
    const visits = this.#visits;
    if (outcome <= OUTCOME_CACHE_MISS) {
      const roundTripUs = this.#regionLatencies?.getRoundTripUs(attempt) ?? 0;
      if (roundTripUs > 0) {
        visits.state[attempt] = VISIT_IN_TRANSIT;
        visits.firstFailure[attempt] = outcome;
        // Calls that the visit no longer waits for must not be able to end it a second time.
        visits.pendingCalls[attempt] = 2 ** 30;
        this.#clock.push(this.#clock.now + roundTripUs, RESPONSE_ARRIVAL_EVENT, attempt);
        return;
      }
    }
    this.#receiveResponse(attempt, outcome);
  }

  /** Handles the arrival of a response that `respond` sent from another Region. */
  receiveRemoteResponse(attempt: number): void {
    this.#receiveResponse(attempt, this.#visits.firstFailure[attempt]!);
  }

  #receiveResponse(attempt: number, outcome: number): void {
    const visits = this.#visits;
    const caller = visits.caller[attempt]!;
    const callIndex = visits.call[attempt]!;
    if (!this.#isAwaited(attempt)) {
      if (caller >= 0) this.#abandon(attempt);
      if (outcome <= OUTCOME_ERROR) this.completedAfterTimeout[visits.component[attempt]!]!++;
      if (outcome === OUTCOME_OK && caller === SUPERSEDED && this.#idempotent[callIndex] === 0)
        this.counts.duplicates[callIndex]!++;
      this.#release(attempt);
      return;
    }
    this.#endPermit(attempt, outcome > OUTCOME_CACHE_MISS);
    const sibling = visits.hedgeSibling[attempt]!;
    if (sibling >= 0) {
      visits.hedgeSibling[sibling] = -1;
      if (outcome > OUTCOME_CACHE_MISS) {
        // The other attempt of the hedged pair may still succeed.
        this.counts.failed[callIndex]!++;
        this.#release(attempt);
        return;
      }
      this.#abandon(sibling);
      visits.caller[sibling] = SUPERSEDED;
    }
    const priorAttempts = visits.priorAttempts[attempt]!;
    const round = visits.completedRepetitions[attempt]!;
    const key = visits.key[attempt]!;
    const resourceId = visits.resourceId[attempt]!;
    const cache =
      visits.missedCache[attempt]! >= 0 ? visits.missedCache[attempt]! : visits.component[attempt]!;
    this.#release(attempt);
    if (outcome > OUTCOME_CACHE_MISS) {
      this.counts.failed[callIndex]!++;
      this.#retry(caller, callIndex, priorAttempts, round, outcome, resourceId);
      return;
    }
    this.counts.succeeded[callIndex]!++;
    this.#listener.onCallAnswered(caller, callIndex, outcome === OUTCOME_CACHE_MISS, key, cache);
    this.#completeRound(caller, callIndex, round);
  }

  /** Schedules a retry and returns true, or fails the call and returns false. */
  #retry(
    caller: number,
    callIndex: number,
    priorAttempts: number,
    round: number,
    outcome: number,
    resourceId: number,
  ): boolean {
    if (
      priorAttempts >= this.#maxRetries[callIndex]! ||
      this.#guards[callIndex]?.tryTakeRetryToken() === false
    ) {
      this.#failRound(caller, callIndex, outcome);
      return false;
    }
    const attempt = this.#prepare(caller, callIndex, priorAttempts + 1, round);
    this.#visits.state[attempt] = VISIT_IN_BACKOFF;
    this.#visits.resourceId[attempt] = resourceId;
    const backoffUs =
      computeBackoffMs(this.#backoff[callIndex]!, priorAttempts + 1, 0, this.#rngs[callIndex]!) * 1000;
    this.#clock.push(this.#clock.now + backoffUs, RETRY_DUE_EVENT, attempt);
    return true;
  }

  /** Sends a retry whose backoff has ended, unless the caller has given up since. */
  sendRetry(attempt: number): void {
    const visits = this.#visits;
    const callIndex = visits.call[attempt]!;
    if (!this.#isAwaited(attempt)) visits.release(attempt);
    else {
      visits.startedAtUs[attempt] = this.#clock.now;
      this.#dispatch(attempt, callIndex, this.counts.retries, ANY_INSTANCE);
    }
  }

  /** Times out the overdue attempts of a call. */
  expireCalls(callIndex: number): void {
    for (
      let attempt = this.#timeouts.popExpired(callIndex, this.#clock.now);
      attempt >= 0;
      attempt = this.#timeouts.popExpired(callIndex, this.#clock.now)
    ) {
      const visits = this.#visits;
      const caller = visits.caller[attempt]!;
      if (!this.#isAwaited(attempt)) continue;
      if (visits.hedgeSibling[attempt]! >= 0) this.#abandon(visits.hedgeSibling[attempt]!);
      this.#endPermit(attempt, true);
      this.#abandon(attempt);
      this.counts.timedOut[callIndex]!++;
      if (
        this.#retry(
          caller,
          callIndex,
          visits.priorAttempts[attempt]!,
          visits.completedRepetitions[attempt]!,
          OUTCOME_TIMED_OUT,
          visits.resourceId[attempt]!,
        )
      )
        visits.caller[attempt] = SUPERSEDED;
    }
    const nextDueUs = this.#timeouts.getNextDeadline(callIndex);
    if (nextDueUs < Number.POSITIVE_INFINITY) this.#clock.push(nextDueUs, CALL_TIMEOUT_EVENT, callIndex);
  }

  /** Sends a hedged request for each attempt that has waited for the hedge delay. */
  sendHedges(callIndex: number): void {
    for (
      let attempt = this.#hedges.popExpired(callIndex, this.#clock.now);
      attempt >= 0;
      attempt = this.#hedges.popExpired(callIndex, this.#clock.now)
    ) {
      const visits = this.#visits;
      const caller = visits.caller[attempt]!;
      if (!this.#isAwaited(attempt)) continue;
      const hedgedAttempt = this.#prepare(
        caller,
        callIndex,
        visits.priorAttempts[attempt]!,
        visits.completedRepetitions[attempt]!,
      );
      visits.resourceId[hedgedAttempt] = visits.resourceId[attempt]!;
      visits.hedgeSibling[attempt] = hedgedAttempt;
      visits.hedgeSibling[hedgedAttempt] = attempt;
      this.#dispatch(hedgedAttempt, callIndex, this.counts.hedges, ANY_INSTANCE);
    }
    const nextDueUs = this.#hedges.getNextDeadline(callIndex);
    if (nextDueUs < Number.POSITIVE_INFINITY) this.#clock.push(nextDueUs, HEDGE_DUE_EVENT, callIndex);
  }

  /** Stops waiting for an attempt. The callee still processes it. */
  #abandon(attempt: number): void {
    const visits = this.#visits;
    this.#endPermit(attempt, false);
    visits.caller[attempt] = -1;
    if (visits.hedgeSibling[attempt]! >= 0) visits.hedgeSibling[visits.hedgeSibling[attempt]!] = -1;
    visits.hedgeSibling[attempt] = -1;
  }

  #endPermit(attempt: number, hasFailed: boolean): void {
    const visits = this.#visits;
    const guards = this.#guards[visits.call[attempt]!];
    if (guards === undefined || visits.guardedInstance[attempt]! < 0) return;
    guards.end(visits.guardedInstance[attempt]!, hasFailed, visits.startedAtUs[attempt]!, this.#clock.now);
    visits.guardedInstance[attempt] = -1;
  }

  /** If the instance was lost during the work, the row cannot be reused until its pending event fires. */
  #release(attempt: number): void {
    if (this.#visits.state[attempt] === VISIT_WORKING) this.#visits.markLost(attempt);
    else this.#visits.release(attempt);
  }
}
