import type { AnomalyName } from '../histories/operation.ts';
import { describeAccess, getTransactionName, type KeyAccess } from './accesses.ts';
import type { DependencyCycleEdge } from './cycles.ts';
import { explainCycle } from './explain.ts';
import { describeMicroOperation, formatKey } from './format.ts';
import { DependencyGraph, getCommitDeadline, RW, WR } from './graph.ts';
import { type AnomalyType, PROHIBITING_LEVELS } from './levels.ts';
import type { MicroOperation, Transaction, TransactionAnomaly } from './types.ts';

const EVERYDAY_NAMES: Partial<Record<AnomalyType, AnomalyName>> = {
  G1a: 'dirty read',
  G1b: 'dirty read',
  'lost-update': 'lost update',
  'non-repeatable-read': 'non-repeatable read',
};

/** The dependencies and anomalies found so far, and the rules that lists and registers have in common. */
export class IsolationAnalysis {
  readonly graph: DependencyGraph;
  /** The best example of each combination of type and name. */
  readonly #examples = new Map<string, TransactionAnomaly>();
  /** The vertices of transactions whose outcome is unknown but whose writes were observed. */
  readonly #observed = new Set<number>();
  /** The committed appends that no read contains, each with the last read that saw all the others. */
  readonly #unread = new Map<MicroOperation, KeyAccess | undefined>();

  constructor(history: readonly Transaction[]) {
    this.graph = new DependencyGraph(history);
  }

  /** Records that a write was observed, so its transaction counts as committed unless it is known to have failed. */
  markObserved(write: KeyAccess | undefined): void {
    if (write?.transaction.outcome === 'unknown') this.#observed.add(write.vertex);
  }

  markUnread(append: KeyAccess, lastFullRead: KeyAccess | undefined): void {
    this.#unread.set(append.op, lastFullRead);
  }

  isCommitted({ transaction, vertex }: KeyAccess): boolean {
    return transaction.outcome === 'ok' || this.#observed.has(vertex);
  }

  /** Records an anomaly that is not a cycle, if it is the first of its kind. */
  report(
    type: AnomalyType,
    accesses: readonly KeyAccess[],
    detail: string,
    { cycle = [], name = EVERYDAY_NAMES[type] }: Partial<Pick<TransactionAnomaly, 'cycle' | 'name'>> = {},
  ): void {
    const kind = name === EVERYDAY_NAMES[type] ? type : `${type} ${name}`;
    if (this.#examples.has(kind)) return;
    this.#examples.set(kind, {
      type,
      ...(name && { name }),
      detail,
      transactions: [...new Set(accesses.map(({ transaction }) => transaction))],
      cycle,
      evidence: accesses.map(({ transaction, opIndex }) => ({ transaction: transaction.id, index: opIndex })),
      rulesOut: PROHIBITING_LEVELS[type],
    });
  }

  /** Records a cycle, if it is the shortest of its kind so far. */
  reportCycle(steps: readonly DependencyCycleEdge[]): void {
    const anomaly = explainCycle(this.graph.history, steps, this.#unread);
    const { type, name, cycle, rulesOut } = anomaly;
    // Two anti-dependencies on one key are a lost update in which the order of the writes is unknown.
    const isOnOneKey = cycle.length === 2 && cycle[0]?.key === cycle[1]?.key;
    if (type === 'G2-item' && isOnOneKey && this.#examples.has('lost-update')) return;
    const kind = `${type} ${name}`;
    const best = this.#examples.get(kind);
    if (!best || (rulesOut.length - best.rulesOut.length || best.cycle.length - cycle.length) > 0)
      this.#examples.set(kind, anomaly);
  }

  /** Records an anomaly that the search over commit orders found. It rules out more than any other example. */
  reportSearchResult(anomaly: TransactionAnomaly): void {
    this.#examples.set(`${anomaly.type} ${anomaly.name}`, anomaly);
  }

  /** Lists the examples, most serious first, without those that a more informative one makes redundant. */
  listAnomalies(): TransactionAnomaly[] {
    const types = Object.keys(PROHIBITING_LEVELS);
    const all = [...this.#examples.values()].sort((a, b) => types.indexOf(a.type) - types.indexOf(b.type));
    const loss = all.find(({ name }) => name === 'lost write');
    const isRedundant = (anomaly: TransactionAnomaly) => {
      const { type, name, rulesOut, transactions } = anomaly;
      // Every later read misses a lost append, which would otherwise be reported again as a stale read.
      if (loss && anomaly !== loss && type.endsWith('realtime')) {
        if (name === 'lost write') return true;
        const missed = anomaly.evidence[1];
        const append = missed && transactions[1]?.ops[missed.index];
        if (name === 'stale read' && append && this.#unread.has(append)) return true;
      }
      return name === undefined
        ? all.some((other) => other.type === type && other.name && other.rulesOut.length >= rulesOut.length)
        : type !== 'G-single' && this.#examples.has(`G-single ${name}`);
    };
    return all.filter((anomaly) => !isRedundant(anomaly));
  }

  /** Checks a read of the version that a write produced, and adds the read dependency. */
  addReadFrom(write: KeyAccess, read: KeyAccess): void {
    if (write.vertex === read.vertex) {
      this.reportReadOfLaterWrite(write, read);
      return;
    }
    if (getCommitDeadline(read.transaction) < write.transaction.invoke)
      this.report(
        'future-read',
        [write, read],
        `${describeAccess(read)} and finished before its writer, ${getTransactionName(write)}, began.`,
      );
    if (write.transaction.outcome === 'fail') {
      this.reportAbortedRead(write, read);
      return;
    }
    const { finalWrite = write } = write;
    if (finalWrite !== write)
      this.report(
        'G1b',
        [write, finalWrite, read],
        `${describeAccess(read)}, an intermediate state of ${getTransactionName(write)}, which later ${describeMicroOperation(finalWrite.op)}.`,
      );
    this.graph.addDependency(WR, write, read);
  }

  reportAbortedRead(write: KeyAccess, read: KeyAccess): void {
    this.report(
      'G1a',
      [write, read],
      `${describeAccess(read)}, but ${getTransactionName(write)}, which ${describeMicroOperation(write.op)}, aborted.`,
    );
  }

  reportRolledBackAppend(append: KeyAccess, earlierRead: KeyAccess, lastRead: KeyAccess): void {
    this.report(
      'incompatible-order',
      [append, earlierRead, lastRead],
      `${describeAccess(append)} and committed, and ${getTransactionName(earlierRead)} saw it, but later ${describeAccess(lastRead)}, in which another element has taken its place.`,
      { name: 'lost write' },
    );
  }

  reportReadOfLaterWrite(write: KeyAccess, read: KeyAccess): void {
    this.report(
      'garbage-read',
      [read, write],
      `${describeAccess(read)} before it ${describeMicroOperation(write.op)}.`,
    );
  }

  reportMissedOwnWrite(write: KeyAccess, read: KeyAccess): void {
    this.report(
      'internal',
      [write, read],
      `${describeAccess(write)} but then ${describeMicroOperation(read.op)}.`,
    );
  }

  reportNonRepeatableRead(first: KeyAccess, second: KeyAccess): void {
    this.report(
      'non-repeatable-read',
      [first, second],
      `${describeAccess(first)} and later ${describeMicroOperation(second.op)}, a change that it did not make.`,
    );
  }

  /** Checks that at most one of the transactions that read a version went on to update it. */
  checkForLostUpdate(readsOfVersion: readonly KeyAccess[]): void {
    if (readsOfVersion.length < 2 || this.#examples.has('lost-update')) return;
    const updaters = readsOfVersion.filter((read) => read.finalWrite && !read.previousWrite);
    const [a] = updaters;
    const b = updaters.find(({ vertex }) => vertex !== a?.vertex);
    if (!a?.finalWrite || !b?.finalWrite) return;
    const { cycle } = explainCycle(this.graph.history, [
      createAntiDependency(a, b.finalWrite),
      createAntiDependency(b, a.finalWrite),
    ]);
    this.report(
      'lost-update',
      [a, a.finalWrite, b, b.finalWrite],
      `${getTransactionName(a)} and ${getTransactionName(b)} both ${describeMicroOperation(a.op)} and then updated ${formatKey(a.op.key)}, so one update ignored the other.`,
      { cycle },
    );
  }
}

export const createAntiDependency = (read: KeyAccess, write: KeyAccess): DependencyCycleEdge => ({
  kind: RW,
  fromVertex: read.vertex,
  fromOpIndex: read.opIndex,
  toVertex: write.vertex,
  toOpIndex: write.opIndex,
});
