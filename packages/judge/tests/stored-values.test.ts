import { expect, it } from 'vitest';
import { formatValue } from '../src/explain/stored-values.ts';
import { START_TIME } from '../src/problem/specification.ts';

it('gives a time relative to the start, without a sign', () => {
  expect([-3600, 0, 0.001, 5, 90, 3 * 86_400].map((seconds) => formatValue(START_TIME + seconds))).toEqual([
    '1 hour before the start',
    'the start',
    '1 ms after the start',
    '5 seconds after the start',
    '1 minute and 30 seconds after the start',
    '3 days after the start',
  ]);
});

it('leaves out the moment by which a wait overshoots, but not the microseconds of a timestamp', () => {
  expect([960 + 1 / 32, 960 + 4e-6, 1.05].map((seconds) => formatValue(START_TIME + seconds))).toEqual([
    '16 minutes after the start',
    '16 minutes after the start (+4 µs)',
    '1 second and 50 ms after the start',
  ]);
});
