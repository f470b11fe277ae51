/** Asks what to compare a run with, in menus or in a form. Every value is valid for the `against` option. */

import {
  createRunConfig,
  describeDurationDistribution,
  type ParamDefinition,
  type RunConfig,
  type Scenario,
  stringifyRunSettings,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { capitalize, formatPercent, InvalidInputError, truncateAtWord } from '@quorum/util';
import { SELECT_MENU_LIMITS } from '../../../bot/paged-menu.ts';
import { buttons, type Form, type MessageBlock, type SelectOption, text } from '../../../chat/index.ts';
import { simulateActions } from '../../run-view/index.ts';

export function buildComparisonPicker(
  runId: string,
  scenario: Scenario,
  runConfig: RunConfig,
): MessageBlock[] {
  const mutantOptions = Object.entries(scenario.mutants).map(([name, { description, breaks }]) =>
    createOption(name, description, `Fails the check: ${breaks}`),
  );
  const presetOptions = Object.entries(scenario.presets)
    .filter(([name]) => name !== runConfig.preset)
    .map(([name, { title, description }]) => createOption(name, title, description));
  const lists = {
    'A buggy variant': mutantOptions,
    'Another preset': presetOptions,
    'A different setting': suggestParamChanges(scenario, runConfig),
  };
  return [
    text(
      `**${scenario.title}: ${scenario.presets[runConfig.preset]?.title}.** What do you want to compare it with?`,
    ),
    ...Object.entries(lists).flatMap(([placeholder, candidates], i): MessageBlock[] => {
      const options = candidates.slice(0, SELECT_MENU_LIMITS.options);
      const action = simulateActions.beside.id({ runId, listIndex: i });
      return options.length > 0 ? [{ kind: 'select', action, placeholder, options }] : [];
    }),
    buttons({ action: simulateActions.typed.id({ runId }), label: 'Custom settings' }),
  ];
}

export const buildComparisonForm = (runId: string): Form => ({
  action: simulateActions.typed.id({ runId }),
  title: 'Compare with',
  submit: 'Run both',
  fields: [
    {
      kind: 'line',
      name: 'against',
      label: 'Settings for the second run',
      hint: 'Enter name=value pairs separated by spaces, such as nodes=3 loss=0.1',
      required: true,
      maxLength: 100,
    },
  ],
});

/** A title that is too long for the label continues in the description. */
function createOption(value: string, title: string, description: string): SelectOption {
  const label = capitalize(title);
  if (label.length <= SELECT_MENU_LIMITS.label)
    return { value, label, description: truncateAtWord(description, SELECT_MENU_LIMITS.label) };
  const end = label.lastIndexOf(' ', SELECT_MENU_LIMITS.label - 2);
  return {
    value,
    label: `${label.slice(0, end)} …`,
    description: truncateAtWord(`…${label.slice(end)}`, SELECT_MENU_LIMITS.label),
  };
}

/** The length of a run is not worth comparing. */
const DURATION_PARAMS = ['duration', 'simSeconds'];

/**
 * Suggests reverting this preset's settings or applying those of similar presets, since the scenario's author
 * found that they matter. It keeps only valid configs with the same node roles, because another variant's
 * settings would have no effect.
 */
function suggestParamChanges(scenario: Scenario, runConfig: RunConfig): SelectOption[] {
  const roles = getRoleSignature(scenario, runConfig);
  const hasSameRoles = (other: RunConfig) => getRoleSignature(scenario, other) === roles;
  const currentSettings = {
    ...stringifyRunSettings(scenario.presets[runConfig.preset]?.settings),
    ...runConfig.settings,
  };
  const similarSettings = Object.entries(scenario.presets)
    .filter(([name]) => hasSameRoles(createRunConfig(scenario, name)))
    .map(([, { settings }]) => stringifyRunSettings(settings));
  // Choices come first because they change what the protocol does, while numbers only change how much.
  const getRank = (name: string) => (scenario.params[name]?.choices ? 0 : 1);
  const names = [...new Set([currentSettings, ...similarSettings].flatMap(Object.keys))].sort(
    (a, b) => getRank(a) - getRank(b),
  );
  return names.flatMap((name) => {
    const param = scenario.params[name];
    if (!param || DURATION_PARAMS.includes(name)) return [];
    const currentValue = currentSettings[name] ?? param.default;
    return [
      ...new Set([
        param.default,
        ...similarSettings.flatMap((settings) => settings[name] ?? []),
        ...(param.choices ?? []),
      ]),
    ]
      .filter(
        (value) =>
          value !== currentValue &&
          /^\S{1,50}$/.test(value) &&
          hasSameRoles({ ...runConfig, settings: { ...runConfig.settings, [name]: value } }),
      )
      .slice(0, param.choices?.length ?? 1)
      .map((value) => ({
        value: `${name}=${value}`,
        label: truncateAtWord(
          `${formatParamName(name)}: ${formatParamValue(param, value)} instead of ${formatParamValue(param, currentValue)}`,
          SELECT_MENU_LIMITS.label,
        ),
        description: truncateAtWord(param.description, SELECT_MENU_LIMITS.label),
      }));
  });
}

/** Returns the run's node roles as a string, or `undefined` if the config is invalid. */
function getRoleSignature(scenario: Scenario, runConfig: RunConfig): string | undefined {
  try {
    return [
      ...new Set(validateAndResolveRunConfig(scenario, runConfig).actors.map(({ role }) => role)),
    ].join();
  } catch (error) {
    if (error instanceof InvalidInputError) return undefined;
    throw error;
  }
}

const formatParamName = (name: string): string =>
  name.charAt(0).toUpperCase() + name.slice(1).replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

function formatParamValue({ type, unit }: ParamDefinition<unknown>, value: string): string {
  if (type === 'distribution') return describeDurationDistribution(value).replaceAll(' ms', ` ${unit}`);
  const [kind, rate, factor] = value.split(':');
  if (type === 'arrivals')
    return `${rate ?? kind}/s${kind === 'burst' ? ` with a ${factor}× burst` : kind === 'constant' ? ' at a constant rate' : ''}`;
  if (type === 'int' && /^[a-z]{3,}s$/.test(unit)) return value;
  return unit === 'share' ? formatPercent(Number(value)) : `${value.replaceAll(':', ' ')} ${unit}`.trim();
}
