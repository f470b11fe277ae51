/** Saves a learner's report on a question, and their rating of a week's reviews. */

import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { recordFeedbackRating } from '../../../bot/rating.ts';
import type { Reply } from '../../../chat/index.ts';
import { toReviewCardId } from '../../../content/questions/index.ts';
import type { quizActions } from '../actions.ts';
import type { QuestionReportInput } from '../api.ts';
import { MAX_REPORT_NOTE_LENGTH, REPORT_REASONS } from '../rules/labels.ts';
import { createQuestionNotFoundError } from '../rules/sessions.ts';
import type { PracticeContext } from '../services.ts';
import { findRecentRating } from '../views/session-summary.ts';

/** @throws UserError if the question or the reason is unknown, or the note is too long. */
export async function saveQuestionReport(
  instanceId: string,
  { reason, note, isSetAside }: QuestionReportInput,
  { store, learning, learner, now }: PracticeContext,
) {
  const questionId = toReviewCardId(instanceId);
  if (learning.isRetiredQuestion(questionId))
    throw new UserError('This question has already been retired, so it won’t be asked again.');
  if (!learning.isKnownQuestion(questionId)) throw createQuestionNotFoundError();
  if (!REPORT_REASONS.some(({ value }) => value === reason))
    throw new UserError('Select a reason from the list.');
  if (note.length > MAX_REPORT_NOTE_LENGTH)
    throw new UserError(
      `A note can have up to ${MAX_REPORT_NOTE_LENGTH} characters, but yours has ${note.length}.`,
    );
  await store.questionReports.save(learner.id, {
    question: questionId,
    instanceId,
    reason,
    note,
    isSetAside,
    at: now(),
  });
  const setAsideNote =
    ' This question is now hidden from your quizzes and reviews. You can restore it in `/settings`.';
  return {
    isSetAside,
    confirmation: `Thanks! Your report goes to whoever hosts this bot, and isn’t shown in chat.${isSetAside ? setAsideNote : ''}`,
  };
}

export async function saveWeeklyRating(
  interaction: ActionInteraction<ActionArgs<typeof quizActions.rate>>,
  context: PracticeContext,
): Promise<Reply> {
  const activityId = (await findRecentRating(context))?.activityId ?? String(interaction.args.sessionId);
  return recordFeedbackRating(
    { kind: 'review', activityId, description: 'a week of spaced repetition' },
    interaction.args.stars,
    context,
  );
}
