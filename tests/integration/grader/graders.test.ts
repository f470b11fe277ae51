import { describe, expect, it } from 'vitest';
import { listExerciseIds } from '../../../src/grader/library.ts';
import {
  type GraderSelfTestResult,
  testCorrectSolutions,
  testIncorrectSolutions,
} from '../../../src/grader/self-test.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

async function expectAllProven(rows: AsyncIterable<GraderSelfTestResult>): Promise<number> {
  const all: GraderSelfTestResult[] = [];
  for await (const row of rows) all.push(row);
  expect(all.filter((row) => !row.isAsExpected)).toEqual([]);
  return all.length;
}

// For a thorough test of the correct solutions, run `npm run -s grade -- --table --seeds 1000`.
describe.each(sampleSweep(listExerciseIds(), 6))('%s', (id) => {
  it('rejects the starter and two trivial solutions, and catches at least four mutants with the expected property', async () => {
    expect(await expectAllProven(testIncorrectSolutions(id, { direct: true }))).toBeGreaterThanOrEqual(7);
  });

  it('accepts the reference and an alternative solution in every preset', async () => {
    expect(await expectAllProven(testCorrectSolutions(id))).toBeGreaterThanOrEqual(2);
  });
});
