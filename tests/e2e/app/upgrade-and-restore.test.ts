// @module-tag slow

/**
 * Takes each database of `upgrade.test.ts` through the rest of its life, on both engines: the upgrade, the features
 * that have been added since, a backup and a restore. Rows are read with the drivers alone, so no table can be missed.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { MIGRATIONS_TABLE, readMigrations } from '../../../src/infra/db/sql/migrations.ts';
import { RIGHT_DESIGN } from '../../support/judged-designs.ts';
import {
  createTestDatabase,
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
  withPostgresClient,
} from '../../support/postgres.ts';
import { postgresBinFolder } from '../../support/postgres-server.ts';
import { BotProcess, findFreePort, runCliAsync, WITHOUT_JAVA } from '../../support/process.ts';
import { type WebSession, WebUser } from '../../support/web-user.ts';

type Row = Record<string, unknown>;
type Tables = Record<string, Row[]>;

const PATH = [postgresBinFolder, process.env.PATH].join(delimiter);
const POLL = { timeout: 120_000, interval: 250 };
const isSqlite = (url: string) => url.startsWith('file:');

type Query = (statement: string) => Promise<Row[]>;

async function withConnection<T>(url: string, use: (query: Query) => Promise<T>): Promise<T> {
  if (!isSqlite(url))
    return withPostgresClient(url, (client) =>
      use(async (statement) => (await client.query(statement)).rows),
    );
  const db = new Database(url.slice('file:'.length), { readonly: true });
  return use(async (statement) => db.prepare<[], Row>(statement).all()).finally(() => db.close());
}

/** Reads every table, with its rows in a fixed order. */
const readTables = (url: string) =>
  withConnection(url, async (query) => {
    const names = await query(
      isSqlite(url)
        ? "select name from sqlite_schema where type = 'table'"
        : "select tablename as name from pg_tables where schemaname = 'public'",
    );
    const tables: Tables = {};
    for (const { name } of names)
      tables[String(name)] = (await query(`select * from "${name}"`)).sort((a, b) =>
        JSON.stringify(a).localeCompare(JSON.stringify(b)),
      );
    return tables;
  });

async function createEmptyDatabase(engine: string): Promise<{ url: string; folder: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-upgrade-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  if (engine === 'SQLite') return { url: `file:${folder}/quorum.db`, folder };
  const { url, drop } = await createTestDatabase({ empty: true });
  onTestFinished(drop);
  return { url, folder };
}

/** The fixtures are SQLite dumps. This gives Postgres the schema of the same commit, and the same rows. */
async function loadFixture(url: string, dump: string): Promise<void> {
  const db = new Database(isSqlite(url) ? url.slice('file:'.length) : ':memory:').exec(dump);
  if (!isSqlite(url))
    await withPostgresClient(url, async (client) => {
      await client.query(
        `create table ${MIGRATIONS_TABLE} (id serial primary key, hash text not null, created_at numeric)`,
      );
      // A change's migrations for the two engines are generated within seconds of each other.
      const lastChangeAt = Number(
        db.prepare(`select max(created_at) from ${MIGRATIONS_TABLE}`).pluck().get(),
      );
      for (const { sql, hash, folderMillis } of readMigrations('postgres')) {
        if (folderMillis > lastChangeAt + 60_000) break;
        await client.query(sql.join(';'));
        await client.query(`insert into ${MIGRATIONS_TABLE} values (default, $1, $2)`, [hash, folderMillis]);
      }
      // This suspends the foreign keys, so that the tables can be filled in any order.
      await client.query('set session_replication_role = replica');
      const { rows: tables } = await client.query(
        "select tablename as name from pg_tables where schemaname = 'public' and tablename <> $1",
        [MIGRATIONS_TABLE],
      );
      for (const { name } of tables)
        for (const row of db.prepare<[], Row>(`select * from "${name}"`).all()) {
          const columns = Object.keys(row).map((column) => `"${column}"`);
          const placeholders = columns.map((_, i) => `$${i + 1}`);
          await client.query(
            `insert into "${name}" (${columns}) values (${placeholders})`,
            Object.values(row),
          );
        }
      const { rows: identities } = await client.query(
        "select table_name as name, column_name as id from information_schema.columns where is_identity = 'YES'",
      );
      for (const { name, id } of identities)
        await client.query(
          `select setval(pg_get_serial_sequence('"${name}"', '${id}'), max("${id}")) from "${name}"`,
        );
    });
  db.close();
}

/** Runs the server shortly after the old one was killed, so that no activity expires. */
async function withServer(url: string, killedAt: string, use: (address: string) => Promise<void>) {
  const server = new BotProcess({
    ...WITHOUT_JAVA,
    PORT: String(await findFreePort()),
    DATABASE_URL: url,
    NODE_OPTIONS: `--import=${new URL('../../support/frozen-clock.ts', import.meta.url)}`,
    FROZEN_TIME: new Date(Date.parse(killedAt) + 15_000).toISOString(),
  });
  onTestFinished(() => server.kill());
  await server.start();
  await use(server.url);
  await withConnection(url, (query) => expect.poll(() => query('select key from inbox'), POLL).toEqual([]));
  await server.kill('SIGTERM');
  expect(server.output).not.toContain('"err":');
}

async function sendAndWaitFor(user: WebUser, command: string, content: string): Promise<void> {
  await user.send(command);
  await expect.poll(async () => JSON.stringify(await user.readMessages()), POLL).toContain(content);
}

const PAYMENTS = { problem: 'payments', followUp: 0 };
const DRAFT = { name: 'judge/payments', version: 'first', replaces: [], text: RIGHT_DESIGN };

it.for(
  ['1566209', '02cd3e9b'].flatMap((commit) => ['SQLite', 'Postgres'].map((engine) => ({ commit, engine }))),
)(
  'loses no row of $commit on $engine in an upgrade, a backup and a restore',
  async ({ commit, engine }, { skip }) => {
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
    const readFixture = (extension: string) =>
      readFileSync(new URL(`../../fixtures/upgrade/${commit}.${extension}`, import.meta.url), 'utf8');
    const { killedAt, sessions }: { killedAt: string; sessions: { learner: WebSession } } = JSON.parse(
      readFixture('json'),
    );
    const [source, target] = [await createEmptyDatabase(engine), await createEmptyDatabase(engine)];
    await loadFixture(source.url, readFixture('sql'));

    const old = await readTables(source.url);
    await (await openStore(source.url)).close();
    const upgraded = await readTables(source.url);
    expect(upgraded[MIGRATIONS_TABLE]!.length).toBeGreaterThan(old[MIGRATIONS_TABLE]!.length);
    // An upgrade may add tables, columns and rows.
    for (const [name, rows] of Object.entries(old))
      expect(upgraded[name], name).toEqual(
        expect.arrayContaining(rows.map((row) => expect.objectContaining(row))),
      );

    await withServer(source.url, killedAt, async (address) => {
      const learner = new WebUser(address, sessions.learner);
      await sendAndWaitFor(learner.inChannel('general'), '/week start problem=payments', 'week:entry:1');
      await learner.call('settings/save-draft', DRAFT);
      await learner.call('design/submit', { ...PAYMENTS, text: RIGHT_DESIGN });
      await learner.call('design/dispute', { id: 1, note: 'It should cost less.' });
      await learner.call('design/answer', PAYMENTS);
      await learner.call('plan/save', { interviewDate: '2027-03-01', level: 4, hoursPerWeek: 5 });
      await sendAndWaitFor(learner, '/week', 'Your design won');
    });
    // Only Discord and Slack lead to these rows, and only a language model to the last.
    const store = await openStore(source.url);
    const channelRef = { platform: 'slack', workspaceId: 'T1', channel: 'general' } as const;
    const now = Date.parse(killedAt);
    const expiresAt = now + 60_000;
    await store.workspaces.setHomeChannel(channelRef, 'general');
    await store.savedReplies.save(
      { id: 'x', kind: 'share', learner: 1, channelRef, content: '[]', expiresAt },
      now,
    );
    await store.guestSessions.saveLink(
      { tokenHash: 'x', learner: 1, chatUserId: 'U1', channelRef, path: '', checkedAt: now, expiresAt },
      now,
    );
    await store.modelUsage.add('day', 100, now);
    await store.close();
    const used = await readTables(source.url);
    const newTables = ['design_submissions', 'design_answer_views', 'drafts', 'weeks', 'week_entries'];
    expect(newTables.filter((name) => used[name]!.length === 0)).toEqual([]);

    const backup = join(source.folder, 'backup');
    for (const [command, { url, folder }] of [
      ['backup', source],
      ['restore', target],
    ] as const)
      expect(await runCliAsync(command, [backup], { PATH, DATABASE_URL: url }, folder)).toMatchObject({
        status: 0,
      });
    expect(await readTables(target.url)).toEqual(used);

    await withServer(target.url, killedAt, async (address) => {
      const learner = new WebUser(address, sessions.learner);
      expect(await learner.call('settings/draft', DRAFT)).toMatchObject({
        versions: [{ text: RIGHT_DESIGN }],
      });
      expect(await learner.call('design/submit', { ...PAYMENTS, text: 'db: postgres' })).toMatchObject({
        submission: { id: 2 },
        status: 'solved',
      });
    });
  },
);
