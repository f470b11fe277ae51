import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { requireDefined } from '@quorum/util';
import { UsageError } from '../../src/cli/command-line.ts';
import { runNpm } from '../../src/cli/npm.ts';
import type { NpmPackageFiles } from './client-changes.ts';

export interface PackageVersion {
  readonly version: string;
  /** The publication time in ISO 8601 format. */
  readonly at: string;
}

/** Lists a package's published versions, oldest first, from the registry that npm is configured to use. */
export async function fetchPackageVersions(name: string): Promise<PackageVersion[]> {
  const times = JSON.parse(await queryRegistry(['view', name, 'time', '--json'])) as Record<string, string>;
  return Object.entries(times)
    .filter(([version]) => /^[\d.]+$/.test(version))
    .map(([version, at]) => ({ version, at: new Date(at).toISOString() }))
    .sort((a, b) => (a.at < b.at ? -1 : 1));
}

/** Downloads each `name@version` package and returns its files whose paths match the pattern. */
export async function downloadPackageFiles(
  packages: readonly string[],
  pathPattern: RegExp,
): Promise<NpmPackageFiles[]> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-facts-'));
  try {
    const packed = await queryRegistry(['pack', ...packages, '--json', '--pack-destination', folder]);
    const files = JSON.parse(packed) as { name: string; version: string; filename: string }[];
    return packages.map((spec) => {
      const file = requireDefined(
        files.find(({ name, version }) => `${name}@${version}` === spec),
        `the archive of ${spec}`,
      ).filename;
      return extractTar(gunzipSync(readFileSync(join(folder, file))), pathPattern);
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function queryRegistry(args: readonly string[]): Promise<string> {
  return runNpm(args).catch(({ message }: Error) => {
    throw new UsageError(
      `npm could not download the AWS SDK clients (${message}). This command needs access to the npm registry.`,
    );
  });
}

const TAR_BLOCK_BYTES = 512;

/**
 * Reads a tar archive (POSIX.1-2001, pax). Each entry is a header block followed by content padded to whole
 * blocks.
 */
function extractTar(archive: Buffer, pathPattern: RegExp): NpmPackageFiles {
  const files = new Map<string, string>();
  let longPath: string | undefined;
  for (let offset = 0; archive[offset]; ) {
    const readField = (from: number, length: number) =>
      archive.toString('utf8', offset + from, offset + from + length).replace(/\0.*$/s, '');
    const size = Number.parseInt(readField(124, 12), 8);
    const type = readField(156, 1);
    const readContent = () =>
      archive.toString('utf8', offset + TAR_BLOCK_BYTES, offset + TAR_BLOCK_BYTES + size);
    if (type === 'x') longPath = /^\d+ path=(.*)$/m.exec(readContent())?.[1];
    else {
      const path = longPath ?? [readField(345, 155), readField(0, 100)].filter(Boolean).join('/');
      if (pathPattern.test(path)) files.set(path, readContent());
      longPath = undefined;
    }
    offset += TAR_BLOCK_BYTES + Math.ceil(size / TAR_BLOCK_BYTES) * TAR_BLOCK_BYTES;
  }
  return files;
}
