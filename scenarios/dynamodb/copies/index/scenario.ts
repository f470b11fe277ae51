import type { SimulationRun } from '@quorum/sim';
import { countReachableNodes, defineVariant, getEventsOfKind, getViolationHeadline } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
import { createDynamoDbAppNodes } from '../app.ts';
import { validateDynamoDbAppParams } from '../params.ts';
import { dynamoDbApiMessageStyles, getTimeWindowWithoutIdleEnd } from '../presentation.ts';
import { createGsiMetricsCollector, type GsiMetrics, gsiMetrics } from './metrics.ts';
import { type GsiParams, gsiParams } from './params.ts';
import { gsiProperties } from './properties.ts';
import { CORRECT_GSI_RULES, createBaseTableProtocol, createGsiProtocol } from './protocol.ts';
import { gsiRoles, ORDER_STATUSES } from './roles.ts';

const VIOLATION_HEADLINES = {
  'monotonic index updates': 'The index reverts to an older value',
  'index convergence': 'A write never reaches the index',
};

function formatGsiHeadline(run: SimulationRun<GsiParams, GsiMetrics>): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { stale_queries, index_lag_max_ms = 0 } = run.metrics;
  const lagSummary =
    countReachableNodes(run, ['table'], ['index']) === 0
      ? 'The GSI stops receiving updates'
      : `The GSI lags by up to ${Math.round(index_lag_max_ms)} ms`;
  return stale_queries > 0
    ? `${lagSummary}: ${formatCountWithNoun(stale_queries, 'stale query', 'stale queries')}`
    : `${lagSummary}, but no query is stale`;
}

const getStatusRank = (status: string) => ORDER_STATUSES.indexOf(status);

/** Finds the change that took the longest to reach the index. */
function findLongestIndexLagSpan(run: SimulationRun) {
  const listStatusChanges = (node: string) =>
    getEventsOfKind(run, 'state').filter((event) => event.node === node && event.state !== 'empty');
  const applied = listStatusChanges('index');
  const lags = listStatusChanges('table').flatMap((write) => {
    // If a later change overtook this one, the lag ends when the later change is applied.
    const to = applied.find(
      (event) => event.at >= write.at && getStatusRank(event.state) >= getStatusRank(write.state),
    )?.at;
    return to === undefined ? [] : [{ from: write.at, to, status: write.state }];
  });
  const [worst] = lags.sort((a, b) => b.to - b.from - (a.to - a.from));
  return (
    worst && {
      from: worst.from,
      to: worst.to,
      label: `${formatUsAsMs(worst.to - worst.from)} until the index shows ${worst.status}`,
    }
  );
}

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
