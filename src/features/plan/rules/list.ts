/** Turns the syllabus's priorities for the learner's level into tasks. The list has no calendar. */

import { requireDefined } from '@quorum/util';
import { sortBy, uniqBy } from 'es-toolkit/array';
import { createUnitButton } from '../../../bot/links.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import {
  findUnitOfPriority,
  listPriorities,
  listUnits,
  type Priority,
  parseSimulation,
  type Unit,
} from '../../../content/syllabus.ts';
import { countDaysBetween } from '../../../lib/time/index.ts';
import { getCurriculum } from '../../course/index.ts';
import { practicePreferences } from '../../practice/index.ts';
import { findActiveGoal } from './goal.ts';
import type { StudyHistory } from './history.ts';
import { trackRepeats } from './last-week.ts';
import type { MarkedUnit } from './marks.ts';
import {
  type CompletedStudyTask,
  findCompletionTime,
  getTaskKey,
  isCompleted,
  isNotationTask,
  prependReading,
  type StudyTask,
} from './task.ts';
import { trackBehavioralRounds } from './tasks/behavioral.ts';
import { type Page, trackBugLessons, trackExercises, trackLesson, trackReading } from './tasks/lessons.ts';
import {
  createMock,
  createUnitInterview,
  type Tutorials,
  trackDesign,
  trackLaterPuzzles,
  trackNotation,
  trackProblem,
  trackPuzzle,
} from './tasks/problems.ts';
import { trackQuestions, trackSimulation } from './tasks/questions.ts';

export interface StudyList {
  /** The most important first, including those that are completed or skipped. */
  readonly tasks: readonly StudyTask[];
  /** What is still to do about the learner's own designs, including what they skipped. It comes on top of the plan. */
  readonly remedies: readonly StudyTask[];
  /** The weak problems that the plan's last week brings back, including those that are completed or skipped. */
  readonly repeats: readonly StudyTask[];
  /** Everything that the learner has completed, on the list or not, oldest first. Reviews are left out. */
  readonly completedTasks: readonly CompletedStudyTask[];
}

/** Every interview needs these, so they come before and after the first unit's problem. */
export const OPENING_LESSONS = ['interview-method', 'leadership-principles'];
/** A plan of at most this many days has no tutorials. Its learner meets the notation in a colleague's design. */
const SHORT_PLAN_DAYS = 21;
const ORDER_IN_UNIT = [
  'simulation',
  'reading',
  'quiz',
  'sketch',
  'design',
  'lesson',
  'puzzle',
  'mock',
  'follow-up',
  'exercise',
];

export function buildStudyList(
  units: readonly MarkedUnit[],
  history: StudyHistory,
  tutorials: Tutorials,
): StudyList {
  const { acceptedDesigns, skippedKeys, toDay } = history;
  const isBeforePlan = ({ completedAt }: StudyTask) =>
    completedAt !== undefined &&
    toDay(completedAt) < (practicePreferences.of(history.learner).goal?.startedOn ?? '');
  const earlierInterviews = units
    .flatMap(({ marks }) => marks.map(({ task }) => task))
    .filter((task) => task.kind === 'mock' && isBeforePlan(task));
  const assigned = new Set<Page>();
  const tasks = listPriorities(history.level).flatMap((priority): StudyTask[] => {
    const unit = findUnitOfPriority(priority);
    // A skipped lesson or reading leaves its sections to the other tasks that have them.
    const isSkipped = skippedKeys.has(`${priority.kind}_${priority.id}`);
    const task = trackPriority(priority, history, isSkipped ? new Set() : assigned);
    return task
      ? [earlierInterviews.find(({ key }) => key === task.key) ?? { ...task, unitId: unit?.id }]
      : [];
  });

  const notation = trackNotation(history, tutorials);
  const designs = acceptedDesigns.filter(
    ({ problem, followUp }) => followUp <= 1 && getProblemCatalog().find(problem),
  );
  const remedies = trackBugLessons(history);
  const repeats = trackRepeats(history);
  const completedTasks = [
    ...repeats,
    ...tasks.filter(({ kind }) => ['simulation', 'reading', 'quiz', 'lesson'].includes(kind)),
    ...remedies,
    ...notation,
    ...history.sketches.map(({ problem, at }) => ({ ...trackProblem(problem, history), completedAt: at })),
    ...designs.map(({ problem, followUp }) => trackDesign(problem, followUp > 0, history)),
    ...history.interviews.flatMap(({ problem, at }) =>
      problem ? { ...createMock(problem, history.level), completedAt: at } : [],
    ),
    ...trackLaterPuzzles(history),
    ...trackExercises(history),
    ...trackBehavioralRounds(history),
  ].flatMap((task) => (task.completedAt ? { ...task, day: toDay(task.completedAt) } : []));

  const firstDesign = tasks.findIndex(
    (task) => task.kind === 'design' && !isBeforePlan(task) && !skippedKeys.has(getTaskKey(task)),
  );
  const goal = findActiveGoal(history.learner, history.now);
  const isShort = goal && countDaysBetween(goal.startedOn, goal.interviewDate) <= SHORT_PLAN_DAYS;
  const assignedNotation = notation.filter(({ kind }) => !(isShort && kind === 'tutorial'));
  // Someone who has solved a problem knows the notation.
  const neededNotation = assignedNotation.map((task) => ({
    ...task,
    completedAt: findCompletionTime([task.completedAt, designs[0]?.at], 1),
  }));
  return {
    tasks: firstDesign < 0 ? tasks : tasks.toSpliced(firstDesign, 0, ...neededNotation),
    repeats,
    remedies: remedies.filter((task) => !isCompleted(task)),
    completedTasks: sortBy(
      uniqBy(completedTasks, ({ kind, id, completedAt }) => `${kind} ${id} ${completedAt}`),
      ['completedAt'],
    ),
  };
}

function trackPriority(
  { kind, id }: Priority,
  history: StudyHistory,
  assigned: Set<Page>,
): StudyTask | undefined {
  const getUnit = () => requireDefined(findUnitOfPriority({ kind, id }), `the unit of ${kind}/${id}`);
  switch (kind) {
    case 'simulation': {
      const { task, isWaiting } = trackSimulation(parseSimulation(id), getUnit(), history);
      return isWaiting ? undefined : task;
    }
    case 'reading':
      return trackReading(getUnit(), history, assigned);
    case 'questions':
      return trackQuestions(getUnit(), history).planTask;
    case 'interview':
      return trackInterview(getUnit(), history);
    case 'problem':
      return trackProblem(id, history);
    case 'design':
      // Someone who has met the problem in another way has seen its answer.
      return { ...trackDesign(id, false, history), completedAt: trackProblem(id, history).completedAt };
    case 'follow-up':
      return history.skippedKeys.has(`problem_${id}`) ? undefined : trackDesign(id, true, history);
    case 'puzzle':
      return trackPuzzle(id, history);
    case 'exercise':
      return trackExercises(history).find((task) => task.id === id);
    case 'lesson': {
      const lesson = getCurriculum(history).get(id);
      return lesson && trackLesson(lesson, history, assigned);
    }
  }
}

/** The group's problem is left for its week, in which the task leads to the unit's card and so to the other members. */
function trackInterview(unit: Unit, { exposure, seenProblems, interviews, level }: StudyHistory): StudyTask {
  const { id, secondProblem } = unit;
  const isUnavailable = exposure.reservedProblemIds.has(secondProblem) || seenProblems.has(secondProblem);
  return {
    ...createUnitInterview(unit, isUnavailable ? undefined : secondProblem, level),
    ...(exposure.currentProblemIds.has(secondProblem) && {
      title: 'Mock interview: this week’s, with your group',
      actionId: createUnitButton(id).action,
      path: `/units/${id}`,
    }),
    completedAt: interviews.find(({ problem }) => problem === secondProblem)?.at,
  };
}

/**
 * Puts tasks in the order of the units. A lesson joins the first unit that draws on it, unless an earlier problem lists it,
 * and what has no unit comes last.
 */
export function sortByUnit<Task extends StudyTask>(tasks: readonly Task[]): Task[] {
  const getRank = ({ kind, id, unitId }: StudyTask) => {
    if (kind === 'lesson' && id === OPENING_LESSONS[0]) return -1;
    const isTaughtIn = ({ sections }: Unit) =>
      OPENING_LESSONS.includes(id) || sections.some(({ lessonId }) => lessonId === id);
    const index = listUnits().findIndex((unit) =>
      kind === 'lesson' ? isTaughtIn(unit) : unit.id === unitId,
    );
    return index < 0 ? Infinity : index * ORDER_IN_UNIT.length + ORDER_IN_UNIT.indexOf(kind);
  };
  const ranked = tasks.filter((task) => !isNotationTask(task)).map((task) => ({ task, rank: getRank(task) }));
  const sorted = prependReading(sortBy(ranked, ['rank']).map(({ task }) => task));
  const firstDesign = sorted.findIndex(({ kind }) => kind === 'design');
  return sorted.toSpliced(Math.max(0, firstDesign), 0, ...tasks.filter(isNotationTask));
}
