import {
  booleanParam,
  distributionParam,
  fractionParam,
  intParam,
  latencyParam,
  type ParamValues,
  pickRandomElement,
} from '@quorum/sim';
import lessonScenario from '../../../scenarios/event-sourcing/scenario.ts';
import { type ChurnModel, createCrashChurn } from '../../../src/grader/churn.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import {
  createLowLatencyCallerNetwork,
  createOpenLoopCallers,
  defineCallerParams,
} from '../../../src/grader/patterns/callers.ts';
import { createNumberedActors, planCrashAndRestart } from '../../../src/grader/scenario-helpers.ts';
import { EVENT_STORE_EXERCISE_RULES, EventStoreRuleMonitor } from './audit.ts';
import { ACCOUNT_STREAMS, eventLogProtocol } from './log.ts';

const faultModel = {
  roles: ['log'],
  delay: { maxMs: 60, rate: 0.1, stages: ['concurrency', 'snapshot'] },
  crash: { downMs: [1, 300], stages: ['snapshot'] },
  presets: ['crash-churn'],
  settings: { latency: 'uniform:1:8' },
} as const satisfies FaultModel;

const WEIGHTED_OPERATIONS = ['deposit', 'deposit', 'withdraw', 'withdraw', 'withdraw', 'balance'];
const READ_HEAVY_OPERATIONS = ['deposit', 'withdraw', ...Array<string>(6).fill('balance')];
const UNEVEN_LATENCY = 'mix:0.9*uniform:1:3+0.1*uniform:20:60';

const ANY_NODE = { from: ['n1', 'n2'], atMost: 2 };
/** The log's API has no idempotency key that would make a retry safe, so messages are never lost or duplicated. */
const CHURN: ChurnModel = {
  params: {
    skew: [0.8, 0.8, 0.5],
    gap: ['exp:40', 'mix:0.6*uniform:0.1:4+0.4*uniform:60:140'],
    latency: ['uniform:1:3', 'uniform:2:8', 'mix:0.9*uniform:2:8+0.1*uniform:20:60'],
    fsync: ['uniform:1:4', 'uniform:1:30'],
  },
  windowMs: [0, 3600],
  intervalMs: [100, 700],
  // A short downtime lets the log's responses to a node's earlier requests arrive after its restart.
  faults: [createCrashChurn(ANY_NODE, [1, 10]), createCrashChurn(ANY_NODE, [10, 300])],
};

/** Both nodes restart near the end, and the last requests show what they recovered. */
const finalRestart = planCrashAndRestart(3000, 20, ANY_NODE.from);

const params = {
  ...defineCallerParams(40, 'mix:0.6*uniform:0.1:4+0.4*uniform:60:140'),
  nodes: intParam({
    description: 'number of nodes that handle requests',
    default: 2,
    min: 1,
    max: 2,
    unit: 'nodes',
  }),
  latency: latencyParam('uniform:2:8'),
  fsync: distributionParam({ description: 'latency of a disk write', default: 'uniform:1:4' }),
  readHeavy: booleanParam({ description: 'whether most requests ask for a balance', default: false }),
  skew: fractionParam('fraction of requests that are for the first account', 0.8),
};

export default defineRuleMonitorGrader({
  id: 'event-store',
  title: 'Event store',
  lesson: lessonScenario,
  params,
  presets: {
    alone: {
      title: 'One request at a time',
      description: 'A single node serves accounts that already have events.',
      settings: { nodes: 1, requests: 15, gap: 'uniform:100:140' },
    },
    race: {
      title: 'Two writers',
      description: 'Requests for the same account reach both nodes at almost the same time.',
    },
    readers: {
      title: 'Overlapping reads',
      description: 'Requests for a balance arrive while an outdated response from the log is on its way.',
      settings: { readHeavy: true, requests: 80, gap: 'exp:6', latency: UNEVEN_LATENCY },
    },
    restarts: {
      title: 'Nodes restart',
      description: 'The nodes lose their in-memory state after the streams have grown long.',
      settings: { requests: 90 },
      faults: [
        ...planCrashAndRestart(1800, 60, ['n1']),
        ...planCrashAndRestart(2400, 60, ['n2']),
        ...finalRestart,
      ],
    },
    churn: {
      title: 'Random delays',
      description: 'Two nodes race each other while some messages take far longer than others.',
    },
    'crash-churn': {
      title: 'Random crashes',
      description: 'Nodes crash at random, even during a disk write, and some messages are slow.',
      settings: { requests: 90 },
      faults: finalRestart,
    },
  },
  faultModel,
  churn: { churn: { ...CHURN, faults: [] }, 'crash-churn': CHURN },
  roles: {
    log: eventLogProtocol,
    callers: createOpenLoopCallers<ParamValues<typeof params>>({
      createRequest(ctx) {
        const f = pickRandomElement(ctx, ctx.params.readHeavy ? READ_HEAVY_OPERATIONS : WEIGHTED_OPERATIONS);
        return {
          f,
          key: ACCOUNT_STREAMS[ctx.random() < ctx.params.skew ? 0 : 1],
          // Round amounts often repeat, and often match the balance exactly.
          value: f === 'balance' ? null : 10 * ctx.randomInt(2, 6),
        };
      },
      getTimeoutMs: () => 2000,
      isSuccess: (value) => value !== 'refused',
    }),
  },
  serviceRoles: ['log'],
  actors: (p) => [
    { id: 'log', role: 'log' },
    ...createNumberedActors('n', p.nodes, 'server'),
    { id: 'clients', role: 'callers' },
  ],
  durationMs: (p) => p.requests * p.gap.mean * 1.5 + 2000,
  network: createLowLatencyCallerNetwork,
  rules: EVENT_STORE_EXERCISE_RULES,
  createAudit: (report) => new EventStoreRuleMonitor(report),
  stages: {
    replay: ['alone'],
    concurrency: ['race', 'churn', 'churn', 'readers'],
    snapshot: ['restarts', 'crash-churn', 'crash-churn', 'crash-churn'],
  },
  presentation: {
    states: { ok: { tone: 'good' }, overdrawn: { tone: 'bad' } },
    messages: {
      Read: { style: 'quiet', legend: 'read' },
      Events: { style: 'data', legend: 'events' },
      Append: { style: 'request', legend: 'append' },
      Appended: { style: 'grant', legend: 'appended' },
      Conflict: { style: 'bad', legend: 'conflict' },
    },
    charts: [
      {
        title: 'balance',
        unit: '',
        series: ACCOUNT_STREAMS.map((name, i) => ({
          name,
          legend: name,
          tone: i === 0 ? 'strong' : 'secondary',
          chartType: 'step',
        })),
      },
    ],
  },
  getLookBackMs: () => 100,
});
