import {
  CLIENT_MESSAGE_STYLES,
  defineScenario,
  describeDurationDistribution,
  exemptWipedDisks,
  getNetworkConfig,
  NON_BYZANTINE_FAULTS,
  RESPONSE_STYLE,
} from '@quorum/sim';
import { capMetrics, createCapMetricsCollector } from './metrics.ts';
import { capMutants } from './mutants.ts';
import { capParams } from './params.ts';
import { findCapHighlightSpan, formatCapHeadline, listCapHeadlineChecks } from './presentation.ts';
import { capProperties } from './properties.ts';
import { capQuestionGenerators } from './question-generators.ts';
import { capRoles, describeNode } from './roles.ts';
import { stories } from './stories.ts';
import { vocabulary } from './vocabulary.ts';

const PARTITION_AND_HEAL = [
  { at: 350, fault: 'partition', groups: [['n1', 'n2'], ['@rest']] },
  { at: 700, fault: 'heal' },
] as const;

export default defineScenario({
  id: 'cap',
  title: 'CAP theorem',
  summary:
    'During a network partition, a replicated store either rejects requests (CP) or lets replicas diverge (AP).',
  topic: 'consistency',
  sources: [
    'Gilbert & Lynch, Brewer’s conjecture and the feasibility of consistent, available, partition-tolerant web services (2002)',
    'Attiya, Bar-Noy & Dolev, Sharing memory robustly in message-passing systems (J. ACM 1995)',
    'Abadi, Consistency tradeoffs in modern distributed database system design: PACELC (IEEE Computer 2012)',
    'DeCandia et al., Dynamo: Amazon’s highly available key-value store (SOSP 2007)',
  ],
  params: capParams,
  presets: {
    'cp-partition': {
      title: 'CP: consistent during a partition',
      description:
        'A partition separates two replicas from the other three. The minority side rejects requests, so no client reads a stale value.',
      settings: { mode: 'cp' },
      faults: PARTITION_AND_HEAL,
    },
    'ap-partition': {
      title: 'AP: available during a partition',
      description:
        'Both sides of the partition keep serving requests and diverge. When it heals, last write wins discards some acknowledged writes.',
      settings: { mode: 'ap' },
      faults: PARTITION_AND_HEAL,
    },
    'heal-and-merge': {
      title: 'Merging conflicts after a partition',
      description:
        'Concurrent writes are kept as siblings. No data is lost, but a client has to resolve the conflict.',
      settings: { mode: 'ap', merge: 'siblings', settle: 450 },
      faults: PARTITION_AND_HEAL,
    },
    'pacelc-latency': {
      title: 'PACELC: latency versus consistency',
      description:
        'Even without a partition, every operation waits for a cross-region majority. Compare the latency with mode=ap.',
      settings: { mode: 'cp', nodes: 3, latency: 'uniform:30:50', quorumTimeout: 300, clientTimeout: 400 },
    },
  },
  stories,
  vocabulary,
  roles: capRoles,
  actors: (params) => [
    ...Array.from({ length: params.nodes }, (_, i) => ({
      id: `n${i + 1}`,
      role: params.mode === 'cp' ? 'quorum' : 'eventual',
    })),
    ...Array.from({ length: params.clients }, (_, i) => ({ id: `c${i + 1}`, role: 'client' })),
  ],
  validateParams(params) {
    if (params.mode === 'cp' && params.quorumTimeout >= params.clientTimeout)
      return `quorumTimeout (${params.quorumTimeout} ms) must be shorter than clientTimeout (${params.clientTimeout} ms). Otherwise, clients time out before the replica can reject the request.`;
    if (params.settle >= params.duration)
      return `settle (${params.settle} ms) must be shorter than duration (${params.duration} ms). Otherwise, no operation can start.`;
    return undefined;
  },
  durationMs: (params) => params.duration,
  network: (params) => ({
    ...getNetworkConfig(params),
    latencyByRole: { client: params.near },
  }),
  targets: {
    replica: (world) => world.actors.filter((a) => a.role !== 'client' && world.isUp(a.id)).map((a) => a.id),
  },
  exemptions: [
    exemptWipedDisks(
      /^n/,
      'A replica that loses its disk forgets writes that it has acknowledged, and the other replicas may not have them.',
    ),
  ],
  faultModel: NON_BYZANTINE_FAULTS,
  properties: capProperties,
  mutants: capMutants,
  metrics: capMetrics,
  createMetricsCollector: createCapMetricsCollector,
  warnings: [
    { metric: 'lost_writes', text: 'writes lost' },
    { metric: 'stale_reads', text: 'stale reads' },
    { metric: 'ops_failed', text: 'requests rejected' },
  ],
  describeNode,
  presentation: {
    leadsWithCluster: true,
    lanes: ['quorum', 'eventual'],
    states: {
      serving: { tone: 'strong', legend: 'up' },
      rejecting: { tone: 'bad', legend: 'no majority' },
      siblings: { tone: 'accent', legend: 'siblings' },
    },
    messages: {
      Query: { style: 'quiet', legend: 'version query' },
      Version: RESPONSE_STYLE,
      Store: { style: 'data', legend: 'replication', noun: 'replicated write' },
      Stored: RESPONSE_STYLE,
      Share: { style: 'data', legend: 'replication', noun: 'sync message' },
      ...CLIENT_MESSAGE_STYLES.prominent,
    },
    headline: formatCapHeadline,
    headlineChecks: listCapHeadlineChecks,
    span: findCapHighlightSpan,
    footer: (params) =>
      params.mode === 'cp'
        ? `Each operation reads from a majority, then writes to a majority (Attiya, Bar-Noy & Dolev 1995). One-way latency: ${describeDurationDistribution(params.latency.text)}.`
        : `Replicas respond locally and sync every ${params.sync} ms. On a conflict, ${params.merge === 'lww' ? 'the last write wins' : 'both versions are kept'}. One-way latency: ${describeDurationDistribution(params.latency.text)}.`,
  },
  questionGenerators: capQuestionGenerators,
});
