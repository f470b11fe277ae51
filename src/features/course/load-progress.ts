/** Reads a learner's progress through the course from the store. */
import { listExerciseMetadata } from '../../grader/library.ts';
import { isBugCardId, isDeepDiveId } from '../practice/index.ts';
import { getCurriculum } from './course.ts';
import type { CourseProgress } from './progress.ts';
import type { CourseContext } from './services.ts';

export async function listUnsolvedExercises({ store, learner }: CourseContext) {
  const passed = await store.exerciseAttempts.listPassed(learner.id);
  return listExerciseMetadata().filter(({ id }) => !passed.some(({ exercise }) => exercise === id));
}

export async function loadCourseProgress(context: CourseContext): Promise<CourseProgress> {
  const { store, learning, learner, now } = context;
  const [pageViews, cards, dueReviewCount] = await Promise.all([
    store.pageViews.listByLearner(learner.id),
    store.cards.listByLearner(learner.id),
    learning.countDueReviews(learner, now()),
  ]);
  return {
    course: getCurriculum(context),
    bank: learning.bank,
    pageViews,
    cards: cards.filter(({ question }) => !isBugCardId(question) && !isDeepDiveId(question)),
    dueReviewCount,
  };
}
