/** Generates transaction histories by running a small multiversion database, which can have safeguards removed. */

import type { MicroOperation, Transaction, TransactionModel } from '../checkers.ts';
import { createRandomStream } from '../random.ts';

/** With no flaws, the database is strictly serializable. */
export type DatabaseFlaw =
  | 'stale snapshots'
  | 'no read validation'
  | 'no write validation'
  | 'a snapshot per read'
  | 'reads uncommitted data'
  | 'no write locks';

export interface SyntheticTransactionOptions {
  readonly model: TransactionModel;
  readonly count: number;
  readonly seed: number;
  readonly flaws?: readonly DatabaseFlaw[];
  readonly processes?: number;
  /** The number of keys in use at a time. */
  readonly keys?: number;
  /** A key is replaced after this many writes, so that lists stay short. */
  readonly writesPerKey?: number;
  /** The share of transactions whose client never learns the outcome. */
  readonly unknown?: number;
}

interface Row {
  readonly key: string;
  readonly versions: { value: number; at: number }[];
  writeCount: number;
  lockHolder?: Session | undefined;
}

interface Session {
  readonly invoke: number;
  readonly snapshot: number;
  readonly length: number;
  readonly ops: MicroOperation[];
  readonly reads: Row[];
  readonly writes: Map<Row, number[]>;
}

/** Returns what the clients observed, and the true order of each key's committed writes. */
export function generateSyntheticTransactions(options: SyntheticTransactionOptions): {
  history: Transaction[];
  versionOrders: Record<string, number[]>;
} {
  const {
    model,
    count,
    seed,
    flaws = [],
    processes = 5,
    keys = 8,
    writesPerKey = 16,
    unknown = 0.02,
  } = options;
  const random = createRandomStream(seed, 'transactions');
  const pick = (limit: number) => Math.floor(random() * limit);
  const rows: Row[] = [];
  const activeRows: (Row | undefined)[] = [];
  const sessions: (Session | undefined)[] = [];
  const history: Transaction[] = [];
  let now = 0;

  function pickRow(): Row {
    const slot = pick(keys);
    let row = activeRows[slot];
    if (!row || row.writeCount >= writesPerKey) {
      row = { key: String(rows.length), versions: [], writeCount: 0 };
      rows.push(row);
      activeRows[slot] = row;
    }
    return row;
  }

  const hasChanged = (row: Row, { snapshot }: Session) => (row.versions.at(-1)?.at ?? snapshot) > snapshot;

  function read(row: Row, session: Session): void {
    const writer = flaws.includes('reads uncommitted data') ? row.lockHolder : session;
    const pending = writer?.writes.get(row);
    const asOf = pending || flaws.includes('a snapshot per read') ? now : session.snapshot;
    const values = row.versions
      .filter(({ at }) => at <= asOf)
      .map(({ value }) => value)
      .concat(pending ?? []);
    session.reads.push(row);
    session.ops.push({
      f: 'read',
      key: row.key,
      value: model === 'list-append' ? values : (values.at(-1) ?? null),
    });
  }

  /** Returns false if the transaction must abort. It never waits for a lock, so there are no deadlocks. */
  function write(row: Row, session: Session): boolean {
    const value = ++row.writeCount;
    session.ops.push({ f: model === 'list-append' ? 'append' : 'write', key: row.key, value });
    if (flaws.includes('no write locks')) {
      row.versions.push({ value, at: now });
      return true;
    }
    if (row.lockHolder && row.lockHolder !== session) return false;
    if (!flaws.includes('no write validation') && hasChanged(row, session)) return false;
    row.lockHolder = session;
    session.writes.set(row, [...(session.writes.get(row) ?? []), value]);
    return true;
  }

  function finish(process: number, session: Session, commits: boolean): void {
    for (const [row, values] of session.writes) {
      row.lockHolder = undefined;
      if (commits) row.versions.push(...values.map((value) => ({ value, at: now })));
    }
    const outcome = random() < unknown ? 'unknown' : commits ? 'ok' : 'fail';
    // A client that times out may give up long before its transaction commits.
    const end = outcome === 'unknown' ? session.invoke : now;
    history.push({
      id: history.length + 1,
      process: String(process),
      outcome,
      invoke: session.invoke,
      return: end,
      ops: session.ops,
    });
    sessions[process] = undefined;
  }

  for (let started = 0; history.length < count; now++) {
    const process = pick(processes);
    const session = sessions[process];
    if (!session) {
      if (started++ >= count) continue;
      const snapshot = flaws.includes('stale snapshots') ? now - pick(30) : now;
      sessions[process] = {
        invoke: now,
        snapshot,
        length: 1 + pick(4),
        ops: [],
        reads: [],
        writes: new Map(),
      };
    } else if (session.ops.length === session.length) {
      const skipsValidation = session.writes.size === 0 || flaws.includes('no read validation');
      finish(process, session, skipsValidation || !session.reads.some((row) => hasChanged(row, session)));
    } else if (random() < 0.5) read(pickRow(), session);
    else if (!write(pickRow(), session)) finish(process, session, false);
  }
  return {
    history,
    versionOrders: Object.fromEntries(
      rows.map(({ key, versions }) => [key, versions.map(({ value }) => value)]),
    ),
  };
}
