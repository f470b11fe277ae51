import {
  booleanParam,
  CLIENT_MESSAGE_STYLES,
  defineScenario,
  type PlannedFault,
  pickRoundRobin,
} from '@quorum/sim';
import {
  type ChurnFault,
  type ChurnModel,
  createCrashChurn,
  createPartitionChurn,
  createPauseChurn,
  createTriggeredCrashChurn,
} from '../../../src/grader/churn.ts';
import { defineGrader } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import {
  createExerciseNetwork,
  createNumberedActors,
  createViolationHeadlineGetter,
  defineNetworkAndDiskParams,
  planCrashAndRestart,
  planRollingReboots,
} from '../../../src/grader/scenario-helpers.ts';
import { lockClientProtocol } from './client.ts';
import {
  fencingTokensIncreaseProperty,
  freeLockGrantedProperty,
  lockHolderServedProperty,
  noLostUpdateProperty,
  oneLockHolderProperty,
} from './properties.ts';

const faultModel = {
  roles: ['client'],
  delay: { maxMs: 900 },
  loss: { rate: 0.2, burstMs: 900 },
  outage: { maxMs: 900 },
  crash: { downMs: [1, 900], stages: ['restarts', 'fencing'] },
  presets: ['lossy-client-churn', 'lossy-lock-churn', 'lossy-store-churn'],
  settings: { loss: '0.01', latency: 'uniform:5:15' },
} as const satisfies FaultModel;

const params = {
  ...defineNetworkAndDiskParams(6200),
  writes: booleanParam({ description: 'whether lock holders read and write the store', default: false }),
};

const CLIENTS = ['c1', 'c2', 'c3'];

const pauseFaults = [600, 800, 550, 650].flatMap((pauseMs, i): PlannedFault[] => [
  { at: 400 + i * 1200, fault: 'pause', nodes: ['@holder'] },
  { at: 400 + i * 1200 + pauseMs, fault: 'resume', nodes: ['@paused'] },
]);
const flakyNetwork = { loss: 0.1, latency: 'mix:0.9*uniform:5:15+0.1*uniform:100:900' };

const clientFaults = [
  createPauseChurn({ from: CLIENTS, atMost: 2 }, [300, 900]),
  createPauseChurn({ from: CLIENTS, atMost: 1 }, [50, 900]),
  createCrashChurn({ from: CLIENTS, atMost: 1 }, [10, 900]),
];
const lockFaults = [
  ...clientFaults,
  createCrashChurn(['lock'], [1, 100]),
  createTriggeredCrashChurn(['lock'], [1, 30], 'Answer'),
];
/** Pauses a client while a response is on its way, so that it can receive a token that is already stale. */
const pauseBeforeResponse: ChurnFault = {
  durationMs: [700, 900],
  plan(at, durationMs, random) {
    const nodes = [pickRoundRobin(CLIENTS, Math.floor(random() * CLIENTS.length))];
    return [
      { at, fault: 'pause', nodes, after: { messageType: 'Answer', to: nodes, withinMs: durationMs / 4 } },
      { at: at + durationMs, fault: 'resume', nodes },
    ];
  },
};
const storeFaults = [
  ...lockFaults,
  createCrashChurn(['store'], [1, 30]),
  createTriggeredCrashChurn(['store'], [1, 30], 'Answer'),
];

/** The network is reliable, so these runs also check that the lock is granted and its holder is served. */
const createChurn = (faults: readonly ChurnFault[]): ChurnModel => ({
  windowMs: [0, 5000],
  intervalMs: [50, 500],
  faults,
});

/** Every run has some loss, which turns off the liveness checks. They do not account for partitions. */
const createLossyChurn = (faults: readonly ChurnFault[]): ChurnModel => ({
  ...createChurn([...faults, createPartitionChurn({ from: CLIENTS, atMost: 2 }, [100, 900])]),
  params: {
    loss: [0.01, 0.05, faultModel.loss.rate],
    latency: [
      'uniform:5:15',
      'uniform:5:90',
      flakyNetwork.latency,
      'mix:0.8*uniform:5:15+0.2*uniform:300:900',
    ],
    fsync: ['uniform:1:4', 'uniform:1:60'],
  },
});

/** After the other faults, the servers restart once more, and the clients go on to test what they recovered. */
const planFinalRestart = (...servers: string[]) => planCrashAndRestart(5150, 5, servers);
const lockRestart = planFinalRestart('lock');
const fullRestart = planFinalRestart('lock', 'store');

const describeChurn = (title: string, faults: readonly PlannedFault[] = [], writes = false) => ({
  title,
  description: 'Each seed has a different random schedule of faults.',
  settings: { writes },
  faults,
});

export default defineGrader({
  role: 'server',
  stateDetailLabel: 'token',
  deliversOvertakenRequests: true,
  scenario: defineScenario({
    id: 'lock-service',
    title: 'Lock service',
    summary: 'Three clients use a lock to increment a counter, and they can pause or crash while holding it.',
    topic: 'consensus',
    sources: ['Gray & Cheriton, Leases (SOSP 1989)', 'Kleppmann, How to do distributed locking (2016)'],
    params,
    presets: {
      calm: { title: 'No faults', description: 'The clients take turns holding the lock.' },
      'holder-dies': {
        title: 'The lock holder crashes',
        description: 'The holder’s lease expires, and another client acquires the lock.',
        faults: [{ at: 700, fault: 'crash', nodes: ['@holder'] }],
      },
      'holder-freezes': {
        title: 'Lock holders pause',
        description: 'Clients resume after their leases have expired and try to renew or release the lock.',
        faults: pauseFaults,
      },
      flaky: {
        title: 'Unreliable network',
        description: 'Requests and responses are lost or delayed.',
        settings: flakyNetwork,
      },
      'late-requests': {
        title: 'Requests outlive their leases',
        description: 'A release or a renewal can arrive after its client has acquired the lock again.',
        settings: { loss: 0.01, latency: 'mix:0.85*uniform:5:15+0.15*uniform:500:900', duration: 12_000 },
      },
      'lock-restarts': {
        title: 'The lock server restarts',
        description: 'The lock holder keeps working because it does not know about the restart.',
        faults: [...planRollingReboots(900, 1300, 4800, ['lock']), ...lockRestart],
      },
      'late-write': {
        title: 'Write after the lease expires',
        description: 'A lock holder pauses between its read and its write.',
        settings: { writes: true },
        faults: [...pauseFaults, ...fullRestart],
      },
      'store-restarts': {
        title: 'The store restarts',
        description: 'The store must recover the counter and the highest token.',
        settings: { writes: true },
        faults: [...pauseFaults, ...planRollingReboots(380, 200, 4800, ['store']), ...fullRestart],
      },
      'slow-write': {
        title: 'Delayed writes',
        description: 'Writes arrive after another client has acquired the lock.',
        settings: { ...flakyNetwork, writes: true },
        faults: fullRestart,
      },
      'client-churn': describeChurn('Random client faults'),
      'lossy-client-churn': describeChurn('Random client and network faults'),
      'lock-churn': describeChurn('Random lock server restarts', lockRestart),
      'lossy-lock-churn': describeChurn('Random lock server restarts and network faults', lockRestart),
      'pause-churn': describeChurn('Clients pause before a response arrives', fullRestart, true),
      'store-churn': describeChurn('Random restarts of both servers', fullRestart, true),
      'lossy-store-churn': describeChurn('Random restarts and network faults', fullRestart, true),
    },
    roles: { client: lockClientProtocol },
    actors: (p) => [
      ...(p.writes ? ['lock', 'store'] : ['lock']).map((id) => ({ id, role: 'server' })),
      ...createNumberedActors('c', CLIENTS.length, 'client'),
    ],
    durationMs: (p) => p.duration,
    network: createExerciseNetwork,
    targets: {
      holder: (world) => world.listStates('client').find(({ state }) => state.state === 'holder')?.id,
    },
    properties: {
      'mutual exclusion': oneLockHolderProperty,
      'fencing tokens increase': fencingTokensIncreaseProperty,
      'no lost updates': noLostUpdateProperty,
      'the lock holder is never rejected': lockHolderServedProperty,
      'a free lock is granted': freeLockGrantedProperty,
    },
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['server', 'client'],
      states: {
        waiting: { tone: 'quiet' },
        holder: { tone: 'strong', legend: 'believes it holds the lock' },
        granted: { tone: 'warning' },
        counter: { tone: 'secondary' },
      },
      messages: CLIENT_MESSAGE_STYLES.prominent,
      headline: createViolationHeadlineGetter('The clients take turns holding the lock'),
    },
  }),
  faultModel,
  churn: {
    'client-churn': createChurn(clientFaults),
    'lossy-client-churn': createLossyChurn(clientFaults),
    'lock-churn': createChurn(lockFaults),
    'lossy-lock-churn': createLossyChurn(lockFaults),
    'pause-churn': createChurn([pauseBeforeResponse]),
    'store-churn': createChurn(storeFaults),
    'lossy-store-churn': createLossyChurn(storeFaults),
  },
  stages: {
    leases: {
      presets: [
        'calm',
        'holder-dies',
        'holder-freezes',
        'flaky',
        'late-requests',
        'late-requests',
        'client-churn',
        'lossy-client-churn',
        'lossy-client-churn',
      ],
      requiredProperties: [
        'mutual exclusion',
        'fencing tokens increase',
        'a free lock is granted',
        'the lock holder is never rejected',
      ],
    },
    restarts: { presets: ['lock-restarts', 'lock-churn', 'lossy-lock-churn'], requiredProperties: [] },
    fencing: {
      presets: [
        'late-write',
        'store-restarts',
        'slow-write',
        'store-churn',
        'lossy-store-churn',
        'store-churn',
        'lossy-store-churn',
        'pause-churn',
        'pause-churn',
      ],
      requiredProperties: ['no lost updates'],
    },
  },
});
