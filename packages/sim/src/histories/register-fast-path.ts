// biome-ignore-all lint/style/noNonNullAssertion: The sweeps index parallel arrays sized by version or rank count.
import type { OperationValue } from '../trace.ts';
import { isNullOrEmptyString, type SequentialSpec, toOperationValueMapKey } from './models.ts';
import type { HistoryOperation } from './operation.ts';
import { type RankedHistory, UNKNOWN_OUTCOME_END_RANK } from './order.ts';

/**
 * The result of a linear-time check. On a violation, `ops` lists the indexes of operations that should fail
 * on their own.
 */
export type LinearizabilityFastPathResult =
  | { readonly holds: true }
  | { readonly holds: false; readonly ops: readonly number[] };

/**
 * Checks a register or map history in linear time when each value is written once, so that every result
 * identifies its write. Returns undefined otherwise.
 *
 * In any linearization, a value's write and reads are contiguous (Gibbons & Korach 1997, §4, where a value's
 * "zone" runs from its first return to its last invocation). The same holds for chains of values, since only
 * reads can separate a successful compare-and-set or an observed append from the value that it changed. Two
 * chains conflict exactly when each has an operation that returned before one of the other's was invoked.
 * Endpoints are totally ordered, so longer cycles need no check.
 */
export function checkUniqueValueRegister(
  history: RankedHistory,
  model: SequentialSpec,
): LinearizabilityFastPathResult | undefined {
  if (model.name === 'queue' || model.name === 'multi-register') return undefined;
  const versions = new VersionGraph(history);
  const isUnambiguous = history.ops.some((op) => op.f === 'append')
    ? linkAppendedVersions(versions, history)
    : linkWrittenVersions(versions, history, model);
  if (!isUnambiguous) return undefined;
  return versions.conflict ? { holds: false, ops: versions.conflict } : versions.decide();
}

/**
 * The versions that an object went through. Version 0 is the initial state, and operation i creates version i
 * + 1.
 */
class VersionGraph {
  /** Operations that contradict each other regardless of their timing. */
  conflict: readonly number[] | undefined;
  readonly #history: RankedHistory;
  /** The version that each version was derived from, or -1 if it could follow any. */
  readonly #predecessor: Int32Array;
  /** The version derived from each version, or -1 if there is none. */
  readonly #successor: Int32Array;
  /** For each version, the read that returned first, or -1. `#lastRead` is the read that was invoked last. */
  readonly #firstRead: Int32Array;
  readonly #lastRead: Int32Array;

  constructor(history: RankedHistory) {
    this.#history = history;
    const count = history.ops.length + 1;
    this.#predecessor = new Int32Array(count).fill(-1);
    this.#successor = new Int32Array(count).fill(-1);
    this.#firstRead = new Int32Array(count).fill(-1);
    this.#lastRead = new Int32Array(count).fill(-1);
  }

  addRead(version: number, op: number): void {
    const { invokeRanks, returnRanks } = this.#history;
    const first = this.#firstRead[version]!;
    if (first < 0 || returnRanks[op]! < returnRanks[first]!) this.#firstRead[version] = op;
    const last = this.#lastRead[version]!;
    if (last < 0 || invokeRanks[op]! > invokeRanks[last]!) this.#lastRead[version] = op;
  }

  /** Records that `version` was derived from `from`, as operation `witness` observed or caused. */
  link(version: number, from: number, witness: number): void {
    if (this.#predecessor[version] === from) return;
    if (this.#predecessor[version]! >= 0 || this.#successor[from]! >= 0 || version === from) {
      this.conflict ??= [
        ...this.#collectChainOps(from),
        ...this.#collectChainOps(version),
        ...this.#collectChainOps(this.#successor[from]!),
        witness,
      ];
      return;
    }
    this.#predecessor[version] = from;
    this.#successor[from] = version;
  }

  /** Collects the operations that created a version and its ancestors, with one read of each. */
  #collectChainOps(version: number): number[] {
    const ops: number[] = [];
    const visited = new Set<number>();
    for (let v = version; v >= 0 && !visited.has(v); v = this.#predecessor[v]!) {
      visited.add(v);
      if (v > 0) ops.push(v - 1);
      if (this.#firstRead[v]! >= 0) ops.push(this.#firstRead[v]!);
    }
    return ops;
  }

  decide(): LinearizabilityFastPathResult {
    const { ops, invokeRanks, returnRanks } = this.#history;
    /**
     * Maps each chain's first return to its last invocation. It later becomes a running maximum, and
     * `reachOwner` identifies the chain.
     */
    const reach = new Int32Array(2 * ops.length + 1).fill(-1);
    const reachOwner = new Int32Array(2 * ops.length + 1).fill(-1);
    const firsts = new Int32Array(ops.length + 1);
    const lasts = new Int32Array(ops.length + 1);
    const tails = new Int32Array(ops.length + 1);
    const chains: number[] = [];
    let visitedCount = 0;
    for (let root = 0; root <= ops.length; root++) {
      if (this.#predecessor[root]! >= 0 || (root > 0 && this.#isRead(root - 1))) continue;
      // A write with an unknown outcome that nobody observed may never have happened.
      if (
        root > 0 &&
        returnRanks[root - 1] === UNKNOWN_OUTCOME_END_RANK &&
        this.#firstRead[root]! < 0 &&
        this.#successor[root]! < 0
      ) {
        visitedCount++;
        continue;
      }
      // The initial state counts as written before everything else.
      let first = root === 0 ? -1 : UNKNOWN_OUTCOME_END_RANK;
      let latest = -1;
      let last = -1;
      for (let version = root; version >= 0; version = this.#successor[version]!) {
        visitedCount++;
        tails[root] = version;
        if (version > 0) {
          const writeOp = version - 1;
          if (returnRanks[writeOp]! < last) return this.#createViolation(version, writeOp, latest);
          if (returnRanks[writeOp]! < first) first = returnRanks[writeOp]!;
          if (invokeRanks[writeOp]! > last) {
            last = invokeRanks[writeOp]!;
            latest = writeOp;
          }
        }
        const read = this.#firstRead[version]!;
        if (read < 0) continue;
        if (returnRanks[read]! < last) return this.#createViolation(version, read, latest);
        if (returnRanks[read]! < first) first = returnRanks[read]!;
        if (invokeRanks[this.#lastRead[version]!]! > last) {
          latest = this.#lastRead[version]!;
          last = invokeRanks[latest]!;
        }
      }
      firsts[root] = first;
      lasts[root] = last;
      chains.push(root);
      if (first === UNKNOWN_OUTCOME_END_RANK || last <= reach[first + 1]!) continue;
      reach[first + 1] = last;
      reachOwner[first + 1] = root;
    }
    const versionCount = ops.reduce((sum, _, i) => sum + (this.#isRead(i) ? 0 : 1), 1);
    // Any versions that were not reached derive from each other in a cycle.
    if (visitedCount < versionCount) return { holds: false, ops: ops.map((_, i) => i) };
    return this.#checkChainOrder(chains, { reach, reachOwner, firsts, lasts, tails });
  }

  /** Checks that no two chains must each precede the other. */
  #checkChainOrder(
    chains: readonly number[],
    {
      reach,
      reachOwner,
      firsts,
      lasts,
      tails,
    }: Record<'reach' | 'reachOwner' | 'firsts' | 'lasts' | 'tails', Int32Array>,
  ): LinearizabilityFastPathResult {
    for (let at = 1; at < reach.length; at++)
      if (reach[at - 1]! > reach[at]!) {
        reach[at] = reach[at - 1]!;
        reachOwner[at] = reachOwner[at - 1]!;
      }
    for (const chain of chains) {
      // For each pair, the chain with the earlier first return is looked up from the other one.
      const before = Math.min(firsts[chain]!, lasts[chain]!, reach.length - 1);
      if (before < 0 || reach[before]! <= firsts[chain]!) continue;
      const other = reachOwner[before]!;
      return {
        holds: false,
        ops: [...this.#collectBoundaryOps(chain, tails), ...this.#collectBoundaryOps(other, tails)],
      };
    }
    return { holds: true };
  }

  #isRead(op: number): boolean {
    const { f } = this.#history.ops[op]!;
    return f === 'read' || f === 'get';
  }

  #createViolation(version: number, early: number, late: number): LinearizabilityFastPathResult {
    return { holds: false, ops: [...this.#collectChainOps(version), early, late] };
  }

  /** Collects the operations that order a chain relative to others, along with those that they depend on. */
  #collectBoundaryOps(root: number, tails: Int32Array): number[] {
    const ops = this.#collectChainOps(tails[root]!);
    for (let version = root; version >= 0; version = this.#successor[version]!)
      if (this.#lastRead[version]! >= 0) ops.push(this.#lastRead[version]!);
    return ops;
  }
}

/** Links the versions for reads, writes, and compare-and-sets. Returns false if a value is written twice. */
function linkWrittenVersions(versions: VersionGraph, { ops }: RankedHistory, model: SequentialSpec): boolean {
  const toKey = (value: OperationValue) =>
    model.name === 'map' && isNullOrEmptyString(value) ? null : toOperationValueMapKey(value);
  const writers = new Map<unknown, number>([[toKey(model.initial), 0]]);
  for (let i = 0; i < ops.length; i++) {
    const writtenValue = model.getWrittenValue(ops[i]!);
    if (writtenValue === undefined) continue;
    const value = toKey(writtenValue);
    if (writers.has(value)) return false;
    writers.set(value, i + 1);
  }
  for (let i = 0; i < ops.length; i++) {
    const observed = model.getObservedValue(ops[i]!);
    if (observed === undefined) continue;
    const version = writers.get(toKey(observed));
    if (version === undefined) versions.conflict ??= [i];
    else if (model.isReadOnly(ops[i]!)) versions.addRead(version, i);
    else versions.link(i + 1, version, i);
  }
  return true;
}

/**
 * Links the versions for puts and appends. Returns false if a read is ambiguous: one written string is a
 * prefix of another, a list was put, or a value is written twice.
 */
function linkAppendedVersions(versions: VersionGraph, { ops }: RankedHistory): boolean {
  const writes = ops.filter((op) => op.f !== 'get');
  const areAllStrings = writes.every((op) => typeof op.value === 'string' && op.value !== '');
  if (!areAllStrings && writes.some((op) => op.f === 'put' || typeof op.value === 'string')) return false;
  const writers = new Map<unknown, number>();
  for (let i = 0; i < ops.length; i++) {
    if (ops[i]!.f === 'get') continue;
    const value = toOperationValueMapKey(ops[i]!.value);
    if (writers.has(value)) return false;
    writers.set(value, i);
  }
  const splitValue = areAllStrings ? createStringSplitter(writes) : splitList;
  if (!splitValue) return false;
  for (let i = 0; i < ops.length; i++) {
    if (ops[i]!.f !== 'get') continue;
    let version = 0;
    for (const piece of splitValue(ops[i]!.value)) {
      const writer = piece === undefined ? undefined : writers.get(toOperationValueMapKey(piece));
      const isPut = writer !== undefined && ops[writer]!.f === 'put';
      if (writer === undefined || (isPut && version !== 0)) {
        versions.conflict ??= [i];
        break;
      }
      if (!isPut) versions.link(writer + 1, version, i);
      version = writer + 1;
    }
    versions.addRead(version, i);
  }
  return true;
}

type ValueSplitter = (value: OperationValue) => Iterable<OperationValue | undefined>;

const splitList: ValueSplitter = (value) =>
  isNullOrEmptyString(value) ? [] : Array.isArray(value) && value.length > 0 ? value : [undefined];

/**
 * Returns a function that splits a string into the written pieces, or undefined if one piece is a prefix of
 * another.
 */
function createStringSplitter(writes: readonly HistoryOperation[]): ValueSplitter | undefined {
  const known = new Set(writes.map((op) => op.value as string));
  const sorted = [...known].sort();
  if (sorted.some((text, i) => sorted[i + 1]?.startsWith(text))) return undefined;
  const lengths = [...new Set(sorted.map((text) => text.length))];
  return function* (value) {
    if (isNullOrEmptyString(value)) return;
    const text = typeof value === 'string' ? value : '';
    let at = 0;
    do {
      const length = lengths.find((n) => known.has(text.slice(at, at + n)));
      yield length === undefined ? undefined : text.slice(at, at + length);
      at += length ?? text.length;
    } while (at < text.length);
  };
}
