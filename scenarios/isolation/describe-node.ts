/** What the live simulator shows about each node. */

import { describeList, describeNodesByRole } from '@quorum/sim';
import {
  type Database,
  getVersion,
  getVersionStatus,
  listCommittedRows,
  type Transaction,
} from './database.ts';
import type { IsolationParams } from './params.ts';
import type { IsolationStates } from './roles.ts';
import { formatResult, formatSql, type Row } from './sql.ts';

const VERSION_STATUSES = { active: 'uncommitted', committed: 'committed', aborted: 'rejected' } as const;

const formatVersion = ({ id, ...columns }: Row) => `${id}=${Object.values(columns).join('/')}`;

function describeSnapshot(db: Database, { name, snapshotCommitNumber }: Transaction): string {
  const latest = db.transactions.find(({ commitNumber }) => commitNumber === snapshotCommitNumber);
  return `${name} ${latest ? `after ${latest.name}` : 'before any commit'}`;
}

function describeReadLocks(
  db: Database,
  { name, readLocks: { table, index, versions } }: Transaction,
): string[] {
  if (table) return [`${name} on the table`];
  const targets = [
    ...versions.map((position) => getVersion(db, position).row.id),
    ...(index ? ['the index'] : []),
  ];
  return targets.length === 0 ? [] : [`${name} on ${targets.join(' and ')}`];
}

export const describeNode = describeNodesByRole<IsolationStates, IsolationParams>({
  client: ({ attempt, pendingStatement, results }, { workload, retries }) => ({
    fields: {
      'Rows read': results.flatMap((result) => (result.rows ? formatResult(result) : [])).join('; ') || null,
      Running: pendingStatement ? formatSql(pendingStatement, workload.table) : null,
      Attempt: retries > 0 ? attempt : undefined,
    },
  }),
  database({ db }, { level }) {
    const active = db.transactions.filter(({ status }) => status === 'active');
    const tracked = db.transactions.filter(({ status }) => status !== 'aborted' && active.length > 0);
    const isTracked = (name: string) => tracked.some((transaction) => transaction.name === name);
    return {
      fields: {
        'Row locks': Object.entries(db.rowLocks).map(([id, holder]) => `${holder} on ${id}`),
        Waits: active.flatMap(({ name, lockWait }) => (lockWait ? `${name} for ${lockWait.holder}` : [])),
        Snapshots: level === 'read-uncommitted' ? undefined : active.map((one) => describeSnapshot(db, one)),
        ...(level === 'serializable' && {
          'SIREAD locks': tracked.flatMap((one) => describeReadLocks(db, one)),
          'Read/write conflicts': db.readWriteConflicts
            .filter(({ reader, writer }) => isTracked(reader) && isTracked(writer))
            .map(({ reader, writer }) => `${reader} → ${writer}`),
        }),
        'Committed rows': listCommittedRows(db).map(formatVersion),
      },
      log: describeList({ title: 'Row versions', groupName: 'client' }, db.versions, (version) => ({
        label: formatVersion(version.row),
        group:
          version.writerTransaction === undefined
            ? undefined
            : Number.parseInt(version.writerTransaction.slice(1), 10),
        status: VERSION_STATUSES[getVersionStatus(db, version)],
      })),
    };
  },
});
