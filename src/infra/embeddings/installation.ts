/** Describes the model's folder, which holds the files from Hugging Face and, in `runtime/`, the packages that run them. */
import { hash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { projectRoot } from '../content-loader.ts';

export interface ModelFile {
  /** The path in the Hugging Face repository and in the model's folder. */
  readonly path: string;
  readonly sizeBytes: number;
  readonly sha256: string;
}

/** A model that can't be installed or loaded. The message is one line that says why. */
export class ModelSetupError extends Error {}

export const MODEL_NAME = 'all-MiniLM-L6-v2';
export const MODEL_REPOSITORY = `Xenova/${MODEL_NAME}`;
export const MODEL_REVISION = '751bff37182d3f1213fa05d7196b954e230abad9';

/** Similarity thresholds throughout the project were tuned on these files. Measure them again after changing one. */
export const MODEL_FILES = {
  tokenizerConfig: {
    path: 'tokenizer_config.json',
    sizeBytes: 366,
    sha256: '9261e7d79b44c8195c1cada2b453e55b00aeb81e907a6664974b4d7776172ab3',
  },
  tokenizer: {
    path: 'tokenizer.json',
    sizeBytes: 711_661,
    sha256: 'da0e79933b9ed51798a3ae27893d3c5fa4a201126cef75586296df9b4d2c62a0',
  },
  weights: {
    path: 'onnx/model_quantized.onnx',
    sizeBytes: 22_972_370,
    sha256: 'afdb6f1a0e45b715d0bb9b11772f032c399babd23bfc31fed1c170afc848bdb1',
  },
} as const satisfies Record<string, ModelFile>;

/** Holds the `package.json` and the lockfile that pin the runtime's versions and integrity hashes. */
export const RUNTIME_MANIFEST_FOLDER = join(projectRoot, 'tools/model-runtime');

export const getRuntimeFolder = (modelFolder: string): string => join(modelFolder, 'runtime');

/** A runtime is `outdated` if it was installed from another lockfile than this version of Quorum has. */
export function getRuntimeState(modelFolder: string): 'missing' | 'outdated' | 'installed' {
  const installed = join(getRuntimeFolder(modelFolder), 'package-lock.json');
  if (!existsSync(installed)) return 'missing';
  const pinned = join(RUNTIME_MANIFEST_FOLDER, 'package-lock.json');
  return readFileSync(installed).equals(readFileSync(pinned)) ? 'installed' : 'outdated';
}

export const matchesChecksum = (file: ModelFile, contents: Uint8Array): boolean =>
  hash('sha256', contents) === file.sha256;

/** Lists the files that are missing from the folder, are unreadable or have the wrong checksum. */
export async function listInvalidFiles(
  modelFolder: string,
  files: readonly ModelFile[] = Object.values(MODEL_FILES),
): Promise<ModelFile[]> {
  const invalid: ModelFile[] = [];
  for (const file of files) {
    const contents = await readFile(join(modelFolder, file.path)).catch(() => undefined);
    if (!contents || !matchesChecksum(file, contents)) invalid.push(file);
  }
  return invalid;
}

/**
 * Writes a file so that no reader ever sees a part of it.
 *
 * @throws ModelSetupError if it can't be written.
 */
export function saveAtomically(path: string, contents: Buffer): void {
  const temporary = `${path}.${randomUUID()}.tmp`;
  try {
    mkdirSync(dirname(path), { recursive: true });
    try {
      writeFileSync(temporary, contents);
      renameSync(temporary, path);
    } finally {
      rmSync(temporary, { force: true });
    }
  } catch (error) {
    throw new ModelSetupError(`Could not write ${path} (${(error as NodeJS.ErrnoException).code}).`);
  }
}
