import { booleanParam, intParam, numberParam, type ParamValues, US_PER_MS } from '@quorum/sim';

/** Orders are numbered from 0. In a FIFO queue, order `n` follows order `n - groups`. */
export const ORDER_COUNT = 16;
export const FAULTS_END_US = 70_000 * US_PER_MS;

const defineShareParam = (description: string) =>
  numberParam({ description, default: 0, min: 0, max: 1, unit: 'share' });

export const params = {
  fifo: booleanParam({ description: 'whether the queue is a FIFO queue', default: false }),
  groups: intParam({ description: 'number of message groups', default: 1, min: 1, max: 4, unit: 'groups' }),
  batchSize: intParam({ description: 'largest batch', default: 10, min: 1, max: 10, unit: 'messages' }),
  timeout: intParam({
    description: 'the function’s timeout',
    default: 3000,
    min: 2000,
    max: 5000,
    unit: 'ms',
  }),
  poison: intParam({
    description: 'order that always fails, or -1 for none',
    default: -1,
    min: -1,
    max: ORDER_COUNT - 1,
    unit: 'index',
  }),
  resent: defineShareParam('fraction of orders that are sent as two messages'),
  redelivered: defineShareParam('fraction of deleted messages that return'),
  failed: defineShareParam('fraction of calls that fail'),
  slow: defineShareParam('fraction of calls that are slow'),
  lostCalls: defineShareParam('fraction of calls that are lost'),
  lostResponses: defineShareParam('fraction of responses that are lost'),
};
export type Params = ParamValues<typeof params>;
