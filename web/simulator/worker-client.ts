/** Sends runs to the one Web Worker that all simulations on the page share. */
import workerFileName from 'virtual:simulator-worker';
import { createUnknownScenarioError } from '@quorum/sim';
import { findCatalogEntry, SCENARIO_CATALOG } from './catalog.ts';
import {
  LOADED_MESSAGE,
  RUN_TIME_LIMIT_MS,
  type RunCheck,
  type RunRequest,
  type RunResponse,
} from './worker-messages.ts';

/** The part of the Trusted Types API that is needed here, which TypeScript's DOM library lacks. */
declare const trustedTypes:
  | {
      createPolicy(
        name: string,
        rules: { createScriptURL(): string },
      ): { createScriptURL(input: ''): string };
    }
  | undefined;

/** The worker normally stops a long run itself. Downloading the scenario and running it each get this long. */
const WORKER_TIMEOUT_MS = RUN_TIME_LIMIT_MS * 4;

const WORKER_URL = new URL(workerFileName, import.meta.url).href;
/** The content security policy requires this. It ignores its input, so it cannot be used to load any other script. */
const policy =
  typeof trustedTypes === 'undefined'
    ? undefined
    : trustedTypes.createPolicy('worker', { createScriptURL: () => WORKER_URL });

let worker: Worker | undefined;
/** Runs take turns, because a response doesn't name its request. */
let lastRun: Promise<unknown> = Promise.resolve();
/** A worker remembers a failed import, so it must be replaced before it can load one of these scenarios. */
const failedScenarios = new Set<string>();

/**
 * Runs a simulation after those that were requested earlier. It resolves to undefined if `signal` was aborted before
 * the run's turn, and to an empty response if the simulator could not be downloaded. It never rejects.
 */
export function runInWorker(
  request: RunRequest | RunCheck,
  signal: AbortSignal,
): Promise<RunResponse | undefined> {
  if (!findCatalogEntry(request.scenario)) {
    const ids = SCENARIO_CATALOG.map(({ id }) => id);
    return Promise.resolve({ error: createUnknownScenarioError(request.scenario, ids).message });
  }
  const run = lastRun.then(() => (signal.aborted ? undefined : sendToWorker(request).catch(() => ({}))));
  lastRun = run;
  return run;
}

/** The next run starts a new worker. */
function stopWorker(): void {
  worker?.terminate();
  worker = undefined;
}

function sendToWorker(request: RunRequest | RunCheck): Promise<RunResponse> {
  return new Promise((resolve) => {
    if (failedScenarios.has(request.scenario) && navigator.onLine) {
      stopWorker();
      failedScenarios.clear();
    }
    worker ??= new Worker(policy?.createScriptURL('') ?? WORKER_URL, { type: 'module' });
    const giveUp = (response: RunResponse) => {
      clearTimeout(timeout);
      stopWorker();
      resolve(response);
    };
    let timeout = setTimeout(() => giveUp({}), WORKER_TIMEOUT_MS);
    worker.onerror = () => giveUp({});
    worker.onmessage = ({ data }: MessageEvent<RunResponse | typeof LOADED_MESSAGE>) => {
      clearTimeout(timeout);
      if (data === LOADED_MESSAGE) {
        const error = 'This run took too long and was stopped. Try a shorter run or fewer nodes.';
        timeout = setTimeout(() => giveUp({ error }), WORKER_TIMEOUT_MS);
        return;
      }
      if (!data.scenario) failedScenarios.add(request.scenario);
      resolve(data);
    };
    worker.postMessage(request);
  });
}
