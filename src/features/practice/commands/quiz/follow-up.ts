/** Handles a question's follow-up: its strong answer, the learner's own two sentences, and a model's feedback on them. */

import type { ActionHandlers } from '../../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../../bot/action-id.ts';
import { UserError } from '../../../../bot/command.ts';
import { cacheFormText, getFormDraft } from '../../../../bot/form-drafts.ts';
import { type Button, buttons, privateReply, text } from '../../../../chat/index.ts';
import { type QuizItemArgs, quizActions } from '../../actions.ts';
import { requestFollowUpFeedback } from '../../flows/follow-up-feedback.ts';
import type { QuizItem } from '../../rules/sessions.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import { AI_FEEDBACK_LABEL, findFeedbackModel, formatFeedbackNotice } from '../../views/ai-feedback.ts';
import { offerFix, requireStrongAnswer } from '../../views/fix.ts';
import {
  buildComparisonBlocks,
  buildSayItForm,
  MAX_MEMBER_TEXT_LENGTH,
  readMemberText,
} from '../../views/follow-up.ts';
import { formatBlockquote } from '../../views/question.ts';
import { offerReviewsOrContinue } from '../../views/session-summary.ts';
import { createQuizItemHandler } from './handlers.ts';

/** Names the answer in the cache from which forms are built. */
const getAnswerTextName = ({ sessionId, position }: QuizItemArgs): string => `say/${sessionId}/${position}`;

async function offerNextStep(item: QuizItem, context: PracticeContext): Promise<Button> {
  const { question, sessionItem } = item;
  const fixButton = offerFix(item, context.learning.bank);
  if (fixButton) return { ...fixButton, style: 'primary' };
  const { isInStory, nextButton } = sessionItem.session.filter;
  return isInStory && nextButton
    ? { ...nextButton, style: 'primary' }
    : offerReviewsOrContinue(question, undefined, context);
}

export const followUpHandlers = {
  strong: createQuizItemHandler(async (item, context, { args }) => {
    const { followUp, strongAnswer } = await requireStrongAnswer(item, args.fixKey, context);
    return privateReply(text(formatBlockquote(followUp)), ...buildComparisonBlocks(undefined, strongAnswer));
  }, 'private'),
  // Nobody else could read this answer, so it isn't stored.
  say: {
    ...createQuizItemHandler<ActionArgs<typeof quizActions.say>>(async (item, context, { args, fields }) => {
      const { followUp, strongAnswer } = await requireStrongAnswer(item, undefined, context);
      const answer = readMemberText(fields.answer);
      const offersFeedback = answer !== '' && findFeedbackModel(context) !== undefined;
      if (offersFeedback) cacheFormText(getAnswerTextName(args), answer, context);
      return privateReply(
        text(formatBlockquote(followUp)),
        ...buildComparisonBlocks(answer, strongAnswer),
        buttons(
          await offerNextStep(item, context),
          ...(offersFeedback
            ? [{ action: quizActions['say-feedback'].id(args), label: AI_FEEDBACK_LABEL }]
            : []),
        ),
      );
    }, 'form'),
    maxFieldLength: MAX_MEMBER_TEXT_LENGTH,
    form: ({ args }, { learning }) =>
      buildSayItForm(quizActions.say.id(args), learning.bank.get(args.questionId)?.followUp),
  },
  'say-feedback': {
    ...createQuizItemHandler<QuizItemArgs>(async (item, context, { args, fields }) => {
      // The feedback would give the strong answer away, so the same rules apply.
      await requireStrongAnswer(item, undefined, context);
      const answer = readMemberText(fields.answer);
      if (answer === '' && findFeedbackModel(context))
        throw new UserError('Write your answer to get feedback on it.');
      cacheFormText(getAnswerTextName(args), answer, context);
      const controls = {
        retryAction: quizActions['say-feedback'].id(args),
        next: await offerNextStep(item, context),
      };
      return requestFollowUpFeedback(item.question, answer, controls, context);
    }, 'form'),
    maxFieldLength: MAX_MEMBER_TEXT_LENGTH,
    form: ({ args }, { model }, user) =>
      model && {
        action: quizActions['say-feedback'].id(args),
        title: AI_FEEDBACK_LABEL,
        about: formatFeedbackNotice(model),
        submit: 'Send',
        fields: [
          {
            name: 'answer',
            kind: 'paragraph',
            label: 'Your answer',
            value: getFormDraft(user, getAnswerTextName(args))?.text || undefined,
            maxLength: MAX_MEMBER_TEXT_LENGTH,
            required: true,
          },
        ],
      },
  },
} satisfies Partial<ActionHandlers<typeof quizActions, PracticeServices>>;
