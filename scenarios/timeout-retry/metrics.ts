import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import type { TimeoutRetryParams } from './params.ts';
import { getRetryLoadModel } from './properties.ts';
import type { TimeoutRetryStates } from './roles.ts';

export const timeoutRetryMetrics = {
  calls: { title: 'total attempts', unit: 'calls', description: 'total attempts, including retries' },
  completion_ms: {
    title: 'completion time',
    unit: 'ms',
    description: 'time until the last request or client finished',
  },
  amplification: {
    title: 'retry amplification',
    unit: 'calls per request',
    description: 'mean number of attempts per request',
  },
  answered_share: {
    title: 'success rate',
    unit: 'share',
    description: 'fraction of requests that succeeded before the caller timed out',
  },
  failed_share: { unit: 'share', description: 'fraction of requests that failed on every attempt' },
  wasted_share: {
    title: 'wasted work',
    unit: 'share',
    description: 'fraction of attempts that were processed after the caller had timed out',
  },
  latency_p99_ms: {
    title: 'p99 latency',
    unit: 'ms',
    description: 'p99 latency of successful requests, including retries (accurate to 1%)',
  },
  recovered_ms: {
    title: 'time to recover',
    unit: 'ms',
    description: 'time from the end of the slowdown until requests succeed in time again',
  },
} satisfies MetricDefinitions;

export function createMetricsCollector(params: TimeoutRetryParams) {
  let lastDoneAt: number | undefined;
  /** A client that is down at the end is counted as it was when it crashed. */
  const statesAtCrash = new Map<string, TimeoutRetryStates['client'] | undefined>();
  return {
    end(world) {
      if (params.workload === 'contended') {
        const clients = world.actors
          .filter((a) => a.role === 'client')
          .flatMap((a) => world.getState('client', a.id) ?? statesAtCrash.get(a.id) ?? []);
        const calls = sumBy(clients, (c) => c.attempt);
        const finishedAt = lastDoneAt ?? world.now;
        return {
          calls,
          completion_ms: finishedAt / 1000,
          amplification: calls / clients.length,
          answered_share: clients.filter((c) => c.done).length / clients.length,
          failed_share: clients.filter((c) => c.gaveUp).length / clients.length,
        };
      }
      const model = getRetryLoadModel(world);
      if (!model || model.arrivals === 0) return undefined;
      return {
        calls: model.attempts,
        completion_ms: model.lastFinishedAt / 1000,
        amplification: model.attempts / model.arrivals,
        answered_share: model.ok / model.arrivals,
        failed_share: model.failed / model.arrivals,
        wasted_share: model.wasted / model.attempts,
        latency_p99_ms: model.latency.count > 0 ? model.latency.quantile(0.99) / 1000 : undefined,
        recovered_ms:
          model.recoveredAt === undefined ? undefined : model.recoveredAt / 1000 - params.triggerUntil,
      };
    },
    changed({ role, node, before, after }, world) {
      if (role !== 'client') return undefined;
      if (!after) statesAtCrash.set(node, before);
      // The completion time is when the last client succeeds or gives up.
      if (after && ((after.done && !before?.done) || (after.gaveUp && !before?.gaveUp)))
        lastDoneAt = world.now;
      return undefined;
    },
  } satisfies MetricsCollector<TimeoutRetryStates>;
}

export type TimeoutRetryMetrics = RunMetrics<typeof timeoutRetryMetrics, typeof createMetricsCollector>;
