/** State and timers in an instance's memory, routing by key, and a lease on a value that a flow has read. */
import {
  createBrief,
  formatFlowDesign,
  listCompletions,
  parseFlowDesign,
  readFlowDesign,
} from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { createReadback, formatReadback } from '@quorum/judge/readback';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled, searchRaces } from '../../support/judge/judge.ts';

const load = async (id: string) => (await loadJudgedProblem(id))!.specification;
const [deposits, limiter, scheduler, clicks, chat] = [
  await load('tutorial-3-transactions'),
  await load('rate-limiter'),
  await load('job-scheduler'),
  await load('ad-clicks'),
  await load('chat'),
];

function tell(specification: Specification, text: string): string {
  const { verdict, test, headline, errors, counterexample } = judgeSampled(specification, text);
  const steps = counterexample.flatMap(({ text, cause }) => [text, cause ?? []].flat());
  return [`${verdict} ${test ?? ''}`, headline, ...errors.map(({ message }) => message), ...steps].join('\n');
}

const LEASED = `table deposits in postgres, key (deposit_id)
table accounts in postgres, key (account), starts with (:account, balance = 0)

on deposit:
  select account as holder from accounts where account = :account
  lease :holder
  select balance from accounts where account = :holder
  transaction:
    select 1 from leases where name = :holder and token = :token for update else return retry
    insert into deposits (:deposit_id) else return ok
    update accounts set balance = :balance + :amount where account = :holder

on balance:
  select balance from accounts where account = :account
  return :balance
`;

/** The owner of an account has its balance in memory, and checks it with each write. */
const ACTOR = `table deposits in postgres, key (deposit_id)
table accounts in postgres, key (account), starts with (:account, balance = 0)
table known in local, key (account)

on deposit, routed by :account one at a time:
  select balance from known where account = :account else run reload
  transaction:
    insert into deposits (:deposit_id) else return ok
    update accounts set balance = :balance + :amount where account = :account and balance = :balance else rollback; run reload
  update known set balance = :balance + :amount where account = :account

on balance:
  select balance from accounts where account = :account
  return :balance

steps reload:
  select balance from accounts where account = :account
  insert into known (:account, :balance) on conflict do update
  return retry
`;
const TRUSTING_ACTOR = ACTOR.replace(' and balance = :balance else rollback; run reload', '');

const LIMITER = `table quotas in dynamodb, key (api_key), starts with (:api_key, :quota)
table counts in local, key (api_key, second)
cache known of quotas in local, ttl 50 s

on request, routed by :api_key:
  select quota from known where api_key = :api_key
  insert into counts (:api_key, :second, n = 1) ttl 2 s on conflict do update set n = n + 1 where n < :quota else return throttled

on set_quota:
  update quotas set quota = :quota where api_key = :api_key
`;

/** Each run gets a timer in memory shortly before it is due, and stays in the database until it has started. */
const TIMERS = `db: postgres, 32 vCPUs, standby
timers: local
table jobs in db, key (job_id), index (status, due)

on create:
  insert into jobs (:job_id, run_at = :first_run, due = :first_run, status = 'active') on conflict do nothing

on cancel:
  update jobs set status = 'canceled' where job_id = :job_id

every 1 s, for each row in jobs where status = 'active' and due <= now + 5 s, routed by :job_id:
  update jobs set due = now + 5 min where job_id = :job_id and due = :due else return ok
  send to timers after :run_at - now

on message in timers:
  select 1 from jobs where job_id = :job_id and status = 'active' else return ok
  call launch
  update jobs set run_at = :run_at + 1 h, due = :run_at + 1 h where job_id = :job_id and run_at = :run_at
`;
const ONLY_TIMERS = TIMERS.replace('due = now + 5 min', 'due = null');

/** The counts for the dashboard are added up in memory, and the bill comes from the raw clicks. */
const COUNTER = `clicks: stream, 60 partitions, key (impression_id)
db: postgres, 32 vCPUs, 2 shards, standby
table pending in local, key (ad)
table totals in db, key (ad)
table raw_clicks in s3, key (advertiser, ad, impression_id)

on click:
  send to clicks
  insert into pending (:ad, n = 1) on conflict do update set n = n + 1

every 10 s, for each row in pending where n > 0, in api:
  update pending set n = n - :n where ad = :ad
  insert into totals (:ad, :n) on conflict do update set n = n + :n

on message in clicks, batch 5 min:
  insert into raw_clicks (:advertiser, :ad, :impression_id, :minute) on conflict do update

on dashboard:
  select n from totals where ad = :ad else return 0
  return :n

on bill:
  select count(*) from raw_clicks where advertiser = :advertiser and ad = :ad
  return :count
`;

/** A conversation's owner numbers its messages. The first request for a conversation is told to retry while that loads. */
const SEQUENCER = `db: postgres, 32 vCPUs, 32 shards, standby
table messages in db, key (conversation, seq), unique (conversation, message_id)
table latest in local, key (conversation)

on send, routed by :conversation one at a time:
  select 1 from messages where conversation = :conversation and message_id = :message_id
  if found: return ok
  select seq from latest where conversation = :conversation else run reload
  insert into messages (:conversation, seq = :seq + 1, :message_id, :sender, :text) else run reload
  insert into latest (:conversation, seq = :seq + 1) ttl 1 h on conflict do update

steps reload:
  select seq from messages where conversation = :conversation order by seq desc limit 1
  insert into latest (:conversation, seq = coalesce(:seq, 0)) ttl 1 h on conflict do update
  return retry

on change in messages:
  call alert

on sync:
  select message_id, text, seq from messages where conversation = :conversation and seq > :cursor order by seq limit 100
  return :message_id, :text, :seq
`;

describe('the judge', () => {
  it.each([
    ['a fenced lease on a value that was read', deposits, LEASED],
    ['an owner that checks its memory with each write', deposits, ACTOR],
    ['an only instance that trusts its memory', deposits, `api: service, 1 instance\n${TRUSTING_ACTOR}`],
    ['an owner that numbers messages', chat, SEQUENCER],
    ['counters on the owner of each key', limiter, LIMITER],
    ['timers that are set again if they are lost', scheduler, TIMERS],
    ['counts that each instance flushes', clicks, COUNTER],
  ])('accepts %s', { tags: 'slow' }, (_, specification, text) => {
    expect(tell(specification, text)).toMatch(/^accepted/);
  });

  it.each([
    [
      'a lease without a fence',
      deposits,
      LEASED.replace(/ +select 1 from leases.*\n/, ''),
      /acquires the lease on `:holder`.*loses its lease/s,
    ],
    ['a read before the lease', deposits, LEASED.replace(/( +lease.*\n)(.*\n)/, '$2$1'), /has made stale/],
    [
      'an owner that trusts its memory',
      deposits,
      TRUSTING_ACTOR,
      /A rebalance makes instance . of `api` the owner of `account-1`/,
    ],
    [
      'runs that overlap on their owner',
      deposits,
      `api: service, 1 instance\n${TRUSTING_ACTOR.replace(' one at a time', '')}`,
      /^rejected Races/,
    ],
    [
      'counters on any instance',
      limiter,
      LIMITER.replace(', routed by :api_key', ''),
      /This instance has its own memory/,
    ],
    ['timers that nothing sets again', scheduler, ONLY_TIMERS, /crashes and loses what it had in memory/],
    [
      'a flush that drops what came meanwhile',
      clicks,
      COUNTER.replace('n = n - :n', 'n = 0'),
      /^rejected Races/,
    ],
    [
      'more rows than an instance can hold',
      clicks,
      COUNTER.replace('table totals', 'table seen in local, key (impression_id)\ntable totals').replace(
        'on click:',
        'on click:\n  insert into seen (:impression_id) on conflict do nothing',
      ),
      /^rejected Capacity.*memory of each instance of `api`/s,
    ],
    [
      'a fence around memory',
      deposits,
      LEASED.replaceAll('postgres', 'local'),
      /^rejected Paths.*leases are kept elsewhere/s,
    ],
  ])('rejects %s', (_, specification, text, story) => {
    expect(tell(specification, text)).toMatch(story);
  });

  it.each([ACTOR, TRUSTING_ACTOR])('gives the same verdict without its reductions', (text) => {
    expect(searchRaces(deposits, text, false)?.outcome).toBe(searchRaces(deposits, text)?.outcome);
  });
});

describe('the notation', () => {
  it.each([
    [deposits, LEASED.replace('on deposit:', 'on deposit, with lease on :account:'), 'only one lease'],
    [
      deposits,
      LEASED.replace('  lease :holder\n', '').replace('transaction:', 'transaction:\n    lease :holder'),
      'cannot be taken in a transaction',
    ],
    [deposits, LEASED.replace('lease :holder', 'lease :balance'), "doesn't know `:balance` here"],
    [deposits, ACTOR.replace('by :account', 'by :balance'), 'where it is routed'],
    [deposits, `cache copy of known in redis, ttl 1 s\n${ACTOR}`, 'already in memory'],
    [clicks, COUNTER.replace(', in api', ''), 'End its trigger with `, in api:`'],
  ])('explains mistake %#', (specification, text, message) => {
    expect(tell(specification, text)).toContain(message);
  });

  it.each([LEASED, ACTOR, TIMERS])('prints a design back', (text) => {
    const printed = formatFlowDesign(parseFlowDesign(text).design);
    expect(printed).toBe(text);
  });

  it('completes a local queue', () => {
    const offset = TIMERS.indexOf('timers after');
    expect(listCompletions(createBrief(scheduler), TIMERS, offset).options).toContainEqual({
      label: 'timers',
      kind: 'queue',
    });
  });

  it.each([
    [deposits, LEASED, 'Then it waits for the lease (an expiring lock) on the `holder` from step 1'],
    [deposits, ACTOR, 'on the instance that owns its `account`, which has one run at a time for that value'],
    [
      scheduler,
      TIMERS,
      'is due (once, unless a crash has lost it, and in any order), on the instance that sent it',
    ],
    [clicks, COUNTER, 'Every 10 seconds, on every instance'],
  ])('reads back design %#', (specification, text, sentence) => {
    const brief = createBrief(specification);
    expect(formatReadback(createReadback(brief, readFlowDesign(brief, text).design))).toContain(sentence);
  });
});

describe('a table that is loaded from another', () => {
  const writeDeposits = (option: string) => `api: service, 1 instance
table deposits in postgres, key (deposit_id)
table accounts in postgres, key (account), starts with (:account, balance = 0)
table known in local, key (account), ${option}

on deposit, routed by :account one at a time:
  select balance from known where account = :account
  transaction:
    insert into deposits (:deposit_id) else return ok
    update accounts set balance = :balance + :amount where account = :account
  update known set balance = :balance + :amount where account = :account

on balance:
  select balance from accounts where account = :account
  return :balance
`;

  it('has the current rows after a crash, where `starts with` has the first ones', () => {
    expect(tell(deposits, writeDeposits('loaded from accounts'))).toMatch(/^accepted/);
    expect(tell(deposits, writeDeposits('starts with (:account, balance = 0)'))).toMatch(/^rejected Races/);
  });

  it.each([
    ['loaded from known', 'is not one'],
    ['loaded from deposits', 'needs the same key'],
  ])('explains the mistake in `%s`', (option, message) => {
    expect(tell(deposits, writeDeposits(option))).toContain(message);
  });

  it('prints back', () => {
    const { design } = parseFlowDesign(writeDeposits('loaded from accounts'));
    expect(formatFlowDesign(design)).toContain('key (account), loaded from accounts');
  });
});
