import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

/** The parts of the `load` benchmark, each of which can also be run alone. They work only on Linux. */
export const LOAD_BENCHMARKS: Readonly<Record<string, () => Promise<BenchmarkResult[]>>> = {
  'load-rate': async () => (await import('../tests/load/benchmarks.ts')).measureSustainedRate(),
  'load-starved': async () => (await import('../tests/load/cpu-starvation.ts')).measureCpuStarvation(),
  'load-servers': async () => (await import('../tests/load/benchmarks.ts')).measureServerScaling(),
  'load-engines': async () => (await import('../tests/load/benchmarks.ts')).compareDatabaseEngines(),
  'load-posts': async () => (await import('../tests/load/daily-posts.ts')).measureDailyPosts(),
};
