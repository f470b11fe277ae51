// biome-ignore-all lint/style/noNonNullAssertion: Each search step indexes arrays sized by operation or value count.
import type { OperationValue } from '../trace.ts';
import {
  buildReadOperationMask,
  buildUnknownOutcomeMask,
  type HistorySearchModel,
  ModelTransitionCache,
  NEVER_READ_VALUE_STATE,
} from './machine.ts';
import {
  canGrowByAppending,
  isNullOrEmptyString,
  type SequentialSpec,
  toOperationValueMapKey,
} from './models.ts';
import type { HistoryOperation } from './operation.ts';

/**
 * The search machine for a map key written by puts and appends. It prunes by the values that were read. A
 * value that is not a prefix of any pending read is forgotten. If a pending read has no pending put as a
 * prefix, the current value may only grow toward that read.
 */
export class AppendSearchModel implements HistorySearchModel {
  readonly initialState = 1;
  readonly readOnlyFlags: Uint8Array;
  readonly #states: ModelTransitionCache;
  /**
   * For each operation, the id of the value that it reads, or -1. `#prefixOf` lists the read values that a
   * put is a prefix of.
   */
  readonly #readValueId: Int32Array;
  readonly #prefixOf: readonly (readonly number[])[];
  readonly #isUnknown: Uint8Array;
  readonly #readValues: OperationValue[] = [];
  /**
   * For each value read, the number of its reads that are not yet placed. `#pendingPuts` counts the unplaced
   * puts that are a prefix of it.
   */
  readonly #pendingReads: number[] = [];
  readonly #pendingPuts: number[] = [];
  /** The number of values still to be read that no pending put is a prefix of. */
  #constrainedCount = 0;
  /** For each state, the read values that appends can still produce from it. */
  readonly #reachable: number[][] = [];

  constructor(ops: readonly HistoryOperation[], model: SequentialSpec) {
    this.readOnlyFlags = buildReadOperationMask(ops, model);
    this.#states = new ModelTransitionCache(ops, model);
    const ids = new Map<unknown, number>();
    this.#readValueId = Int32Array.from(ops, (op) => {
      if (op.f !== 'get') return -1;
      const name = isNullOrEmptyString(op.value) ? null : toOperationValueMapKey(op.value);
      let id = ids.get(name);
      if (id === undefined) {
        id = this.#readValues.push(op.value) - 1;
        ids.set(name, id);
        this.#pendingReads.push(0);
        this.#pendingPuts.push(0);
      }
      return id;
    });
    this.#prefixOf = ops.map((op) =>
      op.f === 'put'
        ? [...this.#readValues.keys()].filter((id) => canGrowByAppending(op.value, this.#readValues[id]!))
        : [],
    );
    this.#isUnknown = buildUnknownOutcomeMask(ops);
    for (let i = 0; i < ops.length; i++) this.onPlace(i, -1);
  }

  /** States are numbered from 1 because 0 stands for a forgotten value. */
  step(state: number, index: number): number {
    const read = this.#readValueId[index]!;
    if (state === NEVER_READ_VALUE_STATE && this.#prefixOf[index]!.length === 0) return read < 0 ? state : -1;
    const next = this.#states.step(Math.max(0, state - 1), index);
    if (read >= 0) return next < 0 || state === NEVER_READ_VALUE_STATE ? -1 : state;
    let reachable = this.#reachable[next];
    if (!reachable) {
      const value = this.#states.values[next]!;
      reachable = [...this.#readValues.keys()].filter((id) =>
        canGrowByAppending(value, this.#readValues[id]!),
      );
      this.#reachable[next] = reachable;
    }
    let isNeeded = false;
    let constrainedCount = 0;
    for (const id of reachable) {
      if (this.#pendingReads[id] === 0) continue;
      isNeeded = true;
      if (this.#pendingPuts[id] === 0) constrainedCount++;
    }
    if (constrainedCount < this.#constrainedCount) return -1;
    if (isNeeded) return next + 1;
    return this.#isUnknown[index] === 1 ? state : NEVER_READ_VALUE_STATE;
  }

  onPlace(index: number, direction: 1 | -1): void {
    const read = this.#readValueId[index]!;
    if (read >= 0) this.#updateCounts(read, -direction, 0);
    for (const id of this.#prefixOf[index]!) this.#updateCounts(id, 0, -direction);
  }

  #updateCounts(id: number, reads: number, puts: number): void {
    if (this.#pendingReads[id]! > 0 && this.#pendingPuts[id] === 0) this.#constrainedCount--;
    this.#pendingReads[id]! += reads;
    this.#pendingPuts[id]! += puts;
    if (this.#pendingReads[id]! > 0 && this.#pendingPuts[id] === 0) this.#constrainedCount++;
  }
}
