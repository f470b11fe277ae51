import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { WINDOW_US } from './params.ts';
import { countEvents, matchEvent } from './protocol.ts';

export const rateLimiterMetrics = {
  sent: { unit: 'requests', description: 'requests that the client sent', counter: countEvents('request') },
  allowed: { title: 'allowed', unit: 'requests', description: 'requests that were allowed' },
  rejected: {
    title: 'rejected',
    unit: 'requests',
    description: 'requests that were rejected',
    counter: countEvents('reject'),
  },
  peak: {
    title: 'busiest second',
    unit: 'requests',
    description: 'the most requests allowed in any one-second interval',
  },
  max_delay_ms: {
    title: 'longest queueing delay',
    unit: 'ms',
    description: 'the longest time that a request waited in a leaky bucket',
  },
  fallbacks: {
    unit: 'requests',
    description: 'requests that were decided without the store after a timeout',
  },
} satisfies MetricDefinitions;

/** Returns the times within the earliest one-second interval that has the most. `timesUs` must be sorted. */
export function findBusiestSecond(timesUs: readonly number[]): readonly number[] {
  let busiest: readonly number[] = [];
  let first = 0;
  timesUs.forEach((atUs, last) => {
    while (getElementOrThrow(timesUs, first) <= atUs - WINDOW_US) first++;
    if (last - first >= busiest.length) busiest = timesUs.slice(first, last + 1);
  });
  return busiest;
}

export function createMetricsCollector() {
  let fallbacks = 0;
  const allowedAtUs: number[] = [];
  let maxDelayUs = 0;
  return {
    eventKinds: ['send'],
    event(event) {
      const data = matchEvent(event, 'allow', 'reject');
      if (data?.isFallback) fallbacks++;
      if (data?.eventType === 'allow') {
        allowedAtUs.push(data.at);
        maxDelayUs = Math.max(maxDelayUs, data.delayUs);
      }
      return undefined;
    },
    end: () => ({
      fallbacks,
      allowed: allowedAtUs.length,
      peak: findBusiestSecond(allowedAtUs).length,
      ...(maxDelayUs > 0 && { max_delay_ms: maxDelayUs / 1000 }),
    }),
  } satisfies MetricsCollector;
}

export type RateLimiterMetrics = RunMetrics<typeof rateLimiterMetrics, typeof createMetricsCollector>;
