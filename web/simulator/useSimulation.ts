import type { ScenarioDescription } from '@quorum/sim';
import { useCallback, useEffect, useState } from 'react';
import { ConnectionError } from '../lib/http.ts';
import { runInWorker } from './worker-client.ts';
import type { CompletedRun, RunRequest } from './worker-messages.ts';

export type { RunRequest } from './worker-messages.ts';

/** The fields of `CompletedRun` belong to this scenario's latest run that succeeded. */
export interface Simulation extends Partial<CompletedRun> {
  /** The presets, parameters and buggy variants. It is available even if the settings are invalid. */
  readonly scenario?: ScenarioDescription;
  /** Why the current request failed. Show it with `ErrorMessage`. */
  readonly error?: Error;
  /** Whether the current request is still running, in which case `playback` is the previous run's. */
  readonly isRunning: boolean;
  /** Runs the request again, after a connection error. */
  retry(): void;
}

interface LatestResult extends Omit<Simulation, 'isRunning' | 'retry'> {
  readonly requestJson: string;
  readonly scenarioId: string;
}

/**
 * Runs a simulation in a Web Worker, and again whenever the request's content changes. Without a request, it runs
 * nothing. To change a run, derive the next request from `playback.config`.
 */
export function useSimulation(request: RunRequest | undefined): Simulation {
  const requestJson = request && JSON.stringify(request);
  const [latest, setLatest] = useState<LatestResult>();
  const [attempt, setAttempt] = useState(0);
  const retry = useCallback(() => setAttempt((count) => count + 1), []);

  // biome-ignore lint/correctness/useExhaustiveDependencies: A new attempt repeats the same request.
  useEffect(() => {
    if (requestJson === undefined) return;
    const current: RunRequest = JSON.parse(requestJson);
    const controller = new AbortController();
    const { signal } = controller;
    void runInWorker(current, signal).then((response) => {
      if (!response || signal.aborted) return;
      const { scenario, run, error: message } = response;
      const error = run ? undefined : message === undefined ? new ConnectionError() : new Error(message);
      if (error instanceof ConnectionError) addEventListener('online', retry, { signal });
      setLatest((previous) => ({
        ...(previous?.scenarioId === current.scenario && previous),
        ...(scenario && { scenario }),
        ...run,
        error,
        requestJson,
        scenarioId: current.scenario,
      }));
    });
    return () => controller.abort();
  }, [requestJson, attempt, retry]);

  const isRunning = requestJson !== undefined && latest?.requestJson !== requestJson;
  if (!latest || latest.scenarioId !== request?.scenario) return { isRunning, retry };
  const { scenario, playback, explanation, contrast, command, extendedConfig, settings, error } = latest;
  return {
    scenario,
    playback,
    explanation,
    contrast: isRunning || error ? undefined : contrast,
    presetNotice: latest.presetNotice,
    faultExplanation: latest.faultExplanation,
    command,
    extendedConfig: isRunning ? undefined : extendedConfig,
    settings,
    error: isRunning ? undefined : error,
    isRunning,
    retry,
  };
}
