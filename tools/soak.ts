import { Command } from '@commander-js/extra-typings';
import type { RunConfig, Scenario } from '@quorum/sim';
import { createRunConfig, simulate, simulateSeeds } from '@quorum/sim';
import { generateRandomFaults, minimizeInjectedFaults } from '@quorum/sim/exploration';
import { createIntegerOption, EXIT_FAILURE, runCliProgram, writeOutput } from '../src/cli/command-line.ts';
import { loadScenarios } from '../src/infra/content-loader.ts';

const DETAILS = `
Runs every preset over many seeds, with and without random faults, and runs every buggy variant until a check
catches it.
Exit status: 0 success, 1 a guarantee was violated or a buggy variant was not caught, 2 bad input.`;

const program = new Command('npm run task -- soak')
  .description('Runs every scenario over many seeds.')
  .argument('[scenarios...]', 'the scenarios to run (default: all)')
  .addOption(createIntegerOption('--seeds <n>', 'seeds per preset', 1, 1_000_000).default(1000))
  .addHelpText('after', DETAILS)
  .action(async (ids, { seeds }) => {
    const simulations = await loadScenarios();
    let failures = 0;
    for (const id of ids.length > 0 ? ids : simulations.ids) {
      const scenario = simulations.get(id);
      for (const [name, preset] of Object.entries(scenario.presets))
        if (!preset.mutant) failures += soakPreset(scenario, name, seeds);
      for (const [name, mutant] of Object.entries(scenario.mutants))
        if (!catchMutant(scenario, name, mutant.breaks, seeds)) failures++;
    }
    if (failures > 0) process.exitCode = EXIT_FAILURE;
  });

/** Prints the preset's results and returns the number of failures. */
function soakPreset(scenario: Scenario, preset: string, seeds: number): number {
  const config = { ...createRunConfig(scenario, preset), seed: 1 };
  const { verdicts } = simulateSeeds(scenario, config, seeds);
  const violated = verdicts.filter((v) => v.kind !== 'sometimes' && v.isGuaranteed && !v.holds);
  const formatCounts = (subset: typeof verdicts) => subset.map((v) => `${v.property} ${v.count}`).join(', ');
  const expected = formatCounts(verdicts.filter((v) => !v.isGuaranteed && !v.holds));
  const observed = formatCounts(verdicts.filter((v) => v.kind === 'sometimes'));
  const unsafeRuns = scenario.faultModel ? fuzzPreset(scenario, config, seeds) : undefined;
  const fuzzResult =
    unsafeRuns === undefined
      ? ''
      : `, ${unsafeRuns === 0 ? 'safe' : `${unsafeRuns} failed`} under random faults`;
  writeOutput(
    `${violated.length === 0 ? '✓' : '✗'} ${scenario.id} ${preset}: ${seeds} seeds${fuzzResult}${expected ? `; failed but not guaranteed: ${expected}` : ''}${observed ? `; observed: ${observed}` : ''}`,
  );
  for (const v of violated)
    writeOutput(`  ${v.property}, ${v.count} times, first at seed ${v.seed}: ${v.detail}`);
  return violated.length + (unsafeRuns ?? 0);
}

/** Returns how many runs with random faults violate a safety property, and prints a minimal fault plan for the first. */
function fuzzPreset(scenario: Scenario, config: RunConfig, seeds: number): number {
  let unsafeRuns = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const withFaults = { ...config, seed, interventions: generateRandomFaults(scenario, config, seed) };
    const violation = simulate(scenario, withFaults, { traceLimit: 0 }).verdicts.find(
      (v) => v.kind === 'always' && v.isGuaranteed && !v.holds,
    );
    if (!violation || unsafeRuns++ > 0) continue;
    writeOutput(`  ${scenario.id} ${config.preset}: ${violation.property}: ${violation.detail}`);
    writeOutput(
      `  ${JSON.stringify(minimizeInjectedFaults(scenario, withFaults, violation.property).runConfig)}`,
    );
  }
  return unsafeRuns;
}

/** Tries seeds until the mutant violates `property`, prints the result and returns whether it did. */
function catchMutant(scenario: Scenario, mutant: string, property: string, seeds: number): boolean {
  const config = createRunConfig(scenario, undefined, { mutant });
  const isViolatedAt = (seed: number) =>
    simulate(scenario, { ...config, seed }, { traceLimit: 0 }).verdicts.some(
      (v) => v.property === property && !v.holds,
    );
  let seed = 1;
  while (seed <= seeds && !isViolatedAt(seed)) seed++;
  const isCaught = seed <= seeds;
  writeOutput(
    `${isCaught ? '✓' : '✗'} ${scenario.id} variant ${mutant}: ${property} ${isCaught ? `caught at seed ${seed}` : `not violated in ${seeds} seeds`}`,
  );
  return isCaught;
}

await runCliProgram(program);
