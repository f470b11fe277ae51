/** Tests the simulations that run during an interview: the candidate's design, or a protocol behind the problem. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { parseRunnableDesign, runDesignWithWorstFault } from '../../../../src/design/verdict/evaluate.ts';
import design from '../../../../src/features/design/commands/index.ts';
import { designJob } from '../../../../src/features/design/jobs.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { draftDesignFromComponents } from '../../../../src/features/interview/lab/design-draft.ts';
import { createPredictionQuestion } from '../../../../src/features/interview/lab/prediction.ts';
import { INTERVIEW_STAGES } from '../../../../src/features/interview/stages.ts';
import { runTimelineImageJob } from '../../../../src/features/run-view/jobs.ts';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import { summarizeRun } from '../../../../src/sim/summary.ts';
import {
  findOptionLetter,
  getProblem,
  loadOwnInterview,
  skipToStage,
  startMockInterview,
  writeInThread,
} from '../../../support/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';
import { PIXEL_PICTURE, stubAllJobs } from '../../../support/workers.ts';

let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [mock, design], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

/** This problem has a low peak rate, which keeps the simulations short. */
const PROBLEM_ID = 'video-upload';
/** This problem's peak rate is enough to overload a small design. */
const BUSIER_PROBLEM_ID = 'web-crawler';

/** The database has no standby, so its failure stops every request. */
const createShopDesign = (concurrency = 100) => `people: client, 40/s
web: service, 4 instances, concurrency ${concurrency}, 20 ms
orders: database, no standby
people -> web -> orders`;

async function startAtDesign(problemId = PROBLEM_ID): Promise<void> {
  await startMockInterview(ana, problemId);
  await skipToStage(ana, 'design');
}
const countImages = () => ana.reply?.blocks.filter(({ kind }) => kind === 'image').length;
const listOutcomes = async (kind: string) =>
  (await loadOwnInterview(ana)).state.checks.flatMap((check) => (check.kind === kind ? check.outcome : []));

it('runs the design that was entered at the problem’s load, and counts its latest version', async () => {
  await startAtDesign(BUSIER_PROBLEM_ID);
  await ana.fill('Answer', { words: 'A load balancer, some servers, Redis and a Postgres database.' });
  expect(ana.form('Enter design').fields[0]?.value).toMatch(/balancer -> api.*api -> store: on a miss/s);
  expect(await ana.fill('Enter design', { text: 'web: service' })).toMatch(
    /The design has no client.*web: service/s,
  );

  // This design would be ample for the 40 requests per second that it states.
  const peakRate = getProblem(BUSIER_PROBLEM_ID).peakRate.toLocaleString('en-US');
  const undersized = await ana.fill('Back to form', { text: createShopDesign(1) });
  expect(undersized).toContain(`this problem’s peak of ${peakRate} requests per second`);
  expect([countImages(), await listOutcomes('design')]).toEqual([1, ['wrong']]);

  const stored = String(ana.form('Edit design').fields[0]?.value);
  const text = stored.replace('concurrency 1,', 'concurrency 100,');
  expect(await ana.fill('Edit design', { text })).toContain('your design meets the SLOs');
  expect(await listOutcomes('design')).toEqual(['right']);
});

it('never runs a design that the candidate only described', async () => {
  const run = vi.spyOn(site.workers, 'run');
  await startAtDesign('rate-limiter');
  await writeInThread(
    ana,
    'The gateway keeps its counters in Redis and its rules in Postgres, and it fails open.',
  );
  expect(await skipToStage(ana, 'failure')).toContain(INTERVIEW_STAGES.failure.openingPrompts[0]);
  expect(run).not.toHaveBeenCalledWith(designJob, expect.anything());

  // A design that arrives late is still the one that is tested and then broken.
  site.workers.stub(designJob, () => Promise.reject(new JobTimeoutError(10_000)));
  await ana.fill('Enter design', {
    text: 'users: client, 500/s\ngateway: service, 40 instances\ncounters: cache, 4 instances\nusers -> gateway -> counters',
  });
  const { runConfig } = run.mock.calls.find(([job]) => job === designJob)![1] as {
    runConfig: { text: string };
  };
  expect(parseRunnableDesign(runConfig.text).design.components.map(({ name }) => name)).toEqual([
    'users',
    'gateway',
    'counters',
  ]);
  expect(runConfig.text).toMatch(/users: client, 200,?000\/s/);
});

it('runs a design that is typed as a message, and fails one that stores nothing', async () => {
  await startAtDesign();
  const message = '```\npeople: client, 40/s\nweb: service, 40 instances\npeople -> web\n```';
  expect(await writeInThread(ana, message)).toContain('No request reaches a data store');
  expect(await listOutcomes('design')).toEqual(['wrong']);
});

it.each([
  ['web: service, 5,000 instances\norders: database', 'times what this load needs'],
  ['web: service, 4 instances\norders: cache', 'No request reaches durable storage'],
])('fails a design that takes a shortcut: %s', async (components, reason) => {
  await startAtDesign();
  const text = `people: client, 20/s, write-only\n${components}\npeople -> web -> orders`;
  expect(await ana.fill('Enter design', { text })).toContain(reason);
  expect(await listOutcomes('design')).toEqual(['wrong']);
});

it('stops at the fault, and grades the prediction by the run that it then reveals', async () => {
  await startAtDesign();
  await ana.fill('Enter design', { text: createShopDesign() });
  const prompt = await skipToStage(ana, 'failure');
  expect(prompt).toMatch(/orders loses 1 instance.*What happens next.*\*\*D\.\*\* More than 25%/s);
  expect(prompt).not.toMatch(/Bottleneck|missed|failed/);
  expect(countImages()).toBe(1);

  const revealed = await ana.press('D');
  expect(revealed).toMatch(
    /That’s right\. During the fault.*Here is what happened.*Bottleneck: the orders database/s,
  );
  expect(revealed).toContain(INTERVIEW_STAGES.failure.openingPrompts[0]);
  expect([countImages(), await listOutcomes('prediction')]).toEqual([1, ['right']]);
  await writeInThread(ana, 'We should have alarms.');
  expect(countImages()).toBe(0);
});

it('draws the partial picture from the same run that is later revealed', () => {
  const [partialRun, fullRun] = [true, false].map(
    (upTo) => runDesignWithWorstFault({ text: createShopDesign(), seed: 1, faults: [] }, upTo).trial.runs[0]!,
  );
  const countSent = ({ clients, sampleTimesMs }: NonNullable<typeof partialRun>) =>
    clients[0]!.series.sent.filter((_, i) => sampleTimesMs[i]! <= 14_400).reduce((a, b) => a + b);
  expect(partialRun!.sampleTimesMs.at(-1)).toBe(20_000);
  expect(countSent(partialRun!)).toBe(countSent(fullRun!));
});

it.each([
  [0, 1, [true, false, false, false]],
  [0, 20, [false, true, false, false]],
  [0.05, 1, [false, false, true, false]],
  [0.3, 1, [false, false, true, true]],
  [1, 1, [false, false, false, true]],
])(
  'accepts a neighboring prediction only near a boundary: error rate %d, slowdown %d',
  (errorRate, slowdown, accepted) => {
    const { options } = createPredictionQuestion({ errorRate, slowdown });
    expect(options.map(({ isCorrect }) => isCorrect)).toEqual(accepted);
  },
);

it('drafts a runnable design for every problem, whichever components were mentioned', () => {
  for (const { id } of getProblemCatalog().problems)
    for (const codes of id === BUSIER_PROBLEM_ID ? ['', ...'cbmdsqkop'] : ['', 'cbmdsqkop'])
      parseRunnableDesign(draftDesignFromComponents(codes, site.services.designs.get(id)!.working.design));
});

it('continues without a verdict when a simulation times out', async () => {
  await startAtDesign();
  await ana.fill('Enter design', { text: createShopDesign() });
  site.workers.stub(designJob, () => Promise.reject(new JobTimeoutError(10_000)));
  const opening = await skipToStage(ana, 'failure');
  expect(opening).toContain('I couldn’t run the simulation');
  expect(opening).toContain(INTERVIEW_STAGES.failure.openingPrompts[0]);
  expect(await writeInThread(ana, createShopDesign())).toContain('it doesn’t count for or against you');
  expect([await listOutcomes('design'), await listOutcomes('prediction')]).toEqual([['undetermined'], []]);
});

it('lets a human interviewer decide when to reveal the outcome', async () => {
  await startMockInterview(ana, `pair ${PROBLEM_ID}`);
  const ben = Object.assign(new TestUser(() => site, 'Ben'), { reply: ana.reply, thread: ana.thread });
  await ben.press('Join as interviewer');
  ana.reply = ben.reply;
  await skipToStage(ana, 'design');
  await ana.fill('Enter design', { text: createShopDesign() });
  expect(await skipToStage(ana, 'failure')).toContain('orders loses 1 instance');
  expect(await ana.fill('Answer', { words: 'Nobody can order.' })).not.toContain('Bottleneck');
  ben.reply = ana.reply;
  expect(await ben.press('Show result')).toContain('Bottleneck: the orders database');
  await ben.press('Next section');
  expect(await ben.press('Interviewer guide')).toContain(
    getProblem(PROBLEM_ID).rubric.principles[0]!.question,
  );
});

it('runs a protocol up to the key moment and then to the end if no design was entered', async () => {
  const scenarios = await loadScenarios();
  const rendered: [seed: number, until: number | undefined][] = [];
  stubAllJobs(site.workers, scenarios).stub(runTimelineImageJob, ({ runConfig, ...options }) => {
    rendered.push([runConfig.seed, options.until]);
    return { picture: PIXEL_PICTURE, summary: summarizeRun(scenarios.run(runConfig), options) };
  });
  // Consecutive interviews take turns among a problem's protocols.
  const problemIds = getProblemCatalog().problems.flatMap(({ id, protocols }) => protocols.map(() => id));
  expect(problemIds).not.toEqual([]);
  for (const id of problemIds) {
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
