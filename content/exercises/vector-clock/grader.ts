import type { OperationValue } from '@quorum/sim';
import {
  CLIENT_MESSAGE_STYLES,
  type CorrectnessProperty,
  defineScenario,
  pickRandomElement,
} from '@quorum/sim';
import { getOrThrow } from '@quorum/util';
import {
  answersFromLocalStateProperty,
  createServedRequestMonitor,
  happenedBefore,
  hasInstantDisk,
  type RequestWithVectorClock,
} from '../../../src/grader/causality.ts';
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
  createViolationHeadlineGetter,
  defineNetworkAndDiskParams,
  formatSubmissionValue,
  type NetworkAndDiskParams,
  planCrashAndRestart,
  planNetworkPartition,
  planRollingReboots,
} from '../../../src/grader/scenario-helpers.ts';
import { callAndWait, createScriptedClient } from '../../../src/grader/script.ts';

const faultModel = {
  roles: ['server'],
  delay: { maxMs: 200 },
  loss: { rate: 0.3, burstMs: 1500 },
  duplicate: { rate: 0.6 },
  outage: { maxMs: 1500 },
  crash: { downMs: [1, 150], stages: ['restarts'] },
  presets: ['churn', 'restart-churn', 'slow-disk-churn'],
} as const satisfies FaultModel;

const NODES = ['a', 'b', 'c'];
/** This many characters fit three counters in any format, but not a list of all events. */
const MAX_STAMP_LENGTH = 100;
const REQUEST_TIMEOUT_MS = 40;

/** The history names events `a1`, `a2` and so on, and a send `a3→b`. The nodes see only timestamps. */
const client = createScriptedClient(function* (ctx) {
  const events: { name: string; stamp: OperationValue }[] = [];
  const counts: Record<string, number> = {};
  // In some runs one node is busy, so the counters drift apart and a quiet node mostly just receives.
  const weightedNodes = [
    ...NODES,
    ...Array<string>(pickRandomElement(ctx, [0, 0, 3])).fill(pickRandomElement(ctx, NODES)),
  ];
  for (;;) {
    const node = pickRandomElement(ctx, weightedNodes);
    counts[node] = (counts[node] ?? 0) + 1;
    const name = `${node}${counts[node]}`;
    const to =
      ctx.random() < 0.6
        ? pickRandomElement(
            ctx,
            NODES.filter((id) => id !== node),
          )
        : null;
    const f = to ? 'send' : 'local';
    const stamp = yield* callAndWait(ctx, node, { f, key: '', value: to }, REQUEST_TIMEOUT_MS, {
      f: to ? `${name}→${to}` : name,
      key: '',
      value: null,
    });
    if (stamp === undefined) continue;
    const latest = { name, stamp };
    events.push(latest);
    // Recent events are the likeliest to be concurrent, but old timestamps must stay comparable too.
    const pair = [latest, pickRandomElement(ctx, ctx.random() < 0.8 ? events.slice(-6) : events)];
    if (ctx.random() < 0.5) pair.reverse();
    const request = { f: 'compare', key: '', value: pair.map((event) => event.stamp) };
    yield* callAndWait(ctx, pickRandomElement(ctx, NODES), request, REQUEST_TIMEOUT_MS, {
      ...request,
      key: pair.map((event) => event.name).join(' '),
      value: null,
    });
  }
});

const getEventName = ({ f }: RequestWithVectorClock) => f.replace(/→.*/, '');

const stampedAndSent: CorrectnessProperty<NetworkAndDiskParams> = {
  kind: 'always',
  description: `Every event gets a timestamp of at most ${MAX_STAMP_LENGTH} characters, and every send event sends a message.`,
  isChecked: hasInstantDisk,
  monitor: () =>
    createServedRequestMonitor(({ f, node, recipients }, stamp) => {
      const [name, to] = f.split('→');
      if (to && !recipients.has(to))
        return `${node} did not send a message to ${to}: ${name} is a send event, so it must send a message to the node in request.value`;
      const { length } = JSON.stringify(stamp ?? null);
      return f !== 'compare' && length > MAX_STAMP_LENGTH
        ? `The timestamp of ${name} is too long: it has ${length} characters, but the limit is ${MAX_STAMP_LENGTH}`
        : undefined;
    }),
};

const RELATION_TEXT = {
  before: 'happened before',
  after: 'happened after',
  concurrent: 'is concurrent with',
  same: 'is the same event as',
};

/** Creates a property that checks only the comparisons whose correct answer is one of the given relations. */
const defineComparisonProperty = (
  description: string,
  checkedRelations: readonly (keyof typeof RELATION_TEXT)[],
): CorrectnessProperty<NetworkAndDiskParams> => ({
  kind: 'always',
  description,
  monitor(params) {
    const events = new Map<string, readonly [RequestWithVectorClock, OperationValue]>();
    return createServedRequestMonitor((served, answer) => {
      if (answer === undefined) return undefined;
      if (served.f !== 'compare') {
        events.set(getEventName(served), [served, answer]);
        return undefined;
      }
      const [first = '', second = ''] = served.key.split(' ');
      const [[x, xStamp], [y, yStamp]] = [getOrThrow(events, first), getOrThrow(events, second)];
      const expected =
        x === y ? 'same' : happenedBefore(x, y) ? 'before' : happenedBefore(y, x) ? 'after' : 'concurrent';
      if (answer === expected || !checkedRelations.includes(expected)) return undefined;
      // With a slow disk, the grader cannot tell how much a message carried or whether a crash erased it.
      if (!hasInstantDisk(params) && x.node !== y.node && answer === 'concurrent') return undefined;
      return [
        `${first} ${RELATION_TEXT[expected]} ${second}, but compare returned ${formatSubmissionValue(answer)}: their timestamps are ${formatSubmissionValue(xStamp)} and ${formatSubmissionValue(yStamp)}`,
        x,
        y,
      ];
    });
  },
});

const networkFaults = [
  ...listNetworkChurn({ from: NODES, atMost: 1 }, faultModel, [20, 400]),
  createMessageTypeChurn(NODES, faultModel, [20, 400]),
];
const crashFaults = [
  createTriggeredCrashChurn(['@sender'], [1, 10]),
  createTriggeredCrashChurn(['@sender'], [1, 10], 'Answer'),
  createCrashChurn({ from: NODES, atMost: 3 }, [1, 10]),
  createCrashChurn({ from: NODES, atMost: 1 }, [1, 150]),
];

/** Delays come from the latency setting, because a `reorder` fault would also delay the client's requests. */
const createChurn = (faults: readonly ChurnFault[]): ChurnModel => ({
  params: { latency: ['uniform:5:15', 'uniform:5:200', 'mix:0.7*uniform:1:10+0.3*uniform:100:200'] },
  windowMs: [0, 2500],
  intervalMs: [20, 150],
  faults,
});

/** Every node restarts after the other faults, and the last events show what each one recovered. */
const finalRestart = planCrashAndRestart(2510, 5, NODES);
const DURATION_WITH_RESTART_MS = 2900;

const CHURN_DESCRIPTION = 'Each seed has a different random schedule of faults.';

export default defineGrader({
  role: 'server',
  scenario: defineScenario({
    id: 'vector-clock',
    title: 'Vector clocks',
    summary: 'Three nodes give their events timestamps that must reflect the happened-before relation.',
    topic: 'clocks',
    sources: ['Mattern, Virtual Time and Global States of Distributed Systems (1988)'],
    params: defineNetworkAndDiskParams(2500, 'fixed:0'),
    presets: {
      skewed: {
        title: 'One clock runs slow',
        description: 'According to the slow clock, messages arrive before they were sent.',
        faults: [{ at: 0, fault: 'clock', nodes: ['b'], offsetMs: 0, driftPpm: -300_000 }],
      },
      flaky: {
        title: 'Unreliable network',
        description: 'Messages are lost, reordered, or duplicated.',
        settings: { latency: 'uniform:5:200', duplicate: 0.3 },
        faults: planNetworkPartition(1200, 500, ['c']),
      },
      reboots: {
        title: 'Nodes restart',
        description: 'Each node loses everything that it has not persisted.',
        settings: { duration: DURATION_WITH_RESTART_MS },
        faults: [...planRollingReboots(203, 110, 2400, NODES), ...finalRestart],
      },
      churn: {
        title: 'Random network faults',
        description: CHURN_DESCRIPTION,
        faults: [{ at: 0, fault: 'clock', nodes: ['a'], offsetMs: 0, driftPpm: 300_000 }],
      },
      'restart-churn': {
        title: 'Random restarts and network faults',
        description: CHURN_DESCRIPTION,
        settings: { duration: DURATION_WITH_RESTART_MS },
        faults: finalRestart,
      },
      'slow-disk-churn': {
        title: 'Random restarts with slow disks',
        description: 'A crash loses any write that has not completed.',
        settings: { fsync: 'uniform:1:15', duration: DURATION_WITH_RESTART_MS },
        faults: finalRestart,
      },
    },
    roles: { client },
    actors: () => [...NODES.map((id) => ({ id, role: 'server' })), { id: 'client', role: 'client' }],
    durationMs: (p) => p.duration,
    network: createFixedClientLatencyNetwork(10),
    properties: {
      'responds immediately': answersFromLocalStateProperty,
      'events are timestamped and sent': stampedAndSent,
      'causal order is preserved': defineComparisonProperty(
        'If one event happened before another, their timestamps are in that order (the clock condition in Lamport 1978).',
        ['before', 'after'],
      ),
      'concurrent events are detected': defineComparisonProperty(
        'Two timestamps are ordered only if one event happened before the other (Mattern 1988).',
        ['concurrent', 'same'],
      ),
    },
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['server'],
      states: { at: { tone: 'secondary', legend: 'logical clock' } },
      messages: CLIENT_MESSAGE_STYLES.grouped,
      headline: createViolationHeadlineGetter('The timestamps capture causal order'),
    },
  }),
  faultModel,
  churn: {
    churn: createChurn(networkFaults),
    'restart-churn': createChurn([...networkFaults, ...crashFaults]),
    'slow-disk-churn': createChurn(crashFaults),
  },
  stages: {
    order: {
      presets: ['skewed', 'flaky', 'churn', 'churn'],
      requiredProperties: [
        'responds immediately',
        'events are timestamped and sent',
        'causal order is preserved',
      ],
    },
    concurrency: {
      presets: ['skewed', 'flaky', 'churn', 'churn'],
      requiredProperties: ['concurrent events are detected'],
    },
    restarts: { presets: ['reboots', 'restart-churn', 'slow-disk-churn'], requiredProperties: [] },
  },
});
