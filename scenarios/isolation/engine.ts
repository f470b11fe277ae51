/**
 * Runs statements with the semantics of PostgreSQL (see "Transaction Isolation" in its documentation). PostgreSQL has
 * no read uncommitted, so that level follows the textbook: it is read committed, except that reads see every write.
 */

import { getElementOrThrow } from '@quorum/util';
import {
  AbortError,
  type Database,
  findLatestVersion,
  findSuccessor,
  findTransaction,
  getVersion,
  getVersionStatus,
  type IsolationLevel,
  isAtLeast,
  listVisibleVersions,
  type RowVersion,
  type StatementExecution,
  type Transaction,
} from './database.ts';
import {
  applyAssignments,
  matchesPredicate,
  type Row,
  type RowPredicate,
  type SqlState,
  type SqlStatement,
  type StatementResult,
  selectColumns,
} from './sql.ts';
import { ConflictTracker } from './ssi.ts';

/** The rules that a mutant can remove. */
export type ConcurrencyControlRule =
  | 'transaction-snapshot'
  | 'row-locks'
  | 'recheck'
  | 'first-updater-wins'
  | 'conflict-tracking'
  | 'predicate-locks'
  | 'deadlock-detection';

export type EngineEvent = { readonly transaction: Transaction } & (
  | { readonly kind: 'wait'; readonly wait: NonNullable<Transaction['lockWait']> }
  /** `reason` explains an error. */
  | { readonly kind: 'result'; readonly result: StatementResult; readonly reason?: string }
);

/** Changes a database in place and lists what happened in `events`. One call can also resume other transactions. */
export class Engine {
  readonly events: EngineEvent[] = [];
  readonly #db: Database;
  readonly #level: IsolationLevel;
  readonly #removedRule: ConcurrencyControlRule | undefined;
  readonly #tracker: ConflictTracker | undefined;

  constructor(db: Database, level: IsolationLevel, removedRule?: ConcurrencyControlRule) {
    this.#db = db;
    this.#level = level;
    this.#removedRule = removedRule;
    if (level === 'serializable' && removedRule !== 'conflict-tracking')
      this.#tracker = new ConflictTracker(db);
  }

  /** Call it just before the first statement, which is when PostgreSQL takes the snapshot. */
  begin(name: string, client: string): Transaction {
    const transaction: Transaction = {
      name,
      client,
      status: 'active',
      snapshotCommitNumber: this.#db.commitCount,
      executions: [],
      readLocks: { table: false, index: false, versions: [] },
    };
    this.#db.transactions.push(transaction);
    return transaction;
  }

  /** The transaction must be active and not waiting. */
  execute(transaction: Transaction, statement: SqlStatement): void {
    if (!isAtLeast(this.#level, 'repeatable-read') || this.#removedRule === 'transaction-snapshot')
      transaction.snapshotCommitNumber = this.#db.commitCount;
    const execution: StatementExecution = {
      statement,
      visibleVersionByRow: {},
      remainingVersions: [],
      processedVersions: [],
    };
    transaction.executions.push(execution);
    this.#advance(transaction, () => {
      if ('where' in statement) this.#scan(transaction, execution, statement.where);
    });
  }

  /** Aborts the transaction if it is part of a cycle of waits. */
  checkForDeadlock(transaction: Transaction): void {
    if (this.#removedRule === 'deadlock-detection') return;
    const holders: string[] = [];
    let holder = transaction.lockWait?.holder;
    while (holder !== undefined && !holders.includes(holder)) {
      holders.push(holder);
      holder = findTransaction(this.#db, holder)?.lockWait?.holder;
    }
    if (holders.includes(transaction.name))
      this.abort(transaction, '40P01', `of a deadlock: it waits for ${holders.join(', which waits for ')}`);
  }

  abort(transaction: Transaction, error: SqlState, reason: string): void {
    this.events.push({ kind: 'result', transaction, result: { error }, reason });
    const execution = transaction.executions.at(-1);
    if (execution) execution.result ??= { error };
    transaction.status = 'aborted';
    this.#releaseLocks(transaction);
  }

  /** Runs the current statement until it finishes, fails or has to wait. */
  #advance(transaction: Transaction, prepare?: () => void): void {
    const execution = getElementOrThrow(transaction.executions, -1);
    try {
      prepare?.();
      execution.result = this.#continueStatement(transaction, execution);
    } catch (error) {
      if (!(error instanceof AbortError)) throw error;
      this.abort(transaction, error.sqlState, error.message);
      return;
    }
    if (execution.result) this.events.push({ kind: 'result', transaction, result: execution.result });
    if (transaction.status !== 'active') this.#releaseLocks(transaction);
  }

  #scan(
    transaction: Transaction,
    { visibleVersionByRow, remainingVersions }: StatementExecution,
    where: RowPredicate,
  ): void {
    const visible = listVisibleVersions(this.#db, transaction, this.#level);
    for (const { row, position } of visible) {
      visibleVersionByRow[row.id] = position;
      if (matchesPredicate(row, where)) remainingVersions.push(position);
    }
    if (this.#removedRule === 'predicate-locks')
      for (const position of remainingVersions)
        this.#tracker?.recordRead(transaction, visible, getVersion(this.#db, position).row.id);
    else this.#tracker?.recordRead(transaction, visible, typeof where.id === 'string' ? where.id : undefined);
  }

  /** Returns undefined if the statement has to wait. */
  #continueStatement(transaction: Transaction, execution: StatementExecution): StatementResult | undefined {
    const { statement, remainingVersions, processedVersions } = execution;
    switch (statement.kind) {
      case 'commit':
        this.#tracker?.prepareCommit(transaction);
        transaction.status = 'committed';
        transaction.commitNumber = ++this.#db.commitCount;
        return {};
      case 'rollback':
        transaction.status = 'aborted';
        return {};
      case 'insert':
        return this.#insert(transaction, execution, statement.row);
      case 'update':
        return this.#lockMatches(transaction, execution, statement.where, (version) => {
          this.#tracker?.recordWrite(transaction, version);
          return this.#write(transaction, applyAssignments(version.row, statement.set), version.position);
        })
          ? { count: processedVersions.length }
          : undefined;
      case 'select': {
        if (!statement.forUpdate) processedVersions.push(...remainingVersions.splice(0));
        if (!this.#lockMatches(transaction, execution, statement.where, ({ position }) => position))
          return undefined;
        const rows = processedVersions.map((position) => getVersion(this.#db, position).row);
        return { rows: selectColumns(rows, statement.columns) };
      }
    }
  }

  /** Locks and processes the remaining rows one at a time. Returns false if it has to wait for one. */
  #lockMatches(
    transaction: Transaction,
    { remainingVersions, processedVersions, visibleVersionByRow }: StatementExecution,
    where: RowPredicate,
    processVersion: (version: RowVersion) => number,
  ): boolean {
    const db = this.#db;
    for (const position of [...remainingVersions]) {
      const found = getVersion(db, position);
      const { id } = found.row;
      this.#enforceFirstUpdaterWins(found);
      const holder = db.rowLocks[id] ?? transaction.name;
      if (holder !== transaction.name && this.#removedRule !== 'row-locks') {
        this.#startWaiting(transaction, holder, id);
        return false;
      }
      db.rowLocks[id] = transaction.name;
      remainingVersions.shift();
      // The row may have changed since the scan, so the condition is evaluated again on its latest version.
      const latest = findLatestVersion(db, id);
      if (latest === undefined) continue;
      visibleVersionByRow[id] = latest.position;
      if (this.#removedRule === 'recheck' || matchesPredicate(latest.row, where))
        processedVersions.push(processVersion(latest));
    }
    return true;
  }

  #enforceFirstUpdaterWins(version: RowVersion): void {
    if (!isAtLeast(this.#level, 'repeatable-read') || this.#removedRule === 'first-updater-wins') return;
    const successor = findSuccessor(this.#db, version);
    if (successor && getVersionStatus(this.#db, successor) === 'committed')
      throw new AbortError(
        '40001',
        `${successor.writerTransaction} changed row ${version.row.id} after its snapshot`,
      );
  }

  #insert(
    transaction: Transaction,
    { processedVersions }: StatementExecution,
    row: Row,
  ): StatementResult | undefined {
    this.#tracker?.recordWrite(transaction, 'table');
    // The unique index ignores snapshots. If the key's row is uncommitted, the outcome depends on its writer.
    const existing = findLatestVersion(this.#db, row.id);
    const writer = findTransaction(this.#db, existing?.writerTransaction);
    if (writer?.status === 'active' && writer !== transaction) {
      this.#startWaiting(transaction, writer.name, row.id);
      return undefined;
    }
    this.#tracker?.recordWrite(transaction, 'index');
    if (existing) throw new AbortError('23505', `row ${row.id} already exists`);
    this.#db.rowLocks[row.id] = transaction.name;
    processedVersions.push(this.#write(transaction, row));
    return { count: 1 };
  }

  #write({ name }: Transaction, row: Row, previousPosition?: number): number {
    const position = this.#db.versions.length;
    this.#db.versions.push({ position, row, writerTransaction: name, previousPosition });
    return position;
  }

  #startWaiting(transaction: Transaction, holder: string, rowId: string): void {
    transaction.lockWait = { holder, rowId, queuePosition: ++this.#db.waitCount };
    this.events.push({ kind: 'wait', transaction, wait: transaction.lockWait });
  }

  /** Frees the rows of a transaction that has ended, and resumes its waiters in the order in which they arrived. */
  #releaseLocks(ended: Transaction): void {
    const { rowLocks, transactions } = this.#db;
    ended.lockWait = undefined;
    for (const [id, holder] of Object.entries(rowLocks)) if (holder === ended.name) delete rowLocks[id];
    const waiters = transactions
      .filter(({ lockWait }) => lockWait?.holder === ended.name)
      .sort((a, b) => (a.lockWait?.queuePosition ?? 0) - (b.lockWait?.queuePosition ?? 0));
    for (const waiter of waiters) {
      waiter.lockWait = undefined;
      this.#advance(waiter);
    }
  }
}
