/**
 * Searches for a commit order that explains every read of a small history. It replays values instead of tracing
 * them to their writers, so it also handles blind writes and repeated values. The levels differ only in which of the
 * earlier states a transaction may read (Crooks, Pu, Alvisi and Clement 2017). The problem is NP-complete
 * (Papadimitriou 1979), so every search has a budget.
 */
import { getElementOrThrow } from '@quorum/util';
import { getInitialValue } from './accesses.ts';
import { getCommitDeadline } from './graph.ts';
import type { MicroOperation, Transaction, TransactionCheckOptions } from './types.ts';

/** The levels that a search can decide. Each one implies those after it. */
export const SEARCHABLE_LEVELS = [
  'strict-serializable',
  'serializable',
  'snapshot-isolation',
  'read-committed',
] as const;
export type SearchableLevel = (typeof SEARCHABLE_LEVELS)[number];

/** The work that is left, roughly in micro-operations visited. Searches can share one. */
export interface SearchBudget {
  remaining: number;
}

/** A transaction's place in a commit order. */
export interface OrderedCommit {
  /** The transaction's position in the history. */
  readonly vertex: number;
  /** The reads of other transactions' data. Each saw the state after the first `commitCount` commits. */
  readonly reads: readonly { readonly opIndex: number; readonly commitCount: number }[];
}

/** A read that depends on other transactions. */
interface ExternalRead {
  readonly opIndex: number;
  readonly keyIndex: number;
  /** The number of the value that the key must have had. */
  readonly value: number;
  /** Whether the transaction had already appended to the list, which keeps other writers out until it commits. */
  readonly followsOwnAppend: boolean;
}

/** A transaction that may have committed. */
interface Candidate {
  readonly vertex: number;
  readonly transaction: Transaction;
  readonly reads: readonly ExternalRead[];
  readonly writesByKeyIndex: ReadonlyMap<number, readonly MicroOperation[]>;
  readonly seesOwnWrites: boolean;
}

/** A transaction that has not committed yet. For each read, it has the latest state that the read can have seen. */
interface Waiting {
  readonly candidate: Candidate;
  readonly commitCounts: readonly number[];
}

const NO_STATE = -1;
const EMPTY_LIST = 0;
/** All the values that no read needs get this number, so that states that differ only in those count as one. */
const UNREAD_VALUE = -1;

export class CommitOrderSearch {
  readonly #candidates: readonly Candidate[];
  readonly #keyIndexes = new Map<string, number>();
  readonly #initialValues: readonly number[];
  /** Numbers the values that were read, as a trie of lists. A register's value counts as a list of one element. */
  readonly #trie: Map<unknown, number>[] = [new Map()];
  readonly #workPerState: number;

  constructor(history: readonly Transaction[], options: TransactionCheckOptions) {
    // The order of completion is usually close to the commit order, so the search tries it first.
    this.#candidates = history
      .flatMap((transaction, vertex) =>
        transaction.outcome === 'fail' ? [] : this.#createCandidate(transaction, vertex, options),
      )
      .sort((a, b) => getCommitDeadline(a.transaction) - getCommitDeadline(b.transaction) || 0);
    this.#initialValues = [...this.#keyIndexes.keys()].map((key) =>
      options.model === 'list-append' ? EMPTY_LIST : this.#extend(EMPTY_LIST, getInitialValue(options, key)),
    );
    this.#workPerState = this.#candidates.reduce(
      (sum, { transaction }) => sum + 1 + transaction.ops.length,
      0,
    );
  }

  /**
   * Returns a commit order that the level allows, `none` if there is no such order, or `unknown` if the budget ran out.
   *
   * @param required The positions of the transactions that must commit and whose reads must be explained. Any other
   *   transaction that didn't fail counts as having an unknown outcome.
   */
  findOrder(
    level: SearchableLevel,
    required: ReadonlySet<number>,
    budget: SearchBudget,
  ): OrderedCommit[] | 'none' | 'unknown' {
    const isRequired = ({ candidate }: Waiting) => required.has(candidate.vertex);
    const order: OrderedCommit[] = [];
    const visited = new Set<string>();
    const search = (previous: readonly Waiting[], values: readonly number[], last?: Candidate): boolean => {
      if (!previous.some(isRequired)) return true;
      budget.remaining -= this.#workPerState;
      const waiting = previous.map((entry) => updateReads(level, entry, values, order.length, last));
      const state = `${values} ${waiting.map(formatProgress)}`;
      if (visited.has(state)) return false;
      visited.add(state);
      const deadlines = waiting
        .filter(isRequired)
        .map(({ candidate }) => getCommitDeadline(candidate.transaction));
      const latestStart = level === 'strict-serializable' ? Math.min(...deadlines) : Number.POSITIVE_INFINITY;
      const ready = waiting.filter(
        ({ candidate, commitCounts }) =>
          !commitCounts.includes(NO_STATE) && candidate.transaction.invoke <= latestStart,
      );
      // A read-only transaction changes nothing, so making it wait cannot help.
      const readOnly = ready.find(({ candidate }) => candidate.writesByKeyIndex.size === 0);
      for (const next of readOnly ? [readOnly] : ready) {
        if (budget.remaining < 0) return false;
        const { candidate, commitCounts } = next;
        const reads = candidate.reads.map(({ opIndex }, i) => ({
          opIndex,
          commitCount: getElementOrThrow(commitCounts, i),
        }));
        order.push({ vertex: candidate.vertex, reads });
        const rest = waiting.filter((other) => other !== next);
        if (search(rest, this.#applyWrites(values, candidate), candidate)) return true;
        order.pop();
      }
      return false;
    };

    if (this.#candidates.some(({ vertex, seesOwnWrites }) => required.has(vertex) && !seesOwnWrites))
      return 'none';
    const waiting = this.#candidates.flatMap((candidate): Waiting | [] => {
      if (required.has(candidate.vertex))
        return { candidate, commitCounts: candidate.reads.map(() => NO_STATE) };
      // An optional transaction matters only for its writes.
      return candidate.writesByKeyIndex.size > 0
        ? { candidate: { ...candidate, reads: [] }, commitCounts: [] }
        : [];
    });
    if (search(waiting, this.#initialValues)) return order;
    return budget.remaining < 0 ? 'unknown' : 'none';
  }

  #createCandidate(transaction: Transaction, vertex: number, { model }: TransactionCheckOptions): Candidate {
    const reads: ExternalRead[] = [];
    const writesByKeyIndex = new Map<number, MicroOperation[]>();
    let seesOwnWrites = true;
    for (const [opIndex, op] of transaction.ops.entries()) {
      const keyIndex = this.#keyIndexes.get(op.key) ?? this.#keyIndexes.size;
      this.#keyIndexes.set(op.key, keyIndex);
      const ownWrites = writesByKeyIndex.get(keyIndex) ?? [];
      const lastWrite = ownWrites.at(-1);
      if (op.f !== 'read') {
        ownWrites.push(op);
        writesByKeyIndex.set(keyIndex, ownWrites);
      } else if (model === 'list-append') {
        const list: readonly unknown[] = Array.isArray(op.value) ? op.value : [];
        const length = list.length - ownWrites.length;
        seesOwnWrites &&= length >= 0 && ownWrites.every(({ value }, i) => list[length + i] === value);
        const value = this.#addToTrie(list.slice(0, length));
        reads.push({ opIndex, keyIndex, value, followsOwnAppend: lastWrite !== undefined });
      } else if (lastWrite) seesOwnWrites &&= getRegisterVersion(lastWrite) === getRegisterVersion(op);
      else
        reads.push({
          opIndex,
          keyIndex,
          value: this.#addToTrie([getRegisterVersion(op)]),
          followsOwnAppend: false,
        });
    }
    return { vertex, transaction, reads, writesByKeyIndex, seesOwnWrites };
  }

  #addToTrie(list: readonly unknown[]): number {
    let node = EMPTY_LIST;
    for (const element of list) {
      const children = getElementOrThrow(this.#trie, node);
      node = children.get(element) ?? this.#trie.push(new Map()) - 1;
      children.set(element, node);
    }
    return node;
  }

  #extend(list: number, element: unknown): number {
    return list === UNREAD_VALUE ? list : (getElementOrThrow(this.#trie, list).get(element) ?? UNREAD_VALUE);
  }

  #applyWrites(values: readonly number[], { writesByKeyIndex }: Candidate): number[] {
    const result = [...values];
    for (const [keyIndex, writes] of writesByKeyIndex)
      for (const op of writes)
        result[keyIndex] =
          op.f === 'append'
            ? this.#extend(getElementOrThrow(result, keyIndex), op.value)
            : this.#extend(EMPTY_LIST, getRegisterVersion(op));
    return result;
  }
}

const getRegisterVersion = ({ version, value }: MicroOperation): unknown => version ?? value;

/** What can still happen depends on which reads are explained, but not on which state explains them. */
const formatProgress = ({ candidate, commitCounts }: Waiting): string =>
  `${candidate.vertex}${commitCounts.map((count) => (count === NO_STATE ? '-' : '+')).join('')}`;

/** Works out which states a waiting transaction can have read, now that the commit of `last` has produced `values`. */
function updateReads(
  level: SearchableLevel,
  waiting: Waiting,
  values: readonly number[],
  commitCount: number,
  last: Candidate | undefined,
): Waiting {
  const { candidate, commitCounts } = waiting;
  const { reads, writesByKeyIndex } = candidate;
  const isCurrent = ({ keyIndex, value }: ExternalRead) => values[keyIndex] === value;
  if (level === 'read-committed') {
    const getEarlier = (read: ExternalRead, i: number) =>
      read.followsOwnAppend ? NO_STATE : getElementOrThrow(commitCounts, i);
    return {
      candidate,
      commitCounts: reads.map((read, i) => (isCurrent(read) ? commitCount : getEarlier(read, i))),
    };
  }
  if (reads.every(isCurrent)) return { candidate, commitCounts: reads.map(() => commitCount) };
  // An older snapshot is usable until another transaction commits a write to a key that this one writes.
  const keepsSnapshot =
    level === 'snapshot-isolation' &&
    ![...writesByKeyIndex.keys()].some((key) => last?.writesByKeyIndex.has(key));
  return keepsSnapshot ? waiting : { candidate, commitCounts: reads.map(() => NO_STATE) };
}
