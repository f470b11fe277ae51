/** Composite partition keys, partial unique indexes and `else on`. The server's side is in `postgres-contract.test.ts`. */
import { judgeDesign } from '@quorum/judge';
import { createBrief, formatFlowDesign, parseFlowDesign, readFlowDesign } from '@quorum/judge/notation';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { type Edit, judgeEdited } from '../../support/judge/judge.ts';

const judge = async (id: string, text: string) =>
  judgeDesign((await loadJudgedProblem(id))!.specification, text);

const TICKETS = `db: postgres, 4 vCPUs, standby
table orders in db, key (order_id), unique (seat) where status in ('held', 'sold'), index (section), index (status, expires)
cache map of orders in local, ttl 1 s

on hold:
  insert into orders (:order_id, :seat, :section, status = 'held', expires = now + 8 min) else on (order_id) return ok else on (seat) return taken
  return ok

on pay:
  select 1 from orders where order_id = :order_id and (status = 'sold' or (status = 'held' and expires > now)) else return expired
  send to payments
  return ok

on message in payments:
  call charge idempotency key :order_id else return ok
  update orders set status = 'sold' where order_id = :order_id and status in ('held', 'sold') else call refund; return ok
  call issue

every 1 s, for each row in orders where status = 'held' and expires < now:
  update orders set status = 'expired' where order_id = :order_id and status = 'held'

on browse:
  select seat from map where section = :section and status != 'expired'
  return :seat
`;

describe('a partial unique index', () => {
  it('lets only one live order have a seat, and keeps the others', { tags: 'slow' }, async () => {
    expect((await judge('ticket-sales', TICKETS)).verdict).toBe('accepted');
  });

  it.for<Edit>([
    ["where status in ('held', 'sold'), index", "where status = 'held', index"],
    [" where status in ('held', 'sold'), index", ', index'],
  ])('is rejected with the wrong rows in it: %s becomes %s', async (edit) => {
    expect(await judge('ticket-sales', TICKETS.replace(...edit))).toMatchObject({
      verdict: 'rejected',
      test: 'Races',
    });
  });

  it('is the same in standard SQL, where `ON CONFLICT` must repeat its condition', {
    tags: 'slow',
  }, async () => {
    const text = TICKETS.replace(
      /table orders .*/,
      `CREATE TABLE orders (order_id UUID, seat INT, section INT, status TEXT, expires TIMESTAMPTZ, PRIMARY KEY ((order_id)));
CREATE UNIQUE INDEX ON orders (seat) WHERE status IN ('held', 'sold');
CREATE INDEX ON orders (section);
CREATE INDEX ON orders (status, expires);`,
    ).replace('8 min) else', "8 min) ON CONFLICT (seat) WHERE status IN ('held', 'sold') DO NOTHING else");
    expect((await judge('ticket-sales', text)).verdict).toBe('accepted');
    const { errors } = await judge('ticket-sales', text.replace(/WHERE [^;]* DO/, 'DO'));
    expect(errors[0]?.message).toContain("`ON CONFLICT (seat) where status in ('held', 'sold')`");
  });

  it('serves only the queries that stay within its condition', { tags: 'slow' }, async () => {
    const lookUp = (condition: string) =>
      judge(
        'ticket-sales',
        TICKETS.replace('on hold:', `on hold:\n  select 1 from orders where seat = :seat${condition}`),
      );
    expect((await lookUp(" and status = 'sold'")).verdict).toBe('accepted');
    expect((await lookUp('')).test).toBe('Capacity');
  });

  it('needs an `else` in a transaction only for a write that can enter it', { tags: 'slow' }, async () => {
    const expire = "update orders set status = 'expired' where order_id = :order_id and status = 'held'";
    const judgeWrite = (write: string) =>
      judge('ticket-sales', TICKETS.replace(expire, `transaction:\n    ${write}`));
    expect((await judgeWrite(expire)).verdict).toBe('accepted');
    expect((await judgeWrite("update orders set status = 'held' where order_id = :order_id")).test).toBe(
      'Paths',
    );
  });
});

describe('`else on`', () => {
  it('takes the exit of the key that refused the write', async () => {
    const swapped = TICKETS.replace('return ok else on (seat) return taken', 'return taken else return ok');
    const { test, counterexample } = await judge('ticket-sales', swapped);
    expect(test).toBe('Races');
    expect(counterexample.map(({ text }) => text).join()).toContain('but another row has the same `seat`');
  });

  it('can be on lines of its own, and can run named steps', { tags: 'slow' }, async () => {
    const text = `${TICKETS.replace(' else on (order_id) return ok else on (seat) return taken', '\n    else on (seat) run refuse\n    else\n      run agree')}
steps refuse:
  return taken
steps agree:
  return ok`;
    expect((await judge('ticket-sales', text)).verdict).toBe('accepted');
  });
});

describe('a composite partition key', () => {
  const judgeChat = (bucket: string, condition: string) =>
    judgeEdited(
      'chat',
      '2-ordered-log',
      ['key (conversation, seq)', 'key ((conversation, bucket), seq)'],
      ['  insert into messages (:conversation,', '  insert into messages (:conversation, bucket = BUCKET,'],
      ['BUCKET', bucket],
      ['and seq > :cursor', `${condition} and seq > :cursor`],
    );

  it('is rejected if a reader looks only in the current time bucket', async () => {
    const verdict = await judgeChat('floor(now / 1 day)', 'and bucket = floor(now / 1 day)');
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Races' });
  });

  it('must be given in full before Cassandra can sort its rows', async () => {
    expect((await judgeChat('floor(now / 1 day)', '')).test).toBe('Paths');
  });

  const judgeReadings = (key: string) =>
    judge(
      'device-telemetry',
      `store: cassandra, 300 nodes
table history in store, key ${key}
on report:
  insert into history (:device, :day, :measured_at, :reading, :failure) ttl 30 days on conflict do update
on change in history where failure is not null:
  call alert idempotency key (:device, :failure)
on chart:
  select reading from history where device = :device and day = :day
  return :reading`,
    );

  it('spreads the rows that its first column alone would gather', { tags: 'slow' }, async () => {
    expect((await judgeReadings('((day, device), measured_at)')).verdict).toBe('accepted');
    expect((await judgeReadings('(day, device, measured_at)')).test).toBe('Capacity');
  });
});

describe('an index with a composite partition key', () => {
  const judgeReadings = (index: string, where: string) =>
    judge(
      'device-telemetry',
      `table history in dynamodb, key (device, measured_at), index ${index}
on report:
  insert into history (:device, :group, :day, :measured_at, :reading, :failure) ttl 31 days on conflict do update
on change in history where failure is not null:
  call alert idempotency key (:device, :failure)
on chart:
  select reading from history where ${where}
  return :reading`,
    );
  const CHART = 'device = :device and day = :day';

  it('spreads the entries that its first column alone would gather', { tags: 'slow' }, async () => {
    const hotKey = /hottest key of the index/;
    expect((await judgeReadings('(day, device, measured_at)', CHART)).headline).toMatch(hotKey);
    expect((await judgeReadings('((day, device), measured_at)', CHART)).headline).not.toMatch(hotKey);
  });

  it('prints back', () => {
    const text = 'table t in db, key (a), index ((b, c), d), index (b)';
    expect(formatFlowDesign(parseFlowDesign(text).design)).toContain(text);
  });
});

describe('a store that is sharded by city', () => {
  const judgeRides = (tripsKey: string) =>
    judge(
      'ride-hailing',
      `db: postgres, 8 vCPUs, 4 shards, standby
memory: redis, 12 shards, 1 replica
table positions in memory, key (cell, driver)
table rides in db, key (ride_id)
table drivers in db, key (city, driver)
table trips in db, key ${tripsKey}
on locate:
  insert into positions (:cell, :driver, :position) ttl 30 s on conflict do update
on request:
  insert into rides (:ride_id, :city) on conflict do nothing
  select driver as nearby from positions where cell in (:cells) else return no_driver
  select driver as busy from drivers where city = :city and driver in (:nearby) and (status = 'busy' or offer_ends >= now)
  select driver from positions where cell in (:cells) and driver not in (:busy) limit 1 else return no_driver
  insert into drivers (:city, :driver, :ride_id, status = 'free', offer_ends = now + 10 s)
    on conflict do update where status = 'free' and offer_ends < now else return retry
  call offer
on accept:
  select city from rides where ride_id = :ride_id else return expired
  transaction:
    update drivers set status = 'busy' where city = :city and driver = :driver and ride_id = :ride_id else return expired
    insert into trips (:city, :ride_id, :driver) on conflict do update where driver = :driver else return expired
on trip:
  select city from rides where ride_id = :ride_id
  select driver from trips where city = :city and ride_id = :ride_id
  return :driver`,
    );

  it('runs a transaction on the tables of one city', { tags: 'slow' }, async () => {
    expect((await judgeRides('(city, ride_id)')).verdict).toBe('accepted');
    expect((await judgeRides('((city, ride_id))')).headline).toBe('No store can run this transaction.');
  });
});

describe('the text', async () => {
  const brief = createBrief((await loadJudgedProblem('ticket-sales'))!.specification);

  it('prints back as it was written', () => {
    const text = TICKETS.replace('key (order_id)', 'key ((order_id, section), seat)');
    expect(formatFlowDesign(parseFlowDesign(text).design)).toBe(text);
  });

  it.for<[...Edit, string]>([
    ["where status in ('held', 'sold'),", 'where expires > now,', 'It cannot use `now`'],
    ["where status in ('held', 'sold'),", 'where state = 1,', 'has no column `state`'],
    ['else on (seat)', 'else on (section)', 'You can use `(order_id)` or `(seat)`.'],
    ['else on (seat)', 'else on (order_id)', 'only one `else on`'],
    [' else on (seat) return taken', '', 'Say what happens if `(seat)` is taken'],
    ['else on (seat) return taken', 'else on (seat)', 'on the same line'],
    ['else on (order_id) return ok', 'else return ok', 'cannot branch'],
    ['8 min) else', '8 min) on conflict do nothing else', 'doesn’t tell which key'],
    [':order_id else return ok', ':order_id else on (seat) return ok', 'Only an `insert` or an `update`'],
    ['key (order_id)', 'key (((order_id)))', 'Expected a column'],
  ])('reports %s changed to %s', ([from, to, message]) => {
    expect(readFlowDesign(brief, TICKETS.replace(from, to)).errors[0]?.message).toContain(message);
  });
});
