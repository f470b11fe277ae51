import type {
  MetricDefinition,
  MetricDefinitions,
  OperationValue,
  TraceEvent,
  TraceEventOfKind,
} from '@quorum/sim';
import { computeMean, PendingOperationTracker } from '@quorum/sim';

/** The latencies that applications see in every DynamoDB replication scenario. */

export const appLatencyMetrics = {
  write_ms: {
    title: 'mean write latency',
    unit: 'ms',
    description: 'mean latency of acknowledged writes',
  },
  strong_read_ms: {
    title: 'mean strong read latency',
    unit: 'ms',
    description: 'mean latency of strongly consistent reads',
  },
  eventual_read_ms: {
    title: 'mean eventual read latency',
    unit: 'ms',
    description: 'mean latency of eventually consistent reads',
  },
} satisfies MetricDefinitions;

export const unsuccessfulOperationMetrics = {
  failed: { unit: 'operations', description: 'operations that definitely failed' },
  unknown: { unit: 'operations', description: 'operations whose outcome is unknown' },
} satisfies MetricDefinitions;

export const staleReadMetrics = {
  stale_strong_reads: {
    unit: 'reads',
    description: 'strongly consistent reads that returned a value overwritten before the read began',
  },
  staleness_ms: {
    title: 'maximum staleness',
    unit: 'ms',
    description: 'longest time between an acknowledged write and the start of a read that missed it',
  },
} satisfies MetricDefinitions;

export const conflictCountMetric: MetricDefinition = {
  title: 'conflicts',
  unit: 'operations',
  description: 'transactions or writes rejected because of a concurrent one',
};

type LatencyMetricName = keyof typeof appLatencyMetrics;

const LATENCY_METRIC_BY_OPERATION: Readonly<Record<string, LatencyMetricName>> = {
  put: 'write_ms',
  transfer: 'write_ms',
  read: 'eventual_read_ms',
  query: 'eventual_read_ms',
};

/** Counts operations by outcome and measures the latency of the successful ones. */
export class AppOperationStats {
  readonly #calls = new PendingOperationTracker();
  readonly #durationsMs = new Map<LatencyMetricName, number[]>();
  readonly #counts = { failed: 0, unknown: 0 };

  /** Returns the operation that this event completes successfully, if any. */
  observe(
    event: TraceEvent,
  ): { call: TraceEventOfKind<'invoke'>; end: TraceEventOfKind<'return'> } | undefined {
    const call = this.#calls.track(event);
    if (!call || event.kind !== 'return') return undefined;
    if (event.outcome !== 'ok') {
      this.#counts[event.outcome === 'fail' ? 'failed' : 'unknown']++;
      return undefined;
    }
    const metricName = LATENCY_METRIC_BY_OPERATION[call.f] ?? 'strong_read_ms';
    this.#durationsMs.set(metricName, [
      ...(this.#durationsMs.get(metricName) ?? []),
      (event.at - call.at) / 1000,
    ]);
    return { call, end: event };
  }

  getMetrics() {
    const means: Partial<Record<LatencyMetricName, number>> = {};
    for (const [metricName, list] of this.#durationsMs) means[metricName] = computeMean(list);
    return { ...this.#counts, ...means };
  }
}

interface TrackedPutOperation {
  readonly value: OperationValue;
  readonly startedAtUs: number;
  readonly endedAtUs: number;
}

/** Detects reads that miss a write that was acknowledged before they started. */
export class StaleReadTracker {
  readonly #puts = new Map<string, TrackedPutOperation[]>();
  #maxStalenessMs = 0;

  /** Records a successful operation and returns whether it read a value that had already been overwritten. */
  observeAndCheckStale({
    call,
    end,
  }: {
    call: TraceEventOfKind<'invoke'>;
    end: TraceEventOfKind<'return'>;
  }): boolean {
    const known = this.#puts.get(call.key) ?? [];
    if (call.f === 'put') {
      this.#puts.set(call.key, [...known, { value: call.value, startedAtUs: call.at, endedAtUs: end.at }]);
      return false;
    }
    const sourcePut = known.find((put) => put.value === end.value);
    const since = sourcePut ? sourcePut.endedAtUs : end.value === null ? 0 : undefined;
    if (since === undefined) return false;
    const missedPuts = known.filter(
      (put) => put !== sourcePut && put.startedAtUs >= since && put.endedAtUs < call.at,
    );
    if (missedPuts.length === 0) return false;
    this.#maxStalenessMs = Math.max(
      this.#maxStalenessMs,
      (call.at - Math.min(...missedPuts.map((put) => put.endedAtUs))) / 1000,
    );
    return true;
  }

  getMetrics() {
    return this.#maxStalenessMs > 0 ? { staleness_ms: this.#maxStalenessMs } : {};
  }
}

/** Measures how many milliseconds a change takes to reach all of its destinations. */
export class ReplicationLagTracker {
  readonly #inFlight = new Map<string, { readonly at: number; readonly remainingNodes: Set<string> }>();
  readonly #durationsMs: number[] = [];

  /** Starts timing a change that must reach the given nodes. */
  recordSent(change: string, at: number, to: readonly string[]): void {
    this.#inFlight.set(change, { at, remainingNodes: new Set(to) });
  }

  recordArrival(change: string, node: string, at: number): void {
    const pending = this.#inFlight.get(change);
    if (!pending?.remainingNodes.delete(node) || pending.remainingNodes.size > 0) return;
    this.#durationsMs.push((at - pending.at) / 1000);
    this.#inFlight.delete(change);
  }

  /** Returns undefined if no change has reached all of its destinations. */
  getLag(): { meanMs: number; maxMs: number } | undefined {
    if (this.#durationsMs.length === 0) return undefined;
    return { meanMs: computeMean(this.#durationsMs), maxMs: Math.max(...this.#durationsMs) };
  }
}
