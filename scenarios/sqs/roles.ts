import type { StatesByRole } from '../../src/sim/scenario.ts';
import { createSqsConsumerProtocol, DEFAULT_SQS_CONSUMER_RULES } from './consumer.ts';
import { sqsProducerProtocol } from './producer.ts';
import { createSqsQueueProtocol, DEFAULT_SQS_QUEUE_RULES } from './queue.ts';
import { createSideEffectStoreProtocol, DEFAULT_SIDE_EFFECT_STORE_RULES } from './store.ts';

export const sqsRoles = {
  producer: sqsProducerProtocol,
  queue: createSqsQueueProtocol(DEFAULT_SQS_QUEUE_RULES),
  consumer: createSqsConsumerProtocol(DEFAULT_SQS_CONSUMER_RULES),
  store: createSideEffectStoreProtocol(DEFAULT_SIDE_EFFECT_STORE_RULES),
};

export type SqsStates = StatesByRole<typeof sqsRoles>;
