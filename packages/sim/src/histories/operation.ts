import type { OperationOutcome, OperationValue } from '../trace.ts';

/** One operation as observed by the process that invoked it. */
export interface HistoryOperation {
  /** The operation's number in the trace, or its line number in a file. */
  readonly op: number;
  readonly process: string;
  /** The function called: read, write, cas, enqueue, dequeue, get, put, or append. */
  readonly f: string;
  readonly key: string;
  /** The value written or read. For cas, it is `[expected, new]`. */
  readonly value: OperationValue;
  readonly outcome: OperationOutcome;
  /** The invocation time, in µs or in the unit that the file uses. */
  readonly invoke: number;
  /**
   * The return time, or null if it never returned. An operation with an unknown outcome stays open regardless
   * of this time.
   */
  readonly return: number | null;
}

export interface ConsistencyResult {
  /** Whether the history satisfies the consistency model. It is undefined if the search hit its limit. */
  readonly holds: boolean | undefined;
  /**
   * On a violation, a counterexample. It is computed on first access within a fixed amount of work, so the
   * same history always gives the same one.
   */
  readonly counterexample?: Counterexample;
  /**
   * On a violation of linearizability or sequential consistency, shrinks the history until the counterexample
   * is minimal or the time is up. Use it instead of `counterexample` when a person is waiting.
   */
  readonly findCounterexample?: (isOutOfTime: TimeBudget) => Counterexample;
  /** The reason that the check was abandoned. */
  readonly gaveUp?: string;
}

/** Returns true once the time is up. The caller supplies it, because the checkers never read a clock. */
export type TimeBudget = () => boolean;

/** The everyday names of the anomalies that the checkers recognize. */
export type AnomalyName =
  | 'stale read'
  | 'lost write'
  | 'lost update'
  | 'dirty read'
  | 'dirty write'
  | 'non-repeatable read'
  | 'phantom read'
  | 'read skew'
  | 'write skew'
  | 'read-only transaction anomaly'
  | 'long fork'
  | 'causal reverse'
  | 'circular information flow';

/** A set of operations that violates the model on its own. */
export interface Counterexample {
  readonly ops: readonly number[];
  readonly keys: readonly string[];
  /** A one-sentence explanation. */
  readonly detail: string;
  /** It is present only if the operations have exactly this pattern. */
  readonly anomaly?: AnomalyName;
  /**
   * True if no operation can be removed, and false if the budget ran out first. Checkers that don't shrink
   * their counterexamples omit it.
   */
  readonly isMinimal?: boolean;
}

/** The functions whose value comes from the return event. All others take their value from the invocation. */
export const READ_OPERATION_NAMES = new Set(['read', 'get', 'dequeue']);

/** Registers and key-value stores have different names for their reads and writes. */
export const isRead = (op: HistoryOperation): boolean => op.f === 'read' || op.f === 'get';
export const isWrite = (op: HistoryOperation): boolean => op.f === 'write' || op.f === 'put';

/** Formats an operation, such as `c1 get x → 3`. */
export function formatHistoryOperation(op: HistoryOperation): string {
  const call = op.key === '' ? op.f : `${op.f} ${op.key}`;
  const value = op.value === null && !READ_OPERATION_NAMES.has(op.f) ? '' : formatJsonValue(op.value);
  const valueText = READ_OPERATION_NAMES.has(op.f)
    ? ` → ${op.value === null ? 'nil' : value}`
    : value === ''
      ? ''
      : `${op.key !== '' && isWrite(op) ? '=' : ' '}${value}`;
  return `${op.process} ${call}${valueText}${op.outcome === 'unknown' ? ' (outcome unknown)' : ''}`;
}

/** Returns a noun phrase for use in a sentence, such as `c1’s write of x=2`. */
export function describeHistoryOperation(op: HistoryOperation): string {
  const kind = op.f === 'get' || op.f === 'read' ? 'read' : op.f === 'put' || op.f === 'write' ? 'write' : '';
  if (kind === '') return `“${formatHistoryOperation(op)}”`;
  const value = op.value === null ? 'nil' : formatJsonValue(op.value);
  const outcome = op.outcome === 'unknown' ? ' (outcome unknown)' : '';
  return `${op.process}’s ${kind} of ${op.key === '' ? '' : `${op.key}=`}${value}${outcome}`;
}

/**
 * Formats a value as JSON. Integers too large for a double are stored as bigint and keep all their digits.
 */
export const formatJsonValue = (value: OperationValue): string =>
  typeof value !== 'object'
    ? typeof value === 'string'
      ? JSON.stringify(value)
      : String(value)
    : value === null
      ? 'null'
      : Array.isArray(value)
        ? `[${value.map(formatJsonValue).join()}]`
        : `{${Object.entries(value).map(([name, v]) => `${JSON.stringify(name)}:${formatJsonValue(v)}`)}}`;
