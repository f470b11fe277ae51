/** Words a member's focus, the advice that they write it from, and the form that shows that advice above an empty field. */

import { escapeMarkdown } from '@quorum/util';
import { compact } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { getFormDraft } from '../../../bot/form-drafts.ts';
import type { Button, ChatEvent, ChatUser, Form } from '../../../chat/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { formatQuotation } from '../../practice/index.ts';
import { type MockPress, mockInterviewActions } from '../actions.ts';
import type { FocusSource, RoundAdvice } from '../api.ts';
import {
  FOCUS_HINT,
  FOCUS_LABEL,
  FOCUS_RESULT_LABELS,
  findSharedFocus,
  MAX_FOCUS_LENGTH,
} from '../rules/focus.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewViewContext } from '../services.ts';
import type { RoundPart } from '../store/rounds.ts';
import {
  type AdviceViewServices,
  loadAdvice,
  loadConclusions,
  loadLatestAdvice,
  summarizeFeedback,
  toExcerpt,
} from './advice.ts';

export const formatFocus = (focus: string, label = 'Your focus'): string =>
  `**${label}:** “${escapeMarkdown(focus)}”`;

/** Returns the line for an interviewer's guide, if the focus was shared with the requester. Their assistant isn't them. */
export function formatGuideFocus({ state }: RoundPart, context: InterviewViewContext): string | undefined {
  const focus = canSender('use-focus', context) ? findSharedFocus(state, context.learner.id) : undefined;
  return focus && formatFocus(focus, 'Their focus');
}

/** Returns the focus that a round was given, and below it each answer on how it went. */
export async function formatFocusResults(
  part: RoundPart,
  services: AdviceViewServices,
): Promise<string | undefined> {
  if (!part.state.focus) return undefined;
  const answers = (await loadConclusions(part, services)).flatMap(({ author, focusResult }) =>
    focusResult ? `- ${escapeMarkdown(author)}: **${FOCUS_RESULT_LABELS[focusResult]}**` : [],
  );
  return [formatFocus(part.state.focus.text), ...answers].join('\n');
}

/** @param maxLength How many characters its authors share. */
export function formatAdvice({ title, advice }: RoundAdvice, maxLength: number): string {
  const quotes = advice.map(({ author, text }) =>
    formatQuotation(`${author}: ${toExcerpt(text, Math.floor(maxLength / advice.length))}`),
  );
  return `**What to change, from ${escapeMarkdown(title)}**\n${quotes.join('\n\n')}`;
}

/** Returns a round's row in `/mock history`, with a second line if it has feedback. */
export async function addFeedbackLine(
  row: string,
  part: RoundPart,
  services: AdviceViewServices,
): Promise<string> {
  const summary = await summarizeFeedback(part, services);
  return summary ? `${row}\n${escapeMarkdown(summary)}` : row;
}

/** The advice must leave room for the focus within what Discord shows above a form. */
const MAX_FORM_ADVICE_LENGTH = 1500;

export const getFormTextName = ({ interviewId, roundId }: FocusSource) =>
  `focus form ${interviewId} ${roundId}`;

/** A form's text is cached in two parts, because the focus can change while a debrief's button stays on the screen. */
export const CURRENT_FOCUS_NAME = 'current focus';

export const describeCurrentFocus = (focus: string | undefined): string =>
  focus
    ? formatFocus(focus, 'Your focus until now')
    : 'I’ll remind you of your focus when an interview starts.';

/** Returns the advice above the form, as Markdown that may be empty. The caller checks whose debrief `source` names. */
export async function describeFormAdvice(
  { id }: Learner,
  { interviewId, roundId }: FocusSource,
  services: AdviceViewServices,
): Promise<string> {
  const { interviews, behavioralRounds } = services.store;
  const part = await (interviewId ? interviews.get(interviewId) : roundId && behavioralRounds.get(roundId));
  const advice = (part && (await loadAdvice(part, services))) || (await loadLatestAdvice(id, services));
  return advice ? formatAdvice(advice, MAX_FORM_ADVICE_LENGTH) : '';
}

/**
 * Returns the button that opens the focus form, for a private message to this learner. Unless `cacheFocusForm` was called,
 * the form takes a second press. The browser's counterpart is `web/interviews/FocusButton.tsx`.
 */
export const createFocusButton = (learner: Learner, source: FocusSource = {}): Button => ({
  action: mockInterviewActions.focus.id(source),
  label: interviewPreferences.of(learner).focus ? 'Change my focus' : 'Set my focus',
});

/** Returns undefined if no text was cached lately. The field is empty, so that a focus is never a copy of private advice. */
export function buildFocusForm(
  { args }: MockPress<'focus'>,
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
