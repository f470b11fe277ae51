/** Measures the exercises' graders on solutions that were written without seeing them. */
import { existsSync, globSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { InvalidInputError } from '@quorum/util';
import { median, partition, sumBy } from 'es-toolkit';
import { readTextFile } from '../../src/lib/text-file.ts';
import { PROJECT_ROOT } from '../checkout.ts';

type Grader = typeof import('../../src/grader/exercise.ts') &
  typeof import('../../src/grader/javascript/native.ts') &
  typeof import('../../src/grader/submission-runner.ts') &
  typeof import('../../src/grader/library.ts') &
  typeof import('../../src/grader/run-plan.ts') &
  typeof import('../../src/grader/seed-scheduler.ts');

async function importGrader(root: string): Promise<Grader> {
  // Older commits keep the grader inside the exercises feature.
  const folder = existsSync(join(root, 'src/grader')) ? 'src/grader' : 'src/features/exercises/grader';
  // They also have `SubmissionRunner` under another name, in another file.
  const runner = existsSync(join(root, folder, 'judge.ts')) ? 'judge' : 'submission-runner';
  const names = ['exercise', 'javascript/native', runner, 'library', 'run-plan', 'seed-scheduler'];
  const modules = names.map((name) => import(pathToFileURL(join(root, folder, `${name}.ts`)).href));
  const api = Object.assign({}, ...(await Promise.all(modules)));
  return { SubmissionRunner: api.SubmissionJudge, ...api };
}

/** Makes a full grading's runs on one thread, in their real order, and stops at the first that doesn't pass. */
async function gradeUntilFailure(api: Grader, exercise: string, source: string) {
  const { grader } = await api.loadExercise(exercise);
  const start = process.cpuUsage();
  const program = api.createNativeProgram(source, api.getMaxSubmissionNodeCount(grader));
  const runner = new api.SubmissionRunner(grader, program);
  let runs = 0;
  let failure: string | undefined;
  const plan = api.planRuns(Object.keys(grader.stages), api.FULL_RUN_COUNT, { source });
  await new api.GradingTrialScheduler(exercise, plan, {
    async runTrials(trials) {
      const seedResults = [];
      for (const { stage, seed } of trials) {
        const result = runner.runSeed(stage, seed);
        runs++;
        seedResults.push(result);
        if (result.verdict === 'pass') continue;
        failure = `${stage} ${seed}: ${result.detail.slice(0, 90)}`;
        break;
      }
      // Older commits call the results `seeds`.
      return { seedResults, seeds: seedResults, elapsedMs: 0 };
    },
    explainFailure: async (failed) => failed,
    getStopReason: () => failure,
  }).runUntilDone();
  const { user, system } = process.cpuUsage(start);
  return { failure, runs, seconds: (user + system) / 1e6 };
}

/** A bug counts as rare if the other checkout needs more runs than this to find it, or misses it. */
const RARE_BUG_RUNS = 100;

/**
 * Prints a line for each solution, and then the totals. With `checkout`, it also compares the CPU time to the first
 * failure on rare bugs, where a miss costs a full grading.
 */
export async function evaluateGraders(folder: string, only: string, checkout?: string): Promise<void> {
  const files = globSync('*/{bug,right}-*.{js,ts}', { cwd: folder }).filter((file) => file.includes(only));
  if (files.length === 0)
    throw new InvalidInputError(`${folder} has no solutions, such as raft/bug-1.js or paxos/right-1.ts.`);
  const current = await importGrader(PROJECT_ROOT);
  const other = checkout ? await importGrader(checkout) : undefined;
  const results = [];
  for (const file of files.sort()) {
    const source = readTextFile(join(folder, file));
    const isBug = basename(file).startsWith('bug');
    const result = await gradeUntilFailure(current, dirname(file), source);
    const before = other && isBug ? await gradeUntilFailure(other, dirname(file), source) : undefined;
    const costs = [result, before].flatMap((cost) =>
      cost ? `${cost.runs} runs, ${cost.seconds.toFixed(2)} s` : [],
    );
    console.log(`${file}\t${costs.join(', against ')}\t${result.failure ?? 'passed'}`);
    results.push({ ...result, isBug, before });
  }
  const rare = results.filter(({ before }) => before && before.runs > RARE_BUG_RUNS);
  if (rare.length > 0) {
    const speedups = rare.map(({ before, seconds }) => (before?.seconds ?? 0) / seconds);
    const overall = sumBy(rare, ({ before }) => before?.seconds ?? 0) / sumBy(rare, ({ seconds }) => seconds);
    console.log(
      `On ${rare.length} rare bugs, the first failure is ${overall.toFixed(1)}x sooner in total, and ${median(speedups).toFixed(1)}x at the median.`,
    );
  }
  const [bugs, correct] = partition(results, ({ isBug }) => isBug).map(
    (group) => `${group.filter(({ failure }) => failure).length} of ${group.length}`,
  );
  console.log(`Caught ${bugs} bugs, and rejected ${correct} correct solutions.`);
}
