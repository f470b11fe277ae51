// @module-tag slow

import { describe, expect, it } from 'vitest';
import { getMaxSubmissionNodeCount } from '../../../src/grader/exercise.ts';
import { buildFailureExplanation } from '../../../src/grader/explanation.ts';
import { loadExercise } from '../../../src/grader/library.ts';
import { createSandboxedProgram } from '../../../src/grader/sandbox/index.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';

async function runFirstSeed(id: string, source: string) {
  const { grader, stages } = await loadExercise(id);
  const runner = new SubmissionRunner(
    grader,
    await createSandboxedProgram(source, getMaxSubmissionNodeCount(grader)),
  );
  try {
    return runner.runSeed(stages[0]!.id, 1);
  } finally {
    runner.close();
  }
}

describe('exercises between callers and services', () => {
  it.each([
    ['circuit-breaker', 'ok', 'responses are accurate'],
    ['circuit-breaker', 'rejected', 'closed breaker allows calls'],
    ['bulkhead', 'rejected', 'free slots are used'],
    ['timeout-retry', 'timeout', 'responses are accurate'],
    ['saga', 'done', 'responses are accurate'],
    ['saga', 'undone', 'responses are accurate'],
    ['event-store', 'ok', 'one event per accepted request'],
    ['projection', { balance: 0, position: 0 }, 'the read model catches up'],
  ])('%s rejects a solution that only replies %j', async (id, answer, property) => {
    const source = `export const onClient = (node, request) => node.reply(request, ${JSON.stringify(answer)});`;
    expect(await runFirstSeed(id, source)).toMatchObject({ verdict: 'fail', property });
  });

  it('names the invalid field in a message to a service', async () => {
    const source = `export const onClient = (node, { key }) => node.send('stock', { type: 'Do', saga: key, step: '0' });`;
    expect(await runFirstSeed('saga', source)).toMatchObject({
      verdict: 'error',
      detail: expect.stringMatching(
        /Expected \{ type: 'Do', saga, step \}\. The field step must be a number/,
      ),
    });
  });
});

it("a timeline uses the preset's title only if the preset's faults remain", async () => {
  const { grader, starter } = await loadExercise('saga');
  const runner = new SubmissionRunner(grader, await createSandboxedProgram(starter, 1));
  const runConfig = runner.createRunConfig('recover', 1);
  const [fullTitle, shrunkTitle] = [runConfig, { ...runConfig, interventions: [] }].map(
    (config) => buildFailureExplanation(grader, runner.run(config, true), 'all or nothing')?.view.subtitle,
  );
  expect(fullTitle).toContain('The orchestrator crashes');
  expect(shrunkTitle).toBe('Saga · seed 1');
});
