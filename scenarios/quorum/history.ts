import type { TraceEvent } from '@quorum/sim';
import { getOrThrow } from '@quorum/util';

/**
 * Tracks the clients' operations in real time to detect stale reads. A value is older than another if its
 * write committed before the other's began, and the initial value is older than all. A read is stale if it
 * returns a value older than one that was committed when the read began.
 */
export class QuorumStaleReadTracker {
  readonly #writes = new Map<number, { invokedAt: number; committedAt: number | undefined }>();
  readonly #pending = new Map<number, PendingOperation>();

  /** Consumes one trace event and returns the operation that it completes successfully, if any. */
  observe(event: TraceEvent): CompletedRegisterOperation | undefined {
    if (event.kind === 'invoke') {
      const { op, process, f, at } = event;
      const value = Number(event.value);
      if (f === 'write') this.#writes.set(value, { invokedAt: at, committedAt: undefined });
      this.#pending.set(op, {
        process,
        operationName: f,
        value,
        invokedAtUs: at,
        committedValues: this.listCommittedValues(),
      });
      return undefined;
    }
    if (event.kind !== 'return') return undefined;
    const pending = this.#pending.get(event.op);
    this.#pending.delete(event.op);
    if (!pending || event.outcome !== 'ok') return undefined;
    const { process, operationName, invokedAtUs } = pending;
    if (operationName === 'write') {
      getOrThrow(this.#writes, pending.value).committedAt = event.at;
      return {
        process,
        operationName,
        value: pending.value,
        invokedAtUs,
        returnedAtUs: event.at,
        missedValue: undefined,
      };
    }
    const value = Number(event.value);
    const missedValue = pending.committedValues.find((committedValue) => this.isOlder(value, committedValue));
    return { process, operationName: 'read', value, invokedAtUs, returnedAtUs: event.at, missedValue };
  }

  /** Returns the values of all committed writes, most recent commit first. */
  listCommittedValues(): number[] {
    return [...this.#writes]
      .flatMap(([value, { committedAt }]) => (committedAt === undefined ? [] : [{ value, committedAt }]))
      .sort((a, b) => b.committedAt - a.committedAt)
      .map(({ value }) => value);
  }

  getCommitTime(value: number): number | undefined {
    return this.#writes.get(value)?.committedAt;
  }

  isOlder(a: number, b: number): boolean {
    if (a === b) return false;
    const [first, second] = [this.#writes.get(a), this.#writes.get(b)];
    if (second === undefined) return false;
    if (first === undefined) return true;
    return first.committedAt !== undefined && first.committedAt < second.invokedAt;
  }
}

interface PendingOperation {
  readonly process: string;
  readonly operationName: string;
  readonly value: number;
  readonly invokedAtUs: number;
  readonly committedValues: readonly number[];
}

export interface CompletedRegisterOperation {
  readonly process: string;
  readonly operationName: 'read' | 'write';
  readonly value: number;
  readonly invokedAtUs: number;
  readonly returnedAtUs: number;
  /** For a stale read, the committed value that it missed. */
  readonly missedValue: number | undefined;
}
