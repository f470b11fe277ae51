/** What the live simulator shows about each node. */

import { describeList, describeNodesByRole, type NodeDescription } from '@quorum/sim';
import type { LambdaEnvironmentPool } from '@quorum/sim/aws/environments';
import type { QueuedAsyncEvent } from './events/queue.ts';
import type { AsyncInvocationStates } from './events/roles.ts';
import type { EventSourceMappingStates } from './records/roles.ts';
import type { LambdaRequestStates } from './requests/roles.ts';
import type { InvocationStats } from './stats.ts';

const describeFunction = ({
  runtime: { pool, stats },
}: {
  runtime: { pool: LambdaEnvironmentPool; stats: InvocationStats };
}): NodeDescription => ({
  fields: {
    Concurrency: pool.busy[0],
    Invocations: stats.served,
    'Cold starts': stats.coldStarts,
    Throttles: stats.throttled,
  },
});

const OUTCOME_STATUSES = {
  waiting: undefined,
  done: 'committed',
  dead: 'rejected',
  lost: 'rejected',
} as const;

export const describeNode = describeNodesByRole<
  AsyncInvocationStates & EventSourceMappingStates & LambdaRequestStates
>({
  front: describeFunction,
  fleet: describeFunction,
  function: describeFunction,
  env: ({ phase }) => ({
    fields: { Phase: phase === 'none' ? 'shut down' : phase },
  }),
  queue({ events }) {
    const count = (outcome: QueuedAsyncEvent['outcome']) =>
      events.filter((event) => event.outcome === outcome).length;
    return {
      fields: {
        'Queue depth': count('waiting'),
        Processed: count('done'),
        'Dead-lettered': count('dead'),
        Discarded: count('lost'),
      },
      log: describeList({ title: 'Events' }, events, ({ id, outcome }) => ({
        label: `e${id}`,
        status: OUTCOME_STATUSES[outcome],
      })),
    };
  },
  shard: ({ arrivalTimesUs, checkpoint, batch }) => ({
    fields: {
      Checkpoint: checkpoint,
      Backlog: arrivalTimesUs.length - checkpoint,
      Batch: batch ? `${batch.from} to ${batch.to}` : null,
      Attempt: batch?.attempt,
    },
  }),
  consumer: ({ processedBatches, blockingShard }) => ({
    fields: { 'Batches processed': processedBatches.length, 'Blocked shard': blockingShard ?? null },
  }),
  dlq: ({ items }) => ({
    fields: { 'Queue depth': items.length },
    log: describeList({ title: 'Dead letters' }, items, (label) => ({ label })),
  }),
});
