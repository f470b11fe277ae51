import { formatCountWithNoun } from '../../../src/lib/format.ts';
import type { SimulationRun } from '../../../src/sim/scenario.ts';
import { formatRoundedDuration } from '../values.ts';
import { findEvents } from './facts.ts';
import type { MultipartParams } from './params.ts';

export function formatMultipartHeadline(run: SimulationRun<MultipartParams>): string {
  const getMetric = (name: string) => run.metrics[name] ?? 0;
  const violated = run.verdicts.find((v) => !v.holds);
  if (violated)
    return violated.property === 'abandoned parts are removed'
      ? 'Parts of an abandoned upload are billed indefinitely'
      : `Failed: ${violated.property}`;
  const completedSummary =
    run.metrics.visible_ms === undefined
      ? ''
      : `A ${Math.round(run.params.size)} MiB upload takes ${formatRoundedDuration(getMetric('visible_ms') * 1000)}`;
  const abortedSummary =
    getMetric('aborted') > 0
      ? `${formatCountWithNoun(getMetric('aborted'), 'abandoned upload is', 'abandoned uploads are')} aborted`
      : '';
  return (
    [completedSummary, abortedSummary].filter((part) => part !== '').join('; ') ||
    'No upload completed, so there is nothing to read'
  );
}

/** Finds the period in which the parts of a crashed uploader were stored for nothing. */
export function findAbandonedPartsSpan(run: SimulationRun<MultipartParams>) {
  const crash = run.events.find(
    (event) => event.kind === 'fault' && event.fault === 'crash' && !event.nodes.includes('bucket'),
  );
  const [abort] = findEvents(run, 'abort');
  if (!crash || run.metrics.billed_mib_s === undefined) return undefined;
  const to = abort?.at ?? run.durationUs;
  return to > crash.at
    ? { from: crash.at, to, label: `abandoned parts billed for ${formatRoundedDuration(to - crash.at)}` }
    : undefined;
}
