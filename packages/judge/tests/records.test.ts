import { expect, it } from 'vitest';
import { judgeDesign } from '../src/index.ts';
import { parseProblem } from '../src/problem/text/index.ts';

const METERS = `
problem "Meters"
field level: tested with 20 or 30
operation measure (reading_id, meter, level): identified by reading_id, can refuse with too_low
operation peak (meter): returns a number
always "Every accepted reading stays in the history."
  a record of each measure keeps its level
when nothing fails "The peak is the highest reading."
  for each peak: reply = (select max(level) from measure with the same meter)
when nothing fails "Only a reading that is not the highest is refused."
  for each measure refused with too_low: level <= (select max(level) from measure with the same meter)
scenario "A higher reading follows."
  A sends measure (level = 25) while B sends peak
  C sends measure (level = 30)`;

const RAISE =
  'insert into peaks (:meter, :level) on conflict do update where level < :level else return too_low';
const RECORD = 'insert into readings (:meter, :reading_id, :level) on conflict do nothing';

const judge = (...steps: string[]) =>
  judgeDesign(
    parseProblem(METERS).problem!.specification,
    `db: postgres, standby
table peaks in db, key (meter)
table readings in db, key (meter, reading_id)
on peak:
  select level from peaks where meter = :meter else return 0
  return :level
on measure:
  ${steps.join('\n  ')}`,
  );

it.each([
  ['after the reply', [RAISE, 'return ok', RECORD]],
  ['after others can see the value', [RAISE, RECORD]],
])('rejects a record that is written %s', (_, steps) => {
  expect(judge(...steps)).toMatchObject({
    requirement: 'Every accepted reading stays in the history.',
    headline: expect.stringMatching(/no durable table has its `level` of 2[05]/),
  });
});

it.each([
  ['as it is', RECORD],
  ['in other units', RECORD.replace(':level', 'hundredths = :level * 100')],
])('accepts a record that commits with the value, %s', (_, record) => {
  expect(judge('transaction:', `  ${RAISE}`, `  ${record}`).verdict).toBe('accepted');
});
