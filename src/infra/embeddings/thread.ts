import { extname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { codeRoot } from '../content-loader.ts';
import { EMBEDDING_FILES } from './files.ts';
import { getRuntimeFolder, ModelSetupError } from './installation.ts';
import { NativeCallLock } from './native-call-lock.ts';
import type { EmbeddingWorkerData } from './worker.ts';

export interface EmbeddingThread {
  /** Returns `undefined` if the thread has failed or is closed. Calls must not overlap. */
  embedText(text: string): Promise<Float32Array | undefined>;
  close(): Promise<void>;
}

const WORKER_FILE = join(codeRoot, `src/infra/embeddings/worker${extname(import.meta.url)}`);

/**
 * Loads the model in a worker thread, which keeps the process alive only while it is working. It doesn't use the worker
 * pool, because the pool terminates a thread that is slow (see `NativeCallLock`).
 *
 * @param onFailure Is called if the thread fails after it has started.
 * @throws ModelSetupError if the model doesn't load or can't embed a test sentence.
 */
export async function startEmbeddingThread(
  modelFolder: string,
  onFailure: (error: Error) => void,
): Promise<EmbeddingThread> {
  // ONNX Runtime otherwise stores a device ID and reports usage to Microsoft. Native code sees only the main thread's
  // environment, so this can't be set in the worker (tools/findings/onnxruntime-node-enables-telemetry.sh).
  process.env.ORT_DISABLE_TELEMETRY = '1';
  const lock = new NativeCallLock();
  const workerData: EmbeddingWorkerData = {
    runtimeFolder: getRuntimeFolder(modelFolder),
    weightsFile: join(modelFolder, EMBEDDING_FILES.weights.path),
    tokenizerFile: join(modelFolder, EMBEDDING_FILES.tokenizer.path),
    tokenizerConfigFile: join(modelFolder, EMBEDDING_FILES.tokenizerConfig.path),
    lockBuffer: lock.buffer,
  };
  const worker = new Worker(WORKER_FILE, { workerData, resourceLimits: { maxOldGenerationSizeMb: 128 } });
  const closeLock = () => lock.close();
  process.on('exit', closeLock);

  let resolvePending: (vector?: Float32Array) => void = () => {};
  let hasExited = false;
  let failure: Error | undefined;
  worker.on('message', (vector) => resolvePending(vector));
  worker.on('error', (error: Error) => {
    failure = error;
  });
  worker.on('exit', () => {
    hasExited = true;
    process.off('exit', closeLock);
    resolvePending();
  });

  async function embedText(text: string): Promise<Float32Array | undefined> {
    if (hasExited) return undefined;
    worker.ref();
    worker.postMessage(text);
    const vector = await new Promise<Float32Array | undefined>((resolve) => {
      resolvePending = resolve;
    });
    worker.unref();
    return vector;
  }

  if (!(await embedText('This sentence tests the model.')))
    throw new ModelSetupError(`The model's runtime failed to start: ${failure?.message.split('\n')[0]}.`);
  worker.on('error', onFailure);
  return {
    embedText,
    async close() {
      lock.close();
      await worker.terminate();
    },
  };
}
