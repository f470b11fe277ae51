import type { MetricDefinition } from '@quorum/sim';

export const timeoutRetryMetrics: Readonly<Record<string, MetricDefinition>> = {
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
};
