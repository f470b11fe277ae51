/** What the live simulator shows about each node. */

import { describeList, describeNodesByRole, type NodeDescription } from '../../src/sim/node-description.ts';
import type { SqsQueueState } from './queue-state.ts';
import type { SqsStates } from './roles.ts';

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
