import { judgeDesign } from '@quorum/judge';
import { formatVerdict } from '@quorum/judge/report';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeEdited, judgeSampled } from '../../support/judge/judge.ts';

async function judgeText(problem: string, text: string) {
  return judgeSampled((await loadJudgedProblem(problem))!.specification, text);
}

async function judgeListed(problem: string, name: string) {
  const { specification, designs } = (await loadJudgedProblem(problem))!;
  return judgeDesign(specification, designs.find((design) => design.name.includes(name))!.text);
}

const WRITE_THEN_EVICT = `db: postgres, 16 vCPUs, standby
memory: redis, 13 GB, 2 shards, 1 replica
events: stream, 8 partitions
table links in db, key (code)
table counts in db, key (code)
cache recent of links in memory, ttl 1 h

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
  delete from recent where code = :code
  return ok

on clicks:
  select n from counts where code = :code else return 0
  return :n
`;

const LOCK_ON_MISSING_ROW = `db: postgres, 2 vCPUs, standby
memory: redis, 1 replica
table bookings in db, key (order_id), index (seat), index (section)
cache map of bookings in memory, ttl 1 s

on hold:
  transaction:
    select 1 from bookings where seat = :seat and (status = 'sold' or expires > now) for update
    if found: return taken
    insert into bookings (:order_id, :seat, :section, status = 'held', expires = now + 8 min) on conflict do nothing
  return ok

on pay:
  send to orders
  return ok

on message in orders:
  call charge idempotency key :order_id else return
  update bookings set status = 'sold' where order_id = :order_id and (status = 'sold' or expires > now) else call refund; return
  call issue

on browse:
  select seat from map where section = :section and (status = 'sold' or expires > now)
  return :seat
`;

describe('the step at which things went wrong', () => {
  it.each([
    ['tutorial-2-conditions', 'check-then-write', 'insert into usernames', 'relies on the read'],
    ['inventory', 'read-then-write', 'update stock', 'relies on the read'],
    ['rag-assistant', 'trust-the-index', 'from chunks', 'read is stale'],
    ['amazon-locker', 'free-the-door-on-every-report', 'free = free + 1', 'both take effect'],
    ['chat', 'no-deduplication', 'insert into messages', 'both take effect'],
    ['payments', 'save-then-send', 'the key is taken', 'the second stops here'],
    ['food-delivery', 'refuse-the-retry', 'no row matches', 'An equal request got past'],
    ['digital-wallet', 'two-commits', 'crashes', 'the rest of this run never does'],
    ['leaderboard', 'only-redis', 'fails over', 'is lost'],
    ['error-alerts', 'each-host-alone', 'takes the branch', 'never reaches `call page'],
    ['product-search', 'last-write-wins', 'insert into products', 'replaces what step'],
    ['product-search', 'no-tombstone', 'insert into products', 'too early to delete'],
  ])('is found in %s, %s', async (problem, name, text, cause) => {
    const { counterexample } = await judgeListed(problem, name);
    expect(counterexample.filter((step) => step.cause)).toMatchObject([
      { text: expect.stringContaining(text), cause: expect.stringContaining(cause) },
    ]);
  });

  it('is the write that relies on a locking read of no rows, which is printed in full', async () => {
    const verdict = await judgeText('ticket-sales', LOCK_ON_MISSING_ROW);
    expect(formatVerdict(verdict)).toContain(
      "(status = 'sold' or expires > now) for update` and gets no row.",
    );
    expect(verdict.counterexample[7]).toMatchObject({
      text: expect.stringContaining('(for B) runs `insert into bookings'),
      cause: 'It relies on the read in step 5, which step 7 has made stale.',
    });
  });
});

it('explains a hit in a local cache that the steps fill only on another instance', async () => {
  const verdict = await judgeEdited('rate-limiter', '1-fixed-window', [
    'counts in memory',
    'counts in local',
  ]);
  const text = formatVerdict(verdict);
  expect(text).toContain('(instance 1, for A) stores what it read in `known`');
  expect(text).toMatch(
    /instance 2.* from the cache, which another reader could have filled on this instance/,
  );
});

describe('folding', () => {
  it('leaves a stale refill without the counting of clicks', async () => {
    const verdict = await judgeText('url-shortener', WRITE_THEN_EVICT);
    expect(formatVerdict(verdict)).not.toMatch(/events|counts|clicks/);
    expect(formatVerdict(verdict)).toContain('Not shown: 5 steps');
    expect(verdict.counterexample.find(({ cause }) => cause)).toMatchObject({
      text: '`api` (for A) stores what it read in `recent`.',
      cause: 'It caches the result of the read in step 5, which step 7 has made stale.',
    });
    expect(verdict.counterexample.at(-3)?.text).toContain('gets `url = url-B` from the cache');
  });

  it('credits background work to the client whose request caused it', async () => {
    const { foldedSteps } = await judgeText('url-shortener', WRITE_THEN_EVICT);
    expect(foldedSteps).toContainEqual(
      expect.objectContaining({ text: '`worker` (for A) receives a message from `events`.' }),
    );
  });

  it('keeps a request whose reply the rule ignores, if the next one depends on it', async () => {
    const { counterexample } = await judgeListed('promo-codes', 'count-when-paid');
    expect(counterexample.find(({ event }) => event)?.text).toContain('sends `redeem`');
  });
});
