import { intParam, numberParam } from '@quorum/sim';
import {
  ELECTION_CHURN,
  ELECTION_FAULT_MODEL,
  electionFaultTargets,
  getElectionHeadline,
  hasLowLatency,
  ISOLATED_START_PRESET,
  SPLIT_ELECTION_PRESET,
} from '../../../src/grader/elections.ts';
import { defineGrader, defineScenarioWithSubmission } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import {
  leaderElectedProperty,
  oldLeadersStepDownProperty,
  oneLeaderPerTermProperty,
  stableLeaderProperty,
} from '../../../src/grader/properties.ts';
import {
  createExerciseNetwork,
  defineNetworkAndDiskParams,
  planRollingReboots,
} from '../../../src/grader/scenario-helpers.ts';
import { voteReport, votesCountOnceProperty } from './votes.ts';

const faultModel = {
  ...ELECTION_FAULT_MODEL,
  outage: { maxMs: 4000 },
  presets: ['churn'],
} as const satisfies FaultModel;

const params = {
  nodes: intParam({ description: 'number of nodes', default: 5, min: 1, max: 5, unit: 'nodes' }),
  ...defineNetworkAndDiskParams(8000),
  livenessTimeout: numberParam({
    description: 'time allowed to elect a leader after the last fault',
    default: 3000,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
};

export default defineGrader({
  role: 'server',
  stateDetailLabel: 'term',
  scenario: defineScenarioWithSubmission({
    id: 'leader-election',
    title: 'Leader election',
    summary: 'Five nodes keep electing a leader despite crashes and network partitions.',
    topic: 'consensus',
    sources: [
      'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (USENIX ATC 2014), §5.2',
    ],
    params,
    presets: {
      calm: { title: 'No faults', description: 'One node is elected and remains the leader.' },
      crash: {
        title: 'The leader crashes',
        description: 'The other nodes elect a new leader, and the old one restarts as a follower.',
        faults: [
          { at: 1500, fault: 'crash', nodes: ['@leader'] },
          { at: 3500, fault: 'restart', nodes: ['@crashed'] },
        ],
      },
      partition: {
        title: 'The leader is partitioned',
        description:
          'The majority elects a new leader, and the old one steps down after the partition heals.',
        faults: [
          { at: 1500, fault: 'partition', groups: [['@leader'], ['@rest']] },
          { at: 3500, fault: 'heal' },
        ],
      },
      rivals: {
        title: 'Two competing candidates',
        description:
          'n4 and n5 cannot reach each other and repeatedly request votes from n1, n2, and n3, which keep restarting.',
        settings: { latency: 'uniform:10:150' },
        faults: [
          { at: 0, fault: 'cut', from: ['n4'], to: ['n5'] },
          { at: 0, fault: 'cut', from: ['n5'], to: ['n4'] },
          ...planRollingReboots(300, 50, 7800, ['n1', 'n2', 'n3']),
        ],
      },
      slow: {
        title: 'Delayed messages',
        description:
          'Network latency is about as long as the election timeout, so votes arrive after the next election has started.',
        settings: { latency: 'mix:0.3*uniform:5:50+0.7*uniform:300:900', duration: 20_000 },
      },
      isolated: ISOLATED_START_PRESET,
      split: SPLIT_ELECTION_PRESET,
      churn: {
        title: 'Random faults',
        description: 'Nodes crash, the network partitions, and votes are lost, duplicated, or delayed.',
        settings: { duration: 15_000 },
      },
      flaky: {
        title: 'Unreliable network',
        description: 'The network drops 20% of messages and duplicates some others.',
        settings: { loss: 0.2, duplicate: 0.1 },
      },
    },
    roles: {},
    actors: (p) => Array.from({ length: p.nodes }, (_, i) => ({ id: `n${i + 1}`, role: 'server' })),
    durationMs: (p) => p.duration,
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
      'votes count once': votesCountOnceProperty,
      'a leader is elected': { ...leaderElectedProperty, isChecked: hasLowLatency },
      'old leaders step down': { ...oldLeadersStepDownProperty, isChecked: hasLowLatency },
      'leadership is stable': {
        ...stableLeaderProperty,
        isChecked: (p) => hasLowLatency(p) && p.loss === 0,
      },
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
      messages: {},
      headline: getElectionHeadline,
    },
  }),
  faultModel,
  churn: { churn: ELECTION_CHURN },
  nodeReport: voteReport,
  optionalChecks: [
    {
      property: 'votes count once',
      isEnabled: ({ report }) => report > 0,
      reason: `To enable this check, which finds bugs that rarely lead to two leaders, call ${voteReport.usage} whenever a node grants a vote.`,
    },
  ],
  stages: {
    election: {
      presets: [
        'calm',
        'crash',
        'partition',
        'rivals',
        'slow',
        'flaky',
        'split',
        ...Array<string>(6).fill('churn'),
        'isolated',
      ],
      requiredProperties: [
        'one leader per term',
        'votes count once',
        'a leader is elected',
        'old leaders step down',
        'leadership is stable',
      ],
    },
  },
});
