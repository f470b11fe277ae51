/** Asks the language model for its opinion of a learner's two sentences. Nothing is stored or graded. */

import { type RequestContext, UserError } from '../../../bot/command.ts';
import { type Button, buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { Question } from '../../../content/questions/index.ts';
import { requestLlmFeedback } from '../../../infra/llm/opinion.ts';
import type { PracticeServices } from '../services.ts';
import { buildOpinionBlock, findFeedbackModel } from '../views/ai-feedback.ts';
import { buildComparisonBlocks } from '../views/follow-up.ts';

type FeedbackContext = RequestContext &
  Pick<PracticeServices, 'model' | 'now'> & { readonly store: Pick<PracticeServices['store'], 'exams'> };

/** The task is all content. The learner's words reach the model separately, as data. */
const describeTask = ({ prompt, followUp, strongAnswer }: Question): string =>
  [
    `Answer this follow-up in two sentences: ${followUp}`,
    `It follows this question: ${prompt}`,
    ...(strongAnswer
      ? [`One strong answer to the follow-up, though another may be as good: ${strongAnswer}`]
      : []),
  ].join('\n');

/**
 * Returns the answer with the model's opinion, or with the reason why there is none.
 *
 * @param controls `retryAction` repeats the request if the model didn't respond, and `next` leads on.
 * @throws UserError if there is no model to ask, or an exam is under way.
 */
export async function requestFollowUpFeedback(
  question: Question,
  answer: string,
  controls: { readonly retryAction: string; readonly next: Button },
  context: FeedbackContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  const model = findFeedbackModel(context);
  if (!model) throw new UserError('No language model is available to give feedback.');
  // The exam draws on the same questions, and the feedback would give away the strong answer that it withholds.
  if (await store.exams.isTakingExam(learner.id, now()))
    throw new UserError('AI feedback on a follow-up is unavailable during an exam.');
  const opinion = await requestLlmFeedback(model, describeTask(question), [answer], learner.id);
  const retry =
    opinion.failure === 'unavailable' ? [{ action: controls.retryAction, label: 'Try again' }] : [];
  return privateReply(
    text(`*${question.followUp}*`),
    ...buildComparisonBlocks(answer, undefined),
    buildOpinionBlock(model, opinion),
    buttons(...retry, controls.next),
  );
}
