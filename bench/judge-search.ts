/** Compares the judge's largest searches with those of another checkout, side by side in one process. */
import { requireDefined } from '@quorum/util';
import { orderBy, range, sumBy } from 'es-toolkit';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { importJudge, type JudgeCase, measureCpuMs } from './judge.ts';
import { type BenchmarkResult, computeUpperMedian } from './result.ts';

const SEARCH_COUNT = 10;
const ROUNDS = 5;
const MEMORY_SAMPLES = 20;

type Judge = Awaited<ReturnType<typeof importJudge>>;

function measureLiveBytes(): number {
  requireDefined(globalThis.gc, 'the garbage collector, which --expose-gc provides')();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Returns the most memory that a search holds at any of a few evenly spaced moments. One is nearly its last. */
function measurePeakBytes({ search }: Judge, design: JudgeCase): number {
  let remaining = 0;
  search(design, () => remaining++);
  const interval = Math.ceil(remaining / MEMORY_SAMPLES);
  const before = measureLiveBytes();
  let peak = before;
  search(design, () => {
    if (--remaining % interval === 0) peak = Math.max(peak, measureLiveBytes());
  });
  return peak - before;
}

/** @param baseline The folder of a checkout whose packages are installed. Its largest searches are the ones compared. */
export async function compareLargestSearches(baseline: string): Promise<BenchmarkResult[]> {
  const [old, current] = [await importJudge(baseline), await importJudge(PROJECT_ROOT)];
  // Both sides search every design first, so that neither is measured while it is still being compiled.
  for (const design of current.cases) current.search(design);
  const sized = old.cases.map((design) => ({ design, stateCount: old.search(design).stateCount }));
  const rows = orderBy(sized, ['stateCount'], ['desc'])
    .slice(0, SEARCH_COUNT)
    .map(({ design, stateCount }) => {
      const own = requireDefined(
        current.cases.find(({ path }) => path === design.path),
        design.path,
      );
      const rounds = range(ROUNDS).map(() => ({
        before: measureCpuMs(() => old.search(design)),
        after: measureCpuMs(() => current.search(own)),
      }));
      return {
        beforeStates: stateCount,
        afterStates: current.search(own).stateCount,
        beforeMs: computeUpperMedian(rounds.map(({ before }) => before)),
        afterMs: computeUpperMedian(rounds.map(({ after }) => after)),
        beforeBytes: measurePeakBytes(old, design),
        afterBytes: measurePeakBytes(current, own),
      };
    });
  const total = (name: keyof (typeof rows)[number]) => sumBy(rows, (row) => row[name]);
  const [cpu, memory] = [total('afterMs') / total('beforeMs'), total('afterBytes') / total('beforeBytes')];
  return [
    { name: 'states in the baseline', value: total('beforeStates'), unit: 'states' },
    { name: 'states', value: total('afterStates'), unit: 'states' },
    { name: 'CPU time in the baseline', value: total('beforeMs'), unit: 'ms' },
    { name: 'CPU time, relative to the baseline', value: cpu, unit: 'x', target: '<= 0.1', ok: cpu <= 0.1 },
    { name: 'memory in the baseline', value: total('beforeBytes') / 1e6, unit: 'MB' },
    {
      name: 'memory, relative to the baseline',
      value: memory,
      unit: 'x',
      target: '<= 0.2',
      ok: memory <= 0.2,
    },
  ];
}
