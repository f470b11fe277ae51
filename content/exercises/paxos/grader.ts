import {
  booleanParam,
  CLIENT_MESSAGE_STYLES,
  type CorrectnessProperty,
  createRetryingClient,
  defineScenario,
  distributionParam,
  intParam,
  type ParamValues,
  pickRoundRobin,
  shuffleList,
  US_PER_MS,
} from '@quorum/sim';
import {
  type ChurnFault,
  type ChurnModel,
  createCrashChurn,
  createMessageTypeChurn,
  createOrphanedMessageChurn,
  createTriggeredCrashChurn,
  listNetworkChurn,
} from '../../../src/grader/churn.ts';
import { defineGrader } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { createMajorityAvailableProperty } from '../../../src/grader/properties.ts';
import {
  auditParams,
  createFixedClientLatencyNetwork,
  createNumberedActors,
  createViolationHeadlineGetter,
  defineNetworkAndDiskParams,
  formatSubmissionValue,
  isAuditing,
  planCrashAndRestart,
  planNetworkPartition,
  planRollingReboots,
} from '../../../src/grader/scenario-helpers.ts';
import { type CompletedClientCall, createClientCallMonitor } from '../../../src/grader/script.ts';
import { ballotReport, uniqueBallotsProperty } from './unique-ballots.ts';

const FAULTY_STAGES = ['rivals', 'restarts'];
const faultModel = {
  roles: ['server'],
  delay: { maxMs: 250, stages: FAULTY_STAGES },
  loss: { rate: 0.3, burstMs: 1000, stages: FAULTY_STAGES },
  duplicate: { rate: 0.6, stages: FAULTY_STAGES },
  outage: { maxMs: 1500, stages: FAULTY_STAGES },
  crash: { downMs: [1, 300], stages: ['restarts'] },
  presets: ['churn-3', 'churn-5', 'recovery', 'restart-churn-3', 'restart-churn-5', 'restart-recovery'],
} as const satisfies FaultModel;

const params = {
  ...defineNetworkAndDiskParams(4000),
  ...auditParams,
  nodes: intParam({ description: 'number of nodes', default: 3, min: 3, max: 5, unit: 'nodes' }),
  clients: intParam({ description: 'number of clients', default: 3, min: 1, max: 5, unit: 'clients' }),
  think: distributionParam({
    description: 'time that a client waits between proposals',
    default: 'uniform:10:60',
  }),
  pairs: booleanParam({
    description: 'whether each key gets exactly two proposals, which both go to n1 first',
    default: false,
  }),
  pinned: booleanParam({
    description: 'whether c1 always tries n1 first, c2 tries n2, and so on',
    default: false,
  }),
  keyMs: intParam({
    description: 'time before clients move to the next key',
    default: 200,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
};

const clientProtocol = createRetryingClient<ParamValues<typeof params>>({
  servers: (ctx) => ctx.nodesWithRole('server'),
  serverForOperation(ctx) {
    if (ctx.params.pinned) return `n${ctx.nodeId.slice(1)}`;
    return ctx.params.pairs && !isAuditing(ctx) ? 'n1' : undefined;
  },
  thinkTime: (p) => p.think,
  retryMs: () => 400,
  timeoutMs: () => 2000,
  // Keys advance with time, so that clients compete for each new key. Sometimes a client returns to the
  // previous key to check that its value is still chosen, and the audit returns to any key.
  nextOperation(ctx, _n, op) {
    const { duration, keyMs, pairs } = ctx.params;
    // A third proposal would often repair the damage before any client saw it.
    if (pairs) {
      const pair = Math.ceil(op / 2);
      return { f: 'propose', key: `k${isAuditing(ctx) ? ctx.randomInt(1, pair) : pair}`, value: op };
    }
    const newest = Math.ceil(Math.min(ctx.uptimeUs / US_PER_MS, duration) / keyMs);
    const age = isAuditing(ctx) ? ctx.randomInt(0, newest - 1) : Number(ctx.random() < 0.25);
    return { f: 'propose', key: `k${Math.max(1, newest - age)}`, value: op };
  },
});

const agreement: CorrectnessProperty<unknown> = {
  kind: 'always',
  description: 'Only one value is chosen for each key (Lamport 2001, §2.1).',
  monitor() {
    const firstCallByKey = new Map<string, CompletedClientCall>();
    return createClientCallMonitor({
      onComplete(call) {
        const { key, answer, process } = call;
        if (answer === undefined) return undefined;
        const other = firstCallByKey.get(key) ?? call;
        firstCallByKey.set(key, call);
        return other.answer === answer
          ? undefined
          : [
              `Both ${formatSubmissionValue(other.answer)} and ${formatSubmissionValue(answer)} were chosen for ${key}: ${other.process} received the first value, and ${process} later received the second`,
              other,
            ];
      },
    });
  },
};

const validity: CorrectnessProperty<unknown> = {
  kind: 'always',
  description: 'The value chosen for a key was proposed for that key (Lamport 2001, §2.1).',
  monitor() {
    const keyByValue = new Map<unknown, string>();
    return createClientCallMonitor({
      onInvoke: ({ key, value }) => keyByValue.set(value, key),
      onComplete: ({ key, answer, process }) =>
        answer === undefined || keyByValue.get(answer) === key
          ? undefined
          : `The value chosen for ${key} was never proposed: ${process} received ${formatSubmissionValue(answer)}`,
    });
  },
};

const THREE_NODES = ['n1', 'n2', 'n3'];
const FIVE_NODES = [...THREE_NODES, 'n4', 'n5'];
/** Clients stay on one key for the whole run, so a node that is stuck on that key cannot hide it. */
const ONE_KEY_MS = 60_000;
const lowContention = { nodes: 5, think: 'uniform:100:900', keyMs: 900 };
const unevenLatency = 'mix:0.6*uniform:2:10+0.4*uniform:30:150';

const permanentCrash: ChurnFault = {
  durationMs: [0, 0],
  plan: (at, _durationMs, random) => [
    { at, fault: 'crash', nodes: [pickRoundRobin(FIVE_NODES, Math.floor(random() * FIVE_NODES.length))] },
  ],
};

/** Two types of message can misbehave in one run. */
const listNetworkFaults = (nodes: readonly string[]) => [
  ...listNetworkChurn({ from: nodes, atMost: (nodes.length - 1) / 2 }, faultModel, [30, 400], 100),
  createMessageTypeChurn(nodes, faultModel, [100, 1000]),
  createMessageTypeChurn(nodes, faultModel, [100, 1000]),
];

/** The faults last until the end of the run, so these runs check only safety. */
const createContendedChurn = (faults: readonly ChurnFault[]): ChurnModel => ({
  params: {
    latency: ['uniform:5:15', 'uniform:1:40', unevenLatency],
    fsync: ['uniform:1:4', 'uniform:1:4', 'uniform:1:20'],
    keyMs: [100, 200, 400],
  },
  windowMs: [0, 2500],
  intervalMs: [20, 150],
  faults,
});

const createRestartChurn = (nodes: readonly string[]) =>
  createContendedChurn([
    ...listNetworkFaults(nodes),
    createCrashChurn({ from: nodes, atMost: nodes.length }, [1, 30]),
    createCrashChurn({ from: nodes, atMost: 1 }, [1, 10]),
    createCrashChurn({ from: nodes, atMost: 1 }, [10, 300]),
    createTriggeredCrashChurn(['@sender'], [1, 10]),
    createTriggeredCrashChurn(nodes, [1, 10]),
    orphanedMessages,
  ]);

const orphanedMessages = createOrphanedMessageChurn(faultModel.delay.maxMs);

/** Restarts n1 before a proposal and again in the middle of it, so that both attempts start from its disk. */
const forgetfulProposer: ChurnFault = {
  ...orphanedMessages,
  plan: (at, ...rest) => [...planCrashAndRestart(at, 1, ['n1']), ...orphanedMessages.plan(at, ...rest)],
};

/** The run continues long enough after the faults for a request to start and time out. */
const createRecoveryChurn = (faults: readonly ChurnFault[]): ChurnModel => ({
  params: { keyMs: [900, ONE_KEY_MS] },
  windowMs: [0, 1500],
  intervalMs: [50, 250],
  faults,
});

const SPLIT_VOTE_STEP_MS = 400;
const SPLIT_VOTE_KEY_MS = 3 * SPLIT_VOTE_STEP_MS;

/**
 * When a key is new, two proposers lose contact and one type of message is lost, so their ballots stop halfway with
 * different values. Two majorities then take turns. Independent faults rarely keep a key undecided for that long.
 */
const splitVote: ChurnFault = {
  durationMs: [SPLIT_VOTE_KEY_MS, SPLIT_VOTE_KEY_MS],
  plan(atMs, _durationMs, random) {
    const at = atMs - (atMs % SPLIT_VOTE_KEY_MS);
    const groups = [...shuffleList(['n1', 'n2'], random), 'n3'].map((id) => [id]);
    return [
      { at, fault: 'partition', groups: groups.slice(0, 2) },
      {
        at,
        fault: 'message-policy',
        messageType: random(),
        from: THREE_NODES,
        to: THREE_NODES,
        effect: 'loss',
        rate: 1,
        durationMs: SPLIT_VOTE_STEP_MS,
      },
      ...groups
        .slice(1)
        .flatMap((group, i) =>
          planNetworkPartition(at + (i + 1) * SPLIT_VOTE_STEP_MS, SPLIT_VOTE_STEP_MS, group),
        ),
    ];
  },
};

const describeChurn = (title: string, settings: Readonly<Record<string, string | number>>) => ({
  title,
  description: 'Each seed has a different random schedule of faults.',
  settings,
});

export default defineGrader({
  role: 'server',
  stateDetailLabel: 'ballot',
  scenario: defineScenario({
    id: 'paxos',
    title: 'Paxos',
    summary: 'Nodes choose one value for each key while proposers compete and acceptors restart.',
    topic: 'consensus',
    sources: ['Lamport, Paxos Made Simple (ACM SIGACT News 32(4), 2001)'],
    params,
    presets: {
      calm: {
        title: 'No faults',
        description: 'A later proposer learns the value that was already chosen.',
        settings: lowContention,
      },
      'last-down': {
        title: 'n4 and n5 crash',
        description: 'The other three nodes must keep making progress.',
        settings: { ...lowContention, duration: 3500 },
        faults: [{ at: 300, fault: 'crash', nodes: ['n4', 'n5'] }],
      },
      'first-down': {
        title: 'n1 crashes',
        description: 'The other two nodes must keep making progress.',
        settings: { ...lowContention, nodes: 3 },
        faults: [{ at: 700, fault: 'crash', nodes: ['n1'] }],
      },
      'middle-down': {
        title: 'n2 and n3 crash',
        description: 'The solution cannot depend on any one node.',
        settings: lowContention,
        faults: [{ at: 500, fault: 'crash', nodes: ['n2', 'n3'] }],
      },
      takeover: {
        title: 'The only proposer crashes',
        description: 'The next proposer must catch up with the ballots that n1 used.',
        settings: { clients: 1, keyMs: ONE_KEY_MS, duration: 6500 },
        faults: [{ at: 4000, fault: 'crash', nodes: ['n1'] }],
      },
      'random-crashes': describeChurn('Random crashes', { ...lowContention, duration: 5000 }),
      blackout: {
        title: 'Every node is isolated',
        description: 'Every proposer’s ballot fails, and they all compete once the network heals.',
        settings: {
          nodes: 5,
          clients: 5,
          latency: 'uniform:14:15',
          think: 'uniform:300:900',
          keyMs: ONE_KEY_MS,
          duration: 5000,
        },
        faults: [
          { at: 0, fault: 'partition', groups: FIVE_NODES.map((id) => [id]) },
          { at: 2200, fault: 'heal' },
        ],
      },
      'churn-3': describeChurn('Random network faults on three nodes', { duration: 2500 }),
      'churn-5': describeChurn('Random network faults on five nodes', { nodes: 5, duration: 2500 }),
      recovery: describeChurn('Recovery from random network faults', { ...lowContention, duration: 6000 }),
      'restart-churn-3': describeChurn('Random restarts on three nodes', { duration: 2500 }),
      'restart-churn-5': describeChurn('Random restarts on five nodes', { nodes: 5, duration: 2500 }),
      'restart-recovery': describeChurn('Recovery from random restarts', {
        ...lowContention,
        duration: 6000,
      }),
      orphans: describeChurn('Messages outlive their sender', {
        clients: 5,
        pairs: 'true',
        think: 'uniform:100:600',
        latency: 'uniform:1:5',
        duration: 5000,
      }),
      'split-votes': describeChurn('Ballots stop halfway', {
        clients: 2,
        pinned: 'true',
        think: 'uniform:100:300',
        keyMs: SPLIT_VOTE_KEY_MS,
        duration: 12_000,
      }),
      duel: {
        title: 'Dueling proposers',
        description: 'Each proposer’s prepare phase preempts another proposer’s accept phase.',
        settings: { nodes: 5, latency: 'uniform:9:11', think: 'fixed:600', keyMs: 1500, duration: 3000 },
      },
      split: {
        title: 'Rolling partitions',
        description: 'Each node is isolated in turn, leaving a value that only it has accepted.',
        faults: Array.from({ length: 15 }, (_, i) =>
          planNetworkPartition(200 + i * 230, 220, [pickRoundRobin(THREE_NODES, i)]),
        ).flat(),
      },
      echoes: {
        title: 'Duplicates in a minority partition',
        description: 'Three responses from two nodes are not a majority.',
        settings: { nodes: 5, duplicate: 0.6, duration: 1500 },
        faults: planNetworkPartition(0, 1000, ['n1', 'n2']),
      },
      late: {
        title: 'Delayed responses',
        description: 'Responses arrive after the next ballot has started.',
        settings: { latency: 'uniform:20:250', think: 'uniform:30:200', duration: 6000, keyMs: 500 },
      },
      stragglers: {
        title: 'A few very late messages',
        description: 'Most messages are fast, but the rest arrive during a later ballot.',
        settings: {
          clients: 5,
          think: 'uniform:1:5',
          keyMs: 100,
          latency: 'mix:0.4*uniform:1:3+0.25*uniform:10:40+0.35*uniform:200:250',
        },
      },
      'missed-prepare': {
        title: 'An acceptor misses a prepare message',
        description:
          'n3 accepts n2’s ballot without having promised it, just before n1’s lower ballot arrives.',
        settings: {
          clients: 2,
          latency: 'uniform:9:11',
          think: 'fixed:50',
          keyMs: ONE_KEY_MS,
          duration: 1000,
        },
        // Both proposers start at 51 ms, so these faults fall between their phases.
        faults: [
          { at: 0, fault: 'cut', from: ['n2'], to: ['n3'] },
          { at: 68, fault: 'heal' },
          { at: 68, fault: 'cut', from: ['n2'], to: ['n1'] },
          { at: 110, fault: 'partition', groups: [['n2'], ['@rest']] },
        ],
      },
      flaky: {
        title: 'Unreliable network',
        description: 'Messages are lost, reordered, or duplicated.',
        settings: { nodes: 5, latency: unevenLatency, loss: 0.15, duplicate: 0.5, keyMs: 400 },
      },
      'power-cut': {
        title: 'All nodes lose power',
        description: 'Chosen values must be recovered from disk.',
        settings: { ...lowContention, nodes: 3, duration: 5000 },
        faults: [600, 1400, 2200].flatMap((at) => planCrashAndRestart(at, 30, THREE_NODES)),
      },
      'forgetful-middle': {
        title: 'The shared acceptor restarts',
        description: 'n1 and n2 cannot reach each other, so agreement depends on what n3 has persisted.',
        faults: [
          { at: 0, fault: 'partition', groups: [['n1'], ['n2']] },
          ...planRollingReboots(30, 50, 3000, ['n3']),
        ],
        settings: { duration: 3000, clients: 2, latency: 'uniform:5:30', think: 'uniform:1:20', keyMs: 200 },
      },
    },
    roles: { client: clientProtocol },
    actors: (p) => [
      ...createNumberedActors('n', p.nodes, 'server'),
      ...createNumberedActors('c', p.clients, 'client'),
    ],
    durationMs: (p) => p.duration + p.audit,
    network: createFixedClientLatencyNetwork(1),
    properties: {
      'only proposed values are chosen': validity,
      'only one value is chosen': agreement,
      'ballots are unique': uniqueBallotsProperty,
      'available with a majority': createMajorityAvailableProperty(),
    },
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['server'],
      states: {
        preparing: { tone: 'warning' },
        proposing: { tone: 'secondary' },
        chosen: { tone: 'strong' },
      },
      messages: CLIENT_MESSAGE_STYLES.grouped,
      headline: createViolationHeadlineGetter('One value is chosen for each key'),
    },
  }),
  faultModel,
  churn: {
    // This interval fits exactly two crashes into the window, which leaves a majority.
    'random-crashes': {
      params: { keyMs: [900, ONE_KEY_MS] },
      windowMs: [0, 2400],
      intervalMs: [1200, 1200],
      faults: [permanentCrash],
    },
    'churn-3': createContendedChurn(listNetworkFaults(THREE_NODES)),
    'churn-5': createContendedChurn(listNetworkFaults(FIVE_NODES)),
    'split-votes': {
      windowMs: [0, 12_000],
      intervalMs: [SPLIT_VOTE_KEY_MS, SPLIT_VOTE_KEY_MS],
      faults: [splitVote],
    },
    recovery: createRecoveryChurn(listNetworkFaults(FIVE_NODES)),
    'restart-churn-3': createRestartChurn(THREE_NODES),
    'restart-churn-5': createRestartChurn(FIVE_NODES),
    orphans: { windowMs: [0, 5000], intervalMs: [150, 400], faults: [forgetfulProposer] },
    'restart-recovery': createRecoveryChurn(createRestartChurn(FIVE_NODES).faults),
  },
  nodeReport: ballotReport,
  optionalChecks: [
    {
      property: 'ballots are unique',
      isEnabled: ({ report }) => report > 0,
      reason: `To enable this check, which finds bugs that clients rarely notice, call ${ballotReport.usage} whenever a proposer starts a new ballot.`,
    },
  ],
  stages: {
    choose: {
      presets: [
        'calm',
        'last-down',
        'first-down',
        'middle-down',
        'takeover',
        'random-crashes',
        'random-crashes',
        'random-crashes',
      ],
      requiredProperties: [
        'only proposed values are chosen',
        'only one value is chosen',
        'ballots are unique',
        'available with a majority',
      ],
    },
    rivals: {
      presets: [
        'duel',
        'split',
        'echoes',
        'late',
        'flaky',
        'blackout',
        'stragglers',
        'missed-prepare',
        'recovery',
        'churn-3',
        'churn-3',
        'churn-5',
        'split-votes',
        'split-votes',
        'churn-3',
        'churn-5',
      ],
      requiredProperties: [],
    },
    restarts: {
      presets: [
        'power-cut',
        'forgetful-middle',
        'orphans',
        'restart-churn-3',
        'orphans',
        'restart-churn-5',
        'orphans',
        'restart-churn-3',
        'restart-recovery',
      ],
      requiredProperties: [],
      auditMs: 800,
    },
  },
});
