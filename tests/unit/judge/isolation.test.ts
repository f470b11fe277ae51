/** Repeatable read and serializable. `postgres-contract.test.ts` runs the same anomalies on a real server. */
import { createBrief, formatFlowDesign, parseFlowDesign, readFlowDesign } from '@quorum/judge/notation';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeEdited, judgeSampled, searchRaces } from '../../support/judge/judge.ts';
import { ANOMALIES, LEVELS, observeAnomaly, toSequence } from '../../support/servers/anomalies.ts';
import { JudgeSession } from '../../support/servers/judge-session.ts';

const { specification } = (await loadJudgedProblem('hotel-booking'))!;

/** Counts the bookings and then adds one, which is write skew unless something prevents it. */
const countAndBook = (level: string, lock = '') => `db: postgres, 4 vCPUs, standby
table nights in db, key (room_type), starts with (:room_type, :rooms)
table bookings in db, key (booking_id), index (room_type), index (status, expires)

on reserve:
  transaction${level}:
    select rooms from nights where room_type = :room_type${lock}
    select count(*) from bookings where room_type = :room_type and status != 'expired' and booking_id != :booking_id
    if :count >= :rooms: return full
    insert into bookings (:booking_id, :room_type, status = 'held', expires = now + 10 min) else return ok
  return ok

on pay:
  call authorize idempotency key :booking_id else return declined
  update bookings set status = 'confirmed' where booking_id = :booking_id and status != 'expired' else return expired
  return ok

on change in bookings where status = 'confirmed':
  call capture idempotency key :booking_id

every 1 s, for each row in bookings where status = 'held' and expires < now:
  update bookings set status = 'expired' where booking_id = :booking_id and status = 'held'

on status:
  select status from bookings where booking_id = :booking_id
  return :status
`;

it.for(ANOMALIES)('aborts from the right level on for $name', async (anomaly) => {
  for (const [index, level] of LEVELS.entries()) {
    const sequence = toSequence(anomaly, level);
    const { aborted } = await observeAnomaly(sequence, new JudgeSession(sequence));
    const mustAbort = anomaly.abortsFrom !== undefined && index >= LEVELS.indexOf(anomaly.abortsFrom);
    expect(aborted.length, level).toBe(Number(mustAbort));
  }
});

describe('a design', () => {
  it('needs serializable to count rows and then add one', { tags: 'slow' }, () => {
    expect(judgeSampled(specification, countAndBook(' serializable')).verdict).toBe('accepted');
    const { test, counterexample } = judgeSampled(specification, countAndBook(' repeatable read'));
    expect(test).toBe('Races');
    expect(counterexample.map(({ text }) => text).join()).toContain('from its transaction’s snapshot');
  });

  it('loses the protection of a lock at repeatable read, because the snapshot is older than the wait', () => {
    const scenarios = specification.scenarios.filter(({ title }) =>
      title.includes('each send `reserve` with'),
    );
    const twoGuests = { ...specification, scenarios };
    expect(searchRaces(twoGuests, countAndBook('', ' for update'))?.outcome).toBe('passes');
    expect(searchRaces(twoGuests, countAndBook(' repeatable read', ' for update'))?.outcome).toBe('fails');
  });

  it('needs only repeatable read to check a row and then change it', { tags: 'slow' }, async () => {
    const { verdict } = await judgeEdited('hotel-booking', '1-check-then-book', [
      'transaction:',
      'transaction repeatable read:',
    ]);
    expect(verdict).toBe('accepted');
  });

  it('starts an aborted transaction again with the names that it had at first', {
    tags: 'slow',
  }, async () => {
    const { verdict } = await judgeEdited(
      'digital-wallet',
      '1-debit-then-credit',
      ['on transfer:\n  transaction:', 'on transfer:\n  transaction repeatable read:'],
      [
        '    update wallets set balance = balance - :amount',
        '    select amount as due, details as amount from transfers where account = :account and transfer_id = :transfer_id\n    update wallets set balance = balance - :due',
      ],
      ['balance >= :amount', 'balance >= :due'],
    );
    expect(verdict).toBe('accepted');
  });

  it('cannot choose a level in a store whose transactions are one step', async () => {
    const { test, counterexample } = await judgeEdited('digital-wallet', '2-one-transaction', [
      '  transaction:',
      '  transaction serializable:',
    ]);
    expect([test, counterexample[0]?.text]).toEqual([
      'Paths',
      expect.stringContaining('no isolation levels'),
    ]);
  });
});

describe('the text', () => {
  const read = (lines: string) =>
    readFlowDesign(createBrief(specification), `table t in postgres, key (id)\non status:\n  ${lines}`);

  it('prints back as it was written', () => {
    const text = countAndBook(' repeatable read');
    expect(formatFlowDesign(parseFlowDesign(text).design)).toBe(text);
  });

  it.for([
    ['BEGIN ISOLATION LEVEL SERIALIZABLE;', 'serializable'],
    ['START TRANSACTION ISOLATION LEVEL REPEATABLE READ;', 'repeatable read'],
    ['BEGIN;\n  SET TRANSACTION ISOLATION LEVEL SERIALIZABLE;', 'serializable'],
    ['BEGIN TRANSACTION ISOLATION LEVEL READ COMMITTED;', undefined],
  ])('reads %s', ([opening, level]) => {
    const { design, errors } = read(`${opening}\n  SELECT id FROM t;\n  COMMIT;`);
    const [transaction] = design.flows[0]!.statements;
    expect([errors, transaction?.verb === 'transaction' && transaction.isolation]).toEqual([[], level]);
  });

  it.for([
    ['transaction snapshot:\n    select id from t', '`repeatable read`, `serializable`'],
    ['BEGIN ISOLATION LEVEL SNAPSHOT; SELECT id FROM t; COMMIT;', '`read committed`'],
    ['SET TRANSACTION ISOLATION LEVEL SERIALIZABLE;', 'right after `BEGIN`'],
    ['BEGIN; SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; COMMIT;', 'no statements'],
  ])('reports %s', ([lines = '', message]) => {
    expect(read(lines).errors[0]?.message).toContain(message);
  });
});
