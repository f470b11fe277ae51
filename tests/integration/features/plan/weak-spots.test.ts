/** What a learner gets wrong comes back, on the page Weak spots and in the plan's last week. */

import { createRandomStream, shuffleList } from '@quorum/sim';
import { range } from 'es-toolkit/math';
import { beforeEach, describe, expect, it } from 'vitest';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { getCurriculum } from '../../../../src/features/course/index.ts';
import type { ProblemAnswer } from '../../../../src/features/interview/api.ts';
import { interviewPreferences } from '../../../../src/features/interview/rules/preferences.ts';
import type {
  PlanOverview,
  PlanTask,
  ProgressOverview,
  WeakSpots,
  WholePlan,
} from '../../../../src/features/plan/api.ts';
import type { QuestionView, QuizItemRef } from '../../../../src/features/practice/api.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { fullBank, type Member, TestGroup } from '../../../support/group/index.ts';
import {
  answerAndFinish,
  holdInterview,
  linkAccounts,
  play,
  skipToTopic,
  startInterview,
} from '../../../support/group/steps.ts';
import { chooseSweepSize } from '../../../support/runner/sweep.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await TestGroup.open({ startsAt: '2027-01-04T12:00Z', timezone: 'UTC' });
  ana = group.join('Ana');
});

const getTitle = (id: string) => getProblemCatalog().find(id)!.title;
const getProblemId = ({ path }: PlanTask) => path.split('/')[2]!;
const loadSpots = (member = ana) => member.callEndpoint<WeakSpots>('progress/weak-spots');
const loadResults = async () =>
  (await loadSpots()).problems.map(({ id, missedPoints }) => [id, missedPoints.length]);
const loadToday = async (member = ana) => (await member.callEndpoint<PlanOverview>('plan/today')).plan!;
const listOpenTasks = async (member = ana) =>
  (await member.callEndpoint<WholePlan>('plan/all')).weeks.flat().flatMap(({ open }) => open);
const listRepeats = async (member = ana) =>
  (await listOpenTasks(member)).filter(({ title }) => title.startsWith('Sketch again')).map(getProblemId);

/** Finishes a sketch, in which `hasPoint` gets each point's position. */
async function sketch(problem: string, hasPoint: (index: number) => boolean, member = ana) {
  const { points } = await member.callEndpoint<ProblemAnswer>('mock/model-answer', { problem });
  const pointIds = points.filter((_, index) => hasPoint(index)).map(({ id }) => id);
  // The latest result decides, so a sketch takes a moment.
  group.now++;
  await member.callEndpoint('mock/finish-sketch', { problem, pointIds });
  return points.length;
}

/** Answers the rest of a session. `isRight` decides each point of a written answer, and each other question. */
async function answerAll(
  member: Member,
  first: QuizItemRef | undefined,
  isRight: (prompt: string) => boolean,
) {
  for (let item = first; item; ) {
    const respond = (response: object) =>
      member.callEndpoint<QuestionView>('quiz/answer', { ...item, response });
    const { prompt, input, isDeepDive } = await member.callEndpoint<QuestionView>('quiz/question', item);
    const question = fullBank.allQuestions.find((one) => one.prompt === prompt);
    const right = question?.kind === 'choice' && question.options.find(({ isCorrect }) => isCorrect)?.text;
    const key = input.type === 'one' && input.options.find(({ text }) => text === right)?.key;
    if (isDeepDive) {
      const { written } = await respond({ type: 'text', text: 'This is how I would do it.' });
      await respond({
        type: 'covered',
        keys: written!.rubric!.filter(() => isRight(prompt)).map((one) => one.key),
      });
    } else await respond(key && isRight(prompt) ? { type: 'options', keys: [key] } : { type: 'skip' });
    ({ item } = await member.callEndpoint<{ item?: QuizItemRef }>('quiz/next', item));
  }
}

async function practice(problem: string, isRight: boolean | (() => boolean)) {
  const { sessionId } = await ana.callEndpoint<{ sessionId: number }>('progress/practice', { problem });
  await answerAll(ana, { sessionId, position: 0 }, typeof isRight === 'function' ? isRight : () => isRight);
}

describe('Weak spots', () => {
  it('leads with the weakest problems, and has each one’s missed points, summary and notes', async () => {
    await sketch('chat', (index) => index > 0);
    await sketch('payments', (index) => index === 0);
    await ana.forgePress('mock:sketch:amazon-locker');
    await ana.fill('Write notes', { notes: 'One table of lockers.' });
    await play(ana, 'Read the answer', 'Check my sketch', 'None of these', '/progress');
    expect(await ana.press('Weak spots')).toMatch(
      inOrder(
        `1. **${getTitle('amazon-locker')}.** You still miss 7 of 7`,
        `2. **${getTitle('payments')}`,
        `3. **${getTitle('chat')}`,
      ),
    );
    expect([ana.reply?.private, ana.buttons.length <= 3]).toEqual([true, true]);
    expect(await ana.press(/^Next/)).toContain('7 of 7');
    expect(await ana.press(/^Next/)).toMatch(inOrder('Summary of the model answer', 'One table of lockers.'));
    expect(await ana.press('Practice these points')).toContain(`**${getTitle('amazon-locker')}:**`);
    expect((await loadSpots(group.join('Ben'))).problems).toEqual([]);
  });

  it('gives each missed point’s advice, and leads to the sketch', async () => {
    await sketch('news-feed', (index) => index === 0);
    const advice = 'Serve photos from a CDN, because they are nearly all of the bytes and they never change.';
    expect((await loadSpots()).problems).toMatchObject([
      {
        hasSketch: false,
        missedPoints: expect.arrayContaining([expect.objectContaining({ term: 'Photo delivery', advice })]),
      },
    ]);
    expect(await play(ana, '/progress weak', /^Next/)).toMatch(inOrder('**Photo delivery:**', advice));
    await ana.press('Sketch it');
    await ana.fill('Write notes', { notes: 'Photos are in the database.' });
    expect(await play(ana, '/progress weak', /^Next/, 'Open my sketch')).toMatch(
      inOrder('Sketch, then read', 'Photos are in the database.'),
    );
  });

  it('clears a point when a review ticks it or it is made again, until it is missed again', async () => {
    const count = await sketch('payments', () => false);
    await practice('payments', false);
    expect(await loadResults()).toEqual([['payments', count]]);
    let tickCount = 0;
    await practice('payments', () => tickCount++ === 0);
    expect(await loadResults()).toEqual([['payments', count - 1]]);
    // One point in three may be left out of a question that passes.
    tickCount = 0;
    await practice('payments', () => tickCount++ !== 1);
    expect(await loadResults()).toEqual([['payments', 1]]);
    await practice('payments', true);
    expect(await loadResults()).toEqual([['payments', 0]]);
    await expect(practice('payments', true)).rejects.toThrow('no missed points');
    await sketch('payments', () => false);
    expect(await loadResults()).toEqual([['payments', count]]);
    await sketch('payments', (index) => index > 1);
    expect(await loadResults()).toEqual([['payments', 2]]);
  });

  it('has what a debrief calls missed, but not what a partner left unticked, or a running interview’s answer', async () => {
    await holdInterview(ana, 'chat', group.join('Ben'));
    await sketch('payments', () => true);
    await group.advance({ minutes: 1 });
    const direct = ana.openDirectMessages();
    await direct.run('/mock start payments');
    await skipToTopic(direct, 'design');
    await answerAndFinish(direct);
    await answerAndFinish(direct);
    await direct.press('None of these');
    expect(await loadResults()).toEqual([['chat', 0]]);
    await direct.run('/mock end');
    const { length } = getProblemCatalog().find('payments')!.rubric.agenda.design.points;
    expect(await loadResults()).toEqual([
      ['payments', length],
      ['chat', 0],
    ]);
  });

  it('starts with the latest advice or else the focus, which an assistant doesn’t get', async () => {
    const ben = group.join('Ben');
    await startInterview(ana, 'chat', ben);
    await group.advance({ minutes: 10 });
    await ana.run('/mock end');
    await ben.fill('Give feedback', { hire: 'no', change: 'Say what a *timeout* does.' });
    expect(await ana.run('/progress weak')).toMatch(/1\. \*\*Your latest advice.*Say what a \\\*/);
    await ana.press(/^Next/);
    await ana.fill('Set my focus', { focus: 'Name each failure.' });
    expect(await ana.run('/progress weak')).toContain('1. **Your focus.** Name each failure.');
    const assistant = group.join('Ana', {}, { platform: 'mcp' });
    await group.store.learners.updatePreferences(
      await assistant.getLearnerId(),
      interviewPreferences.change({
        focus: 'Name each failure.',
      }),
    );
    expect(await assistant.run('/progress weak')).toMatch(/^(?!.*Name each).*Weak spots, page 1/s);
  });
});

describe('a plan', () => {
  const savePlan = (interviewDate: string, member = ana) =>
    member.callEndpoint('plan/save', { interviewDate, level: 4, hoursPerWeek: 7 });
  const countSketches = async () => (await listOpenTasks()).filter(({ kind }) => kind === 'sketch').length;

  it('brings back two weak problems once in its last week, for no points', async () => {
    for (const problem of ['chat', 'payments', 'ride-hailing'])
      await sketch(problem, (index) => problem === 'chat' && index < 3);
    await savePlan('2027-01-12');
    expect(await listRepeats()).toEqual([]);
    await group.advance({ days: 1 });
    const repeats = await listRepeats();
    expect(repeats.toSorted()).toEqual(['payments', 'ride-hailing']);
    await practice('ride-hailing', true);
    expect(await listRepeats()).toEqual(repeats);

    await group.advance({ days: 1 });
    const [before, count] = [
      await ana.callEndpoint<ProgressOverview>('progress/overview'),
      await countSketches(),
    ];
    await sketch('payments', () => false);
    expect([await listRepeats(), await countSketches()]).toEqual([['ride-hailing'], count - 1]);
    expect((await loadToday()).completed).toMatchObject([{ title: `Sketch again: ${getTitle('payments')}` }]);
    const after = await ana.callEndpoint<ProgressOverview>('progress/overview');
    expect([after.points.all, after.hasPracticedToday, after.percent > before.percent]).toEqual([
      before.points.all,
      true,
      true,
    ]);

    await savePlan('2027-01-13');
    expect(await listRepeats()).toEqual(['ride-hailing']);
    await savePlan('2027-02-12');
    expect(await listRepeats()).toEqual([]);
  });

  it('keeps its only judged design, and every sketch, after two days away', async () => {
    await savePlan('2027-01-25');
    const listProblems = async () =>
      (await listOpenTasks()).filter(({ kind }) => /design|sketch/.test(kind)).map(({ title }) => title);
    const planned = await listProblems();
    expect(planned.filter((title) => title.startsWith('Design'))).toHaveLength(1);
    await group.advance({ days: 2 });
    expect([await listProblems(), (await loadToday()).note]).toEqual([
      planned,
      expect.stringContaining('it drops'),
    ]);
  });

  it.each([
    { hoursPerWeek: 20, days: 14, repeats: ['chat', 'payments'], mockCount: 3 },
    { hoursPerWeek: 7, days: 14, repeats: ['chat', 'payments'], mockCount: 2 },
    { hoursPerWeek: 7, days: 18, repeats: ['payments'], mockCount: 1 },
  ])(
    'repeats $repeats at $hoursPerWeek hours after $days days away, with $mockCount mock interviews',
    async ({ hoursPerWeek, days, repeats, mockCount }) => {
      await ana.callEndpoint('plan/save', { interviewDate: '2027-01-25', level: 4, hoursPerWeek });
      for (const problem of ['chat', 'payments'])
        await sketch(problem, (index) => problem === 'chat' && index === 0);
      await group.advance({ days });
      expect((await listRepeats()).toSorted()).toEqual(repeats);
      expect((await listOpenTasks()).filter(({ kind }) => kind === 'mock')).toHaveLength(mockCount);
    },
  );

  it('asks for a repeat even if the problem was sketched earlier that day', async () => {
    await savePlan('2027-01-12');
    await group.advance({ days: 1 });
    await sketch('payments', (index) => index === 0);
    await group.advance({ minutes: 1 });
    expect(await listRepeats()).toEqual(['payments']);
    expect(await ana.callEndpoint('mock/sketches')).toMatchObject({ sketches: [{ isRepeatDue: true }] });
    await sketch('payments', () => true);
    expect(await ana.callEndpoint('mock/sketches')).toMatchObject({ sketches: [{ isRepeatDue: false }] });
  });

  it('has the lesson on stories no later than the first behavioral round, even after a missed day', async () => {
    await savePlan('2027-01-25');
    await group.advance({ days: 2 });
    const titles = (await listOpenTasks()).map(({ title }) => title);
    expect(titles.find((title) => /Leadership Principles|Behavioral round/.test(title))).toMatch(/^Lesson/);
  });

  it('doesn’t replace a short task that is skipped with an interview, once the day has had work', async () => {
    await ana.callEndpoint('plan/save', { interviewDate: '2027-01-18', level: 3, hoursPerWeek: 6 });
    await sketch('url-shortener', () => true);
    for (let count = 0; count < 5; count++) {
      await ana.callEndpoint('plan/skip', { key: (await loadToday()).open[0]!.key, isSkipped: true });
      expect((await loadToday()).open.map(({ kind }) => kind)).not.toContain('mock');
    }
  });

  it('doesn’t say that an absence dropped a repeat that the learner never saw', async () => {
    await sketch('payments', () => false);
    await savePlan('2027-01-25');
    await group.advance({ days: 18 });
    const { note } = await loadToday();
    expect(note).toContain(getTitle('chat'));
    expect(note).not.toContain(getTitle('payments'));
  });

  it('has a problem only once if it was still to be sketched after an unfinished interview', async () => {
    await startInterview(ana, 'checkout');
    await play(ana, '/mock end', 'My debrief');
    await ana.choose('Review an answer', 'clarify');
    await ana.press('None of these');
    await ana.callEndpoint('plan/save', { interviewDate: '2027-01-12', level: 4, hoursPerWeek: 15 });
    await group.advance({ days: 1 });
    expect((await listOpenTasks()).filter((task) => getProblemId(task) === 'checkout')).toMatchObject([
      { title: `Sketch again: ${getTitle('checkout')}` },
    ]);
  });

  it('doesn’t take over the repeats of a linked account’s plan', async () => {
    const other = group.join('Ana', {}, { platform: 'slack' });
    await savePlan('2027-02-12');
    await sketch('payments', () => false, other);
    await savePlan('2027-01-12', other);
    await group.advance({ days: 1 });
    expect(await listRepeats(other)).toEqual(['payments']);
    await linkAccounts(ana, other);
    expect([(await ana.loadLearner()).interviewDate, await listRepeats()]).toEqual(['2027-02-12', []]);
  });

  it('doesn’t offer to reread Weak spots ahead of the day on which that counts', async () => {
    await ana.callEndpoint('plan/save', { interviewDate: '2027-01-06', level: 4, hoursPerWeek: 2 });
    const findOther = async () => (await listOpenTasks()).find(({ kind }) => kind !== 'reread');
    for (let task = await findOther(); task; task = await findOther())
      await (task.kind === 'quiz'
        ? ana.callEndpoint('plan/skip', { key: task.key })
        : doTask(task, ana, () => true));
    expect(await ana.run('/plan')).toMatch(/Your next task is on Tue, Jan 5\.(?!.*Work ahead)/s);
  });

  it('repeats nothing in a single week, and ends with rereading Weak spots on its last day', async () => {
    await sketch('payments', () => false);
    await savePlan('2027-01-11');
    await loadSpots();
    expect([await listRepeats(), (await listOpenTasks()).at(-1)?.title]).toEqual([[], 'Reread Weak spots']);
    await group.advance({ days: 6 });
    expect((await loadToday()).open.at(-1)?.title).toBe('Reread Weak spots');
    await play(ana, '/plan', 'Weak spots');
    expect(await ana.run('/plan')).toContain('✓ Reread Weak spots');
    expect(await ana.callEndpoint('progress/overview')).toMatchObject({ hasPracticedToday: true });
  });

  /** Does a task for real, or skips one that takes a conversation or a written design. */
  async function doTask(task: PlanTask, member: Member, isRight: (subject: string) => boolean) {
    const unit = listUnits().find(({ id }) => id === task.unitId);
    const lesson = getCurriculum(group.services).get(task.key.replace('lesson_', ''));
    const sections = lesson?.pages.map(({ id }) => ({ lessonId: lesson.id, pageId: id })) ?? unit?.sections;
    const [, scenarioId, preset] = /^\/simulate\/(.*)\?preset=([\w-]*)/.exec(task.path) ?? [];
    if (task.kind === 'sketch') return sketch(getProblemId(task), () => isRight(task.title), member);
    if (scenarioId) {
      const { item } = await member.callEndpoint<{ item?: QuizItemRef }>('simulate/predict', {
        scenarioId,
        preset,
      });
      return answerAll(member, item, isRight);
    }
    if (task.kind === 'review') {
      const { item } = await member.callEndpoint<{ item?: QuizItemRef }>('quiz/start', {
        mode: 'review',
        count: 20,
      });
      return answerAll(member, item, isRight);
    }
    if (!['reading', 'lesson', 'quiz'].includes(task.kind))
      return member.callEndpoint('plan/skip', { key: task.key });
    if (task.kind !== 'quiz')
      for (const section of sections!) await member.callEndpoint('learn/read', section);
    if (task.kind === 'reading') return;
    return answerAll(
      member,
      await member.callEndpoint('plan/quiz', lesson ? { lesson: lesson.id } : { unit: unit!.id }),
      isRight,
    );
  }

  it('finds the two problems that a learner is weak at among their other mistakes', {
    tags: 'slow',
    timeout: 1_800_000,
  }, async () => {
    const seeds = range(chooseSweepSize({ quick: 1, full: 20 }));
    const learners = [];
    for (const seed of seeds) {
      const [member, random] = [group.join(`Learner ${seed}`), createRandomStream(seed, 'learner')];
      await savePlan('2027-01-25', member);
      const early = (await listOpenTasks(member)).filter(({ kind }) => kind === 'sketch').slice(0, 5);
      const planted = shuffleList(early.map(getProblemId), random).slice(0, 2).sort();
      // They have a sixth of a weak problem's points in its sketch, and don't improve in its reviews.
      const getRate = (subject: string) =>
        planted.some((id) => subject.includes(getTitle(id)))
          ? Number(subject.startsWith('Sketch')) / 6
          : 0.75;
      const isRight = (subject: string) => random() < getRate(subject);
      learners.push({ member, planted, isRight });
    }
    for (const _day of range(14)) {
      for (const { member, isRight } of learners) {
        const done = new Set<string>();
        const findNext = async () => (await loadToday(member)).open.find(({ key }) => !done.has(key));
        for (let task = await findNext(); task; task = await findNext()) {
          done.add(task.key);
          await doTask(task, member, isRight);
        }
      }
      await group.advance({ days: 1 });
    }
    let foundCount = 0;
    for (const { member, planted } of learners) {
      const first = (await loadSpots(member)).priorities.slice(0, 2).map(({ problemId }) => problemId);
      const lists = [first, await listRepeats(member)];
      if (lists.every((list) => list.sort().join() === planted.join())) foundCount++;
    }
    expect(foundCount).toBeGreaterThanOrEqual(0.9 * seeds.length);
  });
});
