import type { OperationValue, TraceEventOfKind } from '@quorum/sim';
import type { CompletedClientCall } from './script.ts';

/**
 * Records the puts of a run, which all have distinct values, in order to explain what is wrong with a read.
 * It checks the semantics of a regular register (Lamport 1986).
 */
export class KeyValuePutHistory {
  readonly #invoked: TraceEventOfKind<'invoke'>[] = [];
  readonly #completed: CompletedClientCall[] = [];

  recordInvocation(call: TraceEventOfKind<'invoke'>): void {
    if (call.f === 'put') this.#invoked.push(call);
  }

  recordCompletion(call: CompletedClientCall): void {
    if (call.f === 'put' && call.answer !== undefined) this.#completed.push(call);
  }

  /** Returns whether no put has written the value. Null is every key's initial value. */
  isNeverWritten(key: string, value: OperationValue | undefined): boolean {
    return value !== null && !this.#invoked.some((put) => put.key === key && put.value === value);
  }

  /**
   * Returns the last put that began after the put of `value` had completed, and that itself completed by
   * `byUs`.
   */
  findOverwrite(
    key: string,
    value: OperationValue | undefined,
    byUs: number,
  ): CompletedClientCall | undefined {
    const writtenAtUs =
      value === null ? -1 : this.#completed.find((put) => put.key === key && put.value === value)?.endUs;
    return writtenAtUs === undefined
      ? undefined
      : this.#completed.findLast((put) => put.key === key && put.at > writtenAtUs && put.endUs <= byUs);
  }
}
