/** Compares the CPU time of `npm test` in two checkouts. It reads /proc, so it runs only on Linux. */
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { expectAtMost, SAME_RATIO } from './footprint.ts';
import { measureNpm } from './processes.ts';

/**
 * Runs `npm test` in another checkout and then in this one. The test output goes to stderr.
 *
 * @param otherRoot The folder of an installed checkout.
 * @param testArgs The test files or folders to run. If it is empty, all tests run.
 */
export async function compareTestTime(
  otherRoot: string,
  testArgs: readonly string[],
): Promise<BenchmarkResult[]> {
  const other = await measureNpm(otherRoot, ['test', '--', ...testArgs]);
  const own = await measureNpm(PROJECT_ROOT, ['test', '--', ...testArgs]);
  const ratio = own.cpuSeconds / other.cpuSeconds;
  return [
    ...Object.entries({ 'other checkout': other, 'this checkout': own }).flatMap(([name, run]) => [
      { name: `${name}: exit status`, value: run.status, unit: '', target: '0', ok: run.status === 0 },
      { name: `${name}: CPU time`, value: run.cpuSeconds / 60, unit: 'min' },
      { name: `${name}: wall time`, value: run.wallSeconds / 60, unit: 'min' },
    ]),
    expectAtMost('CPU time relative to the other checkout', ratio, 'x', SAME_RATIO),
  ];
}
