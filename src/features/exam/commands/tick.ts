/**
 * What the exam does without being asked: it keeps the clocks of running attempts and sends the queued direct
 * messages. A notice is claimed, sent and then deleted. A retry first looks for the message by its deduplication
 * key, so that it appears once even if a process stopped between those steps.
 */
import { sendDurably } from '../../../bot/durable-sender.ts';
import type { Messenger } from '../../../chat/adapter.ts';
import { buttons, formatTimeTag, type MessageBlock, type Platform, text } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import { refreshSavedStatusLists } from '../certificate/publication.ts';
import { advanceExamClockOnTick } from '../clock.ts';
import type { ExamAccount, ExamAttempt } from '../records.ts';
import { getExamDeadline } from '../result.ts';
import type { ExamServices } from '../services.ts';
import type { ExamNotice } from '../store/notices.ts';
import {
  buildResultBlocks,
  describeRetake,
  examStatusButton,
  formatMinutes,
  formatTimeLeft,
} from './result.ts';

/** These attempts span about 17 hours, after which the next recipient is tried. */
const MAX_SEND_ATTEMPTS = 41;

/** @throws Error if an attempt or a notice failed. The others are still handled, and a later tick retries it. */
export async function runExamTick(services: ExamServices): Promise<void> {
  const { store, now, messenger } = services;
  const errors: unknown[] = [];
  const collectError = (error: unknown) => void errors.push(error);
  for (const attempt of await store.exams.listUnfinished()) {
    const platformMessenger = messenger(getAttemptPlatform(attempt));
    if (platformMessenger && platformMessenger.isReady?.() !== false)
      await store.exams
        .updateAttempt(attempt.id, (current) => advanceExamClockOnTick(current, now()))
        .catch(collectError);
  }
  for (const notice of await store.exams.listDueNotices(now()))
    await deliverNotice(notice, services).catch(collectError);
  await store.exams.deleteExpiredHolds(now());
  await refreshSavedStatusLists(services.issuer, store.certificates, now());
  if (errors.length > 0)
    throw new Error(`Failed to process ${errors.length} exam attempts or notices`, { cause: errors[0] });
}

const getAttemptPlatform = ({ account, scope }: ExamAttempt): Platform =>
  account?.platform ?? (scope.split(':')[0] as Platform);

async function deliverNotice(notice: ExamNotice, services: ExamServices): Promise<void> {
  const [recipient] = notice.recipients;
  const messenger = recipient && services.messenger(recipient.platform);
  if (!recipient || !messenger) return;
  const { exams } = services.store;
  await sendDurably(services, {
    leaseName: `exam notice ${notice.id}`,
    attemptCount: notice.attemptCount,
    maxAttempts: MAX_SEND_ATTEMPTS,
    claim: async (dueAt) => ((await exams.claimNotice(notice, dueAt)) ? { ...notice, dueAt } : undefined),
    send: () => sendNotice(notice, recipient, messenger, services),
    postpone: exams.claimNotice,
    giveUp: exams.skipNoticeRecipient,
  });
}

async function sendNotice(
  notice: ExamNotice,
  recipient: ExamAccount,
  messenger: Messenger,
  services: ExamServices,
): Promise<void> {
  const { exams, learners } = services.store;
  const learner = await learners.get(notice.learner);
  const blocks = await buildNoticeBlocks(notice, services);
  if (!learner || !blocks) return exams.deleteNotice(notice.id);
  const message = { blocks, dedupeKey: `exam ${notice.id}` };
  const posted = await messenger.sendDirect(
    { ...recipient, name: learner.name },
    message,
    notice.attemptCount > 0,
  );
  await (posted ? exams.deleteNotice(notice.id) : exams.skipNoticeRecipient(notice));
}

/** Returns undefined if the notice is out of date, such as a warning about an exam that has since ended. */
async function buildNoticeBlocks(
  { subject, learner }: ExamNotice,
  services: ExamServices,
): Promise<MessageBlock[] | undefined> {
  if (subject.kind === 'revoked')
    return [
      text(
        `An administrator revoked your certificate \`${subject.code}\`, so it is no longer valid. To get a new one, pass the knowledge exam again. ${await describeRetake(learner, services)}`,
      ),
      buttons(examStatusButton),
    ];
  const attempt = await services.store.exams.getAttempt(subject.attemptId);
  if (!attempt) return undefined;
  if (subject.kind === 'result') return buildResultBlocks(attempt, services);
  if (subject.kind === 'reset')
    return [
      text(
        `An administrator ${attempt.voided ? 'reset your exam, so that attempt doesn’t count' : 'lifted the waiting period after your exam'}. ${await describeRetake(learner, services)}`,
      ),
      buttons({ action: examActions.start.id(), label: 'Knowledge exam' }),
    ];
  if (attempt.endedAt !== null) return undefined;
  const news = {
    warning: 'Your exam is almost over. A question that is still open at the end counts as wrong.',
    paused: `I was offline during your exam, so I stopped the timer for a total of ${formatMinutes(attempt.outageMs)}. It is running again.`,
    extended: `An administrator gave you ${formatMinutes(attempt.extraMs)} of extra time for your exam.`,
  }[subject.kind];
  return [
    text(
      `${news} You have **${formatTimeLeft(attempt, services.now())} left**, until ${formatTimeTag(getExamDeadline(attempt))}.`,
    ),
    buttons({ action: examActions.start.id(), label: 'Resume exam', style: 'primary' }),
  ];
}
