import { CLIENT_MESSAGE_STYLES, parseDistribution, US_PER_MS } from '@quorum/sim';
import lessonScenario from '../../../scenarios/lambda/scenario.ts';
import { type ChurnModel, createCrashChurn } from '../../../src/grader/churn.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import { LAMBDA_BATCH_RULES, LambdaBatchRuleMonitor } from './audit.ts';
import { eventSourceProtocol } from './event-source.ts';
import { FAULTS_END_US, params } from './params.ts';
import { MAX_SLOW_CALL_MS, warehouseProtocol } from './warehouse.ts';

const faultModel = {
  roles: ['warehouse'],
  service: { maxCallMs: MAX_SLOW_CALL_MS, silenceRate: 0.8 },
  crash: { downMs: [1, 250], untilMs: FAULTS_END_US / US_PER_MS, stages: ['redelivery', 'timeout', 'fifo'] },
  presets: ['crashes', 'slow-crashes', 'fifo-faults'],
} as const satisfies FaultModel;

const FAILURES = { batchSize: [1, 4, 10, 10], timeout: [2000, 3000, 5000], failed: [0, 0.1, 0.3, 0.8] };
const POISON = { poison: [-1, 0, 9] };
const DUPLICATES = { resent: [0, 0.3], redelivered: [0, 0.3] };
const LOSS_RATES = [0, 0, 0, 0, 0, 0, 0.2, 0.2, faultModel.service.silenceRate];
const DELAYS = { slow: [0, 0.1, 0.4], lostCalls: LOSS_RATES, lostResponses: LOSS_RATES };

/** The window covers the first deliveries, because the function is idle for most of the remaining time. */
const createChurn = (churnParams: ChurnModel['params'], hasCrashes = false): ChurnModel => ({
  params: { ...FAILURES, ...churnParams },
  windowMs: [0, 1500],
  intervalMs: [260, 500],
  faults: hasCrashes ? [createCrashChurn(['fn'], faultModel.crash.downMs)] : [],
});
const FIFO_FAULTS = { ...DUPLICATES, ...DELAYS, groups: [1, 2, 4] };

export default defineRuleMonitorGrader({
  id: 'lambda-batch',
  title: 'Partial batch failures (Lambda)',
  lesson: lessonScenario,
  params,
  presets: {
    failures: {
      title: 'Some orders fail',
      description: 'Calls fail at random, and one order may be poison.',
    },
    duplicates: { title: 'Duplicates', description: 'Messages are redelivered, and orders are sent twice.' },
    crashes: { title: 'The function crashes', description: 'A crash fails the whole batch.' },
    slow: { title: 'Slow and lost calls', description: 'Some calls outlast their invocation.' },
    'slow-crashes': { title: 'Slow calls and crashes', description: 'A response can outlast a crash.' },
    'crash-loop': {
      title: 'The function keeps crashing',
      description:
        'Most calls are slow, so their responses arrive while the restarted function awaits others.',
    },
    fifo: {
      title: 'FIFO queue',
      description: 'A call fails in the middle of a group.',
      settings: { fifo: true },
    },
    'fifo-faults': {
      title: 'FIFO queue with every fault',
      description: 'Calls are slow or lost, and the function crashes.',
      settings: { fifo: true },
    },
  },
  faultModel,
  churn: {
    failures: createChurn(POISON),
    duplicates: createChurn({ ...POISON, ...DUPLICATES }),
    crashes: createChurn({ ...POISON, ...DUPLICATES }, true),
    slow: createChurn({ ...POISON, ...DUPLICATES, ...DELAYS }),
    'slow-crashes': createChurn({ ...POISON, ...DUPLICATES, ...DELAYS }, true),
    // A crash leaves the function idle until its timeout, so these crashes are about one invocation apart.
    'crash-loop': {
      ...createChurn({ ...POISON, ...DUPLICATES, batchSize: [1, 2, 4], slow: [0.7, 1] }, true),
      windowMs: [0, 40_000],
      intervalMs: [1000, 5000],
    },
    fifo: createChurn({ groups: FIFO_FAULTS.groups }),
    'fifo-faults': createChurn(FIFO_FAULTS, true),
  },
  roles: { client: eventSourceProtocol, warehouse: warehouseProtocol },
  serviceRoles: ['warehouse'],
  actors: () => [
    { id: 'fn', role: 'server' },
    { id: 'warehouse', role: 'warehouse' },
    { id: 'lambda', role: 'client' },
  ],
  durationMs: () => 180_000,
  network: () => ({
    latency: parseDistribution('uniform:1:4'),
    latencyByRole: { client: parseDistribution('fixed:1') },
  }),
  rules: LAMBDA_BATCH_RULES,
  eventually: ['the queue is drained'],
  createAudit: (report, p) => new LambdaBatchRuleMonitor(report, p),
  stages: {
    partial: ['failures'],
    redelivery: ['duplicates', 'crashes'],
    timeout: ['slow', 'slow', 'slow-crashes', 'crash-loop'],
    fifo: ['fifo', 'fifo-faults'],
  },
  presentation: {
    states: { shipped: { tone: 'good' }, duplicate: { tone: 'faded' }, failed: { tone: 'bad' } },
    messages: {
      ...CLIENT_MESSAGE_STYLES.background,
      Ship: { style: 'request', legend: 'ship' },
      Shipped: { style: 'grant', legend: 'shipped' },
      Duplicate: { style: 'reply', legend: 'duplicate' },
      Failed: { style: 'bad', legend: 'failed' },
    },
  },
  getLookBackMs: (property) => (property === 'no duplicate shipments' ? 35_000 : 300),
});
