/**
 * Repeatable read and serializable, as PostgreSQL has them.
 *
 * Repeatable read is snapshot isolation (Berenson et al. 1995). A snapshot holds only the rows that commits have replaced
 * since it was taken, and `storage.ts` aborts a transaction that would write or lock one of them.
 *
 * Serializable adds the test of serializable snapshot isolation (Cahill, Röhm & Fekete 2008; Ports & Grittner 2012).
 * PostgreSQL runs it sooner and with coarser locks, so it aborts more. Since an aborted transaction only starts again,
 * that allows no outcome that is missing here.
 */
import { requireDefined } from '@quorum/util';
import { isEqual, pick } from 'es-toolkit';
import {
  flattenStatements,
  isTableStatement,
  listOperands,
  listReferences,
  listTerms,
} from '../notation/queries.ts';
import type { StatementOf, TableStatement } from '../notation/syntax.ts';
import type { Fields } from '../problem/specification.ts';
import type { WorldAccess } from './access.ts';
import type { CommittedTransaction, PredicateRead, RowWrite, Snapshot, WorldLayout } from './layout.ts';
import { getTableName } from './storage.ts';
import { evaluate, isTrue, type Scope } from './values.ts';

/** Whether some write adds a row to the result of some read, changes one in it or removes one from it. */
const affects = (writes: readonly RowWrite[], reads: readonly PredicateRead[]): boolean =>
  reads.some(({ table, where, ...scope }) =>
    writes.some(
      ({ address, versions }) =>
        getTableName(address) === table &&
        versions.some((row) => isTrue(where, { ...scope, doNullsPropagate: true }, row)),
    ),
  );

/** Only the first and the last of equal transactions matter, so a timer that polls can't make the list grow forever. */
function addCommitted(
  earlier: readonly CommittedTransaction[],
  transaction: CommittedTransaction,
): CommittedTransaction[] {
  const first = earlier.findIndex((one) => isEqual(one, transaction));
  return [...earlier.filter((one, index) => index === first || !isEqual(one, transaction)), transaction];
}

/** The snapshots of all open transactions, as one step sees and changes them. */
export class Snapshots {
  readonly #layout: WorldLayout;
  readonly #world: WorldAccess;

  constructor(layout: WorldLayout, world: WorldAccess) {
    this.#layout = layout;
    this.#world = world;
  }

  get(id: string): Snapshot {
    return requireDefined(this.#world.get(this.#layout.snapshots, id), 'the snapshot of an open transaction');
  }

  /** Returns the id of a new snapshot, which is the lowest that is free, so that equal states get equal ids. */
  take({ statements, isolation }: StatementOf<'transaction'>, names: Fields): string {
    let id = 0;
    while (this.#world.get(this.#layout.snapshots, String(id))) id++;
    this.#world.set(this.#layout.snapshots, String(id), {
      names,
      tables: flattenStatements(statements)
        .filter(isTableStatement)
        .map(({ table }) => table),
      replaced: {},
      ...(isolation === 'serializable' && { reads: [], concurrent: [] }),
    });
    return String(id);
  }

  release(id: string): void {
    this.#world.set(this.#layout.snapshots, id, undefined);
  }

  /** Keeps a row that a commit is about to write. Even a write that changes nothing makes a new version. */
  preserveRow(address: string): void {
    const table = getTableName(address);
    for (const [id, snapshot] of this.#world.list(this.#layout.snapshots)) {
      if (!snapshot.tables.includes(table) || address in snapshot.replaced) continue;
      const row = this.#world.get(this.#layout.getRows(table), address) ?? null;
      const replaced = { ...snapshot.replaced, [address]: row };
      this.#world.set(this.#layout.snapshots, id, { ...snapshot, replaced });
    }
  }

  /** An insert is not a read, because PostgreSQL looks for its conflicts outside the snapshot. */
  recordRead(id: string, { verb, table, where }: TableStatement, scope: Scope): void {
    const snapshot = this.get(id);
    if (!snapshot.reads || verb === 'insert') return;
    const operands = listOperands(where);
    const names = pick(scope.names, listReferences('name', operands));
    const read = listTerms(operands).find(({ kind }) => kind === 'now');
    const now = read ? Number(evaluate(read, scope)) : 0;
    const reads = [...snapshot.reads, { table, where, names, now }];
    this.#world.set(this.#layout.snapshots, id, { ...snapshot, reads });
  }

  /**
   * Whether a serializable transaction with these writes would complete a dangerous structure: one transaction has missed
   * a write of a second, which has missed a write of a third, and the third committed first. The first and the third
   * can be the same. Every result that no serial order could give has such a structure.
   */
  isDangerous(id: string, writes: readonly RowWrite[]): boolean {
    const { reads = [], concurrent = [] } = this.get(id);
    return concurrent.some(
      (missed, index) =>
        affects(missed.writes, reads) &&
        (missed.hasMissedWrite || concurrent.slice(index).some((other) => affects(writes, other.reads))),
    );
  }

  /** Tells the other serializable transactions about one that commits. */
  announceCommit(id: string, writes: readonly RowWrite[]): void {
    const { reads, concurrent = [] } = this.get(id);
    if (!reads) return;
    const committed = { reads, writes, hasMissedWrite: concurrent.some((one) => affects(one.writes, reads)) };
    for (const [otherId, other] of this.#world.list(this.#layout.snapshots))
      if (other.concurrent)
        this.#world.set(this.#layout.snapshots, otherId, {
          ...other,
          concurrent: addCommitted(other.concurrent, committed),
        });
  }
}
