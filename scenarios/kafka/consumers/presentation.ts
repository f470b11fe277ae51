import type { ScenarioDisplayConfig, SimulationRun } from '@quorum/sim';
import { getViolationHeadline } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
import { describeUnmodeledWipe } from '../faults.ts';
import type { GroupMetrics } from './metrics.ts';
import type { ConsumerParams } from './params.ts';
import { findEvents } from './protocol.ts';

type Run = SimulationRun<ConsumerParams, GroupMetrics>;

const VIOLATION_HEADLINES = {
  'no record is skipped': 'The group skips records despite committing after processing',
  'no record is processed twice': 'A record is processed twice despite committing first',
  'per-key ordering': 'A key’s records are processed out of order',
  'committed offsets never go back': 'A stale commit rewinds the group’s offset',
  'one owner per partition': 'Two members of the group hold the same partition',
  'every partition gets an owner': 'A partition is left without a consumer',
};

function formatHeadline(run: Run): string {
  const gap = describeUnmodeledWipe(run);
  if (gap) return gap;
  const violation = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violation) return violation;
  const { records_skipped, records_reprocessed, records_reordered, partitions_revoked } = run.metrics;
  const { partitions, consumers, rebalance, addPartitionAfter } = run.params;
  const count = (records = 0) => formatCountWithNoun(records, 'record');
  const reset = findEvents(run, 'assign').findLast(({ isResetToLatest }) => isResetToLatest);
  if (records_skipped && reset?.offset)
    return `The group starts at the end of the new partition and skips ${count(reset.offset)}`;
  if (records_skipped) return `Committing before processing skips ${count(records_skipped)}`;
  const [zombie] = findEvents(run, 'reject commit');
  if (records_reprocessed)
    return zombie
      ? `${zombie.member}’s commit is rejected, but the group repeats ${count(records_reprocessed)}`
      : `Committing after processing repeats ${count(records_reprocessed)}`;
  if (records_reordered)
    return addPartitionAfter > 0
      ? `Adding a partition puts ${count(records_reordered)} out of order`
      : `The group processes ${count(records_reordered)} out of order`;
  if (partitions_revoked)
    return `${rebalance === 'eager' ? 'Eager' : 'Cooperative'} rebalancing pauses ${new Set(findEvents(run, 'revoke').map(({ partition }) => partition)).size} of ${formatCountWithNoun(partitions + Number(addPartitionAfter > 0), 'partition')} for up to ${run.metrics.longest_pause_ms} ms`;
  if (consumers > partitions && addPartitionAfter === 0)
    return `${formatCountWithNoun(partitions, 'partition')} can occupy only ${partitions} of ${consumers} consumers`;
  return `The group processes ${count(run.metrics.records_processed)}, each of them once`;
}

/** Spans the first handover between live consumers, unless a failed check is the main event. */
function findSpan(run: Run) {
  const [start] = findEvents(run, 'revoke');
  const end =
    start &&
    findEvents(run, 'assign').find(({ at, partition }) => at > start.at && partition === start.partition);
  if (!end || run.verdicts.some(({ holds }) => !holds)) return undefined;
  return { from: start.at, to: end.at, label: `${formatUsAsMs(end.at - start.at)} to reassign` };
}

export const groupPresentation: ScenarioDisplayConfig<ConsumerParams, GroupMetrics> = {
  lanes: ['cluster', 'consumer'],
  states: {
    stable: { tone: 'quiet', legend: 'stable or idle' },
    rebalancing: { tone: 'warning', legend: 'rebalancing' },
    owns: { tone: 'strong', legend: 'owns partitions', verb: 'owns' },
    unassigned: { tone: 'quiet', legend: 'stable or idle' },
  },
  messages: {
    Batch: { style: 'data', legend: 'records' },
    Commit: { style: 'grant', legend: 'offset commit' },
    CommitFailed: { style: 'bad', legend: 'rejected', noun: 'commit rejection' },
    Committed: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'commit response' },
    Poll: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'fetch' },
    EmptyBatch: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'empty fetch response' },
    GroupHeartbeat: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'heartbeat' },
    Assignment: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'assignment' },
  },
  headline: formatHeadline,
  span: findSpan,
  window: (run) => ({ from: 0, to: run.durationUs }),
  footer: (params) =>
    `Consumers (c) commit ${params.commit} each batch of up to ${params.maxPollRecords} records. Session timeout ${params.sessionTimeout} ms (45 s by default in Kafka). The producer is not drawn.`,
};
