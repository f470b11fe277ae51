import type { SimulationRun } from '@quorum/sim';
import {
  defineVariant,
  getCompletedOperations,
  getFaultEvents,
  getViolationHeadline,
  listStoppedNodes,
} from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs, joinWithAnd } from '@quorum/util';
import { createDynamoDbAppNodes, createNodesWithRole } from '../app.ts';
import {
  CROSS_REGION_TIMINGS,
  GLOBAL_TABLE_REGIONS,
  globalTableMetrics,
  oregonPartitionAndHealFaults,
  regionStateStyles,
} from '../global-tables.ts';
import { validateDynamoDbAppParams } from '../params.ts';
import {
  dynamoDbApiMessageStyles,
  findStalestReadSpan,
  getTimeWindowWithoutIdleEnd,
} from '../presentation.ts';
import { findEvents } from './event-data.ts';
import { createMrecMetricsCollector, type MrecMetrics } from './metrics.ts';
import { type MrecParams, mrecParams } from './params.ts';
import { mrecProperties } from './properties.ts';
import { CORRECT_MREC_RULES, createMrecRegionProtocol } from './protocol.ts';
import { mrecRoles } from './roles.ts';

const VIOLATION_HEADLINES = {
  'cross-Region convergence': 'The Regions never converge',
  'read-your-writes within a Region': 'Read-your-writes violated within a Region',
};

function formatMrecHeadline(run: SimulationRun<MrecParams, MrecMetrics>): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { lost_updates, newer_lost = 0, stale_strong_reads } = run.metrics;
  // A write that only a stopped Region has counts as lost, although no conflict discarded it.
  const stopped = listStoppedNodes(run);
  if (stopped.length > 0)
    return `With ${joinWithAnd(stopped)} down, ${formatCountWithNoun(lost_updates, 'acknowledged write is', 'acknowledged writes are')} missing`;
  if (getFaultEvents(run, 'clock').length > 0 && newer_lost > 0)
    return `Clock skew: ${formatCountWithNoun(newer_lost, 'newer write')} overwritten by older data`;
  if (lost_updates > 0)
    return `Last writer wins: ${formatCountWithNoun(lost_updates, 'acknowledged write')} silently lost`;
  return stale_strong_reads > 0
    ? `Always available, but replication lag causes ${formatCountWithNoun(stale_strong_reads, 'stale read')}`
    : 'Always available, with no write conflicts in this run';
}

/** Finds the acknowledged write that survived the longest before a concurrent write replaced it. */
function findLostWriteSpan(run: SimulationRun) {
  // Only the writes that the headline counts are candidates.
  const lostOps = run.evidence && 'ops' in run.evidence ? run.evidence.ops : [];
  const puts = getCompletedOperations(run).filter(
    ({ call, end }) => lostOps.includes(call.op) && end.outcome === 'ok',
  );
  const spans = findEvents(run, 'overwrite').flatMap((overwrite) => {
    const put = puts.find(({ call, end }) => call.op === overwrite.lost && end.at < overwrite.at);
    if (!put) return [];
    const label = `acknowledged x=${put.call.value} is lost after ${formatUsAsMs(overwrite.at - put.end.at)}`;
    return [{ from: put.end.at, to: overwrite.at, label }];
  });
  return spans.sort((a, b) => b.to - b.from - (a.to - a.from))[0];
}

const findMrecHighlightSpan = (run: SimulationRun) =>
  findLostWriteSpan(run) ?? findStalestReadSpan(run, 'get');

/**
 * Shows a global table with multi-Region eventual consistency: Regions respond on their own and converge
 * later.
 */
export const mrecGlobalTableScenario = defineVariant({
  selectedBy: { view: 'copies', copies: 'regions', globalMode: 'mrec' },
  params: mrecParams,
  validateParams: validateDynamoDbAppParams,
  presets: {
    'global-tables': {
      title: 'Global table with eventual consistency',
      description:
        'Each Region responds locally and replicates asynchronously. When two writes conflict, the later timestamp silently wins.',
      seed: 43,
      settings: CROSS_REGION_TIMINGS,
    },
    'global-tables-eventual': {
      title: 'Eventual consistency during a partition',
      description:
        'Oregon keeps serving reads and writes during a network partition. When it heals, one side’s acknowledged writes are lost.',
      seed: 3,
      settings: CROSS_REGION_TIMINGS,
      faults: oregonPartitionAndHealFaults,
    },
    'global-tables-clock-skew': {
      title: 'Last writer wins with clock skew',
      description:
        'Oregon’s clock is 400 ms ahead, so its older writes overwrite newer ones from Regions that have not seen them yet.',
      seed: 108,
      settings: CROSS_REGION_TIMINGS,
      faults: [{ at: 0, fault: 'clock', nodes: ['oregon'], offsetMs: 400, driftPpm: 0 }],
    },
  },
  roles: mrecRoles,
  actors: (params) => [
    ...createNodesWithRole('region', GLOBAL_TABLE_REGIONS),
    ...createDynamoDbAppNodes('region app', params),
  ],
  durationMs: (params) => params.copiesMs,
  network: (params) => ({ latency: params.regionDelay, latencyByRole: { 'region app': params.appDelay } }),
  properties: mrecProperties,
  mutants: {
    'arrival-order': {
      description: 'the last version to arrive wins, regardless of its timestamp',
      breaks: 'cross-Region convergence',
      roles: { region: createMrecRegionProtocol({ ...CORRECT_MREC_RULES, shouldReplace: () => true }) },
      preset: 'global-tables',
    },
    'non-monotonic-timestamps': {
      description:
        'a Region timestamps writes with its local clock, even if the current version has a later timestamp',
      breaks: 'read-your-writes within a Region',
      roles: { region: createMrecRegionProtocol({ ...CORRECT_MREC_RULES, keepsTimestampsMonotonic: false }) },
      preset: 'global-tables-clock-skew',
    },
  },
  metrics: globalTableMetrics,
  createMetricsCollector: createMrecMetricsCollector,
  presentation: {
    lanes: ['region'],
    states: regionStateStyles,
    messages: {
      ...dynamoDbApiMessageStyles,
      Ship: { style: 'data', legend: 'replication' },
      Got: { style: 'reply', legend: 'response', noun: 'acknowledgment' },
    },
    charts: [
      {
        title: 'replication lag',
        unit: 'ms',
        series: GLOBAL_TABLE_REGIONS.map((region, i) => ({
          name: `${region} not shipped`,
          legend: `${region}`,
          tone: (['strong', 'secondary', 'warning'] as const)[i] ?? 'quiet',
          chartType: 'line' as const,
        })),
      },
    ],
    headline: formatMrecHeadline,
    span: findMrecHighlightSpan,
    window: getTimeWindowWithoutIdleEnd,
    footer:
      'Shows one item, with one node per Region. The lag is shortened to fit (Developer Guide, global tables).',
  },
});
