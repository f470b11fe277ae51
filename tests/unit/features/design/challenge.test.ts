import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import tutorial from '../../../../content/tutorials/tutorial-4-background-work/judge.ts';
import { loadJudgedProblem } from '../../../../src/content/problems/judged.ts';
import { formatChallenge } from '../../../../src/features/design/rules/challenge.ts';
import { judgeSampled } from '../../../support/judge/judge.ts';

it('doesn’t contradict the story of a wrong answer', () => {
  const verdict = judgeSampled(tutorial, 'on sign_up:\n  call welcome\n  call welcome');
  const summary = { ...verdict.summary!, story: 'A and B sign up at once.' };
  expect(formatChallenge({ ...verdict, summary }, '')).toContain('at once. Walk me through');
});

it('says who the clients are, and doesn’t deny the failure in its story', async () => {
  const { specification, designs } = (await loadJudgedProblem('notifications'))!;
  const { text } = designs.find(({ name }) => name.endsWith('mark-then-send'))!;
  expect(formatChallenge(judgeSampled(specification, text), '')).toMatch(
    /^A acts as a team\. A submits [^.]+\. The `deliver` call for A is refused\. Walk me through/,
  );
});

it('introduces clients that have no role', () => {
  const verdict = judgeSampled({ ...tutorial, senders: {} }, 'on sign_up:\n  call welcome\n  call welcome');
  expect(formatChallenge(verdict, '')).toMatch(/^A is a client\. /);
});

it.each([
  ['a wait', 'takeover-keeps-old-expiry', 'Time passes', false],
  ['a delay', 'slow-sale-takes-next-hold', 'work in progress', true],
])(
  'mentions %s between the decisive steps only if it holds up work',
  { tags: 'slow' },
  async (_, name, words, isMentioned) => {
    const { specification } = (await loadJudgedProblem('ticket-sales'))!;
    const design = readFileSync(`tests/fixtures/second-uses/ticket-sales--${name}.wrong.design`, 'utf8');
    const verdict = judgeSampled(specification, design);
    expect(verdict.counterexample.some(({ text, isDecisive }) => isDecisive && text.includes(words))).toBe(
      true,
    );
    expect(formatChallenge(verdict, '')?.includes(words)).toBe(isMentioned);
  },
);
