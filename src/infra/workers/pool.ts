import { AsyncResource } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { InvalidInputError } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { type MONITORED_QUEUES, recordMeasurement } from '../../chat/metrics.ts';
import {
  announceRendering,
  getCurrentChatEvent,
  getCurrentRequester,
  getParkingListener,
  type Requester,
} from '../../chat/request-context.ts';
import { isInSharedTransaction } from '../db/sql/shared-transaction.ts';
import { JobTimeoutError } from './errors.ts';
import {
  addDefaultTheme,
  type JobOutcome,
  type JobProgressListener,
  type JobRunner,
  type WorkerJobDescriptor,
} from './job.ts';
import {
  collectGarbageWhenIdle,
  IDLE_TIMEOUT_MS,
  isMemoryScarce,
  WARM_THREAD_IDLE_TIMEOUT_MS,
} from './memory.ts';
import type { JobResponse } from './messages.ts';
import { JobScheduler, LANE_CONCURRENCY, type LaneName } from './scheduler.ts';
import { SharedJobExecution } from './shared-execution.ts';
import { WorkerThread } from './thread.ts';

export interface WorkerPoolLimits {
  /** Defaults to 64. */
  readonly maxCachedOutputs?: number;
  /** Beyond this many waiting jobs, users are told to try again later. Defaults to 400. */
  readonly maxQueuedJobs?: number;
  /** The CPU time that a job gets in the slow lane or the verdict lane. Defaults to 10,000. */
  readonly slowJobBudgetMs?: number;
}

export interface WorkerPoolOptions extends WorkerPoolLimits {
  /** The absolute path of a module that exports a dispatcher as its default and a `ping` that loads what a job needs. */
  readonly workerFile: string;
}

export interface WorkerPool extends JobRunner {
  close(): Promise<void>;
}

/** This is the TTL with which lru-cache keeps an entry until it is evicted. */
const NO_EXPIRY = 0;
const MAX_CACHE_BYTES = 24 * 2 ** 20;
/** An allowance for the key and for the parts of an output that are not binary data. */
const CACHE_ENTRY_OVERHEAD_BYTES = 4096;

/**
 * Creates a pool that runs CPU-heavy jobs off the main thread, with fair queuing, time budgets and a cache.
 *
 * Each lane of `scheduler.ts` has one thread, which starts on demand and exits when it is idle. A second fast thread
 * gains nothing on two cores.
 *
 * @example
 * const workers = createWorkerPool({ workerFile });
 * const count = await workers.run(wordCountJob, { text: 'one two' });
 * await workers.close();
 */
export function createWorkerPool(options: WorkerPoolOptions): WorkerPool {
  const { workerFile, maxCachedOutputs = 64, maxQueuedJobs = 400, slowJobBudgetMs = 10_000 } = options;
  const hasLittleMemory = isMemoryScarce();
  const createThread = (lane: LaneName, maxHeapMb: number) =>
    new WorkerThread({
      workerFile,
      concurrency: LANE_CONCURRENCY[lane],
      runsLongJobs: lane === 'slow',
      hasLowPriority: lane === 'slow' || lane === 'verdict',
      maxHeapMb,
      idleTimeoutMs: lane === 'fast' || lane === 'verdict' ? WARM_THREAD_IDLE_TIMEOUT_MS : IDLE_TIMEOUT_MS,
    });
  const threads = {
    fast: createThread('fast', 256),
    verdict: createThread('verdict', 256),
    // The lower limit holds a race search, and stops a larger job before the kernel would kill the whole process.
    slow: createThread('slow', hasLittleMemory ? 330 : 512),
    interactive: createThread('interactive', 256),
  };
  const scheduler = new JobScheduler({
    maxQueuedJobs,
    slowJobBudgetMs,
    isMemoryScarce: hasLittleMemory,
    now: () => performance.now(),
    execute: (lane, attempt, signal, onProgress) => threads[lane].run(attempt, signal, onProgress),
  });
  // Outputs are wrapped because the cache cannot store `undefined`.
  const cache = new LRUCache<string, { readonly output: unknown }>({
    max: maxCachedOutputs,
    maxSize: MAX_CACHE_BYTES,
    ttl: IDLE_TIMEOUT_MS,
    ttlAutopurge: true,
    updateAgeOnGet: true,
  });
  const executions = new Map<string, SharedJobExecution<unknown>>();

  /** Hands a job to the scheduler, and keeps its users and the metrics informed of where it waits. */
  function schedule(
    job: UntypedJob,
    input: unknown,
    { fairnessKey, isSpeculative = false }: Requester,
    execution: SharedJobExecution<unknown>,
  ): Promise<JobResponse> {
    let queue: (typeof MONITORED_QUEUES)[number] | undefined;
    const countIn = (next?: typeof queue) => {
      if (queue) recordMeasurement({ type: 'queue-depth', queue, depthChange: -1 });
      queue = next;
      if (queue) recordMeasurement({ type: 'queue-depth', queue, depthChange: 1 });
    };
    const onEnter = (lane: LaneName, jobsAhead: number) => {
      // Turning other requests away would not shorten a wait for a separate thread.
      if (lane !== 'fast') getParkingListener()?.();
      if (lane === 'interactive' || isSpeculative) return;
      countIn(job.isVerdict ? 'judging' : lane === 'slow' ? 'long_runs' : 'pictures');
      if (lane === 'slow') execution.announceWait({ budgetMs: slowJobBudgetMs, jobsAhead });
    };
    // The scheduler may call back while it handles another request's job.
    return scheduler
      .run({
        descriptor: job,
        input,
        fairnessKey,
        isSpeculative: () => isSpeculative && !execution.isNeeded,
        signal: execution.signal,
        onProgress: (stages) => execution.announceProgress(stages),
        onEnter: AsyncResource.bind(onEnter),
        onPlaceChange: AsyncResource.bind((place: number) => execution.announcePlace(place)),
      })
      .finally(countIn);
  }

  async function runOnce(
    job: UntypedJob,
    input: unknown,
    onProgress?: JobProgressListener,
  ): Promise<unknown> {
    if (isInSharedTransaction()) throw new Error(`the job ${job.name} was started inside a transaction`);
    const key = job.skipsCache ? randomUUID() : JSON.stringify([job.name, input]);
    const cached = cache.get(key);
    if (cached) {
      recordOutcome(job, 'cached');
      return cached.output;
    }
    if (job.isThemed) announceRendering();
    const requester = getCurrentRequester();
    const existing = executions.get(key);
    if (existing && !existing.signal.aborted) return existing.join(requester, onProgress);

    const execution = new SharedJobExecution<unknown>(async (self) => {
      try {
        const output = unwrapResponse(await schedule(job, input, requester, self), slowJobBudgetMs);
        const size = (job.getOutputBytes?.(output) ?? 0) + CACHE_ENTRY_OVERHEAD_BYTES;
        if (!job.skipsCache)
          cache.set(key, { output }, { size, ttl: job.isBuiltIn ? NO_EXPIRY : IDLE_TIMEOUT_MS });
        recordOutcome(job, 'completed');
        return output;
      } catch (error) {
        recordOutcome(job, error instanceof JobTimeoutError ? 'timed-out' : 'failed');
        throw error;
      } finally {
        if (executions.get(key) === self) executions.delete(key);
        collectGarbageWhenIdle();
      }
    });
    executions.set(key, execution);
    return execution.join(requester, onProgress);
  }

  return {
    // Types do not cross threads, but `defineJobHandler` has checked the handler against the same job.
    run: <Input, Output>(
      job: WorkerJobDescriptor<Input, Output>,
      input: Input,
      onProgress?: JobProgressListener,
    ) =>
      runOnce(job, addDefaultTheme(job, input, getCurrentChatEvent()?.theme), onProgress) as Promise<Output>,
    async close() {
      await Promise.all(Object.values(threads).map((thread) => thread.close()));
    },
  };
}

type UntypedJob = WorkerJobDescriptor<unknown, unknown>;

function unwrapResponse(response: JobResponse, budgetMs: number): unknown {
  switch (response.status) {
    case 'completed':
      return response.output;
    case 'invalid-input':
      throw new InvalidInputError(response.message);
    case 'timed-out':
      throw new JobTimeoutError(budgetMs, response.progress);
  }
}

function recordOutcome(job: UntypedJob, outcome: JobOutcome): void {
  for (const record of job.metrics ?? []) record(job.name, outcome);
}
