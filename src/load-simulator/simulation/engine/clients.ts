// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import {
  OUTCOME_ARRAY_STRIDE,
  OUTCOME_CACHE_MISS,
  OUTCOME_TIMED_OUT,
} from '../../model/mechanisms/outcomes.ts';
import type { TrafficSchedule } from '../../model/mechanisms/traffic-schedule.ts';
import type { ComponentVisitTable } from '../../model/mechanisms/visits.ts';
import type { CompiledDesign } from '../plan.ts';
import type { CallSequencer } from './call-sequence.ts';
import type { SimulationClock } from './event-loop.ts';
import { CLIENT_TIMEOUT_EVENT, REQUEST_ARRIVAL_EVENT } from './event-queue.ts';
import { LatencyHistograms } from './latencies.ts';
import { RequestClasses } from './request-classes.ts';
import { TimeoutRingBuffers } from './timeout-rings.ts';

/** Stands in for zero traffic, because an arrival time scaled by zero could not be scaled back. */
const MIN_TRAFFIC_FACTOR = 1e-9;

interface ClientDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'push'>;
  readonly visits: ComponentVisitTable;
  readonly sequencer: Pick<CallSequencer, 'proceed'>;
}

/**
 * Sends the clients' requests without waiting for earlier ones, times them out, and counts how they end. Clients
 * are numbered from 0, in the order of the design.
 */
export class Clients {
  /** The component index of each client. */
  readonly components: readonly number[];
  /**
   * The requests sent by each client. `outcomes` counts how they ended, at index client × `OUTCOME_ARRAY_STRIDE` +
   * outcome.
   */
  readonly sent: Float64Array;
  readonly outcomes: Float64Array;
  /** Counts like `outcomes`, but only for requests sent since `startMeasuring`. */
  readonly measuredOutcomes: Float64Array;
  /**
   * The latencies of each client's successful requests. `intervalLatencies` covers only the current interval of
   * the time series.
   */
  readonly latencies: LatencyHistograms;
  readonly intervalLatencies: LatencyHistograms;
  /** Each entry is absent if the client's requests have neither a class nor a priority. */
  readonly requestClasses: readonly (RequestClasses | undefined)[];
  readonly #clock: ClientDependencies['clock'];
  readonly #visits: ClientDependencies['visits'];
  readonly #sequencer: ClientDependencies['sequencer'];
  readonly #callOffsets: Int32Array;
  /** The multiplier on each client's arrival rate. */
  readonly #trafficFactors: Float64Array;
  /** The time of each client's next request. */
  readonly #nextArrivalUs: Float64Array;
  readonly #interarrivalSamplers: (() => number | undefined)[];
  readonly #schedules: readonly (TrafficSchedule | undefined)[];
  readonly #timeouts: TimeoutRingBuffers;
  readonly #clientByComponent: Int32Array;
  #measureFromUs = Number.POSITIVE_INFINITY;

  /** Schedules each client's first request. */
  constructor(plan: CompiledDesign, seed: number, dependencies: ClientDependencies) {
    this.#clock = dependencies.clock;
    this.#visits = dependencies.visits;
    this.#sequencer = dependencies.sequencer;
    this.#callOffsets = plan.callOffsets;
    this.components = plan.stations.flatMap((s, component) => (s.workload ? [component] : []));
    const clientCount = this.components.length;
    const workloads = this.components.map((component) => plan.stations[component]!.workload!);
    this.sent = new Float64Array(clientCount);
    this.outcomes = new Float64Array(clientCount * OUTCOME_ARRAY_STRIDE);
    this.measuredOutcomes = new Float64Array(clientCount * OUTCOME_ARRAY_STRIDE);
    this.latencies = new LatencyHistograms(clientCount);
    this.intervalLatencies = new LatencyHistograms(clientCount);
    this.#trafficFactors = new Float64Array(clientCount).fill(1);
    this.#nextArrivalUs = new Float64Array(clientCount);
    this.#interarrivalSamplers = workloads.map((s, client) =>
      s.arrivals.start(
        createRandomStream(seed, `${plan.design.components[this.components[client]!]!.name}: arrivals`),
      ),
    );
    this.#schedules = workloads.map(({ schedule }) => schedule);
    this.requestClasses = this.components.map((component) =>
      RequestClasses.createIfNeeded(plan, component, seed),
    );
    this.#timeouts = new TimeoutRingBuffers(
      this.#visits,
      workloads.map((s) => s.timeoutMs * 1000),
    );
    this.#clientByComponent = new Int32Array(plan.stations.length);
    for (const [client, component] of this.components.entries()) {
      this.#clientByComponent[component] = client;
      // A client without calls only receives pushes.
      if (plan.callOffsets[component] === plan.callOffsets[component + 1])
        this.#nextArrivalUs[client] = Number.POSITIVE_INFINITY;
      else this.#scheduleNextArrival(client);
    }
  }

  /** Ends the warm-up. Requests that are already open stay out of the measured counts and latencies. */
  startMeasuring(): void {
    this.#measureFromUs = this.#clock.now;
  }

  #scheduleNextArrival(client: number): void {
    const gap = this.#interarrivalSamplers[client]!();
    if (gap === undefined) this.#nextArrivalUs[client] = Number.POSITIVE_INFINITY;
    else {
      const gapUs = gap / this.#trafficFactors[client]!;
      this.#scheduleArrival(
        client,
        this.#schedules[client]?.getArrivalUs(this.#clock.now, gapUs) ?? this.#clock.now + gapUs,
      );
    }
  }

  #scheduleArrival(client: number, timeUs: number): void {
    this.#nextArrivalUs[client] = timeUs;
    if (timeUs < Number.POSITIVE_INFINITY) this.#clock.push(timeUs, REQUEST_ARRIVAL_EVENT, client);
  }

  /** Scales a client's arrival rate from now on, including the time remaining until its next request. */
  setTrafficFactor(client: number, times: number): void {
    const factor = Math.max(MIN_TRAFFIC_FACTOR, times);
    const previousFactor = this.#trafficFactors[client]!;
    if (factor === previousFactor) return;
    this.#trafficFactors[client] = factor;
    this.#scheduleArrival(
      client,
      this.#clock.now + ((this.#nextArrivalUs[client]! - this.#clock.now) * previousFactor) / factor,
    );
  }

  /** Sends a client's next request, which is due now. */
  sendRequest(client: number): void {
    // This arrival was rescheduled by a change in traffic, so the event is obsolete.
    if (this.#clock.now !== this.#nextArrivalUs[client]) return;
    this.#scheduleNextArrival(client);
    const visits = this.#visits;
    const component = this.components[client]!;
    const visit = visits.allocate(component, this.#clock.now);
    visits.nextCall[visit] = this.#callOffsets[component]!;
    this.requestClasses[client]?.classify(visits, visit);
    this.sent[client]!++;
    const timeoutUs = this.#timeouts.timeoutUs[client]!;
    if (this.#timeouts.add(client, visit))
      this.#clock.push(this.#clock.now + timeoutUs, CLIENT_TIMEOUT_EVENT, client);
    this.#sequencer.proceed(visit);
  }

  /** Times out a client's overdue requests. */
  expireRequests(client: number): void {
    for (
      let visit = this.#timeouts.popExpired(client, this.#clock.now);
      visit >= 0;
      visit = this.#timeouts.popExpired(client, this.#clock.now)
    )
      this.completeRequest(visit, OUTCOME_TIMED_OUT);
    const next = this.#timeouts.getNextDeadline(client);
    if (next < Number.POSITIVE_INFINITY) this.#clock.push(next, CLIENT_TIMEOUT_EVENT, client);
  }

  /** Counts the outcome of a request and frees its row. */
  completeRequest(visit: number, outcome: number): void {
    const visits = this.#visits;
    const client = this.#clientByComponent[visits.component[visit]!]!;
    this.outcomes[client * OUTCOME_ARRAY_STRIDE + outcome]!++;
    const latencyUs = this.#clock.now - visits.startedAtUs[visit]!;
    if (visits.startedAtUs[visit]! >= this.#measureFromUs) {
      this.measuredOutcomes[client * OUTCOME_ARRAY_STRIDE + outcome]!++;
      this.requestClasses[client]?.record(visits.operation[visit]!, outcome, latencyUs);
      if (outcome <= OUTCOME_CACHE_MISS) {
        this.latencies.add(client, latencyUs);
        this.intervalLatencies.add(client, latencyUs);
      }
    }
    visits.release(visit);
  }
}
