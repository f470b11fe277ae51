/** Stable latency, as Jepsen's `set-full` checker defines it and Maelstrom reports it. */
import { getElementOrThrow } from '@quorum/util';
import type { WorkloadCall } from '../workload.ts';

const QUANTILES = { p50: 0.5, p95: 0.95, p99: 0.99, max: 1 };

/**
 * A value's stable latency runs from when it was first acknowledged or read to the start of the last read that
 * missed it. A value that the last read missed never became stable and is left out.
 *
 * @param adds The requests that added a value, which is their `value`.
 * @param reads The reads, whose replies are the values that they returned.
 * @returns `stable_latency_{p50,p95,p99,max}_ms` in whole milliseconds, or no metrics if no value became stable.
 */
export function computeStableLatencyMetrics(
  adds: Iterable<Pick<WorkloadCall, 'value' | 'outcome' | 'return'>>,
  reads: readonly Pick<WorkloadCall<readonly unknown[]>, 'invoke' | 'return' | 'reply'>[],
): Record<string, number> {
  const timelines = Array.from(adds, (add) => ({
    value: add.value,
    knownAtUs: add.outcome === 'ok' ? add.return : Number.POSITIVE_INFINITY,
    lastSeenAtUs: -1,
    lastMissedAtUs: -1,
  }));
  for (const read of reads) {
    if (!read.reply) continue;
    const values = new Set(read.reply);
    for (const timeline of timelines)
      if (values.has(timeline.value)) {
        timeline.knownAtUs = Math.min(timeline.knownAtUs, read.return);
        timeline.lastSeenAtUs = Math.max(timeline.lastSeenAtUs, read.invoke);
      } else timeline.lastMissedAtUs = Math.max(timeline.lastMissedAtUs, read.invoke);
  }
  const latenciesMs = timelines
    .filter(({ lastSeenAtUs, lastMissedAtUs }) => lastSeenAtUs > lastMissedAtUs)
    .map(({ knownAtUs, lastMissedAtUs }) => Math.floor(Math.max(0, lastMissedAtUs - knownAtUs) / 1000))
    .sort((a, b) => a - b);
  const count = latenciesMs.length;
  if (count === 0) return {};
  return Object.fromEntries(
    Object.entries(QUANTILES).map(([name, quantile]) => [
      `stable_latency_${name}_ms`,
      getElementOrThrow(latenciesMs, Math.min(count - 1, Math.floor(count * quantile))),
    ]),
  );
}
