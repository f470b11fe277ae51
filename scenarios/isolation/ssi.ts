/**
 * Serializable snapshot isolation (Ports and Grittner, VLDB 2012, sections 3 to 5). Every anomaly of snapshot
 * isolation contains two read/write conflicts in a row, `first → pivot → last`, where `last` commits before the
 * other two. The tracker aborts a transaction whenever that structure appears, even if no cycle would follow.
 */

import {
  AbortError,
  type Database,
  findSuccessor,
  findTransaction,
  getTransaction,
  getVersionStatus,
  hasWritten,
  isInSnapshot,
  type RowVersion,
  type Transaction,
} from './database.ts';

/** PostgreSQL's `max_pred_locks_per_page`. Beyond it, one lock covers the page, which here is the whole table. */
const MAX_ROW_READ_LOCKS = 2;

const getCommitOrder = ({ commitNumber }: Transaction) => commitNumber ?? Number.POSITIVE_INFINITY;
const canCommit = ({ status, isDoomed }: Transaction) => status !== 'aborted' && !isDoomed;

const createSerializationFailure = () =>
  new AbortError('40001', 'its read/write conflicts could form a cycle');

/** Its methods change the database, and they throw `AbortError` if the calling transaction must abort. */
export class ConflictTracker {
  readonly #db: Database;

  constructor(db: Database) {
    this.#db = db;
  }

  /** Records a scan of the table, or a lookup in the primary key's index if `rowId` is given. */
  recordRead(reader: Transaction, visible: readonly RowVersion[], rowId: string | undefined): void {
    const db = this.#db;
    const { readLocks } = reader;
    readLocks[rowId === undefined ? 'table' : 'index'] = true;
    for (const version of db.versions) {
      if (rowId !== undefined && version.row.id !== rowId) continue;
      if (reader.isDoomed) throw createSerializationFailure();
      if (getVersionStatus(db, version) === 'aborted') continue;
      const isVisible = visible.includes(version);
      const writer = findTransaction(
        db,
        (isVisible ? findSuccessor(db, version) : version)?.writerTransaction,
      );
      if (writer && canCommit(writer) && !isInSnapshot(writer, reader))
        this.#addConflict(reader, writer, reader);
      if (rowId === undefined || !isVisible) continue;
      if (version.writerTransaction !== reader.name && !readLocks.versions.includes(version.position))
        readLocks.versions.push(version.position);
      if (readLocks.versions.length > MAX_ROW_READ_LOCKS) readLocks.table = true;
      // A lookup stops at the version that it can see.
      return;
    }
  }

  /** Records a write to the table, to its index, or over a version. */
  recordWrite(writer: Transaction, target: 'table' | 'index' | RowVersion): void {
    if (writer.isDoomed) throw createSerializationFailure();
    for (const reader of this.#db.transactions) {
      const locks = reader.readLocks;
      const hasRead =
        typeof target === 'string' ? locks[target] : locks.table || locks.versions.includes(target.position);
      if (hasRead && canCommit(reader) && !isInSnapshot(reader, writer))
        this.#addConflict(reader, writer, writer);
    }
    // The row lock now protects the row, so the writer no longer needs its read lock.
    if (typeof target !== 'string')
      writer.readLocks.versions = writer.readLocks.versions.filter(
        (position) => position !== target.position,
      );
  }

  /** Dooms each pivot whose structure this commit completes. A retry of the pivot then cannot fail the same way. */
  prepareCommit(last: Transaction): void {
    if (last.isDoomed) throw createSerializationFailure();
    const isRunning = (transaction: Transaction) => transaction.status === 'active' && !transaction.isDoomed;
    for (const pivot of this.#listReaders(last))
      if (isRunning(pivot) && this.#listReaders(pivot).some(isRunning)) pivot.isDoomed = true;
  }

  #addConflict(reader: Transaction, writer: Transaction, caller: Transaction): void {
    if (this.#listReaders(writer).includes(reader)) return;
    const isDangerous =
      this.#listWriters(writer).some((last) => this.#isDangerous(reader, writer, last)) ||
      this.#listReaders(reader).some((first) => canCommit(first) && this.#isDangerous(first, reader, writer));
    if (isDangerous && (writer === caller || writer.status === 'committed'))
      throw createSerializationFailure();
    if (isDangerous) writer.isDoomed = true;
    this.#db.readWriteConflicts.push({ reader: reader.name, writer: writer.name });
  }

  #isDangerous(first: Transaction, pivot: Transaction, last: Transaction): boolean {
    if (last.status !== 'committed') return false;
    // A transaction that wrote nothing can be ordered at its snapshot, so it is safe unless it saw `last`.
    const isReadOnly = first.status === 'committed' && !hasWritten(this.#db, first);
    return (
      getCommitOrder(last) <= Math.min(getCommitOrder(first), getCommitOrder(pivot)) &&
      (!isReadOnly || isInSnapshot(last, first))
    );
  }

  /** Lists the transactions that missed a write of this one. */
  #listReaders({ name }: Transaction): Transaction[] {
    return this.#db.readWriteConflicts.flatMap(({ reader, writer }) =>
      writer === name ? getTransaction(this.#db, reader) : [],
    );
  }

  /** Lists the transactions whose writes this one missed. */
  #listWriters({ name }: Transaction): Transaction[] {
    return this.#db.readWriteConflicts.flatMap(({ reader, writer }) =>
      reader === name ? getTransaction(this.#db, writer) : [],
    );
  }
}
