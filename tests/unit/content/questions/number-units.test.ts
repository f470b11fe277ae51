import { expect, it } from 'vitest';
import {
  type NumericQuestion,
  numericQuestionHandler,
} from '../../../../src/content/questions/kinds/number.ts';
import { parseExpectedNumericAnswer } from '../../../../src/content/questions/numeric-key.ts';

const parse = (period: string, input: string) =>
  numericQuestionHandler.parseInput(
    {
      prompt: `Users upload 3 TB a day. How many terabytes is that in ${period}?`,
      answer: parseExpectedNumericAnswer('1095 TB ± 10%'),
    } as NumericQuestion,
    input,
  );

it.each(['1 petabyte', '1000 terabytes', '1 PB/year', '1 PB per year'])(
  'reads %s as a year’s total',
  (input) => {
    expect(parse('a year', input)).toMatchObject({ value: 1000 });
  },
);

it('refuses a rate over a period that the question does not ask about', () => {
  expect(parse('a year', '3 TB/day')).toContain('doesn’t fit');
  expect(parse('five years', '1 PB/year')).toContain('doesn’t fit');
});

it.each([
  ['10 rows per second', '10 rows', 10],
  ['10 MB/s', '10000 kB', 10],
  ['10 rps', '10 requests', 10],
  ['10 rows per second', '600 rows per minute', 10],
  ['10 rows per second', '600 rows a minute', 10],
  ['10 rows per second', '10 seconds', undefined],
  ['10 rows per second', '10 MB', undefined],
])('for the rate %s, reads %s as %s', (key, input, value) => {
  const question = { prompt: 'How many?', answer: parseExpectedNumericAnswer(`${key} ± 5%`) };
  expect(numericQuestionHandler.parseInput(question as NumericQuestion, input)).toEqual(
    value ? expect.objectContaining({ value }) : expect.stringContaining('doesn’t fit'),
  );
});

it.each([
  ['288 Gbps', '288 Gb/sec', 288],
  ['6.4 Gbps', '6.4 Gb per second', 6.4],
  ['16 Gbps', '2 GBps', 16],
  ['2160 ms', '2.160 ms', 2160],
  ['15 GB', '15,000 GB', 15_000],
  ['2.16 s', '2,160 s', '`2,160 s` could mean 2,160 seconds or 2.16 seconds'],
  ['3 servers', '3 fewer servers', 'Enter a single number'],
])('for the answer %s, takes %s as %s', (key, input, expected) => {
  const question = { prompt: 'How many?', answer: parseExpectedNumericAnswer(`${key} ± 5%`) };
  expect(numericQuestionHandler.parseInput(question as NumericQuestion, input)).toEqual(
    typeof expected === 'string'
      ? expect.stringContaining(expected)
      : expect.objectContaining({ value: expected }),
  );
});
