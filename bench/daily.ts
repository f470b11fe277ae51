import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Store } from '../src/app/store/index.ts';
import { openStore } from '../src/app/store/index.ts';
import { createBot } from '../src/bot/index.ts';
import type { AppLogger, Outbox, PostedMessage } from '../src/chat/adapter.ts';
import type { ChannelRef, Reply } from '../src/chat/index.ts';
import { loadQuestionBank } from '../src/content/questions/bank.ts';
import { loadDesignLibrary } from '../src/design/examples/library.ts';
import { createDailyScheduler } from '../src/features/daily/scheduler.ts';
import quiz from '../src/features/practice/commands/quiz/index.ts';
import { createLearningService } from '../src/features/practice/learning.ts';
import { createGradingService } from '../src/grader/index.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import type { WorkerPool } from '../src/infra/workers/pool.ts';
import { getElementOrThrow } from '../src/lib/invariants.ts';
import { createScenarioRegistry } from '../src/sim/run.ts';
import type { BenchmarkResult } from './result.ts';

const CHANNELS = 10_000;
/** This is six times Discord's limit, so that the benchmark finishes in about 30 seconds. */
const MAX_POSTS_PER_SECOND = 300;
const POST_LATENCY_MS = 40;
const QUIZ_INTERVAL_MS = 20;
/** The time is 09:00 UTC. */
const MONDAY_MORNING = Date.UTC(2026, 10, 23, 9);

/**
 * Posts to 10,000 channels that are due in the same minute, using an on-disk database, while users keep
 * requesting quizzes.
 */
export async function benchmarkDailyPosts(): Promise<BenchmarkResult[]> {
  const data = join(projectRoot, 'data');
  mkdirSync(data, { recursive: true });
  const folder = mkdtempSync(join(data, 'bench-'));
  const store = await openStore(`file:${join(folder, 'daily.db')}`);
  try {
    const ignore = () => {};
    const failures: string[] = [];
    const log: AppLogger = {
      debug: ignore,
      info: ignore,
      warn: (_, message) => void failures.push(message),
      error: (_, message) => void failures.push(message),
    };
    const platform = createRateLimitedPlatform();
    const learning = createLearningService({
      store,
      bank: await loadQuestionBank(join(projectRoot, 'questions')),
    });
    const scenarios = createScenarioRegistry([]);
    // No workers are needed. Nobody has answered and no question is generated, so nothing is rendered.
    const workers = {} as WorkerPool;
    let now = MONDAY_MORNING - 60_000;
    const services = { store, learning, scenarios, workers, now: () => now, outbox: () => platform.outbox };
    const bot = createBot(
      [quiz],
      {
        ...services,
        grading: createGradingService(),
        designs: loadDesignLibrary(),
        planAdvisor: { recommendNextTask: async () => undefined },
        random: Math.random,
      },
      log,
    );
    const scheduler = createDailyScheduler({ ...services, log, getPlatforms: () => ['page'] });
    await createSchedules(store, now);

    let requestCount = 0;
    /**
     * Returns the sorted response times, in milliseconds, of quiz requests sent while the condition holds.
     */
    const measureQuizLatencies = async (shouldContinue: () => boolean): Promise<number[]> => {
      const times: number[] = [];
      while (shouldContinue()) {
        const startMs = performance.now();
        await bot.handle({
          kind: 'command',
          name: 'quiz',
          line: '',
          id: `bench-${++requestCount}`,
          place: { platform: 'page', space: 'page', channel: 'general' },
          person: { platform: 'page', space: 'page', id: `p${requestCount % 50}`, name: 'Ana' },
        });
        times.push(performance.now() - startMs);
        await sleep(QUIZ_INTERVAL_MS);
      }
      return times.sort((a, b) => a - b);
    };

    // The first tick after startup scans every schedule, so it is excluded from the measurement.
    await scheduler.tick();
    const deadlineMs = performance.now() + 2000;
    const idleLatencies = await measureQuizLatencies(() => performance.now() < deadlineMs);
    now = MONDAY_MORNING;
    let isPosting = true;
    const pendingLatencies = measureQuizLatencies(() => isPosting);
    const startMs = performance.now();
    await scheduler.tick();
    const seconds = (performance.now() - startMs) / 1000;
    isPosting = false;
    const busyLatencies = await pendingLatencies;
    await scheduler.stop();
    if (failures.length > 0) throw new Error(`${failures.length} times: ${failures[0]}`);
    return buildResults(platform, seconds, idleLatencies, busyLatencies);
  } finally {
    await store.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function createSchedules(store: Store, now: number): Promise<void> {
  for (let i = 0; i < CHANNELS; i++)
    await store.schedules.save(
      {
        kind: 'channel',
        place: { platform: 'page', space: 'page', channel: `c${i}` },
        minute: 9 * 60,
        timezone: 'UTC',
        weekdays: [1, 2, 3, 4, 5, 6, 7],
        holidays: [],
        lowest: 1,
        highest: 5,
        rising: false,
        runs: 0,
        since: now,
      },
      MONDAY_MORNING,
    );
}

/**
 * The latencies are in milliseconds, sorted in ascending order, and were measured before and during the
 * posting.
 */
function buildResults(
  platform: ReturnType<typeof createRateLimitedPlatform>,
  seconds: number,
  idleLatencies: number[],
  busyLatencies: number[],
): BenchmarkResult[] {
  const share = CHANNELS / seconds / MAX_POSTS_PER_SECOND;
  return [
    {
      name: 'channels posted to, of those due in the same minute',
      value: platform.posts(),
      unit: '',
      ok: platform.posts() === CHANNELS,
    },
    {
      name: `posting rate, with a limit of ${MAX_POSTS_PER_SECOND}/s`,
      value: share,
      unit: '',
      target: '>= 0.9',
      ok: share >= 0.9,
    },
    {
      name: 'rate-limited posts',
      value: platform.refused(),
      unit: '',
      target: '0',
      ok: platform.refused() === 0,
    },
    {
      name: 'reply latency while posting, p99',
      value: getPercentile(busyLatencies, 0.99),
      unit: 'ms',
      target: '<= 100',
      ok: getPercentile(busyLatencies, 0.99) <= 100,
    },
    { name: 'reply latency while idle, p99', value: getPercentile(idleLatencies, 0.99), unit: 'ms' },
    {
      name: 'median reply latency, posting relative to idle',
      value: getPercentile(busyLatencies, 0.5) / getPercentile(idleLatencies, 0.5),
      unit: 'x',
    },
  ];
}

/** Creates a platform that rejects posts above a per-second limit, as Discord and Slack do. */
function createRateLimitedPlatform() {
  const postTimes: number[] = [];
  let windowStart = 0;
  let refused = 0;
  const outbox: Outbox = {
    platform: 'page',
    pace: MAX_POSTS_PER_SECOND,
    async post(place: ChannelRef, _reply: Reply): Promise<PostedMessage> {
      const now = performance.now();
      while (windowStart < postTimes.length && getElementOrThrow(postTimes, windowStart) <= now - 1000)
        windowStart++;
      if (postTimes.length - windowStart >= MAX_POSTS_PER_SECOND) {
        refused++;
        throw new Error('429 Too Many Requests');
      }
      postTimes.push(now);
      await sleep(POST_LATENCY_MS);
      return { place, message: String(postTimes.length) };
    },
    edit: async () => {},
    sendDirect: async () => undefined,
    findByDedupeKey: async () => undefined,
    checkCanPost: async () => undefined,
  };
  return { outbox, posts: () => postTimes.length, refused: () => refused };
}

const getPercentile = (sorted: readonly number[], share: number): number =>
  sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
