import type { SimulationRun } from '@quorum/sim';
import { defineVariant, getEventsOfKind, listStoppedNodes } from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { validateAsyncOrStreamParams } from '../params.ts';
import { findFirstSpanInState } from '../state-span.ts';
import { findEvents } from './event-data.ts';
import {
  type AsyncInvocationMetrics,
  asyncInvocationMetrics,
  createAsyncLambdaMetricsCollector,
} from './metrics.ts';
import { type AsyncInvocationParams, asyncInvocationParams } from './params.ts';
import { asyncInvocationProperties } from './properties.ts';
import { createAsyncEventQueueProtocol, DEFAULT_ASYNC_EVENT_QUEUE_RULES } from './queue.ts';
import { asyncInvocationRoles } from './roles.ts';

function formatAsyncInvocationHeadline(
  run: SimulationRun<AsyncInvocationParams, AsyncInvocationMetrics>,
): string {
  const { metrics } = run;
  // The queue keeps the counts, so they are unknown while it is down.
  if (listStoppedNodes(run).includes('queue'))
    return 'The event queue is down, so no more events are delivered';
  const failedCount = metrics.events_dead + metrics.events_lost;
  return failedCount > 0
    ? `${failedCount} event${failedCount === 1 ? '' : 's'} ${run.params.deadLetters ? 'dead-lettered' : 'lost'} after ${run.params.retries + 1} attempts; ${metrics.events_done} succeeded`
    : `${formatCountWithNoun(metrics.events_done, 'event')} succeeded in ${formatCountWithNoun(metrics.runs, 'invocation')}`;
}

/**
 * Returns the throttling period if there is one, or else the lifetime of the first event that exhausted its
 * retries.
 */
function findAsyncInvocationHighlightSpan(run: SimulationRun<AsyncInvocationParams>) {
  if (getEventsOfKind(run, 'state').some((e) => e.state === 'throttling'))
    return findFirstSpanInState(run, 'throttling', 'of throttling');
  const [end] = findEvents(run, 'give up');
  if (end)
    return {
      from: end.arrivedAt,
      to: end.at,
      label: `${Math.round((end.at - end.arrivedAt) / 1e6)} s until e${end.event} is ${run.params.deadLetters ? 'dead-lettered' : 'lost'}`,
    };
  return undefined;
}

/** Asynchronous invocation: Lambda queues events and retries them. */
export const asyncInvocationVariant = defineVariant({
  selectedBy: { source: 'async' },
  params: asyncInvocationParams,
  validateParams(params) {
    if (params.throttleBackoffMax < params.throttleBackoff)
      return `throttleBackoffMax (${params.throttleBackoffMax} ms) must be at least throttleBackoff (${params.throttleBackoff} ms).`;
    return validateAsyncOrStreamParams(params);
  },
  presets: {
    'async-retries-dlq': {
      title: 'Async retries and the dead-letter queue',
      description:
        'Lambda retries the bad event after one minute and again after two more, then dead-letters it. Other events are not blocked.',
      settings: {
        arrivals: 'constant:0.05',
        duration: 'uniform:4000:9000',
        coldStart: 'uniform:700:1300',
        poison: 2,
        simSeconds: 270,
      },
    },
  },
  roles: asyncInvocationRoles,
  actors: (params) => [
    { id: 'queue', role: 'queue' },
    { id: 'function', role: 'function' },
    ...(params.deadLetters ? [{ id: 'dlq', role: 'dlq' }] : []),
  ],
  durationMs: (params) => params.simSeconds * 1000,
  properties: asyncInvocationProperties,
  mutants: {
    'no-retries': {
      description: 'function errors are never retried',
      breaks: 'function errors are retried',
      roles: {
        queue: createAsyncEventQueueProtocol({ ...DEFAULT_ASYNC_EVENT_QUEUE_RULES, retriesErrors: false }),
      },
      preset: 'async-retries-dlq',
    },
    'skips-dead-letter-queue': {
      description: 'failed events are dropped even though a dead-letter queue is configured',
      breaks: 'no silently dropped events',
      roles: {
        queue: createAsyncEventQueueProtocol({ ...DEFAULT_ASYNC_EVENT_QUEUE_RULES, usesDeadLetters: false }),
      },
      preset: 'async-retries-dlq',
    },
  },
  metrics: asyncInvocationMetrics,
  createMetricsCollector: createAsyncLambdaMetricsCollector,
  presentation: {
    lanes: ['queue', 'function', 'dlq'],
    states: {
      running: { tone: 'strong', legend: 'running' },
      throttling: { tone: 'bad', legend: 'throttling' },
      ready: { tone: 'quiet', legend: '' },
      empty: { tone: 'quiet', legend: '' },
      retrying: { tone: 'warning', legend: 'waiting to retry' },
      holds: { tone: 'accent', legend: 'dead-lettered', verb: 'holds' },
    },
    messages: {
      Run: { style: 'request', legend: 'event' },
      Ok: { style: 'reply', legend: 'success' },
      Error: { style: 'bad', legend: 'error or 429', noun: 'function error' },
      Refused: { style: 'bad', legend: 'error or 429', noun: 'throttling error' },
      Dead: { style: 'decide', legend: 'sent to the DLQ', noun: 'dead letter' },
    },
    charts: [
      {
        title: 'queued events',
        unit: 'events',
        series: [{ name: 'queued', legend: 'waiting', tone: 'secondary', chartType: 'step' }],
      },
    ],
    headline: formatAsyncInvocationHeadline,
    span: findAsyncInvocationHighlightSpan,
    footer:
      'Uses the documented retry delays of 1 and 2 minutes. Duplicate deliveries from the event queue are not modeled.',
  },
});
