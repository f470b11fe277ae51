import type { ScenarioDisplayConfig, SimulationRun } from '@quorum/sim';
import { getCompletedOperations, getFaultEvents, getViolationHeadline, listStoppedNodes } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
import { describeUnmodeledWipe } from '../faults.ts';
import type { ReplicationMetrics } from './metrics.ts';
import { isIdempotent, type ReplicationParams } from './params.ts';
import { findEvents } from './protocol.ts';

type Run = SimulationRun<ReplicationParams, ReplicationMetrics>;

const VIOLATION_HEADLINES = {
  'no acknowledged record is lost': 'An acknowledged record is lost despite acks=all',
  'no committed record is lost': 'A committed record is lost',
  'replicas agree': 'Two replicas have different records at the same offset',
  'acknowledged records have enough copies': 'A record is acknowledged with too few copies',
  'no duplicates in the log': 'An idempotent producer’s retry is stored twice',
  'the ISR recovers': 'A healthy replica never rejoins the ISR',
};

function formatHeadline(run: Run): string {
  const gap = describeUnmodeledWipe(run);
  if (gap) return gap;
  const violation = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violation) return violation;
  const { acks, minInsyncReplicas } = run.params;
  const { records_lost, records_duplicated, records_written, offline_ms } = run.metrics;
  const elections = findEvents(run, 'elect');
  const lost = formatCountWithNoun(records_lost, acks === '0' ? 'record' : 'acknowledged record');
  if (records_lost > 0) {
    if (elections.some(({ basis }) => basis === 'unclean')) return `An unclean election loses ${lost}`;
    const wipes = getFaultEvents(run, 'restart').filter((event) => 'wipe' in event && event.wipe);
    const hasBlankLeader = elections.some(
      ({ basis, leader, at }) =>
        basis === 'last leader' && wipes.some((wipe) => wipe.at < at && wipe.nodes.includes(leader)),
    );
    return hasBlankLeader
      ? `The last leader returns with an empty disk and loses ${lost}`
      : `With acks=${acks}, the partition loses ${lost}`;
  }
  if (records_duplicated > 0)
    return `Without idempotence, the log gets ${formatCountWithNoun(records_duplicated, 'duplicate')}`;
  if (findEvents(run, 'go offline', 'elect').at(-1)?.eventType === 'go offline')
    return 'The partition stays offline, with no replica to elect';
  if (listStoppedNodes(run).includes(elections.at(-1)?.leader ?? 'b1'))
    return 'The leader is down, and no broker takes over';
  if (offline_ms > 0) return `The partition is offline for ${offline_ms} ms but loses no records`;
  if (findEvents(run, 'reject').length > 0)
    return `The leader rejects writes while fewer than ${minInsyncReplicas} replicas are in sync`;
  const election = elections.at(-1);
  if (election) return `${election.leader} takes over with every acknowledged record`;
  const [shrink] = findEvents(run, 'shrink isr');
  if (shrink)
    return `The ISR drops ${shrink.followers.join(' and ')}, and the slowest write takes ${run.metrics.slowest_write_ms} ms`;
  const [retry] = findEvents(run, 'deduplicate');
  if (retry) return `The leader recognizes the retry and stores r${retry.record} once`;
  return `The producer writes ${formatCountWithNoun(records_written, 'record')}, and none is lost`;
}

/** Points out the slowest write if it had to be retried, unless a failed check is the main event. */
function findSpan(run: Run) {
  if (run.verdicts.some(({ holds }) => !holds) || findEvents(run, 'retry').length === 0) return undefined;
  const [slowest] = getCompletedOperations(run).sort((a, b) => b.end.at - b.call.at - (a.end.at - a.call.at));
  if (!slowest) return undefined;
  const { call, end } = slowest;
  return { from: call.at, to: end.at, label: `${call.value} waits ${formatUsAsMs(end.at - call.at)}` };
}

export const replicationPresentation: ScenarioDisplayConfig<ReplicationParams, ReplicationMetrics> = {
  lanes: ['producer', 'broker', 'controller'],
  states: {
    producing: { tone: 'quiet', legend: 'running', verb: 'sends with' },
    leader: { tone: 'strong', legend: 'leader' },
    'in sync': { tone: 'faded', legend: 'in sync' },
    'out of sync': { tone: 'warning', legend: 'out of sync' },
    ISR: { tone: 'quiet', legend: 'running', verb: 'has the ISR' },
    offline: { tone: 'bad', legend: 'no leader' },
  },
  messages: {
    Produce: { style: 'data', legend: 'records', noun: 'write' },
    Records: { style: 'data', legend: 'records' },
    Ack: { style: 'grant', legend: 'ack' },
    Rejected: { style: 'bad', legend: 'rejected', noun: 'NOT_ENOUGH_REPLICAS' },
    Fetch: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'fetch' },
    NoRecords: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'empty fetch response' },
    Diverged: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'truncation offset' },
    Heartbeat: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'heartbeat' },
    AlterPartition: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'ISR change' },
    GetMetadata: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'metadata request' },
    Metadata: { style: 'quiet', legend: 'fetch or heartbeat', noun: 'metadata' },
  },
  headline: formatHeadline,
  headlineChecks: (run) => (run.metrics.records_lost > 0 ? ['no acknowledged record is lost'] : undefined),
  span: findSpan,
  window: (run) => ({ from: 0, to: run.durationUs }),
  footer: (params) =>
    `Three replicas, acks=${params.acks}, min.insync.replicas=${params.minInsyncReplicas}, idempotence ${isIdempotent(params) ? 'on' : 'off'}, unclean election ${params.uncleanElection ? 'on' : 'off'}. Timeouts are shortened, and a crash keeps the log.`,
};
