/** What PostgreSQL fixes or locks without being asked: the time of a transaction, and the key that a row refers to. */
import { judgeDesign } from '@quorum/judge';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

const judge = async (id: string, text: string) =>
  judgeDesign((await loadJudgedProblem(id))!.specification, text);

const judgeDeposits = (text: string) =>
  judge('tutorial-3-transactions', `db: postgres, 4 vCPUs, standby\n${text}`);

describe('a ledger whose latest entry has the balance', () => {
  const KEYS = [
    'PRIMARY KEY (account, at), UNIQUE (deposit_id));',
    'PRIMARY KEY (deposit_id));\nCREATE INDEX ON entries (account, at);',
  ];
  const createLedger = (keys: string, time: string, afterLock = '') => `
CREATE TABLE accounts (account TEXT PRIMARY KEY);
CREATE TABLE entries (account TEXT, at TIMESTAMPTZ, deposit_id TEXT, balance BIGINT, ${keys}
on deposit:
  BEGIN;
  SELECT 1 FROM accounts WHERE account = :account FOR UPDATE;
  ${afterLock}
  SELECT balance INTO old FROM entries WHERE account = :account ORDER BY at DESC LIMIT 1;
  INSERT INTO entries VALUES (:account, ${time}, :deposit_id, COALESCE(old, 0) + :amount) ON CONFLICT (deposit_id) DO NOTHING;
  COMMIT;
on balance:
  SELECT balance INTO old FROM entries WHERE account = :account ORDER BY at DESC LIMIT 1;
  RETURN COALESCE(old, 0);`;

  it.each(KEYS)(
    'loses a deposit with the time of BEGIN, and none with the current time: %s',
    async (keys) => {
      for (const time of ['now()', 'CURRENT_TIMESTAMP', 'transaction_timestamp()'])
        expect(await judgeDeposits(createLedger(keys, time))).toMatchObject({
          verdict: 'rejected',
          causeKind: 'timestamp-order',
        });
      expect((await judgeDeposits(createLedger(keys, 'clock_timestamp()'))).verdict).toBe('accepted');
    },
  );

  it.each([
    ['now()', 'rejected'],
    ['clock_timestamp()', 'accepted'],
  ])('gets the same verdict with %s in microseconds', async (time, verdict) => {
    const ledger = createLedger(KEYS[0]!, `EXTRACT(EPOCH FROM ${time}) * 1000000`).replace(
      'TIMESTAMPTZ',
      'BIGINT',
    );
    expect((await judgeDeposits(ledger)).verdict).toBe(verdict);
  });

  it.each([
    ['now()', 'rejected'],
    ['clock_timestamp()', 'accepted'],
  ])('gets the same verdict if %s has a name', async (time, verdict) => {
    const ledger = createLedger(KEYS[1]!, 'stamp', `SELECT ${time} INTO stamp;`);
    expect((await judgeDeposits(ledger)).verdict).toBe(verdict);
  });
});

it('lets two timestamps be equal if no lock keeps them apart', async () => {
  const verdict = await judgeDeposits(`
CREATE TABLE entries (account TEXT, at TIMESTAMPTZ, deposit_id TEXT UNIQUE, amount BIGINT, PRIMARY KEY (account, at));
on deposit:
  INSERT INTO entries VALUES (:account, clock_timestamp(), :deposit_id, :amount) ON CONFLICT DO NOTHING;
on balance:
  SELECT COALESCE(SUM(amount), 0) AS total FROM entries WHERE account = :account;`);
  expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Races' });
  expect(verdict.headline).toContain('Two timestamps are equal.');
});

it('accepts a timestamp as the version of an optimistic lock', async () => {
  const { verdict } = await judgeDeposits(`
CREATE TABLE accounts (account TEXT PRIMARY KEY, balance BIGINT NOT NULL DEFAULT 0, updated_at TIMESTAMPTZ NOT NULL DEFAULT now());
CREATE TABLE deposits (deposit_id TEXT PRIMARY KEY, account TEXT NOT NULL, amount BIGINT NOT NULL);

on deposit:
  BEGIN;
  INSERT INTO deposits VALUES (:deposit_id, :account, :amount) ON CONFLICT DO NOTHING;
  IF NOT FOUND THEN ROLLBACK; RETURN ok; END IF;
  SELECT balance, updated_at INTO b, t FROM accounts WHERE account = :account;
  UPDATE accounts SET balance = b + :amount, updated_at = clock_timestamp() WHERE account = :account AND updated_at = t;
  IF NOT FOUND THEN ROLLBACK; RETURN retry; END IF;
  COMMIT;
  RETURN ok;

on balance:
  SELECT balance FROM accounts WHERE account = :account;`);
  expect(verdict).toBe('accepted');
});

describe('a row that refers to another, which its transaction then locks', () => {
  it.each([
    ['REFERENCES accounts', 'FOR UPDATE', ['deadlock']],
    ['REFERENCES accounts', 'FOR NO KEY UPDATE', []],
    ['', 'FOR UPDATE', []],
  ])('with "%s" and %s has the warnings %j', async (reference, lock, kinds) => {
    const { verdict, warnings = [] } = await judgeDeposits(`
CREATE TABLE accounts (account TEXT PRIMARY KEY, balance BIGINT NOT NULL DEFAULT 0);
CREATE TABLE deposits (deposit_id TEXT PRIMARY KEY, account TEXT NOT NULL ${reference}, amount BIGINT NOT NULL);
on deposit:
  BEGIN;
  INSERT INTO deposits VALUES (:deposit_id, :account, :amount) ON CONFLICT DO NOTHING;
  IF NOT FOUND THEN ROLLBACK; RETURN ok; END IF;
  SELECT balance INTO old FROM accounts WHERE account = :account ${lock};
  UPDATE accounts SET balance = old + :amount WHERE account = :account;
  COMMIT;
on balance:
  SELECT balance FROM accounts WHERE account = :account;`);
    expect([verdict, warnings.map(({ kind }) => kind)]).toEqual(['accepted', kinds]);
  });
});

it('gives all the statements of a Redis script one clock', async () => {
  const { verdict } = await judge(
    'rate-limiter',
    `
db: postgres, 4 vCPUs, standby
memory: redis, 6 GB, 10 shards, 1 replica
table rules in db, key (api_key), starts with (:api_key, :quota)
table buckets in memory, key (api_key)
cache config of rules in local, ttl 30 s

on request:
  select quota from config where api_key = :api_key
  transaction:
    insert into buckets (:api_key, tokens = :quota, refilled = now) ttl 1 h on conflict do nothing
    select tokens, refilled from buckets where api_key = :api_key
    select min(:quota, :tokens + (now - :refilled) * :quota) as available
    if :available < 1: return throttled
    update buckets set tokens = :available - 1, refilled = now ttl 1 h where api_key = :api_key
  return ok

on set_quota:
  update rules set quota = :quota where api_key = :api_key
  return ok`,
  );
  expect(verdict).toBe('accepted');
});
