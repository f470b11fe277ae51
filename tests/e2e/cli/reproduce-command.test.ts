// @module-tag slow

import { spawnSync } from 'node:child_process';
import type { RunConfig } from '@quorum/sim';
import {
  chooseRunsToCompare,
  createRunConfig,
  formatSimulateCommandArgs,
  resolveRunRequest,
} from '@quorum/sim';
import { generateRandomFaults } from '@quorum/sim/exploration';
import { describe, expect, it } from 'vitest';
import type { AppServices } from '../../../src/app/services.ts';
import { parseArgumentLine, validateCommandOptions } from '../../../src/bot/argument-parser.ts';
import type { RequestContext } from '../../../src/bot/command.ts';
import { toPlainText } from '../../../src/chat/index.ts';
import { saveAndCompareRuns } from '../../../src/features/run-view/flows/runs.ts';
import { comparisonOverviewJob, runOverviewJob } from '../../../src/features/run-view/jobs.ts';
import { buildRunDetailsReply } from '../../../src/features/run-view/views/run.ts';
import simulateCommand from '../../../src/features/simulate/commands/index.ts';
import { loadScenarios, projectRoot } from '../../../src/infra/content-loader.ts';
import { toCanonicalJson } from '../../../src/infra/db/content-id.ts';
import { sampleBank } from '../../support/app/test-app.ts';
import {
  createComparisonOutput,
  createFakeWorkers,
  createOverviewOutput,
} from '../../support/app/workers.ts';
import { getQuorumMain } from '../../support/processes/process.ts';

/**
 * Repeating a printed command must reproduce the run that was shown, including its faults, parameters and
 * comparison.
 */
const scenarios = await loadScenarios();

/** Creates a request context that records run configs instead of rendering them. */
function createRecordingContext() {
  const renderedConfigs: string[] = [];
  const context = {
    now: () => 0,
    chatEvent: {},
    channelRef: { platform: 'page' },
    scenarios,
    learner: { id: 1 },
    learning: { bank: sampleBank },
    store: { runs: { save: async () => '9f3k2x7q', get: async () => undefined } },
    workers: createFakeWorkers(scenarios)
      .stub(runOverviewJob, ({ runConfig }) => {
        renderedConfigs.push(toCanonicalJson([runConfig]));
        return createOverviewOutput(scenarios.run(runConfig));
      })
      .stub(comparisonOverviewJob, ({ runConfig, against }) => {
        renderedConfigs.push(toCanonicalJson([runConfig, against]));
        return createComparisonOutput(scenarios.run(runConfig), scenarios.run(against));
      }),
  } as unknown as RequestContext & AppServices;
  return { drawn: renderedConfigs, context };
}

const raft = scenarios.get('raft');
const configWithFaults = createRunConfig(raft, 'partition', {
  interventions: [
    { atUs: 431_225, fault: 'crash', nodes: ['@follower'] },
    { atUs: 431_225, fault: 'partition', groups: [['n1'], ['@rest']] },
    { atUs: 700_000, fault: 'restart', nodes: ['@crashed'], wipe: true },
  ],
});

describe('a printed command', () => {
  it.each<[string, RunConfig, string | undefined]>([
    ['a preset', createRunConfig(raft, 'leader-crash'), undefined],
    ['faults injected during a run', configWithFaults, undefined],
    [
      'injected faults combined with a parameter and another fault',
      configWithFaults,
      'preVote=on heartbeat=20 inject=heal::800',
    ],
    [
      'a fault plan entered as text',
      createRunConfig(raft, 'election', { settings: { faults: 'crash:n1:300, heal::400' } }),
      'partition',
    ],
    ['a preset that runs a mutant', createRunConfig(scenarios.get('crdt'), 'wrong-merge'), undefined],
    [
      'a mutant preset compared with the correct protocol',
      createRunConfig(scenarios.get('crdt'), 'wrong-merge'),
      'variant=none',
    ],
    ['a mutant compared under another preset', createRunConfig(raft, 'election'), 'responds-before-fsync'],
    ['a mutant in a run with faults', configWithFaults, 'half-is-enough'],
    [
      'the second run of a comparison alone',
      resolveRunRequest(raft, { against: 'votes-twice' }).runConfig,
      undefined,
    ],
  ])('reproduces the run for %s', async (_, config, against) => {
    const { drawn: renderedConfigs, context } = createRecordingContext();
    const { blocks } =
      against === undefined
        ? await buildRunDetailsReply('9f3k2x7q', config, context)
        : await saveAndCompareRuns(
            chooseRunsToCompare(scenarios.get(config.scenario), config, against),
            context,
          );
    const line = [...toPlainText(blocks).matchAll(/`\/simulate ([^`]+ seed=[^`]+)`/g)].at(-1)?.[1] ?? '';
    const input = simulateCommand.input!;
    await simulateCommand.run!(
      validateCommandOptions(parseArgumentLine(line, 'simulate', input), 'simulate', input) as never,
      context,
    );
    expect(renderedConfigs[1]).toBe(renderedConfigs[0]);
  });

  it('can express every injectable fault', () => {
    for (const id of scenarios.ids) {
      const scenario = scenarios.get(id);
      for (let seed = 1; seed <= 20; seed++) {
        const baseConfig = createRunConfig(scenario, undefined, { seed });
        const config = { ...baseConfig, interventions: generateRandomFaults(scenario, baseConfig, seed) };
        const [, preset, , ...set] = formatSimulateCommandArgs(scenario, config)!.split(' ');
        const reproduced = createRunConfig(scenario, preset!.slice('preset='.length), {
          seed,
          settings: Object.fromEntries(
            set.map((setting) => [
              setting.slice(0, setting.indexOf('=')),
              setting.slice(setting.indexOf('=') + 1),
            ]),
          ),
        });
        expect(toCanonicalJson(reproduced)).toBe(toCanonicalJson(config));
      }
    }
  });

  it('renders the same image when it comes from the CLI', () => {
    const runShell = (command: string) =>
      spawnSync('sh', ['-c', command], { cwd: projectRoot }).stdout.toString();
    const cli = `${process.execPath} ${getQuorumMain()} simulate`;
    for (const command of [
      `${cli} raft --preset leader-crash --against responds-before-fsync`,
      `${cli} raft --preset election --set 'inject=partition:n1.n2|n3.n4.n5:430.5' --variant half-is-enough`,
    ]) {
      const reproduced = /^To reproduce: npm run -s simulate -- (.+)$/m.exec(runShell(command))?.[1];
      expect(runShell(`${cli} ${reproduced} --format svg`)).toBe(runShell(`${command} --format svg`));
    }
  });
});
