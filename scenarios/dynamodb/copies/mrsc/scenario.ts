import { defineVariant } from '../../../../src/sim/scenario-group.ts';
import { createDynamoDbAppNodes, createNodesWithRole } from '../app.ts';
import {
  CROSS_REGION_TIMINGS,
  GLOBAL_TABLE_REGIONS,
  globalTableMetrics,
  globalTableParams,
  oregonPartitionAndHealFaults,
  regionStateStyles,
} from '../global-tables.ts';
import { validateDynamoDbAppParams } from '../params.ts';
import { dynamoDbApiMessageStyles, getTimeWindowWithoutIdleEnd } from '../presentation.ts';
import { createMrscMetricsCollector } from './metrics.ts';
import { findFirstWriteSpan, formatMrscHeadline } from './presentation.ts';
import { mrscProperties } from './properties.ts';
import { createMrscRegionProtocol } from './protocol.ts';
import { mrscRoles } from './roles.ts';
import { CORRECT_MRSC_RULES } from './state.ts';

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
  metrics: globalTableMetrics,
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
