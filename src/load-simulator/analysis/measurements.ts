/** The measurements in `design --format json`. The field names are public (see `docs/contributing/load-simulator.md`). */

import { sum } from 'es-toolkit/math';
import { type Design, getDesignComponent } from '../model/design.ts';
import type { DesignRunMetrics, LatencySummary } from '../simulation/metrics.ts';
import type { BottleneckAnalysis, ComponentFailure } from './bottleneck.ts';

/** What the first seed's run measured after its warm-up. Rates and shares without a unit range from 0 to 1. */
export interface DesignMeasurements {
  readonly run: {
    readonly seed: number;
    readonly measuredSeconds: number;
    readonly warmUpSeconds: number;
    /** Every request is simulated. These two constants remain for the scripts that read them. */
    readonly method: 'full';
    readonly sampleWeight: 1;
    /** Why the run ended early. It is absent if the run completed. */
    readonly abortReason?: string;
  };
  readonly clients: readonly RequestMeasurements[];
  readonly components: readonly ComponentMeasurements[];
  /** The component that failed first, or null if none did. */
  readonly bottleneck: BottleneckReport | null;
}

interface RequestMeasurements {
  readonly name: string;
  /** The requests that a client sent or a component received. For a component, retries count as requests. */
  readonly offeredPerSecond: number;
  /** The requests that succeeded. */
  readonly throughputPerSecond: number;
  /** The share of finished requests that failed, were rejected or timed out. It is null if none finished. */
  readonly errorRate: number | null;
  /** The response time, including waiting and downstream calls. It is null if no request succeeded. */
  readonly latencyMs: Readonly<
    Record<'mean' | 'p50' | 'p90' | 'p95' | 'p99' | 'p999' | 'max', number>
  > | null;
}

interface ComponentMeasurements extends RequestMeasurements {
  /** The id of the component's kind, such as `database`. */
  readonly type: string;
  /** The mean utilization of the instances or, where keys or partitions pick them, of the busiest one. */
  readonly utilization: number;
  /** The number of requests waiting at all instances together, as a time average and at its peak. */
  readonly queueLength: { readonly mean: number; readonly max: number };
  /** The share of arriving requests that had to wait. It is null if none arrived. */
  readonly waitedShare: number | null;
  /** Only caches and CDNs have a hit rate. */
  readonly hitRate?: number;
  /** For a queue or stream, the messages left at the end of the run and the greatest age that a message reached. */
  readonly backlog?: { readonly messages: number; readonly maxAgeMs: number };
}

interface BottleneckReport {
  readonly name: string;
  readonly cause: ComponentFailure['cause'];
  /** When the failure began, measured from the start of the warm-up. */
  readonly onsetSeconds: number;
  /** The callers that failed as a consequence. */
  readonly affected: readonly string[];
}

const divideOrNull = (count: number, total: number): number | null => (total === 0 ? null : count / total);

const summarizeLatency = ({ mean, p50, p90, p99, p999, max, quantile }: LatencySummary, count: number) =>
  count === 0 ? null : { mean, p50, p90, p95: quantile(0.95), p99, p999, max };

export function buildDesignMeasurements(
  design: Design,
  { seed, seconds, warmUpSeconds, abortReason, clients, components }: DesignRunMetrics,
  analysis: BottleneckAnalysis | undefined,
): DesignMeasurements {
  return {
    run: {
      seed,
      measuredSeconds: seconds,
      warmUpSeconds,
      method: 'full',
      sampleWeight: 1,
      ...(abortReason !== undefined && { abortReason }),
    },
    clients: clients.map(({ name, sent, succeeded, latency, series }) => ({
      name,
      offeredPerSecond: sum(series.sent) / seconds,
      throughputPerSecond: succeeded / seconds,
      errorRate: divideOrNull(sent - succeeded, sent),
      latencyMs: summarizeLatency(latency, succeeded),
    })),
    components: components.map(
      ({
        name,
        requestCount,
        completed,
        refused,
        throttled,
        errors,
        latency,
        utilization,
        waiting,
        waitedCount,
        hitRate,
        messages,
      }) => ({
        name,
        type: getDesignComponent(design, name).kind,
        offeredPerSecond: requestCount / seconds,
        throughputPerSecond: completed / seconds,
        errorRate: divideOrNull(refused + throttled + errors, completed + refused + throttled + errors),
        latencyMs: summarizeLatency(latency, completed),
        utilization,
        queueLength: waiting,
        waitedShare: divideOrNull(waitedCount, requestCount),
        ...(hitRate !== undefined && { hitRate }),
        ...(messages && { backlog: { messages: messages.remaining, maxAgeMs: messages.maxAgeMs } }),
      }),
    ),
    bottleneck:
      analysis === undefined
        ? null
        : {
            name: analysis.bottleneck.name,
            cause: analysis.bottleneck.cause,
            onsetSeconds: analysis.bottleneck.atMs / 1000,
            affected: analysis.affected.map(({ name }) => name),
          },
  };
}
