import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import {
  AppOperationStats,
  appLatencyMetrics,
  conflictCountMetric,
  unsuccessfulOperationMetrics,
} from '../metrics.ts';
import { matchEvent } from './event-data.ts';
import { ACCOUNT_IDS, type DynamoDbTransactionParams } from './params.ts';

export const transactionMetrics = {
  ...appLatencyMetrics,
  committed: {
    title: 'transactions committed',
    unit: 'transactions',
    description: 'transactions that committed',
  },
  conflicts: conflictCountMetric,
  sums_wrong: { unit: 'reads', description: 'multi-item reads that returned an inconsistent total' },
  ...unsuccessfulOperationMetrics,
} satisfies MetricDefinitions;

export function createTransactionMetricsCollector({ opening }: DynamoDbTransactionParams) {
  const operationStats = new AppOperationStats();
  const counts = { committed: 0, conflicts: 0, sums_wrong: 0 };
  return {
    eventKinds: ['invoke', 'return', 'note'],
    event(event) {
      if (matchEvent(event, 'cancel')?.why === 'conflict') counts.conflicts++;
      const operation = operationStats.observe(event);
      if (operation?.call.f === 'transfer') counts.committed++;
      else if (operation && operation.end.value !== opening * ACCOUNT_IDS.length) counts.sums_wrong++;
      return undefined;
    },
    end: () => ({ ...operationStats.getMetrics(), ...counts }),
  } satisfies MetricsCollector;
}

export type TransactionMetrics = RunMetrics<
  typeof transactionMetrics,
  typeof createTransactionMetricsCollector
>;
