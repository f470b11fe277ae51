/** Fits the process's worker threads into the memory of its container or machine, and frees memory after a burst. */
import { availableParallelism, totalmem } from 'node:os';
import { clamp } from 'es-toolkit/math';

/** What the main thread and the worker pool need while a race search is at its limit. */
const RESERVED_MB = 600;
const GRADING_THREAD_MB = 150;
/** What a grading thread can take before it stops a solution that is written to exhaust memory. */
const EXHAUSTED_GRADING_THREAD_MB = 300;

/** Each thread has to warm up on its own, so a submission gains little from more than this. */
export const MAX_THREADS_PER_SUBMISSION = 4;

/** How long a thread for long jobs, and cached outputs with a member's data, stay in memory after their last use. */
export const IDLE_TIMEOUT_MS = 60_000;

/**
 * The threads for images and verdicts stay for as long as a learner may take to read a reply or edit a design. Starting
 * and warming a new one costs about four times as much as the image itself.
 */
export const WARM_THREAD_IDLE_TIMEOUT_MS = 15 * 60_000;

/** By this time after the last job, whatever has the short timeout is gone. */
const GARBAGE_COLLECTION_DELAY_MS = IDLE_TIMEOUT_MS + 5000;

let garbageCollectionTimer: NodeJS.Timeout | undefined;

/**
 * Collects the main thread's garbage and shrinks its heap once this function has not been called for about a minute.
 * A quiet server allocates too little for V8 to do that by itself. The collection pauses the thread for about 70 ms,
 * and is skipped unless Node was started with `--expose-gc`.
 */
export function collectGarbageWhenIdle(): void {
  clearTimeout(garbageCollectionTimer);
  garbageCollectionTimer = setTimeout(
    () => globalThis.gc?.({ type: 'major', execution: 'sync', flavor: 'last-resort' }),
    GARBAGE_COLLECTION_DELAY_MS,
  ).unref();
}

/** `constrainedMemory` returns 0 or a huge number if the process has no limit of its own. */
const getMemoryLimitMb = (): number =>
  Math.min(process.constrainedMemory() || Number.POSITIVE_INFINITY, totalmem()) / 2 ** 20;

const countThreadsThatFit = (): number => Math.floor((getMemoryLimitMb() - RESERVED_MB) / GRADING_THREAD_MB);

/** Returns how many of the wanted grading threads fit in memory, which is at least one. */
export const limitGradingThreads = (wanted: number): number =>
  Math.max(1, Math.min(wanted, countThreadsThatFit()));

/**
 * Returns how many threads a submission may use on a server, from two to four. A third and a fourth only save time, so each
 * needs a core, and room for the worst case in every thread of the pool, which has a spare one. `limitGradingThreads`
 * lowers the result on a host that is too small for two.
 *
 * @param coreCount Node's count respects a container's CPU quota.
 */
export function chooseThreadsPerSubmission(
  coreCount = availableParallelism(),
  memoryMb = getMemoryLimitMb(),
): number {
  const poolSize = Math.floor((memoryMb - RESERVED_MB) / EXHAUSTED_GRADING_THREAD_MB);
  return clamp(Math.min(coreCount, poolSize - 1), 2, MAX_THREADS_PER_SUBMISSION);
}

/** Whether a long job may leave no room for another thread. */
export const isMemoryScarce = (): boolean => countThreadsThatFit() < 1;

export interface ThreadOwner {
  /** Resolves once the threads have exited. The next job starts a new one. */
  stopThreads(): Promise<void>;
}

/**
 * Where memory is scarce, lets a long job have all of it. This is a readers-writer lock that serves jobs in order of
 * arrival. With enough memory, every job starts at once.
 */
export class MemoryLock {
  readonly #isEnabled: boolean;
  readonly #sharedJobs = new Set<Promise<unknown>>();
  /** Those whose threads may still be alive. */
  readonly #owners = new Set<ThreadOwner>();
  #lastExclusiveJob: Promise<unknown> = Promise.resolve();

  constructor(isEnabled: boolean) {
    this.#isEnabled = isEnabled;
  }

  /** Runs a job beside other shared jobs. It must not wait for another job, or the two could deadlock. */
  runShared<T>(owner: ThreadOwner, work: () => Promise<T>): Promise<T> {
    if (!this.#isEnabled) return work();
    const job = this.#lastExclusiveJob.then(() => {
      this.#owners.add(owner);
      return work();
    });
    this.#sharedJobs.add(job);
    return job.finally(() => this.#sharedJobs.delete(job));
  }

  /** Runs a job after earlier jobs have finished and their threads have exited, and then stops its own thread. */
  runExclusively<T>(owner: ThreadOwner, work: () => Promise<T>): Promise<T> {
    if (!this.#isEnabled) return work();
    const job = Promise.allSettled([this.#lastExclusiveJob, ...this.#sharedJobs]).then(async () => {
      await Promise.all([...this.#owners].map((other) => other.stopThreads()));
      this.#owners.clear();
      return work().finally(() => owner.stopThreads());
    });
    // The outcome is dropped, so that the last output is not kept in memory.
    this.#lastExclusiveJob = Promise.allSettled([job]).then(() => undefined);
    return job;
  }
}

/** The lock that all pools in this process share. */
export const memoryLock = new MemoryLock(isMemoryScarce());
