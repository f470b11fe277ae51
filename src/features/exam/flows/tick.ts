/** What the exam does without being asked: it keeps the clocks of running attempts and sends its direct messages. */
import { deliverDueMessages, type MessageKind } from '../../../bot/outbox.ts';
import { advanceExamClockOnTick } from '../rules/clock.ts';
import type { ExamServices } from '../services.ts';
import { EXAM_NOTICE, type ExamNotice } from '../store/notices.ts';
import { buildNoticeBlocks } from '../views/notices.ts';
import { refreshSavedStatusLists } from './certificate.ts';

/** @throws Error if an attempt or a notice failed. The others are still handled, and a later tick retries it. */
export async function runExamTick(services: ExamServices): Promise<void> {
  const { store, now, messenger } = services;
  const errors: unknown[] = [];
  const collectError = (error: unknown) => void errors.push(error);
  for (const attempt of await store.exams.listUnfinished()) {
    const platformMessenger = messenger(attempt.account.platform);
    if (platformMessenger && platformMessenger.isReady?.() !== false)
      await store.exams
        .updateAttempt(attempt.id, (current) => advanceExamClockOnTick(current, now()))
        .catch(collectError);
  }
  await deliverDueMessages([examNotice], services).catch(collectError);
  await store.exams.deleteExpiredHolds(now());
  await refreshSavedStatusLists(services.issuer, store.certificates, now());
  if (errors.length > 0)
    throw new Error(`Failed to process ${errors.length} exam attempts or notices`, { cause: errors[0] });
}

const examNotice: MessageKind<ExamServices, ExamNotice> = {
  name: EXAM_NOTICE,
  async render({ learner: id, details: { news, recipients } }, services) {
    const [account] = recipients;
    const learner = id === null ? undefined : await services.store.learners.get(id);
    if (!learner || !account) return undefined;
    const blocks = await buildNoticeBlocks(news, learner.id, services);
    return blocks && { blocks, to: { ...account, name: learner.name }, isFinal: true };
  },
  async onUndeliverable({ kind, subject, learner, details }, { store }) {
    const recipients = details.recipients.slice(1);
    const [place] = recipients;
    if (place)
      await store.outbox.enqueue({ kind, subject, learner, place, details: { ...details, recipients } });
  },
};
