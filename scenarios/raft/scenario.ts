import {
  defineScenario,
  exemptWipedDisks,
  getNetworkConfig,
  type LiveSimulationState,
  NON_BYZANTINE_FAULTS,
  RESPONSE_STYLE,
} from '@quorum/sim';
import { describeNode } from './describe-node.ts';
import { findEvents } from './event-data.ts';
import { createRaftMetricsCollector, metrics } from './metrics.ts';
import { mutants } from './mutants.ts';
import { params } from './params.ts';
import { findRaftHighlightSpan, formatRaftAssumptionsFooter, formatRaftHeadline } from './presentation.ts';
import { presets } from './presets.ts';
import { properties } from './properties.ts';
import { calculations, raftQuestionGenerators } from './question-generators.ts';
import { type RaftStates, raftRoles } from './roles.ts';
import { getMinElectionTimeoutUs, type RaftServerState } from './server.ts';
import { stories } from './stories.ts';
import { vocabulary } from './vocabulary.ts';

/** Returns the leader with the highest term, since an older leader may not know that it was deposed. */
function findLeader(world: LiveSimulationState<RaftStates>): string | undefined {
  let best: { id: string; state: RaftServerState } | undefined;
  for (const server of world.listStates('server'))
    if (
      server.state.role.kind === 'leader' &&
      server.state.disk.currentTerm > (best?.state.disk.currentTerm ?? -1)
    )
      best = server;
  return best?.id;
}

function hasOldEntryOnMajority(state: RaftServerState): boolean {
  if (state.role.kind !== 'leader') return false;
  const matchIndexes = [state.disk.log.lastIndex, ...state.role.peers.map((p) => p.matchIndex)].sort(
    (a, b) => b - a,
  );
  const term = state.disk.log.termAt(matchIndexes[Math.floor(matchIndexes.length / 2)] ?? 0);
  return term !== undefined && term > 0 && term < state.disk.currentTerm;
}

export default defineScenario({
  id: 'raft',
  title: 'Raft',
  summary: 'Leader-based consensus: elections, log replication, membership changes, snapshots and reads.',
  topic: 'consensus',
  sources: [
    'Ongaro, Consensus: Bridging Theory and Practice (dissertation, Stanford, 2014)',
    'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (USENIX ATC 2014)',
  ],
  params,
  validateParams(params) {
    if (params.heartbeat >= params.electionTimeout.mean)
      return `heartbeat (${params.heartbeat} ms) must be shorter than the election timeout (${params.electionTimeout.text} ms), or followers will time out on a healthy leader. Try heartbeat=${Math.max(1, Math.round(getMinElectionTimeoutUs(params) / 3000) || Math.floor(params.electionTimeout.mean / 4))}.`;
    if (params.change === 'grow' && params.spare === 0)
      return 'change=grow needs servers to add. Set spare to 1 or more.';
    if (params.change === 'remove-leader' && params.nodes < 2)
      return 'change=remove-leader needs at least 2 nodes, so that one remains.';
    return undefined;
  },
  adviseOnParams: ({ nodes, electionTimeout: { min, mean } }) =>
    nodes > 1 && min === mean
      ? `A single number gives every server the same election timeout, so they tend to become candidates together and split the vote. Try a range, such as \`electionTimeout=uniform:${mean / 2}:${mean * 1.5}\`.`
      : undefined,
  presets,
  stories,
  vocabulary,
  roles: raftRoles,
  actors: (params) => [
    ...Array.from({ length: params.nodes + params.spare }, (_, i) => ({ id: `n${i + 1}`, role: 'server' })),
    ...Array.from({ length: params.clients }, (_, i) => ({ id: `c${i + 1}`, role: 'client' })),
    ...(params.change === 'none' ? [] : [{ id: 'operator', role: 'operator' }]),
  ],
  durationMs: (params) => params.duration,
  network: (params) => ({
    ...getNetworkConfig(params),
    disk: params.fsync,
  }),
  targets: {
    leader: findLeader,
    follower: (world) => {
      const leaderId = findLeader(world);
      return world
        .listStates('server')
        .map((s) => s.id)
        .filter((id) => id !== leaderId);
    },
    /**
     * A leader with an entry from an older term on a majority, which is the situation in figure 8 of the
     * paper.
     */
    exposed: (world) => world.listStates('server').find((s) => hasOldEntryOnMajority(s.state))?.id,
    /** The servers whose logs end in the same term as that leader's. */
    partner: (world) => {
      const exposed = world.listStates('server').find((s) => hasOldEntryOnMajority(s.state));
      if (!exposed) return undefined;
      const { lastTerm } = exposed.state.disk.log;
      return world
        .listStates('server')
        .filter((s) => s.id !== exposed.id && s.state.disk.log.lastTerm === lastTerm)
        .map((s) => s.id);
    },
    /** A server that has voted in an election that is still in progress. */
    voter: (world) =>
      world
        .listStates('server')
        .find(
          ({ state: { role, disk } }) =>
            role.kind === 'follower' && role.leader === null && disk.votedFor !== null,
        )?.id,
    candidate: (world) => world.listStates('server').find((s) => s.state.role.kind === 'candidate')?.id,
  },
  // No property depends on client state, heartbeat receipts or replication progress, so monitors can skip
  // such changes.
  isIgnorableChange: ({ role, before, after }) =>
    role !== 'server' ||
    !before ||
    !after ||
    (before.disk === after.disk &&
      before.commitIndex === after.commitIndex &&
      before.machine === after.machine &&
      (before.role === after.role || (before.role.kind === 'leader' && after.role.kind === 'leader'))),
  exemptions: [
    exemptWipedDisks(
      /^n/,
      'Raft assumes that a server never loses its term, vote or log, so one with an empty disk must rejoin as a new member.',
    ),
  ],
  faultModel: NON_BYZANTINE_FAULTS,
  properties,
  mutants,
  metrics,
  createMetricsCollector: createRaftMetricsCollector,
  describeNode,
  countdowns: { election: 'election timeout' },
  presentation: {
    leadsWithCluster: true,
    lanes: ['server'],
    states: {
      follower: { tone: 'quiet', legend: 'follower' },
      candidate: { tone: 'warning', legend: 'candidate' },
      leader: { tone: 'strong', legend: 'leader', staleLegend: 'stale leader' },
    },
    messages: {
      RequestVote: { style: 'request', legend: 'RequestVote' },
      RequestVoteResponse: { style: 'grant', legend: 'vote' },
      PreVote: { style: 'request', legend: 'pre-vote request' },
      PreVoteResponse: { style: 'grant', legend: 'pre-vote' },
      AppendEntries: { style: 'data', legend: 'AppendEntries' },
      Heartbeat: { style: 'quiet', legend: 'heartbeat' },
      AppendEntriesResponse: { style: 'reply', legend: 'ack' },
      InstallSnapshot: { style: 'data', legend: 'snapshot' },
      Request: { style: 'quiet', legend: 'client request' },
      Answer: RESPONSE_STYLE,
      Refusal: { style: 'reply', legend: 'rejection' },
    },
    headline: formatRaftHeadline,
    span: findRaftHighlightSpan,
    // A membership change takes the whole run, so no single event is worth zooming in on.
    window: (run) =>
      findEvents(run, 'change members').length > 0 ? { from: 0, to: run.durationUs } : undefined,
    footer: formatRaftAssumptionsFooter,
  },
  questionGenerators: raftQuestionGenerators,
  calculations,
});
