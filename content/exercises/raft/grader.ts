import { CLIENT_MESSAGE_STYLES, createRetryingClient } from '@quorum/sim';
import { stateMachineSafetyProperty } from '../../../src/grader/applied-entries.ts';
import {
  ELECTION_FAULT_MODEL,
  electionFaultTargets,
  getElectionHeadline,
  hasLowLatency,
} from '../../../src/grader/elections.ts';
import { defineGrader, defineScenarioWithSubmission } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import {
  answersAfterFaultsProperty,
  createBoundedDiskProperty,
  leaderElectedProperty,
  linearizableStoreProperty,
  oldLeadersStepDownProperty,
  oneLeaderPerTermProperty,
  stableLeaderProperty,
} from '../../../src/grader/properties.ts';
import { createExerciseNetwork, isAuditing } from '../../../src/grader/scenario-helpers.ts';
import { churn } from './churn.ts';
import { commitSafetyProperty, logReport } from './commit-safety.ts';
import { raftDiagnoser } from './diagnosis.ts';
import { params, type RaftExerciseParams } from './params.ts';
import { presets } from './presets.ts';
import { majorityWriteProperty } from './properties.ts';

const faultModel = {
  ...ELECTION_FAULT_MODEL,
  // The replication stage has a log but does not persist it yet.
  crash: { ...ELECTION_FAULT_MODEL.crash, stages: ['election', 'persistence', 'figure-8', 'snapshots'] },
  presets: ['election-churn', 'network-churn', 'repair-churn', 'crash-churn', 'snapshot-churn'],
} as const satisfies FaultModel;

const clientProtocol = createRetryingClient<RaftExerciseParams>({
  servers: (ctx) => ctx.nodesWithRole('server'),
  thinkTime: (p) => p.think,
  retryMs: () => 150,
  timeoutMs: (p) => p.giveUp,
  nextOperation(ctx, index, op) {
    if (ctx.params.readBack) {
      const key = `k${ctx.nodeId.slice(1)}`;
      return index % 2 === 0 && !isAuditing(ctx)
        ? { f: 'put', key, value: op }
        : { f: 'get', key, value: null };
    }
    const key = `k${ctx.randomInt(1, ctx.params.keys)}`;
    const isRead = isAuditing(ctx) || Number(ctx.nodeId.slice(1)) <= ctx.params.readers || ctx.random() < 0.5;
    return isRead ? { f: 'get', key, value: null } : { f: 'put', key, value: op };
  },
});

/** This is long enough for an election and a few reads by each client. */
const AUDIT_MS = 1200;

export default defineGrader({
  role: 'server',
  stateDetailLabel: 'term',
  scenario: defineScenarioWithSubmission({
    id: 'raft',
    title: 'Raft',
    summary: 'Five nodes replicate a log and use it to serve a key-value store.',
    topic: 'consensus',
    sources: ['Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (USENIX ATC 2014)'],
    params,
    presets,
    roles: { client: clientProtocol },
    actors: (p) => [
      ...Array.from({ length: p.nodes }, (_, i) => ({ id: `n${i + 1}`, role: 'server' })),
      ...Array.from({ length: p.clients }, (_, i) => ({ id: `c${i + 1}`, role: 'client' })),
    ],
    durationMs: (p) => p.duration + p.audit,
    network: createExerciseNetwork,
    targets: electionFaultTargets,
    faultModel: [
      'crash',
      'restart',
      'pause',
      'resume',
      'partition',
      'cut',
      'heal',
      'loss',
      'duplicate',
      'reorder',
      'slow-disk',
    ],
    properties: {
      'one leader per term': oneLeaderPerTermProperty,
      'a leader is elected': { ...leaderElectedProperty, isChecked: hasLowLatency },
      'old leaders step down': { ...oldLeadersStepDownProperty, isChecked: hasLowLatency },
      'leadership is stable': {
        ...stableLeaderProperty,
        isChecked: (p) => hasLowLatency(p) && p.loss === 0,
      },
      'state machine safety': stateMachineSafetyProperty,
      linearizable: linearizableStoreProperty,
      'entries are committed safely': commitSafetyProperty,
      'recovers after faults': { ...answersAfterFaultsProperty, isChecked: hasLowLatency },
      'puts reach a majority of disks': majorityWriteProperty,
      'disk usage is bounded': createBoundedDiskProperty(1000),
    },
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['server'],
      states: {
        follower: { tone: 'quiet', legend: 'follower' },
        candidate: { tone: 'warning', legend: 'candidate' },
        leader: { tone: 'strong', legend: 'leader', staleLegend: 'stale leader' },
      },
      messages: CLIENT_MESSAGE_STYLES.grouped,
      headline: getElectionHeadline,
    },
  }),
  faultModel,
  churn,
  faultyStageDiagnoser: raftDiagnoser,
  nodeReport: logReport,
  optionalChecks: [
    {
      property: 'state machine safety',
      isEnabled: ({ apply }) => apply > 0,
      reason:
        'Your nodes never reported what they applied. To enable this check, which finds bugs that clients rarely notice, call node.apply(index, entry) for each log entry that a node applies.',
    },
    {
      property: 'entries are committed safely',
      // A write without a report could hold the entries that seem to be missing.
      isEnabled: ({ apply, persist, report }) => apply > 0 && report > 0 && report >= persist,
      reason: `To enable this check, which finds an unsafe commit even if no entry is lost, call ${logReport.usage} right after every node.persist, and call node.apply for each applied entry.`,
    },
  ],
  stages: {
    election: {
      presets: [
        'calm',
        'split-election',
        'leader-crash',
        'rivals',
        'election-churn',
        'leader-cut',
        'election-churn',
        'rivals',
        'election-churn',
        'isolated',
        'election-churn',
      ],
      requiredProperties: [
        'one leader per term',
        'a leader is elected',
        'old leaders step down',
        'leadership is stable',
      ],
    },
    replication: {
      presets: [
        'calm',
        'leader-cut',
        'follower-cut',
        'flaky',
        'late-messages',
        'leader-churn',
        'network-churn',
        'commit-churn',
        'network-churn',
        'repair-churn',
        'stale-reads',
        'commit-churn',
      ],
      requiredProperties: ['state machine safety', 'linearizable', 'recovers after faults'],
    },
    persistence: {
      presets: [
        'power-cut',
        'slow-disks',
        'crash-churn',
        'leader-crash',
        'commit-churn',
        'reboots',
        'crash-churn',
        'commit-churn',
        'crash-churn',
        'commit-churn',
      ],
      requiredProperties: ['entries are committed safely', 'puts reach a majority of disks'],
      auditMs: AUDIT_MS,
    },
    'figure-8': {
      presets: ['figure-8', 'commit-churn', 'leader-churn', 'commit-churn'],
      requiredProperties: [],
      auditMs: AUDIT_MS,
    },
    snapshots: {
      presets: ['long', 'straggler', 'lost-responses', ...Array<string>(5).fill('snapshot-churn')],
      requiredProperties: ['disk usage is bounded'],
      auditMs: AUDIT_MS,
    },
  },
});
