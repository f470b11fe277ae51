import { beforeEach, describe, expect, it, vi } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { listUnits, type Unit } from '../../../../src/content/syllabus.ts';
import type { PlanTask, ProgressOverview, UnitCard, WholePlan } from '../../../../src/features/plan/api.ts';
import { markUnits } from '../../../../src/features/plan/rules/marks.ts';
import { planPreferences } from '../../../../src/features/plan/rules/preferences.ts';
import { trackQuestions } from '../../../../src/features/plan/rules/tasks/questions.ts';
import { loadStudyHistory } from '../../../../src/features/plan/views/history.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { fullBank, TestGroup } from '../../../support/group/index.ts';
import { holdInterview, openUnit } from '../../../support/group/steps.ts';

const MONDAY = Date.UTC(2027, 0, 4, 12);
const [first, second, third] = listUnits() as [Unit, Unit, Unit];
const toPercent = (markCount: number) => Math.floor((100 * markCount) / (5 * listUnits().length));
let group: TestGroup;
beforeEach(async () => {
  group = await TestGroup.open({ startsAt: new Date(MONDAY).toISOString() });
  // The plan goes by the order of a member's actions, so each one takes a moment.
  group.afterStep = async () => void group.now++;
});

async function createMember(interviewDate?: string) {
  const user = group.join('Ana');
  await user.run('/settings timezone=UTC');
  if (interviewDate) await user.callEndpoint('plan/save', { interviewDate, level: 3, hoursPerWeek: 6 });
  const loadCard = (unitId?: string) => user.callEndpoint<UnitCard>('plan/card', { unitId });
  return Object.assign(user, {
    loadCard,
    loadShares: async ({ id }: Unit) => (await loadCard(id)).marks.map(({ share }) => share),
    loadProgress: () => user.callEndpoint<ProgressOverview>('progress/overview', {}),
    loadHistory: async () => loadStudyHistory({ ...group.services, learner: await user.loadLearner() }),
    loadNext: async (unitId?: string) =>
      (await user.callEndpoint<{ task: PlanTask }>('plan/next', { unitId })).task,
    listTasks: async () =>
      (await user.callEndpoint<WholePlan>('plan/all', {})).weeks.flat().flatMap(({ open }) => open),
    async sketch(problem: string) {
      await user.callEndpoint('mock/model-answer', { problem });
      await user.callEndpoint('mock/finish-sketch', { problem, pointIds: [] });
    },
    async read(sections: Unit['sections']) {
      for (const section of sections) await user.callEndpoint('learn/read', section);
    },
    async answer(questions: readonly { id: string }[]) {
      for (const { id } of questions) {
        // Only a debrief or a list of weak spots offers a particular question.
        await user.forgePress(`quiz:drill:${id}`);
        await user.press('I don’t know');
      }
    },
    async playQuestions({ id, title }: Unit) {
      await openUnit(user, id);
      await user.press('Questions', `of ${listUnits().length}: ${title}`);
      while ((await user.press('I don’t know')).includes('[Next]')) await user.press('Next');
    },
  });
}

describe('a unit’s marks', () => {
  it('count the unit’s own prediction, a whole reading, each pair once and a sketch', async () => {
    const ana = await createMember();
    const [one, , , two] = third.questions;
    await ana.answer([fullBank.getPrediction(third.secondSimulation!)!]);
    expect(await ana.loadShares(third)).toEqual([0, 0, 0, 0, 0]);
    await ana.read(third.sections.slice(1));
    await ana.answer([one!, fullBank.getTwin(one!.id)!, fullBank.getTwin(two!.id)!]);
    expect(await ana.loadShares(third)).toEqual([1, 0, 0.4, 0, 0]);
    expect(JSON.stringify(await ana.loadCard(third.id))).not.toContain('Model answer');
    await ana.read(third.sections);
    await ana.sketch(third.problem);
    expect(await ana.loadShares(third)).toEqual([1, 1, 0.4, 1, 0]);
    expect(await ana.loadProgress()).toMatchObject({
      percent: toPercent(3.4),
      caption: `of the ${listUnits().length} units`,
    });

    const { marks, extras } = await ana.loadCard(third.id);
    await ana.run('/season');
    expect(await ana.choose('Go to a unit', third.id)).toMatch(inOrder(...marks.map(({ detail }) => detail)));
    expect(extras.map(({ label }) => label).join()).toMatch(
      inOrder('Simulation', 'Model answer', 'judge', 'Puzzle', 'Exercise'),
    );
    expect(ana.buttons.filter(({ style }) => style === 'primary')).toMatchObject([{ label: 'Questions' }]);
    expect(await ana.press('Questions')).toContain('1 of 3');
  });

  it('count work from before the unit changed, up to the whole mark', async () => {
    const ana = await createMember();
    await group.store.learners.updatePreferences(
      await ana.getLearnerId(),
      planPreferences.change({
        earlierWork: { [first.id]: { questionCount: 4, isRead: true } },
      }),
    );
    expect(await ana.loadShares(first)).toEqual([0, 1, 0.8, 0, 0]);
    await ana.answer(first.questions.slice(0, 2));
    expect(await ana.loadShares(first)).toEqual([0, 1, 1, 0, 0]);
  });

  it.each([
    ['interview', false, [second.secondProblem], [2]],
    ['interview', true, ['behavioral'], [3]],
    ['interview', true, ['metrics', third.secondProblem], [1, 3]],
    ['interview', true, [second.secondProblem, second.secondProblem], [2, 3]],
    ['problem', true, [second.problem], [2, 3]],
    ['problem', false, [second.problem], [3]],
  ])(
    'go to an interview’s own unit, the last worked on or the first (%s, as candidate: %s, %j)',
    async (kind, isCandidate, subjects, expected) => {
      const [ana, ben] = [await createMember(), group.join('Ben')];
      await ana.sketch(third.problem);
      for (const subject of subjects)
        await (isCandidate ? holdInterview(ana, subject, ben) : holdInterview(ben, subject, ana));
      const filled = markUnits(await ana.loadHistory()).filter(({ marks }) =>
        marks.some((mark) => mark.kind === kind && mark.share === 1),
      );
      expect(filled.map(({ number }) => number)).toEqual(expected);
    },
  );
});

describe('progress', () => {
  it('shows a season of answers in every unit from one reading of the log, and reaches 100% with the other marks', {
    tags: 'slow',
  }, async () => {
    const ana = await createMember();
    await ana.answer(listUnits().flatMap(({ questions }) => questions));
    const readings = [
      vi.spyOn(group.store.answers, 'listSummaries'),
      vi.spyOn(group.store.answers, 'listByLearner'),
    ];
    expect(await ana.run('/progress')).toMatch(
      inOrder(
        `40% of the ${listUnits().length} units`,
        `✅➖✅➖➖ ${listUnits().length}. ${listUnits().at(-1)!.title}`,
        'simulation, reading, questions, problem, interview',
        '✅ done',
        '[Break one yourself]',
      ),
    );
    expect(readings.map(({ mock }) => mock.calls.length)).toEqual([1, 0]);
    await ana.run('/progress weak');
    expect(await ana.choose('Go to a page', 'last')).toContain(
      `${5 * listUnits().length} questions that you were asked`,
    );
    vi.restoreAllMocks();
    expect(await ana.forgePress(`plan:summary:${MONDAY}:${group.now}`)).toMatch(
      inOrder('40%', `of ${5 * listUnits().length} answers`, '[Continue]'),
    );
    expect(await ana.forgePress(`plan:summary:0:${MONDAY}`)).toContain('of 0 answers');

    for (const unit of listUnits()) {
      await Promise.all([ana.read(unit.sections), ana.sketch(unit.problem)]);
      await holdInterview(ana, 'chat', group.join('Ben'));
    }
    expect((await ana.loadProgress()).percent).toBe(100);
  });

  it('stays the same while missed days drop tasks, and measures the units after the interview’s date', async () => {
    const ana = await createMember('in 4 weeks');
    for (const { problem } of [first, second, third]) await ana.sketch(problem);
    const { percent } = await ana.loadProgress();
    expect(percent).toBeGreaterThan(0);
    for (const days of [10, 17, 1]) {
      await group.advance({ days });
      expect(await ana.loadProgress()).toMatchObject({ percent, caption: 'of your plan' });
    }
    await ana.sketch('chat');
    const onTheDay = await ana.loadProgress();
    expect(onTheDay.caption).toBe('of your plan');
    expect(onTheDay.percent - percent).toBeOneOf([1, 2, 3]);
    await group.advance({ days: 1 });
    const caption = `of the ${listUnits().length} units`;
    expect(await ana.loadProgress()).toMatchObject({ percent: toPercent(4), caption });
    await ana.sketch('payments');
    expect(await ana.loadProgress()).toMatchObject({ percent: toPercent(5), caption });
  });

  it('keeps a streak over the plan’s rest day, and forgets the future ones when the plan ends', async () => {
    const ana = await createMember('in 4 weeks');
    await group.advance({ days: 5 });
    await ana.answer(first.questions.slice(0, 1));
    await group.advance({ days: 2 });
    expect((await ana.loadProgress()).streak.length).toBe(1);
    await ana.run('/settings interview=off');
    expect((await ana.loadLearner()).preferences?.planRestDays?.at(-1)).toBe('2027-01-10');
  });

  it('keeps the streak of a member who looks at the plan on its rest day', async () => {
    const ana = await createMember('in 4 weeks');
    await group.advance({ days: 5 });
    await ana.answer(first.questions.slice(0, 1));
    await group.advance({ days: 1 });
    await ana.run('/plan');
    await group.advance({ days: 1 });
    expect((await ana.loadProgress()).streak.length).toBe(1);
  });
});

describe('Continue', () => {
  it('leads to the plan’s next task everywhere, even if it is given a unit', async () => {
    const ana = await createMember('in 4 weeks');
    const task = await ana.loadNext();
    expect(task).toEqual((await ana.listTasks())[0]);
    for (const command of ['/plan', '/progress'])
      expect(await ana.run(command)).toContain(`Next: ${task.title}`);
    expect(await ana.loadNext(second.id)).toEqual(task);
  });

  it('goes through the marks in order without a plan', async () => {
    const ana = await createMember();
    for (const kind of ['simulation', 'reading', 'quiz', 'sketch', 'mock', 'simulation']) {
      const task = await ana.loadNext();
      expect(task.kind).toBe(kind);
      await ana.callEndpoint('plan/skip', { key: task.key });
    }
  });

  it('leads to a unit’s card that fits in one message and has one primary button', async () => {
    const ana = await createMember();
    for (const { id, title, problem } of listUnits()) {
      await ana.sketch(problem);
      expect(await openUnit(ana, id)).toContain(title);
      expect(ana.buttons.filter(({ style }) => style === 'primary')).toHaveLength(1);
      expect(encodeDiscordReply(ana.reply!.blocks, { extras: 'last' }).parts).toHaveLength(1);
    }
  });
});

describe('in a season that began on a Wednesday', () => {
  beforeEach(async () => {
    await group.advance({ days: 2 });
    await group.join('Olga', { isManager: true }).run('/daily post at=12:05 timezone=UTC content=season');
    await group.advance({ minutes: 5 });
  });

  it('the card asks only the questions that were left out, and saves later units’ problems', async () => {
    const ana = await createMember();
    expect(await ana.run('/season')).toMatch(
      inOrder('unit 1', 'Sun, Jan 10', second.title, '1 open now', '2 still to be posted'),
    );
    await ana.playQuestions(first);
    expect((await ana.loadCard()).marks).toMatchObject([
      {},
      {},
      { share: 0.4, path: undefined },
      {},
      { path: `/interviews?problem=${first.secondProblem}` },
    ]);
    expect((await ana.loadCard(second.id)).marks[4]!.path).toBe('/interviews');
  });

  it('a plan leaves the group’s problems, and asks stand-ins that earn no mark', async () => {
    const ana = await createMember(`in ${listUnits().length + 1} weeks`);
    const paths = (await ana.listTasks()).map(({ path }) => path);
    const history = await ana.loadHistory();
    for (const unit of listUnits()) {
      expect(paths.filter((path) => path.endsWith(unit.secondProblem))).toEqual([]);
      const { waitingIds, standInIds } = trackQuestions(unit, history);
      expect(standInIds.filter((id) => !history.exposure.reservedQuestionIds.has(id))).toHaveLength(
        waitingIds.length,
      );
    }
    expect(paths).toContain(`/units/${first.id}`);
    // Only the plan offers the stand-ins, once the tasks before them are out of the way.
    while (!(await ana.run('/plan')).includes(`Next: Questions: ${second.title}`))
      await ana.choose('Skip a task', /./);
    await ana.press('Start the next task');
    while ((await ana.press('I don’t know')).includes('[Next]')) await ana.press('Next');
    expect(await ana.run('/plan')).toContain(`✓ Questions: ${second.title}`);
    expect(await ana.loadShares(second)).toEqual([0, 0, 0, 0, 0]);
  });

  it('a member whose interview comes first gets a later unit’s own questions', async () => {
    const ana = await createMember('in 10 days');
    await ana.playQuestions(third);
    expect(await ana.loadShares(third)).toEqual([1, 0, 1, 0, 0]);
  });

  it('a mention gets the group’s unit in public, without the member’s marks', async () => {
    const ana = await createMember();
    expect(await ana.mentionBot('what unit are we on?')).toMatch(
      inOrder(first.title, second.title, '[Study this unit]'),
    );
    expect(ana.replyText).not.toContain('answered');
    expect(ana.reply?.private).toBeUndefined();
    expect(await ana.run('/help season')).toContain('current unit');
  });
});

it('doesn’t send a member to a post that has closed during a pause', async () => {
  const paused = await TestGroup.open();
  const organizer = paused.join('Olga', { isManager: true });
  await organizer.run('/daily post at=09:00 timezone=UTC content=season');
  await paused.advance({ hours: 2 });
  await organizer.run('/daily pause until=2027-03-22');
  await paused.advance({ days: 2 });
  expect(await organizer.run('/season')).toContain('1 to play in the channel, 4 still to be posted');
});
