/**
 * The contract between the worker pool and the features that use it. A feature declares its jobs in `jobs.ts` and
 * implements them in `worker.ts`. The two files are separate so that the main thread never loads the implementation.
 */

export type JobOutcome = 'completed' | 'cached' | 'timed-out' | 'failed';

/** Records how a job ended. Callers that share one execution are counted once. */
export type JobMetricRecorder = (jobName: string, outcome: JobOutcome) => void;

/**
 * A computation that runs in a worker thread. The output must depend only on the input, because the pool
 * caches and deduplicates jobs by the JSON of their input. Both values must survive structured cloning.
 *
 * @example
 * export const wordCountJob: WorkerJob<{ text: string }, number> = { name: 'word-count' };
 * const count = await workers.run(wordCountJob, { text: 'one two' });
 */
export interface WorkerJobDescriptor<Input, Output> {
  /** Identifies the handler in the worker thread, so it must be unique. `app/compute-worker.ts` finds the feature by it. */
  readonly name: string;
  readonly metrics?: readonly JobMetricRecorder[];
  /**
   * True if the input is an object with an optional `theme`. Unless the caller sets it, the pool fills in the theme of
   * the current chat event, which thereby becomes part of the cache key.
   */
  readonly isThemed?: boolean;
  /**
   * Identifies the expensive part of the work, which several jobs may share. Once a workload has proved slow, jobs with
   * the same key go straight to the slow lane.
   */
  getWorkloadKey?(input: Input): string | undefined;
  /**
   * True if the same input rarely comes twice, so that its output would only push useful ones out of the cache. Such a
   * job is not deduplicated either, and its input need not be JSON.
   */
  readonly skipsCache?: boolean;
  /**
   * True if the job runs only Quorum's own content, such as a scenario with validated settings. Its output then stays
   * cached until others push it out. Any other output may hold a member's data, and expires after a minute unused.
   */
  readonly isBuiltIn?: boolean;
  /**
   * True for a verdict, which a whole group may ask for at once. Many such jobs may wait, and users are told their
   * place. They share a thread that runs nothing else and stays warm, so a handler may keep results for the next one.
   */
  readonly isVerdict?: boolean;
  /**
   * True if the job may use its whole budget, and matters less than the others. It runs only while the slow lane is
   * otherwise idle, and starts over if another job needs that lane. It never gets a longer budget, so its handler
   * should return what it has when time runs out.
   */
  readonly yieldsToOthers?: boolean;
  /**
   * True for a move in a game, which should not wait for verdicts and images. Such jobs have a thread of their own, so
   * they must be short, and must run nothing that a user wrote.
   */
  readonly isInteractive?: boolean;
  /** Returns the size of the output's binary data, which counts against the cache limit. */
  getOutputBytes?(output: Output): number;
}

/** Receives the names of the stages that a running job has finished so far, such as a verdict's tests. */
export type JobProgressListener = (stages: readonly string[]) => void;

/** Gives a themed job's input this theme, unless it has one. */
export function addDefaultTheme<Input>(
  job: { readonly isThemed?: boolean },
  input: Input,
  theme: string | undefined,
): Input {
  if (!job.isThemed || !theme) return input;
  return { ...input, theme: (input as { readonly theme?: string }).theme ?? theme };
}

export interface JobRunner {
  /**
   * Runs a job on behalf of the current request, or returns its cached output.
   *
   * @throws JobTimeoutError if the job exceeds its time or memory budget.
   * @throws InvalidInputError if the handler rejects the input or the queue is full.
   */
  run<Input, Output>(
    job: WorkerJobDescriptor<Input, Output>,
    input: NoInfer<Input>,
    onProgress?: JobProgressListener,
  ): Promise<Output>;
}

/** The time a handler may use. Long computations must poll it, because only `readText` is preempted. */
export interface JobBudget {
  /** The CPU time allowed. */
  readonly cpuMs: number;
  /** The elapsed time allowed, however little CPU time a busy machine has granted by then. */
  readonly wallClockMs: number;
  /**
   * Whether either limit has passed, or the job has to give way to another user's, in which case the pool discards its
   * result and runs it again. It is cheap enough to call at every step.
   *
   * @param searchBytes The memory that a race search holds. Too much for this thread exhausts the budget too.
   */
  readonly isExhausted: (searchBytes?: number) => boolean;
  /**
   * Returns the result of `read`, which parses or searches untrusted text. It is stopped wherever it is when its time
   * runs out, even inside a regular expression. It may be restarted, so it must have no side effects.
   *
   * @throws TextTooComplexError if the text needs more time than any text gets. If the job's own budget is shorter and
   *   runs out first, the job times out.
   */
  readonly readText: <T>(read: () => T) => T;
  /** Informs those who wait for the job. A report that is overtaken by the output is dropped. */
  readonly reportProgress: JobProgressListener;
}

export interface JobHandler {
  readonly jobName: string;
  execute(input: unknown, budget: JobBudget): unknown;
}

/** Pairs a job with its implementation and checks the implementation against the job's types. */
export function defineJobHandler<Input, Output>(
  job: WorkerJobDescriptor<Input, Output>,
  execute: (input: Input, budget: JobBudget) => NoInfer<Output> | Promise<NoInfer<Output>>,
): JobHandler {
  return { jobName: job.name, execute };
}

/** Like `defineJobHandler`, for a job that only reads untrusted text. All of it runs under `JobBudget.readText`. */
export function defineTextJobHandler<Input, Output>(
  job: WorkerJobDescriptor<Input, Output>,
  read: (input: Input) => NoInfer<Output>,
): JobHandler {
  return defineJobHandler(job, (input, budget) => budget.readText(() => read(input)));
}
