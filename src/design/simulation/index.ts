/**
 * Simulates a design as discrete events, following every request through every component.
 *
 * Read in this order:
 * 1. `station.ts` defines how a component kind describes its behavior.
 * 2. The engine is a stack of layers. `stations.ts` handles slots, waiting and work, `call-attempts.ts` timeouts and
 *   retries,
 *    `call-sequence.ts` the order of calls, `queues.ts` and `streams.ts` messages, and `kernel.ts` clients and the
 *    event loop.
 * 3. `visits.ts`, `event-queue.ts`, `timeout-rings.ts` and `latencies.ts` hold the flat arrays that make it
 *   fast.
 * 4. `fleet.ts` and `fault-injector.ts` handle failures, with `routing.ts` for health checks,
 *    `autoscaler.ts` for scaling, `write-ledger.ts` for data loss and `recovery.ts` for the length of an outage.
 * 5. `key-routers.ts` and `cluster-routers.ts` pick a data store's instances, and `work-scheduler.ts` makes
 *   requests wait for CPU cores and row locks.
 * 6. `invariants.ts` checks every run, and `metrics-collector.ts` produces its metrics.
 * 7. `sampling/` simulates only a share of the requests when there are too many.
 */

import { formatThousands, formatUsAsSeconds, getElementOrThrow } from '@quorum/util';
import type { Design, DesignFault } from '../model/design.ts';
import { VISIT_FREE } from '../model/mechanisms/visits.ts';
import { DesignFaultInjector } from './fault-injector.ts';
import { InstanceFleet } from './fleet.ts';
import { assertEngineInvariants } from './invariants.ts';
import { DesignEngineKernel } from './kernel.ts';
import type { DesignRunMetrics } from './metrics.ts';
import { DesignMetricsCollector } from './metrics-collector.ts';
import { type CompiledDesign, compileDesignForEngine } from './plan.ts';
import { scheduleRandomFailures } from './random-failures.ts';
import { estimateFailoverMs, RecoveryMonitor } from './recovery.ts';
import { chooseSampleWeight, extrapolateMetrics, sampleDesign } from './sampling/index.ts';
import { SampledKernel } from './sampling/sampled-kernel.ts';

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
  /**
   * One of the faults. If it is set, the warm-up lasts until the system has recovered from it or clearly will
   * not, so that the metrics describe the time afterward.
   */
  readonly awaitsRecoveryFrom?: DesignFault;
  /** The number of requests that each simulated one stands for. By default, it depends on the load. */
  readonly sampleWeight?: number;
  /** A run that would have more requests than this is sampled, even if its rate is low. */
  readonly maxRequests?: number;
}

/**
 * Runs a simulation to completion. The same arguments produce the same metrics on any machine.
 *
 * @example
 * const metrics = simulateDesign(design, { seed: 1, seconds: 60 });
 */
export function simulateDesign(design: Design, options: DesignSimulationOptions): DesignRunMetrics {
  const simulation = startDesignSimulation(design, options);
  simulation.advance();
  return simulation.getMetrics();
}

/**
 * Starts a simulation that the caller advances in slices, to report progress or enforce a time limit.
 *
 * @throws InvalidInputError if a fault names an unknown component or zone.
 */
export const startDesignSimulation = (design: Design, options: DesignSimulationOptions): DesignSimulation =>
  new DesignSimulation(compileDesignForEngine(design), options);

/** A simulation that can be paused and resumed, as in `while (!simulation.advance(100_000)) { … }`. */
export class DesignSimulation {
  /** Why the run ended early, if it did. */
  #abortReason: string | undefined;
  readonly #kernel: DesignEngineKernel;
  readonly #options: DesignSimulationOptions;
  #warmUpSeconds: number;
  readonly #fleet: InstanceFleet;
  readonly #recovery: RecoveryMonitor | undefined;
  #collector: DesignMetricsCollector | undefined;
  #interval = 0;

  /** Tests pass a mutant as `KernelClass` to show that the invariant checks catch it. */
  constructor(
    simulationPlan: CompiledDesign,
    options: DesignSimulationOptions,
    KernelClass: typeof DesignEngineKernel = DesignEngineKernel,
  ) {
    this.#options = options;
    this.#warmUpSeconds = options.warmUpSeconds ?? options.seconds / 10;
    const failoverMs = options.awaitsRecoveryFrom
      ? estimateFailoverMs(simulationPlan, options.awaitsRecoveryFrom.effect)
      : 0;
    const totalSeconds = this.#warmUpSeconds + failoverMs / 1000 + options.seconds;
    const weight =
      options.sampleWeight ??
      chooseSampleWeight(simulationPlan, totalSeconds, options.faults ?? [], options.maxRequests);
    this.#kernel = new (weight > 1 ? SampledKernel : KernelClass)(
      weight > 1 ? sampleDesign(simulationPlan, weight) : simulationPlan,
      options.seed,
      Math.max(1000, (options.seconds * 1e6) / BACKLOG_TIME_BUCKETS),
    );
    this.#fleet = new InstanceFleet(this.#kernel);
    new DesignFaultInjector(this.#kernel, this.#fleet, options.faults ?? []);
    scheduleRandomFailures(this.#kernel, this.#fleet, options.seed);
    if (options.awaitsRecoveryFrom !== undefined) {
      this.#recovery = new RecoveryMonitor(this.#kernel, this.#fleet, options.awaitsRecoveryFrom);
      this.#warmUpSeconds = this.#recovery.firstCheckUs / 1e6;
    }
  }

  /** Processes at most `maxEvents` events and returns true once the run is complete. */
  advance(maxEvents = Number.POSITIVE_INFINITY): boolean {
    const kernel = this.#kernel;
    const until = kernel.eventCount + maxEvents;
    while (this.#interval <= SAMPLE_COUNT && this.#abortReason === undefined) {
      const end = (this.#warmUpSeconds + (this.#options.seconds * this.#interval) / SAMPLE_COUNT) * 1e6;
      const hasReachedEnd = kernel.advance(
        end,
        Math.min(EVENTS_PER_OVERLOAD_CHECK, until - kernel.eventCount),
      );
      if (kernel.visits.size > MAX_OPEN_VISITS) this.#abortReason = describeOverload(kernel);
      else if (!hasReachedEnd) {
        if (kernel.eventCount >= until) return false;
        continue;
      }
      const nextCheckUs =
        this.#collector === undefined && this.#abortReason === undefined
          ? this.#recovery?.check()
          : undefined;
      if (nextCheckUs !== undefined) {
        this.#warmUpSeconds = nextCheckUs / 1e6;
        continue;
      }
      if (this.#collector === undefined) this.#collector = new DesignMetricsCollector(kernel);
      else this.#collector.closeInterval();
      this.#interval++;
    }
    assertEngineInvariants(kernel);
    return true;
  }

  /** The share of the simulated time (0 to 1) that has elapsed. */
  get progress(): number {
    return this.#kernel.now / 1e6 / (this.#warmUpSeconds + this.#options.seconds);
  }

  /**
   * Returns the metrics collected so far.
   *
   * @throws Error if the warm-up is not over yet.
   */
  getMetrics(): DesignRunMetrics {
    const collector = this.#collector;
    if (collector === undefined) throw new Error('the run is still in its warm-up');
    const metrics: DesignRunMetrics = {
      seed: this.#options.seed,
      seconds: this.#options.seconds,
      warmUpSeconds: this.#warmUpSeconds,
      clients: collector.getClientMetrics(),
      components: collector.getComponentMetrics(),
      calls: collector.getCallMetrics(),
      sampleTimesMs: collector.sampleTimesMs,
      writes: this.#kernel.writes.getMetrics(),
      pendingScaleOuts: this.#fleet.autoscalers.flatMap(({ component, readyAtUs }) =>
        readyAtUs === 0
          ? []
          : [
              {
                component: getElementOrThrow(this.#kernel.plan.design.components, component).name,
                readyAtMs: readyAtUs / 1000,
              },
            ],
      ),
      ...(this.#recovery && { recovery: this.#recovery.getMetrics() }),
      ...(this.#abortReason !== undefined && { abortReason: this.#abortReason }),
    };
    if (!(this.#kernel instanceof SampledKernel)) return metrics;
    const sampling = this.#kernel.getSamplingMetrics();
    return { ...extrapolateMetrics(metrics, sampling.weight), sampling };
  }
}

function describeOverload(kernel: DesignEngineKernel): string {
  const { components } = kernel.plan.design;
  const { visits } = kernel;
  const openCounts = components.map(({ kind }, c) =>
    kind === 'client'
      ? 0
      : visits.component.filter((owner, visit) => owner === c && visits.state[visit] !== VISIT_FREE).length,
  );
  const fullest = getElementOrThrow(components, openCounts.indexOf(Math.max(...openCounts))).name;
  return `The run stopped at ${formatUsAsSeconds(kernel.now)} because ${formatThousands(MAX_OPEN_VISITS * kernel.plan.sampleWeight)} requests were in flight, most of them in ${fullest}. Requests are arriving faster than they can be served`;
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
