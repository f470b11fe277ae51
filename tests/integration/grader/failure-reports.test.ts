import type { LiveSimulationState } from '@quorum/sim';
import { range } from 'es-toolkit/math';
import { describe, expect, it } from 'vitest';
import { getMaxSubmissionNodeCount } from '../../../src/grader/exercise.ts';
import { buildFailureExplanation } from '../../../src/grader/explanation.ts';
import { recordFailurePlayback } from '../../../src/grader/failure-playback.ts';
import { createNativeProgram } from '../../../src/grader/javascript/native.ts';
import { listExerciseIds, loadExercise } from '../../../src/grader/library.ts';
import { formatRunTrace } from '../../../src/grader/run-trace.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';
import { IS_FULL_SWEEP } from '../../support/runner/sweep.ts';

/** Returns everything that a learner is shown about a mutant's first failing run, starting with its known one. */
async function reportMutant(exerciseId: string, mutantId: string) {
  const { grader, mutants } = await loadExercise(exerciseId);
  const { source, breaks, knownFailingRun } = mutants.find(({ id }) => id === mutantId)!;
  const runner = new SubmissionRunner(grader, createNativeProgram(source, getMaxSubmissionNodeCount(grader)));
  const stages = knownFailingRun ? [knownFailingRun.stage] : Object.keys(grader.stages);
  try {
    for (const seed of [knownFailingRun?.seed ?? 1, ...range(1, 1000)])
      for (const stage of stages) {
        const result = runner.runSeed(stage, seed);
        if (result.verdict !== 'fail' || result.property !== breaks) continue;
        const run = runner.run(result.runConfig, true);
        return {
          run,
          verdict: run.verdicts.find(({ property }) => property === breaks)!,
          trace: runner.trace(result.runConfig, breaks),
          playback: recordFailurePlayback(runner, result.runConfig, breaks),
          view: buildFailureExplanation(grader, run, breaks)!.view,
        };
      }
    throw new Error(`${mutantId} was not caught`);
  } finally {
    runner.close();
  }
}

describe.each(IS_FULL_SWEEP ? listExerciseIds() : ['two-phase-commit'])('%s', async (id) => {
  const { mutants } = await loadExercise(id);

  it.each(mutants.map((mutant) => mutant.id))('%s is shown up to its violation', async (mutantId) => {
    const { run, verdict, trace, playback, view } = await reportMutant(id, mutantId);
    const { at, kind } = trace.at(-1)!;
    expect(kind).toBe('failure');
    // These checks judge the whole history when the run ends, so the part that the trace shows must be enough to fail.
    if (at < verdict.at! || id === 'snapshot-isolation') {
      const monitor = run.scenario.properties[verdict.property]!.monitor!(run.params);
      const world = {} as LiveSimulationState;
      for (const event of run.events)
        if (event.at <= at && monitor.eventKinds!.includes(event.kind)) monitor.event!(event, world);
      expect(monitor.end!(world)).toBeDefined();
    }
    if (playback) {
      expect(playback.durationUs).toBeGreaterThanOrEqual(at);
      expect(playback.keyMoments.find((moment) => moment.kind === 'violation')?.at).toBe(at);
    }
    if (verdict.kind === 'always' && at < run.durationUs) expect(view.toUs).toBeGreaterThanOrEqual(at);
    const sentTypes = run.events.flatMap((event) => (event.kind === 'send' ? event.type : []));
    for (const { label } of view.legend.messages) expect(sentTypes).toContain(label);
  });
});

it('a late Abort is in the trace, and looks like no other message in the diagram', async () => {
  const { trace, view } = await reportMutant('two-phase-commit', 'any-message-is-an-ack');
  expect(formatRunTrace(trace.slice(-5))).toMatch(/receives #\d+ Abort .*\n[\s\S]*✗/);
  expect(view.messages.map(({ label }) => label)).toContainEqual(expect.stringMatching(/^Abort tx t\d+$/));
  const styles = view.legend.messages.map(({ style }) => style);
  expect(styles).toEqual([...new Set(styles)]);
});

it('the trace says which disk write a crash lost', async () => {
  const { trace } = await reportMutant('two-phase-commit', 'replies-before-persist');
  expect(formatRunTrace(trace)).toMatch(
    / ([\d.]+ ms) +coordinator +starts a disk write[\s\S]*lost the disk write from \1/,
  );
});

it('the trace has the entries that a node applied', { tags: 'slow' }, async () => {
  const { trace } = await reportMutant('raft', 'one-is-enough');
  expect(formatRunTrace(trace)).toMatch(/ applies index \d+: /);
});
