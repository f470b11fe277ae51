// biome-ignore-all lint/style/noNonNullAssertion: Operations are indexes into parallel arrays.
/**
 * Finds a counterexample in a register whose values repeat. Deleting a write there could create a violation
 * that the system never committed, so the operations that are left out become optional instead. What remains
 * has no valid order, whether or not any of them took effect.
 */
import { removeWhileFailing, type ShrunkHistory } from './counterexample.ts';
import type { TimeBudget } from './operation.ts';
import { UNKNOWN_OUTCOME_END_RANK } from './order.ts';
import { iterateWindows, type RegisterHistory, sweepRegisterHistory } from './register-sweep.ts';

const WINDOW_BUDGET_DIVISOR = 4;

/**
 * Shrinks a history that is known to fail near the operation with index `stuckAt`. In a minimal result,
 * leaving out any operation either allows a valid order or removes the only write of a value that was read.
 */
export function shrinkRegisterHistory(
  history: RegisterHistory,
  stuckAt: number,
  maxSteps: number,
  isOutOfTime: TimeBudget,
): ShrunkHistory {
  const all = history.ops.map((_, i) => i);
  const sweep = (required: readonly number[]) =>
    sweepRegisterHistory(history, required, maxSteps, isOutOfTime);
  let suspects: readonly number[] = all;
  for (const window of iterateWindows(all, stuckAt)) {
    if (window === all || isOutOfTime()) break;
    // Ruling out every order is far cheaper in some windows than in others, so none gets the whole budget.
    if (sweepRegisterHistory(history, window, maxSteps / WINDOW_BUDGET_DIVISOR, isOutOfTime).holds !== false)
      continue;
    suspects = window;
    break;
  }
  const shrink = (indexes: readonly number[], isAcceptable: (rest: readonly number[]) => boolean) =>
    removeWhileFailing(indexes, (rest) => !isAcceptable(rest) || sweep(rest).holds, isOutOfTime);
  const core = shrink(suspects, () => true).ops;
  // The core proves the violation, but a reader also needs to see where its values came from.
  const unexplainable = new Set(findUnexplained(history, all));
  const listMissingSources = (indexes: readonly number[]) =>
    findUnexplained(history, indexes).filter((i) => !unexplainable.has(i));
  const explained = new Set(core);
  for (
    let missing = listMissingSources(core);
    missing.length > 0;
    missing = listMissingSources([...explained])
  ) {
    const candidates = all.filter((i) => !explained.has(i) && !unexplainable.has(i));
    for (const reader of missing) {
      const source = findNearestSource(history, reader, candidates);
      if (source !== undefined) explained.add(source);
    }
  }
  const { ops, isMinimal } = shrink(
    [...explained].sort((a, b) => a - b),
    (rest) => listMissingSources(rest).length === 0,
  );
  return { ops: ops.map((i) => history.ops[i]!), isMinimal };
}

/** Finds the last write of the reader's value that began before it, or else the first that overlaps it. */
function findNearestSource(
  { invokeRanks, returnRanks, expectedValues, writtenValues }: RegisterHistory,
  reader: number,
  candidates: readonly number[],
): number | undefined {
  const isSource = (i: number) =>
    writtenValues[i] === expectedValues[reader] && invokeRanks[i]! < returnRanks[reader]!;
  return candidates.findLast((i) => i < reader && isSource(i)) ?? candidates.find(isSource);
}

/** Lists the operations that saw a value that no chain of the given writes could have produced in time. */
function findUnexplained(history: RegisterHistory, indexes: readonly number[]): number[] {
  const { invokeRanks, returnRanks, expectedValues, writtenValues } = history;
  const availableFrom = new Map([[history.initialValue, -1]]);
  const getAvailableFrom = (value: number) => availableFrom.get(value) ?? UNKNOWN_OUTCOME_END_RANK;
  const isExplained = (i: number) =>
    expectedValues[i]! < 0 || getAvailableFrom(expectedValues[i]!) < returnRanks[i]!;
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (const i of indexes) {
      if (writtenValues[i]! < 0 || invokeRanks[i]! >= getAvailableFrom(writtenValues[i]!) || !isExplained(i))
        continue;
      availableFrom.set(writtenValues[i]!, invokeRanks[i]!);
      hasChanged = true;
    }
  }
  return indexes.filter((i) => !isExplained(i));
}
