/** Handles the buttons and the form of a member's focus. */

import { type ActionInteraction, getFormFieldValue } from '../../../bot/command.ts';
import { buttons, footnote, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { MockInterviewActionArgs } from '../actions.ts';
import { prepareFocusButton, saveFocus } from '../flows/focus.ts';
import type { InterviewContext } from '../services.ts';
import { formatFocus } from '../views/focus.ts';

/** Answers a press whose form's text is no longer in memory. */
export const offerFocusForm = async (
  { args }: ActionInteraction<MockInterviewActionArgs<'focus'>>,
  context: InterviewContext,
): Promise<Reply> =>
  privateReply(
    text('One more step:'),
    buttons({ ...(await prepareFocusButton(context.learner, context, args)), style: 'primary' }),
  );

export async function handleFocusForm(
  interaction: ActionInteraction,
  context: InterviewContext,
): Promise<Reply> {
  const previous = context.learner.preferences?.focus;
  const focus = await saveFocus(getFormFieldValue(interaction, 'focus'), context);
  if (focus)
    return privateReply(
      text(formatFocus(focus)),
      footnote('I’ll remind you of it when your next interview starts.'),
    );
  return privateReply(
    text(previous ? formatFocus(previous, 'Your focus is cleared. It was:') : 'You have no focus.'),
  );
}
