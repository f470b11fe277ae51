import type { AppLogger } from '../../chat/adapter.ts';
import { createCorpusStore } from './corpus-store.ts';
import { downloadModelFiles } from './download.ts';
import { EMBEDDING_MODEL_NAME, EMBEDDING_SOURCE } from './files.ts';
import { getRuntimeState, verifyInstallation } from './installation.ts';
import { createEmbeddingModel, type EmbeddingModel } from './model.ts';
import { startEmbeddingThread } from './thread.ts';

export interface LocalEmbeddingModel extends EmbeddingModel {
  /** Stops the thread. This is optional, because an idle model doesn't keep the process alive. */
  close(): Promise<void>;
}

export interface OpenModelOptions {
  /** The limit for one call to `embed`. Defaults to 5,000, after which a user is better served by keywords. */
  readonly timeoutMs?: number;
  /** Is called if the model fails after it has loaded. From then on, only cached texts can be embedded. */
  onFailure?(error: Error): void;
}

/**
 * Verifies and loads the model in a folder that `quorum model install` has filled. It downloads nothing.
 *
 * @returns The model, or `undefined` if it was never installed.
 * @throws ModelSetupError if the installation is outdated, incomplete or damaged.
 */
export async function openEmbeddingModel(
  modelFolder: string,
  { timeoutMs = 5000, onFailure = () => {} }: OpenModelOptions = {},
): Promise<LocalEmbeddingModel | undefined> {
  if (getRuntimeState(modelFolder) === 'missing') return undefined;
  await verifyInstallation(modelFolder, EMBEDDING_SOURCE);
  const { embedText, close } = await startEmbeddingThread(modelFolder, onFailure);
  return {
    ...createEmbeddingModel({
      name: EMBEDDING_MODEL_NAME,
      embedText,
      corpusStore: createCorpusStore(modelFolder),
      timeoutMs,
    }),
    close,
  };
}

/**
 * Starts the model for a server, which must not wait for it or fail because of it. Missing or damaged weights are
 * downloaded in the background, and a failure is logged as one warning.
 *
 * @returns `undefined` if the model was never installed. Otherwise, a model whose `embed` returns `undefined` until
 *   `ready` has resolved to true.
 */
export function startEmbeddingModel(
  modelFolder: string,
  hubUrl: string,
  log: AppLogger,
): (EmbeddingModel & { readonly ready: Promise<boolean> }) | undefined {
  if (getRuntimeState(modelFolder) === 'missing') return undefined;
  let model: EmbeddingModel | undefined;
  let loggedPercent = -1;
  const onProgress = (receivedBytes: number, totalBytes: number) => {
    const percent = 25 * Math.floor((4 * receivedBytes) / totalBytes);
    if (percent > loggedPercent)
      log.info({ notice: true, totalBytes }, `downloading the local model: ${percent}%`);
    loggedPercent = percent;
  };
  const onFailure = (error: Error) =>
    log.warn(
      { reason: error.message },
      'the local model is unavailable, so text is matched by keywords; run `quorum model install` and restart',
    );
  const load = async () => {
    try {
      await downloadModelFiles(modelFolder, { hubUrl, source: EMBEDDING_SOURCE, onProgress });
      model = await openEmbeddingModel(modelFolder, { onFailure });
      log.info({ model: EMBEDDING_MODEL_NAME }, 'the local model is ready');
    } catch (error) {
      onFailure(error as Error);
    }
    return model !== undefined;
  };
  return {
    name: EMBEDDING_MODEL_NAME,
    embed: async (texts, options) => model?.embed(texts, options),
    ready: load(),
  };
}
