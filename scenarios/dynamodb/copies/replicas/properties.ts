import type { CorrectnessProperty } from '@quorum/sim';
import { getClockRateRatio } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import {
  AcknowledgedPutTracker,
  createReadConsistencyMonitor,
  linearizableStrongReadsProperty,
} from '../properties.ts';
import { LEASE_SAFETY_FACTOR } from './leader.ts';
import type { ReplicationGroupParams } from './params.ts';
import type { ReplicationGroupStates } from './roles.ts';
import type { PartitionLogEntry } from './state.ts';

/** The properties of eventually consistent reads are checked only if the run has such reads. */

const usesEventualReads = (params: ReplicationGroupParams) => params.consistency !== 'strong';
const isSameEntry = (a: PartitionLogEntry, b: PartitionLogEntry) => a.term === b.term && a.op === b.op;
const describeEntry = (entry: PartitionLogEntry) =>
  entry.op === 0 ? `the first entry of term ${entry.term}` : `${entry.key}=${entry.value}`;

export const replicationGroupProperties: Readonly<
  Record<string, CorrectnessProperty<ReplicationGroupParams, ReplicationGroupStates>>
> = {
  'strong reads are linearizable': {
    ...linearizableStrongReadsProperty,
    exemptions: [
      {
        applies: (_params, faults) => getClockRateRatio(faults) * LEASE_SAFETY_FACTOR > 1,
        reason:
          'A leader serves strongly consistent reads under a lease, which is safe only while the replicas’ clocks run at nearly the same rate.',
      },
    ],
  },
  'no stale eventual reads': {
    kind: 'always',
    description: 'Eventually consistent reads return the latest write. DynamoDB does not guarantee this.',
    isChecked: usesEventualReads,
    exemptions: [
      {
        reason: 'An eventually consistent read can go to a replica that does not have the latest write yet.',
      },
    ],
    monitor: () => createReadConsistencyMonitor('read', 'linearizable'),
  },
  'monotonic reads': {
    kind: 'always',
    description:
      'An eventually consistent read never returns an older value than the application has already seen (Terry et al. 1994). DynamoDB does not guarantee this.',
    isChecked: usesEventualReads,
    exemptions: [
      {
        reason:
          'Each eventually consistent read can go to a different replica, which may be further behind than the last one.',
      },
    ],
    monitor: () => createReadConsistencyMonitor('read', 'monotonic-reads'),
  },
  'replicas agree': {
    kind: 'always',
    description: 'No two replicas commit different entries at the same log index.',
    fold: () => ({
      start: [] as readonly PartitionLogEntry[],
      changed(seen: readonly PartitionLogEntry[], { role, node, after }) {
        if (role !== 'replica' || !after) return seen;
        const committed = after.disk.log.slice(0, after.commitIndex);
        const i = committed.findIndex((entry, index) => seen[index] && !isSameEntry(entry, seen[index]));
        if (i >= 0)
          return `${node} committed ${describeEntry(getElementOrThrow(committed, i))} at index ${i + 1}, but another replica committed ${describeEntry(getElementOrThrow(seen, i))}`;
        return committed.length > seen.length ? committed : seen;
      },
    }),
  },
  'acknowledged writes are durable': {
    kind: 'always',
    description: 'Any leader that is serving requests has every acknowledged write in its log.',
    monitor() {
      const puts = new AcknowledgedPutTracker();
      return {
        eventKinds: ['invoke', 'return'],
        event(event) {
          puts.observe(event);
          return undefined;
        },
        changed({ role, node, before, after }) {
          if (role !== 'replica' || !after?.isServing || before?.isServing) return undefined;
          const ops = new Set(after.disk.log.map((entry) => entry.op));
          for (const [op, { process }] of puts.acknowledged)
            if (!ops.has(op))
              return `${node} is the leader but is missing ${process}’s acknowledged write of ${op}`;
          return undefined;
        },
      };
    },
  },
  'a new leader waits for the lease': {
    kind: 'sometimes',
    description: 'A new leader is elected before the old leader’s lease expires.',
    monitor: () => ({
      changed: ({ role, node, after }) =>
        role === 'replica' && after?.role === 'leader' && !after.isServing
          ? `${node} is waiting for the old lease to expire`
          : undefined,
    }),
  },
};
