/**
 * `/design` lets a learner submit a design for a problem to the judge, which is in `packages/judge`.
 *
 * Reading order:
 * 1. `commands/index.ts` defines the subcommands and buttons. `commands/submit.ts` and `commands/judge-replies.ts` answer
 *    those of the judge.
 * 2. `judge/submissions.ts` handles submissions by the rules in `judge/rules.ts`, and `judge/verdicts.ts` runs the judge.
 *    `judge/rechecks.ts` runs it again on the solutions that an earlier version accepted. `judge/scoring.ts` awards points.
 * 3. `jobs.ts` declares the work that leaves the main thread. `worker.ts` draws, and `text-handlers.ts` parses and judges.
 * 4. `saved-designs.ts` keeps the designs that buttons and forms refer to by a short id, through `store/designs.ts`.
 * 5. `api.ts` describes the web app's views, which `commands/judge-endpoints.ts` serves.
 * 6. `own-problems/library.ts` keeps the problems that users write, and `judge/targets.ts` lets all of the above use them.
 * 7. `judge/attack.ts` lets a learner break their own rejected design. `/puzzle` is in the `puzzles` feature.
 * 8. `translation/` takes a design that was described in words. Start with `rules.ts` and `review.ts`.
 */

export type { DesignSubmission, TranslationReview } from './api.ts';
export { APPLY_SIZES_LABEL, CORRECTION_PROMPT, ORIGIN_LABELS } from './browser.ts';
export { reviewTranslationJob } from './jobs.ts';
export { importDrawingIntoDraft } from './judge/drafts.ts';
export { describeFixVerdict, judgeListedDesign, revealListedDesignInChat } from './judge/listed-designs.ts';
export { askAboutReservedAnswer, isAnswerReserved } from './judge/reserved-answers.ts';
export {
  assertNotInterviewedOn,
  judgeSubmission,
  refreshUnlockedTarget,
} from './judge/submissions.ts';
export {
  buildBriefBlocks,
  buildBriefSummaryBlocks,
  buildCounterexampleBlocks,
  buildJudgeText,
  buildVerdictBlocks,
  encodeCounterexample,
} from './judge/verdicts.ts';
export { breakLinks } from './own-problems/escape.ts';
export { findOwnProblemStatement } from './own-problems/library.ts';
export { saveDesign } from './saved-designs.ts';
export type { DesignServices, DesignViewServices } from './services.ts';
export type { DesignRepository } from './store/designs.ts';
export type { DesignSubmissionRepository } from './store/submissions.ts';
export { requestTranslation } from './translation/model.ts';
export { receiveTranslation } from './translation/practice.ts';
export type { ReviewedTranslation } from './translation/review.ts';
export { TRANSLATION_RULES, type Translation, translationSchema } from './translation/rules.ts';
export {
  buildAssistantTranslationBlocks,
  buildConfirmationButtons,
  buildFullReadbackBlocks,
  buildTranslationBlocks,
  formatTranslationQuestions,
} from './translation/views.ts';
