/**
 * The entry point of a grading thread. It runs a submission on some seeds, or explains a seed that failed.
 */

import { getElementOrThrow, requireDefined } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { isMemoryScarce } from '../infra/workers/memory.ts';
import { CpuStopwatch } from '../lib/stopwatch.ts';
import { getMaxSubmissionNodeCount } from './exercise.ts';
import { loadExercise } from './library.ts';
import { SubmissionPipeConnection } from './lines/channel.ts';
import { runSeedsInterleaved } from './lines/interleave.ts';
import { JsonLinesProgram } from './lines/program.ts';
import { createRunLimitError, SubmittedProgramError } from './program.ts';
import { NONDETERMINISM_MESSAGE, type SeedGradingResult, SubmissionRunner } from './submission-runner.ts';
import type { GradingStageSeed, GradingTask, GradingTaskResult, GradingTaskWithHeartbeat } from './tasks.ts';

/** The compute times after which no further run starts, and after which a single run is aborted. */
const TIME_SLICE_MS = 400;
const MAX_RUN_MS = 20_000;

/**
 * Runners are cached because a submission returns for its next seeds. Each takes about 15 MB, and at most 80
 * MB.
 */
const runnerCache = new LRUCache<string, SubmissionRunner>({
  max: isMemoryScarce() ? 1 : 3,
  dispose: (runner) => runner.close(),
});
const getCacheKey = ({ exercise: id, isNative, source }: GradingTaskWithHeartbeat) =>
  `${id} ${isNative}\n${source}`;

async function getRunner(
  task: GradingTaskWithHeartbeat,
  connection?: SubmissionPipeConnection,
): Promise<SubmissionRunner> {
  if (connection)
    return new SubmissionRunner((await loadExercise(task.exercise)).grader, new JsonLinesProgram(connection));
  const cached = runnerCache.get(getCacheKey(task));
  if (cached) return cached;
  const { grader } = await loadExercise(task.exercise);
  const createProgram = task.isNative
    ? (await import('./javascript/native.ts')).createNativeProgram
    : (await import('./sandbox/index.ts')).createSandboxedProgram;
  const runner = new SubmissionRunner(
    grader,
    await createProgram(task.source, getMaxSubmissionNodeCount(grader)),
  );
  runnerCache.set(getCacheKey(task), runner);
  return runner;
}

export default async function runGradingJob(job: GradingTaskWithHeartbeat): Promise<GradingTaskResult> {
  const stopwatch = new CpuStopwatch({ elsewhere: (job.language ?? 'typescript') !== 'typescript' });
  const sendHeartbeat = () => Atomics.add(job.heartbeat, 0, 1);
  const connection = job.channel && new SubmissionPipeConnection(job.channel);
  try {
    // The native engine's timeout is short, and loading runs none of the submission's code, so it isn't timed.
    if (!job.isNative) sendHeartbeat();
    const runner = await getRunner(job, connection);
    sendHeartbeat();
    let deadlineMs = MAX_RUN_MS;
    runner.onRunStart = () => {
      deadlineMs = stopwatch.spentMs + MAX_RUN_MS;
    };
    runner.onEvent = () => {
      sendHeartbeat();
      if (stopwatch.hasExceeded(deadlineMs))
        throw createRunLimitError(
          `One run used more than ${MAX_RUN_MS / 1000} s of CPU time. A typical run takes about 0.1 s.`,
        );
    };
    const result = await performTask(runner, job, stopwatch, connection);
    if ('run' in job || result.seedResults?.at(-1)?.verdict === 'error') runnerCache.delete(getCacheKey(job));
    return { ...result, elapsedMs: stopwatch.spentMs };
  } catch (error) {
    // The sandbox is unusable after an exception.
    runnerCache.delete(getCacheKey(job));
    if (!(error instanceof SubmittedProgramError)) throw error;
    return { submissionError: { detail: error.message, line: error.line }, elapsedMs: stopwatch.spentMs };
  } finally {
    connection?.close();
  }
}

async function performTask(
  runner: SubmissionRunner,
  task: GradingTask,
  stopwatch: CpuStopwatch,
  connection?: SubmissionPipeConnection,
): Promise<Omit<GradingTaskResult, 'elapsedMs'>> {
  if (task.kind === 'run-seeds')
    return { seedResults: runTrials(runner, task.trials, () => stopwatch.hasExceeded(TIME_SLICE_MS)) };
  if (task.kind === 'interleave') {
    const seeds = runSeedsInterleaved(
      runner.grader,
      requireDefined(connection, 'the program connection'),
      task.trials,
      runner.onEvent,
    );
    return {
      seedResults: seeds.map((result, i) =>
        checkDeterminism(runner, getElementOrThrow(task.trials, i), result),
      ),
    };
  }
  const savedRun = 'run' in task ? task.run : task;
  if ('runConfig' in savedRun && runner.isOutdated(savedRun.runConfig)) return {};
  if (task.kind === 'trace' || task.kind === 'playback') {
    const { run } = task;
    const { runConfig, property } =
      'runConfig' in run
        ? run
        : { runConfig: runner.createRunConfig(run.stage, run.seed), property: undefined };
    if (task.kind === 'trace') return { trace: runner.trace(runConfig, property) };
    const { recordFailurePlayback } = await import('./failure-playback.ts');
    return { playback: recordFailurePlayback(runner, runConfig, property) };
  }
  const { buildFailureExplanation, hidePrintedOutput } = await import('./explanation.ts');
  if (task.kind === 'replay') {
    const replayed = runner.run(task.runConfig, true);
    const shown = task.hidesOutput ? hidePrintedOutput(runner.grader, replayed) : replayed;
    return { explanation: buildFailureExplanation(runner.grader, shown, task.property, task.step) };
  }
  const runConfig = runner.shrink(task.failed, () => stopwatch.hasExceeded(task.shrinkMs));
  const { property, stage } = task.failed;
  const run = runner.run(runConfig, true);
  const explanation = buildFailureExplanation(runner.grader, run, property);
  return {
    runConfig,
    explanation,
    diagnosis: runner.diagnose(run, property, stage),
    isDeterministic: explanation !== undefined && runner.isDeterministic(runConfig),
  };
}

const checkDeterminism = (
  runner: SubmissionRunner,
  { stage, seed, shouldCheckDeterminism }: GradingStageSeed,
  result: SeedGradingResult,
): SeedGradingResult =>
  shouldCheckDeterminism &&
  result.verdict === 'pass' &&
  !runner.isDeterministic(runner.createRunConfig(stage, seed))
    ? { seed, verdict: 'error', detail: NONDETERMINISM_MESSAGE }
    : result;

function runTrials(
  runner: SubmissionRunner,
  trials: readonly GradingStageSeed[],
  shouldStop: () => boolean,
): SeedGradingResult[] {
  const seeds: SeedGradingResult[] = [];
  for (const trial of trials) {
    const result = checkDeterminism(runner, trial, runner.runSeed(trial.stage, trial.seed));
    seeds.push(result);
    if (result.verdict !== 'pass' || shouldStop()) break;
  }
  return seeds;
}
