import {
  booleanParam,
  choiceParam,
  createNetworkParams,
  distributionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const MAX_SAGA_ORDERS = 8;

export const params = {
  style: choiceParam({
    description: 'how the saga is coordinated: by a central orchestrator, or by services reacting to events',
    choices: ['orchestrated', 'choreographed'],
    default: 'orchestrated',
  }),
  orders: intParam({
    description: 'number of orders, one per customer',
    unit: 'orders',
    default: 1,
    min: 1,
    max: MAX_SAGA_ORDERS,
  }),
  gap: numberParam({ description: 'time between orders', unit: 'ms', default: 60, min: 0, max: 2000 }),
  refuse: choiceParam({
    description: 'the service that rejects the first order for a business reason',
    choices: ['none', 'stock', 'payment', 'shipping'],
    default: 'none',
  }),
  items: intParam({ description: 'items in stock', unit: 'items', default: 10, min: 0, max: 100 }),
  lock: booleanParam({
    description:
      'whether to use a semantic lock, so an order waits for an item that a pending order has reserved',
    default: false,
  }),
  work: distributionParam({
    description: 'duration of a local transaction',
    default: 'uniform:6:14',
    max: 10000,
  }),
  ...createNetworkParams({ latency: 'uniform:4:10' }),
  timeout: numberParam({
    description: 'timeout before the first retry; it doubles with each retry',
    unit: 'ms',
    default: 50,
    min: 1,
    max: 5000,
  }),
  attempts: intParam({
    description: 'attempts at a step before its outcome is treated as unknown',
    default: 3,
    min: 1,
    max: 10,
  }),
  compensationAttempts: intParam({
    description:
      'attempts at a compensation, or at the pivot or a later step, before escalating to an operator',
    default: 4,
    min: 1,
    max: 12,
  }),
  operator: numberParam({
    description: 'time until an operator retries a stuck order; 0 means never',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 10000,
  }),
  redeliver: numberParam({
    description: 'time until an unacknowledged event is republished or redelivered',
    unit: 'ms',
    default: 60,
    min: 5,
    max: 5000,
  }),
  deadline: numberParam({
    description:
      'how long a customer waits for a result before escalating, which acts as a watchdog for the orchestrator',
    unit: 'ms',
    default: 3000,
    min: 100,
    max: 30000,
  }),
};

export type SagaParams = ParamValues<typeof params>;
