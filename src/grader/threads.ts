import { Piscina } from 'piscina';
import { type AdmissionTicket, createFairSemaphore } from '../infra/workers/fair-sharing.ts';
import { IDLE_TIMEOUT_MS, memoryLock } from '../infra/workers/memory.ts';
import { getBuiltPath } from '../lib/built-path.ts';
import type { SubmissionProcessPool } from './host-pool.ts';
import type { SubmittedCode } from './language.ts';
import { SubmittedProgramError } from './program.ts';
import type { GradingTask, GradingTaskResult, GradingTaskWithHeartbeat } from './tasks.ts';

const STARTUP_TIMEOUT_MS = 120_000;
/** How often the watchdog checks the heartbeat within one timeout. */
const CHECKS_PER_TIMEOUT = 10;
/**
 * The native engine has no limits of its own, so its thread is stopped when one event takes this long or the
 * process grows this much. The heap's own limit is far higher, because V8 aborts the whole process when one
 * large allocation exceeds it.
 */
const NATIVE_LIMITS = { eventTimeoutMs: 2000, growthBytes: 512 * 2 ** 20, checkIntervalMs: 25, heapMb: 8192 };

/** A thread was stopped while it ran a submission on the native engine. */
class NativeRunAbortedError extends Error {}

/**
 * A pool of grading threads with a fair queue across users. Threads start on demand and exit after a minute
 * of idleness.
 *
 * If the submissions are the user's own, TypeScript runs on the native engine. A submission that hangs or
 * exhausts memory there moves to the sandbox, which either reports the line at fault or finishes the runs.
 */
export class GradingThreadPool {
  readonly #runInTurn: ReturnType<typeof createFairSemaphore>;
  readonly #size: number;
  readonly #eventTimeoutMs: number;
  readonly #hosts: SubmissionProcessPool;
  /** The sources that have moved from the native engine to the sandbox. */
  readonly #abortedSources = new Set<string>();
  #pool: Piscina<GradingTaskWithHeartbeat, GradingTaskResult> | undefined;

  /**
   * @param eventTimeoutMs A thread is terminated after this long without an event. The fuel limit stops loops
   *   much sooner, so this is for single interpreter operations that cannot be interrupted.
   */
  constructor(size: number, eventTimeoutMs: number, hosts: SubmissionProcessPool) {
    this.#hosts = hosts;
    this.#size = size;
    this.#runInTurn = createFairSemaphore(size, 'grading');
    this.#eventTimeoutMs = eventTimeoutMs;
  }

  /** Rejects with the signal's reason or with an internal error. Submission errors are part of the result. */
  async run(task: GradingTask, ticket: AdmissionTicket): Promise<GradingTaskResult> {
    if (!this.runsNatively(task)) return this.runSandboxed(task, ticket);
    try {
      return await this.#runWhenFree({ ...task, isNative: true }, ticket);
    } catch (error) {
      if (!(error instanceof NativeRunAbortedError)) throw error;
      const result = await this.runSandboxed(task, ticket);
      // If the sandbox finds nothing wrong, a busy machine may be the cause, so later tasks stay native.
      if (result.submissionError || result.seedResults?.some(({ verdict }) => verdict === 'error'))
        this.#abortedSources.add(task.source);
      return result;
    }
  }

  /** Works like `run`, but never uses the native engine. */
  runSandboxed(task: GradingTask, ticket: AdmissionTicket): Promise<GradingTaskResult> {
    return this.#runWhenFree({ ...task, isNative: false }, ticket);
  }

  runsNatively({ language = 'typescript', source }: SubmittedCode): boolean {
    return this.#hosts.isLocal && language === 'typescript' && !this.#abortedSources.has(source);
  }

  async #runWhenFree(
    task: GradingTask & Pick<GradingTaskWithHeartbeat, 'isNative'>,
    ticket: AdmissionTicket,
  ): Promise<GradingTaskResult> {
    try {
      return await this.#runInTurn(ticket, () =>
        this.#hosts.withChannel(task, (channel) =>
          memoryLock.runShared(this, () => this.#runWithWatchdog({ ...task, channel }, ticket.signal)),
        ),
      );
    } catch (error) {
      if (!(error instanceof SubmittedProgramError)) throw error;
      return { elapsedMs: 0, submissionError: { detail: error.message, line: error.line } };
    }
  }

  async stopThreads(): Promise<void> {
    const pool = this.#pool;
    this.#pool = undefined;
    await pool?.destroy();
  }

  async close(): Promise<void> {
    // A thread that is blocked on a program can exit only after that program has.
    await Promise.all([this.#pool?.destroy(), this.#hosts.close()]);
  }

  async #runWithWatchdog(
    task: GradingTask & Pick<GradingTaskWithHeartbeat, 'channel' | 'isNative'>,
    signal: AbortSignal,
  ): Promise<GradingTaskResult> {
    const heartbeat = new Int32Array(new SharedArrayBuffer(4));
    const watchdog = task.isNative
      ? startWatchdog(heartbeat, NATIVE_LIMITS)
      : startWatchdog(heartbeat, { eventTimeoutMs: this.#eventTimeoutMs });
    const blameSubmission = (detail: string): GradingTaskResult => ({
      elapsedMs: this.#eventTimeoutMs,
      submissionError: { detail },
    });
    try {
      this.#pool ??= this.#createPool();
      return await this.#pool.run(
        { ...task, heartbeat },
        { signal: AbortSignal.any([watchdog.signal, signal]) },
      );
    } catch (error) {
      signal.throwIfAborted();
      if (task.isNative && watchdog.signal.aborted) throw new NativeRunAbortedError();
      if (Atomics.load(heartbeat, 0) === 0)
        throw new Error('a grading thread failed to start', { cause: error });
      if (watchdog.signal.aborted)
        return blameSubmission(
          `A handler did not finish within ${this.#eventTimeoutMs / 1000} s. Check for an expensive search or regular expression on a very large input.`,
        );
      if ((error as NodeJS.ErrnoException).code !== 'ERR_WORKER_OUT_OF_MEMORY') throw error;
      return blameSubmission('The nodes’ messages and replies exceeded the memory limit for one run.');
    } finally {
      watchdog.stop();
    }
  }

  #createPool(): Piscina<GradingTaskWithHeartbeat, GradingTaskResult> {
    const pool = new Piscina<GradingTaskWithHeartbeat, GradingTaskResult>({
      filename: getBuiltPath('bundle/src/grader/worker.js'),
      minThreads: 0,
      maxThreads: this.#size,
      idleTimeout: IDLE_TIMEOUT_MS,
      env: {},
      // bin/memory-settings.mjs sizes the young generation for the whole process.
      resourceLimits: { maxOldGenerationSizeMb: this.#hosts.isLocal ? NATIVE_LIMITS.heapMb : 256 },
      recordTiming: false,
    });
    // A thread that fails to start must not crash the process. Waiting tasks are rejected, and the next task
    // creates a new pool.
    pool.on('error', (error: Error) => {
      // This is just the response to a task that was canceled at the same moment
      // (tools/findings/piscina-abort-after-answer-is-a-pool-error.sh).
      if (error.message?.startsWith('Unexpected message from Worker')) return;
      if (this.#pool === pool) this.#pool = undefined;
      void pool.destroy();
    });
    return pool;
  }
}

/**
 * Counts its own checks instead of elapsed time, so that a stall of the whole machine is not blamed on the
 * submission.
 */
function startWatchdog(
  heartbeat: Int32Array,
  {
    eventTimeoutMs,
    checkIntervalMs = eventTimeoutMs / CHECKS_PER_TIMEOUT,
    growthBytes,
  }: { eventTimeoutMs: number; checkIntervalMs?: number; growthBytes?: number },
) {
  const controller = new AbortController();
  const maxBytes = growthBytes && process.memoryUsage.rss() + growthBytes;
  let lastBeat = 0;
  let stalledMs = 0;
  const timer = setInterval(() => {
    const beat = Atomics.load(heartbeat, 0);
    stalledMs = beat === lastBeat ? stalledMs + checkIntervalMs : 0;
    lastBeat = beat;
    if (stalledMs >= (beat === 0 ? STARTUP_TIMEOUT_MS : eventTimeoutMs)) controller.abort();
    if (maxBytes && process.memoryUsage.rss() > maxBytes) controller.abort();
  }, checkIntervalMs);
  return { signal: controller.signal, stop: () => clearInterval(timer) };
}
