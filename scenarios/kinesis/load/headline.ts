import type { SimulationRun } from '@quorum/sim';
import { getEventsOfKind } from '@quorum/sim';
import { formatDuration, formatPercent, formatSecondsAsDuration, formatThousands } from '@quorum/util';
import type { KinesisLoadMetrics } from './metrics.ts';
import { canDrawEveryKinesisMessage, hasConsumerSlowdown, type KinesisLoadParams } from './params.ts';
import { getMaxShardWritesPerSecond } from './stream.ts';

export function formatKinesisLoadHeadline(run: SimulationRun<KinesisLoadParams, KinesisLoadMetrics>): string {
  const {
    expired_unread = 0,
    iterator_age_max_s = 0,
    pushed_mean_ms = 0,
    propagation_max_ms = 0,
    propagation_mean_ms = 0,
    hot_key_before = 0,
    hot_key_after = 0,
    taken_after = 0,
    throttled_share = 0,
    offered_peak = 0,
    put_p99_ms = 0,
    capacity_used_share = 0,
  } = run.metrics;
  const params = run.params;
  if (expired_unread > 0)
    return `Iterator age hits ${params.retentionPeriodHours} h retention: ${formatThousands(expired_unread)} records expire unread`;
  if (hasConsumerSlowdown(params))
    return `Slow consumer: iterator age peaks at ${formatSecondsAsDuration(iterator_age_max_s)}`;
  if (canDrawEveryKinesisMessage(params) && params.enhancedConsumers > 0 && params.consumers > 0)
    return `Enhanced fan-out takes about ${formatDuration(pushed_mean_ms)}; polling takes up to ${formatDuration(propagation_max_ms)}`;
  if (canDrawEveryKinesisMessage(params) && params.consumers > 0)
    return `Polling delay averages ${formatDuration(propagation_mean_ms)} and peaks at ${formatDuration(propagation_max_ms)}`;
  const before = run.metrics.taken_before;
  const hotKeyRate = (params.skew.shares(params.keys)[0] ?? 0) * params.arrivals.rate;
  if (before !== undefined && hotKeyRate > getMaxShardWritesPerSecond(params))
    return `A hot key needs ${formatThousands(hotKeyRate)}/s but gets ${formatThousands(hot_key_before)} before the ${params.reshard} and ${formatThousands(hot_key_after)} after`;
  if (before !== undefined)
    return `Throughput is ${formatThousands(before)}/s before the ${params.reshard} and ${formatThousands(taken_after)}/s after`;
  const shards = `${params.shards} shard${params.shards > 1 ? 's' : ''}`;
  if (throttled_share > 0)
    return `${formatThousands(offered_peak)} records/s overload ${shards}: p99 put latency is ${formatDuration(put_p99_ms)}`;
  return `No throttling: ${shards} at ${formatPercent(capacity_used_share)} utilization`;
}

/** Returns the delivery interval of the record that took longest to reach a polling consumer. */
function findSlowestPollSpan(run: SimulationRun<KinesisLoadParams>) {
  const delays = run.events.flatMap((e) =>
    e.kind === 'sample' && e.series === 'polled delay' ? [{ at: e.at, ms: e.value }] : [],
  );
  const worst = delays.sort((a, b) => b.ms - a.ms)[0];
  return (
    worst && {
      from: worst.at - worst.ms * 1000,
      to: worst.at,
      label: `longest polling delay: ${formatDuration(worst.ms)}`,
    }
  );
}

export function findKinesisLoadHighlightSpan(run: SimulationRun<KinesisLoadParams, KinesisLoadMetrics>) {
  if (canDrawEveryKinesisMessage(run.params)) return findSlowestPollSpan(run);
  const after = run.metrics.hot_key_after;
  if (after !== undefined && (run.params.skew.shares(run.params.keys)[0] ?? 0) > 0.2)
    return {
      from: run.params.reshardAt * 1e6,
      to: run.durationUs,
      label: `hot key gets ${formatThousands(after)}/s after the ${run.params.reshard}`,
    };
  const states = getEventsOfKind(run, 'state');
  const slow = states.find((e) => e.state === 'slow');
  const degraded = slow ?? states.find((e) => e.state === 'throttling');
  if (!degraded) return undefined;
  const end = states.find(
    (e) => e.node === degraded.node && e.at > degraded.at && e.state !== degraded.state,
  )?.at;
  const to = end ?? run.durationUs;
  const seconds = (to - degraded.at) / 1e6;
  const durationText = formatSecondsAsDuration(seconds);
  return {
    from: degraded.at,
    to,
    label: slow ? `slow for ${durationText}` : `${durationText} of throttling`,
  };
}
