/** The judge holds each design to the contracts of its stores. */

import { judgeDesign } from '@quorum/judge';
import type { Specification } from '@quorum/judge/problem';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

const judge = async (id: string, text: string) =>
  judgeDesign((await loadJudgedProblem(id))!.specification, text);

/** Runs `write` and then `read`, and returns the reply to `read`, or the reason why a store refuses the design. */
function run(table: string, write: string, read = 'select n from t where id = :id\n  return :n') {
  let reply: unknown;
  const specification: Specification = {
    simplifications: [],
    fields: { id: { distinct: 1 } },
    operations: { write: { description: '', fields: ['id'] }, read: { description: '', fields: ['id'] } },
    scenarios: [
      {
        title: 'A writes.',
        clients: [['A', 'write']],
        withinSeconds: 60,
        later: [['A', 'read']],
        rules: [
          {
            requirement: 'The reply is recorded.',
            holds: 'normally',
            checked: 'at the end',
            findViolation(history) {
              reply = history.listValues('A', 'read')[0] ?? null;
              return false;
            },
          },
        ],
      },
    ],
    traffic: [],
    peakToAverage: 1,
    faults: [],
    monthlyBudget: 0,
    notJudged: [],
    hints: [],
  };
  const verdict = judgeDesign(
    specification,
    `table t in ${table}\non write:\n  ${write}\non read:\n  ${read}`,
  );
  expect(verdict.errors).toEqual([]);
  return verdict.test === 'Paths' ? verdict.counterexample[0]?.text : reply;
}

const put = (values: string, ttl = '') => `insert into t (:id, ${values}) ${ttl} on conflict do update`;

describe('statements', () => {
  it('keeps a null counter null in PostgreSQL and Cassandra', () => {
    const write = `${put('n = null')}\n  update t set n = n + 1 where id = :id`;
    expect(run('postgres, key (id)', write)).toBe(null);
    expect(run('cassandra, key (id)', write)).toBe(null);
    expect(run('dynamodb, key (id)', write)).toBe(1);
  });

  it('sums no rows to null in PostgreSQL', () => {
    const read = 'select sum(n) from t where id = :id and n > 1\n  if :sum is null: return 7\n  return :sum';
    expect(run('postgres, key (id)', put('n = 1'), read)).toBe(7);
  });

  it('keeps the writes before an exit only in Redis', () => {
    const write = `transaction:\n    ${put('n = 1')}\n    update t set n = 2 where id = 'other' else return ok`;
    expect(run('redis, key (id)', write)).toBe(1);
    expect(run('postgres, key (id)', write)).toBe(null);
  });

  it.each(['redis', 'cassandra'])('removes the TTL of a row that is replaced in %s', (store) => {
    expect(run(`${store}, key (id)`, `${put('n = 1', 'ttl 5 s')}\n  ${put('n = 2')}`)).toBe(2);
  });

  it('keeps the TTL of a Redis row that is changed in part', () => {
    expect(run('redis, key (id)', `${put('n = 1', 'ttl 5 s')}\n  update t set n = 2 where id = :id`)).toBe(
      null,
    );
  });

  it('keeps the TTL of a Redis row if an upsert leaves out a column that the row happens to lack', () => {
    const write = `${put('n = 1', 'ttl 5 s')}\n  ${put('n = 2')}\n  update t set other = 1 where id = 'other'`;
    expect(run('redis, key (id)', write)).toBe(null);
  });

  it('sorts null last', () => {
    const write = `${put('k = 1, n = 1, s = null')}\n  ${put("k = 2, n = 2, s = 'sold'")}`;
    const read = 'select n from t where id = :id order by s limit 1\n  return :n';
    expect(run('postgres, key (id, k)', write, read)).toBe(2);
  });

  it.each([
    ['dynamodb', null],
    ['cassandra', null],
    ['postgres', 1],
  ])('lets a failed condition without an exit cancel a transaction only where %s does', (store, n) => {
    const write = `transaction:\n    ${put('k = 1, n = 1')}\n    update t set n = 2 where id = :id and k = 2`;
    expect(run(`${store}, key (id, k)`, write)).toBe(n);
  });

  it('follows the changes of S3 objects even if they are replaced', () => {
    const consumer = '\non change in t:\n  return';
    expect(run('s3, key (id)', `insert into t (:id, n = 1) on conflict do nothing${consumer}`)).toBe(1);
    expect(run('s3, key (id)', `${put('n = 1')}${consumer}`)).toBe(1);
  });

  it.each([
    ['cassandra', `${put('n = 1, m = null')}\n  update t set n = 2 where id = :id and n = 1 and m is null`],
    ['cassandra', 'insert into t (:id, n = 2, token = uuid()) on conflict do nothing returning token'],
    ['dynamodb', `${put('n = 1, m = 5')}\n  update t set n = n + 1 where id = :id and n < m and n - 1 >= 0`],
  ])('runs what %s can do: %s', (store, write) => {
    expect(run(`${store}, key (id)`, write)).toBe(2);
  });

  it('runs a Cassandra batch within one partition', () => {
    const write = `transaction:\n    ${put('k = 1, n = 1')}\n    ${put('k = 2, n = 2')}`;
    expect(run('cassandra, key (id, k)', write, 'select sum(n) from t where id = :id\n  return :sum')).toBe(
      3,
    );
  });

  it.each([
    ['cassandra', `${put('n = 1', 'ttl 5 s')}\n  update t set n = 2 where id = :id`, 'expires each cell'],
    ['cassandra', 'update t set n = 2 where id = :id and (n = 1 or n > 5)', 'no `or`'],
    ['cassandra', 'update t set n = 2 where id = :id and n != 1', 'doesn’t exist'],
    ['cassandra', `${put('n = 1')}\n  select n from t where id = :id order by n`, 'can sort only'],
    ['cassandra', `transaction:\n    ${put('n = 1')}\n    delete from t where id = 'other'`, 'one partition'],
    ['cassandra', 'update t set n = 2 where id = :id and n is null', 'Add a condition'],
    ['cassandra', `${put('n = 1')}\n  select 1 from t where id = :id and n is null`, 'cannot test for null'],
    ['cassandra', 'update t set n = n + 1 where id = :id returning n', 'returns no values'],
    ['cassandra', 'update t set n = m + 1, m = 1 where id = :id', 'from another'],
    ['cassandra', 'update t set n = 1, m = 1 where id = :id and n < m', 'another column'],
    ['dynamodb', 'update t set n = 1, m = 1 where id = :id and n + 1 <= m', 'no arithmetic'],
    ['dynamodb', 'update t set n = 1 where id in (:id)', 'one row at a time'],
    ['postgres', `${put('n = 1')}\n  select count(*) from t where id = :id for update`, 'no `for update`'],
    ['postgres, unique (n)', 'update t set n = n + 1 where n > 0', 'after each row'],
    ['dynamodb', `transaction:\n    ${put('n = 1')}\n    delete from t where id = :id`, 'only once'],
    ['postgres, unique (n)', 'transaction:\n    update t set n = 2 where id = :id', 'aborts its transaction'],
  ])('refuses what %s cannot do: %s', (store, write, reason) => {
    expect(run(`${store}, key (id)`, write)).toContain(reason);
  });
});

describe('designs that would fail on the real store', () => {
  it('loses a purchase on an asynchronous replica, and none on a standby', { tags: 'slow' }, async () => {
    const text = `
db: postgres, 8 vCPUs, 1 replica
table payments in db, key (purchase_id), index (reader)

on buy:
  insert into payments (:purchase_id, :reader, :book, status = 'pending') on conflict do nothing
  return ok

on change in payments where status = 'pending':
  call charge idempotency key :purchase_id else return
  update payments set status = 'paid' where purchase_id = :purchase_id
  call unlock

on receipts:
  select count(*) from payments where reader = :reader and status = 'paid'
  return :count
`;
    const verdict = await judge('payments', text);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Races' });
    expect(JSON.stringify(verdict)).toContain('fails over to an asynchronous replica');
    expect((await judge('payments', text.replace('1 replica', 'standby, 1 replica'))).verdict).toBe(
      'accepted',
    );
  });

  it('gets no result from a DynamoDB transaction', async () => {
    const text = `
table conversations in dynamodb, key (conversation)
table messages in dynamodb, key (conversation, seq)
table ids in dynamodb, key (message_id)

on send:
  transaction:
    insert into ids (:message_id) ttl 7 days else return ok
    insert into conversations (:conversation, last = 1) on conflict do update set last = last + 1 returning last
    insert into messages (:conversation, seq = :last, :message_id, :sender, :text) on conflict do nothing
  return ok

on change in messages:
  call alert

on sync:
  select message_id, text, seq from messages where conversation = :conversation and seq > :cursor order by seq limit 100
  return :message_id, :text, :seq
`;
    const verdict = await judge('chat', text);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Paths' });
    expect(JSON.stringify(verdict)).toContain('returns no values');
  });

  it("adds an index's refresh to the TTL of its cache", async () => {
    const text = `
db: opensearch, 3 nodes
memory: redis, 1 replica
table seats in db, key (seat), index (section)
cache map of seats in memory, ttl 1 s

on hold:
  insert into seats (:seat, :section, :order_id, status = 'held', expires = now + 8 min)
    on conflict do update where status = 'held' and expires < now
    else return taken
  return ok

on pay:
  send to orders
  return ok

on message in orders:
  call charge idempotency key :order_id else return
  update seats set status = 'sold' where seat = :seat and order_id = :order_id else call refund; return
  call issue

on browse:
  select seat from map where section = :section and (status = 'sold' or expires > now)
  return :seat
`;
    const verdict = await judge('ticket-sales', text);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Races' });
    expect(JSON.stringify(verdict)).toContain('the map lacks a seat that was held');
    // The interval and the TTL use up the 2 s exactly, so the verdict assumes nothing about how long a refresh takes.
    expect((await judge('ticket-sales', text.replace('ttl 1 s', 'ttl 500 ms'))).test).not.toBe('Races');
  });

  it('cannot count the hits of a CDN', async () => {
    const text = `
db: postgres, 16 vCPUs, standby
edge: cdn, shield
events: stream, 8 partitions
table links in db, key (code)
table counts in db, key (code)
cache recent of links in edge, ttl 4 min

on create:
  insert into links (:code, :url, :owner, status = 'live') else return taken
  return ok

on open:
  select url from recent where code = :code and status = 'live' else return missing
  send to events
  return :url

on message in events, batch 10 s:
  insert into counts (:code, n = 1) on conflict do update set n = n + 1

on remove:
  update links set status = 'removed' where code = :code
  return ok

on clicks:
  select n from counts where code = :code else return 0
  return :n
`;
    const verdict = await judge('url-shortener', text);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Paths' });
    expect(JSON.stringify(verdict)).toContain('never reaches the service');
  });

  it('consumes a partition one record at a time', { tags: 'slow' }, async () => {
    const text = `
db: postgres, 2 vCPUs, standby
memory: redis, 1 replica
orders: stream, 1 partition, key (seat)
table seats in db, key (seat), index (section)
cache map of seats in memory, ttl 1 s

on hold:
  insert into seats (:seat, :section, :order_id, status = 'held', expires = now + 8 min)
    on conflict do update where status = 'held' and expires < now
    else return taken
  return ok

on pay:
  send to orders
  return ok

on message in orders:
  call charge idempotency key :order_id else return
  update seats set status = 'sold' where seat = :seat and order_id = :order_id else call refund; return
  call issue

on browse:
  select seat from map where section = :section and (status = 'sold' or expires > now)
  return :seat
`;
    const verdict = await judge('ticket-sales', text);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Capacity' });
    expect(JSON.stringify(verdict)).toContain('consumer of the busiest partition');
    expect((await judge('ticket-sales', text.replace('1 partition', '1000 partitions'))).verdict).toBe(
      'accepted',
    );
  });

  it('limits the writes to one key of a global index', async () => {
    const text = `
table jobs in dynamodb, key (job_id), index (status, run_at)

on create:
  insert into jobs (:job_id, run_at = :first_run, status = 'active') on conflict do nothing
  return ok

on cancel:
  update jobs set status = 'canceled' where job_id = :job_id
  return ok

every 5 s, for each row in jobs where status = 'active' and run_at <= now:
  send to runs
  update jobs set run_at = run_at + 1 h where job_id = :job_id and run_at = :run_at

on message in runs:
  call launch
`;
    const verdict = await judge('job-scheduler', text);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Capacity' });
    expect(JSON.stringify(verdict)).toContain('hottest key of the index');
  });

  it('limits the size of a Cassandra partition', { tags: 'slow' }, async () => {
    const text = `
clicks: stream, 60 partitions, key (impression_id)
memory: redis, 2 GB, 1 replica
table counts in memory, key (ad)
store: cassandra, 60 nodes
table raw_clicks in store, key (ad, impression_id)

on click:
  send to clicks
  return ok

on message in clicks, batch 10 s:
  insert into counts (:ad, n = 1) on conflict do update set n = n + 1

on message in clicks, batch 5 min:
  insert into raw_clicks (:advertiser, :ad, :impression_id, :minute) on conflict do update

on dashboard:
  select n from counts where ad = :ad else return 0
  return :n

on bill:
  select count(*) from raw_clicks where ad = :ad
  return :count
`;
    const verdict = await judge('ad-clicks', text);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Capacity' });
    expect(JSON.stringify(verdict)).toContain('largest partition');
  });
});
