/** Works out how far a learner is with lessons, readings and exercises. */

import { findBug } from '@quorum/judge/bugs';
import { DAY_MS, formatCountWithNoun } from '@quorum/util';
import { uniqBy } from 'es-toolkit/array';
import { crossFeatureActions } from '../../../../bot/links.ts';
import { getProblemCatalog } from '../../../../content/problems/index.ts';
import type { Unit } from '../../../../content/syllabus.ts';
import { listExerciseMetadata } from '../../../../grader/library.ts';
import {
  buildReadLessonActionId,
  buildReadUnitActionId,
  estimateReadingMinutes,
  getCurriculum,
  getLessonQuestions,
  type Lesson,
} from '../../../course/index.ts';
import { planActions } from '../../actions.ts';
import type { StudyHistory } from '../history.ts';
import { planPreferences } from '../preferences.ts';
import { findCompletionTime, type StudyTask } from '../task.ts';

const MINUTES = { quiz: 5, easyExercise: 45, exercise: 60, hardExercise: 90 };
/** This is fewer than a whole quiz, because a quiz that was started elsewhere may stray to related lessons. */
const ANSWERS_TO_COMPLETE_LESSON = 3;
/** An evening of rejected designs must not fill the next days with lessons. */
const MISTAKES = { maxLessons: 2, maxAgeMs: 7 * DAY_MS };

export type Page = Lesson['pages'][number];

/** Lists the lessons behind the latest rejection of each problem. Tutorials are left out, because they explain their own. */
export function trackBugLessons(history: StudyHistory): StudyTask[] {
  const rejections = history.unacceptedDesigns.filter(
    ({ verdict, at }) => verdict.verdict === 'rejected' && at >= history.now - MISTAKES.maxAgeMs,
  );
  const tasks = uniqBy(rejections, ({ problem }) => problem).flatMap(
    (one) => trackMistake(one, history) ?? [],
  );
  return uniqBy(tasks, ({ id }) => id).slice(0, MISTAKES.maxLessons);
}

/** The lesson comes next. If the learner had completed it before, and hasn't fixed the design, a quiz on it does. */
function trackMistake(
  { problem: problemId, verdict, at }: StudyHistory['unacceptedDesigns'][number],
  history: StudyHistory,
): StudyTask | undefined {
  const problem = getProblemCatalog().find(problemId);
  const bug = findBug(verdict);
  const lesson = bug && getCurriculum(history).get(bug.lesson);
  if (!problem || !lesson) return undefined;
  const isFixed = history.acceptedDesigns.some((design) => design.problem === problemId && design.at > at);
  const task = {
    ...trackLesson(lesson, history),
    // Having skipped the lesson, perhaps after the exam, must not hide the bug.
    key: `practice_${lesson.id}`,
    isRemedy: true,
    note: `“${bug.sectionTitle}” explains the bug ${isFixed ? 'that you fixed ' : ''}in your design for ${problem.title}.`,
  };
  if ((task.completedAt ?? Infinity) > at) {
    const page = lesson.pages.find(({ id }) => id === bug.section);
    const link = {
      actionId: buildReadLessonActionId(lesson, page),
      path: `/learn/${lesson.id}#${bug.section}`,
    };
    return { ...task, ...(history.findReadingTime(lesson.id, bug.section) === undefined && link) };
  }
  const answers = history.answers.filter(
    (answer) => answer.topic === lesson.topic.id && answer.at > at && answer.mode !== 'review',
  );
  const completedAt = answers[ANSWERS_TO_COMPLETE_LESSON - 1]?.at;
  if (isFixed && completedAt === undefined) return undefined;
  return {
    ...task,
    kind: 'practice',
    title: `Refresher quiz: ${lesson.title}`,
    durationMinutes: MINUTES.quiz,
    completedAt,
  };
}

/** Lists the ids of a lesson's questions, easiest first, without those that the learner has hidden. */
export const listLessonQuestionIds = (
  lesson: Lesson,
  hiddenIds: ReadonlySet<string>,
  content: Pick<StudyHistory, 'scenarios' | 'learning'>,
): string[] =>
  (getLessonQuestions(content).get(lesson) ?? [])
    .filter(({ id, topic }) => topic === lesson.topic.id && !hiddenIds.has(id))
    .sort((a, b) => a.level - b.level)
    .map(({ id }) => id);

/** Returns the pages that no earlier task has, and adds them to `assigned`. */
function claimPages(pages: readonly Page[], assigned: Set<Page>): Page[] {
  const own = pages.filter((page) => !assigned.has(page));
  for (const page of own) assigned.add(page);
  return own;
}

/**
 * A lesson is completed by passing its quiz, or by reading it to the end and answering some of its questions.
 *
 * @param assigned The pages of a plan's earlier tasks, which this one leaves out. It adds its own.
 */
export function trackLesson(lesson: Lesson, history: StudyHistory, assigned = new Set<Page>()): StudyTask {
  const pages = claimPages(
    lesson.pages.filter(({ isRequired }) => isRequired),
    assigned,
  );
  const readingTimes = pages.map(({ id }) => history.findReadingTime(lesson.id, id));
  const unread = pages.filter((_, index) => readingTimes[index] === undefined);
  const [nextPage] = unread;
  const questionIds = listLessonQuestionIds(lesson, history.hiddenQuestionIds, history);
  const answers = [
    ...questionIds.flatMap((id) => history.firstAnswers.get(id) ?? []),
    ...(history.unlistedAnswers.get(lesson) ?? []),
  ];
  const quizzedAt = findCompletionTime(
    answers.map(({ at }) => at),
    Math.min(ANSWERS_TO_COMPLETE_LESSON, questionIds.length),
  );
  const completedAt = findCompletionTime([...readingTimes, quizzedAt]);
  const isOpen = completedAt === undefined;
  return {
    kind: 'lesson',
    id: lesson.id,
    title: `${isOpen && !nextPage ? 'Quiz' : 'Lesson'}: ${lesson.title}`,
    durationMinutes: estimateReadingMinutes(isOpen ? unread : pages) + MINUTES.quiz,
    wholeMinutes: estimateReadingMinutes(pages) + MINUTES.quiz,
    completedAt,
    ...(nextPage
      ? {
          note: `The time includes a ${MINUTES.quiz}-minute quiz. If you know the subject, pass the quiz instead of reading.`,
          actionId: buildReadLessonActionId(lesson, nextPage),
          path: `/learn/${lesson.id}${nextPage === lesson.pages[0] ? '' : `#${nextPage.id}`}`,
        }
      : { actionId: planActions.quiz.id({ lessonId: lesson.id }), path: `/quiz?lesson=${lesson.id}` }),
  };
}

/** @param assigned See `trackLesson`. */
export function trackReading(
  { id, title, sections }: Unit,
  history: StudyHistory,
  assigned = new Set<Page>(),
): StudyTask {
  const curriculum = getCurriculum(history);
  const own = sections.flatMap(({ lessonId, pageId }) =>
    claimPages(curriculum.get(lessonId)?.pages.filter((page) => page.id === pageId) ?? [], assigned).map(
      (page) => ({ page, at: history.findReadingTime(lessonId, pageId) }),
    ),
  );
  const completedAt = planPreferences.of(history.learner).earlierWork?.[id]?.isRead
    ? 0
    : findCompletionTime(own.map(({ at }) => at));
  const left = own.filter(({ at }) => completedAt !== undefined || at === undefined);
  return {
    kind: 'reading',
    id,
    // The count is of what is left to read, so a completed task has none.
    title: `${completedAt === undefined ? `Read ${formatCountWithNoun(left.length, 'section')}` : 'Reading'}: ${title}`,
    durationMinutes: estimateReadingMinutes(left.map(({ page }) => page)),
    wholeMinutes: estimateReadingMinutes(own.map(({ page }) => page)),
    actionId: buildReadUnitActionId(id),
    path: `/reading/${id}`,
    completedAt,
  };
}

export const trackExercises = ({ exerciseAttempts }: StudyHistory): StudyTask[] =>
  listExerciseMetadata().map(({ id, title, level }) => ({
    kind: 'exercise',
    id,
    title: `Exercise: ${title}`,
    durationMinutes: level < 3 ? MINUTES.easyExercise : level > 3 ? MINUTES.hardExercise : MINUTES.exercise,
    actionId: crossFeatureActions.exercise.open.id({ exerciseId: id }),
    path: `/exercises/${id}`,
    completedAt: exerciseAttempts.find(({ exercise, verdict }) => exercise === id && verdict === 'pass')?.at,
  }));
