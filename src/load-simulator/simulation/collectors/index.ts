import type { SimulationClock } from '../engine/event-loop.ts';
import type { Engine } from '../engine/index.ts';
import type { DesignRunMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';
import { CallMetricsCollector } from './calls.ts';
import { ClientMetricsCollector } from './clients.ts';
import { ComponentMetricsCollector } from './components.ts';

/** Connects the three collectors to the counters that they read, and gives their series the same intervals. */
export class DesignMetricsCollector {
  readonly #clock: Pick<SimulationClock, 'now'>;
  readonly #clients: ClientMetricsCollector;
  readonly #components: ComponentMetricsCollector;
  readonly #calls: CallMetricsCollector;
  readonly #sampleTimesMs: number[] = [];

  /** Create the collector when the warm-up ends. */
  constructor(
    plan: CompiledDesign,
    { clock, instances, stations, work, models, attempts, store, clients }: Engine,
  ) {
    this.#clock = clock;
    this.#clients = new ClientMetricsCollector(plan, clients);
    this.#components = new ComponentMetricsCollector(plan, {
      clock,
      instances,
      counters: stations.counters,
      completedAfterTimeout: attempts.completedAfterTimeout,
      schedulers: work.schedulers,
      models,
      store,
    });
    this.#calls = new CallMetricsCollector(plan, attempts.counts);
  }

  /** Ends the current interval and appends a value to every series. */
  closeInterval(): void {
    this.#sampleTimesMs.push(Math.round(this.#clock.now) / 1000);
    this.#clients.closeInterval();
    this.#components.closeInterval();
  }

  getMetrics(): Pick<DesignRunMetrics, 'clients' | 'components' | 'calls' | 'sampleTimesMs'> {
    return {
      clients: this.#clients.getMetrics(),
      components: this.#components.getMetrics(),
      calls: this.#calls.getMetrics(),
      sampleTimesMs: this.#sampleTimesMs,
    };
  }
}
