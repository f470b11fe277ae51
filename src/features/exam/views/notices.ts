/** The direct messages that tell a candidate about their exam or certificate. */

import { buttons, formatTimeTag, type MessageBlock, text } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamViewServices } from '../services.ts';
import type { ExamNotice } from '../store/notices.ts';
import {
  buildResultBlocks,
  describeRetake,
  examStatusButton,
  formatMinutes,
  formatTimeLeft,
} from './result.ts';

/** Returns undefined if the notice is out of date, such as a warning about an exam that has since ended. */
export async function buildNoticeBlocks(
  subject: ExamNotice['news'],
  learner: number,
  services: ExamViewServices,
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
