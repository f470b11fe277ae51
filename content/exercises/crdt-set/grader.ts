import {
  booleanParam,
  CLIENT_MESSAGE_STYLES,
  defineScenario,
  intParam,
  numberParam,
  type ParamValues,
  type PlannedFault,
  pickRandom,
  US_PER_MS,
} from '@quorum/sim';
import { answersFromLocalStateProperty } from '../../../src/grader/causality.ts';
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
  createFixedClientLatencyNetwork,
  createNumberedActors,
  createViolationHeadlineGetter,
  defineNetworkAndDiskParams,
  planCrashAndRestart,
  planNetworkPartition,
  planRollingReboots,
} from '../../../src/grader/scenario-helpers.ts';
import { callAndWait, createScriptedClient, sleep } from '../../../src/grader/script.ts';
import { noAddLostProperty, removedItemsStayRemovedProperty, replicasAgreeProperty } from './properties.ts';

const faultModel = {
  roles: ['server'],
  delay: { maxMs: 150 },
  loss: { rate: 0.3, burstMs: 3000 },
  duplicate: { rate: 0.6 },
  outage: { maxMs: 3000 },
  crash: { downMs: [1, 500], stages: ['restarts'] },
  presets: ['adds-churn', 'churn', 'restart-churn', 'slow-disk-churn'],
} as const satisfies FaultModel;

const params = {
  ...defineNetworkAndDiskParams(5300, 'fixed:0'),
  items: intParam({
    description: 'number of different items, if there are removes',
    default: 4,
    min: 1,
    max: 20,
  }),
  burst: booleanParam({
    description: 'whether nearby clients send a short burst of requests',
    default: false,
  }),
  removes: numberParam({
    description: 'fraction of changes that are removes',
    default: 0.5,
    min: 0,
    max: 1,
    unit: 'share',
  }),
};

const NODES = ['n1', 'n2', 'n3'];
const ITEMS = 'tea jam milk rice salt oil soap ham corn fish cake soup pen ink cup hat map rug toy bag'.split(
  ' ',
);
/**
 * After this time clients only read and faults end, so that a later change cannot mask the loss of an earlier
 * one.
 */
const QUIET_AFTER_MS = 3200;

/** In a burst, changes and reads come faster than messages between replicas. */
const BURST_MS = 900;

const client = createScriptedClient<ParamValues<typeof params>>(function* (ctx) {
  const { removes, burst } = ctx.params;
  const request = (f: string, key = '') =>
    callAndWait(ctx, ctx.nodeId.replace('c', 'n'), { f, key, value: null }, 100);
  // With few items, adds and removes collide. With many, no second add hides what became of the first.
  const items = removes > 0 ? ITEMS.slice(0, ctx.params.items) : ITEMS;
  const isBusy = () => ctx.uptimeUs < (burst ? BURST_MS : QUIET_AFTER_MS - 100) * US_PER_MS;
  const think = (minMs: number, maxMs: number) =>
    sleep(burst && isBusy() ? ctx.randomInt(1, 15) : ctx.randomInt(minMs, maxMs));
  let knownItems: readonly string[] = [];
  for (;;) {
    yield* think(40, 300);
    if (isBusy() && (!burst || ctx.random() < 0.3))
      yield* request(ctx.random() < removes ? 'remove' : 'add', pickRandom(items, ctx.random));
    yield* think(20, 150);
    const cart = yield* request('read');
    // Removing an item as soon as it appears races the messages that still carry its add.
    const cartItems = items.filter((item) => Array.isArray(cart) && cart.includes(item));
    const newItem = cartItems.find((item) => !knownItems.includes(item));
    knownItems = cartItems;
    if (newItem && isBusy() && ctx.random() < removes) yield* request('remove', newItem);
  }
});

const partitionFaults = planNetworkPartition(1600, QUIET_AFTER_MS - 1600, ['n3']);
/** Every replica restarts in isolation, so the last reads show what each one has on its own disk. */
const finalRestart: PlannedFault[] = [
  { at: 4700, fault: 'partition', groups: NODES.map((id) => [id]) },
  ...planCrashAndRestart(4700, 10, NODES),
];
const flakyNetwork = { latency: 'uniform:5:150', duplicate: 0.2 };
const lossFaults: PlannedFault[] = [
  { at: 0, fault: 'loss', rate: 0.3 },
  { at: QUIET_AFTER_MS, fault: 'loss', rate: 0 },
];

const networkFaults = [
  ...listNetworkChurn({ from: NODES, atMost: 1 }, faultModel, [100, 1200]),
  createMessageTypeChurn(NODES, faultModel, [100, 1200]),
];
const crashFaults = [
  createTriggeredCrashChurn(['@sender'], [1, 10]),
  createTriggeredCrashChurn(['@sender'], [1, 10], 'Answer'),
  createCrashChurn({ from: NODES, atMost: 3 }, [1, 50]),
  createCrashChurn({ from: NODES, atMost: 1 }, [1, 500]),
];

const ITEM_COUNTS = [1, 4, 4, 20];

/** Delays come from the latency setting, because a `reorder` fault would also delay the clients' requests. */
const createChurn = (faults: readonly ChurnFault[]): ChurnModel => ({
  params: {
    items: ITEM_COUNTS,
    latency: ['uniform:5:15', flakyNetwork.latency, 'mix:0.7*uniform:1:10+0.3*uniform:100:150'],
  },
  windowMs: [0, QUIET_AFTER_MS],
  intervalMs: [50, 400],
  faults,
});

const CHURN_DESCRIPTION = 'Each seed has a different random schedule of faults.';

export default defineGrader({
  role: 'server',
  scenario: defineScenario({
    id: 'crdt-set',
    title: 'Observed-remove set',
    summary:
      'Three replicas of a shopping cart accept changes during a network partition and merge them afterward.',
    topic: 'state',
    sources: ['Shapiro, Preguiça, Baquero & Zawirski, INRIA RR-7506 (2011)'],
    params,
    presets: {
      'adds-split': {
        title: 'Adds during a partition',
        description: 'After the partition heals, every replica must have every item.',
        settings: { removes: 0 },
        faults: partitionFaults,
      },
      'adds-flaky': {
        title: 'Adds on an unreliable network',
        description: 'Updates that are lost must be resent.',
        settings: { ...flakyNetwork, removes: 0 },
        faults: lossFaults,
      },
      calm: { title: 'No faults', description: 'Items are added, removed, and added again.' },
      split: {
        title: 'A replica is partitioned',
        description: 'One side of the partition removes an item while the other side adds it.',
        faults: partitionFaults,
      },
      flaky: {
        title: 'Unreliable network',
        description: 'Messages are reordered, so a remove can arrive before its add.',
        settings: flakyNetwork,
        faults: lossFaults,
      },
      burst: {
        title: 'A burst of changes',
        description: 'Items are added and removed while older messages are still in flight.',
        settings: {
          burst: true,
          duration: 2500,
          latency: 'mix:0.6*uniform:1:10+0.4*uniform:120:150',
          duplicate: 0.5,
        },
      },
      reboots: {
        title: 'Replicas restart',
        description: 'Each replica loses everything that it has not persisted.',
        faults: [...planRollingReboots(1400, 300, QUIET_AFTER_MS, NODES), ...finalRestart],
      },
      'power-cut': {
        title: 'All replicas lose power',
        description: 'The cart must be recovered from disk.',
        faults: [...planCrashAndRestart(1800, 100, NODES), ...finalRestart],
      },
      'isolated-restart': {
        title: 'Replicas restart in isolation',
        description: 'Changes that came from peers must also be recovered from disk.',
        faults: finalRestart,
      },
      'adds-churn': {
        title: 'Adds with random network faults',
        description: CHURN_DESCRIPTION,
        settings: { removes: 0 },
      },
      churn: { title: 'Random network faults', description: CHURN_DESCRIPTION },
      'restart-churn': {
        title: 'Random restarts and network faults',
        description: CHURN_DESCRIPTION,
        faults: finalRestart,
      },
      'slow-disk-churn': {
        title: 'Random restarts with slow disks',
        description: 'A crash loses any write that has not completed.',
        settings: { fsync: 'uniform:1:15' },
        faults: finalRestart,
      },
    },
    roles: { client },
    actors: () => [
      ...createNumberedActors('n', NODES.length, 'server'),
      ...createNumberedActors('c', NODES.length, 'client'),
    ],
    durationMs: (p) => p.duration,
    network: (p) => createFixedClientLatencyNetwork(p.burst ? 2 : 30)(p),
    properties: {
      'responds immediately': answersFromLocalStateProperty,
      'replicas converge': replicasAgreeProperty,
      'no add is lost': noAddLostProperty,
      'removed items stay removed': removedItemsStayRemovedProperty,
    },
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['server'],
      states: { has: { tone: 'secondary', legend: 'cart contents', verb: 'has' } },
      messages: CLIENT_MESSAGE_STYLES.grouped,
      headline: createViolationHeadlineGetter('All replicas converge to the same cart'),
    },
  }),
  faultModel,
  churn: {
    'adds-churn': createChurn(networkFaults),
    burst: { ...createChurn([]), params: { items: [1, 4, 20, 20] } },
    churn: createChurn(networkFaults),
    'restart-churn': createChurn([...networkFaults, ...crashFaults]),
    // The network stays fast, so that the disk does not eat into the second that replicas have to converge.
    'slow-disk-churn': { ...createChurn(crashFaults), params: { items: ITEM_COUNTS }, intervalMs: [30, 150] },
  },
  stages: {
    grow: {
      presets: ['adds-split', 'adds-flaky', 'adds-churn', 'adds-churn'],
      requiredProperties: [
        'responds immediately',
        'no add is lost',
        'removed items stay removed',
        'replicas converge',
      ],
    },
    remove: {
      presets: ['split', 'calm', 'flaky', 'burst', 'burst', 'churn', 'churn', 'churn'],
      requiredProperties: [],
    },
    restarts: {
      presets: [
        'reboots',
        'power-cut',
        'isolated-restart',
        'restart-churn',
        'slow-disk-churn',
        'restart-churn',
        'slow-disk-churn',
      ],
      requiredProperties: [],
    },
  },
});
