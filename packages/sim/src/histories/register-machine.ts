// biome-ignore-all lint/style/noNonNullAssertion: Each search step indexes arrays sized by operation or value count.
import type { OperationValue } from '../trace.ts';
import {
  buildReadOperationMask,
  buildUnknownOutcomeMask,
  type HistorySearchModel,
  NEVER_READ_VALUE_STATE,
} from './machine.ts';
import { isNullOrEmptyString, type SequentialSpec, toOperationValueMapKey } from './models.ts';
import type { HistoryOperation } from './operation.ts';

const REGISTER_FUNCTIONS = new Set(['read', 'write', 'cas', 'get', 'put']);

/** Checks whether the operation reads or replaces a whole value. */
export const isRegisterOperation = ({ f }: HistoryOperation): boolean => REGISTER_FUNCTIONS.has(f);

/** A register's values, numbered from 1. All numbers are less than `valueCount`. */
export interface RegisterValues {
  readonly initialValue: number;
  /** For each operation, the value that it must find, or -1. */
  readonly expectedValues: Int32Array;
  /** For each operation, the value that it leaves, or -1. */
  readonly writtenValues: Int32Array;
  readonly valueCount: number;
}

export function encodeRegisterValues(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
): RegisterValues {
  const ids = new Map<unknown, number>();
  const intern = (value: OperationValue | undefined) => {
    if (value === undefined) return -1;
    const name = model.name === 'map' && isNullOrEmptyString(value) ? null : toOperationValueMapKey(value);
    let valueId = ids.get(name);
    if (valueId === undefined) {
      valueId = ids.size + 1;
      ids.set(name, valueId);
    }
    return valueId;
  };
  const initialValue = intern(model.initial);
  const expectedValues = new Int32Array(ops.length);
  const writtenValues = new Int32Array(ops.length);
  ops.forEach((op, i) => {
    expectedValues[i] = intern(model.getObservedValue(op));
    writtenValues[i] = intern(model.getWrittenValue(op));
  });
  return { initialValue, expectedValues, writtenValues, valueCount: ids.size + 1 };
}

/**
 * The search machine for reads, writes, and compare-and-sets. It never overwrites a value that must still be
 * read and will not be written again, because no such order can be completed.
 */
export class RegisterSearchModel implements HistorySearchModel {
  readonly initialState: number;
  readonly readOnlyFlags: Uint8Array;
  readonly #expectedValue: Int32Array;
  readonly #writtenValue: Int32Array;
  readonly #isUnknown: Uint8Array;
  /** For each value, these count the unplaced operations that must read it, may read it, and write it. */
  readonly #requiredReads: Int32Array;
  readonly #possibleReads: Int32Array;
  readonly #pendingWrites: Int32Array;

  constructor(ops: readonly HistoryOperation[], model: SequentialSpec) {
    this.readOnlyFlags = buildReadOperationMask(ops, model);
    const { initialValue, expectedValues, writtenValues, valueCount } = encodeRegisterValues(ops, model);
    this.initialState = initialValue;
    this.#expectedValue = expectedValues;
    this.#writtenValue = writtenValues;
    this.#isUnknown = buildUnknownOutcomeMask(ops);
    this.#requiredReads = new Int32Array(valueCount);
    this.#possibleReads = new Int32Array(valueCount);
    this.#pendingWrites = new Int32Array(valueCount);
    for (let i = 0; i < ops.length; i++) this.onPlace(i, -1);
  }

  step(state: number, index: number): number {
    const expected = this.#expectedValue[index]!;
    const written = this.#writtenValue[index]!;
    if (written < 0) return expected === state ? state : -1;
    const isUnknown = this.#isUnknown[index] === 1;
    if (expected >= 0 && expected !== state) return isUnknown ? state : -1;
    // A write with an unknown outcome can be skipped if nothing reads its value.
    if (written === state || (isUnknown && this.#possibleReads[written] === 0)) return state;
    const others = this.#requiredReads[state]! - (expected >= 0 && !isUnknown ? 1 : 0);
    if (others > 0 && this.#pendingWrites[state] === 0) return -1;
    return this.#possibleReads[written] === 0 ? NEVER_READ_VALUE_STATE : written;
  }

  onPlace(index: number, direction: 1 | -1): void {
    const expected = this.#expectedValue[index]!;
    const written = this.#writtenValue[index]!;
    if (expected >= 0) {
      if (this.#isUnknown[index] === 0) this.#requiredReads[expected]! -= direction;
      this.#possibleReads[expected]! -= direction;
    }
    if (written >= 0) this.#pendingWrites[written]! -= direction;
  }
}
