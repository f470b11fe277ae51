import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import writeFileAtomic from 'write-file-atomic';

/**
 * Writes a file and creates its folder, so that no reader ever sees a part of it. A symbolic link is followed, and an
 * existing file keeps its owner and, unless `mode` is given, its permissions.
 *
 * @throws Error with the system's `code` if it can't be written. The file is then unchanged.
 */
export function writeFileAtomically(
  path: string,
  contents: string | Uint8Array,
  options?: Pick<writeFileAtomic.Options, 'mode' | 'fsync'>,
): void {
  mkdirSync(dirname(path), { recursive: true });
  // Node fills the temporary file, because on a full disk, the library's own write would pass a part off as the whole
  // (tools/findings/write-file-atomic-saves-a-partial-write.sh).
  writeFileAtomic.sync(path, '', { ...options, tmpfileCreated: (file) => writeFileSync(file, contents) });
}
