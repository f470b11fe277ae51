import type { MetricDefinition, MetricsCollector } from '@quorum/sim';
import type { Database } from './database.ts';
import { findAnomalies } from './history.ts';
import { matchEvent } from './protocol.ts';
import type { IsolationStates } from './roles.ts';

/** Maps the checker's name for each anomaly to the metric that reports it. */
export const ANOMALY_METRICS: Readonly<Record<string, string>> = {
  'dirty write': 'dirty_write',
  'dirty read': 'dirty_read',
  'lost update': 'lost_update',
  'non-repeatable read': 'non_repeatable_read',
  'phantom read': 'phantom_read',
  'read skew': 'read_skew',
  'write skew': 'write_skew',
  'read-only transaction anomaly': 'read_only_anomaly',
};

export const metrics: Readonly<Record<string, MetricDefinition>> = {
  commits: { title: 'commits', unit: 'transactions', description: 'transactions that committed' },
  aborts: { title: 'aborts', unit: 'transactions', description: 'transactions that the database aborted' },
  failed_clients: { unit: 'clients', description: 'clients that were aborted and never committed' },
  lock_waits: { title: 'lock waits', unit: 'waits', description: 'times that a statement waited for a row' },
  ...Object.fromEntries(
    Object.entries(ANOMALY_METRICS).map(([name, metric]) => [
      metric,
      { unit: 'anomalies', description: `1 if the checker found a ${name}` },
    ]),
  ),
};

export function createMetricsCollector(): MetricsCollector<IsolationStates> {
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
      const found = (db ? findAnomalies(db) : []).flatMap(({ name = '' }) => ANOMALY_METRICS[name] ?? []);
      const hasCommitted = (client: string) =>
        db?.transactions.some((one) => one.client === client && one.status === 'committed');
      return {
        commits: db?.commitCount ?? 0,
        aborts: abortedClients.length,
        failed_clients: new Set(abortedClients.filter((client) => !hasCommitted(client))).size,
        lock_waits: db?.waitCount ?? 0,
        ...Object.fromEntries(found.map((metric) => [metric, 1])),
      };
    },
  };
}
