/**
 * The course: lessons in a recommended order (`/learn`) and a search over them (`/ask`). The lessons and the
 * search index are loaded on first use.
 *
 * Reading order:
 * 1. `course.ts` caches the lessons and the glossary, which `src/content/lessons` loads.
 * 2. `read-pages.ts` decides what counts as read, and `progress.ts` finds a reader's place in a lesson.
 * 3. `search.ts` scores the passages from `passages.ts` in a `text-index.ts`. `semantic-search.ts` adds the local model's
 *    scores, and `lesson-ranking.ts` ranks the lessons. `answer-ranking.ts` then picks what to quote from `answers.ts`, and
 *    `learner-search.ts` withholds what would be cheating. `generated-answer.ts` lets a language model answer instead,
 *    and `requests.ts` recognizes messages that ask for an action or, with `bot-questions.ts`, about the bot.
 *    `subjects.ts` finds the lesson that a subject names, for `/learn`, `/quiz` and `/exercise`.
 * 4. `embedded-run.ts` shows a simulation inside a lesson, and `figures.ts` a hand-drawn figure.
 * 5. `article.ts` presents a whole lesson to the web app, whose contract is in `api.ts`.
 * 6. `commands/` has the two commands, and `store/` records which pages a learner has read.
 */

export type { Lesson } from '../../content/lessons/curriculum.ts';
export { estimateReadingMinutes } from './article.ts';
export {
  type CourseContent,
  getCurriculum,
  getGlossary,
  getLessonQuestions,
  getLessonSearch,
} from './course.ts';
export { buildFigureBlock, renderFigure } from './figures.ts';
export { loadAnswerPolicy, WITHHELD_ANSWER_MESSAGE } from './learner-search.ts';
export {
  buildReadLessonActionId,
  buildReadUnitActionId,
  getUnreadPages,
} from './progress.ts';
export { findQuestionSection } from './question-section.ts';
export {
  createLessonFinder,
  describeQuizOutcome,
  getLessonQuiz,
  listReadPages,
  startQuizOnLesson,
} from './read-pages.ts';
export { isSeparateRequest, matchRequest } from './requests.ts';
export type { AnswerPolicyViewStore, CourseServices } from './services.ts';
export { createSubjectResolver } from './subjects.ts';
