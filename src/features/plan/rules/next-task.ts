/** Chooses what a learner should do next. Every Continue leads here, so no two pages or messages disagree. */
import { getElementOrThrow } from '@quorum/util';
import { sortBy, union, uniqBy } from 'es-toolkit/array';
import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import type { Question } from '../../../content/questions/index.ts';
import { listUnits, parseSimulation, type Unit } from '../../../content/syllabus.ts';
import { listRoundKeys } from './cut.ts';
import { createRereadTask } from './last-week.ts';
import { listCountedUnits, type MarkedUnit } from './marks.ts';
import type { StudyState } from './plan.ts';
import { getTaskKey, isCompleted, type StudyTask } from './task.ts';
import { BEHAVIORAL_ROUND } from './tasks/behavioral.ts';
import { createAnswerTask, createFinalRound, trackPuzzle } from './tasks/problems.ts';
import { listSeasonWeeks, trackQuestions } from './tasks/questions.ts';

const EXAM: StudyTask = {
  kind: 'quiz',
  id: 'exam',
  title: 'Knowledge exam',
  durationMinutes: 60,
  actionId: createSubcommandButton('/assess start', 'Take the exam').action,
  path: '/exam',
  note: 'It shows what you know, and counts toward your certificate.',
};

/** Rereading Weak spots can't be done ahead, because it counts only on the last day. */
function listPlannedTasks({ plan }: StudyState): StudyTask[] {
  const later = plan?.days.slice(1).flatMap(({ tasks }) => tasks) ?? [];
  return [...(plan?.openToday ?? []), ...later.filter(({ kind }) => kind !== 'reread')];
}

/** Returns the running season's unit, or else the plan's next, or else the first that is unfinished. */
export function findCurrentUnit(state: StudyState): MarkedUnit {
  const { units, history } = state;
  const id =
    listSeasonWeeks(history)[0]?.unit.id ?? listPlannedTasks(state).find(({ unitId }) => unitId)?.unitId;
  return (
    units.find((unit) => (id ? unit.id === id : unit.marks.some(({ share }) => share < 1))) ??
    getElementOrThrow(units, units.length - 1)
  );
}

/**
 * Lists the unanswered questions of the current unit or, once it has none, of the next unit that has some. The list is
 * empty during a season, which posts them itself.
 */
export function listNextUnitQuestions(state: StudyState): Question[] {
  const { units, history } = state;
  if (listSeasonWeeks(history).length > 0) return [];
  const planned = listPlannedTasks(state).flatMap(({ unitId }) => units.filter(({ id }) => id === unitId));
  for (const unit of new Set([findCurrentUnit(state), ...planned, ...units])) {
    const open = trackQuestions(unit, history).playableIds.flatMap(
      (id) => history.learning.bank.get(id) ?? [],
    );
    if (open.length > 0) return open;
  }
  return [];
}

/** Lists the tasks that would earn a unit's open marks, without those that wait for the group. */
const listOpenMarkTasks = (unit: MarkedUnit | undefined): StudyTask[] =>
  unit?.marks.flatMap(({ task, isWaiting }) => (isWaiting || isCompleted(task) ? [] : task)) ?? [];

export const REVIEW_PUZZLE_LABEL = 'Break one yourself';

export const getReviewId = ({ questions }: Unit): string => questions.at(-1)?.id ?? '';

/**
 * Without a plan, a unit's design review leads to its puzzle, until that is finished or skipped. A plan keeps its own order.
 * This lists the puzzles of the reviews that were answered, the latest first. Some may be finished or skipped.
 */
function listReviewPuzzles({ plan, history }: StudyState): StudyTask[] {
  const reviewed = listUnits().flatMap((unit) => {
    const answer = history.firstAnswers.get(getReviewId(unit));
    return answer && !plan ? { unit, at: answer.at } : [];
  });
  return sortBy(reviewed, ['at'])
    .toReversed()
    .map(({ unit }) => ({
      ...trackPuzzle(unit.puzzle, history),
      unitId: unit.id,
      label: REVIEW_PUZZLE_LABEL,
    }));
}

/** Lists everything that Continue may lead to, in order of preference, including what was skipped. */
export function listSuggestions(state: StudyState, unitId?: string): StudyTask[] {
  const { units, list, history } = state;
  const latest = list.completedTasks.at(-1);
  // A problem ends with its model answer, which a sketch shows by itself.
  const justDesigned = units.filter(
    ({ problem }) =>
      latest?.kind === 'design' && latest.id === problem && !history.viewedAnswerIds.includes(problem),
  );
  // Only one puzzle goes ahead of the current unit's work: the given unit's, or else the latest review's.
  const puzzles = listReviewPuzzles(state);
  const latestPuzzle = puzzles.find((task) => task.unitId === (unitId ?? task.unitId));
  return [
    ...listPlannedTasks(state),
    ...(latestPuzzle && !isCompleted(latestPuzzle) ? [latestPuzzle] : []),
    ...justDesigned
      .filter(({ id }) => id === (unitId ?? id))
      .map(({ id, problem }) => ({ ...createAnswerTask(problem), unitId: id })),
    ...listOpenMarkTasks(units.find(({ id }) => id === unitId)),
    ...list.remedies,
    ...listOpenMarkTasks(findCurrentUnit(state)),
    ...puzzles.filter((task) => !isCompleted(task)),
    ...union(listCountedUnits(units, history), units).flatMap(listOpenMarkTasks),
    ...(history.hasPassedExam ? [] : [EXAM]),
  ];
}

/**
 * Returns the plan's next task or, without a plan, prefers the given unit's. It returns `undefined` only if nothing is left.
 *
 * @param afterStory A story that has just ended, as `scenario/preset`. It is passed over, or skipping its prediction would
 *   lead back to it.
 */
export function chooseNextTask(
  state: StudyState,
  unitId?: string,
  afterStory?: string,
): StudyTask | undefined {
  const { skippedKeys } = state.history;
  const endedActionId = afterStory && crossFeatureActions.simulate.watch.id(parseSimulation(afterStory));
  return listSuggestions(state, unitId).find(
    (task) => !skippedKeys.has(getTaskKey(task)) && task.actionId !== endedActionId,
  );
}

export function listSkippableTasks(state: StudyState): StudyTask[] {
  const goal = state.plan?.goal;
  const planned = goal
    ? [
        ...listRoundKeys(goal).map((key, index) => ({
          ...BEHAVIORAL_ROUND,
          key,
          title: `Behavioral round ${index + 1}`,
        })),
        createFinalRound(goal.interviewDate, goal.level),
        createRereadTask(goal),
        ...state.list.repeats.filter((task) => !isCompleted(task)),
      ]
    : [];
  return uniqBy(
    [...listSuggestions(state), ...planned, ...state.list.tasks.filter((task) => !isCompleted(task))],
    getTaskKey,
  );
}

export const listSkippedTasks = (state: StudyState): StudyTask[] =>
  listSkippableTasks(state).filter((task) => state.history.skippedKeys.has(getTaskKey(task)));
