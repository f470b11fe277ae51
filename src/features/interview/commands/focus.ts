/** Handles the buttons and the form of a member's focus. */

import { type ActionInteraction, getFormFieldValue } from '../../../bot/command.ts';
import { buttons, footnote, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { FocusSource } from '../api.ts';
import { cacheFocusForm, saveFocus } from '../flows/focus.ts';
import { findOwnRunningPart, offerFocusReminder, shareFocus } from '../flows/focus-sharing.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext } from '../services.ts';
import { loadLatestPart } from '../store/rounds.ts';
import { createFocusButton, formatFocus } from '../views/focus.ts';

/** Answers a press whose form's text is no longer in memory. */
export async function offerFocusForm(
  { args }: ActionInteraction<FocusSource>,
  context: InterviewContext,
): Promise<Reply> {
  await cacheFocusForm(context.learner, context, args);
  return privateReply(
    text('One more step:'),
    buttons({ ...createFocusButton(context.learner, args), style: 'primary' }),
  );
}

export async function handleFocusForm(
  interaction: ActionInteraction,
  context: InterviewContext,
): Promise<Reply> {
  const previous = interviewPreferences.of(context.learner).focus;
  const focus = await saveFocus(getFormFieldValue(interaction, 'focus'), context);
  // An empty form may be a slip, so the reply has the words that it cleared.
  if (!focus)
    return privateReply(
      text(previous ? formatFocus(previous, 'Your focus is cleared. It was') : 'You have no focus.'),
    );
  const learner = interviewPreferences.apply(context.learner, { focus });
  const part = await findOwnRunningPart(context);
  const reminder = part && !part.state.focus ? await offerFocusReminder(part, { ...context, learner }) : [];
  return reminder.length > 0
    ? privateReply(...reminder)
    : privateReply(
        text(formatFocus(focus)),
        footnote('I’ll remind you of it when your next interview starts.'),
      );
}

export async function handleShareFocus(
  { args }: ActionInteraction<FocusSource>,
  context: InterviewContext,
): Promise<Reply> {
  const part = await shareFocus(await loadLatestPart(args, context), context);
  return privateReply(...(await offerFocusReminder(part, context)));
}
