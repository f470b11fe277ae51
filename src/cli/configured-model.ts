import { type LocalEmbeddingModel, openEmbeddingModel } from '../infra/embeddings/index.ts';
import { ModelSetupError } from '../infra/embeddings/installation.ts';
import { getEmbeddingModelFolder, readConfig } from '../lib/config.ts';
import { ConfigError } from '../lib/config-error.ts';

/** An evaluation must not fall back to keywords just because the machine is busy. */
const BATCH_TIMEOUT_MS = 600_000;

/**
 * Reads only the local model's settings, so that a malformed unrelated setting doesn't get in the way.
 *
 * @throws ConfigError if one of them is malformed.
 */
export function readModelSettings(): { readonly folder: string; readonly hubUrl: string } {
  const { DATABASE_URL, EMBEDDING_MODEL_DIR, HF_ENDPOINT } = process.env;
  const config = readConfig({ DATABASE_URL, EMBEDDING_MODEL_DIR, HF_ENDPOINT });
  return { folder: getEmbeddingModelFolder(config), hubUrl: config.HF_ENDPOINT };
}

/**
 * Opens the local model that the server would use, for evaluations, benchmarks and tests.
 *
 * @returns The model, or `undefined` if it isn't installed.
 * @throws ConfigError if the installation is outdated or damaged.
 * @example
 * const model = await openConfiguredEmbeddingModel();
 * const vectors = await model?.embed(['Shard by user ID.', 'Partition the data by customer.']);
 */
export async function openConfiguredEmbeddingModel(): Promise<LocalEmbeddingModel | undefined> {
  try {
    return await openEmbeddingModel(readModelSettings().folder, { timeoutMs: BATCH_TIMEOUT_MS });
  } catch (error) {
    if (error instanceof ModelSetupError)
      throw new ConfigError(`${error.message} Run \`quorum model install\`.`);
    throw error;
  }
}
