import { listWhatIfs } from '@quorum/judge';
import { createBrief, createStarter, readFlowDesign } from '@quorum/judge/notation';
import { probeDesign } from '@quorum/judge/probes';
import { range } from 'es-toolkit';
import { expect, it } from 'vitest';
import { requireJudgedTarget } from '../../../src/content/problems/judged-targets.ts';

const { specification } = await requireJudgedTarget('payments');
const brief = createBrief(specification);

const OUTBOX = `db: postgres, 8 vCPUs, standby
table payments in db, key (purchase_id), index (reader)
on buy:
  insert into payments (:purchase_id, :reader, :book, status = 'pending') on conflict do nothing
  return ok
on change in payments where status = 'pending':
  call charge idempotency key :purchase_id else return
  update payments set status = 'paid' where purchase_id = :purchase_id
  call unlock
on receipts:
  select count(*) from payments where reader = :reader and status = 'paid'
  return :count`;

const DOUBLE_CHARGE = /`charge` was called for \S+ a second time/;

const probeWithSeeds = (text: string, count: number) =>
  range(count).flatMap((seed) => probeDesign(specification, text, { seed }));

it('asks about changes that break a right design and changes that do not', { tags: 'slow' }, () => {
  const probes = probeWithSeeds(OUTBOX, 8);
  const breaking = probes.filter(({ answerIndex }) => answerIndex > 0);
  expect(breaking.length).toBeGreaterThan(probes.length / 3);
  expect(breaking.length).toBeLessThan(probes.length);
  expect(breaking.map(({ explanation }) => explanation).join()).toMatch(DOUBLE_CHARGE);
});

it('never blames a change for a race that the design already has', { tags: 'slow' }, () => {
  const probes = probeWithSeeds(OUTBOX.replace(' idempotency key :purchase_id', ''), 4);
  expect(probes).not.toEqual([]);
  expect(probes.filter(({ explanation }) => DOUBLE_CHARGE.test(explanation))).toEqual([]);
});

it.each([createStarter(brief), 'tomatoes'])('has no questions about text that cannot run (%#)', (text) => {
  expect(probeWithSeeds(text, 1)).toEqual([]);
});

it('takes statements out of a transaction without moving any line', () => {
  const text = OUTBOX.replace('  insert into', '  transaction:\n    insert into');
  const whatIf = listWhatIfs(readFlowDesign(brief, text).design, text).find(({ description }) =>
    description.includes('without a transaction'),
  );
  expect(whatIf?.text).toBe(OUTBOX.replace('  insert into', '\n  insert into'));
});

it.each(['#', '--', '//'])('proposes no change to a comment that starts with %s', (marker) => {
  const listDescriptions = (text: string) =>
    listWhatIfs(readFlowDesign(brief, text).design, text).map(({ description }) => description);
  const commented = OUTBOX.replace('call unlock', `call unlock ${marker} unlock and notify`);
  expect(listDescriptions(commented)).toEqual(listDescriptions(OUTBOX));
});
