import type { JobWaitEstimate, Requester } from '../../chat/request-context.ts';
import type { JobProgressListener } from './job.ts';

/** One execution of a job, shared by every request that needs its output. It is aborted when the last request leaves. */
export class SharedJobExecution<Output> {
  readonly #controller = new AbortController();
  /** Each wait has its own entry, because one request may wait for the same job twice. */
  readonly #waiters = new Set<{ readonly requester: Requester; readonly onProgress?: JobProgressListener }>();
  readonly #output: Promise<Output>;
  #expectedWait: JobWaitEstimate | undefined;
  #place: number | undefined;

  constructor(execute: (execution: SharedJobExecution<Output>) => Promise<Output>) {
    this.#output = execute(this);
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Whether any of its waiters is more than speculative. */
  get isNeeded(): boolean {
    return [...this.#waiters].some(({ requester }) => !requester.isSpeculative);
  }

  /** Tells current and future waiters that the job is slow. */
  announceWait(wait: JobWaitEstimate): void {
    this.#expectedWait = wait;
    for (const { requester } of this.#waiters) requester.onLongWait?.(wait);
  }

  /** Tells current and future waiters the job's place in its queue. */
  announcePlace(place: number): void {
    this.#place = place;
    for (const { requester } of this.#waiters) requester.onQueued?.(place);
  }

  /** Tells the current waiters. Each report is complete, so one who joins later catches up with the next. */
  announceProgress(stages: readonly string[]): void {
    for (const { onProgress } of this.#waiters) onProgress?.(stages);
  }

  /** Waits for the output, or rejects when the requester's own signal is aborted. */
  async join(requester: Requester, onProgress?: JobProgressListener): Promise<Output> {
    const waiter = { requester, onProgress };
    this.#waiters.add(waiter);
    if (this.#place !== undefined) requester.onQueued?.(this.#place);
    if (this.#expectedWait) requester.onLongWait?.(this.#expectedWait);
    try {
      const { signal } = requester;
      return await (signal ? Promise.race([this.#output, rejectOnAbort(signal)]) : this.#output);
    } finally {
      this.#waiters.delete(waiter);
      if (this.#waiters.size === 0) this.#controller.abort();
    }
  }
}

function rejectOnAbort(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const onAbort = () => reject(signal.reason);
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
  });
}
