/** Works out where a learner is in a lesson, and builds the actions that lead there. */

import { getElementOrThrow } from '@quorum/util';
import type { Lesson } from '../../../content/lessons/curriculum.ts';
import type { LessonPage } from '../../../content/lessons/pages.ts';
import { learnActions } from '../actions.ts';
import type { LessonPageView } from '../store/page-views.ts';

export const getUnreadPages = (lesson: Lesson, readings: readonly LessonPageView[]): LessonPage[] =>
  lesson.pages.filter(
    (page) => page.isRequired && !readings.some((r) => r.lesson === lesson.id && r.page === page.id),
  );

/** Returns the page that was opened last, or the first page if there is none or it no longer exists. */
export function getLastOpenedPage(lesson: Lesson, readings: readonly LessonPageView[]): LessonPage {
  const last = readings.find((reading) => reading.lesson === lesson.id);
  return lesson.pages.find((page) => page.id === last?.page) ?? getElementOrThrow(lesson.pages, 0);
}

export const buildReadLessonActionId = (lesson: Lesson, page?: LessonPage): string =>
  learnActions.read.id({ lessonId: lesson.id, pageId: page?.id });
/** In the web app, the same reading is at `/reading/<id>`. */
export const buildReadUnitActionId = (unitId: string): string => learnActions.unit.id({ unitId });
export const buildLessonQuizActionId = ({ id, topic }: Lesson): string =>
  learnActions.quiz.id({ topicId: topic.id, lessonId: id });
