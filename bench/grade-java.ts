import { createGradingService, type GradingService, listExerciseIds } from '../src/grader/index.ts';
import { loadJavaExerciseFiles } from '../src/grader/java/files.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

/**
 * Grades every Java reference solution and starter. Times are wall-clock and include javac and JVM startup.
 */
export async function benchmarkJavaGrading(): Promise<BenchmarkResult[]> {
  const grading = createGradingService({}, undefined, { onWarning() {} });
  const unavailableReason = await grading.getJavaUnavailableReason();
  if (unavailableReason)
    return [{ name: `JVM not measured: ${unavailableReason}`, value: Number.NaN, unit: 'seeds/s' }];
  const rows: BenchmarkResult[] = [];
  let workingStarters = 0;
  for (const id of listExerciseIds()) {
    const { reference, starter } = loadJavaExerciseFiles(id);
    rows.push(await measureSeedRate(grading, id, reference));
    const { verdict } = await grading.grade({ exercise: id, language: 'java', source: starter, seeds: 10 });
    if (verdict === 'fail') workingStarters++;
  }
  await grading.close();
  const name = 'Java starters that run but do not pass yet';
  return [
    ...rows,
    {
      name,
      value: workingStarters,
      unit: 'files',
      target: `${rows.length}`,
      ok: workingStarters === rows.length,
    },
  ];
}

async function measureSeedRate(
  grading: GradingService,
  exercise: string,
  source: string,
): Promise<BenchmarkResult> {
  const startMs = performance.now();
  const { verdict, passed } = await grading.grade({ exercise, language: 'java', source });
  const value = passed / ((performance.now() - startMs) / 1000);
  const min = exercise === 'raft' ? 30 : 0;
  return {
    name: `JVM, ${exercise}, 1,000 seeds on two threads`,
    value,
    unit: 'seeds/s',
    target: min ? `>= ${min}, all pass` : 'all pass',
    ok: verdict === 'pass' && value >= min,
  };
}
