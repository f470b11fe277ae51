import {
  createRunConfig,
  explainSettings,
  findContrast,
  formatSimulateCommandArgs,
  getDefaultPreset,
  listContrasts,
  listEffectiveSettings,
  parseRunSettingPairs,
  type RunConfig,
  resolveRunRequest,
  type Scenario,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { attempt } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';

const scenarios = await loadScenarios();

function explain(scenario: Scenario, settings: RunConfig['settings']) {
  const { runConfig } = resolveRunRequest(scenario, { settings });
  return explainSettings({ ...validateAndResolveRunConfig(scenario, runConfig), runConfig });
}

describe.each(scenarios.ids)('%s', (id) => {
  const scenario = scenarios.get(id);
  const original = createRunConfig(scenario, getDefaultPreset(scenario));

  it('keeps the default preset for every setting that it can use, and names any other preset', () => {
    for (const [name, param] of Object.entries(scenario.params))
      for (const value of (param.choices ?? [param.default, param.min ?? param.default]).map(String)) {
        const settings = { [name]: value };
        const isUsedBy = (preset: string) =>
          attempt(() =>
            listEffectiveSettings(scenario, createRunConfig(scenario, preset, { settings })),
          )[1]?.[name] === value;
        const staysDefault = isUsedBy(original.preset) || !Object.keys(scenario.presets).some(isUsedBy);
        for (const request of [{ settings }, { against: `${name}=${value}` }]) {
          const { runConfig, presetNotice } = resolveRunRequest(scenario, request);
          if (staysDefault)
            expect([runConfig.preset, presetNotice], name).toEqual([original.preset, undefined]);
          else {
            expect(isUsedBy(runConfig.preset), name).toBe(true);
            expect(presetNotice, name).toContain(`\`${runConfig.preset}\``);
          }
        }
      }
  });

  it('reproduces each buggy variant from its printed command', () => {
    for (const mutant of Object.keys(scenario.mutants)) {
      const config = createRunConfig(scenario, undefined, { mutant });
      const pairs = formatSimulateCommandArgs(scenario, config)!.split(' ').slice(1);
      const { preset, seed, ...settings } = parseRunSettingPairs(pairs);
      expect(resolveRunRequest(scenario, { preset, seed: Number(seed), settings }).runConfig).toEqual(config);
    }
  });

  it('explains an offered change when it is typed', () => {
    for (const { settings, tradeOff } of listContrasts(scenario, original))
      expect(explain(scenario, settings)).toContain(tradeOff);
  });
});

it.each([
  ['quorum', 'R', '2', { r: '2' }],
  ['sqs', 'visibility', '60s', { visibility: '60000' }],
  ['sqs', 'visibility', '2m', { visibility: '120000' }],
  ['raft', 'loss', '7%', { loss: '0.07' }],
  ['raft', 'duration', '1.1s', { duration: '1100' }],
  ['sqs', 'visibility', '1m30s', { visibility: '90000' }],
  ['raft', 'loss', '0,5%', { loss: '0.005' }],
  ['raft', 'nodes', 'five', { nodes: '5' }],
  ['lambda', 'arrivals', 'poisson:2k', { arrivals: 'poisson:2000' }],
  ['raft', 'nodes', '3s', { nodes: '3s' }],
])('reads %s %s=%s', (id, name, value, expected) => {
  const { runConfig } = resolveRunRequest(scenarios.get(id), { settings: { [name]: value } });
  expect(runConfig.settings).toEqual(expected);
});

it('recognizes a contrast in any spelling, but not with a second change', () => {
  const raft = scenarios.get('raft');
  const original = createRunConfig(raft, 'leader-crash');
  const find = (settings: RunConfig['settings']) =>
    findContrast(raft, original, resolveRunRequest(raft, { settings }).runConfig);
  const settings = { electiontimeout: 'uniform:0.3s:600.0', nodes: '5', preVote: 'no' };
  expect(find(settings)?.settings).toEqual({ electionTimeout: 'uniform:300:600' });
  expect(find({ ...settings, nodes: '7' })).toBeUndefined();
});
