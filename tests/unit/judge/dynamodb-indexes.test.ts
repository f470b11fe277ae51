/** DynamoDB's sparse indexes, and the limits of its transactions under load. */

import { judgeDesign } from '@quorum/judge';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { type Edit, judgeSampled, loadEdited } from '../../support/judge/judge.ts';

const load = async (problem: string) => (await loadJudgedProblem(problem))!.specification;

/** The sizes don't depend on the races, so these verdicts leave them out. */
async function judgeSizes(problem: string, text: string) {
  const verdict = judgeDesign(
    { ...(await load(problem)), scenarios: [], faults: [], monthlyBudget: Infinity },
    text,
  );
  expect(verdict.errors).toEqual([]);
  return verdict;
}

const createPayments = (table: string, value = 'null', next = '') => `table payments in ${table}
on buy:
  send to purchases
  return ok
on message in purchases:
  call charge idempotency key :purchase_id else return
  insert into payments (:reader, :purchase_id, :book, flag = ${value}, mark = 0) on conflict do nothing
  ${next}
  call unlock
on receipts:
  select count(*) from payments where reader = :reader
  return :count`;
const BY_FLAG = 'dynamodb, key (purchase_id), index (reader, flag)';
const update = (values: string) => `update payments set ${values} where purchase_id = :purchase_id`;

describe('a query through a sparse index', () => {
  const judge = async (text: string) => judgeSampled({ ...(await load('payments')), faults: [] }, text);

  it.each([
    ['never had its sort key', createPayments(BY_FLAG)],
    ['has lost its sort key', createPayments(BY_FLAG, '1', update('flag = null'))],
    ['it asks for with `is null`', createPayments(BY_FLAG).replace('= :reader', '$& and flag is null')],
    [
      'lacks the column by which it sorts',
      createPayments('dynamodb, key (reader, purchase_id), index (reader, flag)').replace(
        /select count[^$]*/,
        'select book from payments where reader = :reader order by flag limit 1 else return 0\n  $&',
      ),
    ],
  ])('misses an item that %s, and says why', async (_, text) => {
    const { causeKind, counterexample } = await judge(text);
    expect(causeKind).toBe('sparse-index');
    expect(counterexample.find(({ cause }) => cause)?.text).toContain(
      'has no `flag`, so it is not in the index `(reader, flag)`',
    );
  });

  it.each([
    ['has entered the index', createPayments(BY_FLAG, 'null', update('flag = 1'))],
    ['is in an index that fits as well', createPayments(`${BY_FLAG}, index (reader, book)`)],
    ['the table’s key leads to', createPayments('dynamodb, key (reader, purchase_id), index (reader, flag)')],
    ['is in PostgreSQL', createPayments(BY_FLAG.replace('dynamodb', 'postgres'))],
  ])('finds an item that %s', { tags: 'slow' }, async (_, text) => {
    const { passedTests, causeKind } = await judge(text);
    expect(passedTests).toContain('Races');
    expect(causeKind).not.toBe('scan');
  });

  const createOutbox = (index: string, where: string) =>
    createPayments(`dynamodb, key (reader, purchase_id), index ${index}`).replace(
      '  call unlock',
      `every 1 s, for each row in payments where ${where}:\n$&\n  ${update('flag = now, mark = 1')} and reader = :reader`,
    );

  it('says why a timer never finds an item', async () => {
    const { test, counterexample } = await judge(createOutbox('(mark, flag)', 'mark = 0'));
    expect(test).toBe('Races');
    expect(counterexample.at(-1)?.text).toContain(
      'not in the index `(mark, flag)`. The timer can’t find it.',
    );
  });

  it('has to scan for the items that lack the partition key', async () => {
    const verdict = judgeDesign(
      { ...(await load('payments')), scenarios: [] },
      createOutbox('(flag)', 'flag is null'),
    );
    expect(verdict.causeKind).toBe('scan');
    expect(JSON.stringify(verdict)).toContain('an index on `flag` is sparse');
  });
});

describe('the cost of a sparse index', () => {
  async function getWriteUnits(index: string, value: string, next: string) {
    const { components } = await judgeSizes(
      'payments',
      createPayments(
        `dynamodb, key (reader, purchase_id)${index}`,
        value,
        next && `${next} and reader = :reader`,
      ),
    );
    return Number.parseFloat(
      components.find(({ name }) => name === 'dynamodb')!.billedUse!.replaceAll(',', ''),
    );
  }

  it.each([
    ['stays out', 'null', 'mark = 1', 0],
    ['enters later', 'null', 'flag = 1', 1],
    ['enters and leaves', '1', 'flag = null', 2],
    ['enters and is updated', '1', 'mark = 1', 2],
    ['enters and changes its key', '1', 'flag = 2', 3],
    ['enters and gets a later time', 'now', 'flag = now', 3],
  ])('counts the writes for an item that %s', async (_, value, change, writes) => {
    const unit = await getWriteUnits('', value, '');
    for (const index of [', index (flag, book)', ', index (book, flag)'])
      expect((await getWriteUnits(index, value, update(change))) / unit).toBeCloseTo(2 + writes, 0);
  });

  it.each([
    [
      'device-telemetry',
      ', index (failure, measured_at)',
      `table history in dynamodb, key ((device, day), measured_at), index (failure, measured_at)

on report:
  insert into history (:device, :day, :measured_at, :reading, :failure) ttl 30 days on conflict do nothing
  return ok

on change in history where failure is not null:
  call alert idempotency key (:device, :failure)

on chart:
  select reading from history where device = :device and day = :day
  return :reading`,
    ],
    [
      'digital-wallet',
      ', index (frozen_by)',
      `table wallets in dynamodb, key (account), index (frozen_by), starts with (:account, balance = :opening_balance, frozen_by = null)
table transfers in dynamodb, key (transfer_id)

on transfer:
  transaction:
    insert into transfers (:transfer_id, :account, :recipient, :amount, :details) else return ok
    update wallets set balance = balance - :amount where account = :account and balance >= :amount else return insufficient
    update wallets set balance = balance + :amount where account = :recipient
  return ok

on balance:
  select balance from wallets where account = :account
  return :balance`,
    ],
  ])('is next to nothing if the items of %s lack its key', async (problem, index, text) => {
    const { verdict, monthlyCost } = await judgeSizes(problem, text);
    expect(verdict).toBe('accepted');
    expect(monthlyCost! / (await judgeSizes(problem, text.replace(index, ''))).monthlyCost!).toBeCloseTo(
      1,
      3,
    );
  });
});

describe('transactions under load', () => {
  const judgeInventory = async (...edits: Edit[]) =>
    judgeSizes('inventory', (await loadEdited('inventory', '2-group-commit', ...edits)).text);

  it.each([
    [4, [{ kind: 'transaction-conflicts', headline: expect.stringContaining('`stock` is in 3') }]],
    [16, []],
  ])('warns if they must overlap on one of %i pieces', async (pieces, warnings) => {
    const verdict = await judgeInventory(
      [', batch 20 ms', ''],
      ['free = :stock)', `$&, split ${pieces} ways`],
    );
    expect(verdict.warnings).toMatchObject(warnings);
  });

  // At 1,500 orders per second, 66 ms collect 99 holds.
  it.each([
    [66, []],
    [67, [{ kind: 'split-batch' }]],
    [100, [{ headline: expect.stringContaining('`stock` takes 2 transactions per batch') }]],
  ])('splits a batch of %i ms if it has over 100 items', async (ms, warnings) => {
    expect(await judgeInventory(['batch 20 ms', `batch ${ms} ms`])).toMatchObject({
      verdict: 'accepted',
      warnings,
    });
  });

  it('rejects one run that needs more than 100 items', async () => {
    const specification = await load('payments');
    const book = { ...specification.fields.book!, list: { of: 'book', length: 101 } };
    const traffic = specification.traffic.map((one) => ({ ...one, perSecond: 1 }));
    const { headline } = judgeDesign(
      { ...specification, fields: { ...specification.fields, book }, traffic, scenarios: [] },
      createPayments('dynamodb, key (reader, book)').replace('  insert', '  transaction:\n  $&'),
    );
    expect(headline).toBe('A transaction in `dynamodb` needs 101 items, and the limit is 100.');
  });

  it('counts every part of a split batch against the hottest item', async () => {
    const { text } = await loadEdited('ad-clicks', '3-dynamodb');
    const { verdict, components } = await judgeSizes('ad-clicks', text);
    expect(verdict).toBe('accepted');
    // The top ad's 5,000 clicks per second take 51 transactions, at 2 of the key's 1,000 units each.
    expect(components.find(({ name }) => name === 'dynamodb')?.utilization).toBeCloseTo(0.1, 2);
  });
});
