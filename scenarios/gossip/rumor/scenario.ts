import { defineVariant, getNetworkConfig } from '@quorum/sim';
import { findHighestNumberedNode } from '../fault-targets.ts';
import { createRumorMetricsCollector, rumorMetrics } from './metrics.ts';
import { rumorParams } from './params.ts';
import {
  findRumorSpreadSpan,
  formatRumorFooter,
  formatRumorHeadline,
  getRumorTimeWindow,
} from './presentation.ts';
import { rumorProperties } from './properties.ts';
import { createRumorNodeProtocol, DEFAULT_RUMOR_NODE_RULES, rumorRoles } from './protocol.ts';
import { rumorQuestionGenerators } from './question-generators.ts';

/** The gossip variant in which a single update spreads to every node. */
export const rumorScenarioVariant = defineVariant({
  selectedBy: { mode: 'rumor' },
  params: rumorParams,
  validateParams(params) {
    if (params.interest > 0 && params.exchange !== 'push')
      return 'interest requires exchange=push, because it controls when a node stops pushing.';
    if (params.latency.mean >= params.interval)
      return `interval (${params.interval} ms) must be longer than the latency (${params.latency.text} ms), or a round ends before its messages arrive.`;
    return undefined;
  },
  presets: {
    spread: {
      title: 'Push gossip across ten nodes',
      description:
        'Each round, every informed node pushes to one random peer. The count doubles at first, but the last few nodes take longer to reach.',
      seed: 3,
    },
    'push-pull': {
      title: 'Push-pull gossip',
      description:
        'Uninformed nodes also ask their peers for updates, so the last few get the rumor quickly and the long tail disappears.',
      settings: { exchange: 'push-pull' },
    },
    'interest-lost': {
      title: 'The rumor dies out',
      description:
        'After a redundant push, a node stops gossiping half the time. This saves messages, but some nodes never get the update.',
      settings: { interest: 2, nodes: 10 },
      seed: 8,
    },
    'death-certificate': {
      title: 'A tombstone keeps an item deleted',
      description:
        'A node is partitioned while the item is deleted. It rejoins with the old value, but the tombstone (death certificate) overrides it.',
      settings: { story: 'delete', exchange: 'push-pull', nodes: 8, gap: 360, duration: 3200 },
      faults: [
        { at: 330, fault: 'partition', groups: [['@last'], ['@rest']] },
        { at: 720, fault: 'heal' },
      ],
    },
  },
  roles: rumorRoles,
  actors: (params) => [
    ...Array.from({ length: params.nodes }, (_, i) => ({ id: `n${i + 1}`, role: 'node' })),
    { id: 'c1', role: 'writer' },
  ],
  durationMs: (params) => params.duration,
  network: getNetworkConfig,
  targets: {
    last: findHighestNumberedNode,
    /** Resolves the fault target `@ignorant` to the nodes that do not have the item. */
    ignorant: (world) => world.listStates('node').flatMap(({ id, state }) => (state.item ? [] : [id])),
  },
  properties: rumorProperties,
  mutants: {
    'no-version-check': {
      description: 'a node keeps the last value it received without comparing versions',
      breaks: 'no resurrected values',
      roles: { node: createRumorNodeProtocol({ ...DEFAULT_RUMOR_NODE_RULES, shouldCompareVersions: false }) },
      preset: 'push-pull',
      settings: { story: 'rewrite', gap: 150 },
    },
    'no-death-certificate': {
      description: 'a delete removes the item without leaving a tombstone',
      breaks: 'no resurrected values',
      roles: { node: createRumorNodeProtocol({ ...DEFAULT_RUMOR_NODE_RULES, hasDeathCertificates: false }) },
      preset: 'death-certificate',
    },
    'version-before-value': {
      description: 'a node adopts a newer version number before it has the matching value',
      breaks: 'validity',
      roles: {
        node: createRumorNodeProtocol({ ...DEFAULT_RUMOR_NODE_RULES, shouldKeepVersionWithValue: false }),
      },
      preset: 'spread',
      settings: { exchange: 'pull' },
    },
    'never-forwards': {
      description: 'only the first node spreads the rumor, and the others never forward it',
      breaks: 'eventual delivery',
      roles: { node: createRumorNodeProtocol({ ...DEFAULT_RUMOR_NODE_RULES, shouldForward: false }) },
      preset: 'spread',
      settings: { nodes: 30, duration: 3000 },
    },
  },
  metrics: rumorMetrics,
  createMetricsCollector: createRumorMetricsCollector,
  presentation: {
    leadsWithCluster: true,
    lanes: ['node'],
    states: {
      uninformed: { tone: 'quiet', legend: 'uninformed' },
      informed: { tone: 'strong', legend: 'informed' },
      updated: { tone: 'secondary', legend: 'has the newer value', verb: 'now has' },
      deleted: { tone: 'accent', legend: 'tombstone', verb: 'has a tombstone for' },
      inactive: { tone: 'faded', legend: 'stopped gossiping' },
    },
    messages: {
      Write: { style: 'quiet', legend: 'request or ack', noun: 'write' },
      Done: { style: 'quiet', legend: 'request or ack', noun: 'ack' },
      Push: { style: 'data', legend: 'update', noun: 'push' },
      Pull: { style: 'quiet', legend: 'request or ack', noun: 'pull request' },
      Swap: { style: 'quiet', legend: 'request or ack', noun: 'push-pull request' },
      News: { style: 'data', legend: 'update', noun: 'update' },
      Known: { style: 'quiet', legend: 'request or ack', noun: 'duplicate notice' },
    },
    charts: [
      {
        title: 'Spread',
        unit: 'nodes',
        series: [
          {
            name: 'know',
            legend: 'informed',
            tone: 'strong',
            chartType: 'step',
            states: ['informed', 'updated', 'inactive'],
          },
          {
            name: 'gone',
            legend: 'have the tombstone',
            tone: 'accent',
            chartType: 'step',
            states: ['deleted'],
          },
        ],
      },
    ],
    headline: formatRumorHeadline,
    headlineChart: () => 'Spread',
    span: findRumorSpreadSpan,
    window: getRumorTimeWindow,
    footer: formatRumorFooter,
  },
  questionGenerators: rumorQuestionGenerators,
});
