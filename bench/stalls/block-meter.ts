import { CpuStopwatch } from '../../src/lib/stopwatch.ts';

/** Short blocks that follow each other within this time are counted as one, so results can be this much too high. */
const SAMPLING_INTERVAL_MS = 4;

/**
 * Runs `work` and measures the most CPU time that this thread used without returning to its timers. Unlike elapsed
 * time, that does not depend on what else the machine is doing.
 */
export async function measureLongestBlock<T>(
  work: () => Promise<T>,
): Promise<{ result: T; blockMs: number }> {
  let blockMs = 0;
  let stopwatch = new CpuStopwatch();
  const timer = setInterval(() => {
    blockMs = Math.max(blockMs, stopwatch.spentMs);
    stopwatch = new CpuStopwatch();
  }, SAMPLING_INTERVAL_MS);
  try {
    const result = await work();
    return { result, blockMs: Math.max(blockMs, stopwatch.spentMs) };
  } finally {
    clearInterval(timer);
  }
}
