import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../lib/atomic-file.ts';
import { EMBEDDING_FILES } from './files.ts';

/** Keeps the vectors of large, fixed sets of texts across restarts. Neither method rejects. */
export interface CorpusStore {
  /** Returns `undefined` unless the corpus was saved with exactly these texts. */
  load(name: string, texts: readonly string[]): Promise<Float32Array[] | undefined>;
  save(name: string, texts: readonly string[], vectors: readonly Float32Array[]): void;
}

const CHECKSUM_BYTES = 32;

/** It covers the inputs as well as the vectors, so that one comparison detects both stale and damaged files. */
const computeChecksum = (texts: readonly string[], vectorBytes: Uint8Array): Buffer =>
  hash('sha256', JSON.stringify([EMBEDDING_FILES, texts, hash('sha256', vectorBytes)]), 'buffer');

/** Stores each corpus in the model's folder as `cache/<name>.bin`, which holds a checksum followed by the vectors. */
export function createCorpusStore(modelFolder: string): CorpusStore {
  const getPath = (name: string) => join(modelFolder, 'cache', `${name}.bin`);
  return {
    async load(name, texts) {
      const file = await readFile(getPath(name)).catch(() => Buffer.alloc(0));
      const vectorBytes = Uint8Array.from(file.subarray(CHECKSUM_BYTES));
      if (!computeChecksum(texts, vectorBytes).equals(file.subarray(0, CHECKSUM_BYTES))) return undefined;
      const values = new Float32Array(vectorBytes.buffer);
      const dimensions = values.length / texts.length;
      return texts.map((_, i) => values.subarray(i * dimensions, (i + 1) * dimensions));
    },
    save(name, texts, vectors) {
      const vectorBytes = Buffer.concat(
        vectors.map(({ buffer, byteOffset, byteLength }) => new Uint8Array(buffer, byteOffset, byteLength)),
      );
      try {
        writeFileAtomically(getPath(name), Buffer.concat([computeChecksum(texts, vectorBytes), vectorBytes]));
      } catch {
        // The folder may be read-only, in which case the corpus is embedded again after each start.
      }
    },
  };
}
