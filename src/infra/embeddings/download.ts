import { join } from 'node:path';
import { sumBy } from 'es-toolkit/math';
import { writeFileAtomically } from '../../lib/atomic-file.ts';
import {
  listInvalidFiles,
  type ModelFile,
  ModelSetupError,
  type ModelSource,
  matchesChecksum,
} from './installation.ts';

export interface ModelDownloadOptions {
  /** The base URL of Hugging Face or of a mirror. */
  readonly hubUrl: string;
  readonly source: ModelSource;
  /** How long the server may send nothing. Defaults to 30,000. */
  readonly stallTimeoutMs?: number;
  onProgress?(receivedBytes: number, totalBytes: number): void;
}

/**
 * Downloads the files that are missing from the folder or damaged. It makes no request if all of them are intact. A file
 * is held in memory until its checksum matches, so a failed or interrupted download leaves nothing on disk.
 *
 * @throws ModelSetupError if a file can't be downloaded, verified or saved.
 */
export async function downloadModelFiles(modelFolder: string, options: ModelDownloadOptions): Promise<void> {
  const { hubUrl, source, stallTimeoutMs = 30_000, onProgress } = options;
  const files = await listInvalidFiles(modelFolder, source.files);
  const totalBytes = sumBy(files, ({ sizeBytes }) => sizeBytes);
  let receivedBytes = 0;
  for (const file of files) {
    const url = new URL(
      `${hubUrl.replace(/\/$/, '')}/${source.repository}/resolve/${source.revision}/${file.path}`,
    );
    const contents = await fetchVerifiedFile(url, file, stallTimeoutMs, (bytes) => {
      receivedBytes += bytes;
      onProgress?.(receivedBytes, totalBytes);
    }).catch((error: Error) => {
      throw new ModelSetupError(
        `Could not download ${file.path} from ${url.host}: ${describeFetchError(error)}.`,
      );
    });
    const path = join(modelFolder, file.path);
    try {
      writeFileAtomically(path, contents);
    } catch (error) {
      throw new ModelSetupError(`Could not write ${path} (${(error as NodeJS.ErrnoException).code}).`);
    }
  }
}

async function fetchVerifiedFile(
  url: URL,
  file: ModelFile,
  stallTimeoutMs: number,
  onChunk: (bytes: number) => void,
): Promise<Buffer> {
  const controller = new AbortController();
  const stallTimer = setTimeout(
    () => controller.abort(new Error(`nothing arrived for ${stallTimeoutMs / 1000} seconds`)),
    stallTimeoutMs,
  );
  try {
    const response = await fetch(url, { signal: controller.signal });
    if (!response.ok) throw new Error(`the server responded with HTTP ${response.status}`);
    const contents = Buffer.alloc(file.sizeBytes);
    let length = 0;
    for await (const chunk of response.body ?? []) {
      if (length + chunk.length > file.sizeBytes) throw new Error('the file is larger than expected');
      contents.set(chunk, length);
      length += chunk.length;
      stallTimer.refresh();
      onChunk(chunk.length);
    }
    if (length < file.sizeBytes) throw new Error(`the file ended after ${length} of ${file.sizeBytes} bytes`);
    if (!matchesChecksum(file, contents)) throw new Error('its SHA-256 checksum is wrong');
    return contents;
  } finally {
    clearTimeout(stallTimer);
    controller.abort();
  }
}

/** `fetch` reports every network failure as "fetch failed" or "terminated", with the reason in `cause`. */
function describeFetchError(error: Error): string {
  const cause = error.cause as NodeJS.ErrnoException | undefined;
  if (cause?.code === 'UND_ERR_SOCKET') return 'the connection closed early';
  return cause ? `the connection failed (${cause.code ?? cause.message})` : error.message;
}
