import type { SimulationRun } from '@quorum/sim';
import {
  countReachableNodes,
  defineVariant,
  getFaultEvents,
  parseDistribution,
  RESPONSE_STYLE,
} from '@quorum/sim';
import { formatCountWithNoun, formatSecondsAsDuration, formatUsAsDuration } from '@quorum/util';
import { createNumberedNodes } from '../nodes.ts';
import { validateS3ClientParams, validateS3OperationCount } from '../params.ts';
import { findEvents } from './event-data.ts';
import {
  createS3ReplicationMetricsCollector,
  type S3ReplicationMetrics,
  s3ReplicationMetrics,
} from './metrics.ts';
import { type S3ReplicationParams, s3ReplicationParams } from './params.ts';
import { s3ReplicationProperties } from './properties.ts';
import {
  CORRECT_S3_REPLICATION_RULES,
  createReplicatedBucketProtocol,
  REPLICA_REGION,
  SOURCE_REGION,
  s3ReplicationRoles,
} from './protocol.ts';

function formatS3ReplicationHeadline(run: SimulationRun<S3ReplicationParams, S3ReplicationMetrics>): string {
  const { metrics } = run;
  const { lost_writes, rpo_s = 0, missed_threshold = 0, lag_max_s = 0 } = metrics;
  if (lost_writes)
    return `Region failure loses ${lost_writes} of ${metrics.versions} writes, all from the last ${formatSecondsAsDuration(rpo_s)}`;
  if (lost_writes === 0)
    return `The Region fails, but all ${metrics.versions} writes were already replicated`;
  if (countReachableNodes(run, ['us-east-1'], ['eu-west-1']) === 0)
    return 'Replication stops, because one Region cannot reach the other';
  if (missed_threshold > 0)
    return `Replication lag reaches ${formatSecondsAsDuration(lag_max_s)}, and ${formatCountWithNoun(missed_threshold, 'write misses', 'writes miss')} the target`;
  return metrics.stale_remote_reads > 0
    ? `Replication lag of up to ${formatSecondsAsDuration(lag_max_s)} causes ${formatCountWithNoun(metrics.stale_remote_reads, 'stale read')}`
    : `Every write replicates within ${formatSecondsAsDuration(lag_max_s)}, with no stale reads`;
}

/**
 * Finds the period from the oldest lost write to the Region's failure, or from a partition to the first
 * missed threshold.
 */
function findReplicationRiskSpan(run: SimulationRun<S3ReplicationParams, S3ReplicationMetrics>) {
  const crash = getFaultEvents(run, 'crash').find((event) => event.nodes.includes(SOURCE_REGION));
  const rpoSeconds = run.metrics.rpo_s;
  if (crash && rpoSeconds !== undefined)
    return {
      from: crash.at - rpoSeconds * 1e6,
      to: crash.at,
      label: `${formatSecondsAsDuration(rpoSeconds)} of writes at risk`,
    };
  const cut = getFaultEvents(run, 'partition', 'cut')[0];
  const [overdue] = findEvents(run, 'overdue');
  return cut && overdue
    ? {
        from: cut.at,
        to: overdue.at,
        label: `${formatUsAsDuration(overdue.at - cut.at)} until the first alarm`,
      }
    : undefined;
}

const IN_REGION_LATENCY = parseDistribution('uniform:5:15');

/** Shows a bucket that is replicated asynchronously to another Region. */
export const crossRegionReplicationScenario = defineVariant({
  selectedBy: { workload: 'replication' },
  params: s3ReplicationParams,
  validateParams: (params) => validateS3ClientParams(params) ?? validateS3OperationCount(params),
  presets: {
    'cross-region-replication': {
      title: 'Cross-Region replication and data loss',
      description:
        'Replication is asynchronous, so reads in the replica Region can be stale and a Region failure loses the latest writes.',
      settings: {
        clients: 2,
        objects: 2,
        think: 'uniform:50000:75000',
        latency: 'uniform:30:50',
        clientTimeout: 5000,
        settle: 30_000,
        duration: 1_500_000,
      },
      faults: [{ at: 1_140_000, fault: 'crash', nodes: [SOURCE_REGION] }],
      seed: 10,
    },
    'replication-stall': {
      title: 'Replication stalls during a partition',
      description:
        'A network partition pushes replication lag past the 15-minute Replication Time Control threshold. Then the replica catches up.',
      settings: {
        clients: 2,
        objects: 2,
        think: 'uniform:70000:110000',
        lag: 'exp:12000',
        latency: 'uniform:30:50',
        clientTimeout: 5000,
        settle: 120_000,
        duration: 2_100_000,
      },
      faults: [
        { at: 300_000, fault: 'partition', groups: [[SOURCE_REGION], [REPLICA_REGION]] },
        { at: 1_500_000, fault: 'heal' },
      ],
    },
  },
  roles: s3ReplicationRoles,
  actors: (params) => [
    { id: SOURCE_REGION, role: 'site' },
    { id: REPLICA_REGION, role: 'site' },
    ...createNumberedNodes(Math.min(2, params.clients), 'c', 'visitor'),
  ],
  durationMs: (params) => params.duration,
  network: (params) => ({ latency: params.latency, latencyByRole: { visitor: IN_REGION_LATENCY } }),
  properties: s3ReplicationProperties,
  mutants: {
    'last-to-arrive-wins': {
      description: 'the replica Region makes the last version to arrive the current one',
      breaks: 'monotonic replication',
      roles: { site: createReplicatedBucketProtocol({ ...CORRECT_S3_REPLICATION_RULES, latestWins: false }) },
      preset: 'cross-region-replication',
    },
    'no-replication-retries': {
      description: 'a version leaves the replication queue as soon as it is sent',
      breaks: 'replication drops no versions',
      roles: {
        site: createReplicatedBucketProtocol({
          ...CORRECT_S3_REPLICATION_RULES,
          waitsForConfirmation: false,
        }),
      },
      preset: 'replication-stall',
    },
  },
  metrics: s3ReplicationMetrics,
  createMetricsCollector: createS3ReplicationMetricsCollector,
  presentation: {
    lanes: ['site'],
    states: {
      replicated: { tone: 'good', legend: 'fully replicated' },
      pending: { tone: 'warning', legend: 'replication pending' },
      replica: { tone: 'strong', legend: 'replica', verb: 'has' },
    },
    messages: {
      Put: { style: 'request', legend: 'write' },
      Get: { style: 'quiet', legend: 'read' },
      Done: RESPONSE_STYLE,
      Found: RESPONSE_STYLE,
      Copy: { style: 'data', legend: 'replication' },
      Copied: RESPONSE_STYLE,
    },
    charts: [
      {
        title: 'replication lag',
        unit: 's',
        series: [{ name: 'oldest', legend: 'oldest pending version', tone: 'warning', chartType: 'area' }],
        limit: { legend: 'replication target', param: 'rtcThreshold' },
      },
    ],
    headline: formatS3ReplicationHeadline,
    headlineChart: ({ events }) =>
      events.some((e) => e.kind === 'fault' && e.fault === 'crash') ? undefined : 'replication lag',
    span: findReplicationRiskSpan,
    footer:
      'The lag distribution is assumed, since AWS does not document one. Replication is one-way, and both buckets are versioned.',
  },
});
