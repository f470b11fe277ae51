// @module-tag slow

/** Checks the "In real systems" page of the RDS lesson against a real Postgres server. */
import pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';
import {
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
  startPrivatePostgres,
} from '../../support/database/postgres.ts';

const INSERT_ORDER = 'insert into orders values (1)';
const POLL_OPTIONS = { timeout: 20_000 };

it('confirms an unreplicated row to SELECT and DO NOTHING, while DO UPDATE waits for the standby', async ({
  skip,
}) => {
  skip(isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
  const server = await startPrivatePostgres();
  onTestFinished(server.close);
  const connect = async () => {
    // The test terminates connections on purpose, and pg reports that as an error event.
    const client = new pg.Client(server.url).on('error', () => {});
    await client.connect();
    onTestFinished(() => client.end());
    return client;
  };

  // The standby never connects. Restarting ensures that every server process uses the new setting.
  const setup = await connect();
  await setup.query('create table orders (id int primary key)');
  await setup.query("alter system set synchronous_standby_names = 'absent'");
  await server.stop();
  await server.start();

  const [observer, original, retry] = await Promise.all([connect(), connect(), connect()]);
  const waiting = "from pg_stat_activity where wait_event = 'SyncRep'";
  const listWaitingQueries = async () => (await observer.query(`select query ${waiting}`)).rows;
  const readOrders = async () => (await retry.query('select id from orders')).rows;
  const expectToWaitThenTerminate = async (client: pg.Client, query: string) => {
    const outcome = client.query(query).catch((error: unknown) => error);
    await expect.poll(listWaitingQueries, POLL_OPTIONS).toEqual([{ query }]);
    await observer.query(`select pg_terminate_backend(pid) ${waiting}`);
    expect(await outcome).toBeInstanceOf(Error);
  };

  // The first attempt is never acknowledged, but it has already committed on the primary.
  await expectToWaitThenTerminate(original, INSERT_ORDER);
  await expect.poll(readOrders, POLL_OPTIONS).toEqual([{ id: 1 }]);
  expect(await retry.query(`${INSERT_ORDER} on conflict do nothing`)).toMatchObject({ rowCount: 0 });
  expect((await observer.query('select from pg_stat_replication')).rowCount).toBe(0);

  await expectToWaitThenTerminate(retry, `${INSERT_ORDER} on conflict (id) do update set id = excluded.id`);
});
