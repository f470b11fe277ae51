import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { encodeDiscordReply as discord } from '../../../../adapters/discord/encode.ts';
import {
  packBlocksIntoSlackMessages,
  encodeSlackBlocks as slack,
} from '../../../../adapters/slack/encode.ts';
import { type MessageBlock, toPlainText } from '../../../../src/chat/index.ts';
import { evaluateCertificateRequirements } from '../../../../src/features/exam/views/requirements.ts';
import type {
  ExerciseDetails,
  FailingRun,
  SubmissionResult,
} from '../../../../src/features/exercises/api.ts';
import {
  renderExercise,
  renderExerciseHints,
  renderExerciseStage,
} from '../../../../src/features/exercises/views/exercise.ts';
import { listExerciseIds, loadExercise } from '../../../../src/grader/index.ts';
import { encodeLocalGradeToken } from '../../../../src/grader/submission-code.ts';
import { startWorkers } from '../../../../src/infra/start-workers.ts';
import { inOrder } from '../../../support/app/replies.ts';
import {
  cacheGrades,
  createUnpublishedSolution,
  FAST_GRADING_LIMITS,
  getBuggyRaftSource,
} from '../../../support/grader/grading.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { eraseData } from '../../../support/group/steps.ts';

const workers = startWorkers();
afterAll(() => workers.close());

let group: TestGroup;
beforeEach(async () => {
  group = await TestGroup.open({ platform: 'page', workers, gradingLimits: FAST_GRADING_LIMITS });
  cacheGrades(group.services.grading);
});

const submitSource = async (user: Member, source: string, id = 'leader-election') => {
  await user.run(`/exercise submit ${id}`);
  return user.fill('Submit', { source });
};
const getPoints = async (user: Member) =>
  group.store.leaderboards.sumPoints({ scope: 'page:page' }, await user.getLearnerId());
/** Counts the messages on whichever platform needs the most. */
const countMessages = (blocks: readonly MessageBlock[]) =>
  Math.max(
    discord(blocks, { extras: 'first' }).parts.length,
    packBlocksIntoSlackMessages(slack(blocks, () => 'F1')).length,
  );

it('shows the task, a starter file, and one hint at a time', async () => {
  const ana = group.join('Ana');
  expect(await ana.run('/exercise')).toContain('**Leader election** `leader-election` · level 3');
  expect(countMessages(ana.reply!.blocks)).toBe(1);
  expect(await ana.run('/exercise show Leader-election')).toMatch(/^Leader election\n[\s\S]*\[Submit\]/);
  expect(ana.readFile('.ts')).toContain('onMessage');
  expect(await ana.press('Hint')).toMatch(/\n1\. .*\n\[Submit\] \[Next hint\]$/);
  expect(await ana.press('Next hint')).toMatch(/\n1\. .*\n2\. /);
  await expect(ana.run('/exercise submit leader')).rejects.toThrow('[Leader election]');
});

it.each(listExerciseIds())(
  '%s fits every platform: a stage or its hints in one message, and the task in three',
  async (id) => {
    const exercise = await loadExercise(id);
    for (const [passedStageCount, stage] of exercise.stages.entries()) {
      expect(countMessages(renderExercise({ exercise, attempts: [], passedStageCount }))).toBeLessThanOrEqual(
        3,
      );
      expect(countMessages(renderExerciseStage(exercise, stage.id))).toBe(1);
      expect(
        countMessages(renderExerciseHints(exercise, { exerciseId: id, stageId: stage.id, hintsShown: 99 })),
      ).toBe(1);
      // No chat platform renders Markdown tables.
      expect(`${exercise.brief}\n${stage.markdown}`).not.toMatch(/^\|[-:| ]+\|$/m);
    }
  },
);

it('a passed stage unlocks the next and earns points once, and a failure can be reopened and feeds the review', {
  tags: 'slow',
}, async () => {
  const [ben, cleo] = [group.join('Ben'), group.join('Cleo')];
  expect(await ben.run('/exercise show raft')).toContain('🔒 2. Replicate the log');
  const passText = await submitSource(ben, await getBuggyRaftSource(), 'raft');
  expect(passText).toMatch(
    inOrder('1 of 5 stages passed', '✓ Elect', '+10 points', 'Implement log replication'),
  );
  expect(passText).not.toContain('✗');
  expect(await ben.run('/exercise status')).toMatch(/1 of 5 stages in TypeScript, 1 attempt$/m);
  const review = await group.services.learning.startReview(await ben.loadLearner(), 5, group.now);
  expect(review?.sessionItem.session.questions).toEqual(Array(2).fill(expect.stringContaining('raft')));

  const replyText = await submitSource(ben, await getBuggyRaftSource(), 'raft');
  expect(replyText).toMatch(/✓ Elect.*\n✗ \*\*Replicate the log\*\*: 1 of 2 runs passed\n🔒/);
  expect(countMessages(ben.reply!.blocks)).toBe(1);
  const trace = ben.readFile('.txt');
  expect(trace).toMatch(/ sends #\d+ [\s\S]*✗ The check/);
  expect(replyText).toMatch(/--stage \S+ --seed \d+ --trace/);
  expect(await ben.run('/exercise show raft')).toMatch(/✓ 1\. .*\n\*\*2\. Replicate the log/);

  const reopenCommand = /\/exercise show \w+/.exec(replyText)![0];
  expect((await cleo.run(reopenCommand)).split('\n', 3)).toEqual(replyText.split('\n', 3));
  await expect(cleo.press('Get trace')).rejects.toThrow('Only the author');
  await ben.run(reopenCommand);
  await ben.press('Get trace');
  expect(ben.readFile('.txt')).toBe(trace);
  await cleo.run(reopenCommand);

  expect(await submitSource(ben, await createUnpublishedSolution('raft'), 'raft')).toMatch(
    /\+30 points.*limit of 40/,
  );
  await group.store.answers.rebuildActivity();
  expect(await getPoints(ben)).toBe(40);
  expect(await ben.run('/progress')).toContain('**40** total');

  await ben.run('/privacy export');
  expect(ben.readFile('.json')).toContain('const majorityIndex = matchIndexes[0]');
  await eraseData(ben);
  await expect(cleo.press('Step ▶')).rejects.toThrow('no longer available');
});

it('a local grade is labeled and earns nothing, and a stage that failed before earns less', {
  tags: 'slow',
}, async () => {
  const dan = group.join('Dan');
  const exercise = await loadExercise('leader-election');
  expect(await submitSource(dan, 'export const onStart = (node) => node.become("leader", 1);')).toContain(
    'n1 and n2 both',
  );
  const passedStageIds = exercise.stages.map(({ id }) => id);
  const localGrade = {
    exercise: exercise.id,
    language: 'java',
    done: passedStageIds,
    passed: 9999,
    seeds: 9999,
  } as const;
  await submitSource(dan, encodeLocalGradeToken(localGrade));
  expect(await dan.run('/exercise status')).toMatch(/^0 of .*\n.*solved \(graded locally\) in Java/);
  expect(await getPoints(dan)).toBe(0);
  for (const _ of [1, 2]) await submitSource(dan, await createUnpublishedSolution(exercise.id));
  expect(await getPoints(dan)).toBe(10 * passedStageIds.length);
});

it('a published solution is graded and identified, but does not count', { tags: 'slow' }, async () => {
  const gus = group.join('Gus');
  const [other] = Object.values((await loadExercise('bulkhead')).alternativeSolutions);
  const copy = `/* by Gus */${other!.replaceAll(';\n', ' ; // mine\r\n').replaceAll(/\bnode\b/g, 'self')};\nconst mine = true;`;
  expect(await submitSource(gus, copy, 'bulkhead')).toMatch(
    /published solution passes\n✓.*doesn’t count toward leaderboards/s,
  );
  expect(await getPoints(gus)).toBe(0);
  expect(await group.store.exerciseAttempts.listByLearner(await gus.getLearnerId())).toEqual([]);
});

it('reports an error with its line, and offers the form again after an empty submission', {
  tags: 'slow',
}, async () => {
  const eva = group.join('Eva');
  expect(await submitSource(eva, '\nexport default class {\n  onStart() { for (;;); }\n}')).toMatch(
    /Line 3: onStart on n1 did not finish.*\nonStart\(\) \{ for/,
  );
  await expect(submitSource(eva, '')).rejects.toThrow(inOrder('empty', '.ts, .js'));
});

it('an exception comes with its seed, the learner’s frames and a trace of what they printed', async () => {
  const ida = group.join('Ida');
  const source =
    'function fail() { throw new Error("no"); }\nexport function onStart() { console.log("up"); fail(); }';
  expect(await submitSource(ida, source)).toMatch(
    /at fail \(solution.ts:1\)\nat onStart \(solution.ts:2\)[\s\S]*--seed 1/,
  );
  expect(ida.readFile('.txt')).toMatch(/n1 {2}\| up\n.*✗ onStart on n1: Error: no/);
});

it('runs an example in chat and in the web app, within the limits of a submission, and records nothing', {
  tags: 'slow',
}, async () => {
  const joe = group.join('Joe');
  const runSource = async (source: string) => {
    await joe.run('/exercise show vector-clock');
    return joe.fill('Run an example', { source });
  };
  const source = await createUnpublishedSolution('vector-clock');
  expect(await runSource(source)).toMatch(inOrder('the example passed', 'one run of stage 1'));
  expect(joe.readFile('.txt')).toContain(' requests ');
  expect(await runSource('export function onStart() { for (;;); }')).toContain('did not finish');
  const solution = { exercise: 'vector-clock', language: 'typescript', source: 'export const = 1;' };
  expect(await joe.callEndpoint('exercise/run', solution)).toMatchObject({
    problem: { line: 1 },
    trace: [],
  });
  expect(await group.store.exerciseAttempts.listByLearner(await joe.getLearnerId())).toEqual([]);
  expect(await getPoints(joe)).toBe(0);
});

it('an internal error is reported as such, is not an attempt, and returns the pasted code', async () => {
  const finn = group.join('Finn');
  vi.spyOn(group.services.grading, 'grade').mockRejectedValueOnce(new Error('a checker threw'));
  await expect(submitSource(finn, 'my code')).rejects.toThrow(inOrder('incident', 'my code'));
  expect(group.errors.splice(0)).toHaveLength(1);
  expect(await group.store.exerciseAttempts.listByLearner(await finn.getLearnerId())).toEqual([]);
});

it('the web app shares attempts and points with chat, and hides locked stages, solutions and others’ runs [API-4]', {
  tags: 'slow',
}, async () => {
  const { stages, reference } = await loadExercise('raft');
  const [wes, xia] = [group.join('Wes'), group.join('Xia')];
  const show = (member: Member) => member.callEndpoint<ExerciseDetails>('exercise/show', { id: 'raft' });
  const source = await getBuggyRaftSource();
  const solution = { exercise: 'raft', language: 'typescript', source };
  const { attempt, report } = await wes.callEndpoint<SubmissionResult>('exercise/submit', solution);
  expect(attempt).toMatchObject({ number: 1, points: 10, hasUnlockedStage: true });
  expect(report.checks.filter(({ failedRunCount }) => failedRunCount > 0)).toHaveLength(1);
  expect(await wes.run('/exercise status')).toContain('1 attempt');
  expect(await show(wes)).toMatchObject({ lastSolution: solution, attempts: [{ hasSavedRun: true }] });

  const othersView = await show(xia);
  expect(othersView.attempts).toEqual([]);
  expect(othersView.stages.slice(1)).toEqual(stages.slice(1).map(({ title }) => ({ title, hints: [] })));
  expect(JSON.stringify(othersView)).not.toContain(JSON.stringify(reference.slice(-200)).slice(1, -1));

  const lockedRun = { ...solution, stage: stages[1]!.id, seed: 1 };
  await expect(xia.callEndpoint('exercise/replay-error', lockedRun)).rejects.toThrow('is still locked');
  await expect(wes.callEndpoint('exercise/replay-error', lockedRun)).rejects.toThrow(
    'could not be reproduced',
  );

  const input = { attemptId: attempt!.id };
  await expect(xia.callEndpoint('exercise/replay-attempt', input)).rejects.toThrow('Only the author');
  const run = await wes.callEndpoint<FailingRun>('exercise/replay-attempt', input);
  expect(run.trace.at(-1)).toMatchObject({ kind: 'failure', at: run.failedAtUs });
  expect(run.playback?.verdicts).toMatchObject([{ holds: false }]);
  expect(run.playback?.nodes[0]?.snapshots.at(-1)?.fields).toMatchObject({
    'saved.term': expect.stringMatching(/^\d+$/),
  });
  expect(JSON.stringify(run).length).toBeLessThan(4_000_000);
});

it('a pass survives a later failure, and every reply says so', { tags: 'slow' }, async () => {
  const kim = group.join('Kim');
  const exercise = await loadExercise('leader-election');
  const failing = 'export const onStart = (node) => node.become("leader", 1);';
  expect(await submitSource(kim, failing)).not.toContain('You already');
  await submitSource(kim, await createUnpublishedSolution(exercise.id));
  const learner = await kim.getLearnerId();
  const loadEarnings = async () => [
    await getPoints(kim),
    await evaluateCertificateRequirements(learner, group.store),
  ];
  const earnings = await loadEarnings();

  const notice = /already solved this exercise, and you keep that pass.*Results can differ because/;
  expect(await submitSource(kim, failing)).toMatch(notice);
  expect(countMessages(kim.reply!.blocks)).toBe(1);
  const localGrade = { exercise: exercise.id, language: 'java', done: [], passed: 0, seeds: 9999 } as const;
  expect(await submitSource(kim, encodeLocalGradeToken(localGrade))).toMatch(notice);
  const solution = { exercise: exercise.id, language: 'typescript', source: failing };
  const result = await kim.callEndpoint<SubmissionResult>('exercise/submit', solution);
  expect(result.notice).toMatch(notice);
  expect(await kim.callEndpoint('exercise/show', { id: exercise.id })).toMatchObject({
    best: { verdict: 'pass' },
    keptPassNotice: result.notice,
  });

  const { id: _id, reproCase, ...attempt } = (await group.store.exerciseAttempts.get(result.attempt!.id))!;
  const staleRuns = {
    'now passes': { ...reproCase!, source: exercise.reference },
    'removed preset': { ...reproCase!, runConfig: { ...reproCase!.runConfig, preset: 'removed' } },
    'removed setting': { ...reproCase!, runConfig: { ...reproCase!.runConfig, settings: { removed: '1' } } },
  };
  for (const [event, run] of Object.entries(staleRuns)) {
    const { id } = await group.store.exerciseAttempts.save({ ...attempt, event }, run);
    const explanation = /tests have changed.*passes and points are not affected/;
    await expect(kim.run(`/exercise show ${id}`)).rejects.toThrow(explanation);
    await expect(kim.callEndpoint('exercise/replay-attempt', { attemptId: id })).rejects.toThrow(explanation);
  }

  expect(await loadEarnings()).toEqual(earnings);
  expect(await kim.run('/exercise status')).toContain('✓ **Leader election**: solved');
  expect(JSON.stringify(await kim.callEndpoint('exercise/list'))).toContain('"verdict":"pass"');
});

it.each([
  [{ source: ' ' }, 'Your solution is empty'],
  [{ source: 'x'.repeat(500_001) }, 'up to 500,000 characters'],
  [{ language: 'other' }, 'The language must be one of '],
  [{ exercise: '../raft' }, 'Unknown exercise'],
])('the web app refuses invalid submission %#', async (change, message) => {
  const solution = { exercise: 'raft', language: 'typescript', source: '1', ...change };
  await expect(group.join('Yan').callEndpoint('exercise/submit', solution)).rejects.toThrow(message);
});

it('says in the progress message how long is left, once that is known', { tags: 'slow' }, async () => {
  const [{ grade }, { handle }] = [group.services.grading, group.bot];
  const notices: string[] = [];
  vi.spyOn(group.bot, 'handle').mockImplementation((event) =>
    handle(event, ({ blocks }) => notices.push(toPlainText(blocks))),
  );
  // Seven runs end too soon for an estimate, so each update is repeated with one.
  vi.spyOn(group.services.grading, 'grade').mockImplementation((request) =>
    grade({
      ...request,
      onProgress(progress) {
        request.onProgress?.(progress);
        request.onProgress?.({ ...progress, remainingMs: 42_000 });
      },
    }),
  );
  await submitSource(group.join('Tim'), await createUnpublishedSolution('leader-election'));
  const [unknown, known] = notices.filter((notice) => notice.includes('passed so far'));
  expect(unknown).not.toContain('left.');
  expect(known).toContain('About 40 seconds left.');
});
