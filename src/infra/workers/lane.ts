import { clamp } from 'es-toolkit/math';
import { Piscina } from 'piscina';
import { FairQueue } from '../../chat/fair-queue.ts';
import type { Requester } from '../../chat/request-context.ts';
import { computeAllowanceMs, HEAVY_USAGE_MS, type RecentCpuUsage } from './cpu-usage.ts';
import { UserQueueFullError, WorkerQueueFullError } from './errors.ts';
import { IDLE_TIMEOUT_MS, memoryLock } from './memory.ts';
import type { JobAttempt, JobAttemptResult, JobRequest, JobResponse } from './messages.ts';

export interface QueuedWorkerThreadOptions {
  readonly workerFile: string;
  /** The number of jobs that the thread holds at once. At most one of them is from each user. */
  readonly concurrency: number;
  readonly maxQueued: { readonly total: number; readonly perGroup: number; readonly perUser: number };
  /** Long jobs run at low priority, are stopped when they are canceled, and run alone if memory is scarce. */
  readonly runsLongJobs: boolean;
  readonly maxHeapMb: number;
  /** Makes users who have had much CPU time give way to the others. Without it, users only take turns. */
  readonly usage?: Pick<RecentCpuUsage, 'charge' | 'getMs'>;
}

interface QueuedJob {
  readonly request: JobAttempt;
  readonly fairnessKey: Requester['fairnessKey'];
  /** It is empty for background work. */
  readonly userKey: string;
  readonly signal: AbortSignal;
  interruptionCount: number;
  resolve(response: JobResponse): void;
  reject(error: unknown): void;
}

type Thread = Piscina<JobAttempt, JobAttemptResult>;

const STARTUP_TIMEOUT_MS = 60_000;
/** How long a job may overrun its budget before its thread is terminated, along with every job in it. */
const TERMINATION_GRACE_MS = 10_000;
/** How long a canceled long job has to stop by itself, which spares the next job the start of a new thread. */
const CANCELLATION_GRACE_MS = 3000;
/** A job this short is not worth interrupting, whoever sent it. */
const MIN_ALLOWANCE_MS = 20;
/** Reading cannot be interrupted, so among short jobs, a heavy user's times out early. */
const HEAVY_USER_READING_MS = 150;
const UNLIMITED_ALLOWANCE_MS = 2 ** 31 - 1;
/** After this many interruptions a job runs to its end, so that a busy server still judges a large design. */
const MAX_INTERRUPTIONS = 10;

/**
 * One worker thread and the fair queue in front of it. The thread starts with the first job and exits when it is idle.
 *
 * A user who has had much more CPU time than another gives way: their queued jobs wait, and their running job is
 * interrupted and queued again.
 *
 * Jobs reach Piscina without an abort signal, because Piscina gives an abortable task a thread to itself. A running job
 * is stopped through its allowance instead, or by replacing the thread if it does not poll its budget.
 */
export class QueuedWorkerThread {
  readonly #options: QueuedWorkerThreadOptions;
  readonly #queue = new FairQueue<QueuedJob>();
  readonly #running = new Set<QueuedJob>();
  #thread: Thread;
  #isThreadReady = false;
  #idleTimer: NodeJS.Timeout | undefined;
  /** Resolves once every thread that was replaced has exited. */
  #exited = Promise.resolve();

  constructor(options: QueuedWorkerThreadOptions) {
    this.#options = options;
    this.#thread = this.#createThread();
  }

  /** The number of jobs that are running or queued. */
  get load(): number {
    return this.#running.size + this.#queue.size;
  }

  /** Returns the users who have a job running or queued. Background work is no one's, so it never gives way. */
  listUsers(): string[] {
    const running = [...this.#running].map(({ userKey }) => userKey);
    return [...running, ...this.#queue.listUsers()].filter((user) => user !== '');
  }

  /**
   * Queues a job. It counts as timed out if its thread is terminated or runs out of memory, even if another job in the
   * same thread was the cause.
   *
   * @throws UserQueueFullError or WorkerQueueFullError if too many jobs are waiting.
   * @throws The signal's reason if the signal is aborted.
   */
  async run(request: JobRequest, { fairnessKey }: Requester, signal: AbortSignal): Promise<JobResponse> {
    const { total, perGroup, perUser } = this.#options.maxQueued;
    const [queuedByGroup, queuedByUser] = this.#queue.countWaiting(fairnessKey);
    const isSystemJob = fairnessKey[0] === '';
    if (!isSystemJob && queuedByUser >= perUser) throw new UserQueueFullError(queuedByUser);
    if (this.#queue.size >= total || (!isSystemJob && queuedByGroup >= perGroup))
      throw new WorkerQueueFullError();
    signal.throwIfAborted();
    return new Promise((resolve, reject) => {
      const allowanceMs = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
      const job = {
        request: { ...request, allowanceMs },
        fairnessKey,
        userKey: fairnessKey[1],
        signal,
        interruptionCount: 0,
        resolve,
        reject,
      };
      this.#queue.enqueue(fairnessKey, job);
      signal.addEventListener('abort', () => this.#cancel(job, signal.reason), { once: true });
      this.#schedule();
    });
  }

  stopThreads(): Promise<void> {
    this.#replaceThread(this.#thread);
    return this.#exited;
  }

  async close(): Promise<void> {
    clearTimeout(this.#idleTimer);
    await this.#thread.destroy();
  }

  #createThread(): Thread {
    const { workerFile, concurrency, runsLongJobs, maxHeapMb } = this.#options;
    const thread: Thread = new Piscina({
      filename: workerFile,
      minThreads: 0,
      maxThreads: 1,
      concurrentTasksPerWorker: concurrency,
      idleTimeout: Number.POSITIVE_INFINITY,
      // This ranks just below libuv's threads (see app/thread-priority.ts). Only Linux has per-thread
      // priorities.
      niceIncrement: runsLongJobs && process.platform === 'linux' ? 7 : 0,
      resourceLimits: { maxOldGenerationSizeMb: maxHeapMb },
      // A worker that blocks on an atomic does not notice when asynchronous native work finishes.
      atomics: 'disabled',
      recordTiming: false,
    });
    // A thread that fails to start, for example during a rebuild, must not crash the process.
    thread.on('error', (cause) => {
      // Its jobs would otherwise count as timed out, which blames their input and hides the error from the operator.
      if (thread === this.#thread && !this.#isThreadReady)
        for (const job of this.#running) job.reject(new Error('A worker thread failed to start.', { cause }));
      this.#replaceThread(thread);
    });
    return thread;
  }

  #cancel(job: QueuedJob, reason: unknown): void {
    const wasQueued = this.#queue.remove(job);
    if (!wasQueued && !this.#running.has(job)) return;
    job.reject(reason);
    this.#schedule();
    // Short jobs finish sooner than a new thread would start.
    if (wasQueued || !this.#options.runsLongJobs) return;
    setTimeout(() => {
      if (this.#running.has(job)) this.#replaceThread(this.#thread);
    }, CANCELLATION_GRACE_MS).unref();
  }

  /** Starts the jobs whose turn it is, and tells the running ones how long they may go on. */
  #schedule(): void {
    const { usage, concurrency } = this.#options;
    const now = performance.now();
    const usedMs = new Map(usage && this.listUsers().map((user) => [user, usage.getMs(user, now)] as const));
    const getAllowanceMs = (user: string) => {
      const ownMs = usedMs.get(user);
      if (ownMs === undefined) return UNLIMITED_ALLOWANCE_MS;
      return computeAllowanceMs(
        ownMs,
        [...usedMs].filter(([other]) => other !== user).map(([, ms]) => ms),
      );
    };
    const updateAllowance = ({ request, userKey, signal, interruptionCount }: QueuedJob) => {
      const ms = interruptionCount < MAX_INTERRUPTIONS ? getAllowanceMs(userKey) : UNLIMITED_ALLOWANCE_MS;
      Atomics.store(
        request.allowanceMs,
        0,
        signal.aborted ? 0 : clamp(ms, MIN_ALLOWANCE_MS, UNLIMITED_ALLOWANCE_MS),
      );
    };
    for (const job of this.#running) updateAllowance(job);
    // The jobs in a thread compute one after another, so a user who held every place would make others wait for all.
    const isBusy = (user: string) =>
      user !== '' && [...this.#running].some(({ userKey }) => userKey === user);
    while (this.#running.size < concurrency) {
      const job = this.#queue.dequeue((user) => isBusy(user) || getAllowanceMs(user) < 0);
      if (job === undefined) break;
      updateAllowance(job);
      void this.#runJob(job);
    }
  }

  async #runJob(job: QueuedJob): Promise<void> {
    this.#running.add(job);
    clearTimeout(this.#idleTimer);
    const execute = () => this.#execute(job);
    try {
      const { response, spentCpuMs } = await (this.#options.runsLongJobs
        ? memoryLock.runExclusively(this, execute)
        : memoryLock.runShared(this, execute));
      this.#options.usage?.charge(job.userKey, spentCpuMs, performance.now());
      if (response) job.resolve(response);
      else if (!job.signal.aborted) {
        job.interruptionCount++;
        this.#queue.enqueue(job.fairnessKey, job);
      }
    } catch (error) {
      job.reject(error);
    } finally {
      this.#running.delete(job);
      this.#schedule();
      if (this.load === 0)
        this.#idleTimer = setTimeout(() => void this.stopThreads(), IDLE_TIMEOUT_MS).unref();
    }
  }

  async #execute({ request, userKey, signal }: QueuedJob): Promise<JobAttemptResult> {
    signal.throwIfAborted();
    const thread = this.#thread;
    const startMs = performance.now();
    const { runsLongJobs, usage } = this.#options;
    const isHeavy = userKey !== '' && (usage?.getMs(userKey, startMs) ?? 0) >= HEAVY_USAGE_MS;
    const readingMs = !runsLongJobs && isHeavy ? HEAVY_USER_READING_MS : undefined;
    // A thread that is gone cannot report its CPU time, so the elapsed time stands in for it.
    const reportLostThread = (): JobAttemptResult => ({
      response: { status: 'timed-out' },
      spentCpuMs: Math.min(request.cpuMs, performance.now() - startMs),
    });
    const terminateAfter = (timeoutMs: number, response: Promise<JobAttemptResult>) => {
      const timer = setTimeout(() => this.#replaceThread(thread), timeoutMs);
      return response.finally(() => clearTimeout(timer));
    };
    try {
      // A thread starts slowly on a busy machine, and that must not count against the job.
      if (!this.#isThreadReady)
        await terminateAfter(STARTUP_TIMEOUT_MS, thread.run(request, { name: 'ping' }));
      if (thread !== this.#thread) return reportLostThread();
      this.#isThreadReady = true;
      return await terminateAfter(
        request.wallClockMs + TERMINATION_GRACE_MS,
        thread.run({ ...request, readingMs }),
      );
    } catch (error) {
      const isOutOfMemory = (error as NodeJS.ErrnoException).code === 'ERR_WORKER_OUT_OF_MEMORY';
      if (isOutOfMemory) this.#replaceThread(thread);
      if (thread !== this.#thread) return reportLostThread();
      throw error;
    }
  }

  #replaceThread(thread: Thread): void {
    if (thread !== this.#thread) return;
    this.#thread = this.#createThread();
    this.#isThreadReady = false;
    this.#exited = Promise.all([this.#exited, thread.destroy()]).then(() => undefined);
  }
}
