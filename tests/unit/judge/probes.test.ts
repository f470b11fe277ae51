import { listWhatIfs } from '@quorum/judge';
import { createBrief, createStarter, readFlowDesign } from '@quorum/judge/notation';
import { probeDesign } from '@quorum/judge/probes';
import { range } from 'es-toolkit';
import { beforeAll, describe, expect, it } from 'vitest';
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

describe('the probes of a right design', { tags: 'slow' }, () => {
  let probes: ReturnType<typeof probeWithSeeds>;
  beforeAll(() => {
    probes = probeWithSeeds(OUTBOX, 8);
  });

  it('never say that it breaks as it is written', () => {
    const predictions = probes.filter(
      ({ isWhatIf, topic }) => !isWhatIf && ['race', 'fault', 'lost server'].includes(topic),
    );
    expect(new Set(predictions.map(({ answerIndex }) => answerIndex))).toEqual(new Set([0]));
  });

  it('include changes that break it and changes that do not', () => {
    const whatIfs = probes.filter(({ isWhatIf }) => isWhatIf);
    const breaking = whatIfs.filter(({ answerIndex }) => answerIndex > 0);
    expect(breaking.length).toBeGreaterThan(whatIfs.length / 3);
    expect(breaking.length).toBeLessThan(whatIfs.length);
    expect(breaking.map(({ explanation }) => explanation).join()).toMatch(DOUBLE_CHARGE);
  });

  it('leave out what the learner has seen', () => {
    const seenIds = probeDesign(specification, OUTBOX, { seed: 1 }).map(({ id }) => id);
    const retake = probeDesign(specification, OUTBOX, { seed: 1, seenIds });
    expect(retake).not.toEqual([]);
    expect(retake.filter(({ id }) => seenIds.includes(id))).toEqual([]);
  });
});

it('asks about a store that has only one copy', { tags: 'slow' }, () => {
  const probe = probeWithSeeds(OUTBOX.replace(', standby', ''), 1).find(
    ({ topic }) => topic === 'lost server',
  );
  expect(probe).toMatchObject({ answerIndex: 1, explanation: expect.stringContaining('No other server') });
});

it('asks about a race that the design has, but never blames it on a change', { tags: 'slow' }, () => {
  const probes = probeWithSeeds(OUTBOX.replace(' idempotency key :purchase_id', ''), 4);
  const doubleCharges = probes.filter(({ explanation }) => DOUBLE_CHARGE.test(explanation));
  expect(new Set(doubleCharges.map(({ isWhatIf }) => isWhatIf))).toEqual(new Set([false]));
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
