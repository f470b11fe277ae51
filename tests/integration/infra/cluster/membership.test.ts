import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { SELECT_NOTIFY_CHANNEL_SQL } from '../../../../src/infra/cluster/connection.ts';
import { openAppCluster } from '../../../../src/infra/cluster/index.ts';
import { joinCluster } from '../../../../src/infra/cluster/membership.ts';
import { createTestDatabase, isPostgresUnavailable } from '../../../support/database/postgres.ts';
import { silentLog } from '../../../support/runner/log.ts';

const waitUntilPasses = (check: () => unknown) => vi.waitFor(check, { timeout: 20_000, interval: 20 });

async function startTwoProcesses() {
  const database = await createTestDatabase({ empty: true });
  const open = () =>
    openAppCluster(database.url, silentLog, { heartbeatIntervalMs: 50, failureTimeoutMs: 60_000 });
  const [a, b] = await Promise.all([open(), open()]);
  onTestFinished(async () => {
    await Promise.all([a.close(), b.close()]);
    await database.drop();
  });
  return { a, b, database };
}

describe.skipIf(isPostgresUnavailable)('processes that share a Postgres database (needs Postgres)', () => {
  it('grant a lease to one process at a time and pass it on after release or shutdown', {
    tags: 'slow',
  }, async () => {
    const { a, b } = await startTwoProcesses();
    const granted = (await Promise.all([a, b, a, b].map((member) => member.tryAcquireLease('x')))).filter(
      (l) => l !== undefined,
    );
    expect(granted).toHaveLength(1);
    await granted[0]!.release();
    expect(await granted[0]!.isHeld()).toBe(false);
    await a.tryAcquireLease('x');
    expect([...(await b.listLeaseHolders('x'))]).toEqual([['x', a.getSelf().id]]);
    await a.close();
    expect(await b.tryAcquireLease('x')).toBeDefined();
    expect(await b.listLiveProcesses()).toEqual([b.getSelf().id]);
  });

  it('declare a silent process dead, which stops trusting its lease and rejoins as a new member', async () => {
    const database = await createTestDatabase({ empty: true });
    onTestFinished(database.drop);
    const frozen = await joinCluster(database.url, silentLog, {
      heartbeatIntervalMs: 3_600_000,
      failureTimeoutMs: 200,
    });
    const lease = (await frozen.tryAcquireLease('x'))!;
    const other = await joinCluster(database.url, silentLog, {
      heartbeatIntervalMs: 20,
      failureTimeoutMs: 200,
    });
    await waitUntilPasses(async () => expect(await other.tryAcquireLease('x')).toBeDefined());
    expect(await Promise.race([lease.isHeld(), other.listLiveProcesses().then(() => 'in doubt')])).toBe(
      'in doubt',
    );

    const before = other.getSelf();
    await database.query('delete from cluster.processes');
    await waitUntilPasses(async () => expect(await other.listLiveProcesses()).toHaveLength(1));
    expect([await before.isHeld(), await other.getSelf().isHeld()]).toEqual([false, true]);
    await Promise.all([frozen.leave(), other.leave()]);
  });

  it('broadcast messages of any length and keep their leases across a lost connection', {
    tags: 'slow',
  }, async () => {
    const { a, b, database } = await startTwoProcesses();
    const [onOwnMessage, onMessage, onMissed] = [vi.fn(), vi.fn(), vi.fn()];
    a.subscribe('t', onOwnMessage);
    b.subscribe('t', onMessage, onMissed);
    const longPayload = '🦊'.repeat(9000);
    await Promise.all([a.publish('t', longPayload), a.publish('other', 1), a.publish('t', { n: 2 })]);
    await waitUntilPasses(() => expect(onMessage.mock.calls).toEqual([[longPayload], [{ n: 2 }]]));
    expect(onOwnMessage).not.toHaveBeenCalled();

    const lease = (await b.tryAcquireLease('x'))!;
    await database.query(
      'select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()',
    );
    await waitUntilPasses(() => expect(onMissed).toHaveBeenCalled());
    expect([await lease.isHeld(), await a.tryAcquireLease('x')]).toEqual([true, undefined]);
  });

  it('use a notification channel that another database role cannot discover or publish to [DATA-7]', async () => {
    const { b, database } = await startTwoProcesses();
    const onMessage = vi.fn();
    b.subscribe('t', onMessage);
    const buildNotifySql = (channel: string, n: number) =>
      `select pg_notify(${channel}, 'other 0 ["t", ${n}]')`;
    // This role can see every session's statements but no tables.
    const switchRoleSql = 'set local role pg_monitor;';
    await database.query(switchRoleSql + buildNotifySql(`'quorum'`, 1));
    await expect(
      database.query(switchRoleSql + buildNotifySql(SELECT_NOTIFY_CHANNEL_SQL, 2)),
    ).rejects.toThrow('permission denied');
    expect(
      await database.query(
        `select from pg_stat_activity where strpos(query, ${SELECT_NOTIFY_CHANNEL_SQL}) > 0`,
      ),
    ).toEqual([]);
    await database.query(buildNotifySql(SELECT_NOTIFY_CHANNEL_SQL, 3));
    await waitUntilPasses(() => expect(onMessage.mock.calls).toEqual([[3]]));
  });

  it('process jobs with the same key in order, even when one fails at first', { tags: 'slow' }, async () => {
    const { a, b } = await startTwoProcesses();
    const processed: number[] = [];
    const work = async ({ n }: { n: number }) => {
      if (processed.push(n) === 1) throw new Error('not yet');
    };
    const [send] = await Promise.all([a.queue.consume('q', work), b.queue.consume('q', work)]);
    for (const n of [1, 2, 3]) await send('line', { n });
    await waitUntilPasses(() => expect(processed).toEqual([1, 1, 2, 3]));
    await waitUntilPasses(async () =>
      expect(await b.queue.getDepths()).toEqual({ q: { waiting: 0, active: 0, failed: 0 } }),
    );
  });
});
