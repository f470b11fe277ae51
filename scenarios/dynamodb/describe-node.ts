/** What the live simulator shows about each node. */

import {
  describeList,
  describeNodesByRole,
  formatAssignment,
  formatOperationCall,
  getCommitStatus,
  listAssignments,
  type NodeDescription,
} from '@quorum/sim';
import type { TableCapacityStates } from './capacity/protocol.ts';
import type { DynamoDbAppState } from './copies/app.ts';
import type { GsiState } from './copies/index/protocol.ts';
import type { GsiStates } from './copies/index/roles.ts';
import type { MrecStates } from './copies/mrec/roles.ts';
import type { MrscStates } from './copies/mrsc/roles.ts';
import type { ReplicationGroupStates } from './copies/replicas/roles.ts';
import type { DynamoDbTransactionStates } from './copies/transactions/roles.ts';

const describeApp = ({ activeOperation }: DynamoDbAppState): NodeDescription => ({
  fields: {
    Request: activeOperation && formatOperationCall(activeOperation.operation),
    Attempt: activeOperation?.attempt,
  },
});

const listItems = (items: GsiState['items']) =>
  listAssignments(items, ({ value, version }) => `${value} (version ${version})`);

const DECISION_STATUSES = { open: 'uncommitted', commit: 'committed', cancel: 'rejected' } as const;

export const describeNode = describeNodesByRole<
  TableCapacityStates &
    GsiStates &
    MrecStates &
    MrscStates &
    ReplicationGroupStates &
    DynamoDbTransactionStates
>({
  table: ({ table: { stats, partitions, index } }) => ({
    fields: {
      Partitions: partitions.count,
      'Requests served': stats.served,
      'Attempts throttled': stats.throttled,
      'Index backlog (write units)': index && Math.round(index.backlog),
    },
  }),
  partition: ({ contents }) => ({ fields: { Holds: contents || undefined } }),
  replica: ({ role, disk, commitIndex, leader }) => ({
    fields: {
      Role: role,
      Term: disk.term,
      'Voted for': disk.votedFor,
      'Commit index': commitIndex,
      Leader: leader,
    },
    log: describeList(
      { title: 'Log', groupName: 'term' },
      disk.log,
      ({ term, op, key, value }, position) => ({
        label: op === 0 ? 'no-op' : formatAssignment(key, value),
        group: term,
        status: getCommitStatus(position < commitIndex),
      }),
    ),
  }),
  base: ({ items, unconfirmedIndexUpdates }) => ({
    fields: {
      Items: listItems(items),
      'Updates not in the index': Object.values(unconfirmedIndexUpdates).flat().length,
    },
  }),
  gsi: ({ items }) => ({ fields: { Items: listItems(items) } }),
  coordinator({ ledger }) {
    const transactions = Object.entries(ledger);
    return {
      fields: { Undecided: transactions.filter(([, { decision }]) => decision === 'open').map(([id]) => id) },
      log: describeList({ title: 'Ledger' }, transactions, ([id, { key, decision }]) => ({
        label: `${id} ${key}`,
        status: DECISION_STATUSES[decision],
      })),
    };
  },
  account: ({ balance, version, preparedTransactions }) => ({
    fields: {
      Balance: balance,
      Version: version,
      'Prepared transactions': preparedTransactions.map(({ transactionId }) => transactionId),
    },
  }),
  region: ({ items, outbox }) => ({
    fields: {
      Items: listAssignments(items, ({ value, region }) => `${value} (from ${region})`),
      'Pending replication': outbox.length,
    },
  }),
  strong: ({ registers, rounds, isIsolated }) => ({
    fields: {
      'Accepted values': listAssignments(registers, ({ accepted }) => accepted.value),
      'Promised ballots': listAssignments(registers, ({ promisedBallot }) => promisedBallot.n),
      'Waiting for a quorum': rounds.length,
      Isolated: isIsolated,
    },
  }),
  'replica app': describeApp,
  'index app': describeApp,
  'transaction app': describeApp,
  'region app': describeApp,
});
