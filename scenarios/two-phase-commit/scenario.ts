import {
  CLIENT_MESSAGE_STYLES,
  defineScenario,
  exemptWipedDisks,
  getNetworkConfig,
  type LiveSimulationState,
  NON_BYZANTINE_FAULTS,
} from '@quorum/sim';
import { CORRECT_COMMIT_PARTICIPANT_RULES, type TransactionBranchStage } from './branches.ts';
import { calculations } from './calculations.ts';
import { CORRECT_COMMIT_COORDINATOR_RULES, createCommitCoordinatorProtocol } from './coordinator.ts';
import { createMetricsCollector, metrics } from './metrics.ts';
import { params } from './params.ts';
import { createCommitParticipantProtocol } from './participant.ts';
import { findHighlightSpan, findVisibleWindow, formatFooter, formatHeadline } from './presentation.ts';
import { properties } from './properties.ts';
import { COORDINATOR_NODE_ID } from './protocol.ts';
import { describeNode, type TwoPhaseCommitStates, twoPhaseCommitRoles } from './roles.ts';
import { stories } from './stories.ts';
import { vocabulary } from './vocabulary.ts';

const listBranchesInStage = (
  world: LiveSimulationState<TwoPhaseCommitStates>,
  stage: TransactionBranchStage,
) =>
  world.listStates('participant').flatMap(({ id, state }) =>
    Object.keys(state.branches)
      .filter((tx) => state.branches[tx]?.stage === stage)
      .map((tx) => ({ id, tx })),
  );

const listTransactions = (world: LiveSimulationState<TwoPhaseCommitStates>) =>
  Object.entries(world.getState('coordinator')?.transactions ?? {});

export default defineScenario({
  id: 'two-phase-commit',
  title: 'Two-phase commit',
  summary: 'Atomic commit across databases: votes, forced writes, and why a participant can be blocked.',
  topic: 'consensus',
  sources: [
    'J. Gray: Notes on Data Base Operating Systems, 1978, section 5.8.3',
    'P. Bernstein, V. Hadzilacos, N. Goodman: Concurrency Control and Recovery in Database Systems, 1987, ch. 7',
    'C. Mohan, B. Lindsay, R. Obermarck: Transaction Management in the R* Distributed Database Management System, TODS 1986',
    'D. Skeen: Nonblocking Commit Protocols, SIGMOD 1981',
  ],
  params,
  validateParams(params) {
    if (params.noVoter > params.participants)
      return `noVoter=${params.noVoter} refers to a participant that does not exist. Use 0 for none, or a number up to ${params.participants}.`;
    return undefined;
  },
  presets: {
    commit: {
      title: 'All participants vote yes',
      description:
        'Each vote and the decision are written to disk before they are sent. A commit takes four messages per participant.',
    },
    abort: {
      title: 'One participant votes no',
      description:
        'A single no vote aborts the transaction, and the others release their locks. With presumed abort, no forced write is needed.',
      settings: { noVoter: 2 },
    },
    'coordinator-crash': {
      title: 'The coordinator crashes while logging its decision',
      description:
        'All participants have voted yes, but none knows the outcome. They hold their locks until the coordinator recovers.',
      settings: { duration: 740, disk: 'uniform:6:9' },
      faults: [
        { at: 0, fault: 'crash', nodes: ['@undecided'] },
        { at: 340, fault: 'restart', nodes: [COORDINATOR_NODE_ID] },
      ],
    },
    'participant-timeout': {
      title: 'A prepare request is lost',
      description:
        'One participant never receives the prepare request, so it can abort on its own. The others voted yes and have to wait.',
      settings: { duration: 460 },
      faults: [
        { at: 0, fault: 'cut', from: [COORDINATOR_NODE_ID], to: ['@unasked'] },
        { at: 190, fault: 'heal' },
      ],
    },
    'participant-crash': {
      title: 'A participant crashes after voting yes',
      description:
        'The participant restarts, finds its vote in the log, reacquires its lock and asks for the decision.',
      settings: { duration: 520 },
      faults: [
        { at: 0, fault: 'crash', nodes: ['@doubtful'] },
        { at: 150, fault: 'restart', nodes: ['@crashed'] },
      ],
    },
    'cooperative-termination': {
      title: 'Cooperative termination',
      description:
        'The coordinator crashes after its decision reaches all but one participant. That participant gets the decision from its peers.',
      settings: { cooperative: true, duration: 640 },
      faults: [
        { at: 0, fault: 'cut', from: [COORDINATOR_NODE_ID], to: ['@doubtful'] },
        { at: 1, fault: 'crash', nodes: ['@decided'] },
        { at: 340, fault: 'heal' },
        { at: 340, fault: 'restart', nodes: [COORDINATOR_NODE_ID] },
      ],
    },
    deadlock: {
      title: 'Distributed deadlock',
      description:
        'Two transactions each lock a row that the other needs, in different databases. No database sees the whole cycle, so a timeout has to break it.',
      settings: { clients: 2, readers: 0, transactions: 2, think: 'uniform:10:16', duration: 560 },
      seed: 4,
    },
  },
  stories,
  vocabulary,
  roles: twoPhaseCommitRoles,
  actors: (params) => [
    { id: COORDINATOR_NODE_ID, role: 'coordinator' },
    ...Array.from({ length: params.participants }, (_, i) => ({ id: `p${i + 1}`, role: 'participant' })),
    ...Array.from({ length: params.clients }, (_, i) => ({ id: `c${i + 1}`, role: 'application' })),
    ...Array.from({ length: params.readers }, (_, i) => ({ id: `r${i + 1}`, role: 'reader' })),
  ],
  durationMs: (params) => params.duration,
  network: (params) => ({
    ...getNetworkConfig(params),
    disk: params.disk,
  }),
  targets: {
    coordinator: () => COORDINATOR_NODE_ID,
    /** The coordinator, while it has every yes vote but its decision is not on disk yet. */
    undecided: (world) =>
      listTransactions(world).some(([, t]) => t.phase === 'committing') ? COORDINATOR_NODE_ID : undefined,
    /** The coordinator, while it has decided to commit but some participant is still in doubt. */
    decided(world) {
      const prepared = listBranchesInStage(world, 'prepared');
      const isUndelivered = listTransactions(world).some(
        ([tx, t]) => t.phase === 'committed' && prepared.some((b) => b.tx === tx),
      );
      return isUndelivered ? COORDINATOR_NODE_ID : undefined;
    },
    /** The participants that have done their work but have not been asked to vote. */
    unasked: (world) => listBranchesInStage(world, 'ready').map((b) => b.id),
    doubtful: (world) => listBranchesInStage(world, 'prepared').map((b) => b.id),
  },
  exemptions: [
    exemptWipedDisks(
      /^(coordinator|p\d)/,
      'Two-phase commit assumes that the coordinator and the participants never lose their logs.',
    ),
  ],
  faultModel: NON_BYZANTINE_FAULTS,
  properties,
  mutants: {
    'aborts-on-timeout': {
      description: 'a participant that voted yes aborts when it times out waiting for the decision',
      breaks: 'no unilateral abort after voting yes',
      roles: {
        participant: createCommitParticipantProtocol({
          ...CORRECT_COMMIT_PARTICIPANT_RULES,
          inDoubtPolicy: 'abort',
        }),
      },
      preset: 'coordinator-crash',
    },
    'commits-on-timeout': {
      description: 'a participant that voted yes commits when it times out waiting for the decision',
      breaks: 'atomicity',
      roles: {
        participant: createCommitParticipantProtocol({
          ...CORRECT_COMMIT_PARTICIPANT_RULES,
          inDoubtPolicy: 'commit',
        }),
      },
      preset: 'participant-timeout',
    },
    'never-asks-for-decision': {
      description: 'an in-doubt participant never asks for the decision',
      breaks: 'termination',
      roles: {
        participant: createCommitParticipantProtocol({
          ...CORRECT_COMMIT_PARTICIPANT_RULES,
          inDoubtPolicy: 'wait',
        }),
      },
      preset: 'coordinator-crash',
    },
    'vote-not-forced': {
      description: 'a participant sends its yes vote before writing it to disk',
      breaks: 'commit requires all yes votes',
      roles: {
        participant: createCommitParticipantProtocol({
          ...CORRECT_COMMIT_PARTICIPANT_RULES,
          forcesVoteToDisk: false,
        }),
      },
      preset: 'participant-crash',
    },
    'acks-too-soon': {
      description: 'a participant acknowledges a commit before writing it to disk',
      breaks: 'commit record retained',
      roles: {
        participant: createCommitParticipantProtocol({
          ...CORRECT_COMMIT_PARTICIPANT_RULES,
          forcesCommitToDisk: false,
        }),
      },
      preset: 'commit',
    },
    'unlocks-too-soon': {
      description: 'a participant releases its lock when it votes instead of waiting for the decision',
      breaks: 'no dirty reads',
      roles: {
        participant: createCommitParticipantProtocol({
          ...CORRECT_COMMIT_PARTICIPANT_RULES,
          keepsLockWhileInDoubt: false,
        }),
      },
      preset: 'coordinator-crash',
    },
    'decision-not-forced': {
      description: 'the coordinator sends its decision without writing it to disk',
      breaks: 'atomicity',
      roles: {
        coordinator: createCommitCoordinatorProtocol({
          ...CORRECT_COMMIT_COORDINATOR_RULES,
          forcesDecisionToDisk: false,
        }),
      },
      preset: 'cooperative-termination',
      settings: { cooperative: false },
    },
    'missing-vote-counts-as-yes': {
      description: 'the coordinator counts a missing vote as a yes',
      breaks: 'commit requires all yes votes',
      roles: {
        coordinator: createCommitCoordinatorProtocol({
          ...CORRECT_COMMIT_COORDINATOR_RULES,
          onVoteTimeout: 'commit',
        }),
      },
      preset: 'participant-timeout',
    },
    'commits-on-majority': {
      description: 'the coordinator commits with a majority of the votes instead of all of them',
      breaks: 'commit requires all yes votes',
      roles: {
        coordinator: createCommitCoordinatorProtocol({
          ...CORRECT_COMMIT_COORDINATOR_RULES,
          hasEnoughVotes: (votes, all) => votes * 2 > all,
        }),
      },
      preset: 'participant-timeout',
    },
    'forgets-too-soon': {
      description: 'the coordinator discards a commit record without waiting for acknowledgments',
      breaks: 'atomicity',
      roles: {
        coordinator: createCommitCoordinatorProtocol({
          ...CORRECT_COMMIT_COORDINATOR_RULES,
          waitsForAcks: false,
        }),
      },
      preset: 'participant-crash',
    },
    'responds-too-soon': {
      description: 'the coordinator reports a commit to the client before writing the decision to disk',
      breaks: 'accurate client responses',
      roles: {
        coordinator: createCommitCoordinatorProtocol({
          ...CORRECT_COMMIT_COORDINATOR_RULES,
          answersAfterDecisionIsDurable: false,
        }),
      },
      preset: 'coordinator-crash',
    },
  },
  metrics,
  createMetricsCollector,
  describeNode,
  presentation: {
    leadsWithCluster: true,
    lanes: ['coordinator', 'participant'],
    states: {
      idle: { tone: 'quiet', legend: 'idle or working' },
      working: { tone: 'quiet', legend: 'idle or working', verb: 'is working on' },
      voting: { tone: 'strong', legend: 'deciding', verb: 'is collecting votes on' },
      deciding: { tone: 'strong', legend: 'deciding', verb: 'is deciding' },
      'in doubt': { tone: 'warning', legend: 'in doubt (locked)', verb: 'is in doubt about' },
      committed: { tone: 'good', legend: 'committed', verb: 'has committed' },
      aborted: { tone: 'bad', legend: 'aborted', verb: 'has aborted' },
    },
    messages: {
      Work: { style: 'quiet', legend: 'other messages', noun: 'work request' },
      Worked: { style: 'quiet', legend: 'other messages', noun: 'work result' },
      Prepare: { style: 'request', legend: 'prepare, yes vote', noun: 'prepare' },
      Yes: { style: 'request', legend: 'prepare, yes vote', noun: 'yes vote' },
      No: { style: 'bad', legend: 'no vote, abort', noun: 'no vote' },
      Commit: { style: 'decide', legend: 'commit' },
      Abort: { style: 'bad', legend: 'no vote, abort', noun: 'abort' },
      Ack: { style: 'quiet', legend: 'other messages', noun: 'ack' },
      Inquire: { style: 'quiet', legend: 'other messages', noun: 'decision request' },
      Unsure: { style: 'quiet', legend: 'other messages', noun: 'in-doubt response' },
      ...CLIENT_MESSAGE_STYLES.background,
    },
    headline: formatHeadline,
    span: findHighlightSpan,
    window: findVisibleWindow,
    footer: formatFooter,
  },
  calculations,
});
