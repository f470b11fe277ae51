/** Brings a plan's first mock interview forward, because its debrief shows what the other days should work on. */
import { uniq } from 'es-toolkit/array';
import { OPENING_LESSONS } from './list.ts';
import {
  type CompletedStudyTask,
  isProblemTask,
  prependReading,
  type StudyTask,
  sumMinutes,
} from './task.ts';

const FIRST_MOCK_STUDY_DAY = 4;
/** Someone who has more than this left on that day has fallen behind, and gets the interview as soon as their hours allow. */
const MAX_CATCH_UP_MINUTES = 135;

/**
 * Lists the first mock interview with what leads up to it, in order: the opening lessons, a first problem, and the
 * interview's own simulation and reading. The list is empty if the plan has no mock, or the learner has taken one.
 *
 * @param queue The open tasks, in the order of the units.
 */
export function listOpeningTasks(queue: readonly StudyTask[], completed: readonly StudyTask[]): StudyTask[] {
  const mock = queue.find(({ kind }) => kind === 'mock');
  if (!mock || completed.some(({ kind }) => kind === 'mock')) return [];
  const firstProblemIndex = completed.some(isProblemTask) ? -1 : queue.findIndex(isProblemTask);
  const tasks = queue.filter((task, index) =>
    task.kind === 'lesson'
      ? OPENING_LESSONS.includes(task.id)
      : index <= firstProblemIndex || (task.kind === 'simulation' && task.unitId === mock.unitId),
  );
  return prependReading([...tasks, mock], queue);
}

/**
 * Returns the learner's fourth study day, or `undefined` if it has passed. A day that they missed doesn't count.
 *
 * @param sessions The days that have time for tasks, from today on.
 */
export function findFirstMockDay(
  sessions: readonly string[],
  completed: readonly CompletedStudyTask[],
  today: string,
): string | undefined {
  const studiedDays = uniq(completed.map(({ day }) => day)).filter((day) => day < today);
  return sessions[FIRST_MOCK_STUDY_DAY - 1 - studiedDays.length];
}

export const canCatchUp = (tasks: readonly StudyTask[]): boolean => sumMinutes(tasks) <= MAX_CATCH_UP_MINUTES;
