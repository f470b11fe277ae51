import type { ScenarioRegistry } from '@quorum/sim';
import type { SelectOption } from '../../../chat/index.ts';

const toOption = (value: string, description: string): SelectOption => ({ value, label: value, description });

/** Lists the values of an option that go with the options already entered. A preset means nothing without its scenario. */
export function listSuggestions(
  option: string,
  { scenario, preset, against, animate }: Readonly<Record<string, unknown>>,
  scenarios: ScenarioRegistry,
): SelectOption[] {
  if (option === 'scenario')
    return scenarios.ids
      .filter((id) => !preset || Object.hasOwn(scenarios.get(id).presets, String(preset)))
      .map((id) => toOption(id, scenarios.get(id).title));
  const id = String(scenario).trim().toLowerCase().replaceAll(' ', '-');
  if (!scenarios.ids.includes(id)) return [];
  const { presets, mutants } = scenarios.get(id);
  const presetOptions = Object.entries(presets).map(([name, { title }]) => toOption(name, title));
  if (option === 'preset') return presetOptions.filter(({ value }) => value !== against);
  if (option !== 'against' || /^(true|on)$/.test(String(animate))) return [];
  return [
    ...presetOptions.filter(({ value }) => value !== (preset ?? presetOptions[0]?.value)),
    ...Object.entries(mutants).map(([name, { description }]) => toOption(name, description)),
  ];
}
