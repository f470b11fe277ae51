import { getDefaultPreset, type Scenario, type ScenarioRegistry } from '@quorum/sim';
import { uniqBy } from 'es-toolkit';
import type { SelectOption } from '../../../chat/index.ts';
import { completeScenario, resolveScenario } from '../../../content/scenario-resolver.ts';

const toOption = (value: string, description: string): SelectOption => ({ value, label: value, description });

/** Lists the values of an option that go with the options already entered. A preset means nothing without its scenario. */
export function listSuggestions(
  option: string,
  query: string,
  entered: Readonly<Record<string, unknown>>,
  scenarios: ScenarioRegistry,
): SelectOption[] {
  // Choosing a suggestion would discard the options in a pasted line, or a setting in words.
  if (option === 'scenario' && (query.includes('=') || resolveScenario(query, scenarios)?.settings))
    return [];
  if (option === 'scenario')
    return uniqBy(completeScenario(query, scenarios), ({ scenario }) => scenario)
      .filter(({ scenario }) => !entered.preset || Object.hasOwn(scenario.presets, String(entered.preset)))
      .map(({ scenario: { id, title, presets }, preset }) =>
        preset && !entered.preset
          ? toOption(`${id} ${preset}`, `${title}: ${presets[preset]?.title}`)
          : toOption(id, title),
      );
  const certain = resolveScenario(String(entered.scenario ?? ''), scenarios);
  if (!certain) return [];
  return listVariants(option, certain.scenario, { preset: certain.preset, ...entered }).filter(
    ({ value, description }) => `${value} ${description}`.toLowerCase().includes(query.toLowerCase()),
  );
}

function listVariants(
  option: string,
  scenario: Scenario,
  { preset, against, animate }: Readonly<Record<string, unknown>>,
): SelectOption[] {
  const { presets, mutants } = scenario;
  const presetOptions = Object.entries(presets).map(([name, { title }]) => toOption(name, title));
  if (option === 'preset') return presetOptions.filter(({ value }) => value !== against);
  if (option !== 'against' || /^(true|on)$/.test(String(animate))) return [];
  return [
    ...presetOptions.filter(({ value }) => value !== (preset ?? getDefaultPreset(scenario))),
    ...Object.entries(mutants).map(([name, { description }]) => toOption(name, description)),
  ];
}
