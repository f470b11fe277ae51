import { expect, it } from 'vitest';
import { buildFailureExplanation } from '../../../src/grader/explanation.ts';
import { createNativeProgram } from '../../../src/grader/javascript/native.ts';
import { loadExercise } from '../../../src/grader/library.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';

async function gradeMutant(id: string, stage: string, seed: number) {
  const { grader, mutants } = await loadExercise('snapshot-isolation');
  const { source } = mutants.find((mutant) => mutant.id === id)!;
  const runner = new SubmissionRunner(grader, createNativeProgram(source, 1));
  try {
    const result = runner.runSeed(stage, seed);
    if (result.verdict !== 'fail') throw new Error(`Expected ${id} to fail a check.`);
    return {
      ...result,
      explanation: buildFailureExplanation(grader, runner.run(result.runConfig, true), result.property)!,
    };
  } finally {
    runner.close();
  }
}

it.each([
  ['writes-in-place', 'read-committed', 1, /^Dirty read: T2 read x=11, which T1 .* rolled back/],
  ['aborts-everything', 'read-committed', 1, /^Needless abort: T2/],
  ['aborts-both-writers', 'read-committed', 3, /^Every conflicting transaction was aborted: T1 .* T2/],
  ['one-at-a-time', 'read-committed', 4, /^Needless wait: T2’s request “begin”/],
  ['no-snapshot', 'snapshot', 1, /^Read skew .*T1.*T2/],
  ['no-snapshot', 'snapshot', 2, /^Non-repeatable read.*T1/],
  ['last-committer-wins', 'snapshot', 3, /^Lost update .*T2.*T1/],
  ['checks-only-two-way-conflicts', 'serializable', 4, /^Read-only transaction anomaly .*T3/],
  ['persists-key-by-key', 'durable', 3, /^A commit was not fully recovered: T2 read x=11.*T2 read y=0/],
])('explains why %s fails %s with seed %i', async (id, stage, seed, explanation) => {
  expect((await gradeMutant(id, stage, seed)).detail).toMatch(explanation);
});

it('draws the writes and commits of a write skew along with its reads', async () => {
  const { view } = (await gradeMutant('allows-write-skew', 'serializable', 1)).explanation;
  expect(
    view.processes.map(({ process, operations }) => [process, ...operations.map(({ labels }) => labels[0])]),
  ).toEqual([
    ['T1', 'read y → 0', 'write x=11', 'commit → committed'],
    ['T2', 'read x → 0', 'write y=21', 'commit → committed'],
  ]);
});
