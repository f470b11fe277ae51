import { getNetworkConfig } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { sqsParams } from '../../../scenarios/sqs/params.ts';
import lessonScenario from '../../../scenarios/sqs/scenario.ts';
import { type ChurnFault, type ChurnModel, createCrashChurn } from '../../../src/grader/churn.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import { planCrashAndRestart } from '../../../src/grader/scenario-helpers.ts';
import { IDEMPOTENT_CONSUMER_RULES, IdempotentConsumerRuleMonitor } from './audit.ts';
import { paymentQueueProtocol, paymentTableProtocol } from './services.ts';

const faultModel = {
  roles: ['queue', 'table'],
  delay: { maxMs: 200 },
  // The shortest downtime is longer than any message takes.
  crash: { downMs: [500, 21_000] },
  presets: ['crash-churn', 'churn', 'poison-churn', 'slow-churn'],
} as const satisfies FaultModel;

const baseSettings = { arrivals: 'poisson:0.7', work: 'uniform:1000:3000', maxReceives: 5 };
const [MIN_DOWNTIME_MS, DOWNTIME_MS] = faultModel.crash.downMs;

const crashes = createCrashChurn({ from: ['c1', 'c2'], atMost: 2 }, [MIN_DOWNTIME_MS, 2400]);
const consumerCrashes: ChurnFault = {
  ...crashes,
  // The end of the churn window must not shorten the downtime.
  plan: (atMs, durationMs, ...rest) => crashes.plan(atMs, Math.max(durationMs, MIN_DOWNTIME_MS), ...rest),
};
const lostAcknowledgments: ChurnFault = {
  durationMs: [500, 2400],
  plan: (at, durationMs) => [
    { at, fault: 'cut', from: ['queue'], to: ['sender'] },
    { at: at + durationMs, fault: 'heal' },
  ],
};
const LATENCIES = ['uniform:5:25', 'mix:0.7*uniform:5:25+0.3*uniform:25:200'];
/**
 * The faults end within two visibility timeouts, so a message loses at most two receives to crashes and one to
 * a failed credit. That keeps a good payment out of the dead-letter queue, which takes five.
 */
const CHURN: ChurnModel = {
  params: {
    messages: [6, 9],
    arrivals: ['poisson:0.2', 'poisson:0.7', 'poisson:5'],
    failure: [0, 0.4],
    latency: LATENCIES,
  },
  windowMs: [0, 55_000],
  intervalMs: [2500, 6000],
  faults: [consumerCrashes, lostAcknowledgments],
};

export default defineRuleMonitorGrader({
  id: 'idempotent-consumer',
  title: 'Idempotent consumer (SQS)',
  lesson: lessonScenario,
  params: sqsParams,
  presets: {
    failures: {
      title: 'Credits fail',
      description: 'Some payments succeed only on the second attempt.',
      settings: { ...baseSettings, failure: 0.4 },
    },
    crashes: {
      title: 'Consumers crash',
      description: 'Consumers crash after crediting a payment but before deleting its message.',
      settings: baseSettings,
      faults: [
        ...planCrashAndRestart(1800, DOWNTIME_MS, ['c1']),
        ...planCrashAndRestart(4000, DOWNTIME_MS, ['c2']),
      ],
    },
    resent: {
      title: 'The producer resends payments',
      description:
        'The producer gets no acknowledgment and retries, so both consumers receive the same payment at once.',
      settings: baseSettings,
      faults: [
        { at: 0, fault: 'cut', from: ['queue'], to: ['sender'] },
        { at: 2500, fault: 'heal' },
      ],
    },
    poison: {
      title: 'Poison message',
      description: 'The second payment fails every time.',
      settings: { ...baseSettings, poison: 2 },
    },
    slow: {
      title: 'Slow processing',
      description: 'A credit takes longer than the visibility timeout.',
      settings: { ...baseSettings, messages: 3, work: 'uniform:40000:80000' },
    },
    'crash-churn': {
      title: 'Random crashes',
      description: 'Consumers crash at random and can restart before the table has responded.',
      settings: baseSettings,
    },
    churn: {
      title: 'Random crashes and resends',
      description: 'Consumers crash and the producer resends payments at random.',
      settings: baseSettings,
    },
    'poison-churn': {
      title: 'A poison message during random faults',
      description: 'One payment always fails, while consumers crash and the producer resends payments.',
      settings: baseSettings,
    },
    'slow-churn': {
      title: 'Random crashes during slow processing',
      description: 'Consumers crash at random while their credits are still running.',
      settings: { ...baseSettings, messages: 3, work: 'uniform:40000:80000' },
    },
  },
  faultModel,
  // Only the table's responses outlast a crash. A long poll's serial is the time at which it reached the queue.
  isForClosedConnection: (message, startedAtUs) =>
    'serial' in message && Number(message.serial) < startedAtUs,
  churn: {
    'crash-churn': { ...CHURN, faults: [consumerCrashes] },
    churn: CHURN,
    slow: { ...CHURN, params: { failure: [0, 0.4] }, faults: [] },
    'poison-churn': { ...CHURN, params: { ...CHURN.params, poison: [1, 2, 6] } },
    'slow-churn': {
      ...CHURN,
      params: { latency: LATENCIES },
      intervalMs: [10_000, 40_000],
      faults: [consumerCrashes],
    },
  },
  roles: {
    queue: paymentQueueProtocol,
    table: paymentTableProtocol,
    producer: requireDefined(lessonScenario.roles.producer, 'the lesson’s producer role'),
  },
  serviceRoles: ['queue', 'table'],
  actors: () => [
    { id: 'queue', role: 'queue' },
    { id: 'c1', role: 'server' },
    { id: 'c2', role: 'server' },
    { id: 'table', role: 'table' },
    { id: 'sender', role: 'producer' },
  ],
  durationMs: () => 600_000,
  network: getNetworkConfig,
  rules: IDEMPOTENT_CONSUMER_RULES,
  eventually: ['the queue is drained', 'poison messages are dead-lettered'],
  createAudit: (report, p) => new IdempotentConsumerRuleMonitor(report, p),
  stages: {
    'at-least-once': ['failures', 'crashes', 'crash-churn', 'crash-churn'],
    once: ['resent', 'crashes', 'churn', 'churn'],
    poison: ['poison', 'poison-churn'],
    heartbeat: ['slow', 'slow-churn'],
  },
  presentation: {
    lanes: ['producer', 'queue', 'server', 'table'],
    states: {
      ...lessonScenario.presentation.states,
      credited: { tone: 'good' },
      duplicate: { tone: 'faded' },
      failed: { tone: 'accent' },
      twice: { tone: 'bad', legend: 'credited twice' },
    },
    messages: {
      ...lessonScenario.presentation.messages,
      Extend: { style: 'grant', legend: 'extend' },
      Credit: { style: 'request', legend: 'credit' },
      Lookup: { style: 'quiet', legend: 'lookup' },
      Credited: { style: 'reply', legend: 'response' },
      Duplicate: { style: 'reply', legend: 'response' },
      Found: { style: 'reply', legend: 'response' },
      Failed: { style: 'bad', legend: 'failed' },
    },
  },
  getLookBackMs: () => 70_000,
});
