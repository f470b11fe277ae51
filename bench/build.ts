/** Compares what builds cost in two checkouts. It reads /proc, so it runs only on Linux. */
import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { expectAtMost, SAME_RATIO } from './footprint.ts';
import { measureNpm } from './processes.ts';

/** This leaves a quarter of a 1 GB host for its operating system. */
const MAX_SMALL_HOST_PEAK_MB = 750;
/** Makes the build take this machine for a container with 1 GB. */
const SMALL_HOST = { NODE_OPTIONS: '--import=data:text/javascript,process.constrainedMemory=()=>2**30' };

const BUILD = ['run', '-s', 'build'];
/** Both checkouts must have this file. */
const EDITED_FILE = 'src/features/daily/index.ts';

const WAITS = {
  'one small test file after an edit': ['test', '--', 'tests/integration/features/daily/turnout.test.ts'],
  'a full build': BUILD,
};

/**
 * Runs each command in another checkout and then in this one. A build reuses nothing, so each is like the first.
 *
 * @throws Error if a command fails.
 */
export async function compareBuilds(otherRoot: string): Promise<BenchmarkResult[]> {
  const rows: BenchmarkResult[] = [];
  for (const [name, args] of Object.entries(WAITS)) {
    const [other, own] = [
      await measureAfterEdit(otherRoot, args),
      await measureAfterEdit(PROJECT_ROOT, args),
    ];
    const label = `${name}: ${own.cpuSeconds.toFixed(1)} CPU s against ${other.cpuSeconds.toFixed(1)}`;
    rows.push(expectAtMost(label, own.cpuSeconds / other.cpuSeconds, 'x', SAME_RATIO));
  }
  const { peakMb } = await measureAfterEdit(PROJECT_ROOT, BUILD, SMALL_HOST);
  return [
    ...rows,
    expectAtMost('peak private memory of a build on a small host', peakMb, 'MB', MAX_SMALL_HOST_PEAK_MB),
  ];
}

async function measureAfterEdit(root: string, args: readonly string[], env?: NodeJS.ProcessEnv) {
  // A new modification time makes the build stale, as an edit does.
  utimesSync(join(root, EDITED_FILE), new Date(), new Date());
  const run = await measureNpm(root, args, env);
  if (run.status !== 0) throw new Error(`\`npm ${args.join(' ')}\` failed in ${root}.`);
  return run;
}
