/** Collects the candidate's rating of the interview and their self-assessment. Neither affects any score. */

import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { recordFeedbackRating } from '../../../bot/rating.ts';
import { buttons, type Form, privateReply, type Reply, text } from '../../../chat/index.ts';
import { loadInterview } from '../access.ts';
import type { InterviewIdArgs, MockInterviewActionArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import { isInterviewOver } from '../interview.ts';
import { RUBRIC_DIMENSIONS } from '../rubric.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { buildRubricRatingFormFields, parseRubricLevels } from '../views/levels.ts';

export async function saveInterviewStarRating(
  interaction: ActionInteraction<MockInterviewActionArgs<'rate'>>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(interaction, context);
  return recordFeedbackRating(
    { kind: 'interview', activityId: String(record.id), description: record.state.problem },
    interaction.args.stars,
    context,
  );
}

export const buildSelfAssessmentForm = ({ args }: ActionInteraction<InterviewIdArgs>): Form => ({
  action: mockInterviewActions.selfed.id(args),
  title: 'Self-assessment',
  submit: 'Save',
  fields: buildRubricRatingFormFields(RUBRIC_DIMENSIONS.map((_, i) => i)),
});

export async function saveInterviewSelfAssessment(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(interaction, context);
  await context.store.interviews.saveSelfAssessment(record.id, parseRubricLevels(interaction));
  return privateReply(
    text(
      'Your self-assessment is saved. It appears on your scorecard, is visible only to you and doesn’t affect your score.',
    ),
    buttons({
      action: mockInterviewActions.card.id({ interviewId: record.id }),
      label: 'My scorecard',
      style: 'primary',
    }),
  );
}

async function loadFinishedInterview(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<InterviewRecord> {
  const record = await loadInterview(interaction.args.interviewId, context);
  if (!isInterviewOver(record.state)) throw new UserError('This is available after the interview ends.');
  return record;
}
