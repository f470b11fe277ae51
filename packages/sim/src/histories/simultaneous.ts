import { getElementOrThrow } from '@quorum/util';
import { createMultiKeySearchModel, createSingleKeySearchModel } from './machines.ts';
import type { SequentialSpec } from './models.ts';
import type { HistoryOperation } from './operation.ts';
import {
  type RankedHistory,
  rankEndpointsAcrossKeys,
  splitHistoryByKey,
  UNKNOWN_OUTCOME_END_RANK,
} from './order.ts';
import { listOpIndexesInReturnOrder, searchLinearization } from './search.ts';

/** The search for a strict order gives up after this many placements. */
const STRICT_SEARCH_STEPS = 20_000;

/**
 * Checks a history in which several processes finish one operation and start the next at the same instant.
 * Its keys cannot be checked independently, because their orders may contradict each other. This finds an
 * order per key and tries to interleave them, and it searches all keys together only if that fails.
 */
export function checkLinearizabilityWithTies(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  steps: number,
): boolean | undefined {
  const orders: HistoryOperation[][] = [];
  // Strict orders run the processes one after another and so agree across keys. They are tried first for that
  // reason.
  const { histories } = splitHistoryByKey(ops, 'strict');
  for (const [key, history] of splitHistoryByKey(ops, 'loose').histories.entries()) {
    let result = searchLinearization(
      getElementOrThrow(histories, key),
      createSingleKeySearchModel(history.ops, model, histories[key]),
      STRICT_SEARCH_STEPS,
    );
    if (!result.holds)
      result = searchLinearization(
        history,
        createSingleKeySearchModel(history.ops, model, history),
        steps,
        findImmediatePredecessors(history.ops),
      );
    if (!result.holds) return result.holds;
    orders.push(result.order.map((i) => getElementOrThrow(history.ops, i)));
  }
  const all = rankEndpointsAcrossKeys(ops, 'loose');
  if (canInterleave(orders, all)) return true;
  return searchLinearization(
    all,
    createMultiKeySearchModel(ops, model),
    Math.ceil(steps / 30),
    findImmediatePredecessors(ops),
  ).holds;
}

/**
 * For each operation invoked at the instant that its process's previous operation returned, gives the index
 * of that previous operation. Other entries are -1.
 */
function findImmediatePredecessors(ops: readonly HistoryOperation[]): Int32Array {
  const last = new Map<string, number>();
  return Int32Array.from(ops, (op, i) => {
    const before = last.get(op.process);
    if (op.outcome === 'ok') last.set(op.process, i);
    return before !== undefined && getElementOrThrow(ops, before).return === op.invoke ? before : -1;
  });
}

// biome-ignore-start lint/style/noNonNullAssertion: The merge loop indexes parallel arrays with one entry per operation.
/**
 * Checks whether one global order preserves all the per-key orders. A greedy choice is safe because placing
 * an operation never blocks another.
 */
function canInterleave(orders: readonly (readonly HistoryOperation[])[], all: RankedHistory): boolean {
  const predecessors = findImmediatePredecessors(all.ops);
  const returns = listOpIndexesInReturnOrder(all);
  const index = new Map(all.ops.map((op, i) => [op, i]));
  const done = new Uint8Array(all.ops.length);
  const heads = orders.map(() => 0);
  let front = 0;
  const isReady = (i: number) => {
    while (front < returns.length && done[returns[front]!] === 1) front++;
    const limit = front < returns.length ? all.returnRanks[returns[front]!]! : UNKNOWN_OUTCOME_END_RANK;
    return all.invokeRanks[i]! < limit && (predecessors[i]! < 0 || done[predecessors[i]!] === 1);
  };
  for (let hasAdvanced = true; hasAdvanced; ) {
    hasAdvanced = false;
    for (const [key, order] of orders.entries())
      for (; heads[key]! < order.length; heads[key]!++) {
        const i = index.get(order[heads[key]!]!)!;
        if (!isReady(i)) break;
        done[i] = 1;
        hasAdvanced = true;
      }
  }
  return orders.every((order, key) => heads[key] === order.length);
}
// biome-ignore-end lint/style/noNonNullAssertion: See the start of the range.
