/** Designs that break a promise of the brief in a way that is easy to miss, each beside similar ones that keep it. */
import { judgeDesign } from '@quorum/judge';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeEdited, judgeSampled } from '../../support/judge/judge.ts';

const judge = async (id: string, text: string) =>
  judgeSampled((await loadJudgedProblem(id))!.specification, text);

describe('canceling an order', () => {
  const design = `table o in dynamodb, key (order_id)
on place:
  insert into o (:order_id, :sku) on conflict do nothing
on change in o:
  call reserve else return
  call charge idempotency key :order_id else call release; return
  call ship
on cancel:
  return too_late`;

  it.each([
    ['in the background', design],
    ['before the reply', design.replace('do nothing', '$&\n  call reserve')],
  ])('is not always too late, if the stock is reserved %s', async (_, text) => {
    expect((await judge('checkout', text)).requirement).toBe(
      'An order that has not gone to shipping can be canceled.',
    );
  });

  it('may be too late while the order waits in a queue for shipping', { tags: 'slow' }, async () => {
    const { verdict } = await judgeEdited('checkout', '1-saga', [
      '  call ship',
      '  send to parcels after 20 s\n\non message in parcels:\n  call ship',
    ]);
    expect(verdict).toBe('accepted');
  });
});

describe('paying for a seat', () => {
  const design = `ddb: dynamodb
memory: elasticache, 4 GB, 1 replica
api: service
table seats in ddb, key (seat), index (section), starts with (:seat, :section, status = 'free', expires_at = 0)
cache seat_map of seats in memory, ttl 1 s

on hold:
  update seats set status = 'held', order_id = :order_id, expires_at = now + 8 min where seat = :seat and (status = 'free' or (status = 'held' and expires_at < now) or (status = 'held' and order_id = :order_id)) else return taken
  return ok

on pay:
  update seats set status = 'paying' where seat = :seat and (status = 'paying' or (status = 'held' and expires_at > now)) else return expired
  return ok

on change in seats:
  if :status != 'paying': return
  call charge idempotency key :order_id
  if refused:
    update seats set status = 'free' where seat = :seat and order_id = :order_id
    return
  update seats set status = 'sold' where seat = :seat and order_id = :order_id
  call issue

on browse:
  select seat from seat_map where section = :section and (status in ('paying', 'sold') or (status = 'held' and expires_at > now))
  return :seat`;

  it('must not charge the fan who holds it now', { tags: 'slow' }, async () => {
    const { specification } = (await loadJudgedProblem('ticket-sales'))!;
    expect(judgeDesign(specification, design).requirement).toBe('A fan is charged only if they send `pay`.');
  });

  it('may charge the stored order if that is the one that pays', { tags: 'slow' }, async () => {
    const fixed = design.replace("'paying' where seat = :seat", '$& and order_id = :order_id');
    expect((await judge('ticket-sales', fixed)).verdict).toBe('accepted');
  });
});

describe("taking a host's turn before a queue", { tags: 'slow' }, () => {
  const design = `db: postgres, 32 vCPUs, standby
table urls in db, key (url)
table pages in s3, key (url)
memory: redis, 1 GB, 1 replica
table busy_hosts in memory, key (host)

on discover:
  insert into urls (:url, :host) on conflict do nothing
  return ok

on change in urls:
  insert into busy_hosts (:host) ttl 1 s else return retry
  send to fetches

on message in fetches:
  call fetch
  insert into pages (:url, :page) on conflict do update
  call parse

on read:
  select page from pages where url = :url else return missing
  return :page`;

  it.each([
    ['at once', design],
    ['after a read', design.replace('  call fetch', '  select 1 from urls where url = :url else return\n$&')],
  ])('lets a late message crowd the next, if the consumer fetches %s', async (_, text) => {
    expect((await judge('web-crawler', text)).requirement).toMatch(/at least a second apart/);
  });

  it('works if the turn leaves room for the delivery', async () => {
    expect((await judge('web-crawler', design.replace('ttl 1 s', 'ttl 2 s'))).verdict).toBe('accepted');
  });
});

describe('polling an index that lags', { tags: 'slow' }, () => {
  const design = `db: opensearch, 12 nodes
table jobs in db, key (job_id), index (status, run_at)

on create:
  insert into jobs (:job_id, run_at = :first_run, status = 'active') on conflict do nothing
  return ok

on cancel:
  update jobs set status = 'canceled' where job_id = :job_id
  return ok

every 1 s, for each row in jobs where status = 'active' and run_at <= now:
  send to runs
  update jobs set run_at = run_at + 1 h where job_id = :job_id and run_at = :run_at

on message in runs:
  call launch`;

  it.each([
    ['opensearch, 12 nodes', 'search-lag'],
    ['dynamodb', 'index-lag'],
  ])('finds a run again in %s', async (store, causeKind) => {
    expect(await judge('job-scheduler', design.replace('opensearch, 12 nodes', store))).toMatchObject({
      requirement: 'A run starts only once.',
      causeKind,
    });
  });

  it.each([
    ['the index catches up between polls', design.replace('every 1 s', 'every 5 s')],
    [
      'a conditional write checks the row',
      design.replace(
        '  send to runs',
        "  update jobs set status = 'active' where job_id = :job_id and status = 'active' and run_at = :run_at else return\n$&",
      ),
    ],
  ])('works if %s', async (_, text) => {
    expect((await judge('job-scheduler', text)).passedTests).toContain('Races');
  });
});
