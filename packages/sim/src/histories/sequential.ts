// biome-ignore-all lint/style/noNonNullAssertion: The search loop indexes arrays sized by operation or chain count.
import { createLazyConsistencyViolation, shrinkByDeletion } from './counterexample.ts';
import { createMultiKeySearchModel } from './machines.ts';
import type { SequentialSpec } from './models.ts';
import type { ConsistencyResult, HistoryOperation, TimeBudget } from './operation.ts';
import { selectOperationsToCheck } from './order.ts';
import { IntegerRowHashSet } from './visited-set.ts';

const MAX_SEQUENTIAL_STEPS = 400_000;

/**
 * Checks sequential consistency (Lamport 1979): all operations on all objects must have one legal order that
 * preserves each process's own order. Real time is ignored, and objects cannot be checked independently. An
 * operation with an unknown outcome may take effect at any point after its process's earlier operations, or
 * never. The search gives up after `steps` placements, or as soon as `isOutOfTime` returns true.
 */
export function checkSequentialConsistency(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  steps = MAX_SEQUENTIAL_STEPS,
  isOutOfTime?: TimeBudget,
): ConsistencyResult {
  const operations = selectOperationsToCheck(ops, model);
  const holds = search(operations, model, { steps, isOutOfTime });
  if (holds === undefined && isOutOfTime?.()) return { holds, gaveUp: 'the search ran out of time' };
  if (holds === undefined) return { holds, gaveUp: `the search reached its limit of ${steps} steps` };
  if (holds) return { holds };
  return createLazyConsistencyViolation(model, 'program', (isShrinkingOutOfTime) => {
    const budget = { steps };
    const check = (subset: readonly HistoryOperation[]) =>
      search(selectOperationsToCheck(subset, model), model, budget);
    return shrinkByDeletion(operations, model, check, 'program', isShrinkingOutOfTime);
  });
}

/**
 * A sequence of operations: either the completed ones of a process, or a single floating one with an unknown
 * outcome.
 */
interface OperationChain {
  readonly ops: number[];
  position: number;
  readonly isRequired: boolean;
  /**
   * For a floating operation, the chain of its process, of which `predecessorCount` operations must come
   * first.
   */
  readonly processChain?: OperationChain;
  readonly predecessorCount: number;
}

const peekNextOp = ({ ops, position, processChain, predecessorCount }: OperationChain) =>
  processChain && processChain.position < predecessorCount ? undefined : ops[position];

function search(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  budget: { steps: number; readonly isOutOfTime?: TimeBudget | undefined },
): boolean | undefined {
  const machine = createMultiKeySearchModel(ops, model);
  const processes = new Map<string, OperationChain>();
  const floating: OperationChain[] = [];
  let remaining = 0;
  const chainOf = ops.map((op, i): OperationChain => {
    const processChain = processes.get(op.process) ?? {
      ops: [],
      position: 0,
      isRequired: true,
      predecessorCount: 0,
    };
    processes.set(op.process, processChain);
    if (op.outcome === 'ok') {
      processChain.ops.push(i);
      remaining++;
      return processChain;
    }
    const floatingChain = {
      ops: [i],
      position: 0,
      isRequired: false,
      processChain,
      predecessorCount: processChain.ops.length,
    };
    floating.push(floatingChain);
    return floatingChain;
  });
  const processChains = [...processes.values()];
  const chains = [...processChains, ...floating];
  const visited = new IntegerRowHashSet(1 + processChains.length + Math.ceil(floating.length / 32));
  const stack: { readonly op: number; readonly stateBefore: number; readonly isReadOnly: boolean }[] = [];
  let state = machine.initialState;
  const place = (op: number, nextState: number, isReadOnly: boolean) => {
    const chain = chainOf[op]!;
    chain.position++;
    if (chain.isRequired) remaining--;
    machine.onPlace(op, 1);
    stack.push({ op, stateBefore: state, isReadOnly });
    state = nextState;
  };
  const undo = () => {
    const last = stack.pop()!;
    const chain = chainOf[last.op]!;
    chain.position--;
    if (chain.isRequired) remaining++;
    machine.onPlace(last.op, -1);
    state = last.stateBefore;
    return last;
  };
  const wasVisited = () => {
    const { row } = visited;
    row.fill(0);
    row[0] = state;
    for (const [c, chain] of processChains.entries()) row[1 + c] = chain.position;
    for (const [c, chain] of floating.entries())
      if (chain.position > 0) row[1 + processChains.length + (c >> 5)]! |= 1 << (c & 31);
    return !visited.add();
  };
  /**
   * Returns the earliest-invoked placeable operation after `op`. Invocation order is usually close to a valid
   * order.
   */
  const findNextCandidate = (op: number) => {
    let first = ops.length;
    for (const chain of chains) {
      const i = peekNextOp(chain);
      if (i !== undefined && i > op && i < first) first = i;
    }
    return first;
  };
  let last = -1;
  while (remaining > 0) {
    // A read whose result matches can always go first, because it changes nothing and unblocks its
    // successors.
    if (last < 0)
      for (const chain of processChains)
        for (
          let i = peekNextOp(chain);
          i !== undefined && machine.readOnlyFlags[i] === 1;
          i = peekNextOp(chain)
        ) {
          if (machine.step(state, i) !== state) break;
          place(i, state, true);
        }
    if (remaining === 0) break;
    let isPlaced = false;
    for (let i = findNextCandidate(last); i < ops.length && !isPlaced; i = findNextCandidate(i)) {
      if (budget.steps-- <= 0 || (budget.steps % 256 === 0 && budget.isOutOfTime?.())) return undefined;
      const nextState = machine.step(state, i);
      if (nextState < 0 || (!chainOf[i]!.isRequired && nextState === state)) continue;
      place(i, nextState, false);
      isPlaced = !wasVisited();
      if (!isPlaced) undo();
    }
    last = -1;
    while (!isPlaced) {
      if (stack.length === 0) return false;
      const { op, isReadOnly } = undo();
      last = op;
      isPlaced = !isReadOnly;
    }
  }
  return true;
}
