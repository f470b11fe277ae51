import type { MetricsCollector, RunMetrics, SimulationRun } from '@quorum/sim';
import { defineVariant, getCompletedOperations, getFaultEvents, getViolationHeadline } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
import { omit } from 'es-toolkit/object';
import { createDynamoDbAppNodes, createNodesWithRole } from '../app.ts';
import {
  CROSS_REGION_TIMINGS,
  findLostWrites,
  GLOBAL_TABLE_REGIONS,
  type GlobalTableParams,
  globalTableMetrics,
  globalTableParams,
  oregonPartitionAndHealFaults,
  RegionsByWriteTracker,
  regionStateStyles,
} from '../global-tables.ts';
import { AppOperationStats, StaleReadTracker } from '../metrics.ts';
import { validateDynamoDbAppParams } from '../params.ts';
import { dynamoDbApiMessageStyles, getTimeWindowWithoutIdleEnd } from '../presentation.ts';
import { AcknowledgedPutTracker } from '../properties.ts';
import { matchEvent } from './event-data.ts';
import { listSurvivingMrscWrites, listWritesInRegion, mrscProperties } from './properties.ts';
import { createMrscRegionProtocol } from './protocol.ts';
import { type MrscStates, mrscRoles } from './roles.ts';
import { CORRECT_MRSC_RULES } from './state.ts';

// Only eventually consistent global tables measure replication lag and lose writes to older ones.
const mrscMetrics = omit(globalTableMetrics, ['replication_lag_ms', 'replication_lag_max_ms', 'newer_lost']);

function createMrscMetricsCollector() {
  const operationStats = new AppOperationStats();
  const counts = { stale_strong_reads: 0, not_in_two_regions: 0, conflicts: 0 };
  const reads = new StaleReadTracker();
  const puts = new AcknowledgedPutTracker();
  const locations = new RegionsByWriteTracker();
  return {
    eventKinds: ['invoke', 'return', 'note'],
    changed({ role, node, after }) {
      if (role === 'strong' && after) locations.recordStored(listWritesInRegion(after), node);
      return undefined;
    },
    event(event) {
      const acknowledged = puts.observe(event);
      if (acknowledged !== undefined && locations.getRegions(acknowledged).length < 2)
        counts.not_in_two_regions++;
      if (matchEvent(event, 'cancel')) counts.conflicts++;
      const operation = operationStats.observe(event);
      if (operation && reads.observeAndCheckStale(operation)) counts.stale_strong_reads++;
      return undefined;
    },
    end: (world) => ({
      ...operationStats.getMetrics(),
      ...counts,
      lost_updates: findLostWrites(puts, listSurvivingMrscWrites(world)).length,
      ...reads.getMetrics(),
    }),
  } satisfies MetricsCollector<MrscStates>;
}

type MrscMetrics = RunMetrics<typeof mrscMetrics, typeof createMrscMetricsCollector>;

const VIOLATION_HEADLINES = {
  'strong reads are linearizable': 'Stale read: a strong read returns an overwritten value',
  'read-your-writes within a Region': 'Read-your-writes violated within a Region',
  'acknowledged writes are in two Regions': 'An acknowledged write exists in only one Region',
  'no acknowledged write is lost': 'An acknowledged write is lost',
};

function formatMrscHeadline(run: SimulationRun<GlobalTableParams, MrscMetrics>): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { failed, unknown, write_ms = 0, conflicts } = run.metrics;
  return getFaultEvents(run, 'partition', 'crash', 'cut').length > 0
    ? `Strong consistency: no data lost, but ${formatCountWithNoun(failed + unknown, 'operation')} failed`
    : `Strong consistency: writes take ${Math.round(write_ms)} ms, with ${formatCountWithNoun(conflicts, 'conflict')}`;
}

/** Finds the period that the first successful write spent waiting for a second Region. */
function findFirstWriteSpan(run: SimulationRun) {
  const write = getCompletedOperations(run).find(({ call, end }) => call.f === 'put' && end.outcome === 'ok');
  return (
    write && {
      from: write.call.at,
      to: write.end.at,
      label: `${formatUsAsMs(write.end.at - write.call.at)} to reach two Regions`,
    }
  );
}

/** Shows a global table with multi-Region strong consistency: Regions agree before they respond. */
export const mrscGlobalTableScenario = defineVariant({
  selectedBy: { view: 'copies', copies: 'regions', globalMode: 'mrsc' },
  params: globalTableParams,
  validateParams(params) {
    if (params.clientTimeout < 4 * params.regionDelay.mean)
      return `clientTimeout (${params.clientTimeout} ms) must be at least four times regionDelay (mean ${params.regionDelay.mean} ms), because a write takes two cross-Region round trips.`;
    return validateDynamoDbAppParams(params);
  },
  presets: {
    'global-tables-strong': {
      title: 'Strong consistency during a partition',
      description:
        'Each write waits for a second Region, and concurrent writes conflict. While isolated, Oregon rejects requests to stay consistent.',
      seed: 6,
      settings: CROSS_REGION_TIMINGS,
      faults: oregonPartitionAndHealFaults,
    },
  },
  roles: mrscRoles,
  actors: (params) => [
    ...createNodesWithRole('strong', GLOBAL_TABLE_REGIONS),
    ...createDynamoDbAppNodes('region app', params),
  ],
  durationMs: (params) => params.copiesMs,
  network: (params) => ({ latency: params.regionDelay, latencyByRole: { 'region app': params.appDelay } }),
  properties: mrscProperties,
  mutants: {
    'acknowledges-locally': {
      description: 'a write is acknowledged as soon as the local Region has stored it',
      breaks: 'acknowledged writes are in two Regions',
      roles: { strong: createMrscRegionProtocol({ ...CORRECT_MRSC_RULES, writeQuorum: 1 }) },
      preset: 'global-tables-strong',
    },
    'reads-locally': {
      description: 'a Region serves strongly consistent reads without contacting a quorum',
      breaks: 'strong reads are linearizable',
      roles: { strong: createMrscRegionProtocol({ ...CORRECT_MRSC_RULES, readsFromQuorum: false }) },
      preset: 'global-tables-strong',
    },
    'ignores-promises': {
      description: 'a Region ignores its Paxos promises and accepts every concurrent write',
      breaks: 'no acknowledged write is lost',
      roles: { strong: createMrscRegionProtocol({ ...CORRECT_MRSC_RULES, honorsPromises: false }) },
      preset: 'global-tables-strong',
    },
  },
  metrics: mrscMetrics,
  createMetricsCollector: createMrscMetricsCollector,
  presentation: {
    lanes: ['strong'],
    states: { ...regionStateStyles, isolated: { tone: 'bad', legend: 'isolated' } },
    messages: {
      ...dynamoDbApiMessageStyles,
      Claim: { style: 'request', legend: 'request', noun: 'Paxos prepare' },
      Claimed: { style: 'reply', legend: 'response', noun: 'Paxos promise' },
      Accept: { style: 'data', legend: 'replication' },
      Accepted: { style: 'reply', legend: 'response', noun: 'acknowledgment' },
      Latest: { style: 'quiet', legend: 'quorum read' },
      Have: { style: 'quiet', legend: 'quorum read' },
    },
    headline: formatMrscHeadline,
    span: findFirstWriteSpan,
    window: getTimeWindowWithoutIdleEnd,
    footer:
      'AWS has not published how MRSC works, so this model uses one Paxos register per item (Developer Guide, global tables).',
  },
});
