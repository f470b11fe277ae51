import {
  canRemove,
  createLazyConsistencyViolation,
  type ShrunkHistory,
  type SubsetCheck,
  shrinkByDeletion,
  takeHistoryPrefix,
} from './counterexample.ts';
import { createSingleKeySearchModel } from './machines.ts';
import type { SequentialSpec } from './models.ts';
import type { ConsistencyResult, HistoryOperation, TimeBudget } from './operation.ts';
import { type RankedHistory, selectOperationsToCheck, splitHistoryByKey } from './order.ts';
import { checkUniqueElementQueue } from './queue-fast-path.ts';
import { shrinkRegisterHistory } from './register-counterexample.ts';
import { checkUniqueValueRegister } from './register-fast-path.ts';
import { sweepRegisterHistory, toRegisterHistory } from './register-sweep.ts';
import { searchLinearization } from './search.ts';
import { checkLinearizabilityWithTies } from './simultaneous.ts';

/** The number of placements to try, across all keys, before the search of a short history gives up. */
const BASE_STEPS = 3_000_000;
/** Each key gets this budget first, so that one hard key does not hide a violation in another. */
const FIRST_PASS_STEPS = 20_000;
const FIRST_PASS_STEPS_PER_OPERATION = 50;
/** The total budget grows with the history, so that length alone never makes it undecidable. */
const STEPS_PER_OPERATION = 30;
/** A step of the sweep needs no lasting memory, so it may take this many times more. */
const SWEEP_STEP_FACTOR = 5;
/** For a longer history, the operations that the fast check blamed are tried before the shortest prefix. */
const LONG_HISTORY_OPERATIONS = 2_000;

/**
 * Checks whether the operations have a legal sequential order in which each takes effect between its
 * invocation and its return. Failed operations are ignored, and one with an unknown outcome may take effect
 * at any time after its invocation, or never. Operations with equal endpoints overlap unless they belong to
 * the same process.
 *
 * Keys are checked independently (Herlihy & Wing 1990, theorem 1), in linear time if each value is written
 * once and by search otherwise. A violation in one key decides the result even if other keys are undecided.
 * No counterexample is computed until the caller asks for one.
 * @example
 * const { holds } = checkLinearizability(ops, createSequentialSpec('register'));
 */
export function checkLinearizability(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  maxSteps = BASE_STEPS + STEPS_PER_OPERATION * ops.length,
): ConsistencyResult {
  const { holds, shrink } = checkOperations(selectOperationsToCheck(ops, model), model, maxSteps);
  if (holds) return { holds };
  if (!shrink) return { holds, gaveUp: `the search reached its limit of ${maxSteps} steps` };
  return createLazyConsistencyViolation(model, 'real-time', (isOutOfTime) => {
    const shrunk = shrink(isOutOfTime);
    // A prefix treats a write in progress as unknown, but the explanation must give its recorded outcome. A
    // dequeue stays unknown, because the counterexample may lack the element that it returned.
    const recorded = new Map(ops.map((op) => [op.op, op]));
    return {
      ...shrunk,
      ops: shrunk.ops.map((op) => (op.f === 'dequeue' ? op : (recorded.get(op.op) ?? op))),
    };
  });
}

interface KeyCheckResult {
  readonly holds: boolean | undefined;
  /** On a violation, finds a small set of operations that fail on their own. */
  readonly shrink?: (isOutOfTime: TimeBudget) => ShrunkHistory;
}

const createSubsetCheck =
  (model: SequentialSpec, maxSteps: number): SubsetCheck =>
  (subset) =>
    checkOperations(selectOperationsToCheck(subset, model), model, maxSteps).holds;

function checkOperations(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  maxSteps: number,
): KeyCheckResult {
  const { histories, hasAmbiguousTies } = splitHistoryByKey(ops);
  const strict = checkEachKey(histories, model, maxSteps);
  if (!hasAmbiguousTies || strict.holds) return strict;
  const loose = checkEachKey(splitHistoryByKey(ops, 'loose').histories, model, maxSteps);
  if (loose.holds === false) return loose;
  const holds = checkLinearizabilityWithTies(ops, model, maxSteps);
  if (holds !== false) return { holds };
  const check = createSubsetCheck(model, maxSteps);
  return { holds, shrink: (isOutOfTime) => shrinkByDeletion(ops, model, check, 'real-time', isOutOfTime) };
}

function checkEachKey(
  parts: readonly RankedHistory[],
  model: SequentialSpec,
  maxSteps: number,
): KeyCheckResult {
  const needSearch: RankedHistory[] = [];
  for (const history of parts) {
    const decision = checkUniqueValueRegister(history, model) ?? checkUniqueElementQueue(history, model);
    if (!decision) needSearch.push(history);
    else if (!decision.holds)
      return {
        holds: false,
        shrink: (isOutOfTime) => shrinkKey(history, decision.ops, model, maxSteps, isOutOfTime),
      };
  }
  let remainingSteps = maxSteps;
  const createViolation = (history: RankedHistory, blockingOpIndex: number): KeyCheckResult => ({
    holds: false,
    shrink(isOutOfTime) {
      const register = toRegisterHistory(history, model);
      return register
        ? shrinkRegisterHistory(register, blockingOpIndex, SWEEP_STEP_FACTOR * maxSteps, isOutOfTime)
        : shrinkKey(history, [], model, maxSteps, isOutOfTime);
    },
  });
  const searchKey = (history: RankedHistory, stepLimit: number): KeyCheckResult => {
    const machine = createSingleKeySearchModel(history.ops, model, history);
    const { holds, blockingOpIndex, steps } = searchLinearization(history, machine, stepLimit);
    remainingSteps -= steps;
    return holds === false ? createViolation(history, blockingOpIndex) : { holds };
  };
  const sweepKey = (history: RankedHistory, stepLimit: number): KeyCheckResult => {
    const register = toRegisterHistory(history, model);
    if (!register) return { holds: undefined };
    const { holds, blockingOpIndex } = sweepRegisterHistory(register, [...history.ops.keys()], stepLimit);
    return holds === false ? createViolation(history, blockingOpIndex) : { holds };
  };
  let undecided = needSearch;
  const passes = [
    (history: RankedHistory) =>
      searchKey(
        history,
        Math.min(FIRST_PASS_STEPS + FIRST_PASS_STEPS_PER_OPERATION * history.ops.length, maxSteps),
      ),
    (history: RankedHistory) => sweepKey(history, (SWEEP_STEP_FACTOR * maxSteps) / undecided.length),
    (history: RankedHistory, i: number) =>
      searchKey(history, Math.floor(remainingSteps / (undecided.length - i))),
  ];
  for (const checkKey of passes) {
    remainingSteps = maxSteps;
    const stillUndecided: RankedHistory[] = [];
    for (const [i, history] of undecided.entries()) {
      const result = checkKey(history, i);
      if (result.holds === false) return result;
      if (result.holds === undefined) stillUndecided.push(history);
    }
    undecided = stillUndecided;
  }
  return { holds: undecided.length > 0 ? undefined : true };
}

/**
 * Shrinks one key's history, starting from the suspect operations if they fail on their own and from the
 * shortest failing prefix otherwise. Every prefix of a linearizable history is linearizable (Herlihy & Wing
 * 1990, §3.3), so a failing prefix is a violation.
 */
function shrinkKey(
  history: RankedHistory,
  suspects: readonly number[],
  model: SequentialSpec,
  maxSteps: number,
  isOutOfTime: TimeBudget,
): ShrunkHistory {
  const check = createSubsetCheck(model, maxSteps);
  const shrink = (ops: readonly HistoryOperation[]) =>
    shrinkByDeletion(ops, model, check, 'real-time', isOutOfTime);
  if (history.ops.length > LONG_HISTORY_OPERATIONS && suspects.length > 0) {
    const isSuspect = new Set(suspects);
    const suspectOps = history.ops.filter((_, i) => isSuspect.has(i));
    const otherOps = history.ops.filter((_, i) => !isSuspect.has(i));
    if (canRemove(otherOps, suspectOps, model) && check(suspectOps) === false) return shrink(suspectOps);
  }
  let [passing, failing] = [-1, 2 * history.ops.length];
  while (failing - passing > 1 && !isOutOfTime()) {
    const middle = (passing + failing) >> 1;
    if (check(takeHistoryPrefix(history, middle, model)) === false) failing = middle;
    else passing = middle;
  }
  return shrink(takeHistoryPrefix(history, failing, model));
}
