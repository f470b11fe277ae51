import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { drizzle } from 'drizzle-orm/better-sqlite3';
import { migrate } from 'drizzle-orm/better-sqlite3/migrator';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { allTables } from '../../../../src/app/store/schema.ts';
import { getLeaderboardPeriodKey } from '../../../../src/features/practice/store/leaderboard-keys.ts';
import { postgresSchemaBuilder } from '../../../../src/infra/db/postgres/schema-builder.ts';
import { readMigrations } from '../../../../src/infra/db/sql/migrations.ts';
import { sqliteSchemaBuilder } from '../../../../src/infra/db/sqlite/schema-builder.ts';
import { describeStoreContract } from '../../../contracts/store.ts';
import { createAnswer, createCardState, openStoreFixture } from '../../../support/store.ts';

let folder: string;
let fileCount = 0;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-store-'));
  await (await openStore(`file:${join(folder, 'migrated.db')}`)).close();
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

describeStoreContract({
  name: 'SQLite',
  createFixture() {
    const path = join(folder, `${++fileCount}.db`);
    cpSync(join(folder, 'migrated.db'), path);
    return openStoreFixture(`file:${path}`);
  },
});

describe('opening a SQLite store', () => {
  it('creates the folder and a consistent database in WAL mode', async () => {
    const path = join(folder, 'deep/er/quorum.db');
    const store = await openStore(`file:${path}`);
    await store.deliveries.markHandled('x', 1);
    await store.close();
    const db = new Database(path, { readonly: true });
    expect(db.pragma('journal_mode', { simple: true })).toBe('wal');
    expect(db.pragma('foreign_key_check')).toEqual([]);
    db.close();
  });

  /** Creates a database file with only the first migrations applied. */
  function createOlderDatabase(migrationCount: number) {
    const migrationsFolder = join(import.meta.dirname, '../../../../migrations/sqlite');
    const { entries, ...journal } = JSON.parse(
      readFileSync(join(migrationsFolder, 'meta/_journal.json'), 'utf8'),
    );
    const older = join(folder, `older-${migrationCount}`);
    cpSync(migrationsFolder, older, { recursive: true });
    writeFileSync(
      join(older, 'meta/_journal.json'),
      JSON.stringify({ ...journal, entries: entries.slice(0, migrationCount) }),
    );
    const path = `${older}.db`;
    const db = new Database(path);
    migrate(drizzle({ client: db }), { migrationsFolder: older });
    return { db, path };
  }

  it('migrates the ratings that used to be stored with interviews', async () => {
    const { db, path } = createOlderDatabase(12);
    db.exec("insert into learners (id, name, since) values (1, 'Ana', 0)");
    const add = db.prepare(
      'insert into interviews (learner, place, state, at, rating) values (1, ?, ?, 5, ?)',
    );
    for (const stars of [null, 4]) add.run('{"platform":"slack","space":"T1"}', '{"problem":"chat"}', stars);
    db.close();
    const store = await openStore(`file:${path}`);
    expect(await store.ratings.listByLearner(1)).toEqual([
      {
        learner: 1,
        kind: 'interview',
        activityId: '2',
        description: 'chat',
        scope: 'slack:T1',
        stars: 4,
        at: 5,
      },
    ]);
    await store.close();
  });

  it('upgrades a file from an older version without losing data', async () => {
    const { db, path } = createOlderDatabase(3);
    db.exec(`
      insert into learners (id, name, timezone, since) values (1, 'Ana', 'Europe/Lisbon', 0), (2, 'Ben', 'UTC', 0);
      insert into reviews (learner, question, topic, level, event, mode, scope, day, at, hinted, given, score, grade, derived, points)
        values (1, 'q', 'aws', 2, 'e1', 'quiz', 'page:page', '1970-01-02', 86400000, 0, '{}', 1, 3, 3, 20),
               (2, 'q', 'aws', 2, 'e2', 'quiz', 'page:page', '1970-01-02', 86400000, 0, '{}', 1, 3, 3, 20);
      insert into boards (id, scope, period, topic) values (7, 'page:page', 'all', '');
      insert into standings (board, learner, points) values (7, 1, 20), (7, 2, 20);
      insert into tallies (board, points, learners) values (7, 20, 2);`);
    db.close();
    const store = await openStore(`file:${path}`);
    const board = { scope: 'page:page', period: 'all' };
    expect(await store.leaderboards.listTop(board, 9)).toMatchObject([
      { name: 'Ana', points: 20, rank: 1 },
      { name: 'Ben', points: 20, rank: 1 },
    ]);
    expect(await store.leaderboards.countLearners(board)).toBe(2);
    // The older version stored UTC for every learner whose time zone was unknown.
    expect([await store.learners.get(1), await store.learners.get(2)]).toEqual([
      { id: 1, name: 'Ana', hidden: false, timezone: 'Europe/Lisbon' },
      { id: 2, name: 'Ben', hidden: false },
    ]);
    expect(await store.answers.listByLearner(1)).toHaveLength(1);
    const scoredReview = { grade: 3 as const, card: createCardState(), points: 10 };
    await store.answers.record(createAnswer(2, 'e3', { question: 'other' }), () => scoredReview);
    const topRows = await store.leaderboards.listTop(board, 9);
    expect(topRows).toMatchObject([{ name: 'Ben', points: 30 }, { name: 'Ana' }]);
    expect(await store.leaderboards.findRow(board, 1)).toMatchObject({ rank: 2 });
    await store.leaderboards.rebuild();
    expect(await store.leaderboards.listTop(board, 9)).toEqual(topRows);
    await store.close();
    const after = new Database(path);
    expect(after.pragma('foreign_key_check')).toEqual([]);
    expect(after.pragma('integrity_check', { simple: true })).toBe('ok');
    after.close();
  });

  const cases: readonly [name: string, url: () => string, says: RegExp][] = [
    ['a URL without a scheme', () => './data/quorum.db', /^must be file:<path>.*got `\.\/data\/quorum\.db`$/],
    ['an unsupported database engine', () => 'mysql://ana:se=cr@t@db/q?password=x', /got `mysql:\/\/db\/q`$/],
    ['a password with an unescaped slash', () => 'postgres://ana:12/secret@db/q', /^(?!.*secret).*%2F/],
    ['a folder', () => `file:${folder}`, /cannot open .*: the path is a folder or is not writable$/],
    [
      'a file where a folder should be',
      () => {
        writeFileSync(join(folder, 'plain'), 'x');
        return `file:${join(folder, 'plain/q.db')}`;
      },
      /part of the path is a file, not a folder$/,
    ],
    [
      'a file that is not a database',
      () => {
        writeFileSync(join(folder, 'letter.db'), 'Dear reader, '.repeat(500));
        return `file:${join(folder, 'letter.db')}`;
      },
      /the file is not a SQLite database$/,
    ],
    [
      'a database from a newer version',
      () => {
        const path = join(folder, 'newer.db');
        const db = new Database(path);
        db.exec('create table __drizzle_migrations (id integer primary key, hash text, created_at numeric)');
        db.exec("insert into __drizzle_migrations values (1, 'x', 99999999999999)");
        db.close();
        return `file:${path}`;
      },
      /written by a newer version of Quorum/,
    ],
  ];
  it.each(cases)('rejects %s with a one-line error', async (_name, url, expectedMessage) => {
    const error = await openStore(url()).then(
      () => undefined,
      (e: unknown) => e,
    );
    expect(error).toBeInstanceOf(Error);
    expect((error as Error).message).toMatch(expectedMessage);
    expect((error as Error).message).not.toContain('\n');
  });

  it.skipIf(process.getuid?.() === 0)('reports a folder that is not writable', async () => {
    const locked = join(folder, 'locked');
    mkdirSync(locked);
    chmodSync(locked, 0o500);
    await expect(openStore(`file:${locked}/a/q.db`)).rejects.toThrow(/permission denied$/);
  });
});

describe.each(['sqlite', 'postgres'] as const)('migrations for %s', (dialect) => {
  it('have increasing timestamps, because one older than the last applied would be skipped', () => {
    const dates = readMigrations(dialect).map(({ folderMillis }) => folderMillis);
    expect(dates).toEqual([...new Set(dates)].sort((a, b) => a - b));
  });

  it('produce the columns and indexes of src/app/store/schema.ts (otherwise run `npm run task -- migrations`)', () => {
    const last = String(readMigrations(dialect).length - 1).padStart(4, '0');
    const path = join(import.meta.dirname, `../../../../migrations/${dialect}/meta/${last}_snapshot.json`);
    const snapshotTables = JSON.parse(readFileSync(path, 'utf8')).tables;
    const schema = dialect === 'sqlite' ? sqliteSchemaBuilder : postgresSchemaBuilder;
    for (const { name, columns, indexes } of Object.values(allTables(schema)).map(schema.getTableConfig))
      expect(snapshotTables[name] ?? snapshotTables[`public.${name}`], name).toMatchObject({
        columns: Object.fromEntries(columns.map((column) => [column.name, { notNull: column.notNull }])),
        indexes: Object.fromEntries(
          indexes.map(({ config }) => [String(config.name), { isUnique: config.unique }]),
        ),
      });
  });
});

describe('leaderboard periods', () => {
  it.each([
    ['2026-11-22T23:59:59.999Z', '2026-11-22', '2026-W47', '2026-Q4'],
    ['2026-11-23T00:00:00Z', '2026-11-23', '2026-W48', '2026-Q4'],
    ['2027-01-01T00:00:00Z', '2027-01-01', '2026-W53', '2027-Q1'],
    ['2024-12-30T12:00:00Z', '2024-12-30', '2025-W01', '2024-Q4'],
    ['2024-02-29T00:00:00Z', '2024-02-29', '2024-W09', '2024-Q1'],
  ])('names the day, ISO week and quarter of %s', (at, day, week, season) => {
    const time = Date.parse(at);
    expect([
      getLeaderboardPeriodKey('day', time),
      getLeaderboardPeriodKey('week', time),
      getLeaderboardPeriodKey('season', time),
    ]).toEqual([day, week, season]);
  });
});
