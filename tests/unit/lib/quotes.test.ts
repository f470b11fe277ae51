import { expect, it } from 'vitest';
import { containsQuote, createQuoteFinder } from '../../../src/lib/quotes.ts';

const MESSAGES = [
  'I **can’t** lock the `seat_id`,\n  so I call it “held” for 1.5 minutes.',
  '> We need R + W > N\n> as [the paper](https://example.com) says.',
];

it.each([
  ["i can't lock the seat_id, so", true],
  ['"I call it \'held\'."', true],
  ['R+W>N as the paper says', true],
  ['I can', false],
  ['5 minutes', false],
  ['R + W < N', false],
  ['I can’t lock … for 1.5 minutes', false],
  ['minutes. We need', false],
  ['**', false],
])('looks for %s', (quote, isFound) => {
  expect(containsQuote(MESSAGES, quote)).toBe(isFound);
});

it.each([
  ['take a lock', [3]],
  ['the row. Then I', [0, 2]],
  ['I read … I write', [0, 2]],
  ['I read ... I erase', []],
  ['ead the row', []],
  ['…', []],
])('finds the last sentences that %s runs through', (quote, indexes) => {
  const find = createQuoteFinder([
    'I read the row.',
    '---',
    'Then I write it, and take a lock.',
    'No, take a lock first.',
  ]);
  expect(find(quote)).toEqual(indexes);
});
