/** Some mistakes with TTLs and timers show only under steady use. Each wrong design here has right ones close to it. */

import type { Specification } from '@quorum/judge/problem';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { type Edit, judgeSampled } from '../../support/judge/judge.ts';

/** Judges a text, or a listed design, in only those scenarios whose titles match, which saves most of the time. */
async function judge(problem: string, title: RegExp | undefined, design: string, ...edits: Edit[]) {
  const { specification, designs } = (await loadJudgedProblem(problem))!;
  let text = designs.find(({ name }) => name === design)?.text ?? design;
  for (const [from, to] of edits) {
    expect(text).toContain(from);
    text = text.replace(from, to);
  }
  const scenarios = specification.scenarios.filter((scenario) => title?.test(scenario.title));
  if (title) expect(scenarios).not.toEqual([]);
  const part: Specification = { ...specification, scenarios, ...(title && { traffic: [] }) };
  const verdict = judgeSampled(part, text);
  expect(verdict.errors).toEqual([]);
  return verdict;
}

const ACCEPTED = { verdict: 'accepted' };
const rejectedBy = (test: string, headline: RegExp) => ({
  verdict: 'rejected',
  test,
  headline: expect.stringMatching(headline),
});

describe('a deadline that each read renews', () => {
  const judgeSessions = (renewal: string, ...edits: Edit[]) =>
    judge(
      'sessions',
      /logs out on A/,
      `
db: postgres, standby
memory: redis, 1 replica
table sessions in db, key (session)
table seen in memory, key (session)
on login:
  insert into sessions (:session, :user, :device, state = 'live') on conflict do nothing
  return ok
on logout:
  insert into sessions (:session, state = 'out') on conflict do update
  return ok
on check:
  update seen set ${renewal} where session = :session and state = 'live' and fresh > now and ends > now
  if found: return ok
  insert into seen (:session, state = 'loading', mark = uuid(), fresh = now + 10 s, ends = now + 30 min)
    on conflict do update returning mark
  select 1 from sessions where session = :session and state = 'live' else return invalid
  update seen set state = 'live' where session = :session and mark = :mark
  return ok`,
      ...edits,
    );

  it('keeps a session alive after its logout, and the counterexample shows two of the reads', async () => {
    const verdict = await judgeSessions('fresh = now + 10 s');
    expect(verdict).toMatchObject(rejectedBy('Races', /succeeded.*`check` is sent again at intervals of 7/));
    expect(verdict.counterexample.filter(({ text }) => text.includes('writes `fresh'))).toHaveLength(2);
  });

  it('is found even if it is short', async () => {
    expect(await judgeSessions('fresh = now + 2 s', ['now + 10 s', 'now + 2 s'])).toMatchObject(
      rejectedBy('Races', /intervals of 1 second/),
    );
  });

  it('is fine if an absolute limit ends it in time', async () => {
    expect(await judgeSessions('fresh = now + 10 s', ['30 min', '50 s'])).toMatchObject(ACCEPTED);
  });

  it.each([
    ['on conflict do update', rejectedBy('Races', /its current quota/)],
    ['on conflict do nothing', ACCEPTED],
  ])(
    'decides whether a copy of a quota that is written back with `%s` stays stale',
    async (clause, expected) => {
      const verdict = await judge(
        'rate-limiter',
        /every 1.5 seconds/,
        '1-fixed-window',
        ['cache known of quotas in local, ttl 50 s, consistent', 'table known in memory, key (api_key)'],
        [
          'select quota from known where api_key = :api_key',
          `select quota as stored from quotas where api_key = :api_key
  insert into known (:api_key, quota = :stored) ttl 10 s on conflict do nothing
  select quota from known where api_key = :api_key else return retry
  insert into known (:api_key, :quota) ttl 10 s ${clause}`,
        ],
      );
      expect(verdict).toMatchObject(expected);
    },
  );
});

describe('a TTL that runs from the first write of a row in use', () => {
  const judgeTotals = (...edits: Edit[]) =>
    judge('ad-clicks', /last day/, '1-deduplicate-and-count', ...edits);
  const expireTotals: Edit = ['n = 1)', 'n = 1) ttl 32 days'];

  it('loses the last clicks of the month', async () => {
    expect(await judgeTotals(expireTotals)).toMatchObject(rejectedBy('Races', /`bill` .*returned 0/));
  });

  it('is fine for a counter of one minute', async () => {
    const readSum: Edit = ['select n from totals', 'select sum(n) as n from totals'];
    const verdict = await judgeTotals(
      expireTotals,
      ['totals in db, key (ad)', 'totals in db, key (ad, minute)'],
      ['(:ad, n', '(:ad, :minute, n'],
      readSum,
      readSum,
    );
    expect(verdict).toMatchObject(ACCEPTED);
  });

  it.each([
    ['ttl 400 days', '', rejectedBy('Races', /without message-002/)],
    ['ttl 3650 days', 'ttl 366 days', rejectedBy('Races', /without message-013/)],
    ['', 'ttl 366 days', ACCEPTED],
  ])(
    'decides a chat whose counter has `%s` and whose messages have `%s`',
    async (counter, messages, expected) => {
      const design = `
db: postgres, standby
table heads in db, key (conversation)
table messages in db, key (conversation, seq), unique (conversation, message_id)
on send:
  transaction:
    insert into heads (:conversation, seq = 1) ${counter} on conflict do update set seq = seq + 1 returning seq
    insert into messages (:conversation, :seq, :message_id, :text) ${messages} else return ok
  return ok
on change in messages:
  call alert
on sync:
  select message_id, text, seq from messages where conversation = :conversation and seq > :cursor order by seq limit 100
  return :message_id, :text, :seq`;
      expect(await judge('chat', /every 300 days/, design)).toMatchObject(expected);
    },
  );

  it('ends a job that should run forever', async () => {
    const edit: Edit = [' on conflict do nothing', ' ttl 400 days$&'];
    expect(await judge('job-scheduler', /years/, '1-enqueue-then-advance', edit)).toMatchObject(
      rejectedBy('Races', /has not started/),
    );
  });

  it.each([
    [' set position = :position', rejectedBy('Races', /not offered/)],
    ['', ACCEPTED],
  ])('decides whether a driver whose report does `update%s` can be found', async (clause, expected) => {
    const edit: Edit = ['30 s on conflict do update', `$&${clause}`];
    expect(await judge('ride-hailing', /keeps reporting/, '1-reserve-in-the-database', edit)).toMatchObject(
      expected,
    );
  });
});

describe('a timer that takes a limited number of rows', () => {
  const judgeSweeper = (...sweepers: string[]) =>
    judge('promo-codes', undefined, '2-one-row-per-use', [
      `every 1 s, for each row in tickets where status = 'held' and expires < now:
  update tickets set status = 'free', order_id = null, customer = null
    where code = :code and n = :n and status = 'held' and expires < now`,
      sweepers.join('\n'),
    ]);
  const EXPIRED = "where status = 'held' and expires < now";
  const FREE = "update tickets set status = 'free', order_id = null, customer = null";
  const sweep = (limit: number) => `every 2 s:\n  ${FREE} ${EXPIRED} limit ${limit} skip locked`;

  it.each([
    ['an update', sweep(100)],
    [
      'a select',
      `every 2 s:\n  select code, n from tickets ${EXPIRED} limit 1 else return\n  ${FREE} ${EXPIRED} and code = :code and n = :n`,
    ],
  ])('falls behind if %s takes fewer than are abandoned', async (_, sweeper) => {
    expect(await judgeSweeper(sweeper)).toMatchObject(rejectedBy('Capacity', /`every 2 s` falls further/));
  });

  it.each([
    ['its limit is high enough', [sweep(1000)]],
    ['two timers share the work', [sweep(300), sweep(300)]],
    [
      'the limit only checks for work',
      [`every 2 s:\n  select 1 from tickets ${EXPIRED} limit 1 else return\n  ${FREE} ${EXPIRED}`],
    ],
  ])('keeps up if %s', async (_, sweepers) => {
    expect(await judgeSweeper(...sweepers)).toMatchObject(ACCEPTED);
  });
});

describe('a timer that copies the first rows of a table', () => {
  it('has no backlog, although the rows expire and it then finds none', async () => {
    const verdict = await judge(
      'ad-clicks',
      undefined,
      '1-deduplicate-and-count',
      ['table totals', 'table samples in db, key (name)\n$&'],
      [
        'on dashboard:',
        `every 10 s:
  select ad, impression_id from seen limit 1 else return
  insert into samples (name = 'first', :ad, :impression_id) on conflict do update
$&`,
      ],
      ['ttl 3 days', 'ttl 49 h'],
    );
    expect(verdict.passedTests).toContain('Capacity');
  });
});

describe('the cost of a lookup', () => {
  it('comes from the index on the customer, and not from that on the status', async () => {
    const verdict = await judge(
      'promo-codes',
      undefined,
      '2-one-row-per-use',
      ['unique (code, customer), ', ''],
      ['index (code, status),', '$& index (code, customer),'],
      [
        "'committed' where order_id = :order_id",
        "'committed' where code = :code and customer = :customer and status in ('held', 'committed')",
      ],
    );
    expect(verdict).toMatchObject(ACCEPTED);
  });
});

const ONE_JOB = /^A sends `create`\.$/;

/** Searches a few of the scheduler's scenarios, for a design that is only as complete as those need. */
async function searchJobs(title: RegExp, design: string, maxSeconds = Infinity) {
  const { specification } = (await loadJudgedProblem('job-scheduler'))!;
  const scenarios = specification.scenarios.filter(
    (one) => title.test(one.title) && one.withinSeconds! <= maxSeconds,
  );
  expect(scenarios).not.toEqual([]);
  // Without a model, there are no second uses or random workloads.
  return judgeSampled({ ...specification, model: undefined, scenarios, traffic: [] }, design).verdict;
}

describe('a timer that looks ahead', { tags: 'slow' }, () => {
  const createDesign = (window: string) => `
db: postgres, standby
due: queue, key (job_id)
table jobs in db, key (job_id), index (run_at)
on create:
  insert into jobs (:job_id, run_at = :first_run) on conflict do nothing
every 1 min, for each row in jobs where ${window}:
  send to due after :run_at - now + 1 s
every 10 min, for each row in jobs where run_at < now - 2 min:
  send to due
on message in due:
  select 1 from jobs where job_id = :job_id and run_at = :run_at else return
  call launch
  update jobs set run_at = :run_at + 1 h where job_id = :job_id and run_at = :run_at
on cancel:
  delete from jobs where job_id = :job_id`;

  it.each(['run_at >= now and run_at < now + 5 min', 'abs(run_at - now - 5 min) / 1 min < 2'])(
    'fires while `%s`',
    async (window) => {
      expect(await searchJobs(ONE_JOB, createDesign(window))).toBe('accepted');
    },
  );

  it('can miss a window that is shorter than its period', async () => {
    const { counterexample } = await judge(
      'job-scheduler',
      ONE_JOB,
      createDesign('run_at >= now and run_at < now + 20 s'),
    );
    expect(counterexample.at(-1)?.text).toContain('by then the row no longer matches');
  });
});

it('fires a timer whose cutoff has a name', { tags: 'slow' }, async () => {
  const design = `
table jobs in postgres, key (job_id), index (run_at)
on create:
  insert into jobs (:job_id, run_at = :first_run) on conflict do nothing
every 1 s:
  select now as cutoff
  select job_id, run_at from jobs where run_at < :cutoff limit 1 else return
  call launch
  delete from jobs where job_id = :job_id
on cancel:
  delete from jobs where job_id = :job_id`;
  expect(await searchJobs(/^B's job is due/, design, 660)).toBe('accepted');
});

it('accepts a timer that only clears a cache', async () => {
  const timer = `every 1 h, for each row in links where status = 'removed':
  delete from recent where code = :code`;
  const edit: Edit = ['on remove:', `${timer}\n\n$&`];
  expect(
    await judge('url-shortener', /removes a link while/, '1-cache-and-batched-clicks', edit),
  ).toMatchObject(ACCEPTED);
});
