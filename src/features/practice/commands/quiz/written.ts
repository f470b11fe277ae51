/** Handles answers that are typed into a form. Free text remains a draft until it is marked. */

import type { ActionHandlers } from '../../../../bot/action-handlers.ts';
import {
  type ActionHandler,
  type ActionInteraction,
  getFormFieldValue,
  UserError,
} from '../../../../bot/command.ts';
import { type Form, footnote, type Reply, reply } from '../../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  getQuestionKindHandler,
  type QuestionBank,
} from '../../../../content/questions/index.ts';
import { requestLlmFeedback } from '../../../../infra/llm/opinion.ts';
import type { QuizFormArgs, quizActions } from '../../actions.ts';
import { finishQuestion, resumeQuestion, submitAnswerAndShowResult } from '../../flows/quiz.ts';
import { parseAnswerForm, parseAnswerGradingForm } from '../../rules/responses.ts';
import { ALREADY_ANSWERED_MESSAGE, assertDraftIsEditable, type QuizItem } from '../../rules/sessions.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import { findFeedbackModel } from '../../views/ai-feedback.ts';
import { buildDraftAnswerBlocks } from '../../views/draft.ts';
import { buildAnswerForm, buildAnswerGradingForm, buildFollowUpAnswerForm } from '../../views/forms.ts';
import { createQuizItemHandler } from './handlers.ts';

const createFormOpener = <Args extends QuizFormArgs>(
  buildForm: (args: Args, bank: QuestionBank) => Form | undefined,
): ActionHandler<PracticeServices, Args> => ({
  ...createQuizItemHandler((item, context) => resumeQuestion(item, context), 'form'),
  form: ({ args }, { learning }) => buildForm(args, learning.bank),
});

export const writtenAnswerHandlers = {
  write: createFormOpener(buildAnswerForm),
  written: createQuizItemHandler(saveWrittenAnswer),
  add: createFormOpener(buildFollowUpAnswerForm),
  added: createQuizItemHandler((item, context, interaction) => {
    const { draft = '' } = item.sessionItem;
    const addition = getFormFieldValue(interaction, 'words').trim();
    if (addition === '')
      throw new UserError('Enter your answer to the follow-up question. Your original answer is saved.');
    // An interrupted event is handled again, so do not append the same text twice.
    const combinedText = draft.endsWith(`\n\n${addition}`) ? draft : `${draft}\n\n${addition}`;
    return saveWrittenAnswer(item, context, { fields: { words: combinedText } });
  }),
  /** Shows a language model's opinion of the draft, on request. */
  think: createQuizItemHandler(async (item, context) => {
    const model = findFeedbackModel(context);
    const { draft } = item.sessionItem;
    if (item.review || !model || draft === undefined) return resumeQuestion(item, context);
    const opinion = await requestLlmFeedback(model, item.question.prompt, [draft], context.learner.id);
    return reply(...buildDraftAnswerBlocks(item, model, opinion));
  }),
  mark: createFormOpener(buildAnswerGradingForm),
  marked: createQuizItemHandler((item, context, { fields, selectedValues }) => {
    const response = parseAnswerGradingForm(item, { covered: selectedValues, ...fields });
    return response
      ? submitAnswerAndShowResult(item, response, context)
      : reply(
          footnote(ANSWER_OPTIONS_CHANGED_MESSAGE),
          ...buildDraftAnswerBlocks(item, findFeedbackModel(context)),
        );
  }),
} satisfies Partial<ActionHandlers<typeof quizActions, PracticeServices>>;

/**
 * Rejected free text throws an error, so that the user gets their text back with a button to reopen the form.
 */
async function saveWrittenAnswer(
  item: QuizItem,
  context: PracticeContext,
  { fields }: Pick<ActionInteraction, 'fields'>,
): Promise<Reply> {
  const { manualGrading } = getQuestionKindHandler(item.question);
  const response = parseAnswerForm(item.question, fields);
  if (!manualGrading) {
    if (typeof response === 'object') return submitAnswerAndShowResult(item, response, context);
    return item.review
      ? finishQuestion(item, context, { notice: ALREADY_ANSWERED_MESSAGE })
      : resumeQuestion(item, context, response ?? ANSWER_OPTIONS_CHANGED_MESSAGE);
  }
  if (item.review) throw new UserError(ALREADY_ANSWERED_MESSAGE);
  assertDraftIsEditable(item);
  if (typeof response !== 'object') throw new UserError(response ?? ANSWER_OPTIONS_CHANGED_MESSAGE);
  return resumeQuestion(await context.learning.saveDraft(item, manualGrading.getText(response)), context);
}
