import { expect, it } from 'vitest';
import { START_TIME } from '../src/problem/specification.ts';
import { formatValue } from '../src/races/stored-values.ts';

it('gives a time relative to the start, without a sign', () => {
  expect([-3600, 0, 5].map((seconds) => formatValue(START_TIME + seconds))).toEqual([
    '60 min before the start',
    'the start',
    '5 s after the start',
  ]);
});
