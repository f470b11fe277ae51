import { distributionParam } from '@quorum/sim';
import { params } from '../../../scenarios/saga/params.ts';
import { SAGA_SERVICES } from '../../../scenarios/saga/plan.ts';
import lessonScenario from '../../../scenarios/saga/scenario.ts';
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
import { planCrashAndRestart } from '../../../src/grader/scenario-helpers.ts';
import { FINAL_RESTART_AT_MS, SAGA_EXERCISE_RULES, SagaRuleMonitor } from './audit.ts';
import { sagaServiceProtocol } from './service.ts';

const FAULTY_STAGES = ['retry', 'recover'];
const faultModel = {
  roles: ['service'],
  delay: { maxMs: 250, stages: FAULTY_STAGES },
  loss: { rate: 0.4, burstMs: 3000, untilMs: 3500, stages: FAULTY_STAGES },
  duplicate: { rate: 0.5, stages: FAULTY_STAGES },
  outage: { maxMs: 3000, untilMs: 3500, stages: FAULTY_STAGES },
  crash: { downMs: [1, 1000], stages: ['recover'] },
  presets: ['churn', 'crash-churn', 'losses'],
  focusByPreset: { losses: 'loss' },
} as const satisfies FaultModel;

const { refuse, items, lock, work, latency, loss, duplicate } = params;
/**
 * This allows about sixty attempts at the slowest permitted rate, so that a streak of bad luck cannot fail a
 * correct solution.
 */
const RUN_DURATION_MS = 20_000;
const dropRepliesFrom = (node: string) => [
  { at: 0, fault: 'cut' as const, from: [node], to: ['saga'] },
  { at: 2000, fault: 'heal' as const },
];

const ORDER_PARAMS = {
  requests: [3, 5, 8],
  gap: ['uniform:0.1:10', 'uniform:10:90', 'uniform:50:300'],
  refuse: ['none', 'stock', 'payment', 'shipping', 'shipping'],
  items: [1, 3, 10, 10],
  fsync: ['uniform:1:4', 'mix:0.9*uniform:1:4+0.1*uniform:10:30'],
};
const ANY_SERVICE = { from: SAGA_SERVICES, atMost: 2 };
const NETWORK_CHURN: ChurnModel = {
  params: { ...ORDER_PARAMS, latency: ['uniform:4:10', 'mix:0.8*uniform:4:10+0.2*uniform:30:250'] },
  windowMs: [0, 2500],
  intervalMs: [20, 200],
  faults: [
    createCrashChurn(ANY_SERVICE, [5, 1500]),
    createPartitionChurn(ANY_SERVICE, [50, 1500]),
    createOneWayCutChurn(ANY_SERVICE, [50, 1500]),
    createMessageChurn({ fault: 'loss', maxRate: faultModel.loss.rate }, [100, 1500]),
    createMessageChurn({ fault: 'duplicate', maxRate: faultModel.duplicate.rate }, [100, 1500]),
    createMessageTypeChurn(['saga', ...SAGA_SERVICES], faultModel, [200, 1500]),
  ],
};
/** A short downtime lets the responses to commands from before the crash reach the restarted orchestrator. */
const ORCHESTRATOR_CRASHES = [
  ...[5, 20, 60, 300].map((maxMs) => createCrashChurn(['saga'], [1, maxMs])),
  ...['Do', 'Undo', 'Answer'].map((type) => createTriggeredCrashChurn(['saga'], [1, 60], type)),
];

/** Every order has ended by now, and what the orchestrator recovers must not change any outcome. */
const finalRestart = planCrashAndRestart(FINAL_RESTART_AT_MS, 10, ['saga']);

export default defineRuleMonitorGrader({
  id: 'saga',
  title: 'Saga',
  lesson: lessonScenario,
  params: {
    ...defineCallerParams(3, 'uniform:10:90'),
    refuse,
    items,
    lock,
    work,
    latency,
    loss,
    duplicate,
    fsync: distributionParam({ description: 'latency of a disk write', default: 'uniform:1:4' }),
  },
  presets: {
    'no-courier': {
      title: 'No courier is available',
      description: 'The first order is rejected at the pivot step.',
      settings: { refuse: 'shipping' },
    },
    declined: {
      title: 'A card is declined',
      description: 'The first order is rejected at the payment step.',
      settings: { refuse: 'payment' },
    },
    'sold-out': {
      title: 'Sold out',
      description: 'Three orders compete for two items.',
      settings: { items: 2 },
    },
    lossy: {
      title: 'Lost messages',
      description: 'Commands, compensations, and responses are lost.',
      settings: { refuse: 'shipping', loss: 0.2 },
    },
    echoes: {
      title: 'Late and duplicate responses',
      description: 'Stale responses arrive after the order has moved to another step.',
      settings: {
        refuse: 'shipping',
        loss: 0.05,
        duplicate: 0.4,
        latency: 'mix:0.8*uniform:4:10+0.2*uniform:30:250',
      },
    },
    'late-done': {
      title: 'A late response during compensation',
      description: 'A duplicate reports that a step is done while that step is being compensated.',
      settings: {
        refuse: 'shipping',
        requests: 1,
        duplicate: 0.5,
        latency: 'mix:0.6*uniform:4:10+0.4*uniform:30:100',
      },
    },
    'payment-unheard': {
      title: 'Payment responses are lost',
      description: 'Cards are charged, but the responses are lost for two seconds.',
      faults: dropRepliesFrom('payment'),
    },
    'shipping-unheard': {
      title: 'Shipping responses are lost',
      description: 'Couriers are booked, but the responses are lost for two seconds.',
      faults: dropRepliesFrom('shipping'),
    },
    'stock-down': {
      title: 'The stock service is down',
      description: 'Orders wait three seconds for their last step or last compensation.',
      settings: { refuse: 'shipping' },
      faults: planCrashAndRestart(110, 3000, ['stock']),
    },
    crash: {
      title: 'The orchestrator crashes',
      description: 'The orchestrator crashes while orders are in progress.',
      faults: [...planCrashAndRestart(110, 60, ['saga']), ...finalRestart],
    },
    crashes: {
      title: 'The orchestrator crashes repeatedly',
      description: 'The orchestrator crashes while it is compensating an order, and messages are lost.',
      settings: { refuse: 'shipping', loss: 0.1, requests: 5 },
      faults: [...[140, 220, 330].flatMap((at) => planCrashAndRestart(at, 30, ['saga'])), ...finalRestart],
    },
    orders: {
      title: 'Random orders',
      description: 'Concurrent orders compete for stock, and any service may reject the first one.',
    },
    losses: {
      title: 'Some types of messages are lost',
      description: 'A message can be lost every time that it is sent, for seconds.',
    },
    churn: {
      title: 'Random network faults',
      description: 'Services crash or become unreachable, and messages are lost, delayed, or duplicated.',
    },
    'crash-churn': {
      title: 'Random crashes',
      description: 'The orchestrator crashes at random, even during a disk write, while other faults occur.',
      faults: finalRestart,
    },
  },
  faultModel,
  churn: {
    orders: { ...NETWORK_CHURN, params: ORDER_PARAMS, faults: [] },
    losses: { ...NETWORK_CHURN, faults: [] },
    churn: NETWORK_CHURN,
    'crash-churn': {
      ...NETWORK_CHURN,
      intervalMs: [10, 120],
      faults: [...NETWORK_CHURN.faults, ...ORCHESTRATOR_CRASHES],
    },
  },
  roles: {
    service: sagaServiceProtocol,
    callers: createOpenLoopCallers({
      createRequest: (_ctx, n) => ({ f: 'order', key: `o${n + 1}`, value: null }),
      getTimeoutMs: () => RUN_DURATION_MS,
      isSuccess: (value) => value === 'done',
    }),
  },
  serviceRoles: ['service'],
  actors: () => [
    { id: 'saga', role: 'server' },
    ...SAGA_SERVICES.map((id) => ({ id, role: 'service' })),
    { id: 'buyers', role: 'callers' },
  ],
  durationMs: () => RUN_DURATION_MS,
  network: createLowLatencyCallerNetwork,
  rules: SAGA_EXERCISE_RULES,
  eventually: ['all or nothing', 'every order gets a response'],
  createAudit: (report, p) => new SagaRuleMonitor(report, p),
  observesMessages: true,
  stages: {
    compensate: ['no-courier', 'declined', 'sold-out', 'orders', 'orders'],
    retry: [
      'payment-unheard',
      'lossy',
      'echoes',
      'shipping-unheard',
      'stock-down',
      'late-done',
      ...Array<string>(6).fill('churn'),
      'losses',
      'losses',
    ],
    recover: ['crash', 'crashes', ...Array<string>(4).fill('crash-churn')],
  },
  presentation: {
    states: lessonScenario.presentation.states,
    messages: {
      ...lessonScenario.presentation.messages,
      Done: { style: 'grant', legend: 'done' },
      Refused: { style: 'bad', legend: 'refused' },
    },
  },
  getLookBackMs: () => 350,
});
