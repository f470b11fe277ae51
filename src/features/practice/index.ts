/**
 * Quizzes and spaced repetition (`/quiz` and `/review`). This feature writes the answer log, and owns the sessions, review
 * cards and daily totals. The log's table belongs to `leaderboard`, which sums its points.
 *
 * Reading order:
 * 1. `rules/`: `sessions.ts` and `answer-log.ts` have the records. `selection.ts` ranks questions, `scoring.ts` grades an
 *    answer, `misses.ts` defines a miss, `fsrs.ts` schedules its card, and `workload.ts` limits a day's reviews.
 * 2. `store/`: start with `answers.ts`. `services.ts` declares `LearningService`, which other features call.
 * 3. `views/`: `choosing.ts` and `due-reviews.ts` find what to ask. `question.ts`, `result.ts` and `session-summary.ts` word
 *    it for chat, and `web-question.ts` for the web app.
 * 4. `flows/`: `learning.ts` assembles the service from `asking.ts` and `answering.ts`, and `quiz.ts` takes a learner
 *    through a session. `achievements.ts` logs other work, such as exercises and puzzles.
 * 5. `commands/`: `quiz/` handles the buttons of every question, and `review/` asks the ones that are due.
 */

export {
  recordAchievement,
  recordDeepDiveResult,
  recordFinishedProblem,
  recordPractice,
  recordSharedAnswer,
} from './flows/achievements.ts';
export { requestFollowUpFeedback } from './flows/follow-up-feedback.ts';
export { createLearningService } from './flows/learning.ts';
export { saveQuestionRun } from './flows/quiz.ts';
export { startWeakDrill } from './flows/start.ts';
export { type LearnerProgress, type QuestionRecall, type Review, toBugCardId } from './rules/answer-log.ts';
export {
  findInterviewQuestion,
  formatDeepDiveCardId,
  isDeepDiveRecalled,
  readTicks,
} from './rules/deep-dives.ts';
export { scheduleCardOnceMissed } from './rules/fsrs.ts';
export { isMiss } from './rules/misses.ts';
export { practicePreferences, type StudyGoal } from './rules/preferences.ts';
export { parseAnswerForm, parseQuizAnswer, quizResponseSchema } from './rules/responses.ts';
export { type AnsweredQuizItem, type QuizItem, toQuizItemArgs } from './rules/sessions.ts';
export {
  countDaysUntil,
  DAILY_REVIEW_LIMITS,
  estimateReviewMinutes,
  getDailyReviewLimit,
  type ReviewTally,
  tallyReviews,
} from './rules/workload.ts';
export type {
  LearningService,
  LessonQuiz,
  PracticeServices,
  QuestionGuide,
  ReviewPuzzleSource,
  StudyPlanAdvisor,
} from './services.ts';
export type { AnswerRepository, AnswerSummary } from './store/answers.ts';
export type { CardRepository } from './store/cards.ts';
export type { QuestionReport, QuestionReportRepository } from './store/question-reports.ts';
export type { PracticeSessionRepository } from './store/sessions.ts';
export { AI_FEEDBACK_LABEL, findFeedbackModel, formatFeedbackNotice } from './views/ai-feedback.ts';
export { formatAnkiExport } from './views/anki.ts';
export { buildDraftAnswerBlocks } from './views/draft.ts';
export { findDuePuzzle } from './views/due-reviews.ts';
export { offerFix } from './views/fix.ts';
export {
  buildComparisonBlocks,
  buildSayItForm,
  formatFollowUp,
  MAX_MEMBER_TEXT_LENGTH,
  readMemberText,
  SAY_IT_LABEL,
} from './views/follow-up.ts';
export { buildAnswerFormById, buildAnswerSelectOptions } from './views/forms.ts';
export { buildOrderingQuestionBlocks, parseOrderingProgress } from './views/ordering.ts';
export {
  buildQuestionBlocks,
  formatBlockquote,
  formatLetteredOptions,
  formatQuotation,
  joinMarkdownLines,
  renderQuizItem,
  splitMarkdownIntoBlocks,
} from './views/question.ts';
export { buildAnswerResultBlocks } from './views/result.ts';
export {
  findPredictionRuns,
  type QuestionViewServices,
  renderFullQuestionRun,
  renderRunUpToQuestionMoment,
} from './views/run-images.ts';
export { offerReviewsOrContinue } from './views/session-summary.ts';
export { describeQuestionInput } from './views/web-question.ts';
