import type { ScenarioRegistry } from '../../sim/run.ts';
import { stringifyRunSettings } from '../../sim/run-config.ts';
import type { RecordingSummary } from './api.ts';
import { loadRecordingLibrary } from './library.ts';

/** Lists the recordings whose scenario is installed, with the simulation that each one matches. */
export function listRecordingSummaries(scenarios: ScenarioRegistry): RecordingSummary[] {
  return loadRecordingLibrary()
    .recordings.filter(({ simulation }) => scenarios.ids.includes(simulation.scenario))
    .map(({ id, experiment, title, product, simulation: { scenario, preset, settings = {} } }) => {
      const { presets, params } = scenarios.get(scenario);
      const presetSettings = stringifyRunSettings(presets[preset]?.settings);
      const changes = Object.entries(settings).filter(
        ([name, value]) => value !== (presetSettings[name] ?? params[name]?.default),
      );
      return { id, experiment, title, product, scenario, preset, settings: Object.fromEntries(changes) };
    });
}
