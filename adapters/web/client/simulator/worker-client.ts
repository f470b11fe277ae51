/** Sends runs to the one Web Worker that all simulations on the page share. */
import workerFileName from 'virtual:simulator-worker';
import { createUnknownScenarioError } from '../../../../src/sim/run-path.ts';
import { createWorkerStarter } from '../lib/workers.ts';
import { findCatalogEntry, SCENARIO_CATALOG } from './catalog.ts';
import { RUN_TIME_LIMIT_MS, type RunRequest, type RunResponse } from './worker-messages.ts';

/** The worker normally stops a long run itself. This also allows for downloading the scenario. */
const WORKER_TIMEOUT_MS = RUN_TIME_LIMIT_MS * 4;

const startWorker = createWorkerStarter(workerFileName);
let worker: Worker | undefined;
/** A worker remembers a failed import, so it must be replaced before it can load one of these scenarios. */
const failedScenarios = new Set<string>();
let queue: Promise<unknown> = Promise.resolve();

/**
 * Runs a simulation after those that were requested earlier. It resolves to undefined if `signal` was aborted before
 * the run's turn, and to an empty response if the simulator could not be downloaded. It never rejects.
 */
export function runInWorker(request: RunRequest, signal: AbortSignal): Promise<RunResponse | undefined> {
  if (!findCatalogEntry(request.scenario)) {
    const ids = SCENARIO_CATALOG.map(({ id }) => id);
    return Promise.resolve({ error: createUnknownScenarioError(request.scenario, ids).message });
  }
  const response = queue.then(() => (signal.aborted ? undefined : sendToWorker(request).catch(() => ({}))));
  queue = response;
  return response;
}

function stopWorker(): void {
  worker?.terminate();
  worker = undefined;
  failedScenarios.clear();
}

function sendToWorker(request: RunRequest): Promise<RunResponse> {
  return new Promise((resolve) => {
    if (failedScenarios.has(request.scenario) && navigator.onLine) stopWorker();
    worker ??= startWorker();
    const giveUp = (response: RunResponse) => {
      clearTimeout(timeout);
      stopWorker();
      resolve(response);
    };
    const timeout = setTimeout(giveUp, WORKER_TIMEOUT_MS, {
      error: 'This run took too long and was stopped. Try a shorter run or fewer nodes.',
    });
    worker.onerror = () => giveUp({});
    worker.onmessage = ({ data }: MessageEvent<RunResponse>) => {
      clearTimeout(timeout);
      if (!data.scenario) failedScenarios.add(request.scenario);
      resolve(data);
    };
    worker.postMessage(request);
  });
}
