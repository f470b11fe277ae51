/**
 * Simulates a design as discrete events, following every request through every component.
 *
 * Read in this order:
 * 1. `../model/mechanisms/station.ts` says how a component kind describes its behavior, and `plan.ts` compiles a
 *    design into arrays of those descriptions and of the calls between them.
 * 2. `engine/` moves the requests. Its `index.ts` connects the parts and shows what each one reports to the others.
 *    They share the clock (`event-loop.ts`) and the table of requests in progress (`../model/mechanisms/visits.ts`).
 *    - `clients.ts` sends requests and counts how they end.
 *    - `call-sequence.ts` decides which calls a request makes, and `call-attempts.ts` makes one of them, with its
 *      timeouts, retries and guards.
 *    - `stations.ts` takes a request through one component. `balancer.ts` picks an instance from `registry.ts`,
 *      `instances.ts` counts its slots, and `work.ts` says how long the work takes.
 *    - `message-store.ts` holds waiting messages, which `queues.ts` and `streams.ts` deliver.
 *    - `invariants.ts` checks every run.
 * 3. `control-plane/` changes the engine during a run, through faults, health checks, failover and autoscaling.
 * 4. `collectors/` turns the engine's counters into the results that `metrics.ts` describes.
 *
 * `limits.ts` bounds the traffic of a run. For speed, the engine keeps its state in flat arrays and refers to
 * components, instances, calls and visits by index.
 */

import { formatThousands, formatUsAsSeconds, getElementOrThrow } from '@quorum/util';
import type { Design, DesignFault } from '../model/design.ts';
import { type ComponentVisitTable, VISIT_FREE } from '../model/mechanisms/visits.ts';
import { DesignMetricsCollector } from './collectors/index.ts';
import type { Autoscaler } from './control-plane/autoscaler.ts';
import { startControlPlane } from './control-plane/index.ts';
import { createEngine, type Engine, type EngineMutation } from './engine/index.ts';
import { assertEngineInvariants } from './engine/invariants.ts';
import { assertTrafficWithinLimit } from './limits.ts';
import type { DesignRunMetrics } from './metrics.ts';
import { type CompiledDesign, compileDesignForEngine } from './plan.ts';

export interface DesignSimulationOptions {
  readonly seed: number;
  /** The number of simulated seconds to measure. */
  readonly seconds: number;
  /**
   * The simulated seconds before measuring starts, which let queues and pools fill. The default is a tenth of
   * `seconds`.
   */
  readonly warmUpSeconds?: number;
  readonly faults?: readonly DesignFault[];
}

/**
 * Runs a simulation to completion. The same arguments produce the same metrics on any machine.
 *
 * @throws InvalidInputError in the same cases as the constructor of `DesignSimulation`.
 * @example
 * const metrics = simulateDesign(design, { seed: 1, seconds: 60 });
 */
export function simulateDesign(design: Design, options: DesignSimulationOptions): DesignRunMetrics {
  const simulation = new DesignSimulation(compileDesignForEngine(design), options);
  simulation.advance();
  return simulation.getMetrics();
}

/** A simulation that can be paused and resumed, as in `while (!simulation.advance(100_000)) { … }`. */
export class DesignSimulation {
  /** Why the run ended early, if it did. */
  #abortReason: string | undefined;
  readonly #plan: CompiledDesign;
  readonly #options: DesignSimulationOptions;
  readonly #warmUpSeconds: number;
  readonly #engine: Engine;
  readonly #autoscalers: readonly Autoscaler[];
  #collector: DesignMetricsCollector | undefined;
  #interval = 0;

  /**
   * @param mutation A bug that a test puts into the engine, to show that a check catches it.
   * @throws InvalidInputError if a fault names an unknown component or zone, or if the run would have more than
   *   `MAX_REQUESTS_PER_RUN` requests.
   */
  constructor(plan: CompiledDesign, options: DesignSimulationOptions, mutation?: EngineMutation) {
    const { seed, seconds, warmUpSeconds = seconds / 10, faults = [] } = options;
    assertTrafficWithinLimit(plan, warmUpSeconds + seconds, faults);
    this.#plan = plan;
    this.#options = options;
    this.#warmUpSeconds = warmUpSeconds;
    const resolutionUs = Math.max(1000, (seconds * 1e6) / BACKLOG_TIME_BUCKETS);
    this.#engine = createEngine(plan, { seed, resolutionUs, mutation });
    this.#autoscalers = startControlPlane(plan, faults, this.#engine);
  }

  /** Processes at most `maxEvents` events and returns true once the run is complete. */
  advance(maxEvents = Number.POSITIVE_INFINITY): boolean {
    const { clock, visits } = this.#engine;
    const until = clock.eventCount + maxEvents;
    while (this.#interval <= SAMPLE_COUNT && this.#abortReason === undefined) {
      const end = (this.#warmUpSeconds + (this.#options.seconds * this.#interval) / SAMPLE_COUNT) * 1e6;
      const hasReachedEnd = clock.advance(end, Math.min(EVENTS_PER_OVERLOAD_CHECK, until - clock.eventCount));
      if (visits.size > MAX_OPEN_VISITS)
        this.#abortReason = describeOverload(this.#plan.design, visits, clock.now);
      else if (!hasReachedEnd) {
        if (clock.eventCount >= until) return false;
        continue;
      }
      if (this.#collector === undefined)
        this.#collector = new DesignMetricsCollector(this.#plan, this.#engine);
      else this.#collector.closeInterval();
      this.#interval++;
    }
    assertEngineInvariants(this.#plan, this.#engine);
    return true;
  }

  /** The share of the simulated time (0 to 1) that has elapsed. */
  get progress(): number {
    return this.#engine.clock.now / 1e6 / (this.#warmUpSeconds + this.#options.seconds);
  }

  /**
   * Returns the metrics collected so far.
   *
   * @throws Error if the warm-up is not over yet.
   */
  getMetrics(): DesignRunMetrics {
    const collector = this.#collector;
    if (collector === undefined) throw new Error('the run is still in its warm-up');
    return {
      seed: this.#options.seed,
      seconds: this.#options.seconds,
      warmUpSeconds: this.#warmUpSeconds,
      ...collector.getMetrics(),
      pendingScaleOuts: this.#autoscalers.flatMap(({ component, readyAtUs }) =>
        readyAtUs === 0
          ? []
          : [
              {
                component: getElementOrThrow(this.#plan.design.components, component).name,
                readyAtMs: readyAtUs / 1000,
              },
            ],
      ),
      ...(this.#abortReason !== undefined && { abortReason: this.#abortReason }),
    };
  }
}

function describeOverload({ components }: Design, visits: ComponentVisitTable, nowUs: number): string {
  const openCounts = components.map(({ kind }, c) =>
    kind === 'client'
      ? 0
      : visits.component.filter((owner, visit) => owner === c && visits.state[visit] !== VISIT_FREE).length,
  );
  const fullest = getElementOrThrow(components, openCounts.indexOf(Math.max(...openCounts))).name;
  return `The run stopped at ${formatUsAsSeconds(nowUs)} because ${formatThousands(MAX_OPEN_VISITS)} requests were in flight, most of them in ${fullest}. Requests are arriving faster than they can be served`;
}

/** The maximum number of open requests and calls, which takes about 60 MB. */
const MAX_OPEN_VISITS = 500_000;
const EVENTS_PER_OVERLOAD_CHECK = 1_000_000;
/** The number of points in each time series, which is about as many as a chart can show. */
const SAMPLE_COUNT = 100;
/**
 * A run is divided into this many time buckets, and messages that arrive in the same bucket share a backlog
 * entry.
 */
const BACKLOG_TIME_BUCKETS = 65_536;
