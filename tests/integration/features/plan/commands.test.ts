import { findBug } from '@quorum/judge/bugs';
import { PuzzleGame } from '@quorum/judge/puzzle';
import type { Puzzle, PuzzleAction } from '@quorum/judge/puzzle-play';
import { beforeEach, describe, expect, it } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import type { Platform } from '../../../../src/chat/index.ts';
import { listTutorialIds, loadJudgedProblem } from '../../../../src/content/problems/judged.ts';
import { listPuzzles, readPuzzle } from '../../../../src/content/puzzles.ts';
import { toReviewCardId } from '../../../../src/content/questions/generated.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { getCurriculum, listReadPages, startQuizOnLesson } from '../../../../src/features/course/index.ts';
import type { DesignSubmission } from '../../../../src/features/design/api.ts';
import type { PlanList, PlanOverview, WholePlan } from '../../../../src/features/plan/api.ts';
import { updateStudyPlan } from '../../../../src/features/plan/flows/plan.ts';
import { getTaskKey } from '../../../../src/features/plan/rules/task.ts';
import { listLessonQuestionIds } from '../../../../src/features/plan/rules/tasks/lessons.ts';
import { type Review, recordDeepDiveResult } from '../../../../src/features/practice/index.ts';
import type { PuzzleState } from '../../../../src/features/puzzles/api.ts';
import { getListedDesign, VAGUE_ANSWER } from '../../../support/app/interviews.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { eraseData, linkAccounts, play } from '../../../support/group/steps.ts';
import { LOST_CHARGE_DESIGN } from '../../../support/judge/judged-designs.ts';

let group: TestGroup;
let userCount = 0;

beforeEach(async () => {
  // It is still Monday, January 4 in Los Angeles.
  group = await TestGroup.open({ platform: 'page', startsAt: '2027-01-05T02:00Z' });
  // The plan goes by the order of a member's actions, so each one takes a moment.
  group.afterStep = async () => void group.now++;
});

const createUser = (platform: Platform = 'page') => group.join(`User ${++userCount}`, {}, { platform });

async function readLesson(user: Member, lessonId: string, firstPage = 0) {
  for (const { id } of getCurriculum(group.services).get(lessonId)!.pages.slice(firstPage))
    await user.callEndpoint('learn/read', { lessonId, pageId: id });
}

async function submitGoal(fields: Record<string, string | string[]> = {}, user = createUser()) {
  await user.run('/settings timezone=America/Los_Angeles');
  await user.run('/plan');
  await user.fill('Set up study plan', { interview: 'in 4 weeks', ...fields });
  return user;
}

const loadPlan = async (user: Member) =>
  (await updateStudyPlan({ ...group.services, learner: await user.loadLearner() }))!;
const listTasks = async (user: Member) => (await loadPlan(user)).days.flatMap(({ tasks }) => tasks);
const pressPrimary = (user: Member) =>
  user.press(user.buttons.find(({ style }) => style === 'primary')!.label);

/** Reads the plan's first lesson, and returns the button that then offers its quiz. */
async function findLessonQuiz(user: Member) {
  await readLesson(user, 'interview-method');
  await user.run('/plan');
  return user.findControl('Start the next task');
}

const submitListedDesign = async (
  user: Member,
  problemId: string,
  folder: 'accepted' | 'rejected',
  name?: string,
) => user.run(`/design submit ${problemId}\n${await getListedDesign(problemId, folder, name)}`);

it.each([
  ['/schedule', 'plan'],
  ['/Exams', 'assess'],
])('answers the guess %s by suggesting %s', async (guess, name) => {
  await expect(createUser().run(guess)).rejects.toThrow(`Did you mean \`${name}\`?`);
});

describe('setting up a plan', () => {
  it.each([
    ['2027-01-05', '2027-01-05'],
    ['tomorrow', '2027-01-05'],
    ['10 days', '2027-01-14'],
    ['March 14th', '2027-03-14'],
    ['2 Sep', '2027-09-02'],
  ])('reads the date %s in the learner’s time zone', async (interview, expected) => {
    expect((await (await submitGoal({ interview })).loadLearner()).interviewDate).toBe(expected);
  });

  it.each([
    [{ interview: '2026-12-01' }, 'December 1, 2026 is not in the future'],
    [{ interview: '2 Jan' }, 'January 2, 2027 is not in the future'],
    [{ interview: 'today' }, 'is not in the future'],
    [{ interview: 'in 2 years' }, 'more than a year away'],
    [{ interview: '3/4' }, 'Does `3/4` mean'],
    [{ interview: 'February 30' }, 'is not a valid date'],
    [{ hours: '0' }, 'Enter a number from 2 to 40'],
    [{ hours: '200' }, 'Enter a number from 2 to 40'],
    [{ hours: 'lots' }, 'Enter a number from 2 to 40'],

    [{ remind: '25:00' }, 'valid time'],
  ])('explains why %j is invalid and saves nothing', async (fields, message) => {
    const user = createUser();
    await expect(submitGoal(fields, user)).rejects.toThrow(message);
    expect((await user.loadLearner()).interviewDate).toBeUndefined();
  });

  it('refuses a level that its form doesn’t offer', async () => {
    const user = createUser();
    const fields = { interview: 'in 4 weeks', level: ['9'], hours: '6' };
    expectRejection(
      await user.forge({ kind: 'submit', action: 'plan:save', fields }),
      'Choose a target level',
    );
    expect((await user.loadLearner()).interviewDate).toBeUndefined();
  });

  it('mixes every kind of task, with the fundamentals before deep theory', async () => {
    const user = await submitGoal({ interview: '8 weeks', hours: '15', level: ['5'] });
    const tasks = await listTasks(user);
    expect(new Set(tasks.map(({ kind }) => kind))).toEqual(
      new Set([
        'reading',
        'quiz',
        'sketch',
        'puzzles',
        'puzzle',
        'tutorial',
        'design',
        'follow-up',
        'simulation',
        'lesson',
        'exercise',
        'mock',
        'behavioral',
        'reread',
      ]),
    );
    expect(tasks.slice(0, tasks.length / 2).map(({ id }) => id)).not.toContain('pbft');
  });

  it('says on its first day how many problems it covers, and later only in the whole plan', async () => {
    const user = await submitGoal({ interview: '10 days', level: ['4'] });
    const coverage = /This plan covers \d+ problems/;
    expect(user.replyText).toMatch(coverage);
    await group.advance({ days: 1 });
    expect((await user.callEndpoint<WholePlan>('plan/all', {})).footnote).toMatch(coverage);
    expect(await user.run('/plan')).not.toMatch(coverage);
    expect(await user.run('/plan all')).toMatch(coverage);
  });

  it('has five controls on Today, and changes the plan from the whole plan', async () => {
    const user = await submitGoal();
    expect(user.replyText.match(/^[[(].*/gm)?.map((line) => line.replace(/:.*/, ''))).toEqual([
      '[Start the next task]',
      '(Skip a task',
      '[Whole plan] [Book mock interview] [Weak spots]',
    ]);
    expect(await user.press('Whole plan')).toContain('[Change plan]');
  });

  it('says how many of its problems are only sketched', async () => {
    const user = await submitGoal();
    expect(user.replyText).toMatch(/covers \d+ problems, \d+ by sketching/);
  });

  it('plans a rehearsal for an interview tomorrow, and then stops', async () => {
    const user = await submitGoal({ interview: 'tomorrow' });
    expect(user.replyText).toMatch(/1 day until[\s\S]*Behavioral round[\s\S]*Amazon round/);
    await user.press('Book mock interview');
    expect(user.buttons[0]!.action).toMatch(/^mock:amazon:/);
    await group.advance({ days: 1 });
    expect(await user.run('/plan')).toContain('Your interview is today');
    await group.advance({ days: 1 });
    expect(await user.run('/plan')).toContain('Your last plan ended on January 5, 2027');
  });

  it.each(['7 days', '366 days'])(
    'fits 40 hours a week for %s into one Discord message',
    { tags: 'slow' },
    async (interview) => {
      const user = await submitGoal({ interview, hours: '40' });
      for (const line of ['/plan', '/plan all']) {
        await user.run(line);
        expect(encodeDiscordReply(user.reply!.blocks, { extras: 'last' }).parts).toHaveLength(1);
      }
    },
  );
});

describe('following a plan', () => {
  it('keeps a reading on the day on which it was finished, even if it is read again', async () => {
    const user = await submitGoal();
    const read = async () => {
      for (const { lessonId, pageId } of listUnits()[0]!.sections)
        await user.callEndpoint('learn/read', { lessonId, pageId });
      return (await loadPlan(user)).completedToday.map(({ kind }) => kind);
    };
    expect(await read()).toEqual(['reading']);
    await group.advance({ days: 1 });
    expect([await read(), await read()]).toEqual([[], []]);
  });

  it('shows the time that a lesson has left', async () => {
    const user = await submitGoal();
    expect(await user.run('/plan')).toContain('design interview (16 min)');
    await readLesson(user, 'interview-method', 1);
    expect(await user.run('/plan')).toContain('design interview (6 min)');
  });

  it('checks off a unit’s quiz and its prediction, but not its reading if the quiz was failed', async () => {
    const user = await submitGoal();
    await play(user, '/season', 'Questions');
    while ((await user.press('I don’t know')).includes('[Next]')) await user.press('Next');
    expect((await loadPlan(user)).completedToday).toMatchObject([{ kind: 'simulation' }, { kind: 'quiz' }]);
  });

  it('fills today again after a skip, which can be undone', async () => {
    const user = await submitGoal();
    await user.run('/plan');
    const { openToday } = await loadPlan(user);
    const skipped = await user.choose('Skip a task', 'problem_url-shortener');
    expect(skipped).not.toContain('URL shortener');
    expect(skipped).toContain('Leadership Principles');
    await user.press('Undo skip');
    expect((await loadPlan(user)).openToday).toEqual(openToday);
  });

  it('completes any lesson whose quiz in chat is answered correctly', async () => {
    const learner = await (await submitGoal()).loadLearner();
    const context = { ...group.services, learner, random: () => 0.5 };
    for (const lesson of getCurriculum(context).lessons) {
      const { id: session, questions } = (await startQuizOnLesson(lesson, context))!.sessionItem.session;
      const answers = questions.map((id) => ({
        question: toReviewCardId(id),
        session,
        mode: 'quiz',
        score: 1,
        at: group.now,
      }));
      expect
        .soft(listReadPages([], answers as Review[], context).map((page) => page.lesson))
        .toContain(lesson.id);
    }
  });

  it('skips any kind of task, and nothing else', async () => {
    const user = await submitGoal();
    const listOpen = async () =>
      (await user.callEndpoint<WholePlan>('plan/all', {})).weeks.flat().flatMap(({ open }) => open);
    for (const kind of new Set((await listOpen()).map((task) => task.kind).reverse())) {
      const task = (await listOpen()).findLast((one) => one.kind === kind);
      if (task) await user.callEndpoint<PlanOverview>('plan/skip', { key: task.key });
      expect((await listOpen()).map(({ key }) => key)).not.toContain(task?.key);
    }
    expect(await user.forgePress('plan:skip')).toContain('no longer in your plan');
  });

  it('completes a lesson that has fewer questions than the pass mark', () => {
    const lesson = getCurriculum(group.services).get('gossip')!;
    const answers = listLessonQuestionIds(lesson, new Set(), group.services).map(
      (question) => ({ question, score: 1, mode: 'plan', session: 1, at: group.now }) as Review,
    );
    expect(listReadPages([], answers, group.services)).toHaveLength(lesson.pages.length);
  });

  it('says whether a lesson’s quiz was passed', async () => {
    const user = await submitGoal();
    await user.press(await findLessonQuiz(user));
    for (let i = 0; i < 4; i++) for (const label of ['I don’t know', 'Next']) await user.press(label);
    expect(await user.press('I don’t know')).toMatch(/didn’t pass.*design interview\* is 4 of 5/);
  });

  it('follows a fixed design with its model answer, and then the lesson on its bug', async () => {
    const user = createUser();
    await submitListedDesign(user, 'url-shortener', 'rejected');

    await submitListedDesign(user, 'url-shortener', 'accepted');
    const pressContinue = () => user.press('Continue');
    expect(await pressContinue()).toContain('Next: Model answer: URL shortener');
    await pressPrimary(user);
    expect(await pressContinue()).toContain('the bug that you fixed in');
  });

  it('fills a lesson’s quiz when few of its questions are unseen', async () => {
    const user = await submitGoal();
    const quiz = await findLessonQuiz(user);
    for (let round = 0; round < 3; round++) {
      expect(await user.press(quiz)).toContain('1 of 5');
      while ((await user.press('I don’t know')).includes('[Next]')) await user.press('Next');
    }
  });

  it('checks off a lesson that was done outside the plan', async () => {
    const user = await submitGoal({ hours: '10' });
    const { openToday } = await loadPlan(user);
    const lesson = openToday.find(({ kind }) => kind === 'lesson');

    await readLesson(user, lesson!.id);
    expect(await user.run('/plan')).toContain('Next: Quiz: ');
    await pressPrimary(user);
    while ((await user.press('I don’t know')).includes('[Next]')) await user.press('Next');
    expect(await user.press('Continue')).toContain('Next: Simulation');
    expect(await user.run('/plan')).toContain(`- ✓ ${lesson!.title}\n`);

    await group.advance({ days: 1 });
    expect(await user.run('/plan')).toMatch(/Review 5 questions/);
  });

  it('lists every day for the web app, and keeps finished tasks on the day that they were done', {
    tags: 'slow',
  }, async () => {
    const user = await submitGoal();
    await submitListedDesign(user, 'payments', 'accepted');
    await group.advance({ days: 8 });
    const output = await user.callEndpoint<WholePlan>('plan/all', {});
    expect(output.weeks.map(({ length }) => length)).toEqual([7, 7, 7, 7]);
    expect(output.weeks[0]![0]).toMatchObject({
      label: 'Mon, Jan 4',
      completed: [{ path: '/problems/payments' }],
      open: [],
    });
    expect(output.weeks.flat().findIndex(({ isToday }) => isToday)).toBe(8);
  });

  it('assigns the tutorials before the first design until a problem is solved, and only problems that can be solved', {
    tags: 'slow',
  }, async () => {
    const user = await submitGoal({ interview: '366 days', hours: '40' });
    const listIds = async (kind: string) =>
      (await listTasks(user)).flatMap((task) => (task.kind === kind ? task.id : []));
    expect((await listTasks(user)).map(({ kind }) => kind).join(' ')).toMatch(
      /^((?!design).)*tutorial .*design/,
    );
    for (const [solvedCount, id] of listTutorialIds().slice(0, 2).entries()) {
      expect((await listTasks(user)).find(({ kind }) => kind === 'tutorial')).toMatchObject({
        path: `/problems/${id}`,
        durationMinutes: 4 * (listTutorialIds().length - solvedCount),
      });
      await submitListedDesign(user, id, 'accepted');
    }
    for (const id of await listIds('design'))
      expect((await loadJudgedProblem(id))!.specification.sizingOnly, id).toBeUndefined();
    await submitListedDesign(user, 'payments', 'accepted');
    await group.advance({ days: 1 });
    expect(await listIds('tutorial')).toEqual([]);
    expect(await listIds('puzzles')).toEqual([]);
    expect(await listIds('design')).not.toContain('payments');
  });

  it('keeps behavioral rounds skipped when the rest days change', async () => {
    const user = await submitGoal();
    const listRounds = async () => (await listTasks(user)).filter(({ kind }) => kind === 'behavioral');
    for (const { key } of await listRounds()) await user.callEndpoint('plan/skip', { key });
    await user.run('/settings rest=sat sun');
    expect(await listRounds()).toEqual([]);
    const { skipped } = await user.callEndpoint<PlanList>('plan/list', {});
    expect(skipped).toHaveLength(5);
    await user.run('/plan all');
    await user.choose('Bring back a skipped task', skipped[0]!.key);
    expect(await listRounds()).toHaveLength(1);
  });

  it('keeps today’s list, and starts the next day with the lesson behind a rejected design', {
    tags: 'slow',
  }, async () => {
    const user = await submitGoal({ hours: '10' });
    const { openToday } = await loadPlan(user);
    await submitListedDesign(user, 'payments', 'rejected', 'save-then-send');
    const [{ verdict }] = (await group.services.store.designSubmissions.listUnaccepted(
      (
        await user.loadLearner()
      ).id,
      0,
      1,
    )) as [DesignSubmission];
    const bug = findBug(verdict)!;
    const lesson = getCurriculum(group.services).get(bug.lesson)!;
    await user.run('/quiz consensus level=1 from=bank');
    while ((await user.press('I don’t know')).includes('[Next]')) await user.press('Next');
    expect((await loadPlan(user)).openToday.filter(({ kind }) => kind !== 'review')).toEqual(openToday);
    expect(await user.run('/plan')).toContain(
      `${lesson.title}* is planned for Tue, Jan 5. “${bug.sectionTitle}” explains the bug in your design for Payment`,
    );

    // Someone who has already done the lesson gets a quiz on it instead.
    await readLesson(user, lesson.id);
    const takeQuiz = async () => {
      await user.forgePress(`plan:quiz:${lesson.id}`);
      while ((await user.press('I don’t know')).includes('[Next]')) await user.press('Next');
    };
    await takeQuiz();
    await submitListedDesign(user, 'payments', 'rejected', 'save-then-send');
    await group.advance({ days: 1 });
    expect(await user.run('/plan')).toContain(`Refresher quiz: ${lesson.title}`);
    await takeQuiz();
    expect(await user.run('/plan')).toContain(`✓ Refresher quiz: ${lesson.title}`);
  });

  it.each([
    ['in 21 days', false],
    ['in 22 days', true],
  ])('with an interview %s, assigns the tutorials before a design: %s', async (interview, hasTutorials) => {
    const kinds = (await listTasks(await submitGoal({ interview, hours: '10' }))).map(({ kind }) => kind);
    expect(kinds).toEqual(expect.arrayContaining(['puzzles', 'design']));
    expect(kinds.includes('tutorial')).toBe(hasTutorials);
  });

  it('doesn’t blame the learner for the bug in a colleague’s unchanged design', async () => {
    const user = await submitGoal();
    await play(user, '/design submit payments', 'Submit as is');
    await user.fill('Edit design');
    expect(await user.run('/plan')).not.toContain('the bug in your design');
    await user.fill('Edit design', { design: LOST_CHARGE_DESIGN });
    expect(await user.run('/plan')).toContain('the bug in your design');
  });

  it('adds a review for a missed deep dive', { tags: 'slow' }, async () => {
    const user = await submitGoal({ interview: 'in 12 weeks', level: ['4'] });
    const miss = {
      problemId: 'url-shortener',
      deepDiveId: 'codes',
      level: 3,
      isRecalled: false,
      key: 'miss',
    };
    await recordDeepDiveResult({ ...miss, assessor: 'peer' }, (await user.loadLearner()).id, group.services);
    await group.advance({ days: 1 });
    expect((await loadPlan(user)).openToday.at(-1)?.title).toBe('Review 1 question');
  });

  it('counts what was left undone on the last day before an absence among what it drops', async () => {
    const user = await submitGoal({ interview: 'in 21 days', hours: '7', level: ['4'] });
    const { length } = await listTasks(user);
    await group.advance({ days: 2 });
    expect((await loadPlan(user)).absence!.droppedTasks).toHaveLength(
      length - (await listTasks(user)).length,
    );
  });

  it('says what it dropped after missed days', async () => {
    const user = await submitGoal();
    await group.advance({ days: 10 });
    expect(await user.run('/plan')).toMatch(/^Welcome back.*it drops .*\d sketches.*\. That leaves out \*/s);
    expect(user.replyText).not.toMatch(/it drops .*mock interview/);
    const { plan } = await user.callEndpoint<PlanOverview>('plan/today', {});
    expect(plan!.welcome).toContain('Welcome back');
    expect(plan!.note).toContain('That leaves out');
    expect(plan!.open[0]!.minutes).toBeLessThanOrEqual(10);
    await group.advance({ days: 16 });
    expect(await user.run('/plan')).toMatch(/it drops .*\d mock interviews, and \d behavioral round/);
  });

  it('starts a mock interview at the target level, and does not count one that was ended at once', {
    tags: 'slow',
  }, async () => {
    const user = await submitGoal({ level: ['5'] });
    await user.press('Book mock interview');
    await user.press('Start now in a public thread');
    const interview = await group.services.store.interviews.findActive((await user.loadLearner()).id);
    expect(interview?.state.level).toBe(5);
    await user.run('/mock end');
    expect((await loadPlan(user)).completedToday).toEqual([]);
  });

  it('keeps a mock interview that was ended at once', { tags: 'slow' }, async () => {
    const user = await submitGoal({ interview: 'in 6 weeks' });
    const listMockIds = async () =>
      (await loadPlan(user)).days.flatMap(({ tasks }) =>
        tasks.filter(({ kind }) => kind === 'mock').map(getTaskKey),
      );
    const before = await listMockIds();
    await user.run(`/mock start ${before[0]!.replace('problem_', '')}`);
    await user.run('/mock end');
    expect(await listMockIds()).toEqual(before);
  });

  it('checks off a mock interview that was started elsewhere, and a behavioral round', {
    tags: 'slow',
  }, async () => {
    const user = await submitGoal();
    const { store } = group.services;
    const { id } = await user.loadLearner();
    await user.run('/mock start url-shortener');
    const interview = await store.interviews.findActive(id);
    // This answers every question up to the central one.
    while ((await store.interviews.findActive(id))!.state.topic !== interview!.state.deepDives[1]) {
      await user.press('More');
      await user.fill('Answer', { words: VAGUE_ANSWER });
      await user.press('More');
      await user.press('Next topic');
    }
    await user.run('/mock end');
    await user.forge({
      kind: 'press',
      action: (await listTasks(user)).find(({ kind }) => kind === 'behavioral')!.actionId,
    });
    const [first, second] = (await listTasks(user)).filter(({ kind }) => kind === 'behavioral');
    await pressPrimary(user);
    expect(first!.title).toContain('Customer Obsession');
    expect(second!.title).not.toContain('Customer Obsession');
    await user.fill('Answer', { words: 'I led a migration of our billing database.' });
    await play(user, 'Done', '/mock end');
    expect((await loadPlan(user)).completedToday.map(({ kind }) => kind)).toEqual(['mock', 'behavioral']);
    // The next round moves on from the one principle that has a story.
    expect((await listTasks(user)).find(({ kind }) => kind === 'behavioral')!.title).toMatch(/: Ownership/);
  });

  it('books through a card in local time, and cancels it', async () => {
    const user = await submitGoal();
    await user.press('Book mock interview');
    for (const label of ['Book a time in this channel', 'Propose a time']) await user.press(label);
    await user.fill('Choose a time', { day: ['2027-01-06'], time: '7pm' });
    const booked = (await loadPlan(user)).days[2]!.tasks.at(-1)!;
    expect(booked).toMatchObject({ kind: 'mock', bookedAt: Date.UTC(2027, 0, 7, 3) });
    await user.forge({ kind: 'choose', action: 'plan:skip', values: [getTaskKey(booked)] });
    expect(user.replyText).toContain('on its card');
    await user.press('More', 'Booked for');
    await user.press('Cancel');
    await user.press('Cancel interview');
    expect(await user.run('/plan')).toContain('mock interview is planned for');
  });

  it('keeps the goal and the skips when accounts are linked, exports them and erases them', async () => {
    const user = await submitGoal({ hours: '7,5 hrs/week' });
    const other = createUser('discord');
    await user.callEndpoint('plan/skip', { key: 'lesson_caching' });
    await other.callEndpoint('plan/skip', { key: 'problem_chat' });
    await linkAccounts(other, user);
    expect(await other.run('/plan setup')).toContain('February 1, 2027 · 7.5 hours per week');
    await other.press('Change plan');
    expect(other.form.fields.map(({ value }) => value)).toEqual(['2027-02-01', ['4'], '7.5', undefined]);
    await other.run('/privacy export');
    const file = other.reply!.blocks.find((block) => block.kind === 'file')!;
    for (const saved of ['hoursPerWeek', 'lesson_caching', 'problem_chat'])
      expect(Buffer.from(file.bytes).toString()).toContain(saved);
    await eraseData(other);
    expect(await other.run('/plan')).toContain('Plan for your interview');
    expect((await user.callEndpoint<PlanList>('plan/list', {})).skipped).toEqual([]);
  });
});

describe('design review puzzles', () => {
  async function act(user: Member, { id }: Puzzle, ...actions: (PuzzleAction | { kind: 'replay' })[]) {
    let state = await user.callEndpoint<PuzzleState>('design/puzzle', { id });
    for (const action of actions)
      state = await user.callEndpoint('design/puzzle-act', { id, revision: state.revision, action });
  }
  const giveUp = (user: Member, puzzle: Puzzle) =>
    act(
      user,
      puzzle,
      { kind: 'call', index: 0 },
      { kind: 'give up' },
      { kind: 'fix', index: puzzle.answer.fix },
    );

  it('come before the tutorials and the first design, until three different ones are finished', {
    tags: 'slow',
  }, async () => {
    const user = await submitGoal({ hours: '10' });
    expect((await listTasks(user)).map(({ kind }) => kind).join(' ')).toMatch(
      /^((?!design).)*puzzles (behavioral )?tutorial (lesson |simulation |behavioral )*design/,
    );
    const [first, ...others] = listPuzzles().slice(0, 3);
    await giveUp(user, first!);
    await act(user, first!, { kind: 'replay' });
    await giveUp(user, first!);
    const { title, actionId } = (await listTasks(user)).find(({ kind }) => kind === 'puzzles')!;
    expect(title).toContain('Puzzle 2 of 3');
    expect(await user.forgePress(actionId)).toContain('Call it');
    for (const puzzle of others) await giveUp(user, puzzle);
    expect(await user.run('/plan')).toContain('✓ 3 puzzles');

    await group.advance({ days: 1 });
    await giveUp(user, readPuzzle((await listTasks(user)).find(({ kind }) => kind === 'puzzle')!.id));
    expect(await user.run('/plan')).toContain('✓ Puzzle: find the bug in a design');
  });

  it('show in progress once they are finished, beside the bugs that the learner wrote', {
    tags: 'slow',
  }, async () => {
    const puzzle = readPuzzle('shelter-adoption');
    const { moves } = new PuzzleGame(puzzle).getShortestAttack();
    const [spotter, writer] = [createUser(), createUser()];
    await act(
      spotter,
      puzzle,
      { kind: 'call', index: puzzle.answer.requirement },
      ...moves.map((index) => ({ kind: 'move' as const, index })),
    );
    await submitListedDesign(spotter, 'tutorial-2-conditions', 'rejected');
    expect(await spotter.run('/progress weak')).not.toContain('Bugs to watch');
    await act(spotter, puzzle, { kind: 'fix', index: puzzle.answer.fix });
    expect(await spotter.run('/progress weak')).not.toContain('Bugs to watch');

    await giveUp(writer, puzzle);
    expect(await writer.run('/progress weak')).toContain('Bugs to watch for.** Check-then-act.');
    for (let i = 0; i < 2; i++) await writer.run(`/design submit payments\n${LOST_CHARGE_DESIGN}`);
    expect(await play(writer, '/progress weak', /^Next/)).toContain('Proved by a run: Dual write');
    expect(await writer.choose('Go to a page', 'last')).toContain(
      '**Check-then-act:** You missed it in 1 of 1 puzzle.\n- **Dual write:** You wrote it in 1 problem.',
    );
  });
});
