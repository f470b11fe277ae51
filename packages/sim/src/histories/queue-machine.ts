// biome-ignore-all lint/style/noNonNullAssertion: Each search step indexes arrays sized by operation or element count.
import type { OperationValue } from '../trace.ts';
import {
  buildOperationMask,
  buildReadOperationMask,
  type HistorySearchModel,
  ModelTransitionCache,
} from './machine.ts';
import { type SequentialSpec, toOperationValueMapKey } from './models.ts';
import type { HistoryOperation } from './operation.ts';
import { type RankedHistory, UNKNOWN_OUTCOME_END_RANK } from './order.ts';

/**
 * The search machine for a queue. It prunes states in which an element that nobody dequeues blocks a later
 * dequeue or an empty result, and states whose elements cannot be dequeued in time.
 */
export class QueueSearchModel implements HistorySearchModel {
  readonly initialState = 0;
  readonly readOnlyFlags: Uint8Array;
  readonly #states: ModelTransitionCache;
  readonly #ids = new Map<unknown, number>();
  /** For each operation, the element that it is known to dequeue, or -1. */
  readonly #dequeuedElement: Int32Array;
  readonly #isUnknownDequeue: Uint8Array;
  /** For each element, the number of its dequeues that are not yet placed. */
  readonly #pendingDequeues: number[] = [];
  readonly #pendingEnqueues: number[] = [];
  /**
   * For each element, the earliest time that it can be removed. `#removalDeadline` is when all its known
   * dequeues must have finished.
   */
  readonly #earliestRemoval: number[] = [];
  readonly #removalDeadline: number[] = [];
  readonly #enqueuedElement: Int32Array;
  /**
   * These count the unplaced dequeues that returned an element, found the queue empty, or have an unknown
   * outcome.
   */
  #knownDequeues = 0;
  #emptyDequeues = 0;
  #unknownDequeues = 0;
  /** The earliest invocation of a dequeue with an unknown outcome. */
  readonly #firstUnknownDequeue: number;
  readonly #elementsByState: number[][] = [];

  constructor(ops: readonly HistoryOperation[], model: SequentialSpec, times?: RankedHistory) {
    this.readOnlyFlags = buildReadOperationMask(ops, model);
    this.#states = new ModelTransitionCache(ops, model);
    this.#isUnknownDequeue = buildOperationMask(ops, (op) => op.f === 'dequeue' && op.outcome !== 'ok');
    this.#dequeuedElement = new Int32Array(ops.length).fill(-1);
    this.#enqueuedElement = new Int32Array(ops.length).fill(-1);
    const unknown = ops.findIndex((_, i) => this.#isUnknownDequeue[i] === 1);
    this.#firstUnknownDequeue =
      times && unknown >= 0 ? times.invokeRanks[unknown]! : UNKNOWN_OUTCOME_END_RANK;
    for (let i = 0; i < ops.length; i++) {
      const observed = model.getObservedValue(ops[i]!);
      if (ops[i]!.f === 'enqueue') this.#enqueuedElement[i] = this.#intern(ops[i]!.value);
      if (observed !== undefined) {
        const element = this.#intern(observed);
        this.#dequeuedElement[i] = element;
        this.#earliestRemoval[element] = Math.min(
          this.#earliestRemoval[element]!,
          times ? times.invokeRanks[i]! : 0,
        );
        this.#removalDeadline[element] = Math.max(
          this.#removalDeadline[element]!,
          times ? times.returnRanks[i]! : UNKNOWN_OUTCOME_END_RANK,
        );
      }
      this.onPlace(i, -1);
    }
  }

  #intern(value: OperationValue): number {
    const name = toOperationValueMapKey(value);
    let id = this.#ids.get(name);
    if (id === undefined) {
      id = this.#ids.size;
      this.#ids.set(name, id);
      this.#pendingDequeues.push(0);
      this.#pendingEnqueues.push(0);
      this.#earliestRemoval.push(this.#firstUnknownDequeue);
      this.#removalDeadline.push(-1);
    }
    return id;
  }

  step(state: number, index: number): number {
    const next = this.#states.step(state, index);
    return next < 0 || next === state || this.#canDrain(next, index) ? next : -1;
  }

  /** Checks whether every element still to be dequeued can reach the front after this operation. */
  #canDrain(state: number, index: number): boolean {
    this.#elementsByState[state] ??= (this.#states.values[state] as readonly OperationValue[]).map((value) =>
      this.#intern(value),
    );
    const waiting = this.#elementsByState[state]!;
    this.onPlace(index, 1);
    let unknown = this.#unknownDequeues;
    const taken: number[] = [];
    let earliestRemoval = -1;
    let isTooLate = false;
    const isBlocked = waiting.some((element) => {
      if (
        earliestRemoval > this.#removalDeadline[element]! &&
        this.#pendingDequeues[element]! > this.#pendingEnqueues[element]!
      )
        isTooLate = true;
      earliestRemoval = Math.max(earliestRemoval, this.#earliestRemoval[element]!);
      if (this.#pendingDequeues[element] === 0) return unknown-- <= 0;
      this.#pendingDequeues[element]!--;
      taken.push(element);
      return false;
    });
    const canDrain =
      !isTooLate && (!isBlocked || (taken.length === this.#knownDequeues && this.#emptyDequeues === 0));
    for (const element of taken) this.#pendingDequeues[element]!++;
    this.onPlace(index, -1);
    return canDrain;
  }

  onPlace(index: number, direction: 1 | -1): void {
    const takes = this.#dequeuedElement[index]!;
    if (this.#enqueuedElement[index]! >= 0)
      this.#pendingEnqueues[this.#enqueuedElement[index]!]! -= direction;
    else if (takes >= 0) {
      this.#pendingDequeues[takes]! -= direction;
      this.#knownDequeues -= direction;
    } else if (this.#isUnknownDequeue[index] === 1) this.#unknownDequeues -= direction;
    else if (this.readOnlyFlags[index] === 1) this.#emptyDequeues -= direction;
  }
}
