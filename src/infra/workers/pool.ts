import { randomUUID } from 'node:crypto';
import { InvalidInputError } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { trackQueueDepth } from '../../chat/metrics.ts';
import {
  getCurrentChatEvent,
  getCurrentRequester,
  getParkingListener,
  type Requester,
} from '../../chat/request-context.ts';
import { HEAVY_USAGE_MS, RecentCpuUsage } from './cpu-usage.ts';
import { JobTimeoutError, UserQueueFullError, WorkerQueueFullError } from './errors.ts';
import { createFairSemaphore, type WaitingTasks } from './fair-sharing.ts';
import type { JobOutcome, JobRunner, WorkerJobDescriptor } from './job.ts';
import { QueuedWorkerThread } from './lane.ts';
import { collectGarbageWhenIdle, IDLE_TIMEOUT_MS, isMemoryScarce } from './memory.ts';
import type { JobRequest, JobResponse } from './messages.ts';
import { SharedJobExecution } from './shared-execution.ts';

export interface WorkerPoolLimits {
  /** Defaults to 64. */
  readonly maxCachedOutputs?: number;
  /** Beyond this many waiting jobs, users are told to try again later. Defaults to 400. */
  readonly maxQueuedJobs?: number;
  /** The CPU time that a job gets in the slow lane. Defaults to 10,000. */
  readonly slowJobBudgetMs?: number;
}

export interface WorkerPoolOptions extends WorkerPoolLimits {
  /** The absolute path of a module that exports a dispatcher as its default and an empty function named `ping`. */
  readonly workerFile: string;
}

export interface WorkerPool extends JobRunner {
  close(): Promise<void>;
}

/** The CPU time after which a job is abandoned in the fast lane and restarted in the slow lane. */
const FAST_BUDGET_MS = 500;
const MAX_CACHE_BYTES = 24 * 2 ** 20;
/** An allowance for the key and for the parts of an output that are not binary data. */
const CACHE_ENTRY_OVERHEAD_BYTES = 4096;
const MAX_SLOW_WORKLOADS = 200;
/** With two at a time, from different users, a long job of a burst leaves room for the short ones behind it. */
const BURST_CONCURRENCY = 2;
/** A waiting job costs only the memory of its input. A group may be a whole office behind one address. */
const MAX_WAITING_IN_BURST = { total: 1000, perGroup: 250, perUser: 12 };
const MAX_WAITING_TO_YIELD = { total: 20, perGroup: 10, perUser: 2 };
/** A job that has had to yield this often is refused, because the pool is too busy for it. */
const MAX_YIELDS = 5;

/**
 * Creates a pool that runs CPU-heavy jobs off the main thread, with fair queuing, time budgets and a cache.
 *
 * A job starts in the fast lane, a thread that holds three jobs so that one can compute while the others wait
 * for native code. A second fast thread gains nothing on two cores. A job that outlasts its budget there restarts in
 * the slow lane, where it cannot delay short jobs unless memory is scarce (see `memory.ts`).
 * In both lanes, a user who has had much CPU time gives way to the others (see `cpu-usage.ts`).
 * Interactive jobs have a third lane, again unless memory is scarce. Threads start on demand and exit when they are idle.
 *
 * @example
 * const workers = createWorkerPool({ workerFile });
 * const count = await workers.run(wordCountJob, { text: 'one two' });
 * await workers.close();
 */
export function createWorkerPool(options: WorkerPoolOptions): WorkerPool {
  const { workerFile, maxCachedOutputs = 64, maxQueuedJobs = 400, slowJobBudgetMs = 10_000 } = options;
  const hasLittleMemory = isMemoryScarce();
  const quarterOfQueue = Math.ceil(maxQueuedJobs / 4);
  const usage = new RecentCpuUsage();
  const fastLane = new QueuedWorkerThread({
    workerFile,
    concurrency: 3,
    maxQueued: { total: maxQueuedJobs, perGroup: quarterOfQueue, perUser: 12 },
    runsLongJobs: false,
    maxHeapMb: 256,
    usage: {
      charge: (...args) => usage.charge(...args),
      // A long job is charged only when it ends, but its user has to give way here from the start.
      getMs: (user, now) =>
        usage.getMs(user, now) + (slowLane.listUsers().includes(user) ? HEAVY_USAGE_MS : 0),
    },
  });
  const slowLane = new QueuedWorkerThread({
    workerFile,
    concurrency: 1,
    maxQueued: { total: quarterOfQueue, perGroup: 10, perUser: 2 },
    runsLongJobs: true,
    // The lower limit holds a race search, and stops a larger job before the kernel would kill the whole process.
    maxHeapMb: hasLittleMemory ? 330 : 512,
    usage,
  });
  const interactiveLane = new QueuedWorkerThread({
    workerFile,
    // A busy main thread hands out jobs only now and then, so the thread holds many.
    concurrency: 32,
    maxQueued: MAX_WAITING_IN_BURST,
    runsLongJobs: false,
    maxHeapMb: 256,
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
  const slowWorkloads = new LRUCache<string, true>({ max: MAX_SLOW_WORKLOADS });
  /** The unfinished jobs that one with `yieldsToOthers` would delay. */
  const priorityJobs = new Set<Promise<JobResponse>>();
  let interruption = new AbortController();

  function givePriority(response: Promise<JobResponse>): Promise<JobResponse> {
    priorityJobs.add(response);
    interruption.abort();
    return response.finally(() => priorityJobs.delete(response));
  }

  async function runInLanes(
    job: UntypedJob,
    input: unknown,
    requester: Requester,
    execution: SharedJobExecution<unknown>,
  ): Promise<JobResponse> {
    if (job.isInteractive && !hasLittleMemory) {
      // Players pile up while the thread starts, and turning others away would not make it start sooner.
      getParkingListener()?.();
      return interactiveLane.run(createRequest(job, input, FAST_BUDGET_MS), requester, execution.signal);
    }
    const workloadKey = job.getWorkloadKey?.(input);
    if (workloadKey === undefined || !slowWorkloads.get(workloadKey)) {
      const request = createRequest(job, input, FAST_BUDGET_MS);
      const pending = trackQueueDepth('pictures', fastLane.run(request, requester, execution.signal));
      // Where memory is scarce, a job in the slow lane holds up the fast lane too.
      const response = await (hasLittleMemory ? givePriority(pending) : pending);
      if (response.status !== 'timed-out') return response;
      if (workloadKey !== undefined) slowWorkloads.set(workloadKey, true);
    }
    execution.announceWait({ budgetMs: slowJobBudgetMs, jobsAhead: slowLane.load });
    const request = createRequest(job, input, slowJobBudgetMs);
    return givePriority(trackQueueDepth('long_runs', slowLane.run(request, requester, execution.signal)));
  }

  async function runWhileIdle(request: JobRequest, requester: Requester, signal: AbortSignal) {
    for (let yieldCount = 0; yieldCount < MAX_YIELDS; yieldCount++) {
      await Promise.allSettled(priorityJobs);
      if (priorityJobs.size > 0) continue;
      interruption = new AbortController();
      try {
        return await slowLane.run(request, requester, AbortSignal.any([signal, interruption.signal]));
      } catch (error) {
        if (error !== interruption.signal.reason) throw error;
      }
    }
    throw new WorkerQueueFullError();
  }

  const runYieldingInTurn = createFairSemaphore(1, 'long_runs');
  const waitAndRunWhileIdle: typeof runInLanes = (job, input, requester, execution) => {
    execution.announceWait({ budgetMs: slowJobBudgetMs, jobsAhead: slowLane.load });
    return runYieldingInTurn(
      { fairnessKey: requester.fairnessKey, signal: execution.signal },
      () => runWhileIdle(createRequest(job, input, slowJobBudgetMs), requester, execution.signal),
      (waiting) => assertRoomToWait(waiting, requester, MAX_WAITING_TO_YIELD),
    );
  };

  const runInTurn = createFairSemaphore(BURST_CONCURRENCY, 'judging', 1);
  const waitAndRunInLanes: typeof runInLanes = (job, input, requester, execution) =>
    runInTurn(
      { fairnessKey: requester.fairnessKey, signal: execution.signal },
      () => runInLanes(job, input, requester, execution),
      (waiting) => {
        assertRoomToWait(waiting, requester, MAX_WAITING_IN_BURST);
        execution.announcePlace(waiting.size + 1);
      },
    );

  async function runOnce(job: UntypedJob, input: unknown): Promise<unknown> {
    const key = job.skipsCache ? randomUUID() : JSON.stringify([job.name, input]);
    const cached = cache.get(key);
    if (cached) {
      recordOutcome(job, 'cached');
      return cached.output;
    }
    const requester = getCurrentRequester();
    const existing = executions.get(key);
    if (existing && !existing.signal.aborted) return existing.join(requester);

    const execution = new SharedJobExecution<unknown>(async (self) => {
      try {
        const run = job.yieldsToOthers
          ? waitAndRunWhileIdle
          : job.comesInBursts
            ? waitAndRunInLanes
            : runInLanes;
        const output = unwrapResponse(await run(job, input, requester, self), slowJobBudgetMs);
        const size = (job.getOutputBytes?.(output) ?? 0) + CACHE_ENTRY_OVERHEAD_BYTES;
        if (!job.skipsCache) cache.set(key, { output }, { size });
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
    return execution.join(requester);
  }

  async function close(): Promise<void> {
    await Promise.all([fastLane.close(), slowLane.close(), interactiveLane.close()]);
  }

  return {
    // Types do not cross threads, but `defineJobHandler` has checked the handler against the same job.
    run: <Input, Output>(job: WorkerJobDescriptor<Input, Output>, input: Input) =>
      runOnce(job, addCurrentTheme(job, input)) as Promise<Output>,
    close,
  };
}

type UntypedJob = WorkerJobDescriptor<unknown, unknown>;

function assertRoomToWait(
  waiting: WaitingTasks,
  { fairnessKey }: Requester,
  { total, perGroup, perUser }: typeof MAX_WAITING_IN_BURST,
): void {
  const [waitingInGroup, waitingByUser] = waiting.countWaiting(fairnessKey);
  if (waitingByUser >= perUser) throw new UserQueueFullError(waitingByUser);
  if (waiting.size >= total || waitingInGroup >= perGroup) throw new WorkerQueueFullError();
}

function addCurrentTheme(job: UntypedJob, input: unknown): unknown {
  const theme = getCurrentChatEvent()?.theme;
  if (!job.isThemed || !theme) return input;
  const options = input as { readonly theme?: string };
  return { ...options, theme: options.theme ?? theme };
}

function createRequest(job: UntypedJob, input: unknown, cpuMs: number): JobRequest {
  return { jobName: job.name, input, cpuMs, wallClockMs: 5 * cpuMs + 10_000 };
}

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
