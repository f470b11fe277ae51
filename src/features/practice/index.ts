/**
 * Quizzes and spaced repetition (`/quiz` and `/review`). This feature
 * owns the answer log, from which review cards, streaks and leaderboards are derived.
 *
 * Reading order:
 * 1. `learning.ts` is the service that the commands and other features call.
 * 2. `select.ts` chooses questions, `asking.ts` asks them, `answering.ts` records answers, and `scoring.ts`
 *   scores them. `achievements.ts` credits other work, such as exercises and puzzles.
 * 3. `fsrs/` schedules reviews, and `load.ts` limits how many are due in a day, with the rules of `written-reviews.ts`.
 *    `bug-cards.ts` brings back missed kinds of bug, and `deep-dives.ts` the questions that were missed in interviews and
 *    sketches. `after-verdict.ts` leads from a daily question to the reviews.
 * 4. `present.ts`, `forms.ts` and `show.ts` display a question. `ordering.ts` and `draft.ts` handle
 *   multi-step answers. `question-view.ts` describes a question for the web app, whose API is in `api.ts`.
 * 5. `progress.ts` summarizes the log, and `session-summary.ts` closes a session.
 * 6. `commands/` has the two commands. In `store/`, start with `answers.ts`.
 */

export { recordAchievement, recordFinishedProblem, recordPractice } from './achievements.ts';
export { offerReviewsOrContinue } from './after-verdict.ts';
export { formatAnkiExport } from './anki.ts';
export { findDuePuzzle, toBugCardId } from './bug-cards.ts';
export {
  formatDeepDiveCardId,
  isDeepDiveRecalled,
  readTicks,
  recordDeepDiveResult,
} from './deep-dives.ts';
export { buildDraftAnswerBlocks } from './draft.ts';
export { buildFixStepBlocks, offerFix } from './fix.ts';
export { buildAnswerFormById, buildAnswerSelectOptions, parseAnswerForm } from './forms.ts';
export { scheduleCardOnceMissed } from './fsrs/index.ts';
export { countDaysUntil } from './fsrs/learner-models.ts';
export { findInterviewQuestion } from './interview-questions.ts';
export {
  type AnsweredQuizItem,
  createLearningService,
  type LearningService,
  type QuizItem,
} from './learning.ts';
export {
  DAILY_REVIEW_LIMITS,
  estimateReviewMinutes,
  getDailyReviewLimit,
  type ReviewTally,
  tallyReviews,
} from './load.ts';
export { buildOrderingQuestionBlocks, parseOrderingProgress } from './ordering.ts';
export {
  buildAnswerResultBlocks,
  buildQuestionBlocks,
  formatBlockquote,
  formatFollowUp,
  formatLetteredOptions,
  joinMarkdownLines,
  splitMarkdownIntoBlocks,
  toQuizItemArgs,
} from './present.ts';
export type { LearnerProgress } from './progress.ts';
export { describeQuestionInput } from './question-view.ts';
export { parseQuizAnswer, quizResponseSchema } from './response-schema.ts';
export { practicePreferences, type StudyGoal } from './rules/preferences.ts';
export {
  buildComparisonBlocks,
  buildSayItForm,
  escapeMemberText,
  MAX_MEMBER_TEXT_LENGTH,
  readMemberText,
  SAY_IT_LABEL,
} from './say-it.ts';
export type {
  LessonQuiz,
  PracticeServices,
  PracticeViewServices,
  QuestionGuide,
  ReviewPuzzleSource,
  StudyPlanAdvisor,
} from './services.ts';
export type { SessionSummaryStore } from './session-summary.ts';
export {
  findPredictionRuns,
  type QuestionViewServices,
  renderFullQuestionRun,
  renderQuizItem,
  renderRunUpToQuestionMoment,
  saveQuestionRun,
} from './show.ts';
export { startWeakDrill } from './start.ts';
export type { AnswerRepository, AnswerSummary } from './store/answers.ts';
export type { CardRepository } from './store/cards.ts';
export type { QuestionReport, QuestionReportRepository } from './store/question-reports.ts';
export type { Review } from './store/reviews.ts';
export type { PracticeSessionRepository } from './store/sessions.ts';
