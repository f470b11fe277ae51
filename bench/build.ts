/** Compares what builds cost in two checkouts. It reads /proc, so it runs only on Linux. */
import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { measureNpm } from './processes.ts';

/** This leaves a quarter of a 1 GB host for its operating system. */
const MAX_SMALL_HOST_PEAK_MB = 750;
/** Makes the build take this machine for a container with 1 GB. */
const SMALL_HOST = { NODE_OPTIONS: '--import=data:text/javascript,process.constrainedMemory=()=>2**30' };

const BUILD = ['run', '-s', 'build'];
const EDITED_FILE = 'src/features/daily/turnout.ts';

/** The targets are relative to version 5.0.0. */
const WAITS = [
  {
    name: 'one small test file after an edit',
    args: ['test', '--', 'tests/integration/features/daily/turnout.test.ts'],
    maxRatio: 0.3,
  },
  { name: 'a full build', args: BUILD, maxRatio: 0.6 },
];

/**
 * Runs each command in another checkout and then in this one. A build reuses nothing, so each is like the first.
 *
 * @throws Error if a command fails.
 */
export async function compareBuilds(otherRoot: string): Promise<BenchmarkResult[]> {
  const rows: BenchmarkResult[] = [];
  for (const { name, args, maxRatio } of WAITS) {
    const [other, own] = [
      await measureAfterEdit(otherRoot, args),
      await measureAfterEdit(PROJECT_ROOT, args),
    ];
    const ratio = own.cpuSeconds / other.cpuSeconds;
    rows.push({
      name: `${name}: ${own.cpuSeconds.toFixed(1)} CPU s against ${other.cpuSeconds.toFixed(1)}`,
      value: ratio,
      unit: 'x',
      target: `<= ${maxRatio}`,
      ok: ratio <= maxRatio,
    });
  }
  const { peakMb } = await measureAfterEdit(PROJECT_ROOT, BUILD, SMALL_HOST);
  return [
    ...rows,
    {
      name: 'peak private memory of a build on a small host',
      value: peakMb,
      unit: 'MB',
      target: `<= ${MAX_SMALL_HOST_PEAK_MB}`,
      ok: peakMb <= MAX_SMALL_HOST_PEAK_MB,
    },
  ];
}

async function measureAfterEdit(root: string, args: readonly string[], env?: NodeJS.ProcessEnv) {
  // A new modification time makes the build stale, as an edit does.
  utimesSync(join(root, EDITED_FILE), new Date(), new Date());
  const run = await measureNpm(root, args, env);
  if (run.status !== 0) throw new Error(`\`npm ${args.join(' ')}\` failed in ${root}.`);
  return run;
}
