import type { StatesByRole } from '@quorum/sim';
import { describeList, describeNodesByRole, type NodeDescription } from '@quorum/sim';
import { createSqsConsumerProtocol, DEFAULT_SQS_CONSUMER_RULES } from './consumer.ts';
import { sqsProducerProtocol } from './producer.ts';
import { createSqsQueueProtocol, DEFAULT_SQS_QUEUE_RULES } from './queue.ts';
import type { SqsQueueState } from './queue-state.ts';
import { createSideEffectStoreProtocol, DEFAULT_SIDE_EFFECT_STORE_RULES } from './store.ts';

export const sqsRoles = {
  producer: sqsProducerProtocol,
  queue: createSqsQueueProtocol(DEFAULT_SQS_QUEUE_RULES),
  consumer: createSqsConsumerProtocol(DEFAULT_SQS_CONSUMER_RULES),
  store: createSideEffectStoreProtocol(DEFAULT_SIDE_EFFECT_STORE_RULES),
};

export type SqsStates = StatesByRole<typeof sqsRoles>;

/** What the live simulator shows about each node. */
function describeQueue({ messages, deadLetters, longPolls }: SqsQueueState): NodeDescription {
  const inFlightCount = messages.filter(({ inFlight }) => inFlight).length;
  return {
    fields: {
      'Queue depth': messages.length,
      'In flight': inFlightCount,
      'Dead letters': deadLetters.length,
      'Long polls': longPolls.length,
    },
    log: describeList({ title: 'Messages' }, messages, ({ body, inFlight, consumerId }) => ({
      label: inFlight ? `${body.key} at ${consumerId}` : body.key,
    })),
  };
}

export const describeNode = describeNodesByRole<SqsStates>({
  queue: describeQueue,
  producer: ({ nextIndex, pendingSendByKey, confirmedMessageKeys }) => ({
    fields: {
      Sent: nextIndex,
      Confirmed: confirmedMessageKeys.length,
      Unconfirmed: Object.keys(pendingSendByKey).length,
    },
  }),
  consumer: ({ phase, job }) => ({
    fields: { Phase: phase, Message: job?.body.key ?? null, 'Receive count': job?.receiveCount },
  }),
  store: ({ appliedMessageKeys, rejectedDuplicates }) => ({
    fields: { Writes: appliedMessageKeys.length, 'Duplicates rejected': rejectedDuplicates },
    log: describeList({ title: 'Writes' }, appliedMessageKeys, (label) => ({ label })),
  }),
});
