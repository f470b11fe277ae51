/** Each store behavior and each fault must expose the design that ignores it, and spare the design that allows for it. */

import { judgeDesign } from '@quorum/judge';
import { listMutants } from '@quorum/judge/mutants';
import { createBrief } from '@quorum/judge/notation';
import { createRandomStream } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { createRandomDesign, searchRaces } from '../../support/judge/judge.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

const { specification: tutorial } = (await loadJudgedProblem('tutorial-3-transactions'))!;
/** Only the scenarios about counting once are kept, so that a design may add a deposit in the background. */
const deposits = { ...tutorial, scenarios: tutorial.scenarios.slice(0, 2), traffic: [] };

const READ_BALANCE =
  'on balance:\n  select balance from accounts where account = :account\n  return :balance';
const REMEMBER = 'insert into deposits (:deposit_id) else return ok';
const READ = 'select balance from accounts where account = :account';
const WRITE = 'update accounts set balance = :balance + :amount where account = :account';
const ADD = 'update accounts set balance = balance + :amount where account = :account';
const FENCE = 'select 1 from leases where name = :account and token = :token for update else return retry';

const judgeDeposits = (store: string, flows: string) =>
  judgeDesign(
    deposits,
    `table deposits in ${store}, key (deposit_id)\ntable accounts in ${store}, key (account), starts with (:account, balance = 0)\n${flows}\n${READ_BALANCE}`,
  );
const transaction = (...statements: string[]) =>
  `  transaction:\n${statements.map((one) => `    ${one}`).join('\n')}`;
const viaStream = (...lines: string[]) =>
  [
    'events: stream, key (account)',
    'on deposit:',
    '  send to events',
    'on message in events:',
    ...lines,
  ].join('\n');

describe('deposits', () => {
  it('the headline names a fault only if the violation needs one', () => {
    const getHeadline = (...steps: string[]) =>
      judgeDeposits('postgres', ['on deposit:', ...steps].join('\n  ')).headline;
    expect(getHeadline(REMEMBER, ADD)).toContain('`api` crashes, and `deposit` is sent again.');
    expect(getHeadline(READ, WRITE)).not.toMatch(/crashes|pauses|sent twice/);
  });

  it.each([
    ['a locking read', 'postgres', `on deposit:\n${transaction(REMEMBER, `${READ} for update`, WRITE)}`],
    ['an atomic transaction', 'dynamodb', `on deposit:\n${transaction(REMEMBER, ADD)}`],
    [
      'compare-and-set with a retry',
      'postgres',
      `on deposit:\n  ${READ}\n${transaction(REMEMBER, `${WRITE} and balance = :balance else return retry`)}`,
    ],
    [
      'a fenced lease',
      'postgres',
      `on deposit, with lease on :account:\n  ${READ}\n${transaction(FENCE, REMEMBER, WRITE)}`,
    ],
    ['a stream and a transaction', 'postgres', viaStream(transaction(REMEMBER, ADD))],
    [
      'a change stream with an offset',
      'postgres',
      `table added in postgres, key (deposit_id)\non deposit:\n  insert into deposits (:deposit_id, :account, :amount) on conflict do nothing\non change in deposits:\n${transaction('insert into added (:deposit_id, :offset) else return', ADD)}`,
    ],
  ])('%s is accepted', (_, store, flows) => {
    expect(judgeDeposits(store, flows)).toMatchObject({ verdict: 'accepted' });
  });

  it.each([
    [
      'a lost update at read committed',
      'postgres',
      `on deposit:\n${transaction(REMEMBER, READ, WRITE)}`,
      'commits',
    ],
    ['a retry', 'postgres', `on deposit:\n  ${ADD}`, /retries|crashes/],
    ['a crash between two writes', 'postgres', `on deposit:\n  ${REMEMBER}\n  ${ADD}`, 'crashes'],
    [
      'a reply before the write',
      'postgres',
      `on deposit:\n  return ok\n${transaction(REMEMBER, ADD)}`,
      'crashes',
    ],
    ['a failover', 'redis', `on deposit:\n${transaction(REMEMBER, ADD)}`, 'fails over'],
    [
      'a lost lease',
      'postgres',
      `on deposit, with lease on :account:\n  ${READ}\n${transaction(REMEMBER, WRITE)}`,
      'loses its lease',
    ],
    [
      'a stalled consumer',
      'postgres',
      viaStream(
        '  select 1 from deposits where deposit_id = :deposit_id',
        '  if found: return',
        transaction('insert into deposits (:deposit_id) on conflict do nothing', ADD),
      ),
      'stalls',
    ],
    [
      'a lagging replica',
      'db',
      `db: postgres, 1 replica\non deposit, with lease on :account:\n  ${READ} on replica\n${transaction(FENCE, REMEMBER, WRITE)}`,
      'lags behind',
    ],
  ])('%s is found', (_, store, flows, step) => {
    const { verdict, test, counterexample } = judgeDeposits(store, flows);
    expect({ verdict, test }).toEqual({ verdict: 'rejected', test: 'Races' });
    expect(counterexample.map(({ text }) => text).join('\n')).toMatch(step);
  });

  it('a counterexample is as short as possible, and has no fault that it does not need', () => {
    expect(
      judgeDeposits('postgres', `on deposit:\n  ${READ}\n  ${WRITE}`).counterexample.map(({ text }) => text),
    ).toMatchInlineSnapshot(`
      [
        "A sends \`deposit\` to \`api\` with \`deposit_id = deposit-A, account = account-1, amount = 10\`.",
        "\`api\` (for A) runs \`select balance from accounts where account = :account\` and gets \`balance = 0\`.",
        "B sends \`deposit\` to \`api\` with \`deposit_id = deposit-B, account = account-1, amount = 10\`.",
        "\`api\` (for B) runs \`select balance from accounts where account = :account\` and gets \`balance = 0\`.",
        "\`api\` (for A) runs \`update accounts set balance = :balance + :amount where account = :account\` and writes \`balance = 10\`.",
        "A gets the reply \`ok\` to \`deposit\`.",
        "\`api\` (for B) runs \`update accounts set balance = :balance + :amount where account = :account\` and writes \`balance = 10\`.",
        "B gets the reply \`ok\` to \`deposit\`.",
        "Later, C sends \`balance\` to \`api\` with \`account = account-1\`.",
        "C gets the reply \`10\` to \`balance\`.",
      ]
    `);
  });

  it.each([
    [
      'flows that trigger each other',
      'on deposit:\n  send to a\non message in a:\n  send to b\non message in b:\n  send to a',
      '`on message in b`',
    ],
    [
      'a change that causes another',
      `on deposit:\n  ${ADD}\non change in accounts:\n  update accounts set balance = balance + 1 where account = :account`,
      '`on change in accounts`',
    ],
    [
      'a message that is always retried',
      `on deposit:\n${transaction(REMEMBER, ADD)}\n  send to a\non message in a:\n  return retry`,
      '`on message in a`',
    ],
  ])('%s never finish', (_, flows, trigger) => {
    const { verdict, headline, counterexample } = judgeDeposits('postgres', flows);
    expect(verdict).toBe('rejected');
    expect(headline).toMatch(/never finishes/);
    expect(headline).toContain(trigger);
    expect(counterexample.length).toBeLessThan(20);
  });

  it.each([
    ['a long countdown', '2000', 'select :n - 1 as n\n  if :n > 0'],
    ['a loop that waits for the clock', 'now + 5 s', 'if now < :n'],
  ])('%s is not called endless', (_, start, test) => {
    const flows = `on deposit:\n${transaction(REMEMBER, ADD)}\n  select ${start} as n\n  send to a\non message in a:\n  ${test}: send to a`;
    expect(judgeDeposits('postgres', flows)).toMatchObject({
      verdict: 'not-judged',
      headline: expect.stringContaining('more steps than the judge can follow'),
    });
  });

  it('a statement that waits for a lock misses the rows that are inserted meanwhile', () => {
    const flows = [
      'table versions in postgres, key (account, n), starts with (:account, n = 1, total = 0, is_latest = 1)',
      'on deposit:',
      transaction(
        'update versions set is_latest = 0 where account = :account and is_latest = 1 returning n, total else return ok',
        REMEMBER,
        'insert into versions (:account, n = :n + 1, total = :total + :amount, is_latest = 1) on conflict do nothing',
        'update accounts set balance = :total + :amount where account = :account',
      ),
    ];
    const { counterexample } = judgeDeposits('postgres', flows.join('\n'));
    expect(counterexample.map(({ text }) => text).join()).toContain('waits for a lock');
  });

  it.each(['every 1 s, for each row in accounts:', '  send to a\non message in a:'])(
    'a flow without statements does nothing: %j',
    (ending) => {
      const flows = `on deposit:\n${transaction(REMEMBER, ADD)}\n${ending}`;
      expect(judgeDeposits('postgres', flows).verdict).toBe('accepted');
    },
  );

  it('a timer that only polls does finish', () => {
    const flows = `on deposit:\n${transaction(REMEMBER, ADD)}\nevery 1 s, for each row in accounts:\n  update accounts set copy = balance where account = :account`;
    expect(judgeDeposits('postgres', flows).verdict).toBe('accepted');
  });

  it.each([
    [
      'a transaction across stores',
      `table other in dynamodb, key (account)\non deposit:\n${transaction(REMEMBER, 'delete from other where account = :account')}`,
      'stays in one store',
    ],
    [
      'a transaction across shards',
      `postgres: postgres, 4 shards\non deposit:\n${transaction(REMEMBER, ADD)}`,
      'follows from its partition key',
    ],
    [
      'a send inside a transaction',
      `on deposit:\n${transaction(REMEMBER, 'send to a')}\non message in a:\n  ${ADD}`,
      'outside the database',
    ],
  ])('%s fails Paths', (_, flows, reason) => {
    expect(judgeDeposits('postgres', flows)).toMatchObject({
      test: 'Paths',
      counterexample: [{ text: expect.stringContaining(reason) }],
    });
  });
});

it('a search that is stopped gives no verdict', async () => {
  const { specification, designs } = (await loadJudgedProblem('hotel-booking'))!;
  expect(judgeDesign(specification, designs[0]!.text, { shouldStop: () => true })).toMatchObject({
    verdict: 'not-judged',
    test: 'Races',
  });
});

it.each(['payments', 'ticket-sales', 'inventory'])(
  'the reductions change no verdict on %s',
  { tags: 'slow' },
  async (id) => {
    const { specification: whole, designs } = (await loadJudgedProblem(id))!;
    // Without the reductions, a map's readers and the buyers of different seats have too many states.
    const scenarios = whole.scenarios.filter(({ title }) => !/`browse`|same `section`/.test(title));
    const specification = { ...whole, scenarios };
    const { text } = designs[0]!;
    const random = createRandomStream(1, id);
    const randomDesigns = Array.from({ length: 300 }, () => createRandomDesign(specification, text, random));
    const mutants = listMutants(createBrief(specification), text).map((mutant) => mutant.text);
    for (const variant of sampleSweep([text, ...mutants, ...randomDesigns], 30)) {
      const [reduced, full] = [true, false].map(
        (isReduced) => searchRaces(specification, variant, isReduced)?.outcome,
      );
      // A design can both misuse a value and break a rule, and either can be found first.
      expect(reduced ?? 'fails', variant).toBe(full ?? 'fails');
    }
  },
);

it.each([
  [25, 30, 'accepted'],
  [40, 30, 'rejected'],
])(
  'staleness adds up: a batch of %i s and a TTL of %i s are %s for a limit of a minute',
  async (batch, ttl, verdict) => {
    const { specification, designs } = (await loadJudgedProblem('tutorial-5-sizes'))!;
    const text = designs[0]!.text
      .replace('ttl 30 s', `ttl ${ttl} s`)
      .replace('on set_price:', `on set_price:\n  send to changes\non message in changes, batch ${batch} s:`);
    expect(judgeDesign(specification, text).verdict).toBe(verdict);
  },
);
