import { existsSync, readdirSync } from 'node:fs';

/** Returns the names of the folders in `path`, sorted. The list is empty if `path` doesn't exist. */
export function listSubfolders(path: string): string[] {
  if (!existsSync(path)) return [];
  return readdirSync(path, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
    .sort();
}
