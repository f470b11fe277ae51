import {
  booleanParam,
  distributionParam,
  fractionParam,
  intParam,
  latencyParam,
  type ParamValues,
  scheduleUncancelableTimer,
  US_PER_MS,
} from '@quorum/sim';
import lessonScenario from '../../../scenarios/s3/scenario.ts';
import { type ChurnModel, createCrashChurn } from '../../../src/grader/churn.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import {
  createLowLatencyCallerNetwork,
  createOpenLoopCallers,
  defineCallerParams,
} from '../../../src/grader/patterns/callers.ts';
import { createNumberedActors, planCrashAndRestart } from '../../../src/grader/scenario-helpers.ts';
import { COMMIT_LOG_RULES, CommitLogRuleMonitor, REPLY_DEADLINE_MS } from './audit.ts';
import { bucketProtocol, FAULTS_END_MS } from './bucket.ts';

const UNRELIABLE_PERIOD = { untilMs: FAULTS_END_MS, stages: ['unknown', 'retry'] };
const faultModel = {
  roles: ['s3'],
  delay: { maxMs: 800, ...UNRELIABLE_PERIOD },
  loss: { rate: 1, burstMs: FAULTS_END_MS, ...UNRELIABLE_PERIOD },
  crash: { downMs: [1, 300], stages: ['retry'] },
  presets: [
    'slow',
    'slow-retries',
    'straggler',
    'small-unreliable',
    'unreliable',
    'unreliable-retries',
    'early-crashes',
    'crashes',
  ],
  focusByPreset: { slow: 'delay', 'slow-retries': 'delay', straggler: 'straggler', 'early-crashes': 'crash' },
  isInEveryRun: true,
} as const satisfies FaultModel;

const WRITERS = ['w1', 'w2', 'w3'];
/** Every earlier request is past its deadline by then, so the restart cannot excuse a missing reply. */
const FINAL_RESTART_MS = FAULTS_END_MS + REPLY_DEADLINE_MS;
const FINAL_RESTART = planCrashAndRestart(FINAL_RESTART_MS, 5, WRITERS);
const AUDIT_START_MS = FINAL_RESTART_MS + 20;
const AUDIT_REQUEST_COUNT = 4;

/** Every preset must send its last request by `FAULTS_END_MS`. */
const params = {
  ...defineCallerParams(28, 'uniform:100:180'),
  values: intParam({
    description: 'number of different values that are appended',
    default: 100,
    min: 1,
    max: 100,
    unit: 'values',
  }),
  reads: fractionParam('fraction of requests that are reads', 0.3),
  retries: fractionParam('fraction of appends that reuse an earlier token'),
  lateRetries: fractionParam('fraction of retries whose token can be of any age', 0.5),
  unreliable: booleanParam({
    description: 'whether calls to S3 can fail with a 500',
    default: false,
  }),
  latency: latencyParam('uniform:2:10'),
  fsync: distributionParam({ description: 'latency of a disk write', default: 'uniform:1:4' }),
};

const clients = createOpenLoopCallers<ParamValues<typeof params>>({
  createRequest(ctx, index) {
    const { requests, reads, retries, lateRetries, values } = ctx.params;
    const isAudit = ctx.nodeId === 'auditor';
    if (isAudit ? index % 2 === 1 : ctx.random() < reads) return { f: 'read', key: 'log', value: null };
    let serial = isAudit ? requests + index : index;
    // Neighboring requests that share a token race with each other, and an old token tests what was remembered.
    if (ctx.random() < retries)
      serial = isAudit || ctx.random() < lateRetries ? ctx.randomInt(0, index) : index - (index % 4);
    // The value depends only on the token, so that a retry repeats it.
    return { f: 'append', key: `t${serial}`, value: (serial * 37) % values };
  },
  getTimeoutMs: () => REPLY_DEADLINE_MS,
  isSuccess: () => true,
});

/** The auditor is a client that sends only the last few requests of its schedule, after the final restart. */
const callers: typeof clients = {
  ...clients,
  start(ctx, disk) {
    if (ctx.nodeId !== 'auditor') return clients.start(ctx, disk);
    const firstIndex = ctx.params.requests - AUDIT_REQUEST_COUNT;
    return [new Set(), scheduleUncancelableTimer('nextRequest', AUDIT_START_MS * US_PER_MS, firstIndex)];
  },
};

const ANY_WRITERS = { from: WRITERS, atMost: 3 };
const CHURN: ChurnModel = {
  params: {
    gap: ['uniform:1:20', 'uniform:1:60', 'uniform:50:100', 'mix:0.6*uniform:0.1:4+0.4*uniform:60:100'],
    values: [1, 2, 100],
  },
  windowMs: [0, FAULTS_END_MS],
  intervalMs: [20, 200],
  faults: [],
};

const SMALL_CHURN: ChurnModel = {
  ...CHURN,
  params: { ...CHURN.params, gap: ['uniform:1:20', 'uniform:1:60'] },
};
/** A short downtime lets the responses to a writer's earlier calls arrive after its restart. */
const QUICK_RESTARTS = createCrashChurn(ANY_WRITERS, [1, 10]);

const repeat = (preset: string, count: number): string[] => Array.from({ length: count }, () => preset);

export default defineRuleMonitorGrader({
  id: 's3-commit-log',
  title: 'Commit log (S3)',
  lesson: lessonScenario,
  params,
  presets: {
    calm: {
      title: 'One request at a time',
      description: 'The writers take turns, so each must find what the others wrote.',
      settings: { requests: 8 },
      faults: FINAL_RESTART,
    },
    'small-race': {
      title: 'A few requests race',
      description: 'Two or three writers try to create the same object.',
      settings: { requests: 4 },
      faults: FINAL_RESTART,
    },
    race: {
      title: 'Writers race',
      description: 'Several writers try to create the same object at once.',
      faults: FINAL_RESTART,
    },
    'small-unreliable': {
      title: 'A few unreliable calls',
      description: 'A few requests meet lost, delayed or failed calls to S3.',
      settings: { requests: 4, unreliable: true },
      faults: FINAL_RESTART,
    },
    unreliable: {
      title: 'Unreliable calls',
      description: 'Calls to S3 and their responses are lost or delayed, and some calls fail.',
      settings: { unreliable: true },
      faults: FINAL_RESTART,
    },
    slow: {
      title: 'Slow calls',
      description: 'Responses are out of date by the time that they arrive.',
      faults: FINAL_RESTART,
    },
    straggler: {
      title: 'One writer is slow',
      description: 'Reads pile up at one writer while the others append.',
      settings: { requests: 60, reads: 0.85, gap: 'uniform:1:49' },
      faults: FINAL_RESTART,
    },
    'slow-retries': {
      title: 'Retries and slow calls',
      description: 'A retry overtakes the calls of the original append.',
      settings: { retries: 1, lateRetries: 0 },
      faults: FINAL_RESTART,
    },
    'small-retries': {
      title: 'A client retries',
      description: 'One append is sent several times.',
      settings: { requests: 4, retries: 1, lateRetries: 0 },
      faults: FINAL_RESTART,
    },
    retries: {
      title: 'Clients retry',
      description: 'Clients repeat earlier appends, some of which were answered long ago.',
      settings: { retries: 0.3, lateRetries: 1 },
      faults: FINAL_RESTART,
    },
    'unreliable-retries': {
      title: 'Retries and unreliable calls',
      description: 'Clients send each append several times in a row, while calls to S3 are unreliable.',
      settings: { unreliable: true, retries: 1, lateRetries: 0 },
      faults: FINAL_RESTART,
    },
    'early-crashes': {
      title: 'Writers restart early',
      description: 'Writers restart while their first calls to S3 are in flight.',
      settings: { retries: 0.2 },
      faults: FINAL_RESTART,
    },
    crashes: {
      title: 'Random crashes and retries',
      description: 'Writers crash and clients retry, while calls to S3 are unreliable.',
      settings: { unreliable: true, retries: 0.5 },
      faults: FINAL_RESTART,
    },
  },
  faultModel,
  churn: {
    'small-race': SMALL_CHURN,
    race: CHURN,
    slow: CHURN,
    straggler: { ...CHURN, params: {} },
    'slow-retries': CHURN,
    'small-unreliable': SMALL_CHURN,
    unreliable: CHURN,
    'small-retries': SMALL_CHURN,
    retries: CHURN,
    'unreliable-retries': CHURN,
    crashes: { ...CHURN, faults: [QUICK_RESTARTS, createCrashChurn(ANY_WRITERS, [10, 300])] },
    'early-crashes': {
      params: { ...CHURN.params, gap: ['uniform:1:10'] },
      windowMs: [30, 140],
      intervalMs: [40, 60],
      faults: [QUICK_RESTARTS],
    },
  },
  roles: { s3: bucketProtocol, callers },
  serviceRoles: ['s3'],
  actors: () => [
    { id: 's3', role: 's3' },
    ...createNumberedActors('w', WRITERS.length, 'server'),
    { id: 'clients', role: 'callers' },
    { id: 'auditor', role: 'callers' },
  ],
  durationMs: () => AUDIT_START_MS + REPLY_DEADLINE_MS + 1000,
  network: createLowLatencyCallerNetwork,
  rules: COMMIT_LOG_RULES,
  createAudit: (report) => new CommitLogRuleMonitor(report),
  // Each stage begins with small runs, so that a common bug is shown in a diagram that is easy to read.
  stages: {
    append: ['calm', ...repeat('small-race', 9), ...repeat('race', 15)],
    unknown: [
      ...repeat('small-unreliable', 12),
      ...repeat('unreliable', 18),
      ...repeat('slow', 18),
      ...repeat('straggler', 8),
    ],
    retry: [
      ...repeat('small-retries', 4),
      ...[
        'retries',
        'unreliable-retries',
        'early-crashes',
        'crashes',
        'slow-retries',
        'early-crashes',
      ].flatMap((name) => repeat(name, 8)),
    ],
  },
  presentation: {
    states: { storing: { tone: 'good', legend: 'stored' } },
    messages: {
      Get: { style: 'quiet', legend: 'get' },
      Found: { style: 'data', legend: 'found' },
      NotFound: { style: 'reply', legend: '404' },
      Put: { style: 'request', legend: 'put' },
      Written: { style: 'grant', legend: 'written' },
      PreconditionFailed: { style: 'bad', legend: '409, 412 or 500' },
      Conflict: { style: 'bad', legend: '409, 412 or 500' },
      InternalError: { style: 'bad', legend: '409, 412 or 500' },
    },
  },
  getLookBackMs: () => 300,
});
