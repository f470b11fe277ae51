import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import {
  AppOperationStats,
  appLatencyMetrics,
  ReplicationLagTracker,
  unsuccessfulOperationMetrics,
} from '../metrics.ts';
import { createStaleQueryMonitor } from './properties.ts';
import type { GsiStates } from './roles.ts';

export const gsiMetrics = {
  ...appLatencyMetrics,
  stale_queries: {
    title: 'stale index queries',
    unit: 'queries',
    description: 'index queries that missed an item or returned an outdated one',
  },
  index_lag_ms: { unit: 'ms', description: 'mean time for a table write to reach the index' },
  index_lag_max_ms: {
    title: 'maximum index lag',
    unit: 'ms',
    description: 'maximum time for a table write to reach the index',
  },
  ...unsuccessfulOperationMetrics,
} satisfies MetricDefinitions;

export function createGsiMetricsCollector() {
  const operationStats = new AppOperationStats();
  let staleQueries = 0;
  const queries = createStaleQueryMonitor(() => staleQueries++);
  const lags = new ReplicationLagTracker();
  /** The latest version of each item in the base table. */
  const latestVersions = new Map<string, number>();
  return {
    eventKinds: ['invoke', 'return'],
    changed({ role, node, after }, { now }) {
      if (role === 'base' && after)
        for (const [id, { version }] of Object.entries(after.items)) {
          if (version <= (latestVersions.get(id) ?? 0)) continue;
          latestVersions.set(id, version);
          lags.recordSent(`${id} ${version}`, now, ['index']);
        }
      else if (role === 'gsi' && after)
        for (const [id, { version }] of Object.entries(after.items))
          for (let v = 1; v <= version; v++) lags.recordArrival(`${id} ${v}`, node, now);
      return undefined;
    },
    event(event, world) {
      queries.event?.(event, world);
      operationStats.observe(event);
      return undefined;
    },
    end() {
      const lag = lags.getLag();
      return {
        ...operationStats.getMetrics(),
        stale_queries: staleQueries,
        ...(lag && { index_lag_ms: lag.meanMs, index_lag_max_ms: lag.maxMs }),
      };
    },
  } satisfies MetricsCollector<GsiStates>;
}

export type GsiMetrics = RunMetrics<typeof gsiMetrics, typeof createGsiMetricsCollector>;
