/** The project's one retry loop. It uses no Node.js APIs, so the web client can bundle it too. */
import pRetry from 'p-retry';

/** Decides which failures of an operation are retried, how often, and after how long. Attempts count from 1. */
export interface RetryPolicy {
  /**
   * How long to wait before the next attempt, in one of three forms:
   * - a number, which is multiplied by `backoffFactor` after each retry;
   * - a list with one delay per retry, which also limits the number of retries to its length;
   * - a function of the attempt that failed and its error, called only when a retry follows.
   */
  readonly delayMs: number | readonly number[] | ((attempt: number, error: unknown) => number);
  /** Applies only to a numeric `delayMs`. The default of 1 keeps the delay constant. */
  readonly backoffFactor?: number;
  /** The total number of attempts, including the first. There is no limit by default. */
  readonly maxAttempts?: number;
  /** Whether a failure is worth another attempt. By default, every failure is. */
  readonly shouldRetry?: (error: unknown, attempt: number) => boolean;
  /** Cancels the retries. An attempt in progress is still awaited, but its result is discarded. */
  readonly signal?: AbortSignal | undefined;
  /** Lets the process exit during a delay. */
  readonly unref?: boolean;
}

/**
 * Carries a failure through p-retry, which never retries most `TypeError`s and replaces thrown values that are not
 * errors. Wrapping each failure leaves the decision to the caller's policy.
 */
class AttemptError extends Error {}

/**
 * Runs an operation until it succeeds or the policy gives up.
 *
 * @param operation Receives the number of the attempt, starting at 1.
 * @returns The result of the first attempt that succeeds.
 * @throws Whatever the last attempt threw, unchanged, or the abort reason of `policy.signal`.
 * @example
 * const rows = await retry(() => runQuery(), { maxAttempts: 5, delayMs: 100, shouldRetry: isSqliteBusyError });
 */
export async function retry<T>(operation: (attempt: number) => Promise<T>, policy: RetryPolicy): Promise<T> {
  const { delayMs, backoffFactor = 1, maxAttempts = Number.POSITIVE_INFINITY, signal, unref } = policy;
  const runAttempt = async (attempt: number) => {
    try {
      return await operation(attempt);
    } catch (cause) {
      throw new AttemptError('The attempt failed.', { cause });
    }
  };
  try {
    return await pRetry(runAttempt, {
      retries: maxAttempts - 1,
      minTimeout: typeof delayMs === 'number' ? delayMs : 0,
      factor: backoffFactor,
      signal,
      unref,
      async shouldRetry({ error: { cause }, attemptNumber }) {
        if (policy.shouldRetry?.(cause, attemptNumber) === false) return false;
        if (typeof delayMs === 'number') return true;
        // p-retry computes only exponential delays, so the other forms are awaited here.
        const waitMs =
          typeof delayMs === 'function' ? delayMs(attemptNumber, cause) : delayMs[attemptNumber - 1];
        if (waitMs === undefined) return false;
        await sleep(waitMs, policy);
        return true;
      },
    });
  } catch (error) {
    throw error instanceof AttemptError ? error.cause : error;
  }
}

/** Resolves after the delay, or as soon as the signal aborts. */
function sleep(delayMs: number, { signal, unref }: RetryPolicy): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    const timer = setTimeout(wake, delayMs);
    signal?.addEventListener('abort', wake);
    if (unref) unrefTimer(timer);
  });
}

/** A timer is an object in Node.js and a plain number in browsers. */
function unrefTimer(timer: number | { unref(): unknown }): void {
  if (typeof timer === 'object') timer.unref();
}
