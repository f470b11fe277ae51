/**
 * Lengthens a run until the system has reacted to what a user injected. The new length becomes one of the config's
 * settings, so a config that was saved without it still produces the same trace.
 */

import { InvalidInputError } from '@quorum/util';
import { type SimulationOptions, simulate } from './run.ts';
import { findLengthParam, stringifyRunSettings, validateAndResolveRunConfig } from './run-config.ts';
import type { RunConfig, Scenario, SimulationRun } from './scenario.ts';
import type { SettingChange } from './settings.ts';

/** How far past the injection to look for a reaction, in multiples of the run's length. */
const LOOKAHEAD = 2;
/** The share of the run's length that follows the reaction, so that its result can be seen. */
const MARGIN = 0.1;

/**
 * Returns a longer config if the run ends before the system has reacted to the last injected fault or request.
 * Returns undefined if the run is long enough, if it cannot be longer, or if `options` aborts the search.
 * @throws InvalidInputError if the config is invalid.
 */
export function extendRunPastReaction(
  scenario: Scenario,
  config: RunConfig,
  options: SimulationOptions = {},
): RunConfig | undefined {
  const { endUs } = validateAndResolveRunConfig(scenario, config);
  const injectedAtUs = Math.max(...config.interventions.map(({ atUs }) => atUs));
  if (config.schedule || config.interventions.length === 0 || injectedAtUs > endUs) return undefined;
  const longest = lengthenRun(scenario, config, injectedAtUs + LOOKAHEAD * endUs);
  if (!longest) return undefined;
  try {
    const probe = simulate(scenario, longest, options);
    const reactedAtUs = findEndOfReaction(probe, injectedAtUs, endUs);
    const extended =
      reactedAtUs > endUs ? lengthenRun(scenario, config, reactedAtUs + MARGIN * endUs) : undefined;
    // Some reactions, such as replicas converging, leave no mark in the trace, but a liveness check sees them.
    const { verdicts } = simulate(scenario, extended ?? config, { ...options, traceLimit: 0 });
    const needsMoreTime = verdicts.some(
      ({ property, kind, holds }) =>
        kind === 'eventually' &&
        !holds &&
        probe.verdicts.some((later) => later.property === property && later.holds),
    );
    return needsMoreTime ? longest : extended;
  } catch (error) {
    // The longer run was aborted or stalled, which is no reason to withhold the shorter one.
    if (error instanceof InvalidInputError) return undefined;
    throw error;
  }
}

/**
 * Checks whether a change only gives a run more time to react to its injected faults. A config doesn't record who
 * lengthened it, so this also covers a longer run that the user asked for.
 */
export const isExtension = (
  { scenario, runConfig, params }: Pick<SimulationRun, 'scenario' | 'runConfig' | 'params'>,
  { name, from = '0', to }: SettingChange,
): boolean =>
  runConfig.interventions.length > 0 &&
  [findLengthParam(scenario, params) ?? 'duration', 'settle'].includes(name) &&
  Number(to) > Number(from);

/**
 * Returns when something last happened for the first time since `fromUs`: a node entered a state, or a client's
 * operation ended with an outcome. Routine work only repeats these, so the reaction ends even if the system stays busy.
 * @param quietUs Whatever follows a pause of this length is not part of the reaction.
 */
function findEndOfReaction({ events }: SimulationRun, fromUs: number, quietUs: number): number {
  const clientsByOperation = new Map<number, string>();
  const seen = new Set<string>();
  let lastUs = fromUs;
  for (const event of events) {
    if (event.at > lastUs + quietUs) break;
    // An operation that was already under way may succeed without having met the fault.
    if (event.kind === 'invoke')
      clientsByOperation.set(event.op, `${event.process} ${event.at < fromUs ? 'before' : 'after'}`);
    if (event.at < fromUs || (event.kind !== 'state' && event.kind !== 'return')) continue;
    const change =
      event.kind === 'state'
        ? `${event.node} ${event.state}`
        : `${clientsByOperation.get(event.op)} ${event.outcome}`;
    if (!seen.has(change)) lastUs = event.at;
    seen.add(change);
  }
  return lastUs;
}

/** Returns a config that runs until about `untilUs`, or undefined if the scenario's limits allow no longer run. */
function lengthenRun(scenario: Scenario, config: RunConfig, untilUs: number): RunConfig | undefined {
  const { params, endUs } = validateAndResolveRunConfig(scenario, config);
  const name = findLengthParam(scenario, params);
  const { unit = 'ms', max = Number.POSITIVE_INFINITY } = (name && scenario.params[name]) || {};
  const unitUs = unit === 's' ? 1_000_000 : 1000;
  const current: number = name ? params[name] : endUs / unitUs;
  const length = Math.min(max, roundUpToTwoDigits(current + (untilUs - endUs) / unitUs));
  if (length <= current) return undefined;
  const changes: Record<string, number> = { [name ?? 'duration']: length };
  // Clients stop `settle` ms before the end. If they stopped any later, the part that the user has seen would change.
  if (name === 'duration' && typeof params.settle === 'number')
    changes.settle = Math.min(params.settle + length - current, scenario.params.settle?.max ?? length);
  if (scenario.validateParams?.({ ...params, ...changes }) !== undefined) return undefined;
  return { ...config, settings: { ...config.settings, ...stringifyRunSettings(changes) } };
}

function roundUpToTwoDigits(value: number): number {
  const unit = Math.max(1, 10 ** (Math.floor(Math.log10(value)) - 1));
  return Math.ceil(value / unit) * unit;
}
