/**
 * The optional local embedding model, which matches text by meaning (docs/setup/local-model.md).
 *
 * 1. `model.ts` defines `EmbeddingModel`, with its cache, fair queue and limits. `corpus-store.ts` saves vectors on disk.
 * 2. `thread.ts` manages the worker thread, and `worker.ts` runs inference in it.
 * 3. `files.ts` pins the weights, `download.ts` fetches them, and `installation.ts` verifies them.
 * 4. `open.ts` puts these together.
 */
export { cosineSimilarity, type EmbeddingModel } from './model.ts';
export { type LocalEmbeddingModel, openEmbeddingModel, startEmbeddingModel } from './open.ts';
