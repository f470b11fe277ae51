/** Lets learners report a question and set it aside. Operators read the reports with `quorum reports`. */

import type { ActionHandlers } from '../../../../bot/action-handlers.ts';
import {
  type ActionHandler,
  type ActionInteraction,
  allowAll,
  getFormFieldValue,
} from '../../../../bot/command.ts';
import { buttons, footnote, type MessageBlock, privateReply, reply, text } from '../../../../chat/index.ts';
import { quizActions } from '../../actions.ts';
import { saveQuestionReport } from '../../flows/feedback.ts';
import { resumeQuestion } from '../../flows/quiz.ts';
import { createQuestionNotFoundError, toQuizItemArgs } from '../../rules/sessions.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import { buildReportForm } from '../../views/forms.ts';
import { createQuizItemHandler, quizItemOwnerPolicy } from './handlers.ts';

const createFormOpener = <Args>(
  toSubmitId: (args: Args) => string,
  policy: ActionHandler<PracticeServices, NoInfer<Args>>['policy'],
): ActionHandler<PracticeServices, Args> => ({
  policy,
  ackMode: 'form',
  form: ({ args }) => buildReportForm(toSubmitId(args)),
  run: () => Promise.reject(createQuestionNotFoundError()),
});

export const questionReportHandlers = {
  report: createFormOpener(quizActions.reported.id, quizItemOwnerPolicy),
  reported: createQuizItemHandler(async (item, context, interaction) => {
    const { isSetAside, confirmation } = await saveReport(item.sessionItem.question, interaction, context);
    if (!isSetAside) return reply(footnote(confirmation), ...(await resumeQuestion(item, context)).blocks);
    const choices: MessageBlock = buttons(
      { action: quizActions.next.id(toQuizItemArgs(item)), label: 'Next', style: 'primary' },
      { action: quizActions.back.id(toQuizItemArgs(item)), label: 'Restore question' },
    );
    return reply(text(confirmation), choices);
  }),
  back: createQuizItemHandler(async (item, context) => {
    await context.store.questionReports.restore(context.learner.id, item.question.id);
    return resumeQuestion(item, context);
  }),
  /** Reports a question that was posted to a whole channel. */
  flag: createFormOpener(quizActions.flagged.id, allowAll),
  flagged: {
    policy: allowAll,
    ackMode: 'private',
    run: async (interaction, context) =>
      privateReply(text((await saveReport(interaction.args.questionId, interaction, context)).confirmation)),
  },
} satisfies Partial<ActionHandlers<typeof quizActions, PracticeServices>>;

const saveReport = (instanceId: string, interaction: ActionInteraction, context: PracticeContext) =>
  saveQuestionReport(
    instanceId,
    {
      reason: getFormFieldValue(interaction, 'reason'),
      note: getFormFieldValue(interaction, 'note').trim(),
      isSetAside: getFormFieldValue(interaction, 'future') === 'aside',
    },
    context,
  );
