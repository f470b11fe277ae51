import type { Mutant } from '@quorum/sim';
import { createSqsConsumerProtocol, DEFAULT_SQS_CONSUMER_RULES } from './consumer.ts';
import type { sqsParams } from './params.ts';
import { createSqsQueueProtocol, DEFAULT_SQS_QUEUE_RULES } from './queue.ts';
import { createSideEffectStoreProtocol, DEFAULT_SIDE_EFFECT_STORE_RULES } from './store.ts';

export const mutants: Record<string, Mutant<typeof sqsParams>> = {
  'deletes-first': {
    description: 'a consumer deletes each message before processing it',
    breaks: 'no lost messages',
    roles: {
      consumer: createSqsConsumerProtocol({ ...DEFAULT_SQS_CONSUMER_RULES, deletesAfterProcessing: false }),
    },
  },
  'no-visibility-timeout': {
    description: 'a received message stays visible to other consumers',
    breaks: 'in-flight messages are invisible',
    roles: { queue: createSqsQueueProtocol({ ...DEFAULT_SQS_QUEUE_RULES, hidesReceivedMessages: false }) },
  },
  'never-redelivers': {
    description: 'a message is never redelivered after its visibility timeout expires',
    breaks: 'every message is processed or dead-lettered',
    roles: { queue: createSqsQueueProtocol({ ...DEFAULT_SQS_QUEUE_RULES, redeliversAfterTimeout: false }) },
    preset: 'fifo-groups',
  },
  'groups-ignored': {
    description: 'a FIFO queue delivers the next message in a group while an earlier one is in flight',
    breaks: 'ordering within a message group',
    roles: { queue: createSqsQueueProtocol({ ...DEFAULT_SQS_QUEUE_RULES, blocksMessageGroups: false }) },
    preset: 'fifo-groups',
  },
  'no-deduplication': {
    description: 'a FIFO queue ignores deduplication IDs',
    breaks: 'FIFO deduplication',
    roles: { queue: createSqsQueueProtocol({ ...DEFAULT_SQS_QUEUE_RULES, deduplicates: false }) },
    preset: 'fifo-groups',
    settings: { loss: 0.2 },
  },
  'receive-count-off-by-one': {
    description: 'maxReceiveCount does not count the first receive',
    breaks: 'redrive policy respected',
    roles: { queue: createSqsQueueProtocol({ ...DEFAULT_SQS_QUEUE_RULES, receivesAllowedBeyondMax: 1 }) },
    preset: 'dead-letter',
  },
  'resets-receive-count': {
    description: 'the receive count resets each time a message becomes visible again',
    breaks: 'redrive policy respected',
    roles: { queue: createSqsQueueProtocol({ ...DEFAULT_SQS_QUEUE_RULES, keepsReceiveCount: false }) },
    preset: 'dead-letter',
  },
  'oldest-first': {
    description: 'a fair queue delivers the oldest message regardless of its tenant',
    breaks: 'quiet tenants have priority',
    roles: { queue: createSqsQueueProtocol({ ...DEFAULT_SQS_QUEUE_RULES, servesQuietTenantsFirst: false }) },
    preset: 'fair-queues',
  },
  'unconditional-write': {
    description: 'the side effect is written without a condition on the message key',
    breaks: 'no duplicate side effects',
    roles: {
      store: createSideEffectStoreProtocol({
        ...DEFAULT_SIDE_EFFECT_STORE_RULES,
        usesConditionalWrites: false,
      }),
    },
    preset: 'visibility-timeout',
    settings: { idempotent: true },
  },
};
