// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import { DesignCallCounters } from '../engine/call-attempts.ts';
import type { DesignCallMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';

/** Reports how much the calls' counters have grown since the warm-up. */
export class CallMetricsCollector {
  readonly #plan: CompiledDesign;
  readonly #counts: DesignCallCounters;
  readonly #warmUpCounts: DesignCallCounters;

  /** Create the collector when the warm-up ends. */
  constructor(plan: CompiledDesign, counts: DesignCallCounters) {
    this.#plan = plan;
    this.#counts = counts;
    this.#warmUpCounts = new DesignCallCounters((name) => counts[name].slice());
  }

  /** Returns one entry per call, in the design's order. */
  getMetrics(): DesignCallMetrics[] {
    const rows = this.#plan.calls.map(({ call, indexInDesign }, callIndex) => {
      const getDelta = (name: keyof DesignCallCounters) =>
        this.#counts[name][callIndex]! - this.#warmUpCounts[name][callIndex]!;
      return {
        indexInDesign,
        row: {
          from: call.from,
          to: call.to,
          firstAttempts: getDelta('firstAttempts'),
          retries: getDelta('retries'),
          hedges: getDelta('hedges'),
          succeeded: getDelta('succeeded'),
          timedOut: getDelta('timedOut'),
          failed: getDelta('failed'),
          rejected: getDelta('rejected'),
          duplicates: getDelta('duplicates'),
        },
      };
    });
    return rows.sort((a, b) => a.indexInDesign - b.indexInDesign).map(({ row }) => row);
  }
}
