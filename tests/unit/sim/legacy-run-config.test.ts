import { createRunConfig, toLegacyRunConfig, upgradeFaultOption, upgradeRunConfigField } from '@quorum/sim';
import { expect, it } from 'vitest';
import pbft from '../../../scenarios/pbft/scenario.ts';

const STORED_FAULT = '{"atUs":5000,"fault":"byzantine","nodes":["r0"],"behaviour":"silent"}';
const STORED_CONFIG = `{"scenario":"pbft","preset":"lying-successor","seed":3,"set":{"clients":"1"},"twin":"trusts-new-views","interventions":[${STORED_FAULT}]}`;

const runConfig = createRunConfig(pbft, 'lying-successor', {
  seed: 3,
  settings: { clients: '1', variant: 'trusts-new-views', inject: 'byzantine:r0/silent:5' },
});

it('converts a run config that was stored under the former field names', () => {
  const stored = JSON.parse(`{"until":9,"recipe":${STORED_CONFIG}}`);
  expect(upgradeRunConfigField(stored)).toStrictEqual({ until: 9, runConfig });
});

it('restores the former field names, from which run IDs are derived', () => {
  expect(toLegacyRunConfig(runConfig)).toStrictEqual(JSON.parse(STORED_CONFIG));
});

it('leaves a current run config as it is', () => {
  expect(upgradeRunConfigField({ runConfig })).toStrictEqual({ runConfig });
});

it('converts a stored fault option', () => {
  const stored = JSON.parse(`{"means":"Stops responding","interventions":[${STORED_FAULT}]}`);
  expect(upgradeFaultOption(stored)).toStrictEqual({
    description: 'Stops responding',
    interventions: runConfig.interventions,
  });
});
