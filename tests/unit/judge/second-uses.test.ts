/** Designs that are right or wrong only once a seat, a driver, a key or a window is used a second time. A language model wrote them. */
import { readdirSync, readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { findBug } from '@quorum/judge/bugs';
import { listKeySteps } from '@quorum/judge/report';
import { expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

const FOLDER = 'tests/fixtures/second-uses';

const listDesigns = (kind: 'right' | 'wrong') =>
  readdirSync(FOLDER).filter((file) => file.endsWith(`.${kind}.design`));

async function load(file: string) {
  const { specification } = (await loadJudgedProblem(file.split('--')[0]!))!;
  return { specification, text: readFileSync(`${FOLDER}/${file}`, 'utf8') };
}

it.each(listDesigns('wrong'))('rejects %s', { tags: 'slow' }, async (file) => {
  const { specification, text } = await load(file);
  const { verdict, test, requirement } = judgeDesign(specification, text);
  expect({ verdict, test }).toEqual({ verdict: 'rejected', test: 'Races' });
  expect(requirement).toContain(/^# Breaks: (.+)/m.exec(text)![1]);
});

it('shows and marks a takeover that keeps the old expiry', { tags: 'slow' }, async () => {
  const { specification, text } = await load('ticket-sales--takeover-keeps-old-expiry.wrong.design');
  expect(judgeDesign(specification, text).counterexample.filter(({ cause }) => cause)).toMatchObject([
    {
      text: expect.stringContaining('(for B)'),
      cause: expect.stringContaining('leaves `expires` in the past'),
    },
  ]);
});

async function judgeWrong(name: string) {
  const { specification, text } = await load(`${name}.wrong.design`);
  return judgeDesign(specification, text);
}

it.each([
  ['ride-hailing--late-accept-frees-anothers-offer', 'set free_at = 0', 'ride_id'],
  ['ticket-sales--decline-frees-anothers-hold', 'set expires = now - 1 s', 'order_id'],
  ['ticket-sales--old-decline-reopens-sold-seat', "set state = 'held'", 'order_id'],
  ['amazon-locker--repeated-report-empties-the-next-package', 'set occupant = null', 'occupant'],
])('marks the write that lacks its owner’s check in %s', { tags: 'slow' }, async (name, write, column) => {
  const verdict = await judgeWrong(name);
  const { text, cause = '' } = verdict.counterexample.find((step) => step.cause) ?? {};
  expect(findBug(verdict)).toMatchObject({ id: 'missing-owner-check', lesson: 'lock' });
  expect(text).toContain(write);
  expect(cause).toMatch(new RegExp(`acts for \\w+-A but doesn’t check \`${column}\`.* gave to \\w+-B`));
  expect(verdict.counterexample[Number(/step (\d+)/.exec(cause)![1]) - 1]!.text).toContain('(for B)');
  expect(listKeySteps(verdict).length).toBeLessThan(15);
});

it.each([
  ['ticket-sales--takeover-keeps-old-expiry', 2],
  ['ticket-sales--two-fans-take-an-expired-hold', 1],
  ['ride-hailing--expired-offer-check-then-write', 1],
  ['rate-limiter--window-reset-races', 1],
])('keeps the first use and the waits among the key steps of %s', { tags: 'slow' }, async (name, waits) => {
  const texts = listKeySteps(await judgeWrong(name)).map(({ text }) => text);
  expect(texts[0]).toMatch(/\(for A\).* writes/);
  expect(texts.filter((text) => text.startsWith('Time passes'))).toHaveLength(waits);
  expect(texts.join()).not.toContain('send to orders');
});

it('doesn’t blame a request for clearing an expired hold', { tags: 'slow' }, async () => {
  const { specification, text } = await load('ticket-sales--decline-frees-own-hold.right.design');
  const design = text.replace(
    /on hold:\n[\s\S]*?\n\n/,
    `on hold:
  select 1 from seats where seat = :seat and status = 'held' and expires < now
  if found: delete from seats where seat = :seat and status = 'held'
  insert into seats (:seat, :section, :order_id, status = 'held', expires = now + 8 min) on conflict do nothing
  select 1 from seats where seat = :seat and order_id = :order_id else return taken
  return ok\n\n`,
  );
  expect(judgeDesign(specification, design).causeKind).toBe('check-then-act');
});

it('names each fan that one client plays', { tags: 'slow' }, async () => {
  const { summary, causeKind } = await judgeWrong('ticket-sales--old-timer-ends-new-hold');
  expect(causeKind).toBe('missing-owner-check');
  expect(summary?.clients).toContain('C acts as fan-C and fan-C2.');
});

it('leaves out a later fan who buys another seat, and blames no call for a wrong refusal', async () => {
  const { specification, designs } = (await loadJudgedProblem('ticket-sales'))!;
  const { text } = designs.find(({ name }) => name.endsWith('decline-blocks-the-seat'))!;
  const { headline, counterexample } = judgeDesign(specification, text);
  expect(counterexample.map((step) => step.text).join()).toMatch(/seat-A.*`taken`/);
  expect([headline, ...counterexample.map((step) => step.text)].join()).not.toContain('seat-C1');
  expect(counterexample.flatMap(({ cause }) => cause ?? []).join()).not.toContain('call issue');
});

it.each(listDesigns('right'))('accepts %s', { tags: 'slow' }, async (file) => {
  const { specification, text } = await load(file);
  expect(judgeDesign(specification, text).verdict).toBe('accepted');
});

it('marks a timer that sets the state of a row that has moved on', { tags: 'slow' }, async () => {
  const { counterexample } = await judgeWrong('ride-hailing--timer-frees-a-driver-on-a-trip');
  expect(counterexample.filter(({ cause }) => cause)).toMatchObject([
    {
      text: expect.stringContaining("set state = 'free'"),
      cause: expect.stringContaining('doesn’t check `state`'),
    },
  ]);
});
