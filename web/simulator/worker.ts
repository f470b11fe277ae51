/** The Web Worker that runs simulations. It answers each `RunRequest` with a `RunResponse`. */

import type { Scenario } from '@quorum/sim';
import {
  describeScenario,
  explainInjectedFaults,
  extendRunPastReaction,
  formatSimulateCommandArgs,
  listEffectiveSettings,
  RunAbortedError,
  recordPlayback,
  resolveRunRequest,
} from '@quorum/sim';
import { InvalidInputError } from '@quorum/util';
import { buildExplanation, runContrast } from './explanation.ts';
import {
  type CompletedRun,
  LOADED_MESSAGE,
  RUN_TIME_LIMIT_MS,
  type RunCheck,
  type RunRequest,
  type RunResponse,
} from './worker-messages.ts';

/** The page is blocked while it receives a playback. The recorder's own limits keep nearly every run far below this. */
const MAX_PLAYBACK_CHARACTERS = 16_000_000;

addEventListener('message', async ({ data }: MessageEvent<RunRequest | RunCheck>) =>
  postMessage(await respond(data)),
);

async function respond(request: RunRequest | RunCheck): Promise<RunResponse> {
  // The bundler turns every file that matches this pattern into a chunk of its own.
  const module: { default: Scenario } | undefined = await import(
    `../../scenarios/${request.scenario}/scenario.ts`
  ).catch(() => undefined);
  if (!module) return {};
  postMessage(LOADED_MESSAGE);
  const scenario = describeScenario(module.default);
  try {
    if ('isCheckOnly' in request) {
      listEffectiveSettings(module.default, request);
      return { scenario };
    }
    return { scenario, run: runScenario(module.default, request) };
  } catch (error) {
    return { scenario, error: describeError(error) };
  }
}

function chooseRun(scenario: Scenario, request: RunRequest): ReturnType<typeof resolveRunRequest> {
  return 'interventions' in request ? { runConfig: request } : resolveRunRequest(scenario, request);
}

function runScenario(scenario: Scenario, request: RunRequest): CompletedRun {
  const { runConfig: config, presetNotice } = chooseRun(scenario, request);
  const deadline = performance.now() + RUN_TIME_LIMIT_MS;
  const options = { shouldAbort: () => performance.now() > deadline };
  const { run, playback } = recordPlayback(scenario, config, options);
  if (JSON.stringify(playback).length > MAX_PLAYBACK_CHARACTERS)
    throw new InvalidInputError('This run is too large to show. Try a shorter run or fewer nodes.');
  const args = formatSimulateCommandArgs(scenario, playback.config);
  return {
    playback,
    explanation: buildExplanation(run),
    presetNotice,
    contrast:
      'contrastIndex' in request && request.contrastIndex !== undefined
        ? runContrast(run, request.contrastIndex, options)
        : undefined,
    command: args && `/simulate ${args}`,
    extendedConfig: extendRunPastReaction(scenario, playback.config, options),
    faultExplanation: explainInjectedFaults(run, options),
    settings: listEffectiveSettings(scenario, playback.config),
  };
}

function describeError(error: unknown): string {
  if (error instanceof RunAbortedError)
    return `This run needs more than ${RUN_TIME_LIMIT_MS / 1000} seconds to simulate. ${error.message}.`;
  if (error instanceof InvalidInputError) return error.message;
  console.error(error);
  return 'The simulator failed on this run. Try another seed or other settings.';
}
