/** Designs that are right or wrong only once a seat, a driver, a key or a window is used a second time. A language model wrote them. */
import { readdirSync, readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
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
