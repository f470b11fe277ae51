import { defineVariant } from '../../../../src/sim/scenario-group.ts';
import { createDynamoDbAppNodes, createNodesWithRole } from '../app.ts';
import {
  CROSS_REGION_TIMINGS,
  GLOBAL_TABLE_REGIONS,
  globalTableMetrics,
  oregonPartitionAndHealFaults,
  regionStateStyles,
} from '../global-tables.ts';
import { validateDynamoDbAppParams } from '../params.ts';
import { dynamoDbApiMessageStyles, getTimeWindowWithoutIdleEnd } from '../presentation.ts';
import { createMrecMetricsCollector } from './metrics.ts';
import { mrecParams } from './params.ts';
import { findMrecHighlightSpan, formatMrecHeadline } from './presentation.ts';
import { mrecProperties } from './properties.ts';
import { CORRECT_MREC_RULES, createMrecRegionProtocol } from './protocol.ts';
import { mrecQuestionGenerators } from './question-generators.ts';
import { mrecRoles } from './roles.ts';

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
  questionGenerators: mrecQuestionGenerators,
});
