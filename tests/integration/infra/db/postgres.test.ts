// @module-tag slow
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { inspect } from 'node:util';
import { sql } from 'drizzle-orm';
import pg from 'pg';
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { allTables } from '../../../../src/app/store/schema.ts';
import type { Bot } from '../../../../src/chat/adapter.ts';
import type { Reply } from '../../../../src/chat/index.ts';
import { createPostgresDatabase } from '../../../../src/infra/db/postgres/database.ts';
import { PostgresConnectionPool } from '../../../../src/infra/db/postgres/pool.ts';
import { POSTGRES_CONNECT_TIMEOUT_MS } from '../../../../src/infra/db/postgres/settings.ts';
import { prepareQuery } from '../../../../src/infra/db/sql/index.ts';
import { listSchemasInForeignKeyOrder } from '../../../../src/infra/db/table-copy.ts';
import { createInbox } from '../../../../src/pipeline/inbox.ts';
import { describeStoreContract } from '../../../contracts/store.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
  startPrivatePostgres,
  type TestDatabase,
} from '../../../support/database/postgres.ts';
import { createAnswer, createFixedDecider, openStoreFixture } from '../../../support/database/store.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { earnPoints, play } from '../../../support/group/steps.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';

beforeEach(({ skip }) => skip(isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE));

/**
 * Databases are cleared and reused, because the contract needs about a hundred and each copy of the template
 * takes 10 MB.
 */
const spareDatabases: TestDatabase[] = [];
const CLEAR_TABLES_SQL = `${listSchemasInForeignKeyOrder(allTables)
  .reverse()
  .map(({ name }) => `delete from "${name}";`)
  .join('')}
  select setval(oid, 1, false) from pg_class where relkind = 'S'`;
afterAll(() => Promise.all(spareDatabases.map(({ drop }) => drop())));

describeStoreContract({
  name: 'Postgres',
  async createFixture() {
    const database = spareDatabases.pop() ?? (await createTestDatabase());
    return openStoreFixture(database.url, () =>
      database.query(CLEAR_TABLES_SQL).then(() => spareDatabases.push(database)),
    );
  },
});

it('migrates once when three processes start together and rejects a database from a newer version', async () => {
  const { url, query, drop } = await createTestDatabase({ empty: true });
  onTestFinished(drop);
  await Promise.all([1, 2, 3].map(async () => (await openStore(url)).close()));
  expect(await query('select hash from __drizzle_migrations group by hash having count(*) > 1')).toEqual([]);
  await query("insert into __drizzle_migrations (hash, created_at) values ('x', 99999999999999)");
  await expect(openStore(url)).rejects.toThrow('written by a newer version');
});

it('takes a fixed number of round trips for a quiz tap, from claiming the event to completing it', async () => {
  const { url, drop } = await createTestDatabase();
  onTestFinished(drop);
  const group = await openSampleGroup({ platform: 'page', store: await openStore(url) });
  const inbox = createInbox({ ...group.services, log: createErrorCollectingLog(group.errors) });
  const { bot } = group;
  const handle: Bot['handle'] = async (event) => {
    let reply: Reply | undefined;
    await inbox.accept(event, bot.getAckMode(event), {}, async () => {
      reply = await bot.handle(event);
    }).done;
    return reply;
  };
  group.bot = { ...bot, handle };
  const ana = group.join('Ana');
  // A round trip ends when the client has no unanswered query left.
  const emitSpy = vi.spyOn(pg.Client.prototype, 'emit');
  onTestFinished(() => emitSpy.mockRestore());
  const countRoundTrips = async (label: string) => {
    emitSpy.mockClear();
    await ana.press(label);
    return emitSpy.mock.calls.filter(([name]) => name === 'drain').length;
  };
  await ana.run('/quiz count=3');
  expect([await countRoundTrips('I don’t know'), await countRoundTrips('Next')]).toEqual([14, 10]);

  // When one of several concurrent reads is rejected, the others still succeed.
  const id = await ana.getLearnerId();
  const read = (...ids: number[]) =>
    Promise.all(
      ids.map((id) =>
        group.store.learners.get(id).then(
          (learner) => learner?.name,
          () => 'refused',
        ),
      ),
    );
  expect(await read(id, id + 1, id)).toEqual(['Ana', undefined, 'Ana']);
  expect(await read(id, 'no number' as never, id)).toEqual(['Ana', 'refused', 'Ana']);
});

it('discards a connection whose prepared statements were invalidated by a migration', async () => {
  const { url, query, drop } = spareDatabases.pop() ?? (await createTestDatabase());
  const database = createPostgresDatabase(url);
  onTestFinished(() => database.close().then(drop));
  const selectA = prepareQuery((db) => db.select({ a: sql`a` }).from(sql`t`));
  const read = () => database.read(selectA);
  await query('create table t as select 1 as a');
  await read();
  await query('alter table t alter a type bigint');
  await expect(read()).rejects.toThrow('cached plan');
  expect(await read()).toEqual([{ a: '1' }]);
});

it('times out when the server goes silent after login', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const server = createServer(async (socket) => {
    await once(socket, 'data');
    // These bytes are AuthenticationOk and ReadyForQuery (PostgreSQL manual, "Message Formats").
    socket.write('R\0\0\0\x08\0\0\0\0Z\0\0\0\x05I');
    await once(socket, 'data');
    vi.advanceTimersByTime(POSTGRES_CONNECT_TIMEOUT_MS);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const pool = new PostgresConnectionPool(
    `postgres://a@127.0.0.1:${(server.address() as AddressInfo).port}/a`,
  );
  await expect(pool.use(async () => {})).rejects.toMatchObject({ code: 'POSTGRES_AWAY' });
});

it('rebuilds daily activity that is missing or wrong', async () => {
  const { url, query, drop } = await createTestDatabase();
  onTestFinished(drop);
  const group = await openSampleGroup({ platform: 'page', store: await openStore(url) });
  await earnPoints(group.join('Ana'));
  await play(group.join('Ben'), '/quiz level=2', 'I don’t know');
  const loadActivity = () => query('select * from activity order by 1, 2');
  const earned = await loadActivity();
  await query('delete from activity where learner = 1; update activity set points = 1');
  expect(await loadActivity()).not.toEqual(earned);
  await group.store.answers.rebuildActivity();
  expect(await loadActivity()).toEqual(earned);
});

it('survives a database crash, reports the outage and never reveals a password or row', async ({ skip }) => {
  skip(isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
  const server = await startPrivatePostgres();
  onTestFinished(server.close);
  const group = await openSampleGroup({ platform: 'page', store: await openStore(server.url) });
  const { host, password } = new URL(server.url);
  const getOpenError = (url: string) => openStore(url).catch((error: Error) => error.message);
  expect(await getOpenError(server.url.replace(password, 'wrong'))).toBe(
    `cannot open postgres://${host}/postgres: the username or password is incorrect`,
  );
  expect(await getOpenError(`${server.url}x?password=${password}`)).toContain(
    `postgres://${host}/postgresx: the database does not exist`,
  );

  const ana = group.join('Ana');
  await earnPoints(ana);
  const id = await ana.getLearnerId();
  const { answers } = group.store;
  const errorText = await answers
    .record(createAnswer(id, 'x', { response: 'my own words', day: undefined }), createFixedDecider(1))
    .catch(inspect);
  expect(errorText).toContain('not-null');
  expect(errorText).not.toContain('my own words');

  let savedCount = 0;
  const recordNext = () => answers.record(createAnswer(id, `e${savedCount}`), createFixedDecider(1));
  const answering = (async () => {
    for (; ; savedCount++) await recordNext();
  })().catch((error) => error.code);
  await server.stop('immediate');
  expect(
    await Promise.all([
      answering,
      ana.run('/quiz').catch((error: Error) => error.message),
      getOpenError(server.url),
    ]),
  ).toEqual([
    'POSTGRES_AWAY',
    expect.stringContaining('the database cannot be reached. Your earlier answers are safe.'),
    `cannot open postgres://${host}/postgres: connection refused`,
  ]);
  expect(group.errors.splice(0)).not.toEqual([]);
  await server.start();
  await recordNext();
  expect(await answers.listByLearner(id)).toHaveLength(savedCount + 2);
  expect(await ana.run('/quiz')).not.toContain('cannot');
});
