import { describeList, describeNodesByRole, type NodeDescription } from '../../src/sim/node-description.ts';
import type { StatesByRole } from '../../src/sim/scenario.ts';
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
    log: describeList({ title: 'Messages' }, messages, ({ body, inFlight, holder }) => ({
      label: inFlight ? `${body.key} at ${holder}` : body.key,
    })),
  };
}

export const describeNode = describeNodesByRole<SqsStates>({
  queue: describeQueue,
  producer: ({ nextIndex, pending, confirmed }) => ({
    fields: { Sent: nextIndex, Confirmed: confirmed.length, Unconfirmed: Object.keys(pending).length },
  }),
  consumer: ({ phase, job }) => ({
    fields: { Phase: phase, Message: job?.body.key ?? null, 'Receive count': job?.receives },
  }),
  store: ({ effects, rejectedDuplicates }) => ({
    fields: { Writes: effects.length, 'Duplicates rejected': rejectedDuplicates },
    log: describeList({ title: 'Writes' }, effects, (label) => ({ label })),
  }),
});
