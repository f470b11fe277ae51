/** Converts run configs that earlier versions stored. Each upgrade leaves a current value as it is. */
import { renameLegacyFields } from '@quorum/util';
import type { FaultOption } from './fault-options.ts';
import type { InjectedFault, RunConfig } from './run-types.ts';

const upgradeInjectedFault = (stored: InjectedFault) => renameLegacyFields(stored, { behaviour: 'behavior' });

export const upgradeRunConfig = (stored: RunConfig): RunConfig => ({
  ...renameLegacyFields(stored, { set: 'settings', twin: 'mutant' }),
  interventions: stored.interventions.map(upgradeInjectedFault),
});

/** The inverse of `upgradeRunConfig`. */
export const toLegacyRunConfig = (config: RunConfig): object => ({
  ...renameLegacyFields(config, { settings: 'set', mutant: 'twin' }),
  interventions: config.interventions.map((fault) => renameLegacyFields(fault, { behavior: 'behaviour' })),
});

/** Converts an object that has a run config in its `runConfig` field. */
export function upgradeRunConfigField<Value extends { readonly runConfig: RunConfig }>(stored: Value): Value {
  const renamed = renameLegacyFields(stored, { recipe: 'runConfig' });
  return { ...renamed, runConfig: upgradeRunConfig(renamed.runConfig) };
}

export const upgradeFaultOption = (stored: FaultOption): FaultOption => ({
  ...renameLegacyFields(stored, { means: 'description' }),
  interventions: stored.interventions.map(upgradeInjectedFault),
});
