/** Loads what a learner has read. */

import type { ReadingProgress } from '../api.ts';
import { getCurriculum, type Lesson } from '../rules/curriculum.ts';
import { getUnreadPages, type LessonPageView, listReadPages } from '../rules/read-pages.ts';
import type { CourseViewContext } from '../services.ts';

/** Reads the requester's records, and returns what `listReadPages` makes of them. */
export async function loadReadPages(context: CourseViewContext): Promise<LessonPageView[]> {
  const { store, learner } = context;
  const [pageViews, answers] = await Promise.all([
    store.pageViews.listByLearner(learner.id),
    store.answers.listSummaries(learner.id),
  ]);
  return listReadPages(pageViews, answers, context);
}

export async function loadReadingProgress(context: CourseViewContext): Promise<ReadingProgress> {
  const readPages = await loadReadPages(context);
  const listReadSections = (lesson: Lesson) => {
    const unread = getUnreadPages(lesson, readPages);
    return getUnreadPages(lesson, []).flatMap((page) => (unread.includes(page) ? [] : page.id));
  };
  return {
    readSections: Object.fromEntries(
      getCurriculum(context).lessons.map((lesson) => [lesson.id, listReadSections(lesson)]),
    ),
  };
}
