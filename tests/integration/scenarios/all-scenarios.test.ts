import type { Scenario } from '@quorum/sim';
import { createRunConfig, simulate, simulateSeeds, validateAndResolveRunConfig } from '@quorum/sim';
import { generateRandomFaults, minimizeInjectedFaults } from '@quorum/sim/exploration';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { chooseSweepSize, sampleSweep } from '../../support/runner/sweep.ts';

/**
 * Every scenario keeps its guarantees over many seeds, with and without random faults. `npm run task -- soak` runs the same checks
 * over 1,000 seeds.
 */
const SEEDS = chooseSweepSize({ quick: 3, full: 25 });
/**
 * A long run of a service under load contains thousands of requests, so fewer seeds give the same coverage.
 */
const LONG_RUN_SEEDS = chooseSweepSize({ quick: 1, full: 8 });
const LONG_RUN_THRESHOLD_US = 15_000_000;
const QUESTIONS_PER_GENERATOR = chooseSweepSize({ quick: 6, full: 10 });

const simulations = await loadScenarios();
const scenarios = simulations.ids.map((id) => simulations.get(id));
const presets = scenarios.flatMap((scenario) =>
  sampleSweep(Object.entries(scenario.presets), 3).map(([name, preset]) => ({
    scenario,
    id: scenario.id,
    name,
    preset,
  })),
);
const getSeedCount = (scenario: Scenario, preset: string) =>
  validateAndResolveRunConfig(scenario, createRunConfig(scenario, preset)).endUs < LONG_RUN_THRESHOLD_US
    ? SEEDS
    : LONG_RUN_SEEDS;

describe('scenarios', () => {
  it.each(presets.filter(({ preset }) => !preset.mutant))(
    '$id $name keeps its guarantees over many seeds',
    ({ scenario, name }) => {
      const runs = simulateSeeds(
        scenario,
        { ...createRunConfig(scenario, name), seed: 1 },
        getSeedCount(scenario, name),
      );
      const violations = runs.verdicts.filter((v) => v.kind !== 'sometimes' && v.isGuaranteed && !v.holds);
      expect(violations.map((v) => `${v.property}, seed ${v.seed}: ${v.detail}`)).toEqual([]);
      expect(runs.stopped).toBe(0);
    },
  );

  it.each(presets.filter(({ scenario, preset }) => scenario.faultModel && !preset.mutant))(
    '$id $name stays safe under random faults',
    ({ scenario, name }) => {
      const seeds = getSeedCount(scenario, name);
      for (let seed = 1; seed <= seeds; seed++) {
        const baseConfig = { ...createRunConfig(scenario, name), seed };
        const faultyConfig = {
          ...baseConfig,
          interventions: generateRandomFaults(scenario, baseConfig, seed),
        };
        const violations = simulate(scenario, faultyConfig, { traceLimit: 0 }).verdicts.filter(
          (v) => v.kind === 'always' && v.isGuaranteed && !v.holds,
        );
        const first = violations[0];
        if (first)
          expect.fail(
            `${first.property}: ${first.detail}\n${JSON.stringify(minimizeInjectedFaults(scenario, faultyConfig, first.property).runConfig)}`,
          );
      }
    },
  );

  it.each(
    scenarios.flatMap((scenario) =>
      sampleSweep(scenario.questionGenerators ?? [], 1).map((generator) => ({
        scenario,
        id: scenario.id,
        name: generator.id,
        generator,
      })),
    ),
  )('$id: generator $name produces well-formed questions', ({ scenario, generator }) => {
    let questionCount = 0;
    for (let seed = 1; seed <= 30 && questionCount < QUESTIONS_PER_GENERATOR; seed++) {
      const run = simulate(scenario, { ...createRunConfig(scenario, generator.preset), seed });
      const question = generator.generate(run, () => 0.5);
      if (!question) continue;
      questionCount++;
      expect(question.choices.filter((c) => c.isCorrect)).toHaveLength(1);
      expect(question.choices.length).toBeGreaterThanOrEqual(2);
      expect(new Set(question.choices.map((c) => c.text)).size).toBe(question.choices.length);
      expect(question.until).toBeLessThan(run.durationUs);
    }
    expect(questionCount).toBeGreaterThan(5);
  });
});
