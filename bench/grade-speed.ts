/** Measures how long a learner waits for a Raft verdict, on the command line and in chat. */

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { runAsRequester } from '../src/chat/request-context.ts';
import { createGradingService, loadExercise } from '../src/grader/index.ts';
import { createNativeProgram } from '../src/grader/javascript/native.ts';
import { SubmissionJudge } from '../src/grader/judge.ts';
import type { SubmissionRunOptions } from '../src/grader/program.ts';
import { PROJECT_ROOT, resolveSubcommand, withCheckout } from '../tools/checkout.ts';
import { type BenchmarkResult, computeUpperMedian } from './result.ts';

const BASELINE_COMMIT = '1566209';
const RUN_COUNT = 1000;
const MIN_SPEEDUP = 3;
const MAX_MEDIAN_FAILURE_SECONDS = 5;

/** @throws Error if the baseline can't be checked out and built, or if either side rejects the solution. */
export async function benchmarkGradingSpeed(): Promise<BenchmarkResult[]> {
  return [
    ...(await withCheckout(BASELINE_COMMIT, compareCommandLines)),
    ...(await measureTimeToFirstFailure()),
  ];
}

/**
 * Grades the baseline's reference solution with both command lines. Wall-clock times include startup. The two
 * graders run different fault schedules, so they are compared by simulated events per second.
 */
async function compareCommandLines(baseline: string): Promise<BenchmarkResult[]> {
  const file = join(baseline, 'exercises/raft/reference.ts');
  const source = readFileSync(file, 'utf8');
  const before = {
    ...(await timeGradeCommand(baseline, file)),
    events: await countBaselineEvents(baseline, source),
  };
  const after = { ...(await timeGradeCommand(PROJECT_ROOT, file)), events: await countEvents(source) };
  const speedup = after.events / after.seconds / (before.events / before.seconds);
  return [
    ...Object.entries({ [BASELINE_COMMIT]: before, 'this checkout': after }).flatMap(
      ([side, { seconds, events }]) => [
        { name: `command line, Raft, ${side}, time`, value: seconds, unit: 's' },
        { name: `command line, Raft, ${side}, simulated events`, value: events, unit: 'events' },
      ],
    ),
    {
      name: `command line, Raft, speed per event relative to ${BASELINE_COMMIT}`,
      value: speedup,
      unit: 'x',
      target: `>= ${MIN_SPEEDUP}`,
      ok: speedup >= MIN_SPEEDUP,
    },
  ];
}

async function timeGradeCommand(root: string, file: string): Promise<{ seconds: number }> {
  const args = [...resolveSubcommand(root, 'grade'), 'raft', file, `--seeds=${RUN_COUNT}`, '--json'];
  const startMs = performance.now();
  await promisify(execFile)(process.execPath, args, { cwd: root });
  return { seconds: (performance.now() - startMs) / 1000 };
}

/** Adds up the events of a grading's runs, which both graders divide equally among the stages. */
function sumOverRuns(stages: object, countRun: (stage: string, seed: number) => number): number {
  const names = Object.keys(stages);
  let total = 0;
  for (const [index, stage] of names.entries())
    for (let seed = 1; seed <= Math.ceil((RUN_COUNT - index) / names.length); seed++)
      total += countRun(stage, seed);
  return total;
}

async function countEvents(source: string): Promise<number> {
  const { grader } = await loadExercise('raft');
  const judge = new SubmissionJudge(grader, createNativeProgram(source));
  return sumOverRuns(grader.stages, (stage, seed) => judge.run(judge.createRunConfig(stage, seed)).steps);
}

/** The baseline doesn't print its event count, so its judge is run again, on the native engine to save time. */
async function countBaselineEvents(baseline: string, source: string): Promise<number> {
  const importFromBaseline = (path: string) => import(pathToFileURL(join(baseline, 'src/grade', path)).href);
  const { grader } = await (await importFromBaseline('library.ts')).exercise('raft');
  const program = createNativeProgram(source);
  // The baseline has other names for the program's methods and for some of their fields.
  const judge = new (await importFromBaseline('judge.ts')).Judge(grader, {
    begin: (run: SubmissionRunOptions & { others: string[]; recorded: boolean }) =>
      program.beginRun({ ...run, otherNodes: run.others, isRecorded: run.recorded }),
    tell: (...args: Parameters<typeof program.handleEvent>) =>
      program
        .handleEvent(...args)
        .map((action) => (action.do === 'persist' ? { ...action, values: action.valueCount } : action)),
    end: program.endRun.bind(program),
  });
  return sumOverRuns(grader.stages, (stage, seed) => judge.run(judge.recipe(stage, seed)).steps);
}

/** For each buggy Raft, measures the time in the sandbox from cold worker threads to the first reported failure. */
async function measureTimeToFirstFailure(): Promise<BenchmarkResult[]> {
  const rows: BenchmarkResult[] = [];
  for (const { id, source } of (await loadExercise('raft')).mutants) {
    const grading = createGradingService();
    const controller = new AbortController();
    const startMs = performance.now();
    const { verdict } = await runAsRequester({ fairnessKey: ['', ''], signal: controller.signal }, () =>
      grading.grade({
        exercise: 'raft',
        source,
        onProgress: ({ gradeSoFar }) => gradeSoFar.verdict === 'pass' || controller.abort(),
      }),
    );
    const value = verdict === 'fail' ? (performance.now() - startMs) / 1000 : Number.POSITIVE_INFINITY;
    rows.push({
      name: `sandbox, first failure, ${id}`,
      value,
      unit: 's',
      target: 'caught',
      ok: verdict === 'fail',
    });
    await grading.close();
  }
  const median = computeUpperMedian(rows.map(({ value }) => value));
  return [
    ...rows,
    {
      name: 'sandbox, median time to a buggy Raft’s first failure',
      value: median,
      unit: 's',
      target: `< ${MAX_MEDIAN_FAILURE_SECONDS}`,
      ok: median < MAX_MEDIAN_FAILURE_SECONDS,
    },
  ];
}
