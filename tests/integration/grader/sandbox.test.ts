import fc from 'fast-check';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { runAsRequester } from '../../../src/chat/request-context.ts';
import {
  createGradingService,
  type GradingLimits,
  loadExercise,
  type SubmissionGrade,
} from '../../../src/grader/index.ts';
import { planRuns } from '../../../src/grader/run-plan.ts';
import { createSandboxedProgram } from '../../../src/grader/sandbox/index.ts';
import { GradingTrialScheduler } from '../../../src/grader/seed-scheduler.ts';
import type { SeedGradingResult } from '../../../src/grader/submission-runner.ts';
import { createSampleCore, type TestCore } from '../../support/app/test-app.ts';
import { FAST_GRADING_LIMITS, getBuggyRaftSource } from '../../support/grader/grading.ts';
import { loadHostileSubmissions, submitHostileFile } from '../../support/grader/hostile-submissions.ts';

const { id, reference } = await loadExercise('leader-election');
const correctRequest = { exercise: id, source: reference };
let site: TestCore;
beforeAll(async () => {
  site = await createSampleCore({ gradingLimits: { ...FAST_GRADING_LIMITS, seeds: 2 } });
});
afterAll(async () => {
  await site.close();
  expect(site.errors).toEqual([]);
});

const runAs = <T>(name: string, work: () => T, signal?: AbortSignal) =>
  runAsRequester({ fairnessKey: [name, name], signal }, work);
function createLimitedGrading(limits: Partial<GradingLimits>) {
  const grading = createGradingService({ threads: 1, ...limits });
  onTestFinished(grading.close);
  return grading;
}

it('a grade does not depend on thread order or on where a time slice ends', { tags: 'slow' }, async () => {
  const failingRuns = fc.array(
    fc.tuple(
      fc.constantFrom('a', 'b', 'c'),
      fc.integer({ min: 1, max: 30 }),
      fc.constantFrom('fail', 'error'),
    ),
    { maxLength: 5 },
  );
  await fc.assert(
    fc.asyncProperty(
      failingRuns,
      fc.scheduler(),
      fc.integer({ min: 1, max: 9 }),
      async (runs, scheduler, sliceSize) => {
        const grade = async (threads: number, maxTrials: number) => {
          const seedScheduler = new GradingTrialScheduler(
            'x',
            planRuns(['a', 'b', 'c'], 90),
            {
              runTrials(trials) {
                const seeds = trials.slice(0, maxTrials).map(({ stage, seed }) => {
                  const verdict = runs.find(([s, n]) => s === stage && n === seed)?.[2] ?? 'pass';
                  // These differ between runs, so a run that doesn't count would change the grade if it were consulted.
                  const isCheckEnabled = { optional: stage === 'c' };
                  const diagnosis = { stages: seed % 2 ? ['a', 'b'] : ['b'], evidence: '' };
                  return {
                    seed,
                    verdict,
                    stage,
                    detail: stage,
                    wasChecked: {},
                    isCheckEnabled,
                    diagnosis,
                  } as unknown as SeedGradingResult;
                });
                return scheduler.schedule(Promise.resolve({ elapsedMs: 1, seedResults: seeds }));
              },
              explainFailure: (failed) =>
                scheduler.schedule(Promise.resolve({ ...failed, isDeterministic: true })),
              getStopReason: () => undefined,
            },
            [{ property: 'optional', reason: '' }],
          );
          await scheduler.waitFor(
            Promise.all(Array.from({ length: threads }, () => seedScheduler.runUntilDone())),
          );
          return seedScheduler.grade;
        };
        const sequentialGrade = await grade(1, 25);
        const [first] = runs.toSorted((a, b) => a[0].localeCompare(b[0]) || a[1] - b[1]);
        expect([sequentialGrade.stage, sequentialGrade.seed, sequentialGrade.verdict]).toEqual(
          first ?? ['c', null, 'pass'],
        );
        expect(await grade(4, sliceSize)).toEqual(sequentialGrade);
      },
    ),
  );
});

it('four threads give the same grade and counterexample as one', { tags: 'slow' }, async () => {
  const request = { exercise: 'raft', source: await getBuggyRaftSource() };
  const grade = (threads: number) => createLimitedGrading({ seeds: 30, threads }).grade(request);
  const expected = await grade(1);
  expect(expected.failure?.runConfig).toBeDefined();
  // A diff of two pictures would take minutes.
  const omitPicture = ({ failure, ...rest }: SubmissionGrade) => ({
    ...rest,
    ...failure,
    picture: undefined,
  });
  expect(omitPicture(await grade(4))).toEqual(omitPicture(expected));
});

it('long gradings do not block a short one, and no user has two at once [NET-6]', {
  tags: 'slow',
}, async () => {
  const controller = new AbortController();
  const long = ['Ana', 'Ben'].map((name) =>
    runAs(name, () => site.grading.grade({ ...correctRequest, seeds: 20_000 }), controller.signal).catch(
      (error) => error,
    ),
  );
  await expect(runAs('Ana', () => site.grading.grade(correctRequest))).rejects.toThrow('still being tested');
  expect((await runAs('Cleo', () => site.grading.grade(correctRequest))).verdict).toBe('pass');
  controller.abort('cancelled');
  expect(await Promise.all(long)).toEqual(['cancelled', 'cancelled']);
});

it('a submission on four threads leaves a turn for the next learner', { tags: 'slow' }, async () => {
  const grading = createLimitedGrading({ seeds: 2, threads: 4 });
  const controller = new AbortController();
  const { promise: started, resolve: onProgress } = Promise.withResolvers();
  const long = runAs(
    'Ana',
    () => grading.grade({ ...correctRequest, seeds: 20_000, onProgress }),
    controller.signal,
  ).catch((error) => error);
  await started;
  expect((await runAs('Ben', () => grading.grade(correctRequest))).verdict).toBe('pass');
  controller.abort('canceled');
  expect(await long).toBe('canceled');
});

it('a grading that is canceled after a failure was shown ends with that failure', {
  tags: 'slow',
}, async () => {
  const controller = new AbortController();
  const source = 'export const onStart = (node) => node.become("leader", 1);';
  const grade = await runAs(
    'Ana',
    () =>
      site.grading.grade({
        ...correctRequest,
        source,
        seeds: 20_000,
        onProgress: ({ failure }) => failure && controller.abort(),
      }),
    controller.signal,
  );
  expect(grade).toMatchObject({ verdict: 'fail', property: 'one leader per term' });
});

it("a cancellation that races with its result does not end another user's grading", {
  tags: 'slow',
}, async () => {
  const short = { ...correctRequest, seeds: 1 };
  await site.grading.grade(short);
  const controller = new AbortController();
  const canceled = runAs('Ana', () => site.grading.grade(short), controller.signal).catch(() => {});
  const other = runAs('Ben', () => site.grading.grade({ ...correctRequest, seeds: 6 }));
  await new Promise((resolve) => process.nextTick(resolve));
  // Block the main thread so that the worker's response arrives but is not read yet.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  controller.abort();
  expect((await other).verdict).toBe('pass');
  await canceled;
});

it('running out of compute budget is not a pass', { tags: 'slow' }, async () => {
  const grade = await createLimitedGrading({ budgetMs: 1 }).grade(correctRequest);
  expect(grade).toMatchObject({
    verdict: 'error',
    done: [],
    detail: expect.stringContaining('reached the limit of'),
  });
  expect(grade.seeds).toBeLessThanOrEqual(2);
});

it('the watchdog terminates a thread in which a step takes too long [CODE-1]', async () => {
  const source = 'export function onStart() { for (let i = 0; i < 1e6; i++) String(i / 7); }';
  expect(
    (await createLimitedGrading({ eventTimeoutMs: 20 }).grade({ ...correctRequest, source })).detail,
  ).toContain('did not finish within');
});

it('a nondeterministic program does not pass, and the message says why', { tags: 'slow' }, async () => {
  const source = reference.replace(
    /function onStart.*\{/,
    '$& console.log({ toJSON: () => node.random() });',
  );
  expect(await site.grading.grade({ ...correctRequest, source })).toMatchObject({
    verdict: 'error',
    detail: expect.stringContaining('Common causes'),
  });
});

it('plain data arrives exactly as it was when it was sent', { tags: 'slow' }, async () => {
  const program = await createSandboxedProgram(
    `
    export function onClient(node, { value }) { const m = [value, value]; node.send('n2', m); m.pop(); }
    export function onMessage(node, _, m) { node.reply(1, m); }`,
    2,
  );
  const at = { now: 0, random: 0 };
  program.beginRun({ nodes: ['n1', 'n2'], otherNodes: [], isRecorded: true });
  for (const node of ['n1', 'n2']) program.handleEvent(node, { ...at, kind: 'start' });
  fc.assert(
    fc.property(fc.json({ stringUnit: 'binary' }), (text) => {
      const value = JSON.parse(text);
      const [sent] = program.handleEvent('n1', {
        ...at,
        kind: 'client',
        request: { id: 1, client: 'c1', op: '', key: '', value },
      });
      const { body } = sent as { body: unknown };
      expect(program.handleEvent('n2', { ...at, kind: 'message', from: 'n1', body })).toEqual([
        { do: 'reply', id: 1, value: [value, value] },
      ]);
    }),
    { examples: [['{"__proto__":{"a":1}}']] },
  );
  const request = { id: 1, client: 'c1', op: '', key: '', value: 'é'.repeat(250_000) };
  expect(() => program.handleEvent('n1', { ...at, kind: 'client', request })).toThrow('at most 500 kB');
});

it('no submitted code runs before the glue code is in place', { tags: 'slow' }, async () => {
  await expect(createSandboxedProgram('0 <!--x + `\n}, function () { //`', 1)).rejects.toThrow(
    'Loading the file',
  );
});

it('a reused sandbox retains nothing from the previous submission [CODE-1]', { tags: 'slow' }, async () => {
  for (const name of ['Ana', 'Ben']) {
    const program = await createSandboxedProgram(
      `export function onStart(node) { node.reply(1, [[].left, '${name}']); Array.prototype.left = 1; }`,
      1,
    );
    const begin = () => program.beginRun({ nodes: ['n1'], otherNodes: [], isRecorded: false });
    begin();
    expect(program.handleEvent('n1', { kind: 'start', now: 0, random: 0 })).toMatchObject([
      { value: [null, name] },
    ]);
    program.close();
    expect(begin).toThrow('closed');
  }
});

// `npm run bench -- hostile` submits all of the files.
const lastOfEachKind = [...new Map(loadHostileSubmissions().map((file) => [file.kind, file])).values()];
it.each(lastOfEachKind)(
  'a hostile file gets a clear verdict: $kind [CODE-1]',
  { tags: 'slow' },
  async (hostile) => {
    const { clear, replyText, waits } = await submitHostileFile(site.bot, hostile);
    expect(clear, replyText).toBe(true);
    expect(waits.every(Number.isFinite)).toBe(true);
  },
);
