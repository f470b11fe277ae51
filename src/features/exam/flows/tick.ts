/** What the exam does without being asked: it keeps the clocks of running attempts and sends its direct messages. */
import { deliverDueMessages, type MessageKind } from '../../../bot/outbox.ts';
import { buttons, formatTimeTag, type MessageBlock, type Platform, text } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import { refreshSavedStatusLists } from '../rules/certificate/publication.ts';
import { advanceExamClockOnTick } from '../rules/clock.ts';
import type { ExamAttempt } from '../rules/records.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamServices } from '../services.ts';
import { EXAM_NOTICE, type ExamNotice } from '../store/notices.ts';
import {
  buildResultBlocks,
  describeRetake,
  examStatusButton,
  formatMinutes,
  formatTimeLeft,
} from '../views/result.ts';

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
  await deliverDueMessages([examNotice], services).catch(collectError);
  await store.exams.deleteExpiredHolds(now());
  await refreshSavedStatusLists(services.issuer, store.certificates, now());
  if (errors.length > 0)
    throw new Error(`Failed to process ${errors.length} exam attempts or notices`, { cause: errors[0] });
}

const getAttemptPlatform = ({ account, scope }: ExamAttempt): Platform =>
  account?.platform ?? (scope.split(':')[0] as Platform);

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

/** Returns undefined if the notice is out of date, such as a warning about an exam that has since ended. */
async function buildNoticeBlocks(
  subject: ExamNotice['news'],
  learner: number,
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
