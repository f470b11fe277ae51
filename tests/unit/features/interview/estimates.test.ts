import { expect, it } from 'vitest';
import { evaluateFormula, getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { gradeFigure } from '../../../../src/features/interview/parsing/figures.ts';
import { listEstimates } from '../../../../src/features/interview/rules/agenda.ts';
import { getProblem } from '../../../support/app/interviews.ts';

function check(id: string, name: string, input: string): boolean {
  const problem = getProblem(id);
  return gradeFigure(input, listEstimates(problem).find((one) => one.name === name)!, problem).isRight;
}

it.each(getProblemCatalog().problems)(
  'fits the figures of $id in a form, and confirms none that is 100 times off',
  (problem) => {
    const estimates = listEstimates(problem);
    expect(estimates.length).toBeLessThanOrEqual(4);
    for (const estimate of estimates) {
      const { name, formula, unit } = estimate;
      const value = evaluateFormula(formula, problem.factSheet.figures);
      const inputs = [1, 100, 0.01].map((factor) => `${(value * factor).toFixed(2)} ${unit}`);
      expect(
        inputs.map((input) => gradeFigure(input, estimate, problem).isRight),
        name,
      ).toEqual([true, false, false]);
      expect(name.length).toBeLessThanOrEqual(45);
    }
  },
);

it.each([
  ['autocomplete', 'average request rate', '580', false],
  ['autocomplete', 'average request rate', '58,000', true],
  ['autocomplete', 'average request rate', 'about 60k rps', true],
  ['autocomplete', 'average request rate', '58,000 per minute', false],
  ['autocomplete', 'size of the suggestions', '15 GB', true],
  ['autocomplete', 'size of the suggestions', '15,000 GB', false],
  ['url-shortener', 'storage per year', '0.6 TB per year', true],
  ['url-shortener', 'number of possible codes', '3.5 trillion codes', true],
  ['chat', 'storage per day', '400 GB a day', true],
  ['chat', 'average message rate', '23k messages a second', true],
  ['chat', 'average message rate', '23,000 an hour', false],
  ['chat', 'average message rate', '23,000 per month', false],
  ['chat', 'average message rate', '23,000 M per second', false],
  ['chat', 'average message rate', '2 B messages per day', true],
  ['dropbox', 'total file storage', '1 EB', true],
  ['notifications', 'SMS cost per day', '$30,000 per day', true],
])('grades %s, %s: %s', (id, name, input, isRight) => {
  expect(check(id, name, input)).toBe(isRight);
});

it.each([
  ['average message rate', '230 or 23,000'],
  ['average message rate', '23,000 per shard'],
  ['storage per day', '400 Gb'],
  ['storage per day', '400'],
  ['storage per day', '400 GB per year'],
  ['number of connection servers', '100 zillion'],
])('says what the %s accepts instead of guessing at “%s”', (name, input) => {
  expect(() => check('chat', name, input)).toThrow('Enter one number');
});
