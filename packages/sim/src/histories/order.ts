// biome-ignore-all lint/style/noNonNullAssertion: The ranking loops index parallel arrays with one entry per operation.
/**
 * Prepares a history for checking: which operations matter, how they group by key, and which precede which.
 */

import { type SequentialSpec, toOperationValueMapKey } from './models.ts';
import type { HistoryOperation } from './operation.ts';

/**
 * The end rank of an operation with an unknown outcome, which may take effect at any time after its
 * invocation.
 */
export const UNKNOWN_OUTCOME_END_RANK = 0x7fffffff;

/**
 * Operations in invocation order, with their endpoints replaced by distinct ranks starting at 0. One
 * operation precedes another exactly when its `returnRanks` is less than the other's `invokeRanks`.
 */
export interface RankedHistory {
  readonly ops: readonly HistoryOperation[];
  readonly invokeRanks: Int32Array;
  readonly returnRanks: Int32Array;
}

/**
 * Operations with equal endpoints overlap if they belong to different processes, but never within one
 * process. When several processes start their next operation at the same instant, no ranking of endpoints can
 * express this (it is not an interval order; Fishburn 1970). `strict` over-constrains by running the
 * processes one after another, and `loose` under-constrains.
 */
export type HistoryTieBreaking = 'strict' | 'loose';

/**
 * Orders by invocation time. On a tie, an operation that ended immediately or was abandoned comes first, as
 * it would within one process.
 */
export const compareByInvocation = (a: HistoryOperation, b: HistoryOperation): number =>
  a.invoke - b.invoke || getEndTime(a) - getEndTime(b) || a.op - b.op;

const getEndTime = (op: HistoryOperation) => op.return ?? op.invoke;

/**
 * Returns the operations that a checker must place, in invocation order. It drops failed operations, reads
 * with unknown results, and writes with unknown outcomes that nobody observed. Any order that includes such a
 * write is equally valid without it.
 */
export function selectOperationsToCheck(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
): HistoryOperation[] {
  const completed: HistoryOperation[] = [];
  let unknown: HistoryOperation[] = [];
  let isSorted = true;
  let last: HistoryOperation | undefined;
  for (const op of ops) {
    if (op.outcome === 'fail' || (op.outcome === 'unknown' && model.isReadOnly(op))) continue;
    if (op.outcome === 'ok') completed.push(op);
    else unknown.push(op);
    if (last && compareByInvocation(last, op) > 0) isSorted = false;
    last = op;
  }
  const selected = unknown.length === 0 ? completed : [...completed];
  if (unknown.length > 0) {
    const observed = new ObservedValues(model);
    for (const op of completed) observed.add(op);
    for (let hasChanged = true; hasChanged; ) {
      const rest: HistoryOperation[] = [];
      for (const op of unknown) {
        if (observed.hasObserved(op)) {
          selected.push(op);
          observed.add(op);
        } else rest.push(op);
      }
      hasChanged = rest.length < unknown.length;
      unknown = rest;
    }
    isSorted = false;
  }
  return isSorted ? selected : selected.sort(compareByInvocation);
}

/** The values that operations have observed, grouped by key. */
export class ObservedValues {
  readonly #model: SequentialSpec;
  readonly #keys = new Map<
    string,
    { readonly values: Set<unknown>; readonly observers: HistoryOperation[] }
  >();

  constructor(model: SequentialSpec) {
    this.#model = model;
  }

  add(op: HistoryOperation): void {
    const value = this.#model.getObservedValue(op);
    if (value === undefined) return;
    let key = this.#keys.get(op.key);
    if (!key) {
      key = { values: new Set(), observers: [] };
      this.#keys.set(op.key, key);
    }
    const name = toOperationValueMapKey(value);
    if (key.values.has(name)) return;
    key.values.add(name);
    key.observers.push(op);
  }

  hasObserved(op: HistoryOperation): boolean {
    const written = this.#model.getWrittenValue(op);
    if (written === undefined) return true;
    const key = this.#keys.get(op.key);
    if (!key) return false;
    // Only a map's value can be composed of several written values.
    return (
      key.values.has(toOperationValueMapKey(written)) ||
      (this.#model.name === 'map' && key.observers.some((by) => this.#model.mayObserve(by, written)))
    );
  }
}

/**
 * Returns one ranked history per key. `hasAmbiguousTies` is true if `strict` over-constrains. `ops` must be
 * in invocation order.
 */
export function splitHistoryByKey(
  ops: readonly HistoryOperation[],
  ties: HistoryTieBreaking = 'strict',
): { histories: RankedHistory[]; hasAmbiguousTies: boolean } {
  const { endpoints, hasAmbiguousTies } = sortEndpoints(ops, ties);
  const groups = new Map<
    string,
    { ops: HistoryOperation[]; invokeRanks: Int32Array; returnRanks: Int32Array; endpointCount: number }
  >();
  const indexInKey = new Int32Array(ops.length);
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i]!;
    let group = groups.get(op.key);
    if (!group) {
      group = { ops: [], invokeRanks: EMPTY_RANKS, returnRanks: EMPTY_RANKS, endpointCount: 0 };
      groups.set(op.key, group);
    }
    indexInKey[i] = group.ops.push(op) - 1;
  }
  if (groups.size === 1) return { histories: [rankEndpoints(ops, endpoints)], hasAmbiguousTies };
  const histories = [...groups.values()];
  for (const history of histories) {
    history.invokeRanks = new Int32Array(history.ops.length);
    history.returnRanks = new Int32Array(history.ops.length).fill(UNKNOWN_OUTCOME_END_RANK);
  }
  for (const end of endpoints) {
    const i = end >> 1;
    const history = groups.get(ops[i]!.key)!;
    ((end & 1) === 0 ? history.invokeRanks : history.returnRanks)[indexInKey[i]!] = history.endpointCount++;
  }
  return { histories, hasAmbiguousTies };
}

const EMPTY_RANKS = new Int32Array(0);

/** Ranks all operations as one history, regardless of key. */
export const rankEndpointsAcrossKeys = (
  ops: readonly HistoryOperation[],
  ties: HistoryTieBreaking,
): RankedHistory => rankEndpoints(ops, sortEndpoints(ops, ties).endpoints);

function rankEndpoints(ops: readonly HistoryOperation[], ends: Int32Array): RankedHistory {
  const invokeRanks = new Int32Array(ops.length);
  const returnRanks = new Int32Array(ops.length).fill(UNKNOWN_OUTCOME_END_RANK);
  for (let at = 0; at < ends.length; at++) {
    const i = ends[at]! >> 1;
    if ((ends[at]! & 1) === 0) invokeRanks[i] = at;
    else returnRanks[i] = at;
  }
  return { ops, invokeRanks, returnRanks };
}

/** Sorts all endpoints. Operation i's invocation is encoded as 2i and its return as 2i + 1. */
function sortEndpoints(
  ops: readonly HistoryOperation[],
  ties: HistoryTieBreaking,
): { endpoints: Int32Array; hasAmbiguousTies: boolean } {
  const { returned, times } = sortByReturn(ops);
  const endpoints = new Int32Array(ops.length + returned.length);
  let size = 0;
  let tangled = false;
  let call = 0;
  for (let i = 0; i < returned.length; ) {
    const at = times[i]!;
    while (call < ops.length && ops[call]!.invoke < at) endpoints[size++] = 2 * call++;
    let last = i + 1;
    while (last < returned.length && times[last] === at) last++;
    const first = call;
    while (call < ops.length && ops[call]!.invoke === at) call++;
    const ended = returned.subarray(i, last);
    if (first === call || !hasBackToBackCalls(ops, first, call, ended)) {
      for (let c = first; c < call; c++) endpoints[size++] = 2 * c;
      for (; i < last; i++) endpoints[size++] = 2 * returned[i]! + 1;
    } else {
      const tie = orderSimultaneousEndpoints(ops, first, call, ended, ties);
      if (tie.hasAmbiguousTies) tangled = true;
      for (const end of tie.endpoints) endpoints[size++] = end;
      i = last;
    }
  }
  while (call < ops.length) endpoints[size++] = 2 * call++;
  return { endpoints, hasAmbiguousTies: tangled };
}

/** Sorts the completed operations by return time. */
function sortByReturn(ops: readonly HistoryOperation[]): { returned: Int32Array; times: Float64Array } {
  const returned = new Int32Array(ops.length);
  const times = new Float64Array(ops.length);
  let size = 0;
  // Insertion sort is fast here because the input is nearly sorted, unless some operations took much longer
  // than others.
  let shiftBudget = 32 * ops.length;
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i]!;
    if (op.outcome !== 'ok') continue;
    const time = op.return ?? Infinity;
    let at = size++;
    for (; at > 0 && times[at - 1]! > time && shiftBudget > 0; at--, shiftBudget--) {
      times[at] = times[at - 1]!;
      returned[at] = returned[at - 1]!;
    }
    times[at] = time;
    returned[at] = i;
  }
  if (shiftBudget > 0) return { returned: returned.subarray(0, size), times: times.subarray(0, size) };
  const all = returned.subarray(0, size);
  const end = (i: number) => ops[i]!.return ?? Infinity;
  all.sort((a, b) => (end(a) < end(b) ? -1 : end(a) > end(b) ? 1 : a - b));
  return { returned: all, times: Float64Array.from(all, end) };
}

/** Checks whether some process finishes one operation and starts its next at this instant. */
function hasBackToBackCalls(
  ops: readonly HistoryOperation[],
  from: number,
  to: number,
  returned: Int32Array,
): boolean {
  if ((to - from) * returned.length > 64) return true;
  for (let i = 0; i < returned.length; i++) {
    const { process } = ops[returned[i]!]!;
    for (let call = Math.max(from, returned[i]! + 1); call < to; call++)
      if (ops[call]!.process === process) return true;
  }
  return false;
}

/**
 * Orders the endpoints of one instant: the invocations `from` to `to` and the given returns. Invocations by
 * processes with no earlier endpoint at this instant come first, returns by processes with no later one come
 * last, and back-to-back operations go in between.
 */
function orderSimultaneousEndpoints(
  ops: readonly HistoryOperation[],
  from: number,
  to: number,
  returned: Int32Array,
  ties: HistoryTieBreaking,
): { endpoints: number[]; hasAmbiguousTies: boolean } {
  const first = new Map<string, number>();
  const last = new Map<string, number>();
  for (const i of returned) first.set(ops[i]!.process, Math.min(i, first.get(ops[i]!.process) ?? i));
  for (let i = from; i < to; i++) last.set(ops[i]!.process, i);
  const before: number[] = [];
  const between: number[] = [];
  const after: number[] = [];
  for (let i = from; i < to; i++)
    ((first.get(ops[i]!.process) ?? Infinity) < i ? between : before).push(2 * i);
  for (const i of returned) ((last.get(ops[i]!.process) ?? -1) > i ? between : after).push(2 * i + 1);
  const processes = new Map<string, number>();
  for (const end of between) {
    const { process } = ops[end >> 1]!;
    if (!processes.has(process)) processes.set(process, processes.size);
  }
  const rank = (end: number) => (ties === 'loose' ? end & 1 : processes.get(ops[end >> 1]!.process)!);
  between.sort((a, b) => rank(a) - rank(b) || a - b);
  return { endpoints: [...before, ...between, ...after], hasAmbiguousTies: processes.size > 1 };
}
