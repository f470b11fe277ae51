/** A scenario as JSON data, for menus and parameter controls that do not load its code. */
import { mapValues, pick } from 'es-toolkit/object';
import type { ParamDefinition } from './params.ts';
import { stringifyRunSettings } from './run-config.ts';
import type { Scenario } from './scenario.ts';

export interface ScenarioCatalogEntry {
  /** It is also the id of the scenario's lesson. */
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  /** The id of the course topic. */
  readonly topic: string;
  /** The names of the presets that have a story. */
  readonly featuredPresets: readonly string[];
  /** The featured presets come first, and the first of all is the default. */
  readonly presets: Readonly<Record<string, PresetSummary>>;
}

interface PresetSummary {
  readonly title: string;
  readonly description: string;
  /** The buggy variant that the preset runs. */
  readonly mutant?: string;
}

export interface ScenarioDescription extends ScenarioCatalogEntry {
  /** `settings` holds the parameter values that differ from the defaults, as a user would type them. */
  readonly presets: Readonly<
    Record<string, PresetSummary & { readonly settings: Readonly<Record<string, string>> }>
  >;
  readonly params: Readonly<Record<string, Omit<ParamDefinition<unknown>, 'parse'>>>;
  /** The buggy variants. `breaks` names the property that each one violates. */
  readonly mutants: Readonly<Record<string, { readonly description: string; readonly breaks: string }>>;
  readonly sources: readonly string[];
}

const summarizePreset = ({ title, description, mutant }: PresetSummary): PresetSummary => ({
  title,
  description,
  ...(mutant !== undefined && { mutant }),
});

/** @public `bin/build/simulator-plugin.mjs` calls it at build time. */
export const createCatalogEntry = ({
  id,
  title,
  summary,
  topic,
  presets,
  stories = {},
}: Scenario): ScenarioCatalogEntry => ({
  id,
  title,
  summary,
  topic,
  featuredPresets: Object.keys(stories),
  presets: mapValues({ ...pick(presets, Object.keys(stories)), ...presets }, summarizePreset),
});

export const describeScenario = (scenario: Scenario): ScenarioDescription => ({
  ...createCatalogEntry(scenario),
  presets: mapValues(scenario.presets, (preset) => ({
    ...summarizePreset(preset),
    settings: stringifyRunSettings(preset.settings),
  })),
  params: mapValues(scenario.params, ({ parse: _parse, ...definition }) => definition),
  mutants: mapValues(scenario.mutants, ({ description, breaks }) => ({ description, breaks })),
  sources: scenario.sources,
});
