import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  buildSchedule,
  type StudyScheduleInput,
  type StudyTask,
  sumMinutes,
} from '../../../../src/features/plan/schedule.ts';
import { addDays, getIsoWeekday } from '../../../../src/lib/time/index.ts';

const START = '2027-01-04';
const createTask = (kind: StudyTask['kind'], id: string, durationMinutes: number): StudyTask => ({
  kind,
  id,
  title: id,
  durationMinutes,
  actionId: '',
});
const OPEN_TASKS = Array.from({ length: 20 }, (_, i) => [
  createTask('lesson', `lesson-${i}`, 15 + (i % 4) * 8),
  createTask('design', `design-${i}`, 20),
  { ...createTask('exercise', `exercise-${i}`, 45), prerequisiteTaskId: `lesson-${i}` },
]).flat();

const createInput = (
  days: number,
  hoursPerWeek: number,
  daysOff: readonly number[] = [],
): StudyScheduleInput => ({
  today: START,
  startedOn: START,
  interviewDate: addDays(START, days),
  hoursPerWeek,
  getDayWeight: (day) => Number(day === START || !daysOff.includes(getIsoWeekday(day))),
  openTasks: OPEN_TASKS,
  completedTasks: [],
  getMock: () => createTask('mock', 'mock', 45),
  behavioralRound: createTask('behavioral', 'behavioral', 30),
  bookings: [],
});
const inputs = fc
  .tuple(
    fc.integer({ min: 1, max: 70 }),
    fc.integer({ min: 2, max: 40 }),
    fc.subarray([1, 2, 3, 4, 5, 6, 7], { maxLength: 6 }),
  )
  .map((args) => createInput(...args));
const listTasks = (input: StudyScheduleInput) =>
  buildSchedule(input).days.flatMap(({ day, tasks }) => tasks.map((task) => ({ ...task, day })));

describe('a schedule', () => {
  it('starts with a design, has a mock interview in week one, and keeps to the hours and days off', () => {
    fc.assert(
      fc.property(inputs, (input) => {
        const tasks = listTasks(input);
        const getWeek = (week: number) =>
          tasks.filter(({ day }) => day >= addDays(START, 7 * week) && day < addDays(START, 7 * week + 7));
        expect(tasks[0]).toMatchObject({ kind: 'design', day: START });
        expect(getWeek(0).map(({ kind }) => kind)).toContain('mock');
        for (let week = 0; week < 10; week++)
          expect(sumMinutes(getWeek(week))).toBeLessThanOrEqual(0.8 * 60 * input.hoursPerWeek);
        expect(tasks.filter(({ day }) => input.getDayWeight(day) === 0)).toEqual([]);
        const all = [...tasks, ...buildSchedule(input).omittedTasks].filter(({ kind }) => kind !== 'mock');
        expect(all.map(({ id }) => id).sort()).toEqual(
          ['behavioral', ...OPEN_TASKS.map(({ id }) => id)].sort(),
        );
        const ids = tasks.map(({ id }) => id);
        for (const { id, prerequisiteTaskId } of tasks)
          if (prerequisiteTaskId) expect(ids.slice(0, ids.indexOf(id))).toContain(prerequisiteTaskId);
      }),
      { numRuns: 60, seed: 1 },
    );
  });

  it('stays the same while the learner follows it', () => {
    fc.assert(
      fc.property(inputs, fc.nat(), (input, position) => {
        const tasks = listTasks(input);
        const completedTasks = tasks.slice(0, 1 + (position % tasks.length));
        const openTasks = OPEN_TASKS.filter(({ id }) => !completedTasks.some((task) => task.id === id));
        expect(listTasks({ ...input, openTasks, completedTasks, today: completedTasks.at(-1)!.day })).toEqual(
          tasks.slice(completedTasks.length),
        );
      }),
      { numRuns: 60, seed: 1 },
    );
  });

  it('drops the least important work after missed days instead of making the other days longer', () => {
    const input = createInput(28, 6);
    const [onTime, late] = [buildSchedule(input), buildSchedule({ ...input, today: addDays(START, 13) })];
    const getMeanMinutes = ({ days }: typeof late) =>
      sumMinutes(days.flatMap(({ tasks }) => tasks)) / days.length;
    expect(getMeanMinutes(late)).toBeLessThan(1.1 * getMeanMinutes(onTime));
    expect(late.omittedTasks.length).toBeGreaterThan(onTime.omittedTasks.length);
    expect(late.omittedTasks.map(({ id }) => id)).not.toContain('lesson-0');
  });

  it('moves a mock interview to the day for which it is booked', () => {
    const tasks = listTasks({ ...createInput(12, 6), bookings: [{ day: '2027-01-06', bookedAt: 1 }] });
    expect(tasks.filter(({ kind }) => kind === 'mock')).toMatchObject([
      { day: '2027-01-06', bookedAt: 1 },
      { day: '2027-01-13' },
    ]);
  });
});
