/**
 * `/design` lets a learner submit a design for a problem to the judge, which is in `packages/judge`. They can also describe
 * a design in words, stress it, break it, and write problems of their own. `/puzzle` is in the `puzzles` feature.
 *
 * Reading order:
 * 1. `rules/` is pure. Start with `targets.ts`, which says what a problem is, and `submissions.ts`. `actions.ts` declares
 *    the buttons, and `jobs.ts` the work that `text-handlers.ts` and `worker.ts` do off the main thread.
 * 2. `store/` has the tables and queries. Statuses are derived from `submissions.ts`.
 * 3. `views/` reads and words, with a file for each message: `problem-list.ts`, `brief.ts`, `verdict.ts`, `history.ts` and
 *    so on. `buttons.ts` has what they share, `access.ts` says what a learner may open, and `judging.ts` runs the judge.
 * 4. `flows/` writes. `submissions.ts` saves and credits a design. A function named `offer…` caches the texts that a
 *    message's forms open with, and then calls its view. Nothing here is scheduled.
 * 5. `commands/index.ts` gathers the subcommands, the buttons' handlers and the endpoints of `api.ts`. Start with `submit.ts`.
 */

export type { DesignSubmission, TranslationReview } from './api.ts';
export { revealListedDesignInChat } from './flows/answers.ts';
export { importDrawingIntoDraft, saveDesign } from './flows/drafts.ts';
export { judgeSubmission } from './flows/submissions.ts';
export { refreshUnlockedTarget } from './flows/targets.ts';
export { receiveTranslation } from './flows/translation.ts';
export { requestTranslation } from './flows/translator-model.ts';
export { reviewTranslationJob } from './jobs.ts';
export { TRANSLATION_RULES, type Translation, translationSchema } from './rules/translation.ts';
export type { ReviewedTranslation } from './rules/translation-review.ts';
export { APPLY_SIZES_LABEL, breakLinks, CORRECTION_PROMPT, ORIGIN_LABELS } from './rules/wording.ts';
export type { DesignServices } from './services.ts';
export type { DesignRepository } from './store/designs.ts';
export type { DesignSubmissionRepository } from './store/submissions.ts';
export { assertNotInterviewedOn } from './views/access.ts';
export {
  askAboutReservedAnswer,
  describeFixVerdict,
  isAnswerReserved,
  judgeListedDesign,
} from './views/answers.ts';
export { buildBriefBlocks, buildBriefSummaryBlocks } from './views/brief.ts';
export { buildJudgeText } from './views/judging.ts';
export { findOwnProblemStatement } from './views/own-problems.ts';
export {
  buildAssistantTranslationBlocks,
  buildConfirmationButtons,
  buildFullReadbackBlocks,
  buildTranslationBlocks,
  formatTranslationQuestions,
} from './views/translation.ts';
export { buildCounterexampleBlocks, buildVerdictBlocks, encodeCounterexample } from './views/verdict.ts';
