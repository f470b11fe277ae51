/**
 * The course: lessons in a recommended order (`/learn`) and a search over them (`/ask`). The lessons and the
 * search index are loaded on first use.
 *
 * Reading order:
 * 1. `rules/`: `curriculum.ts` caches the lessons and the glossary, and `read-pages.ts` decides what counts as read.
 *    `requests.ts` tells a request from a question, and `subjects.ts` finds the lesson that a subject names. In `search/`,
 *    `lesson-search.ts` ranks the lessons by their `passages.ts`, and then picks what to quote from `answers.ts`.
 * 2. `store/` records which pages a learner has opened.
 * 3. `views/`: `home.ts`, `lesson.ts` and `unit.ts` are the screens of `/learn`, and `article.ts` is a lesson in the web
 *    app. For `/ask`, `search.ts` withholds what would be cheating, and `answer.ts` and `offers.ts` word the replies.
 * 4. `flows/`: `lesson.ts` saves the reader's position. `ask.ts` answers a message, and passes a request to `request.ts`.
 * 5. `commands/` has the two commands, and `learn/endpoints.ts` implements `api.ts`.
 */

export type { Lesson } from '../../content/lessons/curriculum.ts';
export { buildReadLessonActionId, buildReadUnitActionId } from './actions.ts';
export { startQuizOnLesson } from './flows/lesson.ts';
export {
  type CourseContent,
  findQuestionSection,
  getCurriculum,
  getGlossary,
  getLessonQuestions,
  getLessonSearch,
} from './rules/curriculum.ts';
export {
  createLessonFinder,
  describeQuizOutcome,
  getLessonQuiz,
  getUnreadPages,
  listReadPages,
} from './rules/read-pages.ts';
export { isSeparateRequest, matchRequest } from './rules/requests.ts';
export { createSubjectResolver } from './rules/subjects.ts';
export type { AnswerPolicyViewStore, CourseServices } from './services.ts';
export { estimateReadingMinutes } from './views/article.ts';
export { buildFigureBlock, renderFigure } from './views/figures.ts';
export { loadAnswerPolicy, WITHHELD_ANSWER_MESSAGE } from './views/search.ts';
