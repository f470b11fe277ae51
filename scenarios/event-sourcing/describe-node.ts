/** What the live simulator shows about each node. */

import { describeList, describeNodesByRole, listAssignments, type NodeDescription } from '@quorum/sim';
import type { ProjectionState } from './projection-state.ts';
import type { EventSourcingStates } from './roles.ts';

const listBalances = (accounts: Readonly<Record<string, { cents: number; version: number }>>) =>
  listAssignments(accounts, ({ cents, version }) => `${(cents / 100).toFixed(2)} (version ${version})`);

const describeProjection = ({
  disk,
  handledPosition,
  unappliedEvents,
  duplicateCount,
}: ProjectionState): NodeDescription => ({
  fields: {
    Balances: listBalances(disk.balanceByAccount),
    Position: handledPosition,
    Checkpoint: disk.checkpoint,
    'Events waiting': unappliedEvents.length,
    Duplicates: duplicateCount,
  },
});

export const describeNode = describeNodesByRole<EventSourcingStates>({
  handler: ({ activeCommand, queue }) => ({
    fields: {
      Phase: activeCommand?.phase ?? 'idle',
      Retries: activeCommand?.retries,
      'Queued commands': queue.length,
    },
  }),
  cache: ({ snapshots }) => ({ fields: { Snapshots: listBalances(snapshots) } }),
  store: ({ log, subscribers }) => ({
    fields: { Events: log.length, Subscribers: subscribers },
    log: describeList({ title: 'Event log' }, log, ({ stream, type }) => ({
      label: `${stream} ${type}`,
      status: 'committed',
    })),
  }),
  projection: describeProjection,
  mailer: describeProjection,
  provider: ({ sentEmails }) => ({
    fields: { 'Emails sent': sentEmails.length },
    log: describeList({ title: 'Emails' }, sentEmails, ({ eventName }) => ({ label: eventName })),
  }),
  client: ({ commandCount, lastRead }) => ({
    fields: {
      'Commands sent': commandCount,
      'Last read': lastRead && listBalances({ [lastRead.account]: lastRead }),
    },
  }),
});
