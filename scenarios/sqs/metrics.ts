import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { computeMean } from '@quorum/sim';
import { sum } from 'es-toolkit/math';
import { MESSAGE_GROUP_IDS, type SqsParams } from './params.ts';
import { LastKnownSqsStates } from './properties.ts';
import type { SqsQueueState } from './queue-state.ts';
import type { SqsStates } from './roles.ts';

export const sqsMetrics = {
  sent: { unit: 'messages', description: 'messages stored in the queue' },
  processed: { unit: 'messages', description: 'messages whose side effect was applied at least once' },
  receives: { unit: 'receives', description: 'total deliveries to consumers' },
  redelivered_share: {
    title: 'redelivered',
    unit: 'share',
    description: 'fraction of finished receives whose visibility timeout expired before the delete',
  },
  duplicates: {
    title: 'duplicate side effects',
    unit: 'side effects',
    description: 'side effects applied again for a message that was already processed',
  },
  absorbed: {
    unit: 'side effects',
    description: 'duplicate side effects that a conditional write prevented',
  },
  dlq: {
    title: 'messages dead-lettered',
    unit: 'messages',
    description: 'messages in the dead-letter queue at the end of the run',
  },
  backlog_max: {
    title: 'peak backlog',
    unit: 'messages',
    description: 'peak number of messages waiting to be received',
  },
  latency_ms: {
    title: 'mean latency',
    unit: 'ms',
    description: 'mean time from enqueuing a message to its first side effect',
  },
  latency_max_ms: {
    unit: 'ms',
    description: 'maximum time from enqueuing a message to its first side effect',
  },
  wait_max_ms: { unit: 'ms', description: 'maximum time from enqueuing a message to its first receive' },
  noisy_wait_max_ms: {
    title: 'longest wait for the noisy tenant',
    unit: 'ms',
    description: 'maximum time to first receive for tenant A, which floods the queue',
  },
  quiet_wait_max_ms: {
    title: 'longest wait for other tenants',
    unit: 'ms',
    description: 'maximum time to first receive for the other tenants',
  },
} satisfies MetricDefinitions;

/** Tracks the longest wait before a first receive, for tenant A and for everyone else. */
class WaitTracker {
  #noisyMaxMs = 0;
  #quietMaxMs = 0;

  observe(before: SqsQueueState | undefined, after: SqsQueueState): void {
    if (before?.totalReceives === after.totalReceives) return;
    for (const message of after.messages) {
      if (message.receiveCount !== 1) continue;
      const waitMs = (message.receivedAtUs - message.sentAtUs) / 1000;
      if (message.body.group === MESSAGE_GROUP_IDS[0]) this.#noisyMaxMs = Math.max(this.#noisyMaxMs, waitMs);
      else this.#quietMaxMs = Math.max(this.#quietMaxMs, waitMs);
    }
  }

  toMetrics(params: SqsParams) {
    return {
      wait_max_ms: Math.max(this.#noisyMaxMs, this.#quietMaxMs),
      ...(params.tenants > 0 && { noisy_wait_max_ms: this.#noisyMaxMs }),
      ...(params.tenants > 1 && { quiet_wait_max_ms: this.#quietMaxMs }),
    };
  }
}

export function createMetricsCollector(params: SqsParams) {
  const latest = new LastKnownSqsStates();
  const waits = new WaitTracker();
  const storedAtUs = new Map<string, number>();
  const latencyMsByKey = new Map<string, number>();
  let backlog = 0;
  return {
    changed(change, world) {
      const { role, before, after } = change;
      latest.observe(change);
      if (role === 'queue' && after) {
        backlog = Math.max(backlog, after.messages.filter((m) => !m.inFlight).length);
        waits.observe(before, after);
        if (before?.storeCounts !== after.storeCounts)
          for (const key of Object.keys(after.storeCounts))
            if (!storedAtUs.has(key)) storedAtUs.set(key, world.now);
      }
      const last = role === 'store' ? after?.appliedMessageKeys.at(-1) : undefined;
      const from = last === undefined ? undefined : storedAtUs.get(last);
      if (last !== undefined && from !== undefined && !latencyMsByKey.has(last))
        latencyMsByKey.set(last, (world.now - from) / 1000);
      return undefined;
    },
    end() {
      const { queue, store } = latest;
      const effects = store?.appliedMessageKeys ?? [];
      const distinct = new Set(effects).size;
      const inFlightCount = queue?.messages.filter((m) => m.inFlight && !m.hasStaleCopy).length ?? 0;
      const endedReceives = (queue?.totalReceives ?? 0) - inFlightCount;
      const latenciesMs = [...latencyMsByKey.values()];
      return {
        sent: queue ? sum(Object.values(queue.storeCounts)) : 0,
        processed: distinct,
        receives: queue?.totalReceives ?? 0,
        ...(endedReceives > 0 && { redelivered_share: (queue?.visibilityTimeoutCount ?? 0) / endedReceives }),
        duplicates: effects.length - distinct,
        absorbed: store?.rejectedDuplicates ?? 0,
        dlq: queue?.deadLetters.length ?? 0,
        backlog_max: backlog,
        ...waits.toMetrics(params),
        ...(latenciesMs.length > 0 && {
          latency_ms: computeMean(latenciesMs),
          latency_max_ms: Math.max(...latenciesMs),
        }),
      };
    },
  } satisfies MetricsCollector<SqsStates>;
}

export type SqsMetrics = RunMetrics<typeof sqsMetrics, typeof createMetricsCollector>;
