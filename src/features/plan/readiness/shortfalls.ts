/** Compares what a learner will have done by the end of their plan with what readiness asks for. */
import { uniq } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { getCurriculum } from '../../course/index.ts';
import { isCompletedInterview, listFullStories } from '../../interview/index.ts';
import type { StudyHistory } from '../history.ts';
import type { StudySchedule, StudyScheduleInput, StudyTask } from '../schedule.ts';
import type { PlanSources } from '../services.ts';
import { isMainLesson } from './knowledge.ts';
import {
  FOLLOW_UP_CREDIT,
  getLevelCredit,
  READINESS_TARGETS,
  TARGET_INTERVIEW_COUNT,
  TARGET_PROBLEM_COUNT,
} from './targets.ts';

/** Returns a phrase such as `1 of the 3 exercises` for each target that is still unmet after every planned task. */
export function listShortfalls(
  { level, completedTasks }: StudyScheduleInput,
  { days }: StudySchedule,
  history: StudyHistory,
  sources: PlanSources,
): string[] {
  const planned = days.flatMap(({ tasks }) => tasks);
  const all = [...completedTasks, ...planned];
  const mainLessons = getCurriculum(sources).lessons.filter((lesson) => isMainLesson(lesson, level));
  const lessonIds = listIds(all, 'lesson');
  const exercises = uniq([
    ...history.exerciseAttempts.flatMap((one) =>
      one.verdict === 'pass' && !one.isGradedLocally ? one.exercise : [],
    ),
    ...listIds(planned, 'exercise'),
  ]);
  const sumCredit = (kind: StudyTask['kind']) =>
    sumBy(listIds(all, kind), (id) => getLevelCredit(getProblemCatalog().find(id)?.level ?? level, level));
  const principles = uniq([
    ...listFullStories(history.behavioralRounds.map(({ state }) => state)).flatMap((story) =>
      story.level >= level ? story.principle : [],
    ),
    ...planned.flatMap((task) => task.principles ?? []),
  ]);
  const rows: [count: number, target: number, noun: string][] = [
    [mainLessons.filter(({ id }) => lessonIds.includes(id)).length, mainLessons.length, 'main lessons'],
    [exercises.length, READINESS_TARGETS[level].exercises, 'exercises'],
    [
      sumCredit('design') + FOLLOW_UP_CREDIT * sumCredit('follow-up'),
      TARGET_PROBLEM_COUNT,
      'problems at your level',
    ],
    [
      sumBy(history.interviews.filter(isCompletedInterview), ({ state }) =>
        getLevelCredit(state.level, level),
      ) + planned.filter(({ kind }) => kind === 'mock').length,
      TARGET_INTERVIEW_COUNT,
      'mock interviews',
    ],
    [principles.length, READINESS_TARGETS[level].principles, 'stories for different Leadership Principles'],
  ];
  return rows.flatMap(([count, target, noun]) =>
    count < target ? `${Math.floor(count)} of the ${target} ${noun}` : [],
  );
}

const listIds = (tasks: readonly StudyTask[], kind: StudyTask['kind']): string[] =>
  uniq(tasks.flatMap((task) => (task.kind === kind ? task.id : [])));
