import { existsSync, readFileSync, statSync } from 'node:fs';
import type { Playback } from '@quorum/sim';
import { InvalidInputError } from '@quorum/util';
import type { TimelineView } from '../infra/render/timeline/view.ts';
import { type AdmissionTicket, createAdmissionGate } from '../infra/workers/fair-sharing.ts';
import { chooseThreadsPerSubmission, limitGradingThreads } from '../infra/workers/memory.ts';
import type { GradingProgress, RenderedGradingViolation, SubmissionGrade } from './grade.ts';
import { SubmissionProcessPool, type TrustedLocalGradingOptions } from './host-pool.ts';
import type { SubmittedCode } from './language.ts';
import { loadExercise } from './library.ts';
import { describeRepeatedActivity } from './livelock.ts';
import { FULL_RUN_COUNT, planRuns, type RunSelection } from './run-plan.ts';
import type { RunTraceLine } from './run-trace.ts';
import { predictSandboxProblem } from './sandbox-check.ts';
import { GradingTrialScheduler, type GradingTrialSchedulerHooks } from './seed-scheduler.ts';
import type {
  FailureExplanation,
  FailureReplayRequest,
  GradingOperation,
  GradingTaskResult,
  TracedRun,
} from './tasks.ts';
import { GradingThreadPool } from './threads.ts';

interface GradeRequest extends SubmittedCode, RunSelection, GradingListeners {
  readonly exercise: string;
}

export interface GradingListeners {
  /**
   * Called once the submission is admitted and before any work starts, with the number of other submissions
   * that share the threads.
   */
  readonly onStart?: (otherCount: number) => void;
  /** Called after every few seeds, and once a failure has been explained. */
  readonly onProgress?: (progress: GradingProgress) => void;
}

/**
 * Grades submissions on worker threads. `grade` and `replay` are queued fairly by the current requester, and
 * throw `BusyError` if too much work is in progress.
 */
export interface GradingService {
  readonly limits: GradingLimits;
  /**
   * If it is canceled after a failure was found, it resolves with that failure. If it is canceled earlier, it
   * rejects with the signal's reason.
   */
  grade(request: GradeRequest): Promise<SubmissionGrade>;
  /** Runs a failing run again. Resolves with undefined if it no longer violates the property. */
  replay(
    request: SubmittedCode & FailureReplayRequest & { readonly exercise: string },
  ): Promise<RenderedGradingViolation | undefined>;
  /** Records a failing run for the web app's player. Resolves with undefined if it passes or is too large. */
  recordPlayback(
    code: SubmittedCode & { readonly exercise: string },
    run: TracedRun,
  ): Promise<Playback | undefined>;
  /** Runs one run again and returns its trace up to its failure. It is empty if the submission no longer loads. */
  trace(
    code: SubmittedCode & { readonly exercise: string },
    run: TracedRun,
  ): Promise<readonly RunTraceLine[]>;
  /**
   * Explains why Java cannot be graded, or resolves with undefined if it can. The first call runs the
   * sandbox's self-test.
   */
  getJavaUnavailableReason(): Promise<string | undefined>;
  close(): Promise<void>;
}

export interface GradingLimits {
  /** The number of runs per submission, across all stages. */
  readonly seeds: number;
  /** The compute time after which no further run of a submission starts. */
  readonly budgetMs: number;
  /** The compute time after which shrinking a failing run settles for its best result. */
  readonly shrinkMs: number;
  /**
   * The number of threads that one submission uses. The pool has one more, so that no submission can occupy
   * them all. It has fewer if they don't fit in memory.
   */
  readonly threads: number;
  /** How long the submission may take to handle one event. */
  readonly eventTimeoutMs: number;
}

/** Local grading has no time limits, so a seed always shrinks to the same run, however busy the machine is. */
const LOCAL_GRADING_LIMITS: GradingLimits = {
  seeds: FULL_RUN_COUNT,
  shrinkMs: Number.POSITIVE_INFINITY,
  budgetMs: Number.POSITIVE_INFINITY,
  threads: 2,
  eventTimeoutMs: 20_000,
};
export const CHAT_GRADING_LIMITS: GradingLimits = {
  ...LOCAL_GRADING_LIMITS,
  budgetMs: 600_000,
  shrinkMs: 5000,
  threads: chooseThreadsPerSubmission(),
};

const ADMISSION_LIMITS = {
  maxConcurrent: 12,
  maxPerAddress: 4,
  overloadMessage: 'The grader is busy right now. Please try again in a minute.',
};

type TimelineRenderer = (view: TimelineView) => Promise<{ readonly bytes: Uint8Array }>;
const renderInThisThread: TimelineRenderer = async (view) =>
  (await import('../infra/render/render.ts')).renderTimelineView(view);

/**
 * Creates the grading service. No thread starts until the first request. Pictures are rendered outside the
 * grading threads, which may be terminated at any moment.
 *
 * @param localOptions Turns the sandboxes off. Only the command line may pass it.
 * @example
 * const grading = createGradingService({ seeds: 100 });
 * const grade = await grading.grade({ exercise: 'raft', source });
 * await grading.close();
 */
export function createGradingService(
  overrides: Partial<GradingLimits> = {},
  render: TimelineRenderer = renderInThisThread,
  localOptions?: TrustedLocalGradingOptions,
): GradingService {
  const limits = { ...LOCAL_GRADING_LIMITS, ...overrides };
  // An unresponsive program is killed before the thread that waits for it, so that the thread can report
  // which handler hung.
  const hosts = new SubmissionProcessPool(limits.eventTimeoutMs / 2, localOptions);
  const threadCount = limitGradingThreads(limits.threads + 1);
  const threads = new GradingThreadPool(threadCount, limits.eventTimeoutMs, hosts);
  const admitGrade = createAdmissionGate({
    ...ADMISSION_LIMITS,
    userBusyMessage: 'Your previous submission is still being tested. Wait for it to finish, or cancel it.',
  });
  const admitReplay = createAdmissionGate({
    ...ADMISSION_LIMITS,
    userBusyMessage: 'The previous step is still being rendered. Try again in a moment.',
  });
  const renderFailure = async ({
    view,
    ...explanation
  }: FailureExplanation): Promise<RenderedGradingViolation> => ({
    ...explanation,
    picture: (await render(view)).bytes,
  });

  const createHooks = (
    { exercise, source, language, command, onProgress }: GradeRequest,
    ticket: AdmissionTicket,
  ): GradingTrialSchedulerHooks => {
    const code = { exercise, source, language, command };
    const startMs = performance.now();
    let spentMs = 0;
    const runTask = async (work: GradingOperation) => {
      const result = await threads.run({ ...code, ...work }, ticket);
      spentMs += result.elapsedMs;
      return result;
    };
    // A solution that is too slow is stopped before its last run.
    const estimateMsUntilBudgetEnds = () =>
      (Math.max(0, limits.budgetMs - spentMs) * (performance.now() - startMs)) / spentMs;
    return {
      onProgress: ({ remainingMs, ...progress }) =>
        onProgress?.({
          ...progress,
          remainingMs: remainingMs && Math.min(remainingMs, estimateMsUntilBudgetEnds()),
        }),
      runTrials:
        code.language === 'java'
          ? createInterleavedRunner(runTask)
          : (trials) => runTask({ kind: 'run-seeds', trials }),
      getStopReason: () =>
        spentMs < limits.budgetMs
          ? undefined
          : `Your solution reached the limit of ${limits.budgetMs / 1000} s of CPU time before finishing. No checks had failed. To speed it up, send fewer or smaller messages and persist less data. You can also run \`quorum grade\` locally, which has no limit.`,
      async explainFailure(failed) {
        const {
          runConfig,
          explanation,
          isDeterministic,
          diagnosis = failed.diagnosis,
        } = await runTask({ kind: 'explain', failed, shrinkMs: limits.shrinkMs });
        const { seed, property, livelock } = failed;
        const { detail } = explanation?.summary.verdicts[0] ?? failed;
        return {
          seed,
          property,
          detail: livelock ? `${detail.replace(/\.$/, '')}. ${describeRepeatedActivity(livelock)}` : detail,
          runConfig,
          isDeterministic,
          diagnosis,
          ...(explanation && (await renderFailure(explanation).catch(ignoreRenderOverload))),
        };
      },
    };
  };

  return {
    limits,
    grade: (request) =>
      admitGrade(async (ticket, otherCount) => {
        const { id, grader } = await loadExercise(request.exercise);
        request.onStart?.(otherCount);
        const scheduler = new GradingTrialScheduler(
          id,
          planRuns(Object.keys(grader.stages), limits.seeds, { ...request, source: readCode(request) }),
          createHooks(request, ticket),
          grader.optionalChecks,
        );
        await Promise.all(
          Array.from({ length: Math.min(limits.threads, threadCount) }, () => scheduler.runUntilDone()),
        ).catch((error) => {
          if (!ticket.signal.aborted || scheduler.grade.verdict === 'pass') throw error;
        });
        const { source, language } = request;
        if (
          scheduler.grade.verdict === 'pass' &&
          request.seed === undefined &&
          threads.runsNatively(request)
        ) {
          const warning = await predictSandboxProblem(
            source,
            scheduler.passedRuns,
            CHAT_GRADING_LIMITS,
            (trials) =>
              threads.runSandboxed({ exercise: id, source, language, kind: 'run-seeds', trials }, ticket),
          );
          if (warning) localOptions?.onWarning(warning);
        }
        return scheduler.grade;
      }),
    replay: (request) =>
      admitReplay(async (ticket) => {
        const { explanation } = await threads.run({ ...request, kind: 'replay' }, ticket);
        return explanation && renderFailure(explanation);
      }),
    recordPlayback: (code, run) =>
      admitReplay(async (ticket) => (await threads.run({ ...code, kind: 'playback', run }, ticket)).playback),
    trace: (code, run) =>
      admitReplay(async (ticket) => (await threads.run({ ...code, kind: 'trace', run }, ticket)).trace ?? []),
    getJavaUnavailableReason: () => hosts.getJavaUnavailableReason(),
    close: () => threads.close(),
  };
}

/** Returns the text that a submission's seeds are derived from. For a command, it is that of the files that it names. */
const readCode = ({ source, command }: SubmittedCode): string =>
  command
    ?.map((arg) => (existsSync(arg) && statSync(arg).isFile() ? readFileSync(arg, 'latin1') : arg))
    .join() ?? source;

/** If the render queue is full, the verdict is sent without a picture. */
function ignoreRenderOverload(error: unknown): undefined {
  if (!(error instanceof InvalidInputError)) throw error;
}

/**
 * How long a batch of interleaved seeds should occupy a thread, and the smallest batch that is worth
 * interleaving.
 */
const INTERLEAVING = { elapsedMs: 5000, minTrials: 3 };

/**
 * Runs many seeds at once, and fewer after each submission error, which the batch size may have caused. Only
 * a run made on its own can fail the submission.
 */
function createInterleavedRunner(
  runTask: (work: GradingOperation) => Promise<GradingTaskResult>,
): GradingTrialSchedulerHooks['runTrials'] {
  let maxTrials = Number.POSITIVE_INFINITY;
  let maxTrialsInTime = maxTrials;
  return async (offered) => {
    const trials = offered.slice(0, Math.min(maxTrials, maxTrialsInTime));
    if (trials.length < INTERLEAVING.minTrials) return runTask({ kind: 'run-seeds', trials: offered });
    const result = await runTask({ kind: 'interleave', trials });
    maxTrialsInTime = Math.max(
      2 * INTERLEAVING.minTrials,
      (trials.length * INTERLEAVING.elapsedMs) / result.elapsedMs,
    );
    if (!result.submissionError) return result;
    maxTrials = Math.min(maxTrials, trials.length / 3);
    return { elapsedMs: result.elapsedMs, seedResults: [] };
  };
}
