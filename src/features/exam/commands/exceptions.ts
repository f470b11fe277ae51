/** Lets administrators reset an attempt or grant extra time. */

import { MINUTE_MS } from '@quorum/util';
import { type ActionHandler, PermissionError } from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { buttons, type Reply, reply, text } from '../../../chat/index.ts';
import { type ExamAttemptArgs, examActions } from '../actions.ts';
import { saveExtraTime } from '../flows/knowledge.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import {
  describeExtraTime,
  describeReset,
  findAttemptToReset,
  findMember,
  refuseOwnExam,
} from '../views/exceptions.ts';
import { canManageAttempt } from '../views/oversight.ts';

/** Double time is the largest accommodation that is commonly granted. */
export const MAX_EXTRA_MINUTES = 60;

export async function askToConfirmReset(input: string, context: ExamContext): Promise<Reply> {
  const member = await findMember(input, context);
  const attempt = await findAttemptToReset(member.id, context);
  const warning = text(describeReset(member, attempt));
  if (!attempt) return reply(warning);
  const action = examActions.reset.id({ attemptId: attempt.id });
  return reply(warning, buttons(await offerConfirmation({ action, label: 'Reset exam' }, context)));
}

export const resetAttemptHandler: ActionHandler<ExamServices, ExamAttemptArgs> = {
  policy: {
    audienceDescription: 'the administrators who are responsible for the exam',
    async check({ args }, context) {
      const attempt = await context.store.exams.getAttempt(args.attemptId);
      if (!attempt || !(await canManageAttempt(attempt, context)))
        throw new PermissionError('Only the administrators who are responsible for this exam can reset it.');
      refuseOwnExam(attempt.learner, context);
    },
  },
  ackMode: 'update',
  requiresConfirmation: true,
  async run({ args }, { store, now }) {
    await store.exams.resetAttempt(args.attemptId, now());
    return reply(text('The exam has been reset. I’ll tell the candidate by direct message within a minute.'));
  },
};

/** `minutes` is the total rather than an increment, so repeating the command changes nothing. */
export async function setExtraTime(input: string, minutes: number, context: ExamContext): Promise<Reply> {
  const member = await findMember(input, context);
  const extraMs = minutes * MINUTE_MS;
  const attempt = await saveExtraTime(member.id, extraMs, context);
  return reply(text(describeExtraTime(member, extraMs, attempt)));
}
