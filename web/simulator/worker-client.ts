/** Sends runs to the one Web Worker that all simulations on the page share. */
import workerFileName from 'virtual:simulator-worker';
import { createUnknownScenarioError } from '@quorum/sim';
import { createWorkerClient } from '../lib/workers.ts';
import { findCatalogEntry, SCENARIO_CATALOG } from './catalog.ts';
import { RUN_TIME_LIMIT_MS, type RunRequest, type RunResponse } from './worker-messages.ts';

/** The worker normally stops a long run itself. This also allows for downloading the scenario. */
const WORKER_TIMEOUT_MS = RUN_TIME_LIMIT_MS * 4;

const worker = createWorkerClient<RunRequest, RunResponse>(workerFileName, WORKER_TIMEOUT_MS);
/** A worker remembers a failed import, so it must be replaced before it can load one of these scenarios. */
const failedScenarios = new Set<string>();

/**
 * Runs a simulation after those that were requested earlier. It resolves to undefined if `signal` was aborted before
 * the run's turn, and to an empty response if the simulator could not be downloaded. It never rejects.
 */
export function runInWorker(request: RunRequest, signal: AbortSignal): Promise<RunResponse | undefined> {
  if (!findCatalogEntry(request.scenario)) {
    const ids = SCENARIO_CATALOG.map(({ id }) => id);
    return Promise.resolve({ error: createUnknownScenarioError(request.scenario, ids).message });
  }
  return worker.enqueue(async () => (signal.aborted ? undefined : sendToWorker(request).catch(() => ({}))));
}

async function sendToWorker(request: RunRequest): Promise<RunResponse> {
  if (failedScenarios.has(request.scenario) && navigator.onLine) {
    worker.stop();
    failedScenarios.clear();
  }
  const response = await worker.send(request);
  if (response === 'error') return {};
  if (response === 'timeout')
    return { error: 'This run took too long and was stopped. Try a shorter run or fewer nodes.' };
  if (!response.scenario) failedScenarios.add(request.scenario);
  return response;
}
