import type { SimulationRun } from '../../../src/sim/scenario.ts';
import { getEventsOfKind } from '../../../src/sim/trace-queries.ts';
import { findFirstSpanInState } from '../state-span.ts';
import { findEvents } from './facts.ts';
import type { AsyncInvocationParams } from './params.ts';

export function formatAsyncInvocationHeadline(run: SimulationRun<AsyncInvocationParams>): string {
  const getMetric = (name: string) => run.metrics[name] ?? 0;
  const failedCount = getMetric('events_dead') + getMetric('events_lost');
  return failedCount > 0
    ? `${failedCount} event${failedCount === 1 ? '' : 's'} ${run.params.deadLetters ? 'dead-lettered' : 'lost'} after ${run.params.retries + 1} attempts; ${getMetric('events_done')} succeeded`
    : `${getMetric('events_done')} events succeeded in ${getMetric('runs')} invocations`;
}

/**
 * Returns the throttling period if there is one, or else the lifetime of the first event that exhausted its
 * retries.
 */
export function findAsyncInvocationHighlightSpan(run: SimulationRun<AsyncInvocationParams>) {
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
