import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import { collectInvocationMetrics, invocationMetrics } from '../invocations.ts';
import type { AsyncInvocationStates } from './roles.ts';

export const asyncInvocationMetrics = {
  ...invocationMetrics,
  events_done: {
    title: 'successful events',
    unit: 'events',
    description: 'events that eventually succeeded',
  },
  events_dead: {
    title: 'events dead-lettered',
    unit: 'events',
    description: 'events in the dead-letter queue',
  },
  events_lost: {
    title: 'events lost',
    unit: 'events',
    description: 'events discarded without a dead-letter queue to receive them',
  },
  events_waiting: { unit: 'events', description: 'events still waiting to be invoked' },
  runs: { unit: 'invocations', description: 'total invocations, including retries' },
} satisfies MetricDefinitions;

export const createAsyncLambdaMetricsCollector = () =>
  ({
    end(world) {
      const events = world.getState('queue')?.events ?? [];
      const count = (outcome: string) => events.filter((e) => e.outcome === outcome).length;
      return {
        ...collectInvocationMetrics(world),
        events_done: count('done'),
        events_dead: count('dead'),
        events_lost: count('lost'),
        events_waiting: count('waiting'),
        runs: sumBy(events, (e) => e.attempts),
      };
    },
  }) satisfies MetricsCollector<AsyncInvocationStates>;

export type AsyncInvocationMetrics = RunMetrics<
  typeof asyncInvocationMetrics,
  typeof createAsyncLambdaMetricsCollector
>;
