/** Separates the words of a request from its options, wherever each was typed. */

import { createRunConfig, parseRunSettingPairs, type ScenarioRegistry } from '@quorum/sim';
import { findClosestMatch } from '@quorum/util';
import { partition } from 'es-toolkit';
import * as z from 'zod';
import { tokenizeArguments, validateCommandOptions } from '../../../bot/argument-parser.ts';
import type { ChatEvent } from '../../../chat/index.ts';

export const simulateInput = z.object({
  scenario: z
    .string()
    .optional()
    .describe('What to simulate, in your own words. Leave it out to see an example and the list.')
    .meta({ hasAutocomplete: true }),
  preset: z
    .string()
    .optional()
    .describe('The preset to run. Defaults to a featured one.')
    .meta({ hasAutocomplete: true }),
  seed: z.coerce
    .number()
    .int()
    .min(0)
    .optional()
    .describe('The random seed. The same seed always produces the same run.'),
  set: z
    .string()
    .max(1000)
    .optional()
    .describe('Parameters to change, such as nodes=5 loss=0.1')
    .meta({ takesRemainingTokens: true }),
  animate: z.boolean().optional().describe('Show the run as an animation'),
  against: z
    .string()
    .max(200)
    .optional()
    .describe('Compare with another preset, a buggy variant, or a setting such as preVote=on')
    .meta({ hasAutocomplete: true }),
});

export type SimulateInput = z.output<typeof simulateInput>;

/** Discord writes an option as `name:value`, which is what a learner copies from it. */
const DISCORD_OPTION = /(?<=^|\s)(scenario|preset|seed|animate|against|set):(?=\S)/g;

export interface SimulateRequest extends Omit<SimulateInput, 'scenario' | 'set'> {
  /** What to simulate: IDs, a saved run's ID or the learner's own words. */
  readonly subject: string;
  readonly settings: Record<string, string>;
}

/**
 * A typed line spreads its words over `scenario`, `preset` and `set`, and in Discord, a whole line is often pasted into
 * `scenario`. The result has a `preset` only if the learner named that option.
 *
 * @throws UserError if an option has an invalid value.
 */
export function parseRequest(
  { scenario = '', preset, seed, set = '', against, ...rest }: SimulateInput,
  chatEvent: ChatEvent,
  scenarios: ScenarioRegistry,
): SimulateRequest {
  const isPresetNamed = isOptionNamed('preset', chatEvent) && !preset?.includes('=');
  // A bare number is the seed in "raft election 8", but not in "raft figure 8".
  const isSeed =
    preset === undefined ||
    isPresetNamed ||
    isOptionNamed('seed', chatEvent) ||
    (scenarios.ids.includes(scenario) && Object.hasOwn(scenarios.get(scenario).presets, preset ?? ''));
  // The word after the seed's position lands in `against`, as "nodes" does in "raft with 3 nodes."
  const isComparison = isOptionNamed('against', chatEvent) || (isSeed && !isOptionNamed('seed', chatEvent));
  const [pairs, words] = partition(
    [
      scenario,
      isPresetNamed ? '' : (preset ?? ''),
      isSeed ? '' : String(seed ?? ''),
      isComparison ? '' : (against ?? ''),
      set,
    ].flatMap((text) => tokenizeArguments(text.replace(DISCORD_OPTION, '$1='))),
    (token) => /^[\w.-]+=/.test(token),
  );
  const [options, settings] = partition(pairs, (pair) =>
    /^(scenario|preset|seed|animate|against|set)=/.test(pair),
  );
  const {
    scenario: named = '',
    set: more = '',
    ...pasted
  } = validateCommandOptions(parseRunSettingPairs(options), 'simulate', simulateInput) as SimulateInput;
  return {
    ...(isPresetNamed && { preset: preset?.trim().toLowerCase().replaceAll(' ', '-') || undefined }),
    ...(isSeed && { seed }),
    ...pasted,
    ...(isComparison && against !== undefined && { against }),
    ...rest,
    subject: [named, ...words].join(' ').trim(),
    settings: parseRunSettingPairs([...settings, ...tokenizeArguments(more)]),
  };
}

function isOptionNamed(name: string, event: ChatEvent): boolean {
  const pattern = new RegExp(`\\b${name}=`, 'i');
  if (event.kind === 'command')
    return event.options?.[name] !== undefined || pattern.test(event.argumentText ?? '');
  return event.kind === 'message'
    ? pattern.test(event.text)
    : event.kind === 'press' && pattern.test(event.action);
}

/** @throws InvalidInputError with the list of presets, if the subject is like `raft leadr-crash`. */
export function rejectMistypedPreset(subject: string, scenarios: ScenarioRegistry): void {
  const [, id = '', preset = ''] = /^(\S+) (\w+-\S+)$/.exec(subject) ?? [];
  if (scenarios.ids.includes(id) && findClosestMatch(preset, Object.keys(scenarios.get(id).presets)))
    createRunConfig(scenarios.get(id), preset);
}
