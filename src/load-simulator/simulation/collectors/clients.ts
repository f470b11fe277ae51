// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import {
  OUTCOME_ARRAY_STRIDE,
  OUTCOME_CACHE_MISS,
  OUTCOME_ERROR,
  OUTCOME_OK,
  OUTCOME_REFUSED,
  OUTCOME_REJECTED_BY_GUARD,
  OUTCOME_THROTTLED,
  OUTCOME_TIMED_OUT,
} from '../../model/mechanisms/outcomes.ts';
import type { Clients } from '../engine/clients.ts';
import type { DesignClientMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';

/** Turns the clients' counters and latencies into metrics. */
export class ClientMetricsCollector {
  readonly #plan: CompiledDesign;
  readonly #clients: Clients;
  readonly #series: readonly { sent: number[]; succeeded: number[]; p50: number[]; p99: number[] }[];
  /** Each client's counts at the start of the current interval. */
  readonly #lastCounts: { readonly sent: number; readonly succeeded: number }[];

  /** Create the collector when the warm-up ends. */
  constructor(plan: CompiledDesign, clients: Clients) {
    this.#plan = plan;
    this.#clients = clients;
    this.#series = clients.components.map(() => ({ sent: [], succeeded: [], p50: [], p99: [] }));
    this.#lastCounts = clients.components.map((_, client) => this.#readCounts(client));
    clients.startMeasuring();
  }

  #readCounts(client: number): { sent: number; succeeded: number } {
    const { sent, outcomes } = this.#clients;
    const first = client * OUTCOME_ARRAY_STRIDE;
    return {
      sent: sent[client]!,
      succeeded: outcomes[first + OUTCOME_OK]! + outcomes[first + OUTCOME_CACHE_MISS]!,
    };
  }

  /** Ends the current interval and appends a value to every series. */
  closeInterval(): void {
    const { intervalLatencies } = this.#clients;
    for (const [client, series] of this.#series.entries()) {
      const counts = this.#readCounts(client);
      series.sent.push(counts.sent - this.#lastCounts[client]!.sent);
      series.succeeded.push(counts.succeeded - this.#lastCounts[client]!.succeeded);
      this.#lastCounts[client] = counts;
      const { p50, p99 } = intervalLatencies.summarize(client);
      series.p50.push(p50);
      series.p99.push(p99);
      intervalLatencies.clear(client);
    }
  }

  getMetrics(): DesignClientMetrics[] {
    const { components, measuredOutcomes, latencies, requestClasses } = this.#clients;
    return components.map((component, client) => {
      const counts = measuredOutcomes.subarray(
        client * OUTCOME_ARRAY_STRIDE,
        (client + 1) * OUTCOME_ARRAY_STRIDE,
      );
      return {
        name: this.#plan.design.components[component]!.name,
        sent: counts.reduce((sum, n) => sum + n, 0),
        succeeded: counts[OUTCOME_OK]! + counts[OUTCOME_CACHE_MISS]!,
        failed: {
          error: counts[OUTCOME_ERROR]! + counts[OUTCOME_REJECTED_BY_GUARD]!,
          refused: counts[OUTCOME_REFUSED]!,
          throttled: counts[OUTCOME_THROTTLED]!,
          timedOut: counts[OUTCOME_TIMED_OUT]!,
        },
        latency: latencies.summarize(client),
        ...requestClasses[client]?.getMetrics(),
        series: this.#series[client]!,
      };
    });
  }
}
