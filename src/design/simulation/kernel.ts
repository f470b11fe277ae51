// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import { OUTCOME_CACHE_MISS, OUTCOME_TIMED_OUT } from '../model/mechanisms/outcomes.ts';
import type { TrafficSchedule } from '../model/mechanisms/traffic-schedule.ts';
import {
  VISIT_FOR_CLIENT_REQUEST,
  VISIT_FOR_QUEUE_MESSAGE,
  VISIT_IN_BACKGROUND,
} from '../model/mechanisms/visits.ts';
import {
  CALL_TIMEOUT_EVENT,
  CALLBACK_DUE_EVENT,
  CLIENT_TIMEOUT_EVENT,
  HEDGE_DUE_EVENT,
  REQUEST_ARRIVAL_EVENT,
  RESPONSE_ARRIVAL_EVENT,
  RETRY_DUE_EVENT,
  SHARD_READ_EVENT,
  VISIBILITY_TIMEOUT_EVENT,
  WORK_DONE_EVENT,
} from './event-queue.ts';
import { LatencyHistograms } from './latencies.ts';
import type { CompiledDesign } from './plan.ts';
import { RequestClasses } from './request-classes.ts';
import { OUTCOME_ARRAY_STRIDE } from './stations.ts';
import { EngineStreamLayer } from './streams.ts';
import { TimeoutRingBuffers } from './timeout-rings.ts';

/** Stands in for zero traffic, because an arrival time scaled by zero could not be scaled back. */
const MIN_TRAFFIC_FACTOR = 1e-9;

/** The top layer of the engine, which adds clients and the event loop. */
export class DesignEngineKernel extends EngineStreamLayer {
  /** The indexes of the components that are clients. */
  readonly clients: readonly number[];
  /**
   * The requests sent by each client. `outcomes` counts how they ended, at index client × `OUTCOME_ARRAY_STRIDE` +
   * outcome.
   */
  readonly sent: Float64Array;
  readonly outcomes: Float64Array;
  /** Counts like `outcomes`, but only for requests sent at or after `measureFromUs`. */
  readonly measuredOutcomes: Float64Array;
  /**
   * The latencies of each client's successful requests. `intervalLatencies` covers only the current sampling
   * interval.
   */
  readonly clientLatencies: LatencyHistograms;
  readonly intervalLatencies: LatencyHistograms;
  /** Each entry is absent if the client's requests have neither a class nor a priority. */
  readonly requestClasses: readonly (RequestClasses | undefined)[];
  measureFromUs = Number.POSITIVE_INFINITY;
  /** The multiplier on each client's arrival rate. */
  readonly #trafficFactors: Float64Array;
  /** The time of each client's next request. */
  readonly #nextArrivalUs: Float64Array;
  readonly #interarrivalSamplers: (() => number | undefined)[];
  readonly #schedules: readonly (TrafficSchedule | undefined)[];
  readonly #clientTimeouts: TimeoutRingBuffers;
  readonly #clientByComponent: Int32Array;
  readonly #timers: (() => void)[] = [];
  /** The number of events processed so far. */
  eventCount = 0;

  constructor(plan: CompiledDesign, seed: number, resolutionUs: number) {
    super(plan, seed, resolutionUs);
    this.clients = plan.stations.flatMap((s, component) => (s.workload ? [component] : []));
    const clientCount = this.clients.length;
    const workloads = this.clients.map((component) => plan.stations[component]!.workload!);
    this.sent = new Float64Array(clientCount);
    this.outcomes = new Float64Array(clientCount * OUTCOME_ARRAY_STRIDE);
    this.measuredOutcomes = new Float64Array(clientCount * OUTCOME_ARRAY_STRIDE);
    this.clientLatencies = new LatencyHistograms(clientCount);
    this.intervalLatencies = new LatencyHistograms(clientCount);
    this.#trafficFactors = new Float64Array(clientCount).fill(1);
    this.#nextArrivalUs = new Float64Array(clientCount);
    this.#interarrivalSamplers = workloads.map((s, client) =>
      s.arrivals.start(
        createRandomStream(seed, `${plan.design.components[this.clients[client]!]!.name}: arrivals`),
      ),
    );
    this.#schedules = workloads.map(({ schedule }) => schedule);
    this.requestClasses = this.clients.map((component) =>
      RequestClasses.createIfNeeded(plan, component, seed),
    );
    this.#clientTimeouts = new TimeoutRingBuffers(
      this.visits,
      workloads.map((s) => s.timeoutMs * 1000),
    );
    this.#clientByComponent = new Int32Array(plan.stations.length);
    for (const [client, component] of this.clients.entries()) {
      this.#clientByComponent[component] = client;
      // A client without calls only receives pushes.
      if (plan.callOffsets[component] === plan.callOffsets[component + 1])
        this.#nextArrivalUs[client] = Number.POSITIVE_INFINITY;
      else this.#scheduleNextArrival(client);
    }
  }

  /** Runs a callback at the given simulated time. */
  schedule(timeUs: number, callback: () => void): void {
    this.#timers.push(callback);
    this.events.push(timeUs, CALLBACK_DUE_EVENT, this.#timers.length - 1);
  }

  /** Processes events up to `untilUs`. Returns false if it stopped early after `maxEvents` events. */
  advance(untilUs: number, maxEvents: number): boolean {
    const { events } = this;
    for (let i = 0; i < maxEvents; i++) {
      const next = events.peekTime();
      if (next > untilUs) {
        this.now = untilUs;
        this.eventCount += i;
        return true;
      }
      this.now = next;
      const event = events.pop();
      const subject = event >> 4;
      switch (event & 15) {
        case WORK_DONE_EVENT:
          this.onWorkDone(subject);
          break;
        case CALL_TIMEOUT_EVENT:
          this.expireCalls(subject);
          break;
        case HEDGE_DUE_EVENT:
          this.sendHedges(subject);
          break;
        case RESPONSE_ARRIVAL_EVENT:
          this.receiveResponse(subject, this.visits.firstFailure[subject]!);
          break;
        case RETRY_DUE_EVENT:
          this.sendRetry(subject);
          break;
        case VISIBILITY_TIMEOUT_EVENT:
          this.makeVisible(subject);
          break;
        case SHARD_READ_EVENT:
          this.readShard(subject);
          break;
        case REQUEST_ARRIVAL_EVENT:
          this.#arrive(subject);
          break;
        case CLIENT_TIMEOUT_EVENT:
          this.#expireRequests(subject);
          break;
        default:
          this.#timers[subject]!();
      }
    }
    this.eventCount += maxEvents;
    return false;
  }

  #scheduleNextArrival(client: number): void {
    const gap = this.#interarrivalSamplers[client]!();
    if (gap === undefined) this.#nextArrivalUs[client] = Number.POSITIVE_INFINITY;
    else {
      const gapUs = gap / this.#trafficFactors[client]!;
      this.#scheduleArrival(
        client,
        this.#schedules[client]?.getArrivalUs(this.now, gapUs) ?? this.now + gapUs,
      );
    }
  }

  #scheduleArrival(client: number, timeUs: number): void {
    this.#nextArrivalUs[client] = timeUs;
    if (timeUs < Number.POSITIVE_INFINITY) this.events.push(timeUs, REQUEST_ARRIVAL_EVENT, client);
  }

  /** Scales a client's arrival rate from now on, including the time remaining until its next request. */
  setTrafficFactor(client: number, times: number): void {
    const factor = Math.max(MIN_TRAFFIC_FACTOR, times);
    const previousFactor = this.#trafficFactors[client]!;
    if (factor === previousFactor) return;
    this.#trafficFactors[client] = factor;
    this.#scheduleArrival(
      client,
      this.now + ((this.#nextArrivalUs[client]! - this.now) * previousFactor) / factor,
    );
  }

  #arrive(client: number): void {
    // This arrival was rescheduled by a change in traffic, so the event is obsolete.
    if (this.now !== this.#nextArrivalUs[client]) return;
    this.#scheduleNextArrival(client);
    const { visits } = this;
    const component = this.clients[client]!;
    const visit = visits.allocate(component, this.now);
    visits.nextCall[visit] = this.callOffsets[component]!;
    this.requestClasses[client]?.classify(visits, visit);
    this.sent[client]!++;
    const timeoutUs = this.#clientTimeouts.timeoutUs[client]!;
    if (this.#clientTimeouts.add(client, visit))
      this.events.push(this.now + timeoutUs, CLIENT_TIMEOUT_EVENT, client);
    this.proceed(visit);
  }

  #expireRequests(client: number): void {
    for (
      let visit = this.#clientTimeouts.popExpired(client, this.now);
      visit >= 0;
      visit = this.#clientTimeouts.popExpired(client, this.now)
    )
      this.#completeRequest(visit, OUTCOME_TIMED_OUT);
    const next = this.#clientTimeouts.getNextDeadline(client);
    if (next < Number.POSITIVE_INFINITY) this.events.push(next, CLIENT_TIMEOUT_EVENT, client);
  }

  protected onSlotlessVisitDone(visit: number, outcome: number): void {
    const state = this.visits.state[visit]!;
    if (state === VISIT_FOR_CLIENT_REQUEST) this.#completeRequest(visit, outcome);
    else if (state === VISIT_FOR_QUEUE_MESSAGE) this.onMessageSettled(visit, outcome);
    else if (state === VISIT_IN_BACKGROUND) this.visits.release(visit);
  }

  #completeRequest(visit: number, outcome: number): void {
    const { visits } = this;
    const client = this.#clientByComponent[visits.component[visit]!]!;
    this.outcomes[client * OUTCOME_ARRAY_STRIDE + outcome]!++;
    const latencyUs = this.now - visits.startedAtUs[visit]!;
    if (visits.startedAtUs[visit]! >= this.measureFromUs) {
      this.measuredOutcomes[client * OUTCOME_ARRAY_STRIDE + outcome]!++;
      this.requestClasses[client]?.record(visits.operation[visit]!, outcome, latencyUs);
      if (outcome <= OUTCOME_CACHE_MISS) {
        this.clientLatencies.add(client, latencyUs);
        this.intervalLatencies.add(client, latencyUs);
      }
    }
    visits.release(visit);
  }
}
