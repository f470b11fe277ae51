/** The sequential specifications that histories are checked against, and how their values are compared. */
import type { OperationValue } from '../trace.ts';
import { formatJsonValue, type HistoryOperation } from './operation.ts';

/**
 * The sequential specification of an object. Each key is a separate object. A history is linearizable if
 * every key is (Herlihy & Wing 1990, theorem 1), but the same is not true of sequential consistency.
 */
export interface SequentialSpec {
  readonly name: SequentialSpecName;
  readonly initial: OperationValue;
  readonly functions: readonly string[];
  /**
   * Returns the state after the operation, or undefined if the operation could not have had its recorded
   * result.
   */
  step(state: OperationValue, op: HistoryOperation): OperationValue | undefined;
  /**
   * Checks whether the operation leaves the state unchanged, so that it can be placed as soon as its result
   * matches.
   */
  isReadOnly(op: HistoryOperation): boolean;
  /**
   * Returns the value through which other operations may observe this one. Operations with the same value are
   * removed together when shrinking.
   */
  getWrittenValue(op: HistoryOperation): OperationValue | undefined;
  /** Returns the value that the operation's result proves was present, or undefined if there is none. */
  getObservedValue(op: HistoryOperation): OperationValue | undefined;
  /**
   * Checks whether the operation's result may depend on the written value. It is always true if the operation
   * observed exactly that value.
   */
  mayObserve(op: HistoryOperation, written: OperationValue): boolean;
  /** Returns an error message if the operation is malformed, and undefined otherwise. */
  validate(f: string, value: unknown): string | undefined;
}

export type SequentialSpecName = 'register' | 'cas-register' | 'multi-register' | 'queue' | 'map';
export const SEQUENTIAL_SPEC_NAMES: readonly SequentialSpecName[] = [
  'register',
  'cas-register',
  'multi-register',
  'queue',
  'map',
];

export function createSequentialSpec(name: SequentialSpecName, initial?: OperationValue): SequentialSpec {
  switch (name) {
    case 'register':
      return createRegisterModel('register', ['read', 'write'], initial);
    case 'cas-register':
      return createRegisterModel('cas-register', ['read', 'write', 'cas'], initial);
    case 'multi-register':
      return createMultiRegisterModel(initial);
    case 'queue':
      return createQueueModel(initial);
    case 'map':
      return createMapModel();
  }
}

function createRegisterModel(
  name: SequentialSpecName,
  functions: readonly string[],
  initial: OperationValue = 0,
): SequentialSpec {
  const getObservedValue = (op: HistoryOperation) =>
    op.f === 'read' ? op.value : op.f === 'cas' ? (op.value as readonly OperationValue[])[0] : undefined;
  return {
    name,
    initial,
    functions,
    step(state, op) {
      switch (op.f) {
        case 'read':
          return op.outcome === 'unknown' || isSameOperationValue(state, op.value) ? state : undefined;
        case 'cas': {
          const [expected, next] = op.value as readonly [OperationValue, OperationValue];
          if (isSameOperationValue(state, expected)) return next;
          return op.outcome === 'unknown' ? state : undefined;
        }
        default:
          return op.value;
      }
    },
    isReadOnly: (op) => op.f === 'read',
    getWrittenValue: (op) =>
      op.f === 'read' ? undefined : op.f === 'cas' ? (op.value as readonly OperationValue[])[1] : op.value,
    getObservedValue,
    mayObserve: (op, written) => op.f !== 'write' && isSameOperationValue(getObservedValue(op), written),
    validate(f, value) {
      if (f === 'cas' && !(Array.isArray(value) && value.length === 2))
        return 'cas takes [expected, new] as its value';
      return undefined;
    },
  };
}

type RegisterStep = readonly [f: 'read' | 'write', register: string | number, value: OperationValue];

/**
 * Registers that each operation reads and writes atomically. They all start at `initialValue`, and the state
 * holds the ones that have been written.
 */
function createMultiRegisterModel(initialValue: OperationValue = null): SequentialSpec {
  const getSteps = (op: HistoryOperation) => op.value as readonly RegisterStep[];
  const isStep = (step: unknown) =>
    Array.isArray(step) &&
    step.length === 3 &&
    (step[0] === 'read' || step[0] === 'write') &&
    typeof step[1] !== 'object';
  return {
    name: 'multi-register',
    initial: [],
    functions: ['txn'],
    step(state, op) {
      const registers = new Map(state as readonly [string, OperationValue][]);
      for (const [f, register, value] of getSteps(op)) {
        const name = String(register);
        const current = registers.has(name) ? registers.get(name) : initialValue;
        if (f === 'write') registers.set(name, value);
        else if (op.outcome === 'ok' && !isSameOperationValue(current, value)) return undefined;
      }
      return [...registers].sort(([a], [b]) => (a < b ? -1 : 1));
    },
    isReadOnly: (op) => getSteps(op).every(([f]) => f === 'read'),
    // No single value links a write to its readers, so shrinking removes only the operations that write nothing.
    getWrittenValue: () => undefined,
    getObservedValue: () => undefined,
    mayObserve: () => true,
    validate: (_, value) =>
      Array.isArray(value) && value.every(isStep)
        ? undefined
        : 'txn takes steps such as [["read","x",1],["write","y",2]] as its value',
  };
}

function createQueueModel(initial: OperationValue = []): SequentialSpec {
  const getObservedValue = (op: HistoryOperation) =>
    op.f === 'dequeue' && op.outcome === 'ok' && op.value !== null ? op.value : undefined;
  return {
    name: 'queue',
    initial,
    functions: ['enqueue', 'dequeue'],
    step(state, op) {
      const items = state as readonly OperationValue[];
      if (op.f === 'enqueue') return [...items, op.value];
      if (op.outcome === 'unknown') return items.slice(1);
      if (items.length === 0) return op.value === null ? items : undefined;
      return op.value !== null && isSameOperationValue(items[0], op.value) ? items.slice(1) : undefined;
    },
    // A dequeue that finds the queue empty is read-only, but one that removes an element is not.
    isReadOnly: (op) => op.f === 'dequeue' && op.outcome === 'ok' && op.value === null,
    getWrittenValue: (op) => (op.f === 'dequeue' && op.outcome === 'unknown' ? undefined : op.value),
    getObservedValue,
    mayObserve: (op, written) => op.outcome !== 'unknown' && isSameOperationValue(op.value, written),
    validate: (f, value) =>
      f === 'enqueue' && value === null
        ? 'enqueue cannot take null, because a dequeue returns null when the queue is empty'
        : undefined,
  };
}

function createMapModel(): SequentialSpec {
  return {
    name: 'map',
    initial: null,
    functions: ['get', 'put', 'append'],
    step(state, op) {
      switch (op.f) {
        case 'get':
          if (op.outcome === 'unknown' || isSameOperationValue(state, op.value)) return state;
          return isNullOrEmptyString(state) && isNullOrEmptyString(op.value) ? state : undefined;
        case 'append':
          if (isNullOrEmptyString(state))
            return op.value === '' ? null : typeof op.value === 'string' ? op.value : [op.value];
          if (typeof op.value === 'string' && typeof state === 'string') return state + op.value;
          return Array.isArray(state) ? [...state, op.value] : [state, op.value];
        default:
          return op.value === '' ? null : op.value;
      }
    },
    isReadOnly: (op) => op.f === 'get',
    getWrittenValue: (op) => (op.f === 'get' ? undefined : op.value),
    getObservedValue: (op) => (op.f === 'get' ? op.value : undefined),
    mayObserve(op, written) {
      if (op.f !== 'get') return false;
      const { value } = op;
      if (isNullOrEmptyString(written))
        return isNullOrEmptyString(value) || typeof value === 'string' || Array.isArray(value);
      if (typeof value === 'string') return typeof written === 'string' && value.includes(written);
      if (!Array.isArray(value)) return isSameOperationValue(value, written);
      // The value was either put, possibly with later appends after it, or appended.
      return (
        value.some((v) => isSameOperationValue(v, written)) ||
        (Array.isArray(written) && written.every((v, i) => isSameOperationValue(v, value[i])))
      );
    },
    validate: () => undefined,
  };
}

export const isSameOperationValue = (a: OperationValue | undefined, b: OperationValue | undefined): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && formatJsonValue(a) === formatJsonValue(b));

/** Returns a Map or Set key that is equal exactly when the values are equal. */
export const toOperationValueMapKey = (value: OperationValue): OperationValue => {
  if (typeof value === 'object' && value !== null) return `\n${formatJsonValue(value)}`;
  return typeof value === 'string' && value.startsWith('\n') ? `\n${value}` : value;
};

/** An empty key reads as either null or the empty string, and the two are equivalent. */
export const isNullOrEmptyString = (value: OperationValue): boolean => value === null || value === '';

/** Checks whether zero or more appends can turn one value into the other. */
export function canGrowByAppending(from: OperationValue, to: OperationValue): boolean {
  if (isNullOrEmptyString(from)) return true;
  if (typeof from === 'string' && typeof to === 'string') return to.startsWith(from);
  if (isSameOperationValue(from, to)) return true;
  if (!Array.isArray(to)) return false;
  return Array.isArray(from)
    ? from.every((v, i) => i < to.length && isSameOperationValue(v, to[i]))
    : isSameOperationValue(from, to[0]);
}
