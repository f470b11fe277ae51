/** Sets a member's focus, in a form that shows their advice above an empty field. */

import { compact } from 'es-toolkit';
import { assertSenderCan, canSender } from '../../../bot/assistant-policy.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { cacheLearnerFormText, getFormDraft } from '../../../bot/form-drafts.ts';
import type { Button, ChatEvent, ChatUser, Form } from '../../../chat/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { readMemberText } from '../../practice/index.ts';
import { type MockInterviewActionArgs, mockInterviewActions } from '../actions.ts';
import type { FocusSource } from '../debrief-api.ts';
import { FOCUS_HINT, FOCUS_LABEL, MAX_FOCUS_LENGTH } from '../rules/focus.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { type AdviceServices, loadAdvice, loadLatestAdvice } from '../views/advice.ts';
import { formatAdvice, formatFocus } from '../views/focus.ts';

interface FocusFormServices extends AdviceServices, Pick<InterviewServices, 'cluster'> {
  readonly store: AdviceServices['store'] & Pick<InterviewServices['store'], 'drafts' | 'learners'>;
}

/** The advice must leave room for the focus within what Discord shows above a form. */
const MAX_FORM_ADVICE_LENGTH = 1500;

const getFormTextName = ({ interviewId, roundId }: FocusSource) => `focus form ${interviewId} ${roundId}`;

/** A form's text is cached in two parts, because the focus can change while a debrief's button stays on the screen. */
const CURRENT_FOCUS_NAME = 'current focus';

export const describeCurrentFocus = (focus: string | undefined): string =>
  focus
    ? formatFocus(focus, 'Your focus until now')
    : 'I’ll remind you of your focus when an interview starts.';

/** Returns the advice above the form, as Markdown that may be empty. The caller checks whose debrief `source` names. */
export async function describeFormAdvice(
  { id }: Learner,
  { interviewId, roundId }: FocusSource,
  services: AdviceServices,
): Promise<string> {
  const { interviews, behavioralRounds } = services.store;
  const part = await (interviewId ? interviews.get(interviewId) : roundId && behavioralRounds.get(roundId));
  const advice = (part && (await loadAdvice(part, services))) || (await loadLatestAdvice(id, services));
  return advice ? formatAdvice(advice, MAX_FORM_ADVICE_LENGTH) : '';
}

/**
 * Returns the button that opens the focus form, for a private message to this learner. It also caches the text above the
 * form, which must open without I/O. The browser's counterpart is `web/interviews/FocusButton.tsx`.
 */
export async function prepareFocusButton(
  learner: Learner,
  services: FocusFormServices,
  source: FocusSource = {},
): Promise<Button> {
  const focus = interviewPreferences.of(learner).focus;
  const advice = await describeFormAdvice(learner, source, services);
  await cacheLearnerFormText(learner.id, getFormTextName(source), advice, services);
  await cacheLearnerFormText(learner.id, CURRENT_FOCUS_NAME, describeCurrentFocus(focus), services);
  return { action: mockInterviewActions.focus.id(source), label: focus ? 'Change my focus' : 'Set my focus' };
}

/** Returns undefined if no text was prepared lately. The field is empty, so that a focus is never a copy of private advice. */
export function buildFocusForm(
  { args }: ActionInteraction<MockInterviewActionArgs<'focus'>>,
  _services: unknown,
  user: ChatUser,
  event: ChatEvent,
): Form | undefined {
  // A form opens before its policy is checked, and an assistant is one of its member's accounts.
  if (!canSender('use-focus', event)) return undefined;
  const parts = [getFormTextName(args), CURRENT_FOCUS_NAME].map((name) => getFormDraft(user, name)?.text);
  if (parts.includes(undefined)) return undefined;
  return {
    action: mockInterviewActions['focus-saved'].id(),
    title: 'Your focus',
    about: compact(parts).join('\n\n'),
    submit: 'Save',
    fields: [
      {
        kind: 'paragraph',
        name: 'focus',
        label: FOCUS_LABEL,
        hint: `${FOCUS_HINT} Leave it empty to have no focus.`,
        required: false,
        maxLength: MAX_FOCUS_LENGTH,
      },
    ],
  };
}

/**
 * Saves the requester's focus as one line, and returns it. An empty text clears it.
 *
 * @throws UserError if it is too long, or the requester is an assistant.
 */
export async function saveFocus(words: string, context: InterviewContext): Promise<string | undefined> {
  assertSenderCan('use-focus', context);
  const focus = readMemberText(words);
  const { length } = [...focus];
  if (length > MAX_FOCUS_LENGTH)
    throw new UserError(
      `A focus can have up to ${MAX_FOCUS_LENGTH} characters, but you entered ${length}. Please shorten it.`,
    );
  await context.store.learners.updatePreferences(
    context.learner.id,
    interviewPreferences.change({ focus: focus || null }),
  );
  await cacheLearnerFormText(context.learner.id, CURRENT_FOCUS_NAME, describeCurrentFocus(focus), context);
  return focus || undefined;
}
