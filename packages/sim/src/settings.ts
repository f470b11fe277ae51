/** Reads settings as people write them, and tells which ones differ between two runs. */

import { readSetting } from '@quorum/util';
import type { ParamDefinition } from './params.ts';
import { listRunSettings, stringifyRunSettings } from './run-config.ts';
import type { RunConfig, Scenario } from './scenario.ts';

/**
 * Rewrites `R=2`, `visibility=60s` and `loss=10%` with each parameter's own name and unit. Anything else stays as it was
 * typed, so that validation can quote it.
 */
export function normalizeSettings(
  { params }: Scenario,
  settings: RunConfig['settings'] = {},
): RunConfig['settings'] {
  const names = [...Object.keys(params), 'duration'];
  return Object.fromEntries(
    Object.entries(settings).map(([typed, value]) => {
      const name = names.find((one) => one.toLowerCase() === typed.toLowerCase()) ?? typed;
      // A scenario without a `duration` parameter still accepts one, in ms.
      const param =
        params[name] ?? (name === 'duration' ? ({ type: 'number', unit: 'ms' } as const) : undefined);
      return [name, param ? convertToUnit(value, param) : value];
    }),
  );
}

/** Converts a number, or each argument of a distribution such as `uniform:1s:2s`. */
function convertToUnit(
  value: string,
  param: Pick<ParamDefinition<unknown>, 'type' | 'unit' | 'min' | 'max'>,
): string {
  const { type, unit } = param;
  const convert = (text: string, range: object) => String(readSetting(text, range).value ?? text);
  if (type === 'int' || type === 'number') return convert(value, { ...param, isWhole: type === 'int' });
  return unit
    ? value.replace(/(?<=^|:)\d[\d.]* ?[\p{L}%][\p{L}\d]*(?=$|[:+])/gu, (text) => convert(text, { unit }))
    : value;
}

/** Adds the unit to a duration, as in `60s` for 60000 ms. The result can be typed again. */
export function formatSettingValue({ params }: Scenario, name: string, value = ''): string {
  const unit = params[name]?.unit;
  if ((unit !== 'ms' && unit !== 's') || !(Number(value) > 0)) return value;
  return unit === 'ms' && Number(value) % 1000 === 0 ? `${Number(value) / 1000}s` : `${value}${unit}`;
}

export interface SettingChange {
  /** A parameter, `faults`, `inject` or `variant`. */
  readonly name: string;
  /** The values as a user would type them. Each is undefined if that run lacks the setting, as it may `faults`. */
  readonly from: string | undefined;
  readonly to: string | undefined;
}

/** Lists the settings that differ between two runs of one scenario. Another spelling of the same value is no change. */
export function listSettingChanges(scenario: Scenario, before: RunConfig, after: RunConfig): SettingChange[] {
  const listValues = (config: RunConfig): Record<string, string> => ({
    ...stringifyRunSettings(scenario.presets[config.preset]?.settings),
    ...Object.fromEntries(listRunSettings(config, false)),
  });
  const [oldValues, newValues] = [listValues(before), listValues(after)];
  return Object.keys({ ...oldValues, ...newValues }).flatMap((name) => {
    const param = scenario.params[name];
    const [from, to] = [oldValues[name] ?? param?.default, newValues[name] ?? param?.default];
    const canonicalize = (text = '') => {
      if (param?.type === 'distribution') return param.parse(text, name).text;
      return param && ['int', 'number', 'flag'].includes(param.type) ? param.parse(text, name) : text;
    };
    return canonicalize(from) === canonicalize(to) ? [] : { name, from, to };
  });
}
