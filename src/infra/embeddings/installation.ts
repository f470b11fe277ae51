/** Describes the model's folder, which holds its files, and the packages that run it in `runtime/`. */
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { projectRoot } from '../content-loader.ts';

export interface ModelFile {
  /** The path in the Hugging Face repository and in the model's folder. */
  readonly path: string;
  readonly sizeBytes: number;
  readonly sha256: string;
}

/** A pinned set of files on Hugging Face. */
export interface ModelSource {
  readonly repository: string;
  /** A commit hash. */
  readonly revision: string;
  readonly files: readonly ModelFile[];
}

/** A model that can't be installed or loaded. The message is one line that says why. */
export class ModelSetupError extends Error {}

/** Holds the `package.json` and the lockfile that pin the runtime's versions and integrity hashes. */
export const RUNTIME_MANIFEST_FOLDER = join(projectRoot, 'src/infra/embeddings/runtime');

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
  files: readonly ModelFile[],
): Promise<ModelFile[]> {
  const invalid: ModelFile[] = [];
  for (const file of files) {
    const contents = await readFile(join(modelFolder, file.path)).catch(() => undefined);
    if (!contents || !matchesChecksum(file, contents)) invalid.push(file);
  }
  return invalid;
}

/**
 * Checks the runtime's version and the checksums of the model's files.
 *
 * @throws ModelSetupError if the installation is outdated, incomplete or damaged.
 */
export async function verifyInstallation(modelFolder: string, { files }: ModelSource): Promise<void> {
  if (getRuntimeState(modelFolder) === 'outdated')
    throw new ModelSetupError(`The runtime in ${modelFolder} was installed for another version of Quorum.`);
  const [invalid] = await listInvalidFiles(modelFolder, files);
  if (invalid) throw new ModelSetupError(`${invalid.path} in ${modelFolder} is missing or damaged.`);
}
