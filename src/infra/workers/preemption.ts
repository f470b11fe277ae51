/** Stops synchronous code that cannot poll a budget, such as a regular expression, without losing its thread. */
import { createContext, Script } from 'node:vm';
import { CpuStopwatch } from '../../lib/stopwatch.ts';

export class PreemptedError extends Error {}

// The context isolates nothing. It exists because only a script can be given a timeout.
const context = createContext();
const script = new Script('work()');

/** An attempt that has had this share of the CPU budget has had its chance. */
const MIN_FAIR_SHARE = 0.7;

/**
 * Returns the result of `work`, unless it needs more than about `cpuMs` of CPU time. A script's timeout counts elapsed
 * time, so work that a busy machine has starved starts over with a proportionally longer one. `finally` blocks do not
 * run in work that is stopped.
 *
 * @param wallClockMs The limit for all attempts together.
 * @throws PreemptedError if either limit is reached.
 */
export function runPreemptibly<T>(work: () => T, cpuMs: number, wallClockMs: number): T {
  const deadline = performance.now() + wallClockMs;
  let timeoutMs = Math.min(cpuMs, wallClockMs);
  while (timeoutMs >= 1) {
    const stopwatch = new CpuStopwatch();
    context.work = work;
    try {
      return script.runInContext(context, { timeout: Math.ceil(timeoutMs), displayErrors: false });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    } finally {
      context.work = undefined;
    }
    const share = stopwatch.spentMs / cpuMs;
    if (share >= MIN_FAIR_SHARE) break;
    timeoutMs = Math.min(timeoutMs / share, deadline - performance.now());
  }
  throw new PreemptedError();
}
