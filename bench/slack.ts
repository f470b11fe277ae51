import { getElementOrThrow } from '../src/lib/invariants.ts';
import { runSteppingBenchmark } from '../tests/support/slack/stepping-benchmark.ts';
import type { BenchmarkResult } from './result.ts';

/**
 * Has eight users each step through a run every ten seconds. The fake Slack server has realistic upload
 * delays and rate limits. The benchmark takes about 90 seconds.
 */
export async function benchmarkSlackStepping(): Promise<BenchmarkResult[]> {
  const { behind, fresh, known, lost, calls, limited } = await runSteppingBenchmark(8, 8, 10_000);
  const getPercentileSeconds = (times: readonly number[], share: number) =>
    getElementOrThrow(
      times.toSorted((a, b) => a - b),
      Math.ceil(times.length * share) - 1,
    ) / 1000;
  const createResult = (name: string, value: number, max?: number): BenchmarkResult => ({
    name,
    value,
    unit: 's',
    ...(max !== undefined && { target: `<= ${max}`, ok: value <= max }),
  });
  return [
    createResult('delay after Slack processes a new image, median', getPercentileSeconds(behind, 0.5), 0.5),
    createResult('delay after Slack processes a new image, maximum', getPercentileSeconds(behind, 1), 2),
    createResult('step with a previously uploaded image, maximum', getPercentileSeconds(known, 1), 1),
    createResult('step with a new image, median', getPercentileSeconds(fresh, 0.5)),
    createResult('step with a new image, maximum', getPercentileSeconds(fresh, 1)),
    {
      name: 'files.info calls per new image',
      value: (calls['files.info'] ?? 0) / fresh.length,
      unit: 'calls',
    },
    { name: 'images replaced with text', value: lost, unit: 'images', target: '0', ok: lost === 0 },
    { name: 'rate-limited calls', value: limited, unit: 'calls', target: '0', ok: limited === 0 },
  ];
}
