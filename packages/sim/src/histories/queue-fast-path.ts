// biome-ignore-all lint/style/noNonNullAssertion: The sweeps index parallel arrays sized by element or rank count.
import type { OperationValue } from '../trace.ts';
import { type SequentialSpec, toOperationValueMapKey } from './models.ts';
import { type RankedHistory, UNKNOWN_OUTCOME_END_RANK } from './order.ts';
import type { LinearizabilityFastPathResult } from './register-fast-path.ts';

/**
 * Checks a queue history in linear time when each element is enqueued once. It is linearizable exactly when
 * none of these happens (Henzinger, Sezgin & Vafeiadis 2013, §4; Bouajjani, Emmi, Enea & Hamza 2015, §5):
 * - An element is dequeued before it is enqueued.
 * - An element is dequeued twice.
 * - Two elements are dequeued in the opposite order to their enqueues.
 * - A dequeue finds the queue empty although it certainly held some element throughout.
 *
 * A dequeue with an unknown outcome may take any unclaimed element at any time after its invocation, so by
 * each moment there must be as many such dequeues as elements that had to be gone. Returns undefined if
 * values repeat or the moment at which the queue was empty is ambiguous.
 */
export function checkUniqueElementQueue(
  history: RankedHistory,
  model: SequentialSpec,
): LinearizabilityFastPathResult | undefined {
  if (model.name !== 'queue') return undefined;
  const elements = indexElements(history, model.initial as readonly OperationValue[]);
  if (!elements) return undefined;
  if (elements.conflictingOps) return { holds: false, ops: elements.conflictingOps };
  return findFifoViolation(elements) ?? checkEmptyAndUnknownDequeues(elements);
}

/**
 * Moments are endpoint ranks, shifted so that the initial elements are enqueued before any operation starts.
 */
interface QueueElementHistory {
  conflictingOps?: readonly number[];
  readonly rankCount: number;
  /** For each element, the operation that enqueued it, or -1. `dequeueOps` is the same for dequeues. */
  readonly enqueueOps: number[];
  readonly dequeueOps: number[];
  /**
   * For each element, the invocation and return ranks of its enqueue and dequeue. A missing or open endpoint
   * is UNKNOWN_OUTCOME_END_RANK.
   */
  readonly enqueueInvokeRanks: number[];
  readonly enqueueReturnRanks: number[];
  readonly dequeueInvokeRanks: number[];
  readonly dequeueReturnRanks: number[];
  /**
   * The dequeues that found the queue empty. `unknownDequeueRanks` holds the invocation ranks of those with an unknown
   * outcome.
   */
  readonly emptyDequeues: { readonly op: number; readonly invokeRank: number; readonly returnRank: number }[];
  readonly unknownDequeueRanks: number[];
}

function indexElements(
  { ops, invokeRanks, returnRanks }: RankedHistory,
  initial: readonly OperationValue[],
): QueueElementHistory | undefined {
  const ids = new Map<unknown, number>();
  const shift = initial.length;
  const elements: QueueElementHistory = {
    rankCount: 2 * ops.length + shift,
    enqueueOps: [],
    dequeueOps: [],
    enqueueInvokeRanks: [],
    enqueueReturnRanks: [],
    dequeueInvokeRanks: [],
    dequeueReturnRanks: [],
    emptyDequeues: [],
    unknownDequeueRanks: [],
  };
  const add = (value: OperationValue, op: number, call: number, returnRanks: number) => {
    const name = toOperationValueMapKey(value);
    if (ids.has(name)) return false;
    ids.set(name, elements.enqueueOps.length);
    elements.enqueueOps.push(op);
    elements.enqueueInvokeRanks.push(call);
    elements.enqueueReturnRanks.push(returnRanks);
    elements.dequeueOps.push(-1);
    elements.dequeueInvokeRanks.push(UNKNOWN_OUTCOME_END_RANK);
    elements.dequeueReturnRanks.push(UNKNOWN_OUTCOME_END_RANK);
    return true;
  };
  const shiftRank = (at: number) => (at === UNKNOWN_OUTCOME_END_RANK ? UNKNOWN_OUTCOME_END_RANK : at + shift);
  for (const [i, value] of initial.entries()) if (!add(value, -1, i, i)) return undefined;
  for (let i = 0; i < ops.length; i++)
    if (
      ops[i]!.f === 'enqueue' &&
      !add(ops[i]!.value, i, invokeRanks[i]! + shift, shiftRank(returnRanks[i]!))
    )
      return undefined;
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i]!;
    if (op.f !== 'dequeue') continue;
    if (op.outcome !== 'ok') elements.unknownDequeueRanks.push(invokeRanks[i]! + shift);
    else if (op.value === null)
      elements.emptyDequeues.push({
        op: i,
        invokeRank: invokeRanks[i]! + shift,
        returnRank: shiftRank(returnRanks[i]!),
      });
    else {
      const element = ids.get(toOperationValueMapKey(op.value));
      if (element === undefined) elements.conflictingOps ??= [i];
      else if (elements.dequeueOps[element]! >= 0)
        elements.conflictingOps ??= [elements.enqueueOps[element]!, elements.dequeueOps[element]!, i];
      else {
        elements.dequeueOps[element] = i;
        elements.dequeueInvokeRanks[element] = invokeRanks[i]! + shift;
        elements.dequeueReturnRanks[element] = shiftRank(returnRanks[i]!);
        if (shiftRank(returnRanks[i]!) < elements.enqueueInvokeRanks[element]!)
          elements.conflictingOps ??= [elements.enqueueOps[element]!, i];
      }
    }
  }
  return elements;
}

/**
 * Finds two elements that were dequeued out of order. Elements that an unknown dequeue may have taken are
 * checked separately.
 */
function findFifoViolation(elements: QueueElementHistory): LinearizabilityFastPathResult | undefined {
  const {
    enqueueOps,
    dequeueOps,
    enqueueInvokeRanks,
    enqueueReturnRanks,
    dequeueInvokeRanks,
    dequeueReturnRanks,
    unknownDequeueRanks,
  } = elements;
  /** For each moment, the latest dequeue invocation among the elements enqueued before it. */
  const latest = new Int32Array(elements.rankCount + 1).fill(-1);
  const latestElement = new Int32Array(elements.rankCount + 1).fill(-1);
  for (let x = 0; x < enqueueOps.length; x++) {
    if (
      enqueueReturnRanks[x] === UNKNOWN_OUTCOME_END_RANK ||
      (dequeueOps[x]! < 0 && unknownDequeueRanks.length > 0)
    )
      continue;
    latest[enqueueReturnRanks[x]! + 1] = dequeueInvokeRanks[x]!;
    latestElement[enqueueReturnRanks[x]! + 1] = x;
  }
  for (let at = 1; at < latest.length; at++)
    if (latest[at - 1]! > latest[at]!) {
      latest[at] = latest[at - 1]!;
      latestElement[at] = latestElement[at - 1]!;
    }
  for (let y = 0; y < enqueueOps.length; y++) {
    const x = latestElement[enqueueInvokeRanks[y]!]!;
    if (dequeueOps[y]! < 0 || latest[enqueueInvokeRanks[y]!]! <= dequeueReturnRanks[y]!) continue;
    return {
      holds: false,
      ops: [enqueueOps[x]!, dequeueOps[x]!, enqueueOps[y]!, dequeueOps[y]!].filter((op) => op >= 0),
    };
  }
  return undefined;
}

/**
 * Checks that the queue could have been empty during each empty dequeue, and that an unknown dequeue exists
 * for each element that had to be removed.
 */
function checkEmptyAndUnknownDequeues(
  elements: QueueElementHistory,
): LinearizabilityFastPathResult | undefined {
  const {
    enqueueOps,
    dequeueOps,
    enqueueInvokeRanks,
    enqueueReturnRanks,
    dequeueInvokeRanks,
    dequeueReturnRanks,
    emptyDequeues,
    unknownDequeueRanks,
    rankCount,
  } = elements;
  const hasUnknownDequeues = unknownDequeueRanks.length > 0;
  /** The number of elements that are certainly in the queue between each moment and the next. */
  const occupancy = new Int32Array(rankCount + 1);
  /** The unclaimed elements enqueued by each moment, minus the unknown dequeues invoked by then. */
  const surplus = new Int32Array(rankCount + 1);
  for (let x = 0; x < enqueueOps.length; x++) {
    if (enqueueReturnRanks[x] === UNKNOWN_OUTCOME_END_RANK) continue;
    if (hasUnknownDequeues && dequeueOps[x]! < 0) surplus[enqueueReturnRanks[x]!]! += 1;
    else if (enqueueReturnRanks[x]! < dequeueInvokeRanks[x]!) {
      occupancy[enqueueReturnRanks[x]!]! += 1;
      if (dequeueInvokeRanks[x] !== UNKNOWN_OUTCOME_END_RANK) occupancy[dequeueInvokeRanks[x]!]! -= 1;
    }
  }
  for (const call of unknownDequeueRanks) surplus[call]! -= 1;
  for (let at = 1; at <= rankCount; at++) {
    occupancy[at]! += occupancy[at - 1]!;
    surplus[at]! += surplus[at - 1]!;
  }
  /** For each moment, the first moment from then on at which the queue may have been empty. */
  const nextEmpty = new Int32Array(rankCount + 2).fill(UNKNOWN_OUTCOME_END_RANK);
  for (let at = rankCount; at >= 0; at--)
    nextEmpty[at] = occupancy[at] === 0 && surplus[at]! <= 0 ? at : nextEmpty[at + 1]!;
  for (const { op, invokeRank, returnRank } of emptyDequeues)
    if (nextEmpty[invokeRank]! >= returnRank)
      return { holds: false, ops: [op, ...findCoveringOperations(elements, invokeRank, returnRank)] };
  if (!hasUnknownDequeues) return { holds: true };
  /** For each moment, the earliest deadline for removing the elements enqueued before it. */
  const deadlines = new Int32Array(rankCount + 2).fill(UNKNOWN_OUTCOME_END_RANK);
  for (let y = 0; y < enqueueOps.length; y++)
    if (dequeueReturnRanks[y]! < deadlines[enqueueInvokeRanks[y]!]!)
      deadlines[enqueueInvokeRanks[y]!] = dequeueReturnRanks[y]!;
  const missesDeadline = () => {
    for (let at = rankCount; at >= 0; at--) deadlines[at] = Math.min(deadlines[at]!, deadlines[at + 1]!);
    const balance = new Int32Array(rankCount + 1);
    for (let x = 0; x < enqueueOps.length; x++)
      if (
        dequeueOps[x]! < 0 &&
        enqueueReturnRanks[x] !== UNKNOWN_OUTCOME_END_RANK &&
        deadlines[enqueueReturnRanks[x]!] !== UNKNOWN_OUTCOME_END_RANK
      )
        balance[deadlines[enqueueReturnRanks[x]!]!]! += 1;
    for (const call of unknownDequeueRanks) balance[call]! -= 1;
    let sum = 0;
    return balance.some((change) => {
      sum += change;
      return sum > 0;
    });
  };
  if (missesDeadline()) return { holds: false, ops: [] };
  if (emptyDequeues.length === 0) return { holds: true };
  for (const { invokeRank } of emptyDequeues) {
    const at = nextEmpty[invokeRank]!;
    deadlines[at] = Math.min(deadlines[at]!, at);
  }
  return missesDeadline() ? undefined : { holds: true };
}

/**
 * Returns the operations on a set of elements that together keep the queue nonempty throughout the interval.
 */
function findCoveringOperations(
  {
    enqueueOps,
    dequeueOps,
    enqueueReturnRanks,
    dequeueInvokeRanks,
    unknownDequeueRanks,
  }: QueueElementHistory,
  from: number,
  to: number,
): number[] {
  const ops: number[] = [];
  if (unknownDequeueRanks.length > 0) return ops;
  const ordered = enqueueOps
    .map((_, x) => x)
    .filter((x) => enqueueReturnRanks[x]! < to && dequeueInvokeRanks[x]! > from);
  ordered.sort((a, b) => enqueueReturnRanks[a]! - enqueueReturnRanks[b]!);
  let best = -1;
  let at = from;
  for (const x of ordered) {
    if (enqueueReturnRanks[x]! > at && best >= 0) {
      ops.push(enqueueOps[best]!, dequeueOps[best]!);
      at = dequeueInvokeRanks[best]!;
      best = -1;
      if (at > to) break;
    }
    if (best < 0 || dequeueInvokeRanks[x]! > dequeueInvokeRanks[best]!) best = x;
  }
  if (best >= 0) ops.push(enqueueOps[best]!, dequeueOps[best]!);
  return ops.filter((op) => op >= 0);
}
