/** Tests the simulation of a protocol behind the problem, which opens the failure section. */

import { summarizeRun } from '@quorum/sim';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { questionGenerationJob } from '../../../../src/content/questions/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { INTERVIEW_STAGES } from '../../../../src/features/interview/stages.ts';
import { runTimelineImageJob } from '../../../../src/features/run-view/jobs.ts';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import {
  findOptionLetter,
  getProblem,
  loadOwnInterview,
  skipToStage,
  startMockInterview,
} from '../../../support/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';
import { PIXEL_PICTURE, stubAllJobs } from '../../../support/workers.ts';

let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [mock], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

const PROBLEM_ID = getProblemCatalog().problems.find(({ protocols }) => protocols.length > 0)!.id;

it('continues without a prediction when the simulation times out', async () => {
  await startMockInterview(ana, PROBLEM_ID);
  site.workers.stub(questionGenerationJob, () => Promise.reject(new JobTimeoutError(10_000)));
  const opening = await skipToStage(ana, 'failure');
  expect(opening).toContain('I couldn’t run the simulation');
  expect(opening).toContain(INTERVIEW_STAGES.failure.openingPrompts[0]);
  expect((await loadOwnInterview(ana)).state.checks).toEqual([]);
});

it('lets a human interviewer decide when to reveal the outcome', async () => {
  stubAllJobs(site.workers, await loadScenarios());
  await startMockInterview(ana, `pair ${PROBLEM_ID}`);
  const ben = Object.assign(new TestUser(() => site, 'Ben'), { reply: ana.reply, thread: ana.thread });
  await ben.press('Join as interviewer');
  await ben.press('Start interview');
  ana.reply = ben.reply;
  expect(await skipToStage(ana, 'failure')).toContain('predict what its fault does');
  await ana.press('More');
  await ana.fill('Answer', { words: 'Nobody can order.' });
  ben.reply = ana.reply;
  expect(await ana.press('Simulation')).not.toContain('Step through the run');
  const { solution } = (await loadOwnInterview(ana)).state.faultRun!.question!;
  expect(await ben.press('Show result')).toContain('shows what happened');
  ana.reply = ben.reply;
  expect(await ana.press('Simulation')).toContain(`**${solution}**\n[Step through the run]`);
  await ben.press('Next section');
  expect(await ben.press('Interviewer guide')).toContain(
    getProblem(PROBLEM_ID).rubric.principles[0]!.question,
  );
});

it('runs a protocol up to the key moment and then to the end', async () => {
  const scenarios = await loadScenarios();
  const rendered: [seed: number, until: number | undefined][] = [];
  stubAllJobs(site.workers, scenarios).stub(runTimelineImageJob, ({ runConfig, ...options }) => {
    rendered.push([runConfig.seed, options.until]);
    return { picture: PIXEL_PICTURE, summary: summarizeRun(scenarios.run(runConfig), options) };
  });
  // Consecutive interviews take turns among a problem's protocols.
  const problemIds = getProblemCatalog().problems.flatMap(({ id, protocols }) => protocols.map(() => id));
  expect(problemIds).not.toEqual([]);
  for (const [index, id] of problemIds.entries()) {
    // A retake would leave out the run.
    ana = new TestUser(() => site, `Candidate ${index}`);
    await startMockInterview(ana, id);
    expect(await skipToStage(ana, 'failure')).toMatch(/Here is a run of a protocol.*\*\*B\.\*\*/s);
    const letter = findOptionLetter((await loadOwnInterview(ana)).state, true);
    expect(await ana.press(letter)).toMatch(/That’s right.*Here is what happened.*Step through the run/s);
    const [first, second] = rendered.splice(0);
    expect(first![1]).toBeGreaterThan(0);
    expect(second).toEqual([first![0], undefined]);
    await ana.press('End interview');
  }
});
