import {
  CLIENT_MESSAGE_STYLES,
  intParam,
  latencyParam,
  type ParamValues,
  pickRandomElement,
  US_PER_MS,
} from '@quorum/sim';
import lessonScenario from '../../../scenarios/rate-limiter/scenario.ts';
import { type ChurnModel, createOneWayCutChurn, createPartitionChurn } from '../../../src/grader/churn.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import {
  createLowLatencyCallerNetwork,
  createOpenLoopCallers,
  defineCallerParams,
} from '../../../src/grader/patterns/callers.ts';
import { LATE_DEADLINE_TOLERANCE_US } from '../../../src/grader/patterns/request-tracker.ts';
import { createNumberedActors, planNetworkPartition } from '../../../src/grader/scenario-helpers.ts';
import {
  MAX_GATEWAYS,
  RATE_LIMITER_EXERCISE_RULES,
  RateLimiterRuleMonitor,
  RESPONSE_DEADLINE_MS,
} from './audit.ts';

const faultModel = {
  roles: ['server'],
  delay: { maxMs: 5, untilMs: 4000, stages: ['shared', 'outage'] },
  outage: { maxMs: 1000, stages: ['outage'] },
  presets: ['cluster', 'partition-churn'],
} as const satisfies FaultModel;

const params = {
  ...defineCallerParams(50, 'exp:25'),
  gateways: intParam({ description: 'number of gateways', default: 1, min: 1, max: MAX_GATEWAYS }),
  maxCost: intParam({ description: 'highest cost of a request', default: 1, min: 1, max: 3, unit: 'tokens' }),
  latency: latencyParam('uniform:1:5', 'one-way latency between gateways'),
};

/** One customer sends most of the requests, so that the others usually stay within their limits. */
const HEAVY_CUSTOMER_SHARE = 0.8;
const BURSTY_GAP = 'mix:0.92*uniform:0.1:3+0.08*uniform:200:900';
/** The time that a request and its response spend between the customer and the gateway. */
const CALLER_ROUND_TRIP_MS = 2;
const ANY_GATEWAY = { from: ['gw1', 'gw2', 'gw3'], atMost: 1 };
const CLUSTER = { gateways: MAX_GATEWAYS, maxCost: 2 };

const RANDOM_TRAFFIC: ChurnModel = {
  params: { gap: ['exp:8', 'exp:25', 'exp:70', 'uniform:20:60', BURSTY_GAP] },
  windowMs: [0, 0],
  intervalMs: [0, 0],
  faults: [],
};

export default defineRuleMonitorGrader({
  id: 'rate-limiter',
  title: 'Rate limiter',
  lesson: lessonScenario,
  params,
  presets: {
    steady: { title: 'Steady overload', description: 'One customer sends three times its limit.' },
    bursts: {
      title: 'Bursts and pauses',
      description: 'Bursts of requests follow pauses that can be long enough to fill a bucket.',
      settings: { gap: BURSTY_GAP },
    },
    churn: { title: 'Random traffic', description: 'The rate and the pattern of the requests vary.' },
    costs: {
      title: 'Mixed costs',
      description: 'Requests cost up to three tokens.',
      settings: { maxCost: 3 },
    },
    cluster: {
      title: 'Three gateways',
      description: 'Each request goes to a random gateway.',
      settings: CLUSTER,
    },
    partition: {
      title: 'A gateway is cut off',
      description:
        'One gateway is partitioned from the others for a while, and the traffic continues afterward.',
      settings: { ...CLUSTER, requests: 90, gap: 'exp:20' },
      faults: planNetworkPartition(100, 500, ['gw1']),
    },
    'long-partition': {
      title: 'A long partition',
      description:
        'The gateways are all cut off from each other for two seconds, and the traffic continues afterward.',
      settings: { ...CLUSTER, requests: 110, gap: 'exp:30' },
      faults: [
        { at: 100, fault: 'partition', groups: ANY_GATEWAY.from.map((id) => [id]) },
        { at: 2100, fault: 'heal' },
      ],
    },
    'partition-churn': {
      title: 'Random partitions',
      description: 'Gateways lose contact at random, in one or both directions.',
      settings: { ...CLUSTER, requests: 80 },
    },
  },
  faultModel,
  churn: {
    churn: RANDOM_TRAFFIC,
    costs: RANDOM_TRAFFIC,
    cluster: { ...RANDOM_TRAFFIC, params: { ...RANDOM_TRAFFIC.params, maxCost: [1, 2, 3] } },
    'partition-churn': {
      params: { maxCost: [1, 2, 3], gap: ['exp:6', 'exp:20', 'exp:35', BURSTY_GAP] },
      windowMs: [0, 1000],
      intervalMs: [100, 400],
      faults: [createPartitionChurn(ANY_GATEWAY, [150, 700]), createOneWayCutChurn(ANY_GATEWAY, [150, 700])],
    },
  },
  roles: {
    callers: createOpenLoopCallers<ParamValues<typeof params>>({
      createRequest: (ctx) => ({
        f: 'call',
        key: ctx.random() < HEAVY_CUSTOMER_SHARE ? 'alice' : pickRandomElement(ctx, ['bob', 'carol']),
        value: ctx.randomInt(1, ctx.params.maxCost),
      }),
      getTimeoutMs: () =>
        RESPONSE_DEADLINE_MS + CALLER_ROUND_TRIP_MS + LATE_DEADLINE_TOLERANCE_US / US_PER_MS,
      isSuccess: (value) => value === 'allowed',
    }),
  },
  serviceRoles: [],
  actors: ({ gateways }) => [
    ...createNumberedActors('gw', gateways, 'server'),
    { id: 'callers', role: 'callers' },
  ],
  durationMs: () => 4000,
  network: createLowLatencyCallerNetwork,
  rules: RATE_LIMITER_EXERCISE_RULES,
  createAudit: (report) => new RateLimiterRuleMonitor(report),
  stages: {
    bucket: ['steady', 'bursts', 'churn', 'churn'],
    'retry-after': ['costs'],
    shared: ['cluster'],
    outage: ['partition', 'long-partition', 'partition-churn', 'partition-churn', 'partition-churn'],
  },
  presentation: { states: {}, messages: CLIENT_MESSAGE_STYLES.grouped },
  getLookBackMs: () => 400,
});
