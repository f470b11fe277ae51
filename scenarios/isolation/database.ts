/** The database's state as plain data, and the MVCC visibility rules that read it. */

import { getElementOrThrow, requireDefined } from '@quorum/util';
import { type Row, type SqlStatement, type StatementResult, sortById } from './sql.ts';

/** From weakest to strongest. */
export const ISOLATION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'repeatable-read',
  'serializable',
] as const;
export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

export const isAtLeast = (level: IsolationLevel, minimum: IsolationLevel): boolean =>
  ISOLATION_LEVELS.indexOf(level) >= ISOLATION_LEVELS.indexOf(minimum);

export interface RowVersion {
  /** The version's position in `Database.versions`. */
  readonly position: number;
  readonly row: Row;
  /** The transaction that wrote it. The rows that the table starts with have none. */
  readonly writerTransaction?: string;
  /** The position of the version that it replaces. */
  readonly previousPosition?: number;
}

export interface StatementExecution {
  readonly statement: SqlStatement;
  /** The position of the version that the statement saw of each row, whether or not the row matched. */
  readonly visibleVersionByRow: Record<string, number>;
  /** The positions of the matching versions that it has yet to process. */
  readonly remainingVersions: number[];
  /** The positions of the versions that it has selected or written. */
  readonly processedVersions: number[];
  result?: StatementResult;
}

export interface Transaction {
  /** Such as `T2`, or `T2.2` for the second attempt. */
  readonly name: string;
  readonly client: string;
  status: 'active' | 'committed' | 'aborted';
  /** The transaction sees the commits up to this number. */
  snapshotCommitNumber: number;
  /** Commits are numbered from 1. */
  commitNumber?: number;
  readonly executions: StatementExecution[];
  /** `queuePosition` counts all of the database's waits, so it gives the order of the queue. */
  lockWait?: { readonly holder: string; readonly rowId: string; readonly queuePosition: number };
  /** What a serializable transaction has read (PostgreSQL's SIREAD locks). These locks never block anyone. */
  readonly readLocks: { table: boolean; index: boolean; versions: number[] };
  /** Another transaction has chosen this one to abort, which it does at its next read, write or commit. */
  isDoomed?: boolean;
}

export interface Database {
  /** Every version ever written, in the order in which a table scan visits them. There is no vacuum. */
  readonly versions: RowVersion[];
  readonly transactions: Transaction[];
  /** The holder of each locked row, by row id. */
  readonly rowLocks: Record<string, string>;
  /** In each read/write conflict, the reader missed a write, so it must precede the writer in a serial order. */
  readonly readWriteConflicts: { readonly reader: string; readonly writer: string }[];
  commitCount: number;
  waitCount: number;
}

export const createDatabase = (rows: readonly Row[]): Database => ({
  versions: rows.map((row, position) => ({ position, row })),
  transactions: [],
  rowLocks: {},
  readWriteConflicts: [],
  commitCount: 0,
  waitCount: 0,
});

export const copyDatabase = (db: Database): Database => JSON.parse(JSON.stringify(db));

export const findTransaction = (db: Database, name: string | undefined): Transaction | undefined =>
  db.transactions.find((transaction) => transaction.name === name);

export const getTransaction = (db: Database, name: string): Transaction =>
  requireDefined(findTransaction(db, name), `transaction ${name}`);

export const getVersion = (db: Database, position: number): RowVersion =>
  getElementOrThrow(db.versions, position);

export const getVersionStatus = (db: Database, { writerTransaction }: RowVersion): Transaction['status'] =>
  findTransaction(db, writerTransaction)?.status ?? 'committed';

/** Returns the version that replaces this one, unless its writer has aborted. */
export const findSuccessor = (db: Database, { position }: RowVersion): RowVersion | undefined =>
  db.versions.find((next) => next.previousPosition === position && getVersionStatus(db, next) !== 'aborted');

/** Returns a row's newest version that has not been rolled back. */
export const findLatestVersion = (db: Database, rowId: string): RowVersion | undefined =>
  db.versions.findLast((version) => version.row.id === rowId && getVersionStatus(db, version) !== 'aborted');

export const isInSnapshot = (writer: Transaction, reader: Transaction): boolean =>
  writer === reader || (writer.commitNumber ?? Number.POSITIVE_INFINITY) <= reader.snapshotCommitNumber;

/** Returns the newest of each row's versions that pass the test, in table order. */
function listNewestVersions(db: Database, isIncluded: (version: RowVersion) => boolean): RowVersion[] {
  const included = db.versions.filter(isIncluded);
  return included.filter((version) => included.findLast(({ row }) => row.id === version.row.id) === version);
}

export const listVisibleVersions = (db: Database, reader: Transaction, level: IsolationLevel): RowVersion[] =>
  listNewestVersions(db, (version) => {
    const writer = findTransaction(db, version.writerTransaction);
    if (writer === undefined) return true;
    return level === 'read-uncommitted' ? writer.status !== 'aborted' : isInSnapshot(writer, reader);
  });

export const listCommittedRows = (db: Database): Row[] =>
  sortById(
    listNewestVersions(db, (version) => getVersionStatus(db, version) === 'committed').map(({ row }) => row),
  );

export const hasWritten = (db: Database, { name }: Transaction): boolean =>
  db.versions.some(({ writerTransaction }) => writerTransaction === name);

/** Thrown inside the engine to abort the transaction whose statement is running. */
export class AbortError extends Error {
  readonly sqlState: NonNullable<StatementResult['error']>;

  /** @param reason Completes the sentence "The database aborts T2 because …". */
  constructor(sqlState: AbortError['sqlState'], reason: string) {
    super(reason);
    this.sqlState = sqlState;
  }
}
