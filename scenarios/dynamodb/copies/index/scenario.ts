import { defineVariant } from '../../../../src/sim/scenario-group.ts';
import { createDynamoDbAppNodes } from '../app.ts';
import { validateDynamoDbAppParams } from '../params.ts';
import { dynamoDbApiMessageStyles, getTimeWindowWithoutIdleEnd } from '../presentation.ts';
import { createGsiMetricsCollector, gsiMetrics } from './metrics.ts';
import { gsiParams } from './params.ts';
import { findLongestIndexLagSpan, formatGsiHeadline } from './presentation.ts';
import { gsiProperties } from './properties.ts';
import { CORRECT_GSI_RULES, createBaseTableProtocol, createGsiProtocol } from './protocol.ts';
import { gsiRoles } from './roles.ts';

/** Shows how a global secondary index lags behind its base table. */
export const gsiLagScenario = defineVariant({
  selectedBy: { view: 'copies', copies: 'index' },
  params: gsiParams,
  validateParams: validateDynamoDbAppParams,
  presets: {
    'gsi-lag': {
      title: 'Stale reads from a GSI',
      description:
        'The index is updated asynchronously, so a query can miss an item that was just written or return one that no longer matches.',
      seed: 20,
      settings: {
        apps: 2,
        think: 'uniform:16:40',
        indexLag: 'uniform:5:30',
        copiesMs: 560,
        settle: 330,
      },
      faults: [
        { at: 95, fault: 'partition', groups: [['index'], ['table']] },
        { at: 150, fault: 'heal' },
      ],
    },
  },
  roles: gsiRoles,
  actors: (params) => [
    { id: 'table', role: 'base' },
    { id: 'index', role: 'gsi' },
    ...createDynamoDbAppNodes('index app', params),
  ],
  durationMs: (params) => params.copiesMs,
  network: (params) => ({ latency: params.azDelay, latencyByRole: { 'index app': params.appDelay } }),
  properties: gsiProperties,
  mutants: {
    'index-ignores-versions': {
      description: 'the index applies updates in arrival order and ignores their versions',
      breaks: 'monotonic index updates',
      roles: { gsi: createGsiProtocol({ ...CORRECT_GSI_RULES, ignoresOlderVersions: false }) },
      preset: 'gsi-lag',
    },
    'no-index-retries': {
      description: 'the table never resends a lost index update',
      breaks: 'index convergence',
      roles: { base: createBaseTableProtocol({ ...CORRECT_GSI_RULES, resendsUnconfirmed: false }) },
      preset: 'gsi-lag',
    },
  },
  metrics: gsiMetrics,
  createMetricsCollector: createGsiMetricsCollector,
  presentation: {
    lanes: ['base', 'gsi'],
    states: {
      empty: { tone: 'quiet', legend: 'no order yet' },
      placed: { tone: 'faded', legend: 'placed' },
      paid: { tone: 'secondary', legend: 'paid' },
      packed: { tone: 'warning', legend: 'packed' },
      shipped: { tone: 'strong', legend: 'shipped' },
      delivered: { tone: 'good', legend: 'delivered' },
    },
    messages: {
      ...dynamoDbApiMessageStyles,
      Change: { style: 'data', legend: 'index update' },
      Applied: { style: 'reply', legend: 'response', noun: 'acknowledgment' },
    },
    charts: [
      {
        title: 'index lag',
        unit: 'ms',
        series: [
          { name: 'index behind', legend: 'oldest pending update', tone: 'warning', chartType: 'area' },
        ],
      },
    ],
    headline: formatGsiHeadline,
    span: findLongestIndexLagSpan,
    window: getTimeWindowWithoutIdleEnd,
    footer:
      'Each node represents a replicated partition. AWS documents no upper bound on the lag (Developer Guide, GSI).',
  },
});
