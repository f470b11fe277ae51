/** What the live simulator shows about each node. */

import { describeRetryingClient } from '../../src/sim/client.ts';
import { describeList, describeNodesByRole, type NodeLogEntry } from '../../src/sim/node-description.ts';
import type { TwoPhaseCommitStates } from './roles.ts';

const RECORD_STATUSES = {
  started: 'uncommitted',
  prepared: 'uncommitted',
  committed: 'committed',
  aborted: 'rejected',
} as const;

const describeRecord = (transaction: string, status: keyof typeof RECORD_STATUSES): NodeLogEntry => ({
  label: `${transaction} ${status}`,
  status: RECORD_STATUSES[status],
});

export const describeNode = describeNodesByRole<TwoPhaseCommitStates>({
  coordinator({ log, transactions }) {
    const [id, latest] = Object.entries(transactions).at(-1) ?? [];
    return {
      fields: {
        'Latest transaction': id ?? null,
        Phase: latest?.phase,
        'Responses from': latest?.responded,
        'Voted no': latest?.votedNo,
      },
      log: describeList({ title: 'Log' }, Object.entries(log.records), ([transaction, status]) =>
        describeRecord(transaction, status),
      ),
    };
  },
  participant: ({ disk, lockHolder, waiting }) => ({
    fields: {
      Balance: disk.balance,
      'Lock holder': lockHolder,
      'In doubt': Object.keys(disk.records).filter((id) => disk.records[id]?.status === 'prepared'),
      'Waiting for the lock': waiting.length,
    },
    log: describeList({ title: 'Log' }, Object.entries(disk.records), ([transaction, { status }]) =>
      describeRecord(transaction, status),
    ),
  }),
  application: describeRetryingClient,
  reader: describeRetryingClient,
});
