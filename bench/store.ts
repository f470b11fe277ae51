import { closeSync, fsyncSync, mkdirSync, mkdtempSync, openSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import type { Store } from '../src/app/store/index.ts';
import { openStore } from '../src/app/store/index.ts';
import { createFsrsMemoryModel } from '../src/features/practice/fsrs/index.ts';
import {
  getLeaderboardPeriodKey,
  LEADERBOARD_PERIODS,
} from '../src/features/practice/store/leaderboard-keys.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { getElementOrThrow } from '../src/lib/invariants.ts';
import type { BenchmarkResult } from './result.ts';

const ANSWERS = 6000;
const LEARNERS = 300;
const QUERIES = 2000;
const LARGE_LEARNER_COUNT = 1_000_000;
/** This is an average. */
const REVIEWS_PER_LEARNER = 10;
const SCOPE = 'discord:1';
const DAY_MS = 86_400_000;
const START = Date.UTC(2026, 10, 22);

/**
 * Uses the disk that holds the bot's data, because syncing to an in-memory file system is free and would
 * prove nothing.
 */
export async function benchmarkStore(): Promise<BenchmarkResult[]> {
  const data = join(projectRoot, 'data');
  mkdirSync(data, { recursive: true });
  const folder = mkdtempSync(join(data, 'bench-'));
  try {
    return [...(await measureAnswerThroughput(folder)), ...(await measureLeaderboards(folder))];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureAnswerThroughput(folder: string): Promise<BenchmarkResult[]> {
  const bareCommitRate = measureBareCommitRate(join(folder, 'bare.db'));
  const store = await openStore(`file:${join(folder, 'answers.db')}`);
  const rate = await prepareAnswerBenchmark(store);
  const sequentialRate = await rate(1, ANSWERS / 2);
  const concurrentRate = await rate(32, ANSWERS);
  await store.close();
  return [
    { name: 'raw synchronous commits (one row, WAL, FULL)', value: bareCommitRate, unit: '/s' },
    {
      name: 'answers from 32 concurrent learners (log, card, streak, 8 leaderboards; WAL, FULL)',
      value: concurrentRate,
      unit: '/s',
      target: '>= 2000',
      ok: concurrentRate >= 2000,
    },
    { name: 'sequential answers, one fsync each', value: sequentialRate, unit: '/s' },
  ];
}

/**
 * Adds a few hundred learners to an empty store and returns a warmed-up function that measures answers per
 * second.
 */
export async function prepareAnswerBenchmark(store: Store) {
  const ids: number[] = [];
  for (let i = 0; i < LEARNERS; i++) {
    const person = { platform: 'page', space: 'page', id: String(i), name: `Learner ${i}` } as const;
    ids.push((await store.learners.getOrCreate(person, START)).id);
  }
  const rate = createAnswerRecorder(store, (i) => getElementOrThrow(ids, i % LEARNERS));
  await rate(1, ANSWERS / 10);
  return rate;
}

/**
 * Returns a function that records answers at a given concurrency and reports how many it recorded per second.
 */
function createAnswerRecorder(store: Store, getLearnerId: (i: number) => number, scope?: string) {
  const fsrs = createFsrsMemoryModel();
  const record = (i: number) => {
    const now = START + i * 1000;
    return store.answers.record(
      {
        learner: getLearnerId(i),
        question: `q${Math.floor(i / LEARNERS) % 80}`,
        topic: getElementOrThrow(['consensus', 'aws', 'clocks', 'state'], i % 4),
        level: 3,
        event: `e${i}`,
        session: 1e9 + i,
        position: 0,
        mode: 'quiz',
        scope: scope ?? `page:${i % 5}`,
        day: new Date(now).toISOString().slice(0, 10),
        at: now,
        took: 9000,
        hinted: false,
        given: { kind: 'choice', option: i % 4 },
        score: 1,
      },
      ({ card }) => ({ grade: 3, card: fsrs.scheduleCard(card, now, 3), points: 30 }),
    );
  };
  let next = 0;
  return async (concurrency: number, count: number): Promise<number> => {
    const last = next + count;
    const startNs = process.hrtime.bigint();
    await Promise.all(
      Array.from({ length: concurrency }, async () => {
        while (next < last) await record(next++);
      }),
    );
    return count / getSecondsSince(startNs);
  };
}

/** Measures the disk's limit by committing the smallest possible durable transaction. */
function measureBareCommitRate(path: string): number {
  const db = new Database(path);
  db.pragma('journal_mode = WAL');
  db.pragma('synchronous = FULL');
  db.exec('create table t (id integer primary key, words text)');
  const insert = db.prepare('insert into t (words) values (?)');
  const count = 2000;
  const startNs = process.hrtime.bigint();
  for (let i = 0; i < count; i++) insert.run('an answer');
  const rate = count / getSecondsSince(startNs);
  db.close();
  return rate;
}

/** Fills the answer log, builds the leaderboards with the production rebuild code and then times queries. */
async function measureLeaderboards(folder: string): Promise<BenchmarkResult[]> {
  const small = await measureLoadedStore(folder, LARGE_LEARNER_COUNT / 10);
  const large = await measureLoadedStore(folder, LARGE_LEARNER_COUNT);
  const queryGrowth = large.median / small.median;
  const recordingRatio = large.recording / small.recording;
  const sizeLabel = `${LARGE_LEARNER_COUNT.toLocaleString('en')} learners and ${(LARGE_LEARNER_COUNT * REVIEWS_PER_LEARNER).toLocaleString('en')} reviews`;
  return [
    {
      name: `leaderboard query with ${sizeLabel} (top 10, own rank, size), p99`,
      value: large.p99,
      unit: 'ms',
      target: '<= 10',
      ok: large.p99 <= 10,
    },
    { name: 'leaderboard query, median', value: large.median, unit: 'ms' },
    {
      name: 'leaderboard query with ten times the learners and reviews, median',
      value: queryGrowth,
      unit: 'x',
      target: '<= 1.5',
      ok: queryGrowth <= 1.5,
    },
    {
      name: `answers from 32 concurrent learners, with ${sizeLabel}`,
      value: large.recording,
      unit: '/s',
    },
    { name: 'answer rate relative to a database one tenth the size', value: recordingRatio, unit: 'x' },
    { name: `rebuild all rollups for ${sizeLabel}`, value: large.rebuilding, unit: 's' },
    { name: 'database file size', value: large.bytes / 1e9, unit: 'GB' },
  ];
}

async function measureLoadedStore(folder: string, learners: number) {
  const path = join(folder, `${learners}.db`);
  await (await openStore(`file:${path}`)).close();
  fillDatabase(path, learners);
  const filled = await openStore(`file:${path}`);
  const startNs = process.hrtime.bigint();
  await filled.ranking.rebuild();
  const rebuilding = getSecondsSince(startNs);
  // Close and sync the file so that later measurements do not pay for gigabytes of pending writes.
  await filled.close();
  const file = openSync(path, 'r+');
  fsyncSync(file);
  closeSync(file);
  const store = await openStore(`file:${path}`);
  const boards = LEADERBOARD_PERIODS.flatMap((period) =>
    [undefined, 'aws'].map((topic) => ({
      scope: SCOPE,
      period: getLeaderboardPeriodKey(period, START - DAY_MS),
      topic,
    })),
  );
  const queryLeaderboard = async (i: number) => {
    const board = getElementOrThrow(boards, i % boards.length);
    await store.ranking.listTop(board, 10);
    await store.ranking.findRow(board, 1 + ((i * 104_723) % learners));
    await store.ranking.countLearners(board);
  };
  for (let i = 0; i < 50; i++) await queryLeaderboard(i);
  const times: number[] = [];
  for (let i = 0; i < QUERIES; i++) {
    const before = process.hrtime.bigint();
    await queryLeaderboard(i);
    times.push(getSecondsSince(before) * 1000);
  }
  times.sort((a, b) => a - b);
  const measureRate = createAnswerRecorder(store, (i) => 1 + ((i * 7919) % learners), SCOPE);
  await measureRate(32, ANSWERS / 10);
  const recording = await measureRate(32, ANSWERS);
  await store.close();
  const bytes = statSync(path).size;
  rmSync(path);
  return {
    median: getElementOrThrow(times, QUERIES / 2),
    p99: getElementOrThrow(times, Math.floor(QUERIES * 0.99)),
    recording,
    rebuilding,
    bytes,
  };
}

/**
 * Writes a year's answer log. Learners average ten answers, but a few have hundreds and many have one or
 * none. Three in five answers earn points. Indexes are created afterward, as usual for a bulk load.
 */
function fillDatabase(path: string, learners: number): void {
  const db = new Database(path);
  db.pragma('synchronous = OFF');
  db.pragma('cache_size = -400000');
  const indexes = db
    .prepare<[], { name: string; sql: string }>(
      "select name, sql from sqlite_master where type = 'index' and tbl_name = 'reviews' and sql is not null",
    )
    .all();
  db.exec(`
    begin;
    with recursive c(i) as (select 1 union all select i + 1 from c where i < ${learners})
      insert into learners (id, name, since) select i, 'Learner ' || i, 0 from c;
    ${indexes.map(({ name }) => `drop index ${name};`).join('\n')}
    with recursive c(i) as (select 0 union all select i + 1 from c where i < ${learners * REVIEWS_PER_LEARNER - 1})
      insert into reviews (learner, question, topic, level, event, session, position, mode, scope, day, at, hinted,
          given, score, grade, derived, predicted, points, before)
        select 1 + (i * 7919) % ${learners} * ((i * 104729) % 1000) / 1000, 'question-' || i % 160,
          (values_of.topics ->> (i % 160 % 6)), 1 + i % 5, 'answer:' || i, i, 0, 'quiz', '${SCOPE}',
          date(at / 1000, 'unixepoch'), at, 0, '{"kind":"choice","option":1}', 1, 3, 3, 0.9,
          iif(i % 5 < 3, 5 + i % 10 * 5, 0), '{"due":1795305600000,"stability":3.2,"difficulty":5.5}'
        from (select i, ${START - 365 * DAY_MS} + i * ${365 * DAY_MS} / ${learners * REVIEWS_PER_LEARNER} as at from c),
          (select '["aws","clocks","consensus","consistency","patterns","state"]' as topics) values_of;
    ${indexes.map(({ sql }) => `${sql};`).join('\n')}
    commit;`);
  db.close();
}

const getSecondsSince = (startNs: bigint): number => Number(process.hrtime.bigint() - startNs) / 1e9;
