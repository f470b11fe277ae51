/**
 * The adaptive exam and its certificates (`/assess`). `docs/reference/exam-scoring.md` has the rules.
 *
 * Reading order:
 * 1. `ability.ts` is the item response model, and `item-selection.ts` chooses the next item from `items.ts`.
 * 2. `attempt.ts` runs one candidate's exam, `clock.ts` times it, and `result.ts` scores it.
 *    `eligibility.ts` has the waiting period and decides which passes count.
 * 3. `calibration.ts` estimates item difficulties from answers, and `difficulty-cache.ts` caches them.
 * 4. `requirements.ts` lists the practical part. `design/` is the design exam: read `specification.ts`, `variants.ts`,
 *    `budget.ts`, `grading.ts` and then `attempt.ts`.
 * 5. `answers.ts` finds the lessons behind the answers, and `unstudied.ts` those to study first.
 *    `satisfaction.ts`, `fair-play.ts` and
 *    `oversight.ts` serve administrators.
 * 6. `certificate/` signs, draws and verifies certificates.
 * 7. `commands/` has the chat interface and the endpoints of `api.ts`, and `store/` holds exams and certificates.
 */

export { createCertificateHttpHandler } from './commands/http.ts';
export { hasPassedKnowledgeExam } from './rules/result.ts';
export type { ExamServices } from './services.ts';
export { type CertificateKeyStore, openCertificateKeyStore } from './store/key-store.ts';
