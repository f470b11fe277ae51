import {
  booleanParam,
  CLIENT_MESSAGE_STYLES,
  type CorrectnessProperty,
  defineScenario,
  intParam,
  type ParamValues,
  type PlannedFault,
} from '@quorum/sim';
import { formatUsAsMs, requireDefined } from '@quorum/util';
import {
  type ChurnFault,
  type ChurnModel,
  createCrashChurn,
  createMessageTypeChurn,
  createTriggeredCrashChurn,
  listNetworkChurn,
} from '../../../src/grader/churn.ts';
import { defineGrader } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import {
  createMajorityAvailableProperty,
  linearizableStoreProperty,
} from '../../../src/grader/properties.ts';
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
import {
  callAndWait,
  createClientCallMonitor,
  createScriptedClient,
  sleep,
} from '../../../src/grader/script.ts';
import { KeyValuePutHistory } from '../../../src/grader/write-history.ts';
import { uniqueVersionsProperty, versionReport } from './unique-versions.ts';

const faultModel = {
  roles: ['server'],
  delay: { maxMs: 250 },
  loss: { rate: 0.3, burstMs: 1000 },
  duplicate: { rate: 0.6 },
  outage: { maxMs: 1000 },
  crash: { downMs: [1, 300], stages: ['restarts'] },
  presets: ['churn', 'writer-churn', 'restart-churn'],
} as const satisfies FaultModel;

const params = {
  ...defineNetworkAndDiskParams(2500),
  ...auditParams,
  writers: intParam({
    description: 'number of clients that write, out of four',
    default: 1,
    min: 1,
    max: 4,
    unit: 'clients',
  }),
  writesOnce: booleanParam({
    description: 'whether each writer starts with a put, and then only reads',
    default: false,
  }),
  think: intParam({
    description: 'maximum time between a client’s operations',
    default: 200,
    min: 1,
    max: 9000,
    unit: 'ms',
  }),
};

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
/** Clients c1 and c2 share a node, so the node's name alone is not enough to tell their puts apart. */
const NODE_BY_CLIENT: Readonly<Record<string, string>> = { c1: 'n3', c2: 'n3', c3: 'n1', c4: 'n5' };
const getNodeOfClient = (client: string) => requireDefined(NODE_BY_CLIENT[client], `the node of ${client}`);

const client = createScriptedClient<ParamValues<typeof params>>(function* (ctx) {
  const { writers, think, writesOnce } = ctx.params;
  const clientNumber = Number(ctx.nodeId.slice(1));
  // Values must not increase, or a solution could use them as versions. Since 37 and 199 are coprime, no
  // value repeats within a run.
  for (let n = ctx.randomInt(0, 198), remaining = 199; remaining > 0; n++, remaining--) {
    yield* sleep(ctx.randomInt(1, think));
    const mayWrite = (!writesOnce || remaining === 199) && !isAuditing(ctx);
    const isPut = mayWrite && clientNumber <= writers && (writers === 1 || writesOnce || ctx.random() < 0.4);
    const value = isPut ? ((n * 37) % 199) * 4 + clientNumber : null;
    yield* callAndWait(ctx, getNodeOfClient(ctx.nodeId), { f: isPut ? 'put' : 'get', key: 'x', value }, 600);
  }
});

const noStaleRead: CorrectnessProperty<unknown> = {
  kind: 'always',
  description:
    'A get returns the value of the last put that completed before it started, or the value of a concurrent put.',
  monitor() {
    const writes = new KeyValuePutHistory();
    return createClientCallMonitor({
      onInvoke: (invocation) => writes.recordInvocation(invocation),
      onComplete(completed) {
        writes.recordCompletion(completed);
        const { f, key, answer, process, at } = completed;
        if (f !== 'get' || answer === undefined) return undefined;
        if (writes.isNeverWritten(key, answer))
          return `${process} read a value that was never written: get returned ${formatSubmissionValue(answer)}, but it must return just the stored value, or null before the first put`;
        const newerWrite = writes.findOverwrite(key, answer, at);
        return (
          newerWrite && [
            `${process} read the stale value ${answer} after ${newerWrite.value} was written: ${newerWrite.process}’s put completed at ${formatUsAsMs(newerWrite.endUs)}, and the get started at ${formatUsAsMs(at)}`,
            newerWrite,
          ]
        );
      },
    });
  },
};

const linearizableRegister: CorrectnessProperty<unknown> = {
  ...linearizableStoreProperty,
  monitor(p) {
    const history = requireDefined(linearizableStoreProperty.monitor, 'the linearizability monitor')(p);
    return {
      ...history,
      end(world) {
        const violation = history.end?.(world);
        return violation && `Reads went back to an overwritten value: ${violation}`;
      },
    };
  },
};

const unevenNetwork = { latency: 'mix:0.6*uniform:1:5+0.4*uniform:50:250', think: 30 };

const networkFaults = [
  ...listNetworkChurn({ from: NODES, atMost: 2 }, faultModel, [10, 200], 100),
  createMessageTypeChurn(NODES, faultModel, [100, 600]),
];

/** The faults end early enough for a later request to start and time out. */
const createChurn = (faults: readonly ChurnFault[]): ChurnModel => ({
  params: {
    latency: ['uniform:5:15', 'uniform:1:30', 'mix:0.7*uniform:1:5+0.3*uniform:30:150'],
    fsync: ['uniform:1:4', 'uniform:1:4', 'uniform:1:30'],
    think: [30, 100],
  },
  windowMs: [0, 1500],
  intervalMs: [20, 150],
  faults,
});

const CHURN_DESCRIPTION = 'Each seed has a different random schedule of faults.';

export default defineGrader({
  role: 'server',
  scenario: defineScenario({
    id: 'quorum-register',
    title: 'Quorum register',
    summary: 'Five nodes replicate one value without a leader.',
    topic: 'consistency',
    sources: ['Attiya, Bar-Noy & Dolev, Sharing Memory Robustly in Message-Passing Systems (J. ACM 1995)'],
    params,
    presets: {
      split: {
        title: 'Two nodes are partitioned',
        description: 'The minority side misses puts, so it must not respond on its own.',
        settings: { duplicate: 0.6 },
        faults: [
          ...planNetworkPartition(300, 600, ['n1', 'n2']),
          ...planNetworkPartition(1000, 600, ['n3', 'n4']),
        ],
      },
      'ends-down': {
        title: 'n1 and n5 crash',
        description: 'The other three nodes still form a quorum.',
        faults: [{ at: 500, fault: 'crash', nodes: ['n1', 'n5'] }],
      },
      'writer-down': {
        title: 'The writer’s node crashes',
        description: 'The remaining nodes must still serve gets.',
        faults: [{ at: 900, fault: 'crash', nodes: ['n2', 'n3'] }],
      },
      'others-down': {
        title: 'n2 and n4 crash',
        description: 'The solution cannot depend on any one node.',
        faults: [{ at: 500, fault: 'crash', nodes: ['n2', 'n4'] }],
      },
      uneven: {
        title: 'Reordered messages',
        description: 'A put reaches some nodes long before it reaches the others.',
        settings: unevenNetwork,
      },
      'half-written': {
        title: 'Partially replicated puts',
        description:
          'Messages from the writer’s node are delayed, so gets see a value that only a minority has.',
        settings: { latency: 'uniform:2:12', think: 40 },
        faults: [{ at: 0, fault: 'delay', nodes: ['n3'], delay: 'uniform:1:120' }],
      },
      stutter: {
        title: 'Intermittent connection',
        description: 'The first messages from n3 arrive, but the ones that follow are lost.',
        settings: { latency: 'uniform:4:6', think: 60, duration: 2000 },
        faults: Array.from({ length: 80 }, (_, i): PlannedFault[] => [
          { at: i * 25 + 15, fault: 'cut', from: ['n3'], to: ['@rest'] },
          { at: i * 25 + 25, fault: 'heal' },
        ]).flat(),
      },
      crowd: {
        title: 'Concurrent puts',
        description: 'Several puts see the same highest version.',
        settings: { writers: 4, think: 30, duration: 1500 },
      },
      skewed: {
        title: 'One clock runs fast',
        description: 'Puts on the node with the fast clock must not override later puts.',
        settings: { writers: 4 },
        faults: [{ at: 0, fault: 'clock', nodes: ['n1'], offsetMs: 0, driftPpm: 300_000 }],
      },
      flaky: {
        title: 'Unreliable network',
        description: 'Messages are lost and delayed, so writers miss each other’s puts.',
        settings: { ...unevenNetwork, writers: 4, loss: 0.05, duplicate: 0.2 },
      },
      'power-cut': {
        title: 'All nodes lose power',
        description: 'The value must be recovered from disk.',
        settings: { writers: 4 },
        faults: [500, 1300].flatMap((at) => planCrashAndRestart(at, 30, NODES)),
      },
      'slow-disks': {
        title: 'Power cuts with slow disks',
        description: 'An acknowledgment that does not wait for the disk arrives before the value is durable.',
        settings: { latency: 'uniform:1:3', think: 100 },
        // The writer's node has a fast disk, or its reply to the client would wait as long as the other writes.
        faults: [
          {
            at: 0,
            fault: 'slow-disk',
            nodes: NODES.filter((id) => id !== getNodeOfClient('c1')),
            delay: 'uniform:20:30',
          },
          ...Array.from({ length: 16 }, (_, i) => planCrashAndRestart(150 + i * 140, 1, NODES)).flat(),
        ],
      },
      reboots: {
        title: 'Rolling restarts',
        description: 'Each node loses everything that it has not persisted.',
        settings: { writers: 4 },
        faults: planRollingReboots(300, 50, 1600, NODES),
      },
      burst: {
        title: 'Concurrent puts just before a power cut',
        description: 'The put that wins a tie must be as durable as any other.',
        settings: { writers: 4, writesOnce: true, think: 10, duration: 150 },
      },
      churn: { title: 'Random network faults', description: CHURN_DESCRIPTION },
      'writer-churn': {
        title: 'Random network faults with several writers',
        description: CHURN_DESCRIPTION,
        settings: { writers: 4 },
      },
      'restart-churn': {
        title: 'Random restarts and network faults',
        description: CHURN_DESCRIPTION,
        settings: { writers: 4 },
      },
    },
    roles: { client },
    actors: () => [
      ...createNumberedActors('n', NODES.length, 'server'),
      ...createNumberedActors('c', 4, 'client'),
    ],
    durationMs: (p) => p.duration + p.audit,
    network: createFixedClientLatencyNetwork(1),
    properties: {
      'no stale reads': noStaleRead,
      linearizable: linearizableRegister,
      'versions are unique': uniqueVersionsProperty,
      'available with a majority': createMajorityAvailableProperty(getNodeOfClient),
    },
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['server'],
      states: { holds: { tone: 'secondary', verb: 'stores' } },
      messages: CLIENT_MESSAGE_STYLES.grouped,
      headline: createViolationHeadlineGetter('Five replicas behave like a single copy'),
    },
  }),
  faultModel,
  churn: {
    churn: createChurn(networkFaults),
    'writer-churn': createChurn(networkFaults),
    'restart-churn': createChurn([
      ...networkFaults,
      createCrashChurn({ from: NODES, atMost: 5 }, [1, 20]),
      createCrashChurn({ from: NODES, atMost: 2 }, [1, 20]),
      createCrashChurn({ from: NODES, atMost: 2 }, [20, 300]),
      createTriggeredCrashChurn(['@sender'], [1, 10]),
      createTriggeredCrashChurn(NODES, [1, 10]),
    ]),
  },
  nodeReport: versionReport,
  optionalChecks: [
    {
      property: 'versions are unique',
      isEnabled: ({ report }) => report > 0,
      reason: `To enable this check, which finds bugs that clients rarely notice, call ${versionReport.usage} whenever a put chooses its version.`,
    },
  ],
  stages: {
    quorums: {
      presets: [
        'split',
        'ends-down',
        'writer-down',
        'others-down',
        'uneven',
        'churn',
        'churn',
        'churn',
        'churn',
      ],
      requiredProperties: ['no stale reads', 'available with a majority'],
    },
    atomic: { presets: ['half-written', 'stutter', 'churn', 'churn'], requiredProperties: ['linearizable'] },
    writers: {
      presets: ['crowd', 'skewed', 'flaky', 'writer-churn', 'writer-churn', 'writer-churn'],
      requiredProperties: ['versions are unique'],
    },
    restarts: {
      presets: [
        'power-cut',
        'burst',
        'reboots',
        'slow-disks',
        'restart-churn',
        'restart-churn',
        'restart-churn',
      ],
      requiredProperties: [],
      auditMs: 300,
    },
  },
});
