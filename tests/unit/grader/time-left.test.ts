import { formatTimeLeft } from '@quorum/util';
import { range } from 'es-toolkit';
import { expect, it } from 'vitest';
import { estimateRemainingMs, type FinishedRun } from '../../../src/grader/time-left.ts';

const finishRuns = (count: number, startMs: number, intervalMs: number, stage = 'a', stepCount = 100) =>
  range(1, count + 1).map((n): FinishedRun => ({ stage, stepCount, finishedAtMs: startMs + n * intervalMs }));
const planRuns = (count: number, stage = 'a') => range(count).map(() => ({ stage }));

it.each([
  ['nothing has finished', [], planRuns(100)],
  ['only a moment has been timed', finishRuns(100, 0, 10), planRuns(100)],
  ['only a few runs have been timed', finishRuns(6, 0, 5000), planRuns(100)],
  ['a stage has yet to be sampled', finishRuns(101, 0, 100), planRuns(100, 'b')],
  ['no run is pending', finishRuns(101, 0, 100), []],
])('gives no estimate when %s', (_name, finished, pending) => {
  expect(estimateRemainingMs(finished, pending)).toBeUndefined();
});

it('follows the recent pace, and not the slow start', () => {
  const finished = [...finishRuns(5, 0, 1000), ...finishRuns(100, 5000, 100)];
  expect(estimateRemainingMs(finished, planRuns(300))).toBeCloseTo(30_000);
});

it('allows for a stage whose runs are longer', () => {
  const finished = [...finishRuns(1, 0, 0, 'b', 300), ...finishRuns(100, 0, 100)];
  expect(estimateRemainingMs(finished, planRuns(100, 'b'))).toBeCloseTo(30_000);
});

it('estimates a stage in which every run fails', () => {
  const finished = finishRuns(101, 0, 100).map((run) => ({ ...run, stepCount: undefined }));
  expect(estimateRemainingMs(finished, planRuns(100))).toBeCloseTo(10_000);
});

it.each([
  [4000, 'A few seconds left.'],
  [37_000, 'About 40 seconds left.'],
  [56_000, 'About 1 minute left.'],
  [130_000, 'About 2 minutes left.'],
])('rounds %i ms to “%s”', (ms, expected) => {
  expect(formatTimeLeft(ms)).toBe(expected);
});
