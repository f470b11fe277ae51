/** Work takes time, so no sleep, lease or timestamp orders two events by itself. */

import { createCardCalls, isPaid, type Rule, type Scenario } from '@quorum/judge/problem';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled } from '../../support/judge/judge.ts';
import { createRule, judgeScenario, judgeVariant } from '../../support/judge/judge-scenarios.ts';

const WORK = {
  work: {
    party: 'vendor',
    description: '',
    fields: ['id'],
    deduplicates: 'never',
    medianMs: 200,
    p99Ms: 1000,
  },
} as const;

describe('a sleep', () => {
  it.each(['1 ms', '2 s', '3 s'])('of %s does not fix a cache race', async (delay) => {
    const verdict = await judgeVariant('distributed-cache', 'rejected/5-delete-twice', [
      'after 2 s',
      `after ${delay}`,
    ]);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Races' });
  });

  it('is no safer in a chain', async () => {
    const verdict = await judgeVariant(
      'distributed-cache',
      'rejected/5-delete-twice',
      ['after 2 s', 'after 1 s'],
      [
        'on check:',
        `  send to again after 1 s
on message in again:
  delete from shared where product = :product
  send to once_more after 1 s
on message in once_more:
  delete from shared where product = :product
on check:`,
      ],
    );
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Races' });
    expect(verdict.headline).toContain('pauses');
  });

  it.each([
    ['1 ms', false],
    ['5 s', true],
  ])('of %s does not bound replica lag', async (delay, needsSpike) => {
    const { specification } = (await loadJudgedProblem('chat'))!;
    const verdict = judgeSampled(
      specification,
      `db: postgres, 8 vCPUs, 32 shards, standby, 1 replica
table conversations in db, key (conversation)
table messages in db, key (conversation, seq), unique (conversation, message_id)
on send:
  transaction:
    insert into conversations (:conversation, last = 1) on conflict do update set last = last + 1 returning last
    insert into messages (:conversation, seq = :last, :message_id, :sender, :text) else return ok
on change in messages:
  send to alerts after ${delay}
on message in alerts:
  call alert
on sync:
  select message_id, text, seq from messages where conversation = :conversation and seq > :cursor order by seq limit 100 on replica
  return :message_id, :text, :seq`,
    );
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Races', mistake: 'stale-read' });
    expect(verdict.headline.toLowerCase().includes('replication')).toBe(needsSpike);
  });
});

describe('a TTL on a cache', () => {
  const id = 'url-shortener';
  const listed = 'accepted/1-cache-and-batched-clicks';
  const deleteTwice: [string, string] = [
    'on clicks:',
    `on change in links where status = 'removed':
  delete from recent where code = :code
  send to again after 1 s
on message in again:
  delete from recent where code = :code
on clicks:`,
  ];

  it('bounds staleness, because a deadline does not count the pause', { tags: 'slow' }, async () => {
    expect((await judgeVariant(id, listed, deleteTwice)).verdict).toBe('accepted');
  });

  it('cannot be replaced by a second invalidation', async () => {
    expect(await judgeVariant(id, listed, deleteTwice, ['ttl 4 min', 'ttl 1 day'])).toMatchObject({
      verdict: 'rejected',
      requirement: 'A removed link stops working within five minutes.',
    });
  });

  it('can have leases only in Redis', async () => {
    const { specification } = (await loadJudgedProblem(id))!;
    const { errors } = judgeSampled(
      specification,
      'table t in postgres, key (code)\ncache c of t in local, ttl 1 s, leases',
    );
    expect(errors).toContainEqual({ line: 2, message: 'Only a cache in Redis can have `leases`.' });
  });
});

describe('a lease', () => {
  const judgeLease = (holds: Rule['holds'], lease: string) =>
    judgeScenario(
      { clients: [['A', 'create']], rules: [createRule(holds, (history) => history.countCalls('work') > 1)] },
      `table jobs in postgres, key (id), index (state, due)
on create:
  insert into jobs (:id, state = 'open', due = now) on conflict do nothing
every 1 s, for each row in jobs where state = 'open' and due <= now:
  update jobs set due = now + ${lease} where id = :id and state = 'open' and due <= now else return
  send to tasks
on message in tasks:
  call work
  update jobs set state = 'done' where id = :id`,
      WORK,
    );

  // The send, the delivery, the call and the update can take 1.7 s together.
  it.each([
    ['500 ms', 'rejected'],
    ['1600 ms', 'rejected'],
    ['2 s', 'accepted'],
  ])('of %s is %s if no pause has to be survived', (lease, expected) => {
    const { verdict, headline } = judgeLease('normally', lease);
    expect(verdict).toBe(expected);
    expect(headline).not.toContain('pause');
  });

  it.each(['2 s', '1 h', '1 day'])('of %s can run out in a pause', (lease) => {
    expect(judgeLease('without faults', lease).headline).toContain('pauses');
  });

  it('is no safer as a lock with a long TTL', () => {
    const { verdict } = judgeScenario(
      {
        shared: ['id'],
        clients: [
          ['A', 'add'],
          ['B', 'add'],
        ],
        later: [['C', 'read']],
        rules: [createRule('without faults', (history) => history.getTotal('C', 'read') !== 2)],
      },
      `table locks in redis, key (id)
table counts in postgres, key (id)
on add:
  insert into locks (:id) ttl 2 h else return retry
  select n from counts where id = :id
  insert into counts (:id, n = :n + 1) on conflict do update
  delete from locks where id = :id
on read:
  select n from counts where id = :id
  return :n`,
    );
    expect(verdict).toBe('rejected');
  });
});

describe('a deduplication record', () => {
  const rules = [createRule('always', (history) => history.countCalls('work') > 1)];
  const judgeRecord = (ttl: string, clients: Scenario['clients']) =>
    judgeScenario(
      { clients, rules },
      `table seen in cassandra, key (id)
on submit:
  send to tasks
on message in tasks:
  insert into seen (:id) ttl ${ttl} else return
  call work`,
      WORK,
    ).verdict;

  it.each([
    ['10 min', 'rejected'],
    ['20 min', 'accepted'],
    ['1 day', 'accepted'],
  ])('that lasts %s is %s', (ttl, expected) => {
    expect(judgeRecord(ttl, [['A', 'submit']])).toBe(expected);
    expect(judgeRecord(ttl, [['A', 'submit', { operation: 'submit', as: 'again' }]])).toBe(expected);
  });
});

describe('a call that times out', () => {
  // A second delivery takes the first attempt for failed, and refunds it.
  const judgeCompensation = (compensation: string) =>
    judgeScenario(
      {
        clients: [['A', 'buy']],
        rules: [
          createRule('always', (history) => isPaid(history, 'id-A') && history.countCalls('work') === 0),
        ],
      },
      `table attempts in postgres, key (id)
on buy:
  send to orders
on message in orders:
  insert into attempts (:id) else send to undo${compensation}; return
  call charge idempotency key :id
  call work
on message in undo:
  call refund`,
      { ...WORK, ...createCardCalls('id', { party: 'bank', medianMs: 100, p99Ms: 500 }) },
    );

  it.each(['', ' after 4 min'])('can take effect after a compensation%s', (delay) => {
    const { verdict, headline, counterexample } = judgeCompensation(delay);
    expect(verdict).toBe('rejected');
    expect(headline).toContain('times out');
    expect(counterexample.map(({ text }) => text).join('\n')).toMatch(/`refund`.*no effect[\s\S]*`charge`/);
  });

  it('has landed once the stated time has passed', () => {
    expect(judgeCompensation(' after 6 min').verdict).toBe('accepted');
  });
});

describe('clock skew', () => {
  const judgeOverwrite = (table: string, write: string) =>
    judgeScenario(
      {
        clients: [['A', 'write', { operation: 'write', as: 'second write', fields: { value: 'newer' } }]],
        later: [['A', 'read']],
        rules: [createRule('normally', (history) => history.listValues('A', 'read')[0] !== 'newer')],
      },
      `table t in ${table}, key (id)\non write:\n  ${write}\non read:\n  select value from t where id = :id\n  return :value`,
    );
  const lastWriterWins = 'insert into t (:id, :value, at = now) on conflict do update where at < now';

  it('makes a later write lose if the services supply the timestamps', () => {
    expect(judgeOverwrite('dynamodb', lastWriterWins).headline).toContain('clock is');
    expect(judgeOverwrite('postgres', lastWriterWins).verdict).toBe('accepted');
  });

  it('affects the plain writes of Cassandra, and not its conditional ones', () => {
    expect(judgeOverwrite('cassandra', 'insert into t (:id, :value) on conflict do update').verdict).toBe(
      'rejected',
    );
    expect(
      judgeOverwrite('cassandra', 'insert into t (:id, :value) on conflict do update set value = :value')
        .verdict,
    ).toBe('accepted');
  });
});
