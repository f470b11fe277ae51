/** Starts the quizzes on a lesson, on a unit, and on what was missed in a problem or a lesson. */

import { partition, uniq } from 'es-toolkit/array';
import { UserError } from '../../../bot/command.ts';
import { createContinueButton } from '../../../bot/links.ts';
import { createLessonFinder, getCurriculum, startQuizOnLesson } from '../../course/index.ts';
import { type QuizItem, startWeakDrill } from '../../practice/index.ts';
import { listLessonQuestionIds } from '../rules/tasks/lessons.ts';
import { trackQuestions } from '../rules/tasks/questions.ts';
import type { PlanContext } from '../services.ts';
import { requireUnit } from '../views/card.ts';
import { loadStudyHistory } from '../views/history.ts';
import { loadTriedProblems } from '../views/weak-problems.ts';

const QUIZ_LENGTH = 5;

/**
 * Starts a quiz of the lesson's unseen questions, or of generated and seen ones if none is left.
 * @returns Its first item, or `undefined` if there are no questions.
 * @throws UserError if there is no such lesson.
 */
export async function startLessonQuiz(lessonId: string, context: PlanContext) {
  const lesson = getCurriculum(context).get(lessonId);
  if (!lesson) throw new UserError('That lesson no longer exists. Use `/plan` to see your current tasks.');
  const { exposure, hiddenQuestionIds, firstAnswers } = await loadStudyHistory(context);
  const [seen, unseen] = partition(
    listLessonQuestionIds(lesson, hiddenQuestionIds, context).filter(
      (id) => !exposure.reservedQuestionIds.has(id),
    ),
    (id) => firstAnswers.has(id),
  );
  if (unseen.length === 0) return startQuizOnLesson(lesson, context);
  // Seen questions fill the quiz, because a shorter one couldn't reach the pass mark.
  return openQuiz([...unseen, ...seen].slice(0, QUIZ_LENGTH), context);
}

/**
 * Asks the unit's unanswered questions, or else the stand-ins for those that the season has yet to post, or else the
 * answered ones again.
 *
 * @throws UserError if there is no such unit, or nothing to ask.
 */
export async function startUnitQuiz(unitId: string, context: PlanContext) {
  const unit = requireUnit(unitId);
  const history = await loadStudyHistory(context);
  const { playableIds, standInIds } = trackQuestions(unit, history);
  const repeatableIds = unit.questions
    .map(({ id }) => id)
    .filter((id) => !history.hiddenQuestionIds.has(id) && !history.exposure.reservedQuestionIds.has(id));
  const questionIds = [playableIds, standInIds, repeatableIds].find(({ length }) => length > 0);
  if (!questionIds)
    throw new UserError(
      'This unit has no questions for you right now. Use `/daily` for today’s, or `/quiz` for others.',
    );
  return openQuiz(questionIds, context);
}

const openQuiz = (questionIds: readonly string[], { learning, learner, now }: PlanContext) =>
  learning.openSession(learner, 'plan', questionIds, { nextButton: createContinueButton() }, now());

/**
 * Asks the questions whose points the learner still misses in a problem.
 *
 * @throws UserError if there are none.
 */
export async function practiceProblem(problemId: string, context: PlanContext): Promise<QuizItem> {
  const results = await loadTriedProblems(await loadStudyHistory(context), context);
  const missed = results.find(({ problem }) => problem.id === problemId)?.missed ?? [];
  const questionIds = uniq(missed.map(({ questionId }) => questionId));
  const item = await context.learning.startDrill(context.learner, questionIds, context.now());
  if (!item)
    throw new UserError(
      'That problem has no missed points to practice right now. Open Weak spots again with `/progress weak`.',
    );
  return item;
}

/** Asks a lesson's missed questions, or else those that may have been forgotten. Returns nothing if it has neither. */
export function practiceLesson(lessonId: string, context: PlanContext): Promise<QuizItem | undefined> {
  const findLesson = createLessonFinder(context);
  return startWeakDrill(context, ({ id }) => findLesson(id)?.id === lessonId);
}
