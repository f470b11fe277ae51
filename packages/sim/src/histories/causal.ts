// biome-ignore-all lint/style/noNonNullAssertion: The closure loops index bit sets that have one entry per operation.
import type { OperationValue } from '../trace.ts';
import {
  type ConsistencyResult,
  describeHistoryOperation,
  type HistoryOperation,
  isRead,
  isWrite,
} from './operation.ts';

/** Longer histories are not checked, because the causal order takes a bit for every pair of operations. */
const MAX_OPERATIONS = 3_000;

/**
 * Checks causal memory (Ahamad et al. 1995) for reads and writes with distinct values. Each session must be
 * able to put all writes and its own reads in one order that respects causality.
 *
 * A history passes unless it contains a bad pattern from Bouajjani et al. (2017, table 2, CM): a causal
 * cycle, a read of an initial or overwritten value despite a newer write in its causal past, a read of a
 * value that was never written, or reads of one session that require two different orders.
 */
export function checkCausalConsistency(
  ops: readonly HistoryOperation[],
  initial: OperationValue = null,
): ConsistencyResult {
  const operations = ops
    .filter(
      (op) => op.outcome !== 'fail' && (op.outcome === 'ok' || isWrite(op)) && (isRead(op) || isWrite(op)),
    )
    .sort((a, b) => a.invoke - b.invoke || a.op - b.op);
  if (operations.length > MAX_OPERATIONS)
    return {
      holds: undefined,
      gaveUp: `causal consistency can be checked for at most ${MAX_OPERATIONS} operations`,
    };
  const writer = new Map<string, number>();
  for (const [i, op] of operations.entries()) {
    if (!isWrite(op)) continue;
    const version = toVersionKey(op);
    if (writer.has(version))
      return {
        holds: undefined,
        gaveUp: `${describeHistoryOperation(op)} repeats an earlier value, but this check needs unique values`,
      };
    writer.set(version, i);
  }
  const width = Math.ceil(operations.length / 32);
  const causes = operations.map(() => new Uint32Array(width));
  const source = operations.map((op) => (isRead(op) ? writer.get(toVersionKey(op)) : undefined));
  for (const [i, op] of operations.entries())
    if (isRead(op) && source[i] === undefined && !isInitial(op, initial))
      return createViolation(
        [op],
        `${describeHistoryOperation(op)} returned a value that was never written.`,
      );
  computeCausalClosure(operations, source, causes);
  for (const [i, op] of operations.entries())
    if (hasBit(causes[i]!, i))
      return createViolation([op], `${describeHistoryOperation(op)} is part of a causal cycle.`);
  for (const [r, read] of operations.entries()) {
    if (!isRead(read)) continue;
    const from = source[r];
    for (const [w, write] of operations.entries()) {
      if (!isWrite(write) || write.key !== read.key || w === from || !hasBit(causes[r]!, w)) continue;
      if (from === undefined)
        return createViolation(
          [write, read],
          `${describeHistoryOperation(read)} missed ${describeHistoryOperation(write)}, which causally precedes it.`,
        );
      if (hasBit(causes[w]!, from))
        return createViolation(
          [operations[from]!, write, read],
          `${describeHistoryOperation(read)} returned a value overwritten by ${describeHistoryOperation(write)}, which causally precedes the read.`,
        );
    }
  }
  for (const session of new Set(operations.filter(isRead).map((op) => op.process))) {
    const violation = findSessionConflict(operations, session, source, causes);
    if (violation) return violation;
  }
  return { holds: true };
}

/**
 * Checks that a single order exists for this session. A write that precedes a read of the same key must also
 * precede the write that was read (the HB relation of Bouajjani et al. 2017, §3.2). Returns undefined if the
 * relation has no cycle.
 */
function findSessionConflict(
  operations: readonly HistoryOperation[],
  session: string,
  source: readonly (number | undefined)[],
  causes: readonly Uint32Array[],
): ConsistencyResult | undefined {
  const before = causes.map((set) => set.slice());
  const reads = operations.flatMap((op, i) => (op.process === session && isRead(op) ? [i] : []));
  const writes = new Map<string, number[]>();
  for (const [i, op] of operations.entries())
    if (isWrite(op)) writes.set(op.key, [i, ...(writes.get(op.key) ?? [])]);
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (const r of reads) {
      const read = operations[r]!;
      const from = source[r];
      for (const w of writes.get(read.key) ?? []) {
        if (w === from || !hasBit(before[r]!, w) || (from !== undefined && hasBit(before[from]!, w)))
          continue;
        const write = operations[w]!;
        if (from === undefined || hasBit(before[w]!, from))
          return createViolation(
            [...(from === undefined ? [] : [operations[from]!]), write, read],
            `${describeHistoryOperation(read)} returned an old value, because its session had already ordered ${describeHistoryOperation(write)} after that value.`,
          );
        hasChanged = true;
        for (const [i, set] of before.entries())
          if (i === from || hasBit(set, from)) {
            setBit(set, w);
            unionInto(set, before[w]!);
          }
      }
    }
  }
  return undefined;
}

/**
 * Computes each operation's causal past by iterating to a fixed point over session order and reads-from
 * edges. A write with an unknown outcome may never have happened, so it is a cause only of the reads that saw
 * it.
 */
function computeCausalClosure(
  operations: readonly HistoryOperation[],
  source: readonly (number | undefined)[],
  causes: Uint32Array[],
): void {
  const previous = new Map<string, number>();
  const direct = operations.map((op, i) => {
    const list: number[] = [];
    const before = previous.get(op.process);
    if (before !== undefined) list.push(before);
    if (source[i] !== undefined) list.push(source[i]);
    if (op.outcome === 'ok') previous.set(op.process, i);
    return list;
  });
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (const [i, list] of direct.entries()) {
      const target = causes[i]!;
      for (const j of list) {
        if (!hasBit(target, j)) {
          setBit(target, j);
          hasChanged = true;
        }
        if (unionInto(target, causes[j]!)) hasChanged = true;
      }
    }
  }
}

/** Adds the second bit set to the first and returns true if the first one changed. */
function unionInto(target: Uint32Array, other: Uint32Array): boolean {
  let hasGrown = false;
  for (let k = 0; k < target.length; k++) {
    const union = (target[k]! | other[k]!) >>> 0;
    if (union === target[k]) continue;
    target[k] = union;
    hasGrown = true;
  }
  return hasGrown;
}

const setBit = (set: Uint32Array, i: number): void => {
  set[i >> 5]! |= 1 << (i & 31);
};
const hasBit = (set: Uint32Array, i: number) => (set[i >> 5]! & (1 << (i & 31))) !== 0;
const isInitial = (op: HistoryOperation, initial: OperationValue) =>
  op.value === null || JSON.stringify(op.value) === JSON.stringify(initial);
const toVersionKey = (op: HistoryOperation) => `${op.key}\n${JSON.stringify(op.value)}`;
const createViolation = (ops: readonly HistoryOperation[], detail: string): ConsistencyResult => ({
  holds: false,
  counterexample: { ops: ops.map((op) => op.op), keys: [...new Set(ops.map((op) => op.key))], detail },
});
