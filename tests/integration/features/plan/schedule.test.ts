/** Checks the plans that the real content gives a new learner against the rules that a coach would apply. */

import { difference, intersection, partition, takeWhile, uniq } from 'es-toolkit/array';
import { range } from 'es-toolkit/math';
import { afterAll, describe, expect, it } from 'vitest';
import { createAppCore } from '../../../../src/app/create-core.ts';
import {
  getProblemCatalog,
  INTERVIEW_LEVELS,
  type InterviewLevel,
} from '../../../../src/content/problems/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { getCurriculum } from '../../../../src/features/course/index.ts';
import { createPlanCutter } from '../../../../src/features/plan/rules/cut.ts';
import { buildStudyList } from '../../../../src/features/plan/rules/list.ts';
import { markUnits } from '../../../../src/features/plan/rules/marks.ts';
import { buildSchedule } from '../../../../src/features/plan/rules/schedule.ts';
import {
  getTaskKey,
  isCompleted,
  isProblemTask,
  type StudyTask,
  sumMinutes,
} from '../../../../src/features/plan/rules/task.ts';
import { loadStudyHistory } from '../../../../src/features/plan/views/history.ts';
import { listTutorials } from '../../../../src/features/plan/views/state.ts';
import { addDays, countDaysBetween, getIsoWeekday } from '../../../../src/lib/time/index.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';
import { IS_FULL_SWEEP } from '../../../support/runner/sweep.ts';

const START = '2027-01-04';
const { services, cluster } = await createAppCore('file::memory:', createErrorCollectingLog([]), {
  now: () => Date.parse(START),
  messenger: () => undefined,
});
afterAll(() =>
  Promise.all([cluster, services.store, services.workers, services.grading].map((one) => one.close())),
);

async function createPlan(
  length: number,
  level: InterviewLevel,
  hoursPerWeek: number,
  weekdays: number[] = [],
  reservedProblemIds: string[] = [],
) {
  const goal = { level, hoursPerWeek, startedOn: START, interviewDate: addDays(START, length) };
  const preferences = { goal, daysOffSchedules: [{ effectiveFrom: START, weekdays, holidays: [] }] };
  const history = await loadStudyHistory({
    ...services,
    learner: { id: 1, name: 'Ana', interviewDate: goal.interviewDate, preferences },
  });
  history.exposure = { ...history.exposure, reservedProblemIds: new Set(reservedProblemIds) };
  let list = buildStudyList(markUnits(history), history, await listTutorials());
  const getCutter = () => createPlanCutter(goal, list, history);
  const listTasks = (from = 0, bookings: { day: string; bookedAt: number }[] = []) =>
    buildSchedule(getCutter(), { today: addDays(START, from), bookings }, history).flatMap(
      ({ day, tasks }, offset) => tasks.map((task) => ({ ...task, day, index: from + offset })),
    );
  function complete(task: StudyTask, day: string) {
    const at = Date.parse(day) + list.completedTasks.length;
    const isMock = task.kind === 'mock';
    // Each interview is on a problem that the plan didn't name.
    if (isMock)
      history.interviews.push({
        at,
        problem: 'dating-app',
        role: 'candidate',
        isAmazonRound: task.isAmazonRound === true,
      } as (typeof history.interviews)[number]);
    list = {
      ...list,
      tasks: list.tasks.map((one) =>
        !isMock && getTaskKey(one) === getTaskKey(task) ? { ...one, completedAt: at } : one,
      ),
      completedTasks: [...list.completedTasks, { ...task, day }],
    };
  }
  /** Does the tasks of these days, with the plan rebuilt each morning, and returns them. */
  const follow = (indexes: number[]) =>
    indexes.flatMap((today) => {
      const tasks = listTasks(today).filter(({ index }) => index === today);
      for (const task of tasks) complete(task, task.day);
      return tasks;
    });
  return {
    list,
    listTasks,
    complete,
    follow,
    measure: (index: number) => getCutter().measure(addDays(START, index)),
  };
}

const GOALS = [1, 3, 5, 7, 10, 14, 22, 28, 45, 90]
  .flatMap((days) =>
    [2, 3, 5, 10, 15, 20, 30, 40].flatMap((hours) =>
      INTERVIEW_LEVELS.map((level) => ({ days, hours, level })),
    ),
  )
  .map((goal, index) => ({
    ...goal,
    daysOff: index % 5 === 4 ? [6, 7] : [],
    reservedCount: index % 7 === 3 ? 6 : 0,
  }))
  .filter(({ days }, index) => IS_FULL_SWEEP || (days < 90 && index % 11 === 0));

type DealtTask = StudyTask & { readonly day: string };

const isUnitMock = ({ kind, unitId }: StudyTask) => kind === 'mock' && unitId !== undefined;

const listReadingKeys = ({ id, unitId }: StudyTask) => [
  ...(unitId ? [`reading_${unitId}`] : []),
  ...(getProblemCatalog().find(id)?.lessons ?? []).map((lessonId) => `lesson_${lessonId}`),
];

/** No problem precedes its reading, and an interview never goes without any of the reading that is still open. */
function expectReadingFirst(tasks: readonly StudyTask[], list: readonly StudyTask[]) {
  const keys = tasks.map(getTaskKey);
  const openKeys = list.filter((task) => !isCompleted(task)).map(getTaskKey);
  for (const task of tasks.filter(isProblemTask)) {
    const required = intersection(listReadingKeys(task), task.kind === 'mock' ? openKeys : keys);
    expect(difference(required, keys.slice(0, tasks.indexOf(task))), task.title).toEqual([]);
  }
}

function expectEarlyMock(tasks: readonly DealtTask[]) {
  const mock = tasks.find(isUnitMock);
  if (mock) expect(uniq(tasks.map(({ day }) => day)).indexOf(mock.day)).toBeLessThan(4);
}

function expectDayBetweenMocks(tasks: readonly DealtTask[]) {
  const days = tasks.filter(({ kind }) => kind === 'mock').map(({ day }) => day);
  expect(days.slice(1).filter((day, index) => countDaysBetween(days[index]!, day) < 2)).toEqual([]);
}

const isDesign = ({ kind }: StudyTask) => kind === 'design';
const isSketch = ({ kind }: StudyTask) => kind === 'sketch';

it.each(GOALS)(
  'plans $days days at level $level with $hours hours, days off $daysOff and $reservedCount reserved problems',
  async ({ days, level, hours, daysOff, reservedCount }) => {
    const reservedIds = listUnits()
      .slice(0, reservedCount)
      .map(({ secondProblem }) => secondProblem);
    const plan = await createPlan(days, level, hours, daysOff, reservedIds);
    const tasks = plan.listTasks();
    // The first problem and the rounds take place even if they need more than the week's hours.
    expect(sumMinutes(tasks)).toBeLessThanOrEqual(Math.max(220, 60 * hours * Math.max(1, days / 7)));
    expect(tasks.filter(({ day }) => daysOff.includes(getIsoWeekday(day)))).toEqual([]);
    expect(tasks.find(isProblemTask)?.kind).toBe('sketch');
    expect(tasks.findLast(isProblemTask)?.isAmazonRound).toBe(true);

    const keys = tasks.map(getTaskKey);
    expect(keys).toEqual([...new Set(keys)]);
    for (const part of partition(plan.list.tasks, isUnitMock))
      expect(part.map((task) => Number(keys.includes(getTaskKey(task)))).join('')).toMatch(/^1*0*$/);
    expect(keys.includes('tutorial_')).toBe(days > 21 && tasks.some(({ kind }) => kind === 'design'));
    for (const [unitId, [first]] of Map.groupBy(tasks, (task) => task.unitId))
      if (unitId) expect(first!.kind).toBe('simulation');

    expectEarlyMock(tasks);
    expectReadingFirst(tasks, plan.list.tasks);
    expectDayBetweenMocks(tasks);

    const listKeys = (some: readonly StudyTask[]) => some.map(getTaskKey);
    const openingKeys = listKeys(plan.list.tasks.slice(0, plan.list.tasks.findIndex(isProblemTask) + 1));
    const essentialKeys = [
      ...listKeys(takeWhile(plan.list.tasks, ({ id }) => id !== 'leadership-principles')),
      'lesson_leadership-principles',
    ];
    const readingKeys = tasks.filter(isUnitMock).flatMap(listReadingKeys);
    for (const share of [0.1, 0.5, 0.9]) {
      const left = plan.listTasks(Math.floor(share * days));
      expectReadingFirst(left, plan.list.tasks);
      expectDayBetweenMocks(left);
      // Missed days cost the last judged design only after the sketches, and a sketch only after the other kinds of study.
      if (tasks.some(isDesign) && !left.some(isDesign))
        expect(difference(listKeys(left.filter(isSketch)), openingKeys)).toEqual([]);
      const study = left.filter(({ kind }) =>
        /^(simulation|reading|quiz|lesson|puzzle|exercise)$/.test(kind),
      );
      if (left.filter(isSketch).length < tasks.filter(isSketch).length)
        expect(difference(listKeys(study), [...essentialKeys, ...readingKeys])).toEqual([]);
    }

    expect(plan.measure(0)).toBe(0);
    const done = plan.follow(range(days));
    expectEarlyMock(done);
    expectDayBetweenMocks(done);
    expectReadingFirst(done, plan.list.tasks);
    expect(done.map(getTaskKey).sort()).toEqual(keys.sort());
    expect(plan.measure(days - 1)).toBe(100);
  },
);

describe.each(INTERVIEW_LEVELS)('six hours a week at level %i', (level) => {
  it.each([1, 2, 3, 4])(
    'cover 11 problems, a judged design, CAP, Raft, DynamoDB and a stream in four weeks, without week %i',
    async (week) => {
      const plan = await createPlan(28, level, 6);
      const done = plan.follow(range(28).filter((day) => Math.floor(day / 7) + 1 !== week));
      // The last week has the final round, and nothing can make up for it.
      if (week < 4) {
        expect(done.filter(isProblemTask).length).toBeGreaterThanOrEqual(11);
        expect(done.some(isDesign)).toBe(true);
      }
      expect(sumMinutes(done)).toBeLessThanOrEqual(3 * 6 * 60);
      const paths = done.map(({ path }) => path).join();
      for (const part of [
        '/cap?',
        '/raft?',
        '/dynamodb?',
        '/kinesis?',
        'unit=data-and-failover',
        'unit=streams',
      ])
        expect(paths).toContain(part);
    },
  );

  it('cover at least 15 problems in four weeks', async () => {
    const tasks = (await createPlan(28, level, 6)).listTasks();
    expect(tasks.filter(isProblemTask).length).toBeGreaterThanOrEqual(15);
  });

  it('keep every mock after two missed days, which don’t count toward the first four', async () => {
    const plan = await createPlan(21, level, 6);
    const { length } = plan.listTasks().filter(isUnitMock);
    const done = plan.follow(range(2, 21));
    expect(done.filter(isUnitMock)).toHaveLength(length);
    expectEarlyMock(done);
  });

  it('are spread evenly over the days', async () => {
    const tasks = (await createPlan(28, level, 6)).follow(range(28));
    const minutes = [...Map.groupBy(tasks, ({ day }) => day).values()].map(sumMinutes);
    expect(Math.min(...minutes)).toBeGreaterThanOrEqual(20);
    // A behavioral round alone can take 75 minutes.
    expect(Math.max(...minutes)).toBeLessThanOrEqual(90);
  });

  it('fill a week for each unit, with every unit’s interview', async () => {
    const unitCount = listUnits().length;
    const tasks = (await createPlan(7 * unitCount, level, 6)).listTasks();
    expect(sumMinutes(tasks)).toBeGreaterThan(unitCount * 5 * 60);
    expect(tasks.filter(({ kind, unitId }) => kind === 'mock' && unitId)).toHaveLength(unitCount);
    expect(sumMinutes(tasks.filter(({ kind }) => kind === 'behavioral'))).toBeLessThan(sumMinutes(tasks) / 4);
  });
});

describe('a plan', () => {
  it.each([4, 5] as const)('teaches operations before the last of four weeks at level %i', async (level) => {
    const tasks = (await createPlan(28, level, 6))
      .listTasks()
      .filter(({ unitId }) => unitId === 'operations');
    expect(tasks.slice(0, 4).map(({ kind }) => kind)).toEqual(['simulation', 'reading', 'quiz', 'sketch']);
    expect(tasks[2]!.index).toBeLessThan(21);
  });

  it('has a problem and one behavioral round before the final round, in two weeks of two hours', async () => {
    const kinds = (await createPlan(14, 3, 2)).listTasks().map(({ kind }) => kind);
    expect(kinds.filter((kind) => /sketch|behavioral|mock/.test(kind))).toEqual([
      'sketch',
      'behavioral',
      'mock',
    ]);
  });

  it('can be finished early, because working ahead adds nothing', async () => {
    const plan = await createPlan(28, 4, 6);
    for (const task of plan.listTasks()) {
      expect(plan.measure(0)).toBeLessThan(100);
      plan.complete(task, START);
    }
    expect(plan.listTasks(1)).toEqual([]);
    expect(plan.measure(0)).toBe(100);
  });

  it('moves a mock interview to the day for which it is booked', async () => {
    const { listTasks } = await createPlan(28, 4, 6);
    const key = getTaskKey(listTasks().find(({ kind }) => kind === 'mock')!);
    const tasks = listTasks(0, [{ day: addDays(START, 20), bookedAt: 1 }]);
    expect(tasks.filter((task) => getTaskKey(task) === key)).toMatchObject([{ index: 20, bookedAt: 1 }]);
  });

  it('brings a booked interview’s reading forward', async () => {
    const { list, listTasks } = await createPlan(28, 4, 6);
    const bookings = [1, 4].map((index) => ({ day: addDays(START, index), bookedAt: index }));
    expectReadingFirst(listTasks(0, bookings), list.tasks);
  });

  it('keeps its final round after an early Amazon round', async () => {
    const plan = await createPlan(28, 4, 6);
    const listMocks = () => plan.listTasks().filter(({ kind }) => kind === 'mock');
    const before = listMocks();
    plan.complete(before.at(-1)!, START);
    expect(listMocks().map(getTaskKey)).toEqual(before.slice(1).map(getTaskKey));
  });

  it('leaves the sections of its first lesson out of the first reading', async () => {
    const reading = (await createPlan(28, 4, 6)).listTasks().find(({ kind }) => kind === 'reading');
    expect(reading!.title).toContain(`Read ${listUnits()[0]!.sections.length - 2} sections`);
  });

  it('retells all six core stories in the last eight days', async () => {
    const rounds = (await createPlan(28, 3, 6))
      .listTasks()
      .filter(({ kind, index }) => kind === 'behavioral' && index >= 20);
    expect(new Set(rounds.flatMap(({ title }) => title.replace(/.*: /, '').split(' · '))).size).toBe(6);
  });
});

it('finds every lesson that a problem lists', () => {
  const ids = getProblemCatalog().problems.flatMap(({ lessons = [] }) => lessons);
  expect(ids.filter((id) => !getCurriculum(services).get(id))).toEqual([]);
});
