import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { mkdir, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';

/** Returns the file's SHA-256 hash in hexadecimal. */
export async function computeFileChecksum(file: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(file)) hash.update(chunk);
  return hash.digest('hex');
}

/** Flushes a file's contents or a folder's entries to disk. */
export async function syncToDisk(path: string): Promise<void> {
  // Windows cannot sync folders or files that are open for reading.
  if (process.platform === 'win32') return;
  const handle = await open(path);
  await handle.sync().finally(() => handle.close());
}

/** Creates a copy that only its owner can access. Rejects with EEXIST if the destination exists. */
export async function copyFileAsOwnerOnly(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true, mode: 0o700 });
  await pipeline(createReadStream(from), createWriteStream(to, { flags: 'wx', mode: 0o600, flush: true }));
  await syncToDisk(dirname(to));
}
