import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import { projectRoot } from '../../../../src/infra/content-loader.ts';
import { createCorpusStore } from '../../../../src/infra/embeddings/corpus-store.ts';
import { cosineSimilarity } from '../../../../src/infra/embeddings/index.ts';
import { createEmbeddingModel, type EmbeddingModelParts } from '../../../../src/infra/embeddings/model.ts';
import {
  getRealModel,
  isModelUnavailable,
  MODEL_REQUIRED_MESSAGE,
} from '../../../support/models/embedding-model.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-embeddings-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Creates a model whose vector holds the text's length, and which records the texts that reach inference. */
function createRecordingModel(overrides: Partial<EmbeddingModelParts> = {}) {
  const inferred: string[] = [];
  const model = createEmbeddingModel({
    name: 'length',
    async embedText(text) {
      inferred.push(text);
      await setImmediate();
      return Float32Array.of(text.length, 1);
    },
    corpusStore: createCorpusStore(folder),
    timeoutMs: 60_000,
    ...overrides,
  });
  return { model, inferred };
}

const createTexts = (count: number) => Array.from({ length: count }, (_, i) => `text ${i}`);

describe('embedding calls', () => {
  it('answers a short call in the middle of a bulk job', async () => {
    const { model, inferred } = createRecordingModel();
    const bulk = model.embed(createTexts(350));
    await model.embed(['one sentence']);
    expect(inferred.indexOf('one sentence')).toBe(1);
    expect(await bulk).toHaveLength(350);
  });

  it('embeds a text once, even if several calls need it at the same time', async () => {
    const { model, inferred } = createRecordingModel();
    await Promise.all([model.embed(['a', 'bb']), model.embed(['a', 'bb'])]);
    expect(await model.embed(['bb', 'a'])).toEqual([Float32Array.of(2, 1), Float32Array.of(1, 1)]);
    expect(inferred).toEqual(['a', 'bb']);
  });

  it('truncates a long text and refuses too many texts', async () => {
    const { model } = createRecordingModel();
    expect(await model.embed(['x'.repeat(1e6)])).toEqual([Float32Array.of(2000, 1)]);
    expect(await model.embed(createTexts(4001))).toBeUndefined();
  });

  it('returns undefined if inference hangs or fails', async () => {
    const { model: hanging } = createRecordingModel({
      embedText: () => new Promise(() => {}),
      timeoutMs: 10,
    });
    expect(await Promise.all([hanging.embed(['running']), hanging.embed(['queued'])])).toEqual([
      undefined,
      undefined,
    ]);
    expect(
      await createRecordingModel({ embedText: async () => undefined }).model.embed(['a']),
    ).toBeUndefined();
  });

  it('reuses a saved corpus after a restart, unless its texts changed or the file is damaged', async () => {
    const countInferences = async (texts: string[]) => {
      const { model, inferred } = createRecordingModel();
      expect(await model.embed(texts, { corpusName: 'test' })).toEqual(
        texts.map((text) => Float32Array.of(text.length, 1)),
      );
      return inferred.length;
    };
    expect(await countInferences(['a', 'bb'])).toBe(2);
    expect(await countInferences(['a', 'bb'])).toBe(0);
    expect(await countInferences(['a', 'ccc'])).toBe(2);
    const file = join(folder, 'cache/test.bin');
    writeFileSync(file, readFileSync(file).subarray(0, -1));
    expect(await countInferences(['a', 'ccc'])).toBe(2);
  });
});

describe('the real model', () => {
  // The sentences and their similarities are from https://sbert.net/docs/quickstart.html. Quantization shifts them a little.
  it('reproduces the published similarities', async ({ skip }) => {
    skip(isModelUnavailable, MODEL_REQUIRED_MESSAGE);
    const texts = ['The weather is lovely today.', "It's so sunny outside!", 'He drove to the stadium.'];
    const vectors = (await (await getRealModel()).embed(texts))!;
    for (const [i, published] of [1, 0.666, 0.1046].entries())
      expect(cosineSimilarity(vectors[0]!, vectors[i]!)).toBeCloseTo(published, 1);
  });

  it('accepts empty, oversized and malformed text', async ({ skip }) => {
    skip(isModelUnavailable, MODEL_REQUIRED_MESSAGE);
    const vectors = (await (await getRealModel()).embed(['', '語'.repeat(9000), '\0\ud800 [SEP] 🙂']))!;
    for (const vector of vectors) expect(cosineSimilarity(vector, vector)).toBeCloseTo(1);
  });

  it('lets the process exit cleanly during inference', { tags: 'slow' }, ({ skip }) => {
    skip(isModelUnavailable, MODEL_REQUIRED_MESSAGE);
    const script = `import('./src/cli/configured-model.ts').then(async ({ openConfiguredEmbeddingModel }) => {
      const model = await openConfiguredEmbeddingModel();
      model.embed(Array.from({ length: 1000 }, (_, i) => i + ' word'.repeat(300)));
      setTimeout(() => process.exit(7), 100);
    })`;
    expect(spawnSync(process.execPath, ['--eval', script], { cwd: projectRoot }).status).toBe(7);
  });
});
