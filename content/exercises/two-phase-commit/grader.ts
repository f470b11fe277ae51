import { fractionParam, latencyParam } from '@quorum/sim';
import { COORDINATOR_NODE_ID } from '../../../scenarios/two-phase-commit/protocol.ts';
import lessonScenario from '../../../scenarios/two-phase-commit/scenario.ts';
import {
  type ChurnModel,
  createCrashChurn,
  createMessageChurn,
  createMessageTypeChurn,
  createOneWayCutChurn,
  createPartitionChurn,
  createTriggeredCrashChurn,
} from '../../../src/grader/churn.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import {
  createLowLatencyCallerNetwork,
  createOpenLoopCallers,
  defineCallerParams,
} from '../../../src/grader/patterns/callers.ts';
import {
  defineNetworkAndDiskParams,
  isNetworkReliableAndFast,
  planCrashAndRestart,
} from '../../../src/grader/scenario-helpers.ts';
import { COMMIT_EXERCISE_RULES, CommitRuleMonitor, RESPONSE_DEADLINE_MS } from './audit.ts';
import { PARTICIPANTS, participantProtocol } from './participant.ts';

const FAULTY_STAGES = ['timeout', 'recover', 'forget'];
const faultModel = {
  roles: ['participant'],
  delay: { maxMs: 250, stages: FAULTY_STAGES },
  loss: { rate: 0.4, burstMs: 3000, untilMs: 3500, stages: FAULTY_STAGES },
  duplicate: { rate: 0.5, stages: FAULTY_STAGES },
  outage: { maxMs: 3000, untilMs: 3500, stages: FAULTY_STAGES },
  crash: { downMs: [1, 1000], stages: ['recover', 'forget'] },
  presets: ['churn', 'crash-churn', 'long-churn', 'losses'],
  focusByPreset: { losses: 'loss' },
} as const satisfies FaultModel;

/**
 * This leaves thirty attempts at the slowest permitted rate after the last crash, so that a streak of bad luck
 * cannot fail a correct solution.
 */
const RUN_DURATION_MS = 12_000;
const NORMAL_LATENCY = 'uniform:4:10';
const LONG_TAIL_LATENCY = 'mix:0.8*uniform:4:10+0.2*uniform:30:250';
const SLOW_DISK = 'uniform:10:30';

const WORKLOAD_PARAMS = {
  requests: [3, 5, 8],
  gap: ['uniform:0.1:10', 'uniform:10:90', 'uniform:50:300'],
  noRate: [0, 0.05, 0.2],
};
/** The votes arrive by about 180 ms, and the first acknowledgments after 240 ms. */
const BURST_PARAMS = { requests: 20, gap: 'uniform:1:3', latency: 'uniform:60:70' };
const ANY_PARTICIPANT = { from: PARTICIPANTS, atMost: 2 };
const NETWORK_CHURN: ChurnModel = {
  params: {
    ...WORKLOAD_PARAMS,
    latency: [NORMAL_LATENCY, LONG_TAIL_LATENCY],
    fsync: ['uniform:1:4', SLOW_DISK],
  },
  windowMs: [0, 2500],
  intervalMs: [40, 300],
  faults: [
    createCrashChurn(ANY_PARTICIPANT, [5, 600]),
    createPartitionChurn(ANY_PARTICIPANT, [20, 600]),
    createOneWayCutChurn(ANY_PARTICIPANT, [20, 600]),
    createMessageChurn({ fault: 'loss', maxRate: faultModel.loss.rate }, [100, 1000]),
    createMessageChurn({ fault: 'duplicate', maxRate: faultModel.duplicate.rate }, [100, 1000]),
    createMessageTypeChurn([COORDINATOR_NODE_ID, ...PARTICIPANTS], faultModel, [200, 1000]),
  ],
};
/** A short downtime lets the responses to messages from before the crash reach the restarted coordinator. */
const COORDINATOR_CRASHES = [
  ...[5, 20, 60, 400].map((maxMs) => createCrashChurn([COORDINATOR_NODE_ID], [1, maxMs])),
  ...['Commit', 'Abort', 'Answer'].map((type) =>
    createTriggeredCrashChurn([COORDINATOR_NODE_ID], [1, 60], type),
  ),
];
/** A participant crashes right after it votes yes, so it needs the decision long after the others. */
const addLongOutages = (model: ChurnModel): ChurnModel => ({
  ...model,
  faults: [...model.faults, createTriggeredCrashChurn(['@sender'], [1000, 3000], 'Yes')],
});
/** The coordinator restarts after the other faults, when a participant with a long outage is still in doubt. */
const finalRestart = planCrashAndRestart(2600, 10, [COORDINATOR_NODE_ID]);
const CRASH_CHURN: ChurnModel = {
  ...NETWORK_CHURN,
  intervalMs: [20, 160],
  faults: [...NETWORK_CHURN.faults, ...COORDINATOR_CRASHES],
};

export default defineRuleMonitorGrader({
  id: 'two-phase-commit',
  title: 'Two-phase commit',
  lesson: lessonScenario,
  params: {
    ...defineCallerParams(3, 'uniform:10:90'),
    ...defineNetworkAndDiskParams(RUN_DURATION_MS),
    latency: latencyParam(NORMAL_LATENCY),
    noRate: fractionParam('fraction of votes that are no'),
  },
  presets: {
    unanimous: {
      title: 'Every vote is yes',
      description: 'Nothing fails, so every transaction must commit.',
    },
    'no-votes': {
      title: 'Some votes are no',
      description: 'About one vote in three is no.',
      settings: { noRate: 0.3 },
    },
    concurrent: {
      title: 'Random transactions',
      description: 'Transactions overlap, and any participant may vote no.',
    },
    'participant-down': {
      title: 'A participant is down',
      description: 'One participant is down for three seconds, so its votes are missing.',
      faults: planCrashAndRestart(1, 3000, ['p3']),
    },
    lossy: {
      title: 'Lost messages',
      description: 'Votes, decisions, and acknowledgments are lost.',
      settings: { requests: 6, loss: 0.15 },
    },
    duplicates: {
      title: 'Late and duplicate votes',
      description: 'Some votes arrive twice before others arrive at all.',
      settings: { noRate: 0.2, duplicate: 0.5, latency: LONG_TAIL_LATENCY },
    },
    'slow-votes': {
      title: 'Slow votes',
      description: 'One participant asks for the decision while the vote of another is still on its way.',
      settings: { requests: 8, latency: 'mix:0.6*uniform:4:10+0.4*uniform:170:250' },
    },
    losses: {
      title: 'Some types of messages are lost',
      description: 'A message can be lost every time that it is sent, for seconds.',
    },
    churn: {
      title: 'Random network faults',
      description: 'Participants crash or become unreachable, and messages are lost, delayed, or duplicated.',
    },
    crash: {
      title: 'The coordinator crashes after deciding',
      description: 'One participant misses the decision, and then the coordinator crashes.',
      settings: { requests: 1, gap: 'fixed:10', latency: 'fixed:8' },
      faults: [
        { at: 22, fault: 'cut', from: [COORDINATOR_NODE_ID], to: ['p3'] },
        ...planCrashAndRestart(60, 100, [COORDINATOR_NODE_ID]),
        { at: 200, fault: 'heal' },
        ...finalRestart,
      ],
    },
    'crash-during-write': {
      title: 'The coordinator crashes during writes',
      description: 'The coordinator has a slow disk and crashes repeatedly, and messages are lost.',
      settings: { requests: 8, loss: 0.1, fsync: SLOW_DISK },
      faults: [
        ...[90, 200, 310, 420].flatMap((at) => planCrashAndRestart(at, 5, [COORDINATOR_NODE_ID])),
        ...finalRestart,
      ],
    },
    'crash-churn': {
      title: 'Random crashes',
      description: 'The coordinator crashes at random while other faults occur.',
      faults: finalRestart,
    },
    'long-run': {
      title: 'Many transactions',
      description: 'Thirty transactions commit or abort, and some acknowledgments are lost.',
      settings: { requests: 30, noRate: 0.05, loss: 0.05 },
    },
    'lost-acks': {
      title: 'Acknowledgments are lost',
      description: 'Many transactions commit, but no acknowledgment gets through for two seconds.',
      settings: BURST_PARAMS,
      faults: [
        { at: 190, fault: 'cut', from: PARTICIPANTS, to: [COORDINATOR_NODE_ID] },
        { at: 2200, fault: 'heal' },
      ],
    },
    'crash-before-acks': {
      title: 'The coordinator crashes before the acknowledgments arrive',
      description: 'Many commits are unacknowledged when the coordinator crashes.',
      settings: BURST_PARAMS,
      faults: planCrashAndRestart(220, 150, [COORDINATOR_NODE_ID]),
    },
    'long-churn': {
      title: 'Many transactions with random crashes',
      description: 'Twenty transactions run while any node may crash and other faults occur.',
    },
  },
  faultModel,
  churn: {
    concurrent: { ...NETWORK_CHURN, params: WORKLOAD_PARAMS, faults: [] },
    losses: { ...NETWORK_CHURN, params: { requests: [20], noRate: [0, 0.2] }, faults: [] },
    churn: addLongOutages(NETWORK_CHURN),
    'crash-churn': addLongOutages(CRASH_CHURN),
    'long-churn': {
      ...CRASH_CHURN,
      params: { requests: [20], noRate: [0, 0, 0.1], gap: ['uniform:1:30', 'uniform:10:150'] },
    },
  },
  roles: {
    participant: participantProtocol,
    callers: createOpenLoopCallers({
      createRequest: (_ctx, n) => ({ f: 'commit', key: `t${n + 1}`, value: null }),
      getTimeoutMs: () => RESPONSE_DEADLINE_MS,
      isSuccess: (value) => value === 'committed',
    }),
  },
  serviceRoles: ['participant'],
  actors: () => [
    { id: COORDINATOR_NODE_ID, role: 'server' },
    ...PARTICIPANTS.map((id) => ({ id, role: 'participant' })),
    { id: 'clients', role: 'callers' },
  ],
  durationMs: (params) => params.duration,
  network: createLowLatencyCallerNetwork,
  rules: COMMIT_EXERCISE_RULES,
  eventually: ['termination', 'finished transactions are forgotten'],
  createAudit: (report, params) => new CommitRuleMonitor(report, !isNetworkReliableAndFast(params)),
  stages: {
    vote: ['unanimous', 'no-votes', 'concurrent', 'concurrent'],
    timeout: ['participant-down', 'lossy', 'duplicates', 'slow-votes', 'churn', 'churn', 'churn'],
    recover: ['crash', 'crash-during-write', 'crash-churn', 'crash-churn'],
    forget: ['long-run', 'lost-acks', 'crash-before-acks', 'long-churn', 'long-churn', 'losses'],
  },
  presentation: {
    states: lessonScenario.presentation.states,
    messages: {
      Prepare: { style: 'request', legend: 'prepare' },
      Yes: { style: 'grant', legend: 'yes vote' },
      No: { style: 'data', legend: 'no vote' },
      Commit: { style: 'decide', legend: 'commit' },
      Abort: { style: 'bad', legend: 'abort' },
      Ack: { style: 'reply', legend: 'ack' },
      Inquire: { style: 'quiet', legend: 'inquiry' },
    },
  },
  getLookBackMs: () => 400,
});
