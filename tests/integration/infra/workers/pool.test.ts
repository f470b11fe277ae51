import { globSync, readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { RunConfig } from '@quorum/sim';
import { chooseRunsToCompare, createRunConfig, summarizeRun } from '@quorum/sim';
import { InvalidInputError } from '@quorum/util';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { FairQueue } from '../../../../src/chat/fair-queue.ts';
import type { ChatEvent } from '../../../../src/chat/index.ts';
import {
  type JobWaitEstimate,
  runAsRequester,
  runWithCurrentChatEvent,
} from '../../../../src/chat/request-context.ts';
import { judgeJob, readbackJob, recognizeDesignJob } from '../../../../src/features/design/jobs.ts';
import {
  chooseRunsToCompareJob,
  runTimelineImageJob,
  simulationSummaryJob,
  timelineAnimationJob,
} from '../../../../src/features/run-view/jobs.ts';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { renderTimeline } from '../../../../src/infra/render/render.ts';
import { startWorkers } from '../../../../src/infra/start-workers.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import type { WorkerPool } from '../../../../src/infra/workers/pool.ts';
import { WorkerThread } from '../../../../src/infra/workers/thread.ts';

/** No job runs out of time in this pool. Its threads run compiled code from dist/. */
let generousPool: WorkerPool;
beforeAll(() => {
  generousPool = startWorkers({ maxCachedOutputs: 4, slowJobBudgetMs: 600_000 });
});
afterAll(() => generousPool?.close());

it('reports a test that has passed to everyone who waits for the verdict', { tags: 'slow' }, async () => {
  const text = readFileSync('content/problems/payments/accepted/1-outbox.design', 'utf8');
  const listeners = [vi.fn(), vi.fn()];
  await Promise.all(
    listeners.map((listener) =>
      generousPool.run(judgeJob, { problem: 'payments', followUp: 0, text }, listener),
    ),
  );
  for (const listener of listeners) expect(listener).toHaveBeenNthCalledWith(1, ['Paths']);
});

it('keeps a built-in run, but not a member’s design, once a minute has passed', async () => {
  const runConfig = createRunConfig((await loadScenarios()).get('saga'));
  const text = readFileSync('content/problems/payments/accepted/1-outbox.design', 'utf8');
  const runBoth = async () => [
    await generousPool.run(simulationSummaryJob, { runConfig }),
    await generousPool.run(readbackJob, { problem: 'payments', followUp: 0, text }),
  ];
  const [summary, readback] = await runBoth();
  const readClock = performance.now.bind(performance);
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => readClock() + 67_000);
  const later = await runBoth().finally(() => clock.mockRestore());
  expect(later[0]).toBe(summary);
  expect(later[1]).not.toBe(readback);
});

it('finds the handler of every job by its name', { tags: 'slow' }, async () => {
  const modules = await Promise.all(
    globSync('src/**/jobs.ts').map((file) => import(pathToFileURL(file).href)),
  );
  const names = modules.flatMap((module) =>
    Object.keys(module)
      .filter((key) => key.endsWith('Job') && typeof module[key] === 'object')
      .map((key) => module[key].name),
  );
  expect(names.length).toBeGreaterThan(30);
  for (const name of names)
    expect(
      String(await generousPool.run({ name }, { scenario: 'saga', scenarioId: 'saga' }).catch(String)),
    ).not.toContain('has no handler');
});

describe('rendering in a worker', () => {
  let runConfig: RunConfig;
  beforeAll(async () => {
    runConfig = createRunConfig((await loadScenarios()).get('saga'), 'orchestrated-compensate');
  });

  it('produces the same picture and summary as the main thread, byte for byte', {
    tags: 'slow',
  }, async () => {
    const run = (await loadScenarios()).run(runConfig);
    for (const options of [{}, { theme: 'light' as const }, { step: 12 }, { until: 60_000 }]) {
      const { picture, summary } = await generousPool.run(runTimelineImageJob, { runConfig, ...options });
      const inProcess = await renderTimeline(run, { ...options, format: 'png' });
      expect(Buffer.from(picture.bytes).equals(Buffer.from(inProcess))).toBe(true);
      expect(summary).toEqual(summarizeRun(run, options));
    }
  });

  it('uses the theme of the current request unless the caller chooses one', { tags: 'slow' }, async () => {
    const draw = async (theme: 'light' | 'dark' | undefined) =>
      Buffer.from((await generousPool.run(runTimelineImageJob, { runConfig, theme })).picture.bytes);
    const [light, dark] = [await draw('light'), await draw('dark')];
    await runWithCurrentChatEvent({ theme: 'light' } as ChatEvent, async () => {
      expect((await draw(undefined)).equals(light)).toBe(true);
      expect((await draw('dark')).equals(dark)).toBe(true);
    });
  });

  it('renders two runs one above the other and reports an error in the second', {
    tags: 'slow',
  }, async () => {
    const against = { ...runConfig, preset: 'orchestrated-commit' };
    const sims = await loadScenarios();
    const { picture, summary } = await generousPool.run(runTimelineImageJob, { runConfig, against });
    const inProcess = await renderTimeline(sims.run(runConfig), {
      format: 'png',
      against: sims.run(against),
    });
    expect(Buffer.from(picture.bytes).equals(Buffer.from(inProcess))).toBe(true);
    expect(summary).toEqual(summarizeRun(sims.run(runConfig)));
    await expect(
      generousPool.run(runTimelineImageJob, { runConfig, against: { ...runConfig, preset: 'nonsense' } }),
    ).rejects.toThrow(/saga has no preset `nonsense`/);
  });

  it('compares a protocol with its mutant', { tags: 'slow' }, async () => {
    const saga = (await loadScenarios()).get('saga');
    expect(await generousPool.run(chooseRunsToCompareJob, { runConfig, against: 'no-tombstone' })).toEqual(
      chooseRunsToCompare(saga, runConfig, 'no-tombstone'),
    );
    await expect(generousPool.run(chooseRunsToCompareJob, { runConfig, against: 'no-tomb' })).rejects.toThrow(
      /Did you mean no-tombstone\?/,
    );
  });

  it('renders an identical request once, whether it is cached or still in progress', {
    tags: 'slow',
  }, async () => {
    const other = { ...runConfig, seed: 77 };
    const [a, b] = await Promise.all([
      generousPool.run(runTimelineImageJob, { runConfig: other }),
      generousPool.run(runTimelineImageJob, { runConfig: other }),
    ]);
    expect(a.picture.bytes).toBe(b.picture.bytes);
    expect((await generousPool.run(runTimelineImageJob, { runConfig: other })).picture.bytes).toBe(
      a.picture.bytes,
    );
    expect(
      (await generousPool.run(runTimelineImageJob, { runConfig: { ...other, seed: 78 } })).picture.bytes,
    ).not.toBe(a.picture.bytes);
  });

  it.each<[Partial<RunConfig>, RegExp]>([
    [{ scenario: 'sgaa' }, /Unknown scenario `sgaa`\. Did you mean saga/],
    [{ preset: 'nonsense' }, /saga has no preset `nonsense`/],
    [{ settings: { nodes: 'many' } }, /has no parameter `nodes`/],
    [{ seed: -1 }, /seed must be a whole number/],
  ])("passes on the simulator's own error for %j", async (overrides, expectedMessage) => {
    const failing = generousPool.run(runTimelineImageJob, { runConfig: { ...runConfig, ...overrides } });
    await expect(failing).rejects.toThrow(expectedMessage);
    await expect(failing).rejects.toBeInstanceOf(InvalidInputError);
    await expect(
      generousPool.run(simulationSummaryJob, { runConfig: { ...runConfig, ...overrides } }),
    ).rejects.toBeInstanceOf(InvalidInputError);
  });

  it('still produces summaries and animations after an error', { tags: 'slow' }, async () => {
    expect((await generousPool.run(simulationSummaryJob, { runConfig })).verdicts.length).toBeGreaterThan(0);
    const { picture } = await generousPool.run(timelineAnimationJob, { runConfig });
    expect(Buffer.from(picture.bytes.subarray(0, 6)).toString()).toBe('GIF89a');
  });

  it('asks users to try again when the queue is full', { tags: 'slow' }, async () => {
    const smallPool = startWorkers({ maxQueuedJobs: 1 });
    try {
      const jobs = Array.from({ length: 12 }, (_, seed) =>
        smallPool.run(runTimelineImageJob, { runConfig: { ...runConfig, seed } }),
      );
      const results = await Promise.allSettled(jobs);
      const refused = results.filter((result) => result.status === 'rejected');
      expect(refused.length).toBeGreaterThan(0);
      expect(refused.length).toBeLessThan(12);
      expect(String((refused[0] as PromiseRejectedResult).reason)).toMatch(/too many requests.*try again/);
    } finally {
      await smallPool.close();
    }
  });
});

describe('fairness between users', () => {
  let workers: WorkerPool;
  let createHourLongRun: (seed: number) => RunConfig;
  let shortRun: RunConfig;
  beforeAll(async () => {
    workers = startWorkers({ slowJobBudgetMs: 700 });
    const raft = (await loadScenarios()).get('raft');
    const settings = { duration: '3600000', nodes: '15', clients: '9', think: 'fixed:1' };
    createHourLongRun = (seed) => createRunConfig(raft, undefined, { seed, settings });
    shortRun = createRunConfig(raft, 'leader-crash', { seed: 7 });
  });
  afterAll(async () => {
    await workers?.close();
  });

  it('judges and renders for others, in every lane, while one user’s costly jobs go on [INPUT-7]', {
    tags: 'slow',
  }, async () => {
    const stop = new AbortController();
    const onLongRun = vi.fn();
    // Once Eve's first job has proved slow, any job with this key goes straight to the slow lane.
    const slow = { getWorkloadKey: () => 'slow' };
    const eve = runAsRequester(
      { fairnessKey: ['eve', 'eve'], onLongWait: onLongRun, signal: stop.signal },
      () =>
        Promise.allSettled(
          [1, 2].map((seed) =>
            generousPool.run({ ...runTimelineImageJob, ...slow }, { runConfig: createHourLongRun(seed) }),
          ),
        ),
    );
    await expect.poll(() => onLongRun).toHaveBeenCalled();
    await runAsRequester({ fairnessKey: ['bob', 'bob'] }, async () => {
      await generousPool.run(runTimelineImageJob, { runConfig: shortRun });
      // This verdict is quick on any machine. One that took seconds would rank with Eve's jobs, and wait its turn.
      const text = readFileSync('content/problems/rate-limiter/accepted/1-fixed-window.design', 'utf8');
      for (const job of [judgeJob, { ...judgeJob, ...slow, skipsCache: true }])
        expect(await generousPool.run(job, { problem: 'rate-limiter', followUp: 0, text })).toMatchObject({
          verdict: 'accepted',
        });
    });
    stop.abort();
    // A finished job is reduced to a word, because a failure would otherwise print its whole picture.
    const outcomes = (await eve).map((one) => (one.status === 'rejected' ? one.reason : 'finished'));
    expect(outcomes).toEqual(Array(2).fill(stop.signal.reason));
  });

  it('runs an interactive job while the same user’s other jobs are still waiting', {
    tags: 'slow',
  }, async () => {
    const send = (runConfig: RunConfig, isInteractive: boolean) =>
      runAsRequester({ fairnessKey: ['ana', 'ana'] }, () =>
        workers.run({ ...simulationSummaryJob, isInteractive }, { runConfig }),
      );
    await send({ ...shortRun, seed: 301 }, true);
    const long = send(createHourLongRun(31), false).catch(() => {});
    const queued = send({ ...shortRun, seed: 302 }, false).then(() => 'queued');
    const move = send({ ...shortRun, seed: 303 }, true).then(() => 'move');
    expect(await Promise.race([queued, move])).toBe('move');
    await Promise.all([long, queued]);
  });

  it('stops a job that yields when another needs the slow lane, and then starts it again [INPUT-5]', {
    tags: 'slow',
  }, async () => {
    const finished: string[] = [];
    const send = (user: string, seed: number, yieldsToOthers: boolean) =>
      runAsRequester({ fairnessKey: [user, user] }, () =>
        workers.run(
          { ...simulationSummaryJob, yieldsToOthers, getWorkloadKey: () => 'slow' },
          { runConfig: seed === 0 ? createHourLongRun(9) : { ...shortRun, seed } },
        ),
      ).finally(() => finished.push(user));
    // From here on, this workload goes straight to the slow lane.
    await expect(send('ana', 0, false)).rejects.toBeInstanceOf(JobTimeoutError);
    const eve = send('eve', 0, true).catch((error) => error);
    await setImmediate();
    await send('bob', 201, false);
    expect(await eve).toBeInstanceOf(JobTimeoutError);
    expect(finished).toEqual(['ana', 'bob', 'eve']);
  });

  it("announces a long run's time budget and suggests a duration that fits after a timeout", {
    tags: 'slow',
  }, async () => {
    const notices: JobWaitEstimate[] = [];
    const eve = {
      fairnessKey: ['eve', 'eve'],
      onLongWait: (wait: JobWaitEstimate) => void notices.push(wait),
    } as const;
    const timeoutError = await runAsRequester(eve, () =>
      workers.run(runTimelineImageJob, { runConfig: createHourLongRun(1) }),
    ).catch((error) => error);
    expect(notices).toEqual([{ budgetMs: 700, jobsAhead: 0 }]);
    expect(timeoutError).toBeInstanceOf(JobTimeoutError);
    expect(timeoutError.message).toMatch(
      /0\.7 s compute limit for chat after simulating [\d.]+ (ms|s|min) of 60 min\. Try `duration=\d+`/,
    );
    expect(timeoutError.message).toContain(timeoutError.suggestedSetting);
  });

  it('cancels a long run only when no one is waiting for it', { tags: 'slow' }, async () => {
    const stop = new AbortController();
    const notifiedUsers: string[] = [];
    const requestLongRun = (name: string, signal?: AbortSignal) =>
      runAsRequester(
        { fairnessKey: [name, name], onLongWait: () => notifiedUsers.push(name), ...(signal && { signal }) },
        () => workers.run(runTimelineImageJob, { runConfig: createHourLongRun(2) }).catch((error) => error),
      );
    const [ana, ben] = [requestLongRun('ana', stop.signal), requestLongRun('ben')];
    await vi.waitFor(() => expect(notifiedUsers).toEqual(['ana', 'ben']), 60_000);
    stop.abort();
    expect(await ana).toBe(stop.signal.reason);
    expect(await ben).toBeInstanceOf(JobTimeoutError);

    const soleRequester = new AbortController();
    const cara = requestLongRun('cara', soleRequester.signal);
    await vi.waitFor(() => expect(notifiedUsers).toContain('cara'), 60_000);
    soleRequester.abort();
    expect(await cara).toBe(soleRequester.signal.reason);
    // Repeating the request starts a new job instead of joining the canceled one.
    expect(await requestLongRun('dan')).toBeInstanceOf(JobTimeoutError);
  });

  it('gives one user one place in a thread, however many jobs they send [INPUT-7]', {
    tags: 'slow',
  }, async () => {
    const finished: string[] = [];
    const send = (user: string, seed: number) =>
      runAsRequester({ fairnessKey: [user, user] }, () =>
        workers.run(simulationSummaryJob, { runConfig: { ...shortRun, seed } }),
      ).then(() => finished.push(user));
    await Promise.all([send('kim', 101), send('kim', 102), send('kim', 103), send('bob', 104)]);
    expect(finished).toEqual(['kim', 'bob', 'kim', 'kim']);
  });

  it('tells each user in a burst their place, and lets other jobs go first', { tags: 'slow' }, async () => {
    const places = Array.from({ length: 200 }, (): number[] => []);
    // A thread that is still starting would fall behind the burst.
    await workers.run(recognizeDesignJob, 'db: redis');
    let judgedCount = 0;
    const burst = Array.from({ length: 200 }, (_, i) =>
      runAsRequester({ fairnessKey: [`${i}`, `${i}`], onQueued: (place) => places[i]!.push(place) }, () =>
        workers.run(judgeJob, { problem: 'payments', followUp: 0, text: `mistake ${i}` }),
      ).then(() => judgedCount++),
    );
    await workers.run(recognizeDesignJob, 'db: postgres');
    expect(judgedCount).toBeLessThan(100);
    await Promise.all(burst);
    expect(places).toEqual(places.map((_, i) => Array.from({ length: i + 1 }, (_, step) => i - step)));
  });

  it('keeps the image and verdict threads for 15 minutes', { tags: 'slow' }, async () => {
    const pool = startWorkers();
    const stop = vi.spyOn(WorkerThread.prototype, 'stopThreads');
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    try {
      await pool.run(judgeJob, { problem: 'payments', followUp: 0, text: 'mistake' });
      await pool.run(recognizeDesignJob, 'db: postgres');
      stop.mockClear();
      vi.advanceTimersByTime(14 * 60_000);
      expect(stop).not.toHaveBeenCalled();
      vi.advanceTimersByTime(60_000);
      expect(stop).toHaveBeenCalledTimes(2);
    } finally {
      vi.useRealTimers();
      stop.mockRestore();
      await pool.close();
    }
  });

  it('serves users round-robin regardless of how many jobs or names they have [NET-6]', () => {
    const queue = new FairQueue<string>();
    for (const job of ['a1', 'a2', 'a3']) queue.enqueue(['home', 'ana'], job);
    queue.enqueue(['home', 'another ana'], 'A1');
    queue.enqueue(['office', 'ben'], 'b1');
    queue.enqueue(['office', 'cem'], 'c1');
    queue.remove('a3');
    expect(queue.list(() => true)).toEqual(['a1', 'b1', 'A1', 'c1', 'a2']);
    expect(Array.from({ length: 6 }, () => queue.dequeue())).toEqual([
      'a1',
      'b1',
      'A1',
      'c1',
      'a2',
      undefined,
    ]);
  });
});
