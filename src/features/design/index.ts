/**
 * `/design` lets a learner submit a design for a problem to the judge, which is in `packages/judge`. They can also have their
 * words translated into a design, stress it, attack it, and write problems of their own. A target is a problem or one of its
 * follow-ups, a draft is a design that is still being edited, and a submission is one that has a verdict.
 *
 * Test my design has a `design-test/` folder in `rules/`, `views/` and `flows/`. Start with `flows/design-test/tests.ts`.
 * `attribution.ts` decides which lines are the member's, and `finding.ts` what a run proves.
 *
 * Reading order, and where an addition goes:
 * 1. `rules/` is pure. Start with `targets.ts`, and `submissions.ts`, which says what a verdict means for a problem's status.
 *    `jobs.ts` declares the work that `text-handlers.ts` and `worker.ts` do off the main thread.
 * 2. `store/` has the tables and queries, above all `submissions.ts`. `designs.ts` only keeps texts that buttons refer to.
 *    Drafts are in `store.drafts`, which several features share.
 * 3. `views/` reads and words, with a file for each message and its buttons: `problem-list.ts`, `brief.ts`, `verdict.ts` and
 *    so on. `access.ts` says what a learner may open, and `judging.ts` runs the judge.
 * 4. `flows/` writes. `submissions.ts` saves and credits a design. A function named `offer…` caches the texts that a message's
 *    forms open with, and then calls its view. A scheduled message would be an outbox `MessageKind` in this folder, which an
 *    `onTick` in `commands/index.ts` delivers, as in `exam`.
 * 5. `commands/` handles the buttons that `actions.ts` declares, and the endpoints of `api.ts`. Those of a brief and a
 *    verdict are in `submit.ts`, and `index.ts` gathers them all.
 */

export type { DesignSubmission, ProvedMistake, TranslationReview } from './api.ts';
export { revealListedDesignInChat } from './flows/answers.ts';
export { findLatestDescription, runTestInChat } from './flows/design-test/chat.ts';
export { startTest } from './flows/design-test/tests.ts';
export { importDrawingIntoDraft, saveDesign } from './flows/drafts.ts';
export { judgeSubmission } from './flows/submissions.ts';
export { refreshUnlockedTarget } from './flows/targets.ts';
export { receiveTranslation } from './flows/translation.ts';
export { checkAssistantTranslation } from './flows/translation-check.ts';
export { requestTranslation } from './flows/translator-model.ts';
export { formatChallenge } from './rules/challenge.ts';
export { CORRECTION_PROMPT, MAX_WORDS_LENGTH } from './rules/design-test/wording.ts';
export { listProvedMistakes } from './rules/mistakes.ts';
export {
  formatVerdictDoubt,
  getTranslatedWords,
  isPartlyTested,
  listDoubts,
  PARTLY_TESTED_TITLE,
  type TranslatedWords,
} from './rules/translated-words.ts';
export { TRANSLATION_RULES, type Translation, translationSchema } from './rules/translation.ts';
export type { ReviewedTranslation } from './rules/translation-review.ts';
export { APPLY_SIZES_LABEL, breakLinks, ORIGIN_LABELS } from './rules/wording.ts';
export type { DesignServices } from './services.ts';
export type { DesignTestRepository } from './store/design-tests.ts';
export type { DesignRepository } from './store/designs.ts';
export type { DesignSubmissionRepository } from './store/submissions.ts';
export { assertNotInterviewedOn, requireBuiltInTarget } from './views/access.ts';
export {
  askAboutReservedAnswer,
  describeFixVerdict,
  isAnswerReserved,
  judgeListedDesign,
} from './views/answers.ts';
export { buildBriefBlocks, buildBriefSummaryBlocks } from './views/brief.ts';
export { buildDescriptionForm } from './views/design-test/forms.ts';
export { buildTestOffer } from './views/design-test/result.ts';
export { buildJudgeText, formatInlineCode, formatOwnWords } from './views/judging.ts';
export { findOwnProblemStatement } from './views/own-problems.ts';
export {
  buildAssistantTranslationBlocks,
  buildConfirmationButtons,
  buildFullReadbackBlocks,
  buildTranslationBlocks,
  formatTranslationQuestions,
} from './views/translation.ts';
export { buildVerdictCaveatBlocks } from './views/untested.ts';
export { buildCounterexampleBlocks, buildVerdictBlocks, encodeCounterexample } from './views/verdict.ts';
