import {
  DUPLICATE_PARAM,
  distributionParam,
  fractionParam,
  LOSS_PARAM,
  latencyParam,
  type ParamValues,
  pickRandomElement,
  US_PER_MS,
} from '@quorum/sim';
import lessonScenario from '../../../scenarios/event-sourcing/scenario.ts';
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
import { planCrashAndRestart, planNetworkPartition } from '../../../src/grader/scenario-helpers.ts';
import { MAX_PROJECTION_LAG_MS, PROJECTION_EXERCISE_RULES, ProjectionRuleMonitor } from './audit.ts';
import { accountLogProtocol, getLastLogPositionAt, PROJECTION_ACCOUNT_NAMES } from './log.ts';

const FAULTY_STAGES = ['catch-up', 'own-writes', 'checkpoint'];
const faultModel = {
  roles: ['log'],
  delay: { maxMs: 600 },
  loss: { rate: 0.5, burstMs: 1800, stages: FAULTY_STAGES },
  duplicate: { rate: 0.5 },
  outage: { maxMs: 2000, untilMs: 2200, stages: FAULTY_STAGES },
  crash: { downMs: [1, 300], stages: ['checkpoint'] },
  presets: ['delays', 'churn', 'writer-churn', 'crash-churn'],
} as const satisfies FaultModel;

const params = {
  ...defineCallerParams(80, 'uniform:20:140'),
  latency: latencyParam('uniform:5:120'),
  loss: LOSS_PARAM,
  duplicate: fractionParam(DUPLICATE_PARAM.description, 0.2),
  fsync: distributionParam({ description: 'latency of a disk write', default: 'fixed:0' }),
  writers: fractionParam('fraction of queries that require the latest position', 0),
};

/** The faults end early enough for the last queries to show whether the read model caught up within 4 s. */
const CHURN: ChurnModel = {
  params: {
    latency: ['uniform:1:10', 'uniform:5:120', 'mix:0.8*uniform:5:40+0.2*uniform:100:600'],
    duplicate: [0, 0.2, 0.5],
    fsync: ['uniform:1:4', 'uniform:1:20'],
  },
  windowMs: [0, 1800],
  intervalMs: [40, 300],
  faults: [
    createPartitionChurn(['log'], [50, 800]),
    createOneWayCutChurn(['log'], [50, 800]),
    createMessageChurn({ fault: 'loss', maxRate: faultModel.loss.rate }, [100, 800]),
    createMessageTypeChurn(['view', 'log'], faultModel, [100, 800]),
  ],
};

const ACCOUNT_WITHOUT_EVENTS = 'carol';

/** The node restarts while the log is unreachable, so the last queries show what is in its checkpoint. */
const finalRestart = [
  ...planNetworkPartition(6500, 500, ['log']),
  ...planCrashAndRestart(6500, 10, ['view']),
];
const REQUESTS_WITH_RESTART = 90;

export default defineRuleMonitorGrader({
  id: 'projection',
  title: 'Projection (CQRS)',
  lesson: lessonScenario,
  params,
  presets: {
    shuffled: {
      title: 'Reordered and duplicated events',
      description: 'Every event arrives, but not necessarily in order.',
    },
    lossy: {
      title: 'Lost events',
      description: 'Some pushed events never arrive, possibly including the last one.',
      settings: { loss: 0.15, duplicate: 0 },
    },
    writers: {
      title: 'Queries right after writes',
      description: 'Queries arrive before the events that they depend on.',
      settings: { writers: 0.5, loss: 0.1 },
    },
    'last-query': {
      title: 'A query waits alone',
      description: 'The last query has to wait for an event, and no other query follows it.',
      settings: { writers: 1, requests: 8 },
    },
    restarts: {
      title: 'The projection restarts',
      description:
        'The node loses its in-memory state and misses the events that are pushed while it is down.',
      settings: { writers: 0.2, requests: REQUESTS_WITH_RESTART },
      faults: [
        ...[480, 930].flatMap((at) => planCrashAndRestart(at, 40, ['view'])),
        ...planCrashAndRestart(1400, 200, ['view']),
        ...finalRestart,
      ],
    },
    delays: {
      title: 'Random delays',
      description: 'Every event arrives, but some arrive twice or long after later ones.',
    },
    churn: {
      title: 'Random network faults',
      description: 'The log becomes unreachable at random, and messages are lost, delayed, or duplicated.',
    },
    'writer-churn': {
      title: 'Queries during network faults',
      description: 'Queries wait for events that are lost or delayed at random.',
      settings: { writers: 0.5 },
    },
    'crash-churn': {
      title: 'Random crashes',
      description: 'The node crashes at random, even during a disk write, while the network fails.',
      settings: { writers: 0.4, requests: REQUESTS_WITH_RESTART },
      faults: finalRestart,
    },
  },
  faultModel,
  churn: {
    delays: { ...CHURN, faults: [] },
    churn: CHURN,
    'writer-churn': CHURN,
    'crash-churn': {
      ...CHURN,
      intervalMs: [20, 200],
      faults: [
        ...CHURN.faults,
        ...[5, 20, 300].map((maxMs) => createCrashChurn(['view'], [1, maxMs])),
        createTriggeredCrashChurn(['view'], [1, 10], 'Answer'),
      ],
    },
  },
  roles: {
    log: accountLogProtocol,
    callers: createOpenLoopCallers<ParamValues<typeof params>>({
      createRequest: (ctx) => ({
        f: 'get',
        key: ctx.random() < 0.1 ? ACCOUNT_WITHOUT_EVENTS : pickRandomElement(ctx, PROJECTION_ACCOUNT_NAMES),
        // Some writes are a little older, so waiting queries are not sorted by position.
        value:
          ctx.random() < ctx.params.writers
            ? getLastLogPositionAt(ctx.uptimeUs - pickRandomElement(ctx, [0, 0, 0, 200]) * US_PER_MS)
            : null,
      }),
      getTimeoutMs: ({ value }) => (value === null ? 50 : MAX_PROJECTION_LAG_MS),
      isSuccess: () => true,
    }),
  },
  serviceRoles: ['log'],
  actors: () => [
    { id: 'view', role: 'server' },
    { id: 'log', role: 'log' },
    { id: 'readers', role: 'callers' },
  ],
  durationMs: () => 7000,
  network: createLowLatencyCallerNetwork,
  rules: PROJECTION_EXERCISE_RULES,
  createAudit: (report, p) => new ProjectionRuleMonitor(report, p.fsync.mean > 0),
  stages: {
    order: ['shuffled', 'delays'],
    'catch-up': ['lossy', 'churn'],
    'own-writes': ['writers', 'last-query', 'writer-churn', 'writer-churn'],
    checkpoint: ['restarts', 'crash-churn', 'crash-churn', 'crash-churn'],
  },
  presentation: {
    states: { growing: { tone: 'good' }, idle: { tone: 'faded' }, applied: { tone: 'strong' } },
    messages: { Read: { style: 'quiet', legend: 'read' }, Events: { style: 'data', legend: 'events' } },
  },
  getLookBackMs: (rule) => (rule === 'the read model catches up' ? MAX_PROJECTION_LAG_MS + 400 : 400),
});
