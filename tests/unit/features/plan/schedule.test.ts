/** Checks the plans that the real content gives a new learner against the rules that a coach would apply. */

import { takeWhile } from 'es-toolkit/array';
import { range } from 'es-toolkit/math';
import { describe, expect, it } from 'vitest';
import {
  getProblemCatalog,
  INTERVIEW_LEVELS,
  type InterviewLevel,
  LEADERSHIP_PRINCIPLES,
} from '../../../../src/content/problems/index.ts';
import { getCurriculum } from '../../../../src/features/course/index.ts';
import type { StudyHistory } from '../../../../src/features/plan/history.ts';
import { rankProblems } from '../../../../src/features/plan/priorities.ts';
import { listShortfalls } from '../../../../src/features/plan/readiness/shortfalls.ts';
import {
  buildSchedule,
  getTaskKey,
  type StudyScheduleInput,
  sumMinutes,
} from '../../../../src/features/plan/schedule.ts';
import type { PlanSources } from '../../../../src/features/plan/services.ts';
import { collectTasks } from '../../../../src/features/plan/tasks.ts';
import type { Learner } from '../../../../src/infra/db/index.ts';
import { addDays, getIsoWeekday } from '../../../../src/lib/time/index.ts';
import { loadCourseContent } from '../../../../tools/eval/ask.ts';
import { IS_FULL_SWEEP } from '../../../support/sweep.ts';

const START = '2027-01-04';
const NO_HISTORY: StudyHistory = {
  pageViews: [],
  cards: [],
  answers: [],
  examAnswers: [],
  hiddenQuestionIds: new Set(),
  acceptedDesigns: [],
  unacceptedDesigns: [],
  exerciseAttempts: [],
  interviews: [],
  behavioralRounds: [],
  hasVersion1Solution: false,
  finishedPuzzles: [],
};
const content = (await loadCourseContent()) as PlanSources;
const course = getCurriculum(content);
const tasksByLevel = new Map<InterviewLevel, Awaited<ReturnType<typeof collectTasks>>>();
for (const level of INTERVIEW_LEVELS)
  tasksByLevel.set(level, await collectTasks({} as Learner, level, NO_HISTORY, content, Date.parse(START)));

const createInput = (
  days: number,
  level: InterviewLevel,
  hoursPerWeek: number,
  daysOff: readonly number[] = [],
): StudyScheduleInput => ({
  ...tasksByLevel.get(level)!,
  today: START,
  startedOn: START,
  interviewDate: addDays(START, days),
  level,
  hoursPerWeek,
  getDayWeight: (day) => Number(day === START || !daysOff.includes(getIsoWeekday(day))),
  bookings: [],
});
const listTasks = (input: StudyScheduleInput) =>
  buildSchedule(input).days.flatMap(({ day, tasks }, index) =>
    tasks.map((task) => ({ ...task, day, index })),
  );
const listKind = (input: StudyScheduleInput, kind: string) =>
  listTasks(input).filter((task) => task.kind === kind);
const countPracticeDays = (tasks: ReturnType<typeof listTasks>) =>
  new Set(tasks.filter(({ kind }) => /puzzle|design|follow-up|repeat/.test(kind)).map(({ day }) => day)).size;
const findShortfalls = (input: StudyScheduleInput) =>
  listShortfalls(input, buildSchedule(input), NO_HISTORY, content);

const GOALS = [1, 3, 5, 7, 10, 14, 22, 28, 45, 90, 180]
  .flatMap((days) =>
    [2, 3, 5, 10, 15, 20, 30].flatMap((hours) => INTERVIEW_LEVELS.map((level) => ({ days, hours, level }))),
  )
  .map((goal, index) => ({ ...goal, daysOff: index % 5 === 4 ? [6, 7] : [] }))
  .filter((_, index) => IS_FULL_SWEEP || index % 11 === 0);

it.each(GOALS)(
  'plans $days days at level $level with $hours hours and days off $daysOff',
  ({ days, level, hours, daysOff }) => {
    const input = createInput(days, level, hours, daysOff);
    const tasks = listTasks(input);
    const ofKind = (kind: string) => tasks.filter((task) => task.kind === kind);
    const totalHours = (days * hours) / 7;

    // One mock interview and one story inventory take place even if they need a little more than two hours.
    for (const week of range(Math.ceil(days / 7)))
      expect(sumMinutes(tasks.filter(({ index }) => Math.floor(index / 7) === week))).toBeLessThanOrEqual(
        days <= 7 ? Math.max(135, 60 * hours) : 60 * hours,
      );
    expect(tasks.filter(({ day }) => input.getDayWeight(day) === 0)).toEqual([]);
    if (hours >= 10 && daysOff.length === 0)
      expect(days - new Set(tasks.map(({ day }) => day)).size, 'empty days').toBeLessThanOrEqual(days / 4.5);

    expect(ofKind('mock')[0]!.index, 'first mock interview').toBeLessThan(3);
    expect(tasks.find(({ kind }) => /puzzle|design|mock/.test(kind))!.kind).toMatch('puzzle');
    if (totalHours >= 3)
      expect(countPracticeDays(tasks), 'days with a design or puzzle').toBeGreaterThan(
        new Set(tasks.map(({ day }) => day)).size / 2,
      );

    // Apart from the baseline, only the last interviews of the very shortest plans may come without their lessons.
    // A day lists its mock last.
    if (totalHours >= 8 + 2 * daysOff.length)
      for (const [position, { title, prerequisites = [] }] of tasks.entries())
        expect(
          tasks.slice(0, position).flatMap((task) => [task.kind, getTaskKey(task)]),
          title,
        ).toEqual(expect.arrayContaining(prerequisites.filter((key) => key !== 'mock')));
    const lessons = ofKind('lesson');
    const tiers = lessons.map(({ priority }) => (priority === 'essential' ? 0 : 1));
    if (totalHours >= 6) expect(tiers, 'essential lessons first').toEqual(tiers.toSorted());
    expect(
      lessons.filter(({ index }) => index >= days - (days > 7 ? 2 : 1)),
      'late lessons',
    ).toEqual([]);

    expect(ofKind('mock').length).toBeGreaterThanOrEqual(
      Math.max(1, Math.floor(Math.min(totalHours / 10, days / 7))),
    );
    expect(ofKind('mock').at(-1)!.index).toBeGreaterThanOrEqual(days - 7);
    expect(ofKind('behavioral').length).toBeGreaterThanOrEqual(
      Math.max(1, Math.floor(Math.min(totalHours / 8, days / 10))),
    );
    if (days >= 28 && totalHours >= 60 && daysOff.length === 0)
      for (const name of LEADERSHIP_PRINCIPLES)
        expect(
          ofKind('behavioral')
            .map(({ title }) => title)
            .join(),
        ).toContain(name);
    expect(tasks.filter(({ title }) => title.endsWith('(dress rehearsal)'))).toHaveLength(
      hours < 3 || days < 21 ? 0 : days < 60 ? 2 : 4,
    );
    expect(ofKind('design').length).toBeLessThanOrEqual({ 3: 12, 4: 16, 5: 20 }[level]);
    if (days >= 14 && totalHours >= 20) expect(ofKind('repeat')).not.toEqual([]);
    expect(sumMinutes(ofKind('repeat')), 'repeats').toBeLessThanOrEqual(0.15 * sumMinutes(tasks));
    if (totalHours < 16 || days < 7 || hours > 20) return;
    const sumKinds = (kinds: RegExp) => sumMinutes(tasks.filter(({ kind }) => kinds.test(kind)));
    if (days > 7)
      expect(sumKinds(/puzzle|tutorial|design|follow-up|repeat|mock/), 'designs and mocks').toBeGreaterThan(
        sumKinds(/behavioral|exercise|practice/),
      );
    expect(sumMinutes(ofKind('behavioral')), 'stories').toBeGreaterThan(0.18 * sumMinutes(tasks));
    for (const name of [
      'Customer Obsession',
      'Ownership',
      'Deliver Results',
      'Dive Deep',
      'Earn Trust',
      'Backbone',
    ]) {
      const rounds = ofKind('behavioral').filter(({ title }) => title.includes(name));
      expect(rounds[0]!.index, name).toBeLessThanOrEqual(days / 2);
      expect(rounds.length, name).toBeGreaterThan(1);
    }
  },
);

describe('a plan', () => {
  it.each([false, true])(
    'practices from the start of three weeks (has solved a problem: %s)',
    async (hasSolved) => {
      const at = Date.parse(START) - 1;
      const acceptedDesigns = (hasSolved ? [0, 1] : []).map(
        (followUp) =>
          ({
            problem: 'payments',
            followUp,
            isAssisted: false,
            text: '',
            at,
          }) as StudyHistory['acceptedDesigns'][number],
      );
      const input = {
        ...createInput(21, 4, 10),
        ...(await collectTasks({} as Learner, 4, { ...NO_HISTORY, acceptedDesigns }, content, at)),
      };
      expect(listKind(input, 'mock')[0]!.index).toBeLessThan(3);
      expect(listKind(input, 'design')[0]!.index).toBeLessThan(hasSolved ? 3 : 4);
      expect(countPracticeDays(listTasks(input))).toBeGreaterThan(14);
      expect(findShortfalls(input)[0]).toMatch(
        new RegExp(`^${listKind(input, 'lesson').length} of the \\d+ main lessons`),
      );
      expect(findShortfalls(input).join()).not.toMatch(/mock/);
    },
  );

  it.each(INTERVIEW_LEVELS)('meets every readiness target of level %i if there is time', (level) => {
    expect(findShortfalls(createInput(90, level, 15))).toEqual([]);
    expect(findShortfalls(createInput(3, level, 5))).toHaveLength(5);
  });

  it('moves a missed baseline interview to the next session, still after the puzzles', () => {
    const [today] = buildSchedule({ ...createInput(28, 3, 6), today: addDays(START, 4) }).days;
    expect(today!.tasks.map(({ kind }) => kind)).toEqual(['puzzles', 'tutorial', 'mock']);
  });

  it('has three mock interviews and two behavioral rounds in one intense week', () => {
    expect(listKind(createInput(7, 4, 20), 'mock').length).toBeGreaterThanOrEqual(3);
    expect(listKind(createInput(7, 4, 20), 'behavioral').length).toBeGreaterThanOrEqual(2);
  });

  it('teaches a Senior SDE consistency within four weeks, and common subjects before specialized ones', () => {
    expect(listKind(createInput(28, 4, 10), 'lesson').map(({ id }) => id)).toContain('consistency');
    const ids = listTasks(createInput(90, 4, 15)).map(({ id }) => id);
    for (const [first, second] of [
      ['api-design', 'geospatial'],
      ['api-design', 'networking-basics'],
      ['stream-processing', 'ad-clicks'],
      ['isolation', 'inventory'],
    ] as const)
      expect(ids.slice(0, ids.indexOf(second))).toContain(first);
  });

  it('goes deeper at a higher level', { tags: 'slow' }, () => {
    const [junior, principal] = [createInput(56, 3, 8), createInput(56, 5, 8)];
    expect(listKind(junior, 'lesson').map(({ id }) => id)).not.toContain('raft');
    expect(
      listKind(principal, 'lesson')
        .map(({ id }) => id)
        .join(),
    ).toMatch(/consensus-overview.*,raft/);
    expect(
      listKind(principal, 'behavioral')
        .map(({ title }) => title)
        .join(),
    ).toMatch(/organization.*migration.*across teams.*system you built/);
    expect(listKind(principal, 'follow-up').length).toBeGreaterThan(2 * listKind(junior, 'follow-up').length);
  });

  it('solves a problem, takes a mock interview on another and retells stories, even in three days', () => {
    const tasks = listTasks(createInput(3, 3, 15)).filter(({ kind }) => kind !== 'lesson');
    expect(tasks.map(({ kind }) => kind).join(' ')).toMatch(/tutorial design .*mock behavioral$/);
    expect(
      new Set(tasks.filter(({ kind }) => kind === 'design' || kind === 'mock').map(({ id }) => id)).size,
    ).toBe(2);
  });

  it('spreads six months evenly, and takes on no new problem after the last dress rehearsal', {
    tags: 'slow',
  }, () => {
    const tasks = listTasks(createInput(180, 5, 30));
    const weeks = range(24).map((week) =>
      sumMinutes(tasks.filter(({ index }) => Math.floor(index / 7) === week)),
    );
    expect(Math.max(...weeks)).toBeLessThan(1.5 * Math.min(...weeks));
    const rehearsals = tasks.filter(({ title }) => title.endsWith('(dress rehearsal)'));
    expect(rehearsals).toMatchObject([
      { kind: 'mock', index: 89, priority: 'reserved' },
      { kind: 'behavioral', index: 89 },
      { kind: 'mock', index: 173, priority: 'reserved' },
      { kind: 'behavioral', index: 173 },
    ]);
    expect(tasks.filter(({ index }) => index <= 173).map(({ id }) => id)).toEqual(
      expect.arrayContaining(tasks.filter(({ index }) => index > 173).map(({ id }) => id)),
    );
  });

  it('retells all six core stories in the last eight days', () => {
    const rounds = listKind(createInput(70, 3, 6), 'behavioral').filter(({ index }) => index >= 62);
    expect(new Set(rounds.flatMap(({ title }) => title.replace(/.*: | \(.*/g, '').split(' · '))).size).toBe(
      6,
    );
  });

  it('teaches queues, idempotency and transactions before a second pass at a problem', () => {
    const tasks = listTasks(createInput(18, 4, 8));
    const before = takeWhile(tasks, ({ kind }) => kind !== 'repeat' && kind !== 'follow-up');
    expect(before.map(({ id }) => id)).toEqual(expect.arrayContaining(['sqs', 'timeout-retry', 'isolation']));
  });

  it('repeats a problem at growing intervals', () => {
    const [first, second, third] = listTasks(createInput(90, 4, 15))
      .filter(({ id, kind }) => id === 'news-feed' && (kind === 'design' || kind === 'repeat'))
      .map(({ index }) => index);
    expect(second! - first!).toBeGreaterThanOrEqual(3);
    expect(third! - second!).toBeGreaterThan(second! - first!);
  });

  it.each([
    [7, 20],
    [30, 3],
    [60, 20],
  ])('of %i days and %i hours stays the same while the learner follows it', (days, hours) => {
    const input = createInput(days, 4, hours);
    const tasks = listTasks(input);
    for (const index of [1, Math.floor(days / 2), days - 2]) {
      const completedTasks = tasks.filter((task) => task.index < index);
      const doneKeys = completedTasks
        .filter(({ kind }) => kind !== 'mock' && kind !== 'repeat' && kind !== 'puzzle')
        .map(getTaskKey);
      const rounds = completedTasks
        .filter(({ kind }) => kind === 'behavioral')
        .map((task) => days - task.index);
      const later = listTasks({
        ...input,
        today: addDays(START, index),
        completedTasks,
        openTasks: input.openTasks.filter((task) => !doneKeys.includes(getTaskKey(task))),
        getBehavioralRound: (daysLeft, ahead) => input.getBehavioralRound(daysLeft, [...rounds, ...ahead]),
      });
      const describeTask = ({ day, title }: (typeof tasks)[number]) => `${day} ${title}`;
      expect(later.map(describeTask)).toEqual(tasks.slice(completedTasks.length).map(describeTask));
    }
  });

  it('drops the least important work after missed days instead of making the other days longer', () => {
    const input = createInput(28, 3, 6);
    const [onTime, late] = [buildSchedule(input), buildSchedule({ ...input, today: addDays(START, 14) })];
    const getMeanMinutes = ({ days }: typeof late) =>
      sumMinutes(days.flatMap(({ tasks }) => tasks)) / days.length;
    expect(getMeanMinutes(late)).toBeLessThan(1.1 * getMeanMinutes(onTime));
    expect(late.omittedTasks.length).toBeGreaterThan(onTime.omittedTasks.length);
    expect(late.omittedTasks.map(({ id }) => id)).not.toContain('caching');
  });

  it('moves a mock interview to the day for which it is booked', () => {
    const input = { ...createInput(12, 3, 6), bookings: [{ day: '2027-01-06', bookedAt: 1 }] };
    const [first, second] = listKind(input, 'mock');
    expect(first).toMatchObject({ day: '2027-01-06', bookedAt: 1 });
    expect(second!.index - first!.index).toBeGreaterThan(3);
  });
});

describe('the content', () => {
  it('lists only lessons that exist, and takes them from the rubric for a problem that lists none', async () => {
    const { problems, find } = getProblemCatalog();
    for (const { id, lessons = [] } of problems)
      expect(
        lessons.filter((lesson) => !course.get(lesson)),
        id,
      ).toEqual([]);
    const [ranked] = await rankProblems(
      4,
      [{ ...find('checkout')!, lessons: undefined }],
      course,
      content.learning.bank,
    );
    expect(ranked!.lessons.map(({ id }) => id)).toEqual(['saga', 'dynamodb']);
  });
});

it('has an early design for a learner who solved a problem just before making the plan', async () => {
  const at = Date.parse(`${START}T12:00Z`);
  const acceptedDesigns = [0, 1].map((followUp) => ({
    problem: 'payments',
    followUp,
    at,
    text: '',
    isAssisted: false,
  }));
  const tasks = await collectTasks({} as Learner, 4, { ...NO_HISTORY, acceptedDesigns }, content, at);
  expect(listKind({ ...createInput(21, 4, 10), ...tasks }, 'design')[0]!.index).toBeLessThan(4);
});
