/** Decides which sections count as read. Someone who passes a lesson's quiz has no need to read the lesson. */

import { getElementOrThrow } from '@quorum/util';
import { clamp, once } from 'es-toolkit';
import { getGeneratorScenarioId } from '../../../content/generator-id.ts';
import type { Lesson } from '../../../content/lessons/curriculum.ts';
import type { LessonPage } from '../../../content/lessons/pages.ts';
import { listUnits } from '../../../content/syllabus.ts';
import type { AnswerSummary, LessonQuiz } from '../../practice/index.ts';
import {
  type CourseContent,
  getCurriculum,
  getLessonQuestions,
  getQuestionLessons,
  memoizePerContent,
} from './curriculum.ts';

/** A quiz has five questions. In a longer one, the same share must be right. */
const PASS_MARK = { count: 4, share: 0.8 };
const QUIZ_MODES = ['quiz', 'plan'];

/** Returns a function that finds the lesson of a question or a generator, even a retired one. */
export function createLessonFinder(content: CourseContent): (questionId: string) => Lesson | undefined {
  const [lessons, curriculum] = [getQuestionLessons(content), getCurriculum(content)];
  return (id) => lessons.get(id) ?? curriculum.get(getGeneratorScenarioId(id) ?? '');
}

/** A lesson's quiz prefers its own questions, even seen ones, because only they count toward passing it. */
export function getLessonQuiz(lesson: Lesson, content: CourseContent): LessonQuiz {
  const findLesson = createLessonFinder(content);
  return {
    filter: { topic: lesson.topic.id, focusRun: { scenario: lesson.scenario?.id ?? lesson.id } },
    isPreferred: (id) => findLesson(id) === lesson,
  };
}

/**
 * Returns `pageViews`, followed by the sections of each lesson whose quiz the learner has passed. Each has the time of its
 * first view or pass, so that rereading doesn't move a finished task to today. A section may appear in both parts.
 *
 * @param answers Oldest first, without those that were undone.
 */
export function listReadPages(
  pageViews: readonly LessonPageView[],
  answers: readonly AnswerSummary[],
  content: CourseContent,
): LessonPageView[] {
  const findLesson = createLessonFinder(content);
  const quizAnswers = answers.filter(({ mode }) => QUIZ_MODES.includes(mode));
  const minRightCounts = getMinRightCounts(content);
  const passTimes = new Map<Lesson, number>();
  for (const quiz of Map.groupBy(quizAnswers, ({ session }) => session).values()) {
    if (isUnitQuiz(quiz)) continue;
    for (const [lesson, own] of Map.groupBy(quiz, ({ question }) => findLesson(question))) {
      if (!lesson || passTimes.has(lesson)) continue;
      const at = findPassTime(own, minRightCounts.get(lesson));
      if (at !== undefined) passTimes.set(lesson, at);
    }
  }
  return [
    ...pageViews.map(({ lesson, page, at, firstAt }) => ({ lesson, page, at: firstAt ?? at })),
    ...[...passTimes].flatMap(([{ id, pages }, at]) =>
      pages.map((page) => ({ lesson: id, page: page.id, at })),
    ),
  ];
}

/**
 * Says in Markdown whether one session's answers pass the quiz of the lesson that most of them are about.
 * @returns `undefined` for any other quiz.
 */
export function describeQuizOutcome(
  answers: readonly AnswerSummary[],
  content: CourseContent,
): string | undefined {
  if (!answers.every(({ mode }) => QUIZ_MODES.includes(mode)) || isUnitQuiz(answers)) return undefined;
  const findLesson = createLessonFinder(content);
  for (const [lesson, own] of Map.groupBy(answers, ({ question }) => findLesson(question))) {
    if (!lesson || own.length <= answers.length / 2) continue;
    const minRightCount = getMinRightCounts(content).get(lesson);
    if (findPassTime(own, minRightCount) !== undefined)
      return `You passed, so *${lesson.title}* counts as read.`;
    const mark = getPassMark(own.length, minRightCount);
    // A quiz on a whole topic can pass a lesson, but it was no attempt at one.
    if (own.length === answers.length && mark <= own.length)
      return `You didn’t pass this time: the pass mark for *${lesson.title}* is ${mark} of ${own.length}. Reading every section completes it too.`;
  }
  return undefined;
}

const getUnitQuestionIds = once(
  () => new Set(listUnits().flatMap(({ questions }) => questions.map(({ id }) => id))),
);

/** A unit's questions have a mark of their own, so they don't also earn the one for its reading. */
const isUnitQuiz = (answers: readonly AnswerSummary[]): boolean =>
  answers.every(({ question }) => getUnitQuestionIds().has(question));

/** A lesson with few questions needs all of them, apart from the units' questions, which a season may be holding back. */
const getMinRightCounts = memoizePerContent(
  (content) =>
    new Map(
      [...getLessonQuestions(content)].map(([lesson, questions]) => [
        lesson,
        clamp(questions.filter(({ id }) => !getUnitQuestionIds().has(id)).length, 1, PASS_MARK.count),
      ]),
    ),
);

/** Returns how many answers must be right. */
const getPassMark = (answerCount: number, minRightCount = PASS_MARK.count): number =>
  Math.max(minRightCount, Math.ceil(PASS_MARK.share * answerCount));

function findPassTime(
  answers: readonly AnswerSummary[],
  minRightCount = PASS_MARK.count,
): number | undefined {
  const right = answers.filter(({ score }) => score >= 1);
  return right.length < getPassMark(answers.length, minRightCount) ? undefined : right[minRightCount - 1]?.at;
}

export interface LessonPageView {
  readonly lesson: string;
  /** The page's id is derived from its title, so it stays valid when other pages are added. */
  readonly page: string;
  /** When the page was last opened, in epoch milliseconds. */
  readonly at: number;
  /** When it was first opened, if it has been opened again since. */
  readonly firstAt?: number | null;
}

export const getUnreadPages = (lesson: Lesson, readings: readonly LessonPageView[]): LessonPage[] =>
  lesson.pages.filter(
    (page) => page.isRequired && !readings.some((r) => r.lesson === lesson.id && r.page === page.id),
  );

/** Returns the page that was opened last, or the first page if there is none or it no longer exists. */
export function getLastOpenedPage(lesson: Lesson, readings: readonly LessonPageView[]): LessonPage {
  const last = readings.find((reading) => reading.lesson === lesson.id);
  return lesson.pages.find((page) => page.id === last?.page) ?? getElementOrThrow(lesson.pages, 0);
}
