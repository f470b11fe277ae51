import { createRetryingClient } from '../../src/sim/client.ts';
import type { NodeContext } from '../../src/sim/protocol.ts';
import { defineScenario, NON_BYZANTINE_FAULTS } from '../../src/sim/scenario.ts';
import { pickRandomElement } from '../../src/sim/selection.ts';
import { crdtCalculations } from './calculations.ts';
import { describeNode } from './describe-node.ts';
import { crdtMetrics, createCrdtMetricsCollector } from './metrics.ts';
import { crdtMutants } from './mutants.ts';
import { type CrdtParams, crdtParams, validateCrdtParams } from './params.ts';
import {
  findCrdtHighlightSpan,
  formatCrdtHeadline,
  getCrdtTimelineCrop,
  listCrdtHeadlineChecks,
} from './presentation.ts';
import { crdtPresets } from './presets.ts';
import { crdtProperties } from './properties.ts';
import {
  createCrdtReplicaProtocol,
  EMPTY_REPLICA_LABEL,
  LOCAL_UPDATE_LABEL,
  MERGED_STATE_LABEL,
} from './protocol.ts';
import { crdtQuestionGenerators } from './question-generators.ts';

const ELEMENTS = ['a', 'b', 'c'];

/** Each client talks only to its nearby replica. */
const clientProtocol = createRetryingClient<CrdtParams>({
  servers: (ctx) => ctx.nodesWithRole('replica'),
  preferredServer: (ctx) => getCrdtReplicaForClient(ctx.nodeId, ctx.params),
  thinkTime: (params) => params.think,
  retryMs: () => 200,
  timeoutMs: () => 200,
  failover: 'up',
  nextOperation(ctx, _n, op) {
    if (ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000) return undefined;
    return ctx.random() < ctx.params.reads ? { f: 'read', key: '', value: null } : chooseUpdate(ctx, op);
  },
});

function chooseUpdate(ctx: NodeContext<CrdtParams>, op: number) {
  switch (ctx.params.type) {
    case 'g-counter':
      return { f: 'inc', key: '', value: ctx.randomInt(1, 3) };
    case 'pn-counter':
      return { f: ctx.random() < 0.5 ? 'inc' : 'dec', key: '', value: ctx.randomInt(1, 3) };
    case 'or-set': {
      const element = pickRandomElement(ctx, ELEMENTS);
      return { f: ctx.random() < 0.6 ? 'add' : 'remove', key: '', value: element };
    }
    case 'lww-register':
      return { f: 'write', key: '', value: `v${op}` };
  }
}

/** Spreads clients evenly over the replicas, so that a partition leaves some on each side. */
export const getCrdtReplicaForClient = (name: string, params: CrdtParams): string =>
  `n${1 + Math.floor(((Number(name.slice(1)) - 1) * params.nodes) / Math.max(1, params.clients))}`;

export default defineScenario({
  id: 'crdt',
  title: 'CRDTs',
  summary:
    'Counters, sets, and registers that converge without coordination, and the guarantees they cannot provide.',
  topic: 'state',
  sources: [
    'Shapiro, Preguiça, Baquero & Zawirski, A comprehensive study of convergent and commutative replicated data types (INRIA RR-7506, 2011)',
    'Almeida, Shoker & Baquero, Delta state replicated data types (JPDC 2018)',
    'Bailis et al., Coordination avoidance in database systems (VLDB 2014)',
  ],
  aliases: {
    mutants: { 'one-slot': 'shared-counter-entry', 'tells-once': 'gossips-once' },
  },
  params: crdtParams,
  validateParams: validateCrdtParams,
  presets: crdtPresets,
  roles: { replica: createCrdtReplicaProtocol(), client: clientProtocol },
  actors: (params) => [
    ...Array.from({ length: params.nodes }, (_, i) => ({ id: `n${i + 1}`, role: 'replica' })),
    ...Array.from({ length: params.clients }, (_, i) => ({ id: `c${i + 1}`, role: 'client' })),
  ],
  durationMs: (params) => params.duration,
  network: (params) => ({
    latency: params.latency,
    loss: params.loss,
    duplicate: params.duplicate,
    latencyByRole: { client: params.near },
  }),
  targets: {
    replica: (world) => world.actors.filter((a) => a.role === 'replica' && world.isUp(a.id)).map((a) => a.id),
  },
  faultModel: NON_BYZANTINE_FAULTS,
  properties: crdtProperties,
  mutants: crdtMutants,
  metrics: crdtMetrics,
  createMetricsCollector: createCrdtMetricsCollector,
  warnings: [{ metric: 'lost', text: 'updates lost' }],
  describeNode,
  presentation: {
    lanes: ['replica'],
    states: {
      [EMPTY_REPLICA_LABEL]: { tone: 'quiet', legend: 'empty' },
      [LOCAL_UPDATE_LABEL]: { tone: 'secondary', legend: 'local update', verb: 'updates its value to' },
      [MERGED_STATE_LABEL]: { tone: 'strong', legend: 'merged state', verb: 'now has' },
    },
    messages: {
      State: { style: 'data', legend: 'gossip' },
      Digest: { style: 'quiet', legend: 'digest only' },
      Request: { style: 'request', legend: 'client request' },
      Answer: { style: 'reply', legend: 'response' },
      Refusal: { style: 'bad', legend: 'rejection' },
    },
    headline: formatCrdtHeadline,
    headlineChecks: listCrdtHeadlineChecks,
    span: findCrdtHighlightSpan,
    window: getCrdtTimelineCrop,
    footer: (params: CrdtParams, isQuestion) => (isQuestion ? undefined : FOOTERS[params.type]),
  },
  questionGenerators: crdtQuestionGenerators,
  calculations: crdtCalculations,
});

const FOOTERS: Readonly<Record<CrdtParams['type'], string>> = {
  'g-counter':
    'Each replica has its own entry. A correct merge keeps each maximum, and the value is their sum (Shapiro et al. 2011).',
  'pn-counter':
    'One G-Counter tracks increments and another tracks decrements. The value is their difference (Shapiro et al. 2011).',
  'or-set':
    'Each add creates a unique tag, and a remove deletes only the tags it has observed (Shapiro et al. 2011).',
  'lww-register':
    'The write with the highest (timestamp, replica ID) wins, and the other is discarded (Shapiro et al. 2011).',
};
