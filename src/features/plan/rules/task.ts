/** A task, which is anything that a plan or a unit's card asks a learner to do. */

import { uniq } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import type { PlanTask } from '../api.ts';

export interface StudyTask extends Omit<PlanTask, 'key' | 'minutes'> {
  /** The id of the lesson, unit, problem, puzzle or exercise. It is empty if the task has none. */
  readonly id: string;
  /** Replaces the key that `getTaskKey` would derive. */
  readonly key?: string;
  /** An estimate of the time that is left, or of the whole time once the task is completed. */
  readonly durationMinutes: number;
  /** The whole time of a task that can be done in part. */
  readonly wholeMinutes?: number;
  /** The action id of the button that starts or resumes the task. */
  readonly actionId: string;
  /** The task explains a bug in the learner's own design. */
  readonly isRemedy?: boolean;
  readonly isAmazonRound?: boolean;
  /** In epoch milliseconds. */
  readonly completedAt?: number | undefined;
}

export interface CompletedStudyTask extends StudyTask {
  readonly day: string;
}

/** Sketching a problem, designing it and being interviewed on it are the three ways to meet it. */
export const isProblemTask = ({ kind }: Pick<StudyTask, 'kind'>): boolean =>
  kind === 'sketch' || kind === 'design' || kind === 'mock';

/** Skips are stored by key. A problem has one key, so it stays skipped when a new goal changes how it would be met. */
export const getTaskKey = ({ kind, id, key }: Pick<StudyTask, 'kind' | 'id' | 'key'>): string =>
  key ?? `${isProblemTask({ kind }) ? 'problem' : kind}_${id}`;

export const isCompleted = ({ completedAt }: StudyTask): boolean => completedAt !== undefined;

/** The first puzzles and the tutorials teach the judge's notation. */
export const isNotationTask = ({ kind }: StudyTask): boolean => kind === 'puzzles' || kind === 'tutorial';

export const isInterview = ({ kind }: StudyTask): boolean => kind === 'mock' || kind === 'behavioral';

/** Picks a problem's reading from these tasks: its unit's, and the lessons that it lists. Other kinds of task have none. */
export function listReading<Task extends StudyTask>(task: StudyTask, tasks: readonly Task[]): Task[] {
  if (!isProblemTask(task)) return [];
  const lessonIds = getProblemCatalog().find(task.id)?.lessons ?? [];
  return tasks.filter(({ kind, id }) =>
    kind === 'lesson' ? lessonIds.includes(id) : kind === 'reading' && id === task.unitId,
  );
}

/** Puts each problem's reading, as far as it is among `source`, before the problem. */
export const prependReading = <Task extends StudyTask>(tasks: readonly Task[], source = tasks): Task[] =>
  uniq(tasks.flatMap((task) => [...listReading(task, source), task]));

export const sumMinutes = (tasks: readonly StudyTask[]): number =>
  sumBy(tasks, ({ durationMinutes }) => durationMinutes);

/** Returns when `count` of the steps had been done, or `undefined` if they haven't. A step that is open has no time. */
export const findCompletionTime = (
  times: readonly (number | undefined)[],
  count = times.length,
): number | undefined =>
  count === 0 ? 0 : times.filter((at) => at !== undefined).sort((a, b) => a - b)[count - 1];
