import type { SimulationRun } from '@quorum/sim';
import { getFaultEvents, hasCustomFaults, listStoppedNodes } from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { findEvents, matchEvent } from './event-data.ts';
import { formatRoundedSeconds } from './messages.ts';
import type { SqsMetrics } from './metrics.ts';
import { isFairQueue, type SqsParams } from './params.ts';

const formatMs = (n: number) => formatRoundedSeconds(n * 1000);
/** Shorter backlogs are not mentioned in the headline. */
const MIN_NOTABLE_BACKLOG_US = 5_000_000;

export function formatHeadline(run: SimulationRun<SqsParams, SqsMetrics>): string {
  const { metrics } = run;
  const { redelivered_share = 0, noisy_wait_max_ms = 0, quiet_wait_max_ms = 0 } = metrics;
  const duplicates = metrics.duplicates;
  const hasExpiredReceives = redelivered_share > 0;
  if (duplicates > 0 && !hasExpiredReceives)
    return `SQS delivers ${formatCountWithNoun(duplicates, 'duplicate')} even though every delete was on time`;
  // A crashed or isolated consumer outlasts any timeout, so the timeout is blamed only in the preset that shortens it.
  if (duplicates > 0 && hasCustomFaults(run) && run.runConfig.preset !== 'visibility-timeout')
    return `Redelivery causes ${formatCountWithNoun(duplicates, 'duplicate side effect')}`;
  if (duplicates > 0)
    return `Visibility timeout too short: ${formatCountWithNoun(duplicates, 'duplicate side effect')}`;
  const deadLetter = metrics.dlq === 1 ? findFirstDeadLetter(run) : undefined;
  if (deadLetter)
    return `Poison message ${deadLetter.key} goes to the DLQ after ${formatCountWithNoun(run.params.maxReceives, 'receive')} in ${formatRoundedSeconds(deadLetter.endUs - deadLetter.startUs)}`;
  if (metrics.dlq > 0)
    return `${formatCountWithNoun(metrics.dlq, 'message')} moved to the DLQ after ${formatCountWithNoun(run.params.maxReceives, 'receive')}`;
  const redelivery = findFirstRedelivery(run);
  if (run.params.kind === 'fifo' && hasExpiredReceives && redelivery) {
    const cause = getFaultEvents(run, 'crash').length > 0 ? 'crashed' : 'slow';
    const summary = `A ${cause} consumer blocks group ${redelivery.key[0]} for ${formatRoundedSeconds(redelivery.endUs - redelivery.startUs)}`;
    return run.params.groups > 1 ? `${summary}; others continue` : summary;
  }
  if (run.params.tenants > 1 && run.params.flood > 0)
    return isFairQueue(run.params)
      ? `Fair queue: noisy tenant A waits up to ${formatMs(noisy_wait_max_ms)}, others ${formatMs(quiet_wait_max_ms)}`
      : `Noisy neighbor: ${run.params.flood} messages from A delay others by up to ${formatMs(quiet_wait_max_ms)}`;
  if (metrics.absorbed > 0)
    return `Idempotent consumers ignore ${formatCountWithNoun(metrics.absorbed, 'duplicate')}`;
  const extraReceives = metrics.receives - metrics.sent;
  if (extraReceives > 0 && metrics.processed < metrics.sent)
    return `${formatCountWithNoun(extraReceives, 'extra receive')}, and ${formatCountWithNoun(metrics.sent - metrics.processed, 'message')} still unprocessed`;
  if (extraReceives > 0)
    return `${formatCountWithNoun(extraReceives, 'redelivery', 'redeliveries')}, but no duplicate side effects`;
  if (listStoppedNodes(run).includes('queue')) return 'The queue is down, so no more messages are delivered';
  const backlog = findLongestBacklog(run);
  if (backlog)
    return `${formatCountWithNoun(run.params.consumers, 'consumer')} cannot keep up: backlog of ${metrics.backlog_max}, waits up to ${formatMs(metrics.wait_max_ms)}`;
  return `${formatCountWithNoun(metrics.processed, 'message')} processed with no duplicates`;
}

/**
 * Returns the first dead letter's lifetime, or else the wait until the first redelivery, or else the longest
 * backlog.
 */
export function findHighlightSpan(run: SimulationRun<SqsParams>) {
  const deadLetter = findFirstDeadLetter(run);
  if (deadLetter)
    return {
      from: deadLetter.startUs,
      to: deadLetter.endUs,
      label: `${formatRoundedSeconds(deadLetter.endUs - deadLetter.startUs)} until ${deadLetter.key} moves to the DLQ`,
    };
  const redelivery = findFirstRedelivery(run);
  if (redelivery)
    return {
      from: redelivery.startUs,
      to: redelivery.endUs,
      label: `${formatRoundedSeconds(redelivery.endUs - redelivery.startUs)} until ${redelivery.key} is redelivered`,
    };
  const backlog = findLongestBacklog(run);
  return (
    backlog && {
      from: backlog.startUs,
      to: backlog.endUs,
      label: `${formatRoundedSeconds(backlog.endUs - backlog.startUs)} to drain the backlog`,
    }
  );
}

interface TimeInterval {
  readonly startUs: number;
  readonly endUs: number;
}

/** Returns the interval between the first two receives of the first redelivered message. */
function findFirstRedelivery(
  run: SimulationRun<SqsParams>,
): (TimeInterval & { readonly key: string }) | undefined {
  const first = new Map<string, number>();
  for (const event of run.events) {
    const { key } = matchEvent(event, 'deliver') ?? {};
    if (key === undefined || (event.kind === 'send' && event.copyOf !== undefined)) continue;
    const startUs = first.get(key);
    if (startUs !== undefined) return { key, startUs, endUs: event.at };
    first.set(key, event.at);
  }
  return undefined;
}

/**
 * Returns the interval from the first dead letter's first receive until it moved to the dead-letter queue.
 */
function findFirstDeadLetter(
  run: SimulationRun<SqsParams>,
): (TimeInterval & { readonly key: string }) | undefined {
  const [moved] = findEvents(run, 'dead letter');
  const first = findEvents(run, 'deliver').find((event) => event.key === moved?.key);
  return moved && first && { key: moved.key, startUs: first.at, endUs: moved.at };
}

function findLongestBacklog(run: SimulationRun<SqsParams>): TimeInterval | undefined {
  let longest: TimeInterval | undefined;
  let startUs: number | undefined;
  for (const event of run.events) {
    if (event.kind !== 'sample' || event.series !== 'visible') continue;
    if (event.value > 0) startUs ??= event.at;
    else if (startUs !== undefined) {
      if (event.at - startUs > (longest ? longest.endUs - longest.startUs : MIN_NOTABLE_BACKLOG_US))
        longest = { startUs, endUs: event.at };
      startUs = undefined;
    }
  }
  return longest;
}

/** Returns the time of the last write, delete, or note. After that, consumers only poll an empty queue. */
export function findLastActivityUs(run: SimulationRun<SqsParams>): number {
  let at = 0;
  for (const event of run.events)
    if (
      event.kind === 'note' ||
      (event.kind === 'send' && (event.type === 'Delete' || event.type === 'Write'))
    )
      at = event.at;
  return at;
}
