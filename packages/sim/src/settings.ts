/** Reads settings as people write them, and tells which ones differ between two runs. */

import { listRunSettings, stringifyRunSettings } from './run-config.ts';
import type { RunConfig, Scenario } from './scenario.ts';

/** For each unit of a parameter, how many of them a suffix stands for. */
const SUFFIX_FACTORS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  ms: { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000 },
  s: { ms: 0.001, s: 1, m: 60, min: 60, h: 3600 },
  share: { '%': 0.01 },
  '%': { '%': 1 },
};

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
      const unit = params[name]?.unit ?? (name === 'duration' ? 'ms' : '');
      return [name, convertToUnit(value, unit)];
    }),
  );
}

/** Converts a number, or each argument of a distribution such as `uniform:1s:2s`. */
const convertToUnit = (value: string, unit: string): string =>
  value.replace(
    /(?<=^|:)(\d+(?:\.\d+)?) ?(ms|s|m|min|h|%)(?=$|[:+])/g,
    (text, amount: string, suffix: string) => {
      const factor = SUFFIX_FACTORS[unit]?.[suffix];
      return factor === undefined ? text : String(Number((Number(amount) * factor).toPrecision(12)));
    },
  );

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
