import { expect, it } from 'vitest';
import tutorial from '../../../../content/tutorials/tutorial-4-background-work/judge.ts';
import { formatChallenge } from '../../../../src/features/design/rules/challenge.ts';
import { judgeSampled } from '../../../support/judge/judge.ts';

it('doesn’t contradict the story of a wrong answer', () => {
  const verdict = judgeSampled(tutorial, 'on sign_up:\n  call welcome\n  call welcome');
  const summary = { ...verdict.summary!, story: 'A and B sign up at once.' };
  expect(formatChallenge({ ...verdict, summary }, '')).toContain('at once. Nothing fails. Walk me through');
});

it('doesn’t take a decisive wait for a fault', () => {
  const verdict = judgeSampled(tutorial, 'on sign_up:\n  call welcome\n  call welcome');
  const event = { kind: 'time', label: '8 minutes later' } as const;
  const counterexample = [{ text: 'Time passes: 8 minutes.', event, isDecisive: true }];
  expect(formatChallenge({ ...verdict, counterexample }, '')).toContain('Nothing fails.');
});
