import type { MetricDefinitions, RunMetrics } from '@quorum/sim';
import type { createMetricsCollector } from './properties.ts';

export const metrics = {
  orders_done: {
    title: 'orders completed',
    unit: 'orders',
    description: 'orders reported to the customer as completed',
  },
  orders_undone: {
    title: 'orders compensated',
    unit: 'orders',
    description: 'orders that were fully compensated',
  },
  orders_stuck: {
    title: 'orders stuck',
    unit: 'orders',
    description: 'orders escalated to an operator',
  },
  misled: { unit: 'orders', description: 'orders rejected because of a reservation that was later released' },
  effects: { unit: 'steps', description: 'steps that took effect' },
  compensations: { unit: 'steps', description: 'compensations that took effect' },
  left_standing: {
    unit: 'steps',
    description: 'uncompensated steps of incomplete orders at the end of the run',
  },
  blocked: { unit: 'steps', description: 'steps compensated before they ran' },
  repeats_absorbed: {
    title: 'duplicate requests ignored',
    unit: 'requests',
    description: 'duplicate requests that received the stored response',
  },
  answer_ms: {
    title: 'mean order latency',
    unit: 'ms',
    description: 'mean time from placing an order to receiving its result',
  },
  undo_ms: {
    title: 'time to compensate',
    unit: 'ms',
    description: 'time from the first failed step until an order is fully compensated',
  },
} satisfies MetricDefinitions;

export type SagaMetrics = RunMetrics<typeof metrics, typeof createMetricsCollector>;
