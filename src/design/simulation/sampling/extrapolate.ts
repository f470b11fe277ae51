import type { DesignComponentMetrics, DesignRunMetrics } from '../metrics.ts';

type NumericKey<T> = { [K in keyof T]-?: T[K] extends number ? K : never }[keyof T];

/** Usage that follows from the estimated load, so it already describes the full traffic. */
const UNSAMPLED_USAGE = new Set(['instances', 'GB-seconds']);

/** Scales the counts of a sampled run up to the full traffic. Times, shares and queue lengths already are. */
export function extrapolateMetrics(run: DesignRunMetrics, weight: number): DesignRunMetrics {
  const scale = <T extends object>(counts: T, ...keys: NumericKey<T>[]): T => ({
    ...counts,
    ...Object.fromEntries(keys.map((key) => [key, Number(counts[key]) * weight])),
  });
  const scaleSeries = (counts: readonly number[]) => counts.map((count) => count * weight);
  const scaleUsage = (used: DesignComponentMetrics['used']) =>
    scale(used, ...Object.keys(used).filter((resource) => !UNSAMPLED_USAGE.has(resource)));
  return {
    ...run,
    clients: run.clients.map(({ reads, writes, series, ...client }) => ({
      ...scale(client, 'sent', 'answered'),
      failed: scale(client.failed, 'error', 'refused', 'throttled', 'gaveUp'),
      ...(reads && { reads: scale(reads, 'sent', 'answered') }),
      ...(writes && { writes: scale(writes, 'sent', 'answered') }),
      series: { ...series, sent: scaleSeries(series.sent), answered: scaleSeries(series.answered) },
    })),
    components: run.components.map(({ replicas, messages, series, ...component }) => ({
      ...scale(component, 'visits', 'waited', 'done', 'refused', 'throttled', 'errors', 'wasted'),
      ...(replicas && { replicas: scale(replicas, 'reads', 'stale') }),
      ...(messages && {
        messages: {
          ...scale(messages, 'lost', 'dead', 'left'),
          consumerLag: messages.consumerLag.map((lag) => scale(lag, 'backlog')),
        },
      }),
      series: { ...series, failed: scaleSeries(series.failed), used: series.used.map(scaleUsage) },
      used: scaleUsage(component.used),
    })),
    calls: run.calls.map((call) =>
      scale(call, 'firstAttempts', 'retries', 'hedges', 'ok', 'timedOut', 'failed', 'rejected', 'duplicates'),
    ),
    writes: {
      ...scale(run.writes, 'tracked'),
      losses: run.writes.losses.map((loss) => scale(loss, 'count')),
    },
  };
}
