import {
  CLIENT_MESSAGE_STYLES,
  defineScenario,
  exemptWipedDisks,
  getNetworkConfig,
  type LiveSimulationState,
  NON_BYZANTINE_FAULTS,
} from '@quorum/sim';
import { calculations } from './calculations.ts';
import { describeNode } from './describe-node.ts';
import { createPaxosMetricsCollector, metrics } from './metrics.ts';
import { mutants } from './mutants.ts';
import { params, validatePaxosParams } from './params.ts';
import {
  findPaxosHighlightSpan,
  formatPaxosAssumptionsFooter,
  formatPaxosHeadline,
  getPaxosTimeWindow,
} from './presentation.ts';
import { presets } from './presets.ts';
import { properties } from './properties.ts';
import { type PaxosStates, paxosRoles } from './protocol.ts';
import { stories } from './stories.ts';
import { vocabulary } from './vocabulary.ts';

/** Returns the leader with the highest ballot. */
function findLeader(world: LiveSimulationState<PaxosStates>): string | undefined {
  let best: { id: string; ballot: number } | undefined;
  for (const { id, state } of world.listStates('leader')) {
    if (state.role === 'leading' && state.ballot > (best?.ballot ?? 0)) best = { id, ballot: state.ballot };
  }
  return best?.id;
}

export default defineScenario({
  id: 'paxos',
  title: 'Paxos',
  summary: 'Consensus with ballots and quorums: basic Paxos, dueling proposers and Multi-Paxos.',
  topic: 'consensus',
  sources: [
    'Lamport, Paxos Made Simple (ACM SIGACT News 32(4), 2001)',
    'Howard, Malkhi & Spiegelman, Flexible Paxos: Quorum Intersection Revisited (OPODIS 2016)',
    'Fischer, Lynch & Paterson, Impossibility of Distributed Consensus with One Faulty Process (JACM 32(2), 1985)',
  ],
  params,
  validateParams: validatePaxosParams,
  presets,
  stories,
  vocabulary,
  roles: paxosRoles,
  actors: (params) => {
    const createActors = (prefix: string, role: string, count: number) =>
      Array.from({ length: count }, (_, i) => ({ id: `${prefix}${i + 1}`, role }));
    return [
      ...createActors('p', params.multi ? 'leader' : 'proposer', params.proposers),
      ...createActors('a', 'acceptor', params.acceptors),
      ...createActors('l', 'learner', params.learners),
      ...(params.multi ? createActors('c', 'client', params.clients) : []),
    ];
  },
  durationMs: (params) => params.duration,
  network: (params) => ({
    ...getNetworkConfig(params),
    disk: params.fsync,
  }),
  targets: {
    leader: findLeader,
    standby: (world) => {
      const leaderId = findLeader(world);
      return world.actors.filter((a) => a.role === 'leader' && a.id !== leaderId).map((a) => a.id);
    },
    acceptor: (world) =>
      world.actors.filter((a) => a.role === 'acceptor' && world.isUp(a.id)).map((a) => a.id),
  },
  exemptions: [
    exemptWipedDisks(
      /^[ap]/,
      'Paxos assumes that a node never forgets the ballots that it has used, promised or accepted.',
    ),
  ],
  faultModel: NON_BYZANTINE_FAULTS,
  properties,
  mutants,
  metrics,
  createMetricsCollector: createPaxosMetricsCollector,
  describeNode,
  countdowns: { election: 'election timeout' },
  presentation: {
    leadsWithCluster: true,
    lanes: ['proposer', 'leader', 'acceptor', 'learner'],
    states: {
      'phase 1': { tone: 'warning', legend: 'phase 1', verb: 'starts phase 1 of' },
      preparing: { tone: 'warning', legend: 'phase 1' },
      'phase 2': { tone: 'strong', legend: 'phase 2', verb: 'starts phase 2 of' },
      waits: { tone: 'quiet', legend: 'waiting', verb: 'backs off for' },
      done: { tone: 'good', legend: 'value learned', verb: 'has learned' },
      leader: { tone: 'strong', legend: 'leader', staleLegend: 'stale leader' },
      standby: { tone: 'quiet', legend: 'waiting' },
      idle: { tone: 'quiet', legend: 'waiting' },
      promised: { tone: 'warning', legend: 'phase 1', verb: 'has promised' },
      accepted: { tone: 'strong', legend: 'phase 2', verb: 'has accepted' },
      learning: { tone: 'quiet', legend: 'waiting' },
      gap: { tone: 'secondary', legend: 'gap in the log', verb: 'is missing' },
      knows: { tone: 'good', legend: 'value learned', verb: 'has learned' },
    },
    messages: {
      Prepare: { style: 'request', legend: 'Prepare, Promise', noun: 'Prepare' },
      Promise: { style: 'request', legend: 'Prepare, Promise', noun: 'Promise' },
      Accept: { style: 'data', legend: 'Accept, Accepted', noun: 'Accept' },
      Accepted: { style: 'data', legend: 'Accept, Accepted', noun: 'Accepted' },
      Refused: { style: 'bad', legend: 'rejected', noun: 'rejection' },
      Chosen: { style: 'quiet', legend: 'other messages', noun: 'chosen value' },
      Missing: { style: 'quiet', legend: 'other messages', noun: 'catch-up request' },
      Heartbeat: { style: 'quiet', legend: 'other messages', noun: 'heartbeat' },
      ...CLIENT_MESSAGE_STYLES.background,
    },
    headline: formatPaxosHeadline,
    span: findPaxosHighlightSpan,
    footer: formatPaxosAssumptionsFooter,
    window: getPaxosTimeWindow,
  },
  calculations,
});
