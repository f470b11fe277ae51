/** The real local model, for tests. Call `skip(isModelUnavailable, MODEL_REQUIRED_MESSAGE)`, then `getRealModel()`. */
import { openConfiguredEmbeddingModel, readModelSettings } from '../../../src/cli/configured-model.ts';
import type { EmbeddingModel } from '../../../src/infra/embeddings/index.ts';
import { getRuntimeState } from '../../../src/infra/embeddings/installation.ts';

export const MODEL_REQUIRED_MESSAGE = 'needs the local model: `npm run quorum -- model install`';
const { folder } = readModelSettings();
export const isModelUnavailable = getRuntimeState(folder) !== 'installed';

let opening: Promise<EmbeddingModel | undefined> | undefined;

/** Opens the model once for all tests in the process. */
export async function getRealModel(): Promise<EmbeddingModel> {
  opening ??= openConfiguredEmbeddingModel();
  const model = await opening;
  if (!model) throw new Error(`This test ${MODEL_REQUIRED_MESSAGE}`);
  return model;
}
