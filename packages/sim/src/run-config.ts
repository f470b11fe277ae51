/**
 * Parses chat or command-line input into a validated run config, and formats a run config as the command that
 * reproduces it.
 */

import { findClosestMatch, getElementOrThrow, InvalidInputError } from '@quorum/util';
import { assertNodeExists, FAULT_GRAMMAR, formatFaults, parseFaults } from './faults.ts';
import { type AnyParamDefinitions, numberParam, type ParamValues } from './params.ts';
import { parseArrivals } from './random.ts';
import type { ScheduledFault } from './run-types.ts';
import type { Actor, InjectedFault, RunConfig, Scenario, ScenarioPreset, UntimedFault } from './scenario.ts';
import { MODEL_CHECK_STEP_SPACING_US } from './schedule.ts';

/**
 * Parses pairs such as `nodes=5` and `loss=0.1` into a record of settings.
 * @throws InvalidInputError if a pair is not of the form name=value.
 */
export function parseRunSettingPairs(pairs: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const equals = pair.indexOf('=');
      if (equals < 1)
        throw new InvalidInputError(
          `Write parameters as name=value, such as nodes=5; got \`${pair.slice(0, 40)}\`.`,
        );
      return [pair.slice(0, equals), pair.slice(equals + 1)];
    }),
  );
}

/**
 * Returns the preset that a learner gets by naming only the scenario, which is its first featured one. Proofs, puzzles
 * and mutants that name no preset run the first in `presets`, so that featuring another never changes their results.
 */
export const getDefaultPreset = ({ stories, presets }: Scenario): string =>
  getElementOrThrow(Object.keys({ ...stories, ...presets }), 0);

/**
 * Checks whether these settings name a variant, and whatever else a contrast of the default story changes with it. Typing
 * them then changes the default run.
 */
export function isVariantOfferedByDefault(
  { stories = {} }: Scenario,
  typed: Readonly<Record<string, string | undefined>>,
): boolean {
  const [story] = Object.values(stories);
  if (!story || typed.variant === undefined) return false;
  return [story.contrast, ...(story.otherContrasts ?? [])].some(
    ({ settings }) =>
      settings.variant === typed.variant && Object.keys(settings).every((name) => name in typed),
  );
}

export const isMutantName = (scenario: Scenario, name: string): boolean =>
  Object.hasOwn(scenario.mutants, name);

/**
 * Builds the run config for a preset. A mutant named without a preset runs in the configuration known to
 * expose it.
 *
 * Two settings are special: `variant` names a mutant, or is `none` to select the correct protocol when the preset
 * runs a mutant. `inject` lists extra faults, each applied after all other events of its instant.
 * @throws InvalidInputError if the preset is unknown. The message suggests the closest name.
 * @example
 * const runConfig = createRunConfig(raft, 'leader-crash', { seed: 7, settings: { nodes: '3' } });
 */
export function createRunConfig(
  scenario: Scenario,
  preset?: string,
  overrides: Partial<Omit<RunConfig, 'scenario' | 'preset'>> = {},
): RunConfig {
  const { variant, inject, faults, ...settings } = overrides.settings ?? {};
  const requestedMutant = variant ?? overrides.mutant;
  const mutantDefaults =
    preset === undefined && requestedMutant !== NO_MUTANT ? getMutant(scenario, requestedMutant) : undefined;
  const name = preset ?? mutantDefaults?.preset ?? getElementOrThrow(Object.keys(scenario.presets), 0);
  const found = getPreset(scenario, name);
  const mutant = requestedMutant ?? found.mutant;
  const config: RunConfig = {
    scenario: scenario.id,
    preset: name,
    seed: overrides.seed ?? mutantDefaults?.seed ?? found.seed ?? 1,
    settings: {
      ...stringifyRunSettings(mutantDefaults?.settings),
      ...settings,
      ...(faults !== undefined && { faults: faults.replaceAll(' ', '') }),
    },
    interventions: overrides.interventions ?? [],
    ...(mutant !== undefined && mutant !== NO_MUTANT && { mutant }),
  };
  if (inject === undefined) return config;
  const { actors, params } = validateAndResolveRunConfig(scenario, config);
  const injectedFaults = parseFaults(inject, { scenario, runConfig: config, actors, params }).map(
    ({ at, ...fault }) => ({
      atUs: Math.round(at * 1000),
      ...fault,
    }),
  );
  return { ...config, interventions: [...config.interventions, ...injectedFaults] };
}

/** The value of the `variant` setting that selects the correct protocol instead of a mutant. */
export const NO_MUTANT = 'none';

export interface RunFileReaderOptions {
  /** Reads the file named by `trace:FILE`. Only the command line provides this. */
  readonly files?: (path: string) => string;
}

/** Everything about a run that is determined before its first event. */
export interface PreparedRun {
  readonly scenario: Scenario;
  readonly params: ParamValues<AnyParamDefinitions>;
  readonly actors: readonly Actor[];
  readonly faults: readonly ScheduledFault[];
  readonly endUs: number;
}

/** The names that scenarios give to the length of a run. */
const LENGTH_PARAMS = ['duration', 'simSeconds', 'copiesMs'];

/** A scenario that derives its length from its workload has none of those parameters, but accepts this `duration`. */
const MIN_DURATION = numberParam({
  description: 'minimum length of the run',
  unit: 'ms',
  default: 0,
  min: 0,
  max: 1_000_000_000,
});

/** Returns the parameter that sets the length of a run with these values, or undefined if the length is derived. */
export const findLengthParam = (
  scenario: Scenario,
  params: ParamValues<AnyParamDefinitions>,
): string | undefined =>
  LENGTH_PARAMS.find(
    (name) =>
      typeof params[name] === 'number' &&
      scenario.durationMs({ ...params, [name]: params[name] + 1 }) > scenario.durationMs(params),
  );

/**
 * Validates a run config and parses its parameters and faults.
 * @throws InvalidInputError with a message meant for the user.
 */
export function validateAndResolveRunConfig(
  scenario: Scenario,
  runConfig: RunConfig,
  options: RunFileReaderOptions = {},
): PreparedRun {
  const preset = getPreset(scenario, runConfig.preset);
  if (!Number.isSafeInteger(runConfig.seed) || runConfig.seed < 0)
    throw createInvalidSeedError(String(runConfig.seed));
  getMutant(scenario, runConfig.mutant);
  const { faults: faultText, ...set } = runConfig.settings;
  const isLengthDerived = !LENGTH_PARAMS.some((name) => Object.hasOwn(scenario.params, name));
  const minDurationMs = isLengthDerived ? MIN_DURATION.parse(set.duration ?? '0', 'duration') : 0;
  for (const name of Object.keys(set))
    if (!(isLengthDerived && name === 'duration')) assertParamExists(scenario, name);
  const settings = { ...stringifyRunSettings(preset.settings), ...set };
  const params = Object.fromEntries(
    Object.entries(scenario.params).map(([name, param]) => [
      name,
      param.type === 'arrivals'
        ? parseArrivals(settings[name] ?? param.default, name, options.files)
        : param.parse(settings[name] ?? param.default, name),
    ]),
  ) as ParamValues<AnyParamDefinitions>;
  const contradiction = scenario.validateParams?.(params);
  if (contradiction !== undefined) throw new InvalidInputError(contradiction);
  const actors = scenario.actors(params);
  const endUs = runConfig.schedule
    ? (runConfig.schedule.length + 2) * MODEL_CHECK_STEP_SPACING_US
    : Math.round(Math.max(scenario.durationMs(params), minDurationMs) * 1000);
  const planned = runConfig.schedule
    ? []
    : faultText === undefined
      ? (preset.faults ?? [])
      : parseFaults(faultText, { scenario, runConfig, actors, params });
  for (const fault of [...planned, ...runConfig.interventions])
    for (const id of [
      ...(fault.nodes ?? []),
      ...(fault.groups ?? []).flat(),
      ...(fault.from ?? []),
      ...(fault.to ?? []),
    ])
      if (!(fault.after && (id === '@sender' || id === '@receiver'))) assertNodeExists(id, scenario, actors);
  // Injected faults are allowed, so that stored runs keep working. Their verdicts say that they are not modeled.
  if (faultText !== undefined) for (const fault of planned) assertFaultIsMeaningful(scenario, params, fault);
  return {
    scenario,
    params,
    actors,
    endUs,
    faults: [
      ...planned.map((fault) => ({ ...fault, atUs: Math.round(fault.at * 1000) })),
      ...runConfig.interventions.map((fault) => ({ ...fault, at: fault.atUs / 1000, isInjected: true })),
    ],
  };
}

export const createInvalidSeedError = (seed: string): InvalidInputError =>
  new InvalidInputError(
    `seed must be ${Number(seed) > Number.MAX_SAFE_INTEGER ? `at most ${Number.MAX_SAFE_INTEGER}` : 'a whole number, 0 or greater'}; got \`${seed.slice(0, 20)}\`.`,
  );

/** Returns the value of each parameter that affects a run, as a user would type it. */
export function listEffectiveSettings(scenario: Scenario, runConfig: RunConfig): Record<string, string> {
  const { params } = validateAndResolveRunConfig(scenario, runConfig);
  const activeNames = scenario.listActiveParams?.(params);
  const settings = {
    ...stringifyRunSettings(getPreset(scenario, runConfig.preset).settings),
    ...runConfig.settings,
  };
  return Object.fromEntries(
    Object.entries(scenario.params)
      .filter(([name]) => activeNames?.includes(name) ?? true)
      .map(([name, param]) => [name, settings[name] ?? param.default]),
  );
}

/**
 * Rejects a fault that would demonstrate nothing in a run with these parameters.
 * @throws InvalidInputError with the scenario's explanation.
 */
export function assertFaultIsMeaningful(
  scenario: Scenario,
  params: ParamValues<AnyParamDefinitions>,
  fault: UntimedFault,
): void {
  const reason = scenario.rejectFault?.(params, fault);
  if (reason !== undefined) throw new InvalidInputError(reason);
}

export function getPreset(scenario: Scenario, name: string): ScenarioPreset<AnyParamDefinitions> {
  const found = Object.hasOwn(scenario.presets, name) ? scenario.presets[name] : undefined;
  if (found) return found;
  const names = Object.keys(scenario.presets);
  const hint = findClosestMatch(name, names);
  throw new InvalidInputError(
    `${scenario.id} has no preset \`${name.slice(0, 40)}\`.${hint ? ` Did you mean ${hint}?` : ''} Available presets: ${names.join(', ')}.`,
  );
}

export function getMutant(scenario: Scenario, name: string | undefined) {
  if (name === undefined) return undefined;
  if (isMutantName(scenario, name)) return scenario.mutants[name];
  const names = Object.keys(scenario.mutants);
  throw new InvalidInputError(
    `${scenario.id} has no buggy variant \`${name.slice(0, 40)}\`. Available variants: ${names.join(', ') || 'none'}.`,
  );
}

function assertParamExists(scenario: Scenario, name: string): void {
  if (Object.hasOwn(scenario.params, name)) return;
  const names = [...Object.keys(scenario.params), 'faults'];
  const hint = findClosestMatch(name, names);
  throw new InvalidInputError(
    `${scenario.id} has no parameter \`${name.slice(0, 40)}\`.${hint ? ` Did you mean ${hint}?` : ''} Available parameters: ${names.join(', ')} (for example, faults=${FAULT_GRAMMAR.split(',')[0]}).`,
  );
}

/** Converts setting values to the text that a user would type. */
export function stringifyRunSettings(
  set: Readonly<Record<string, string | number | boolean | undefined>> = {},
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(set).flatMap(([name, value]) =>
      value === undefined
        ? []
        : [[name, typeof value === 'boolean' ? (value ? 'on' : 'off') : String(value)]],
    ),
  );
}

/**
 * The command arguments that reproduce a run or a comparison, including parameters and faults. A schedule
 * found by the explorer cannot be expressed this way.
 */
interface RunArguments {
  /** Omitted when the named mutant implies its own preset. */
  readonly preset?: string;
  readonly seed: number;
  readonly settings: readonly (readonly [name: string, value: string])[];
  readonly against?: string;
}

/**
 * Formats the arguments of `/simulate` that reproduce a run, such as `raft preset=leader-crash seed=7
 * nodes=3`. Returns undefined for a schedule found by the explorer.
 */
export function formatSimulateCommandArgs(
  scenario: Scenario,
  runConfig: RunConfig,
  against?: RunConfig,
): string | undefined {
  const args = toRunArguments(scenario, runConfig, against);
  if (args === undefined) return undefined;
  const { preset, seed, settings } = args;
  return [
    scenario.id,
    ...(preset === undefined ? [] : [`preset=${preset}`]),
    `seed=${seed}`,
    // Spaces in values are insignificant, and a typed command is split on them.
    ...settings.map(([name, value]) => `${name}=${value.replaceAll(' ', '')}`),
    ...(args.against === undefined
      ? []
      : [`against=${args.against.includes(' ') ? `"${args.against}"` : args.against}`]),
  ].join(' ');
}

/**
 * Formats the arguments of `quorum simulate` that reproduce a run, quoted for a shell. Returns undefined for a
 * schedule found by the explorer.
 */
export function formatRunShellArguments(
  scenario: Scenario,
  runConfig: RunConfig,
  against?: RunConfig,
): string | undefined {
  const args = toRunArguments(scenario, runConfig, against);
  if (args === undefined) return undefined;
  return [
    scenario.id,
    ...(args.preset === undefined ? [] : [`--preset ${args.preset}`]),
    `--seed ${args.seed}`,
    ...args.settings.map(([name, value]) => `--set ${quoteForShell(`${name}=${value}`)}`),
    ...(args.against === undefined ? [] : [`--against ${quoteForShell(args.against)}`]),
  ].join(' ');
}

function toRunArguments(
  scenario: Scenario,
  runConfig: RunConfig,
  against: RunConfig | undefined,
): RunArguments | undefined {
  if (runConfig.schedule || against?.schedule) return undefined;
  const isPresetVariant = runConfig.mutant === scenario.presets[runConfig.preset]?.mutant;
  const versus = against && describeConfigDifference(runConfig, against);
  const namedMutant = versus ?? (isPresetVariant ? undefined : runConfig.mutant);
  const isMutantDefault =
    !isVariantOfferedByDefault(scenario, { variant: runConfig.mutant }) &&
    isMutantDefaultConfig(scenario, namedMutant, runConfig);
  return {
    ...(!isMutantDefault && { preset: runConfig.preset }),
    seed: runConfig.seed,
    settings: listRunSettings(isMutantDefault ? { ...runConfig, settings: {} } : runConfig, isPresetVariant),
    ...(versus !== undefined && { against: versus }),
  };
}

/** Lists a config's parameters, its variant unless the preset implies it, and its injected faults. */
export const listRunSettings = (
  { settings, mutant, interventions }: RunConfig,
  isPresetVariant: boolean,
): (readonly [name: string, value: string])[] => [
  ...Object.entries(settings),
  ...(isPresetVariant ? [] : [['variant', mutant ?? NO_MUTANT] as const]),
  ...toInjectSetting(interventions),
];

/**
 * Checks whether the config is the mutant's default, in which case the command can omit the preset and
 * settings.
 */
function isMutantDefaultConfig(
  scenario: Scenario,
  mutant: string | undefined,
  { preset, settings }: RunConfig,
): boolean {
  if (mutant === undefined || !Object.hasOwn(scenario.mutants, mutant)) return false;
  const defaultConfig = createRunConfig(scenario, undefined, { mutant });
  return (
    defaultConfig.preset === preset && JSON.stringify(defaultConfig.settings) === JSON.stringify(settings)
  );
}

/** Returns the `against` argument that turns the first config into the second. */
function describeConfigDifference(a: RunConfig, b: RunConfig): string {
  if (a.preset !== b.preset) return b.preset;
  const set = Object.entries(b.settings).filter(([name, value]) => a.settings[name] !== value);
  const addedFaults = toInjectSetting(b.interventions.slice(a.interventions.length));
  if (b.mutant !== undefined && b.mutant !== a.mutant && set.length + addedFaults.length === 0)
    return b.mutant;
  const mutantSetting = a.mutant === b.mutant ? [] : [['variant', b.mutant ?? NO_MUTANT] as const];
  const args = [...set, ...mutantSetting, ...addedFaults].map(
    ([name, value]) => `${name}=${value.replaceAll(' ', '')}`,
  );
  return args.length === 0 ? b.preset : args.join(' ');
}

const toInjectSetting = (faults: readonly InjectedFault[]): (readonly [string, string])[] =>
  faults.length === 0
    ? []
    : [['inject', formatFaults(faults.map(({ atUs, ...fault }) => ({ ...fault, at: atUs / 1000 })))]];

const quoteForShell = (word: string) =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
