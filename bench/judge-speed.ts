/** Compares the CPU time of the judge alone with that of another checkout. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { loadAllJudgedProblems } from '../tests/support/judge/judge.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { expectAtMost, SAME_RATIO } from './footprint.ts';
import { listCases, loadJudgeableProblems } from './judge.ts';
import type { JudgedDesign } from './judge-process.ts';

/** Starts a process for the judge in `root`, with the flags that the server in `flagsRoot` gives Node. */
async function startJudge(root: string, flagsRoot: string) {
  const settings = await import(pathToFileURL(resolve(flagsRoot, 'bin/memory-settings.mjs')).href);
  const child = fork(join(import.meta.dirname, 'judge-process.ts'), {
    cwd: root,
    execArgv: settings.getMemoryFlags('start'),
  });
  const exit = new AbortController();
  child.once('exit', () => exit.abort(new Error(`The judge in ${root} has exited.`)));
  return {
    async judge(path: string): Promise<JudgedDesign> {
      child.send(path);
      const [result] = await once(child, 'message', { signal: exit.signal });
      return result;
    },
    stop: () => child.kill(),
  };
}

async function listPaths(pattern: string | undefined): Promise<string[]> {
  if (pattern !== undefined)
    return listCases(await loadAllJudgedProblems())
      .map(({ path }) => path)
      .filter((path) => path.match(pattern));
  return (await loadJudgeableProblems()).flatMap(
    (problem) => listCases([problem]).find(({ path }) => path.includes('/accepted/'))?.path ?? [],
  );
}

/**
 * Judges each problem's first right design once in each checkout. They have a process each, so that neither pays for the
 * other's garbage or compiling, and take turns, so that the machine's load affects both alike.
 *
 * @param baseline The folder of a checkout whose packages are installed.
 * @param options.designs A regular expression for the paths of other listed designs to judge instead.
 * @param options.sameFlags Both get the baseline's flags for Node, so that only the code differs.
 */
export async function compareJudgeSpeed(
  baseline: string,
  { designs, sameFlags }: { readonly designs?: string; readonly sameFlags?: boolean },
): Promise<BenchmarkResult[]> {
  const paths = await listPaths(designs);
  const old = await startJudge(baseline, baseline);
  const current = await startJudge(PROJECT_ROOT, sameFlags ? baseline : PROJECT_ROOT);
  let [compared, changed, baselineMs, currentMs] = [0, 0, 0, 0];
  try {
    for (const path of paths) {
      const before = await old.judge(path);
      if (!before.outcome) continue;
      const after = await current.judge(path);
      compared++;
      [baselineMs, currentMs] = [before.totalCpuMs, after.totalCpuMs];
      process.stderr.write(`${path}: ${(currentMs / baselineMs).toFixed(2)}x so far\n`);
      if (before.outcome === after.outcome) continue;
      changed++;
      process.stderr.write(`${path} was ${before.outcome} and is ${after.outcome}.\n`);
    }
  } finally {
    old.stop();
    current.stop();
  }
  return [
    { name: 'listed designs compared', value: compared, unit: 'designs' },
    { name: 'verdicts that differ', value: changed, unit: 'designs', target: '0', ok: changed === 0 },
    { name: 'CPU time of the baseline', value: baselineMs, unit: 'ms' },
    expectAtMost('CPU time, relative to that', currentMs / baselineMs, 'x', SAME_RATIO),
  ];
}
