import { getElementOrThrow, joinWithAnd } from '@quorum/util';
import { isSameOperationValue, type SequentialSpec, toOperationValueMapKey } from './models.ts';
import {
  type ConsistencyResult,
  type Counterexample,
  describeHistoryOperation,
  type HistoryOperation,
  type TimeBudget,
} from './operation.ts';
import { ObservedValues, type RankedHistory } from './order.ts';

/**
 * Shrinks a failing history to a minimal counterexample. The result must be a violation on its own, so only
 * operations that cannot have made the history valid are removed: reads, writes whose value no remaining
 * operation saw, and a queue element together with its dequeue. Any valid order of the whole history would
 * also be valid for the rest.
 */

/** Without a clock, the time is up after it has been asked for this many times. */
const MAX_TIME_CHECKS = 2_000;
/** An explanation names each operation only up to this many. */
const MAX_LISTED_OPERATIONS = 30;
/** A counterexample of this size is short enough to read. */
const MAX_READABLE_OPERATIONS = 8;

/**
 * Returns the history up to the given endpoint. Operations that have not returned by then get an unknown
 * outcome.
 */
export function takeHistoryPrefix(
  { ops, invokeRanks, returnRanks }: RankedHistory,
  last: number,
  model: SequentialSpec,
): HistoryOperation[] {
  const remaining: HistoryOperation[] = [];
  for (const [i, op] of ops.entries()) {
    // biome-ignore lint/style/noNonNullAssertion: The rank arrays have one entry per operation.
    if (invokeRanks[i]! > last) continue;
    // biome-ignore lint/style/noNonNullAssertion: The rank arrays have one entry per operation.
    if (returnRanks[i]! <= last) remaining.push(op);
    // A dequeue in progress may remove the head at any time, whatever it returns later.
    else if (op.f === 'dequeue') remaining.push({ ...op, outcome: 'unknown', value: null });
    else if (!model.isReadOnly(op)) remaining.push({ ...op, outcome: 'unknown' });
  }
  return remaining;
}

/**
 * Returns a failed result whose counterexample is computed on first access, since that can take longer than
 * the check itself.
 */
export function createLazyConsistencyViolation(
  model: SequentialSpec,
  order: 'real-time' | 'program',
  shrinkHistory: (isOutOfTime: TimeBudget) => ShrunkHistory,
): ConsistencyResult {
  const findCounterexample = (isOutOfTime: TimeBudget): Counterexample => {
    const { ops, isMinimal } = shrinkHistory(isOutOfTime);
    const sorted = ops.toSorted((a, b) => a.invoke - b.invoke || a.op - b.op);
    return {
      ops: sorted.map((op) => op.op),
      keys: [...new Set(sorted.map((op) => op.key))],
      ...describeCounterexample(sorted, model, order),
      isMinimal,
    };
  };
  let counterexample: Counterexample | undefined;
  return {
    holds: false,
    findCounterexample,
    get counterexample() {
      let remainingChecks = MAX_TIME_CHECKS;
      counterexample ??= findCounterexample(() => remainingChecks-- <= 0);
      return counterexample;
    },
  };
}

/** Operations that still fail. `isMinimal` is false if a budget ran out before each one proved necessary. */
export interface ShrunkHistory<Op = HistoryOperation> {
  readonly ops: readonly Op[];
  readonly isMinimal: boolean;
}

/** Returns whether the operations are valid, or undefined if the check gave up. */
export type SubsetCheck<Op = HistoryOperation> = (ops: readonly Op[]) => boolean | undefined;

/**
 * Removes ever smaller runs of operations as long as the rest fails, as in delta debugging (Zeller &
 * Hildebrandt 2002). `widen` adds the operations that must be removed together with a run.
 */
export function removeWhileFailing<Op>(
  ops: readonly Op[],
  check: (rest: readonly Op[], removed: ReadonlySet<Op>) => boolean | undefined,
  isOutOfTime: TimeBudget,
  widen: (run: readonly Op[], all: readonly Op[]) => readonly Op[] = (run) => run,
): ShrunkHistory<Op> {
  let remaining = ops;
  for (let size = Math.max(1, remaining.length >> 1); ; size = Math.max(1, size >> 1)) {
    let hasRemoved = false;
    let isMinimal = true;
    for (let i = 0; i < remaining.length; ) {
      if (isOutOfTime()) return { ops: remaining, isMinimal: false };
      const removed = new Set(widen(remaining.slice(i, i + size), remaining));
      const rest = remaining.filter((op) => !removed.has(op));
      const holds = rest.length === 0 || check(rest, removed);
      if (holds === undefined) isMinimal = false;
      if (holds === false) {
        remaining = rest;
        hasRemoved = true;
      } else i += size;
    }
    if (size === 1 && !hasRemoved) return { ops: remaining, isMinimal };
  }
}

/** Shrinks a failing history of any model by deleting operations that no remaining operation depends on. */
export function shrinkByDeletion(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  check: SubsetCheck,
  order: 'real-time' | 'program',
  isOutOfTime: TimeBudget,
): ShrunkHistory {
  const shrink = (failing: readonly HistoryOperation[]) =>
    removeWhileFailing(
      failing,
      (rest, removed) => !canRemove(removed, rest, model) || check(rest),
      isOutOfTime,
      model.name === 'queue' ? withMatchingQueueOps : undefined,
    );
  const shrunk = shrink(ops);
  if (order === 'program' || shrunk.ops.length <= MAX_READABLE_OPERATIONS || isOutOfTime()) return shrunk;
  return shrink(dropOldOperations(shrunk.ops, model, check));
}

/**
 * Finds the latest write from which the rest of the history still fails. It drops operations that finished
 * before that write and reads that overlap it, since any later operation sees that write or a newer one.
 */
function dropOldOperations(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  check: SubsetCheck,
): readonly HistoryOperation[] {
  const overlapsCas = (write: HistoryOperation) =>
    ops.some((op) => op.f === 'cas' && !precedes(op, write) && !precedes(write, op));
  const writes = ops.filter(
    (op) => (op.f === 'write' || op.f === 'put') && op.outcome === 'ok' && !overlapsCas(op),
  );
  writes.sort((a, b) => a.invoke - b.invoke);
  const keepSince = (write: HistoryOperation) =>
    ops.filter(
      (op) => op === write || (!precedes(op, write) && (!model.isReadOnly(op) || precedes(write, op))),
    );
  let remaining = ops;
  for (let [from, to] = [0, writes.length]; from < to; ) {
    const middle = (from + to) >> 1;
    const rest = keepSince(getElementOrThrow(writes, middle));
    if (!hasOrphanedReads(ops, rest, model) && check(rest) === false) {
      remaining = rest;
      from = middle + 1;
    } else to = middle;
  }
  return remaining;
}

/**
 * Checks whether a remaining operation saw a value that only removed operations wrote, which would make the
 * counterexample misleading.
 */
function hasOrphanedReads(
  all: readonly HistoryOperation[],
  rest: readonly HistoryOperation[],
  model: SequentialSpec,
): boolean {
  const written = new Set(rest.map((op) => toOperationValueMapKey(model.getWrittenValue(op) ?? null)));
  const removedValues = all
    .map((op) => model.getWrittenValue(op))
    .filter((value) => value !== undefined)
    .filter((value) => !written.has(toOperationValueMapKey(value)));
  return removedValues.some((value) => rest.some((op) => model.mayObserve(op, value)));
}

/** In a queue, an enqueue must be removed together with its dequeue. */
function withMatchingQueueOps(
  run: readonly HistoryOperation[],
  all: readonly HistoryOperation[],
): HistoryOperation[] {
  const elements = new Set(run.map((op) => toOperationValueMapKey(op.value)));
  return [...run, ...all.filter((op) => op.value !== null && elements.has(toOperationValueMapKey(op.value)))];
}

/** Checks that none of the remaining operations may have seen a removed one. */
export function canRemove(
  removed: Iterable<HistoryOperation>,
  rest: readonly HistoryOperation[],
  model: SequentialSpec,
): boolean {
  const observed = new ObservedValues(model);
  for (const op of rest) observed.add(op);
  for (const op of removed) if (!model.isReadOnly(op) && observed.hasObserved(op)) return false;
  return true;
}

function describeCounterexample(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  order: 'real-time' | 'program',
): Pick<Counterexample, 'detail' | 'anomaly'> {
  const orderText = order === 'real-time' ? 'real-time order' : "each process's own order";
  if (ops.length > MAX_LISTED_OPERATIONS)
    return {
      detail: `No ordering that respects ${orderText} can explain these ${ops.length.toLocaleString('en-US')} operations.`,
    };
  const reads = ops.filter((op) => model.isReadOnly(op));
  const last = reads.at(-1);
  if (last && model.name !== 'queue' && model.name !== 'multi-register' && order === 'real-time') {
    const writes = ops.filter((op) => model.getWrittenValue(op) !== undefined);
    const wasWritten =
      isSameOperationValue(last.value, model.initial) || writes.some((w) => mayObserveWrite(last, w, model));
    if (!wasWritten)
      return { detail: `${describeHistoryOperation(last)} returned a value that had not been written.` };
    const newer = reads.find((r) => r !== last && r.outcome === 'ok' && precedes(r, last));
    const overwritten = writes.filter(
      (w) => w.outcome === 'ok' && precedes(w, last) && !mayObserveWrite(last, w, model),
    );
    if (ops.length <= 4 && newer && !isSameOperationValue(newer.value, last.value))
      return {
        detail: `${describeHistoryOperation(last)} ran after ${describeHistoryOperation(newer)}, so the value went back in time${describeWriteOrder(writes, last, model)}.`,
      };
    if (ops.length <= 3 && overwritten.length > 0)
      return {
        detail: `${describeHistoryOperation(last)} is a stale read because ${overwritten.map(describeHistoryOperation).join(' and ')} had already completed.`,
        anomaly: 'stale read',
      };
  }
  return {
    detail: `No ordering that respects ${orderText} can explain ${joinWithAnd(ops.map(describeHistoryOperation))}.`,
  };
}

function mayObserveWrite(read: HistoryOperation, write: HistoryOperation, model: SequentialSpec): boolean {
  const value = model.getWrittenValue(write);
  return value !== undefined && model.mayObserve(read, value);
}

function describeWriteOrder(
  writes: readonly HistoryOperation[],
  last: HistoryOperation,
  model: SequentialSpec,
): string {
  const older = writes.find((w) => mayObserveWrite(last, w, model));
  const newer = writes.find((w) => w !== older);
  return older && newer && precedes(older, newer)
    ? ` (${describeHistoryOperation(newer)} came after ${describeHistoryOperation(older)})`
    : '';
}

const precedes = (a: HistoryOperation, b: HistoryOperation) =>
  a.return !== null &&
  a.outcome === 'ok' &&
  (a.return < b.invoke || (a.return === b.invoke && a.process === b.process && a.op !== b.op));
