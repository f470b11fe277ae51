import { chooseRunsToCompare, createRunConfig } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import type { AppServices } from '../../../src/app/services.ts';
import { parseArgumentLine, validateCommandOptions } from '../../../src/bot/argument-parser.ts';
import type { RequestContext } from '../../../src/bot/command.ts';
import { runOverviewJob } from '../../../src/features/run-view/jobs.ts';
import simulate from '../../../src/features/simulate/commands/index.ts';
import { buildComparisonPicker } from '../../../src/features/simulate/views/comparison-options.ts';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { FakeWorkers } from '../../support/app/workers.ts';

/** Users who know no commands or IDs should still get the run that they meant. */
const scenarios = await loadScenarios();

describe('plain-language input', () => {
  it.each([
    ['raft leader crash', 'raft leader-crash seed=22'],
    ['Two phase commit', 'two-phase-commit'],
    ['timeout retry storm clients=3', 'timeout-retry storm clients=3'],
    ['raft leader-crash 7 nodes=3', 'raft leader-crash seed=7 nodes=3'],
  ])('treats /simulate %s as /simulate %s', async (typed, canonical) => {
    const collectRunConfigs = async (line: string) => {
      const runs: unknown[] = [];
      const context = {
        scenarios,
        chatEvent: { kind: 'command', argumentText: line },
        workers: new FakeWorkers().stub(runOverviewJob, ({ runConfig }) =>
          Promise.reject(runs.push(runConfig)),
        ),
      } as unknown as RequestContext & AppServices;
      const input = simulate.input!;
      const options = validateCommandOptions(
        parseArgumentLine(line, 'simulate', input),
        'simulate',
        input,
      ) as never;
      await Promise.resolve(simulate.run!(options, context)).catch((e) => expect(e).toBe(1));
      return runs;
    };
    expect(await collectRunConfigs(typed)).toEqual(await collectRunConfigs(canonical));
  });

  it('describes only the displayed run when a mutant is named without a preset', () => {
    const raft = scenarios.get('raft');
    const mutantConfig = createRunConfig(raft, undefined, { mutant: 'half-is-enough' });
    expect(chooseRunsToCompare(raft, mutantConfig, 'half-is-enough').explanation).toMatch(
      /^This is a run that exposes the bug/,
    );
    const electionConfig = createRunConfig(raft, 'election');
    expect(chooseRunsToCompare(raft, electionConfig, 'half-is-enough').explanation).toMatch(
      /^Seed 2 of `election` doesn't expose the bug/,
    );
  });

  it('offers every mutant and every other preset of the scenario under Compare', () => {
    const breaker = scenarios.get('circuit-breaker');
    const [mutantOptions, presetOptions] = buildComparisonPicker(
      '9f3k2x7q',
      breaker,
      createRunConfig(breaker),
    ).flatMap((b) => (b.kind === 'select' ? [b.options] : []));
    expect(mutantOptions!.map(({ value }) => value)).toEqual(Object.keys(breaker.mutants));
    expect(presetOptions!.map(({ label }) => label)).toEqual(
      Object.values(breaker.presets)
        .slice(1)
        .map(({ title }) => title),
    );
  });
});
