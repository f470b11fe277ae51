import { sumBy } from 'es-toolkit/math';
import { getMaxSubmissionNodeCount } from '../src/grader/exercise.ts';
import { type CodingExercise, createGradingService, loadExercise } from '../src/grader/index.ts';
import { SubmissionJudge } from '../src/grader/judge.ts';
import { createSandboxedProgram } from '../src/grader/sandbox/index.ts';
import { requireDefined } from '../src/lib/invariants.ts';
import type { BenchmarkResult } from './result.ts';

const createUpperBoundResult = (name: string, value: number, unit: string, max: number): BenchmarkResult => ({
  name,
  value,
  unit,
  target: `<= ${max}`,
  ok: value <= max,
});
const getSecondsSince = (startMs: number): number => (performance.now() - startMs) / 1000;

/** Benchmarks the grading of TypeScript submissions in QuickJS. */
export async function benchmarkSandboxGrading(): Promise<BenchmarkResult[]> {
  const raft = await loadExercise('raft');
  return [
    ...(await measureSandboxSeedRates(raft)),
    await measureFullGrading(raft),
    await checkRegradeDeterminism(),
  ];
}

/** Measures CPU time on one warm core. The reference solution sends a heartbeat every 100 ms. */
async function measureSandboxSeedRates({ grader, reference }: CodingExercise): Promise<BenchmarkResult[]> {
  const judge = new SubmissionJudge(
    grader,
    await createSandboxedProgram(reference, getMaxSubmissionNodeCount(grader)),
  );
  const SEEDS = 24;
  const measureStage = (stage: string): BenchmarkResult => {
    const before = process.cpuUsage();
    for (let seed = 1; seed <= SEEDS; seed++) judge.runSeed(stage, seed);
    const { user, system } = process.cpuUsage(before);
    return { name: `QuickJS, Raft, ${stage}`, value: SEEDS / ((user + system) / 1e6), unit: 'seeds/s' };
  };
  const stages = Object.keys(grader.stages);
  stages.forEach(measureStage);
  const stageResults = stages.map(measureStage);
  const value = stageResults.length / sumBy(stageResults, (row) => 1 / row.value);
  return [
    ...stageResults,
    { name: 'QuickJS, Raft, all stages, one core', value, unit: 'seeds/s', target: '>= 10', ok: value >= 10 },
  ];
}

async function measureFullGrading({ id, reference }: CodingExercise): Promise<BenchmarkResult> {
  const grading = createGradingService();
  const startMs = performance.now();
  const { passed } = await grading.grade({ exercise: id, source: reference }).finally(grading.close);
  return createUpperBoundResult(
    'QuickJS, 1,000 Raft seeds on two threads',
    passed === 1000 ? getSecondsSince(startMs) : Number.NaN,
    's',
    60,
  );
}

/**
 * Repeatedly grades a submission that fails on only some seeds, including shrinking. Worker threads are
 * replaced every 100 gradings.
 */
async function checkRegradeDeterminism(): Promise<BenchmarkResult> {
  const { id, mutants } = await loadExercise('leader-election');
  const { source } = requireDefined(
    mutants.find((entry) => entry.id === 'votes-for-all'),
    'the mutant',
  );
  const reports: string[] = [];
  while (reports.length < 1000) {
    const grading = createGradingService({ seeds: 3 }, async () => ({ bytes: new Uint8Array() }));
    for (let i = 0; i < 100; i++) reports.push(JSON.stringify(await grading.grade({ exercise: id, source })));
    await grading.close();
  }
  const changed = reports.filter((entry) => entry !== reports[0]).length;
  return createUpperBoundResult(
    'reports that changed in 1,000 regrades of a faulty election, 3 seeds each',
    changed,
    'verdicts',
    0,
  );
}
