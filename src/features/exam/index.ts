/**
 * The adaptive exam and its certificates (`/assess`). `docs/reference/exam-scoring.md` has the rules.
 *
 * Reading order:
 * 1. `rules/`: `ability.ts` is the item response model, `item-selection.ts` chooses from `items.ts`, `clock.ts` times an
 *    attempt, `result.ts` scores it, and `eligibility.ts` decides which passes count. Start `design/`, the design exam,
 *    at `specification.ts`, and `certificate/`, the Open Badges 3.0 format, at `credential.ts`.
 * 2. `store/`: `exams.ts` holds the attempts, `certificates.ts` what was issued, and `key-store.ts` the signing keys.
 * 3. `views/`: `next-item.ts` draws a question, which `knowledge.ts` shows. `requirements.ts` lists the practical part,
 *    `oversight.ts` says which administrators may act, and `notices.ts` words the direct messages.
 * 4. `flows/`: `knowledge.ts` and `design.ts` run the two exams, and `certificate.ts` issues what they earn. `tick.ts`
 *    keeps the clocks and sends the direct messages.
 * 5. `commands/`: `index.ts` is `/assess`, `endpoints.ts` implements `api.ts`, and `http.ts` serves `/certificates/`.
 */

export { createCertificateHttpHandler } from './commands/http.ts';
export { hasPassedKnowledgeExam } from './rules/result.ts';
export type { ExamServices } from './services.ts';
export { type CertificateKeyStore, openCertificateKeyStore } from './store/key-store.ts';
