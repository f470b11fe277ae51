// biome-ignore-all lint/style/noNonNullAssertion: The search loop keeps its linked list and its stack in typed arrays.
import type { HistorySearchModel } from './machine.ts';
import { type RankedHistory, UNKNOWN_OUTCOME_END_RANK } from './order.ts';
import { IntegerRowHashSet } from './visited-set.ts';

export interface SearchOutcome {
  /** Undefined if the budget ran out. */
  readonly holds: boolean | undefined;
  /** On a violation, the index of the operation whose return the search could not get past. */
  readonly blockingOpIndex: number;
}

export interface LinearizationSearchResult extends SearchOutcome {
  /** The number of placements tried. */
  readonly steps: number;
  /** On success, the operations that took effect, in the order found. */
  readonly order: readonly number[];
}

/**
 * Searches for a linearization with the algorithm of Wing & Gong (1993) and Lowe's memoization of failed
 * states (2017). The placed set is encoded by the first unplaced return, since everything that returned
 * earlier is placed, plus one bit per operation in progress at that time.
 *
 * `predecessors` adds constraints that the ranks cannot express. For each operation, it gives one that must
 * be placed first, or -1.
 */
export function searchLinearization(
  history: RankedHistory,
  machine: HistorySearchModel,
  maxSteps: number,
  predecessors?: Int32Array,
): LinearizationSearchResult {
  const { ops, invokeRanks, returnRanks } = history;
  const count = ops.length;
  const returns = listOpIndexesInReturnOrder(history);
  const { slots, width } = assignSlots(history);
  const wordCount = (width + 31) >> 5;
  // This linked list holds the unplaced operations in invocation order. Index `count` is its head.
  const next = new Int32Array(count + 1);
  const prev = new Int32Array(count + 1);
  for (let i = 0; i <= count; i++) {
    next[i] = i === count ? 0 : i + 1;
    prev[i] = i === 0 ? count : i - 1;
  }
  const done = new Uint8Array(count);
  const visited = new IntegerRowHashSet(wordCount + 2);
  const { row } = visited;
  const bits = new Int32Array(wordCount);
  /**
   * Each frame holds the operation, the previous state, the previous first return, a read-only flag, and a
   * copy of `bits`.
   */
  const stack = new Int32Array((count + 1) * (4 + wordCount));
  let depth = 0;
  let state = machine.initialState;
  let front = 0;
  let furthestFront = 0;
  let steps = 0;
  let i = next[count]!;
  while (front < returns.length) {
    const limit = returnRanks[returns[front]!]!;
    if (front > furthestFront) furthestFront = front;
    let isPlaced = false;
    for (; i !== count && invokeRanks[i]! < limit; i = next[i]!) {
      if (predecessors && predecessors[i]! >= 0 && done[predecessors[i]!] === 0) continue;
      if (steps >= maxSteps) return { holds: undefined, blockingOpIndex: -1, steps, order: [] };
      steps++;
      const nextState = machine.step(state, i);
      const hasReturned = returnRanks[i] !== UNKNOWN_OUTCOME_END_RANK;
      // An operation with an unknown outcome that changes nothing here can be postponed.
      if (nextState < 0 || (!hasReturned && nextState === state)) continue;
      const at = depth * (4 + wordCount);
      const isReadOnly = machine.readOnlyFlags[i] === 1;
      stack[at] = i;
      stack[at + 1] = state;
      stack[at + 2] = front;
      stack[at + 3] = isReadOnly ? 1 : 0;
      for (let w = 0; w < wordCount; w++) stack[at + 4 + w] = bits[w]!;
      done[i] = 1;
      bits[slots[i]! >> 5]! |= 1 << (slots[i]! & 31);
      while (front < returns.length && done[returns[front]!] === 1) {
        const slot = slots[returns[front++]!]!;
        bits[slot >> 5]! &= ~(1 << (slot & 31));
      }
      if (!isReadOnly) {
        row[0] = nextState;
        row[1] = front;
        for (let w = 0; w < wordCount; w++) row[2 + w] = bits[w]!;
        if (!visited.add()) {
          done[i] = 0;
          front = stack[at + 2]!;
          for (let w = 0; w < wordCount; w++) bits[w] = stack[at + 4 + w]!;
          continue;
        }
      }
      machine.onPlace(i, 1);
      next[prev[i]!] = next[i]!;
      prev[next[i]!] = prev[i]!;
      state = nextState;
      depth++;
      isPlaced = true;
      break;
    }
    if (isPlaced) {
      i = next[count]!;
      continue;
    }
    // Every candidate was tried and this return cannot wait, so the search backtracks. It also undoes
    // read-only operations without trying alternatives, because placing them early never rules out an order.
    for (let isReadOnly = true; isReadOnly; ) {
      if (depth === 0) return { holds: false, blockingOpIndex: returns[furthestFront]!, steps, order: [] };
      const at = --depth * (4 + wordCount);
      i = stack[at]!;
      state = stack[at + 1]!;
      front = stack[at + 2]!;
      isReadOnly = stack[at + 3] === 1;
      for (let w = 0; w < wordCount; w++) bits[w] = stack[at + 4 + w]!;
      done[i] = 0;
      machine.onPlace(i, -1);
      next[prev[i]!] = i;
      prev[next[i]!] = i;
    }
    i = next[i]!;
  }
  const order = Array.from({ length: depth }, (_, at) => stack[at * (4 + wordCount)]!);
  return { holds: true, blockingOpIndex: -1, steps, order };
}

/** Returns the indexes of the completed operations in order of return. */
export function listOpIndexesInReturnOrder({ ops, returnRanks }: RankedHistory): Int32Array {
  const at = new Int32Array(2 * ops.length).fill(-1);
  let returnedCount = 0;
  for (let i = 0; i < ops.length; i++)
    if (returnRanks[i] !== UNKNOWN_OUTCOME_END_RANK) {
      at[returnRanks[i]!] = i;
      returnedCount++;
    }
  const list = new Int32Array(returnedCount);
  let n = 0;
  for (const i of at) if (i >= 0) list[n++] = i;
  return list;
}

/** Assigns each operation a slot that no other operation uses while it is in progress. */
export function assignSlots(
  { ops, invokeRanks, returnRanks }: RankedHistory,
  includesUnknown = true,
): { slots: Int32Array; width: number } {
  const at = new Int32Array(2 * ops.length).fill(-1);
  for (let i = 0; i < ops.length; i++) {
    if (includesUnknown || returnRanks[i] !== UNKNOWN_OUTCOME_END_RANK) at[invokeRanks[i]!] = i;
    if (returnRanks[i] !== UNKNOWN_OUTCOME_END_RANK) at[returnRanks[i]!] = i;
  }
  const slots = new Int32Array(ops.length).fill(-1);
  const freeSlots: number[] = [];
  let width = 0;
  for (const i of at) {
    if (i < 0) continue;
    if (slots[i]! >= 0) freeSlots.push(slots[i]!);
    else slots[i] = freeSlots.pop() ?? width++;
  }
  return { slots, width };
}
