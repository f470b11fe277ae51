import { expect, it } from 'vitest';
import { containsQuote } from '../../../src/lib/quotes.ts';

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
