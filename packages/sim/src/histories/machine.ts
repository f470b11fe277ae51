import { getElementOrThrow } from '@quorum/util';
import type { OperationValue } from '../trace.ts';
import { type SequentialSpec, toOperationValueMapKey } from './models.ts';
import type { HistoryOperation } from './operation.ts';

/** An object model whose states are small integers, for a search that places operations and backtracks. */
export interface HistorySearchModel {
  readonly initialState: number;
  /** Holds 1 for each read-only operation, which can be placed as soon as its result matches. */
  readonly readOnlyFlags: Uint8Array;
  /**
   * Returns the state after the operation with this index, or -1 if the operation is illegal or leads to a
   * dead end.
   */
  step(state: number, index: number): number;
  /** Notifies the machine that an operation was placed (1) or undone (-1). */
  onPlace(index: number, direction: 1 | -1): void;
}

export const buildOperationMask = (
  ops: readonly HistoryOperation[],
  predicate: (op: HistoryOperation) => boolean,
): Uint8Array => {
  const flags = new Uint8Array(ops.length);
  // biome-ignore lint/style/noNonNullAssertion: An indexed loop avoids an iterator over very long histories.
  for (let i = 0; i < ops.length; i++) if (predicate(ops[i]!)) flags[i] = 1;
  return flags;
};
export const buildReadOperationMask = (ops: readonly HistoryOperation[], model: SequentialSpec) =>
  buildOperationMask(ops, (op) => model.isReadOnly(op));

export const buildUnknownOutcomeMask = (ops: readonly HistoryOperation[]) =>
  buildOperationMask(ops, (op) => op.outcome !== 'ok');

/** The single state that stands for every value that no remaining operation will read. */
export const NEVER_READ_VALUE_STATE = 0;

/** Numbers the distinct states of a model and memoizes the transitions between them. */
export class ModelTransitionCache {
  readonly values: OperationValue[] = [];
  readonly #ops: readonly HistoryOperation[];
  readonly #model: SequentialSpec;
  readonly #ids = new Map<unknown, number>();
  readonly #next = new Map<number, number>();

  constructor(ops: readonly HistoryOperation[], model: SequentialSpec) {
    this.#ops = ops;
    this.#model = model;
    this.#intern(model.initial);
  }

  #intern(value: OperationValue): number {
    const name = toOperationValueMapKey(value);
    let id = this.#ids.get(name);
    if (id === undefined) {
      id = this.values.length;
      this.values.push(value);
      this.#ids.set(name, id);
    }
    return id;
  }

  step(state: number, index: number): number {
    const cacheKey = state * this.#ops.length + index;
    let next = this.#next.get(cacheKey);
    if (next === undefined) {
      const value = this.#model.step(
        getElementOrThrow(this.values, state),
        getElementOrThrow(this.#ops, index),
      );
      next = value === undefined ? -1 : this.#intern(value);
      this.#next.set(cacheKey, next);
    }
    return next;
  }
}
