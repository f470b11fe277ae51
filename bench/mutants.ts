import { loadScenarios } from '../src/infra/content-loader.ts';
import { getElementOrThrow } from '../src/lib/invariants.ts';
import { chooseRunsToCompare } from '../src/sim/compare.ts';
import { simulate } from '../src/sim/run.ts';
import { createComparisonBaseConfig } from '../src/sim/run-config.ts';
import type { BenchmarkResult } from './result.ts';

/**
 * Compares every mutant with its protocol, starting from the scenario's first preset as a newcomer would. A
 * mutant counts as detected if it violates a property that the protocol satisfies.
 */
export async function benchmarkMutantDetection(): Promise<BenchmarkResult[]> {
  const scenarios = await loadScenarios();
  const timings: { name: string; ms: number }[] = [];
  const missed: string[] = [];
  for (const id of scenarios.ids) {
    const scenario = scenarios.get(id);
    for (const [mutant, { breaks }] of Object.entries(scenario.mutants)) {
      const baseConfig = createComparisonBaseConfig(
        scenario,
        Object.keys(scenario.presets)[0],
        undefined,
        {},
      );
      const startMs = performance.now();
      const { recipe, against } = chooseRunsToCompare(scenario, baseConfig, mutant);
      timings.push({ name: `${id} ${mutant}`, ms: performance.now() - startMs });
      const listSatisfiedProperties = (config: typeof recipe) =>
        simulate(scenario, config, { traceLimit: 0 })
          .verdicts.filter((v) => v.holds)
          .map((v) => v.property);
      const mutantProperties = listSatisfiedProperties(against);
      if (listSatisfiedProperties(recipe).every((property) => mutantProperties.includes(property)))
        missed.push(`${id} ${mutant} (${breaks})`);
    }
  }
  timings.sort((a, b) => a.ms - b.ms);
  const slowest = getElementOrThrow(timings, -1);
  if (missed.length > 0) process.stderr.write(`no difference found: ${missed.join(', ')}\n`);
  const found = timings.length - missed.length;
  return [
    { name: 'mutants', value: timings.length, unit: '' },
    { name: 'mutants detected', value: found, unit: '', target: 'all', ok: missed.length === 0 },
    createUpperBoundResult('median', getElementOrThrow(timings, timings.length >> 1).ms, 1000),
    createUpperBoundResult(`slowest (${slowest.name})`, slowest.ms, 10_000),
  ];
}

const createUpperBoundResult = (name: string, value: number, max: number): BenchmarkResult => ({
  name,
  value,
  unit: 'ms',
  target: `<= ${max}`,
  ok: value <= max,
});
