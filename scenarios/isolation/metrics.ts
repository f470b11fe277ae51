import type { MetricsCollector, RunMetrics } from '@quorum/sim';
import { MetricCounters, type MetricDefinitions } from '@quorum/sim';
import type { Database } from './database.ts';
import { findAnomalies } from './history.ts';
import { matchEvent } from './protocol.ts';
import type { IsolationStates } from './roles.ts';

/** Maps the checker's name for each anomaly to the metric that reports it. */
export const ANOMALY_METRICS = {
  'dirty write': 'dirty_write',
  'dirty read': 'dirty_read',
  'lost update': 'lost_update',
  'non-repeatable read': 'non_repeatable_read',
  'phantom read': 'phantom_read',
  'read skew': 'read_skew',
  'write skew': 'write_skew',
  'read-only transaction anomaly': 'read_only_anomaly',
} as const;

const defineAnomalyMetric = (name: keyof typeof ANOMALY_METRICS) => ({
  unit: 'anomalies',
  description: `1 if the checker found a ${name}`,
});

export const metrics = {
  commits: { title: 'commits', unit: 'transactions', description: 'transactions that committed' },
  aborts: { title: 'aborts', unit: 'transactions', description: 'transactions that the database aborted' },
  failed_clients: { unit: 'clients', description: 'clients that were aborted and never committed' },
  lock_waits: { title: 'lock waits', unit: 'waits', description: 'times that a statement waited for a row' },
  dirty_write: defineAnomalyMetric('dirty write'),
  dirty_read: defineAnomalyMetric('dirty read'),
  lost_update: defineAnomalyMetric('lost update'),
  non_repeatable_read: defineAnomalyMetric('non-repeatable read'),
  phantom_read: defineAnomalyMetric('phantom read'),
  read_skew: defineAnomalyMetric('read skew'),
  write_skew: defineAnomalyMetric('write skew'),
  read_only_anomaly: defineAnomalyMetric('read-only transaction anomaly'),
} satisfies MetricDefinitions;

export function createMetricsCollector() {
  let db: Database | undefined;
  const abortedClients: string[] = [];
  return {
    changed({ role, after }) {
      if (role === 'database' && after) db = after.db;
      return undefined;
    },
    eventKinds: ['send', 'note'],
    event(event) {
      const finished = matchEvent(event, 'result');
      if (finished?.result.error) abortedClients.push(finished.client);
      return undefined;
    },
    end() {
      const foundNames = new Set<string | undefined>(db && findAnomalies(db).map(({ name }) => name));
      const anomalies = new MetricCounters<(typeof ANOMALY_METRICS)[keyof typeof ANOMALY_METRICS]>();
      for (const [name, metric] of Object.entries(ANOMALY_METRICS))
        if (foundNames.has(name)) anomalies.add(metric);
      const hasCommitted = (client: string) =>
        db?.transactions.some((one) => one.client === client && one.status === 'committed');
      return {
        commits: db?.commitCount ?? 0,
        aborts: abortedClients.length,
        failed_clients: new Set(abortedClients.filter((client) => !hasCommitted(client))).size,
        lock_waits: db?.waitCount ?? 0,
        ...anomalies.counts,
      };
    },
  } satisfies MetricsCollector<IsolationStates>;
}

export type IsolationMetrics = RunMetrics<typeof metrics, typeof createMetricsCollector>;
