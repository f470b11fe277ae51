import { findHintTopic, listRejectionHints } from '@quorum/judge/hints';
import { formatAmount } from '@quorum/judge/rounding';
import { expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled } from '../../support/judge/judge.ts';
import { RIGHT_DESIGN } from '../../support/judge/judged-designs.ts';

async function expectCause(
  problem: string,
  name: string,
  kind: string,
  source: string,
  edit = (text: string) => text,
) {
  const { specification, designs } = (await loadJudgedProblem(problem))!;
  const text = edit(designs.find((design) => design.name === name)!.text);
  const verdict = judgeSampled({ ...specification, scenarios: [] }, text);
  const marked = verdict.counterexample.filter(({ cause }) => cause);
  expect(verdict.causeKind).toBe(kind);
  expect(marked.map(({ line }) => text.split('\n')[line! - 1])).toEqual([expect.stringContaining(source)]);
  expect(listRejectionHints(findHintTopic(verdict))).not.toEqual([]);
}

it.each([
  ['proximity-search', '1-no-spatial-index', 'scan', 'select listing'],
  ['autocomplete', '1-rank-on-every-keystroke', 'wide-read', 'select query'],
  ['recommendations', '1-whole-catalog', 'wide-read', 'select candidates'],
  ['inventory', '1-one-hot-row', 'hot-key', 'update stock'],
  ['distributed-cache', '2-short-ttl', 'cache-misses', 'cache hot'],
  ['rate-limiter', '2-one-node', 'overloaded-store', 'memory: redis'],
  ['metrics', '3-pay-per-point', 'costly-work', 'insert into samples'],
  ['notifications', '1-one-queue', 'shared-queue', 'on message in outgoing'],
  ['payments', '1-charge-before-replying', 'slow-step', 'call charge'],
])('marks the responsible line of %s/%s', (problem, name, kind, source) =>
  expectCause(problem, name, kind, source),
);

it('counts the unclaimed rows of every pool when an index has only their status', () =>
  expectCause('promo-codes', '2-one-row-per-use', 'wide-read', 'update tickets', (text) =>
    text
      .replace('(code, n)', '(n, code)')
      .replace('(code, customer)', '(customer, code)')
      .replace('(code, status)', '(status)'),
  ));

it('counts finished rows that share an indexed value with waiting ones', () =>
  expectCause(
    'food-delivery',
    '1-unique-courier',
    'wide-read',
    'set late',
    (text) => `${text}\nevery 10 s:\n  update orders set late = 1 where courier is null and status = 'open'`,
  ));

it('does not blame a timer for the age of cached columns that it never writes', {
  tags: 'slow',
}, async () => {
  const { specification, designs } = (await loadJudgedProblem('online-auction'))!;
  const text = designs
    .find(({ name }) => name === '1-row-lock')!
    .text.replace('key (auction),', 'key (auction), index (status, awarded_at),')
    .replace(
      'on change in auctions where',
      'every 2 s, for each row in auctions where awarded_at is null and',
    )
    .replace('call award', 'call award\n  update auctions set awarded_at = now where auction = :auction');
  expect(judgeSampled(specification, text).verdict).toBe('accepted');
});

it('marks a store that has no standby', () =>
  expectCause('payments', '1-outbox', 'single-server', 'postgres', (text) => text.replace(', standby', '')));

it('marks idle servers that exceed the budget', () =>
  expectCause(
    'payments',
    '1-outbox',
    'oversized',
    '9000',
    (text) => `${text}\napi: service, 9000 instances`,
  ));

it.each([
  [2.54, '2.5'],
  [12_345, '12,300'],
  [999_900, '1 million'],
  [2_991_504_680, '3 billion'],
  [2.39e16, '24 quadrillion'],
])('says %d as %s', (amount, text) => expect(formatAmount(amount)).toBe(text));

it('marks the write that a pause exposes, and counts the pause among the decisive steps', async () => {
  const { specification, designs } = (await loadJudgedProblem('ticket-sales'))!;
  const sale = "update seats set status = 'sold' where seat = :seat";
  const check = 'select 1 from seats where seat = :seat and order_id = :order_id and expires > now';
  const text = designs[0]!.text
    .replace(`${sale} and order_id = :order_id`, sale)
    .replace('send to orders', `${check} else return expired\n  $&`);
  const decisive = judgeSampled(specification, text).counterexample.filter(({ isDecisive }) => isDecisive);
  expect(decisive.find(({ cause }) => cause)?.text).toContain(sale);
  expect(decisive.map((step) => step.text).join()).toContain('pauses');
  expect(decisive.filter((step) => step.text.includes(sale))).toHaveLength(2);
});

it.each([
  {
    pending: "(created_at) where status = 'pending'",
    paid: "(reader) where status = 'paid'",
    cause: undefined,
  },
  { pending: '(created_at)', paid: '(reader)', cause: 'scan' },
  { pending: "(created_at) where status = 'pending'", paid: "(reader) where status = 'new'", cause: 'scan' },
])('uses a partial index only for its own rows: $pending and $paid', async ({ pending, paid, cause }) => {
  const { specification } = (await loadJudgedProblem('payments'))!;
  const text = `db: postgres, 16 vCPUs, standby
table sales in db, key (purchase_id), index ${paid}
CREATE INDEX ON sales ${pending};
on buy:
  insert into sales (:purchase_id, :reader, :book, status = 'pending', created_at = now) on conflict do nothing
every 1 s, for each row in sales where status = 'pending':
  call charge idempotency key :purchase_id else delete from sales where purchase_id = :purchase_id; return
  call unlock
  update sales set status = 'paid' where purchase_id = :purchase_id
on receipts:
  select count(*) from sales where reader = :reader and status = 'paid'
  return :count`;
  const { verdict, causeKind } = judgeSampled({ ...specification, scenarios: [] }, text);
  expect([verdict, causeKind]).toEqual([cause ? 'rejected' : 'accepted', cause]);
});

it.each([
  ['(status)', "status = 'paid'", 'wide-read'],
  ['(status)', "status in ('paid', 'shipped')", 'wide-read'],
  ['(status)', "status != 'pending'", 'scan'],
  ['(status)', "status = 'paid' limit 100", 'wide-read'],
  ['(paid_at)', 'paid_at is not null', 'wide-read'],
  ["(paid_at) where status = 'paid'", "status = 'paid'", 'wide-read'],
  ['(status)', "status in ('pending', 'paid')", 'wide-read'],
  ["(paid_at) where status != 'void'", "status = 'pending'", 'wide-read'],
  ["(paid_at) where status != 'pending'", "status != 'pending' and paid_at > now - 1 s", undefined],
  ['(status), index (paid_at)', "status = 'paid' and paid_at > now - 1 s", undefined],
  ['(paid_at)', "status = 'pending' and paid_at < now", 'wide-read'],
  ["(paid_at) where status != 'paid'", "status = 'pending' and paid_at < now", undefined],
  ['(status) where paid_at is null', "status = 'paid' and paid_at is null", undefined],
  ['(status, reader)', "status = 'paid'", undefined],
  ['(reader)', "status = 'paid' limit 100", undefined],
])(
  'counts the rows that settle in a status, but not those that wait: %s for %s',
  async (index, test, cause) => {
    const { specification } = (await loadJudgedProblem('payments'))!;
    const text = `db: postgres, 16 vCPUs, standby
table sales in db, primary key (purchase_id), index (stage), index ${index}
on buy:
  insert into sales (:purchase_id, :reader, :book, status = 'pending', stage = 1) on conflict do nothing
every 1 s, for each row in sales where stage = 1:
  call charge idempotency key :purchase_id else delete from sales where purchase_id = :purchase_id; return
  call unlock
  update sales set status = 'paid', stage = 2, paid_at = now where purchase_id = :purchase_id
on receipts:
  select purchase_id from sales where reader = :reader and ${test}
  return 0`;
    const { verdict, causeKind } = judgeSampled({ ...specification, scenarios: [] }, text);
    expect([verdict, causeKind]).toEqual([cause ? 'rejected' : 'accepted', cause]);
  },
);

it.each([
  ['has no `idempotency key`', RIGHT_DESIGN.replace(' idempotency key :purchase_id', '')],
  ['as in `postgres: postgres, standby`', RIGHT_DESIGN.replace(/^.*\n/, '').replace('in db', 'in postgres')],
  [
    'fails in the same way',
    RIGHT_DESIGN.replace(
      /insert .*/,
      "INSERT INTO payments (purchase_id, reader, book, status) VALUES (:purchase_id, :reader, :book, 'pending');",
    ),
  ],
])('explains a beginner’s mistake with “%s”', async (explanation, text) => {
  const { counterexample } = judgeSampled((await loadJudgedProblem('payments'))!.specification, text);
  expect(counterexample.find(({ cause }) => cause)?.cause).toContain(explanation);
});

it('replies with a final SQL query in a design that is otherwise in the short notation', {
  tags: 'slow',
}, async () => {
  const text = RIGHT_DESIGN.replace('select count(*)', 'SELECT COUNT(*)').replace('return :count', '');
  expect(judgeSampled((await loadJudgedProblem('payments'))!.specification, text).verdict).toBe('accepted');
});

it.each([
  ['reader = :reader', 'reader = reader', 'Write `reader = :reader`'],
  [' and status', ' && status', 'Write `and`'],
  ['call unlock', 'unlock(:reader, :book)', 'Write `call unlock`'],
  [' else return', '', 'no charge for it had succeeded'],
])('names the mistake when `%s` becomes `%s`', async (right, wrong, advice) => {
  const { specification } = (await loadJudgedProblem('payments'))!;
  expect(JSON.stringify(judgeSampled(specification, RIGHT_DESIGN.replace(right, wrong)))).toContain(advice);
});
