/** Judges small designs and variants of the listed ones. A mistake in the text fails the test. */
import { readFileSync } from 'node:fs';
import type { Rule, Scenario, Specification } from '@quorum/judge/problem';
import { expect } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled } from './judge.ts';

/** Judges a listed design, such as `accepted/1-outbox`, after replacing parts of its text. */
export async function judgeVariant(id: string, name: string, ...changes: [string | RegExp, string][]) {
  const listed = readFileSync(`content/problems/${id}/${name}.design`, 'utf8');
  const text = changes.reduce((current, [from, to]) => {
    expect(current).toMatch(from);
    return current.replace(from, to);
  }, listed);
  const verdict = judgeSampled((await loadJudgedProblem(id))!.specification, text);
  expect(verdict.errors).toEqual([]);
  return verdict;
}

/** Judges a design whose operations all take an `:id`, in one scenario. */
export function judgeScenario(
  scenario: Omit<Scenario, 'title'>,
  text: string,
  calls?: Specification['calls'],
) {
  const operations = [...text.matchAll(/^on (\w+):/gm)].map(([, name]) => [
    name,
    { description: '', fields: ['id', 'value'] },
  ]);
  const verdict = judgeSampled(
    {
      simplifications: [],
      fields: { id: { distinct: 1 }, value: { distinct: 1 } },
      operations: Object.fromEntries(operations),
      calls,
      scenarios: [{ title: 'Something happens.', ...scenario }],
      traffic: [],
      peakToAverage: 1,
      faults: [],
      monthlyBudget: 0,
      notJudged: [],
      hints: [],
    },
    text,
  );
  expect(verdict.errors).toEqual([]);
  expect(verdict.test).not.toBe('Paths');
  return verdict;
}

export const createRule = (
  holds: Rule['holds'],
  isBroken: (...args: Parameters<Rule['findViolation']>) => boolean,
): Rule => ({
  requirement: 'The rule holds.',
  holds,
  checked: 'at the end',
  findViolation: (history) => isBroken(history) && 'The rule is broken.',
});
