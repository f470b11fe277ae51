import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { sumBy } from 'es-toolkit/math';
import { projectRoot } from '../src/infra/content-loader.ts';
import type { BenchmarkResult } from './result.ts';

const BYTES_PER_MB = 2 ** 20;
const MAX_TOTAL_MB = 169;
/** The Node.js binaries that `tools/node` provides for hosts whose own Node.js is too old. */
const BUNDLED_NODE = /node_modules\/node-(?:bin-)?(?:linux|darwin|win)-/;

interface Lockfile {
  readonly packages: Readonly<Record<string, { readonly dev?: true; readonly link?: true }>>;
}

/** Sums the sizes of the files in a folder. Nested packages are left out, because the lockfile lists them separately. */
function sumFileBytes(folder: string): number {
  let bytes = 0;
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isFile()) bytes += statSync(path).size;
    else if (entry.isDirectory() && entry.name !== 'node_modules') bytes += sumFileBytes(path);
  }
  return bytes;
}

/**
 * Measures a production install: the packages that `npm ci --omit=dev` installs on this platform, without the bundled
 * Node.js, plus the committed assets. It reads the current `node_modules`, so it needs no network.
 */
export function benchmarkInstallSize(): BenchmarkResult[] {
  const lockfile: Lockfile = JSON.parse(readFileSync(join(projectRoot, 'package-lock.json'), 'utf8'));
  const folders = Object.entries(lockfile.packages)
    .filter(
      ([path, { dev, link }]) => path.includes('node_modules/') && !dev && !link && !BUNDLED_NODE.test(path),
    )
    .map(([path]) => join(projectRoot, path))
    // Optional packages for other platforms are in the lockfile but not on disk.
    .filter((folder) => existsSync(folder));
  const packagesMb = sumBy(folders, sumFileBytes) / BYTES_PER_MB;
  const assetsMb = sumFileBytes(join(projectRoot, 'assets')) / BYTES_PER_MB;
  const totalMb = packagesMb + assetsMb;
  return [
    { name: `${folders.length} production packages`, value: packagesMb, unit: 'MB' },
    { name: 'committed assets', value: assetsMb, unit: 'MB' },
    { name: 'total', value: totalMb, unit: 'MB', target: `<= ${MAX_TOTAL_MB}`, ok: totalMb <= MAX_TOTAL_MB },
  ];
}
