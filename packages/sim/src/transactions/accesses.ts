/** Groups a history's reads and writes by key, which is how dependencies are inferred. */
import { InvalidInputError } from '@quorum/util';
import { describeMicroOperation, formatMicroOperation, formatTransactionName } from './format.ts';
import type { MicroOperation, Transaction, TransactionCheckOptions, TransactionValue } from './types.ts';

/** A micro-operation in its context. */
export interface KeyAccess {
  readonly transaction: Transaction;
  /** The transaction's position in the history, which is also its vertex in the dependency graph. */
  readonly vertex: number;
  readonly op: MicroOperation;
  /** The position in the transaction's `ops`. */
  readonly opIndex: number;
  /** The same transaction's latest earlier write to this key. */
  readonly previousWrite: KeyAccess | undefined;
  /** The same transaction's last write to this key, which installs its version. */
  finalWrite: KeyAccess | undefined;
}

export interface KeyAccesses {
  readonly key: string;
  /** The reads of committed transactions, in history order. */
  readonly reads: KeyAccess[];
  /** The writes of all transactions, by version. */
  readonly writes: Map<unknown, KeyAccess>;
  readonly initialValue: TransactionValue;
  readonly knownOrder: readonly TransactionValue[] | undefined;
  /** Whether a version was written twice, so that its reads cannot be traced to one writer. */
  isAmbiguous: boolean;
}

export const getVersion = ({ op }: KeyAccess): unknown => op.version ?? op.value;

export const getInitialValue = (
  { initialValue, initialValues }: TransactionCheckOptions,
  key: string,
): TransactionValue =>
  (initialValues && Object.hasOwn(initialValues, key) ? initialValues[key] : initialValue) ?? null;

export const getTransactionName = ({ transaction }: KeyAccess): string => formatTransactionName(transaction);

/** Returns a clause such as `T1 wrote x = 3`. */
export const describeAccess = (access: KeyAccess): string =>
  `${getTransactionName(access)} ${describeMicroOperation(access.op)}`;

// biome-ignore-start lint/style/noNonNullAssertion: The arrays have an entry for every micro-operation.
/**
 * Links each key's micro-operations in typed arrays. `KeyAccess` objects are built for one key at a time, so that
 * they are garbage collected young and the cost per transaction stays flat as the history grows.
 */
export class AccessIndex {
  readonly #history: readonly Transaction[];
  readonly #options: TransactionCheckOptions;
  /** The number of each key's first entry. Entries are numbered from 1, and 0 ends a list. */
  readonly #firstEntries = new Map<string, number>();
  readonly #nextEntries: Int32Array;
  readonly #vertices: Int32Array;
  readonly #indexes: Int32Array;

  /** @throws InvalidInputError if a micro-operation doesn't fit the model. */
  constructor(history: readonly Transaction[], options: TransactionCheckOptions) {
    this.#history = history;
    this.#options = options;
    const size = history.reduce((sum, { ops }) => sum + ops.length, 1);
    this.#nextEntries = new Int32Array(size);
    this.#vertices = new Int32Array(size);
    this.#indexes = new Int32Array(size);
    const lastEntryByFirst = new Int32Array(size);
    let entry = 0;
    history.forEach((transaction, vertex) => {
      transaction.ops.forEach((op, opIndex) => {
        if (op.f === 'read' && transaction.outcome !== 'ok') return;
        validateMicroOperation(transaction, op, options);
        this.#vertices[++entry] = vertex;
        this.#indexes[entry] = opIndex;
        const first = this.#firstEntries.get(op.key);
        if (first) this.#nextEntries[lastEntryByFirst[first]!] = entry;
        else this.#firstEntries.set(op.key, entry);
        lastEntryByFirst[first ?? entry] = entry;
      });
    });
  }

  listKeys(): Iterable<string> {
    return this.#firstEntries.keys();
  }

  collectAccesses(key: string): KeyAccesses {
    const { model, versionOrders } = this.#options;
    const accesses: KeyAccesses = {
      key,
      reads: [],
      writes: new Map(),
      initialValue: getInitialValue(this.#options, key),
      knownOrder: versionOrders && Object.hasOwn(versionOrders, key) ? versionOrders[key] : undefined,
      isAmbiguous: false,
    };
    for (let entry = this.#firstEntries.get(key) ?? 0; entry !== 0; ) {
      const vertex = this.#vertices[entry]!;
      const transaction = this.#history[vertex]!;
      const firstRead = accesses.reads.length;
      let previousWrite: KeyAccess | undefined;
      for (; entry !== 0 && this.#vertices[entry] === vertex; entry = this.#nextEntries[entry]!) {
        const opIndex = this.#indexes[entry]!;
        const op = transaction.ops[opIndex]!;
        const access: KeyAccess = { transaction, vertex, op, opIndex, previousWrite, finalWrite: undefined };
        if (op.f === 'read') {
          accesses.reads.push(access);
          continue;
        }
        const version = getVersion(access);
        if (accesses.writes.has(version) || (model === 'rw-register' && version === accesses.initialValue))
          accesses.isAmbiguous = true;
        accesses.writes.set(version, access);
        previousWrite = access;
      }
      for (let i = firstRead; i < accesses.reads.length; i++) accesses.reads[i]!.finalWrite = previousWrite;
      for (let write = previousWrite; write; write = write.previousWrite) write.finalWrite = previousWrite;
    }
    return accesses;
  }
}
// biome-ignore-end lint/style/noNonNullAssertion: See the start of the range.

function validateMicroOperation(
  transaction: Transaction,
  op: MicroOperation,
  { model }: TransactionCheckOptions,
): void {
  const isList = Array.isArray(op.value);
  const fits =
    model === 'rw-register'
      ? op.f !== 'append' && !isList
      : op.f === 'read'
        ? isList || op.value === null
        : op.f === 'append' && !isList;
  if (fits) return;
  const accepted =
    model === 'rw-register'
      ? 'reads and writes of single values'
      : 'appends of single values and reads of lists';
  throw new InvalidInputError(
    `${formatTransactionName(transaction)} contains “${formatMicroOperation(op)}”, but the ${model} model accepts only ${accepted}.`,
  );
}
