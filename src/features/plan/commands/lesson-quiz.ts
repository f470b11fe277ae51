/** The quiz that completes a lesson in the plan. */
import { UserError } from '../../../bot/command.ts';
import { getCurriculum, type Lesson } from '../../course/index.ts';
import type { PlanContext } from '../services.ts';
import { listLessonQuestionIds, QUIZ_LENGTH } from '../tasks.ts';
import { TODAY_BUTTON } from '../views.ts';

/** @throws UserError if there is no such lesson. */
export function requireLesson(lessonId: string, context: PlanContext): Lesson {
  const lesson = getCurriculum(context).get(lessonId);
  if (!lesson) throw new UserError('That lesson no longer exists. Use `/plan` to see your current tasks.');
  return lesson;
}

/**
 * Starts a quiz of the lesson's unseen questions, or of the most closely related ones if all have been seen.
 * @returns Its first item, or `undefined` if there are no questions.
 */
export async function startLessonQuiz(lesson: Lesson, context: PlanContext) {
  const { store, learning, learner, now, random } = context;
  const cards = await store.cards.listByLearner(learner.id);
  const questions = listLessonQuestionIds(
    lesson,
    await store.questionReports.listSetAside(learner.id),
    context,
  )
    .filter((id) => !cards.some(({ question }) => question === id))
    .slice(0, QUIZ_LENGTH);
  if (questions.length === 0) {
    const related = { topic: lesson.topic.id, focusRun: { scenario: lesson.scenario?.id ?? lesson.id } };
    return learning.startQuiz(learner, { ...related, count: QUIZ_LENGTH }, now(), random);
  }
  return learning.openSession(learner, 'quiz', questions, { nextButton: TODAY_BUTTON }, now());
}
