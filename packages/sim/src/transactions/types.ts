import type { AnomalyName } from '../histories/operation.ts';
import type { OperationOutcome } from '../trace.ts';
import type { AnomalyType, IsolationLevel } from './levels.ts';

export const TRANSACTION_MODELS = ['list-append', 'rw-register'] as const;
export type TransactionModel = (typeof TRANSACTION_MODELS)[number];

export type TransactionValue = string | number | bigint | boolean | null;

/** One step of a transaction. `write` belongs to `rw-register`, and `append` to `list-append`. */
export interface MicroOperation {
  readonly f: 'read' | 'write' | 'append';
  readonly key: string;
  /** The value written, appended or read. A read of a list returns the whole list, and null means empty. */
  readonly value: TransactionValue | readonly TransactionValue[];
  /**
   * Identifies a register's version in place of its value, for histories in which values repeat. Give a write
   * and its reads the same one, and omit it from reads of the initial value.
   */
  readonly version?: string | number;
}

export interface Transaction {
  /** A unique number, such as the line number in a file. */
  readonly id: number;
  /** What explanations call the transaction. The default is `T` followed by the id. */
  readonly name?: string;
  readonly process: string;
  /** `fail` means that it certainly aborted. Reads are ignored unless the outcome is `ok`. */
  readonly outcome: OperationOutcome;
  /** The invocation time, in any unit. */
  readonly invoke: number;
  /** The return time, or null if it never returned. It is ignored unless the outcome is `ok`. */
  readonly return: number | null;
  readonly ops: readonly MicroOperation[];
}

export interface TransactionCheckOptions {
  readonly model: TransactionModel;
  readonly isolation: IsolationLevel;
  /** The value that every register starts with. The default is null. Lists always start empty. */
  readonly initialValue?: TransactionValue;
  /** Overrides `initialValue` for individual keys. */
  readonly initialValues?: Readonly<Record<string, TransactionValue>>;
  /**
   * For each key whose order is known, all of its committed values (or `version`s), oldest first and without
   * the initial value. For a list, this is its final contents. With this option, commit orders are not searched.
   */
  readonly versionOrders?: Readonly<Record<string, readonly TransactionValue[]>>;
}

/** A reason that one transaction must precede another in any serial order. */
export interface TransactionDependency {
  /** `ww`: `to` overwrote `from`. `wr`: `to` read from `from`. `rw`: `to` overwrote what `from` read. */
  readonly kind: 'ww' | 'wr' | 'rw' | 'realtime';
  /** The id of the transaction that must come first. */
  readonly from: number;
  readonly to: number;
  /** Real-time dependencies have no key. */
  readonly key?: string;
  /** One sentence. */
  readonly reason: string;
}

export interface TransactionAnomaly {
  readonly type: AnomalyType;
  /** The everyday name, such as `write skew`. It is present only if the anomaly has exactly that pattern. */
  readonly name?: AnomalyName;
  /** One sentence that says what happened. */
  readonly detail: string;
  /** The transactions involved. In a cycle, dependency `i` leads from transaction `i` to the next one. */
  readonly transactions: readonly Transaction[];
  /** It is empty if the anomaly is not a cycle. */
  readonly cycle: readonly TransactionDependency[];
  /** The micro-operations that show the anomaly, by transaction id and index in `ops`. */
  readonly evidence: readonly { readonly transaction: number; readonly index: number }[];
  /** The levels that prohibit this anomaly. */
  readonly rulesOut: readonly IsolationLevel[];
}

export interface TransactionCheckResult {
  /**
   * True means that no prohibited anomaly was found, which is a proof only if `proven` has the level. It is
   * undefined if there is neither an anomaly nor a proof, and some keys could not be checked.
   */
  readonly holds: boolean | undefined;
  /** One short example of each kind of anomaly that the requested level prohibits, most serious first. */
  readonly anomalies: readonly TransactionAnomaly[];
  /** Examples of the anomalies that were found but that the requested level allows. */
  readonly allowedAnomalies: readonly TransactionAnomaly[];
  /** Every level that the history violates, whichever one was requested. */
  readonly ruledOut: readonly IsolationLevel[];
  /**
   * Every level that the history certainly satisfies, because a search found a commit order that explains all of its
   * reads. Whether a level that is in neither list holds is unknown.
   */
  readonly proven: readonly IsolationLevel[];
  /** Says which keys could not be checked, and why. */
  readonly gaveUp?: string;
}
