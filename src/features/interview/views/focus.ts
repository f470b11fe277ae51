/** Words a member's focus, and the advice that they write it from. */

import { canSender } from '../../../bot/assistant-policy.ts';
import { breakLinks } from '../../design/index.ts';
import { escapeMemberText } from '../../practice/index.ts';
import type { RoundAdvice } from '../debrief-api.ts';
import { FOCUS_RESULT_LABELS, findSharedFocus } from '../rules/focus.ts';
import type { InterviewContext } from '../services.ts';
import type { RoundPart } from '../store/rounds.ts';
import { type AdviceServices, loadConclusions, summarizeFeedback, toExcerpt } from './advice.ts';
import { quoteFeedback } from './feedback.ts';

/** Makes someone's words safe to show within a line of Markdown. */
export const escapeWords = (words: string): string => breakLinks(escapeMemberText(words));

export const formatFocus = (focus: string, label = 'Your focus'): string =>
  `**${label}:** “${escapeWords(focus)}”`;

/** Returns the line for an interviewer's guide, if the focus was shared with the requester. Their assistant isn't them. */
export function formatGuideFocus({ state }: RoundPart, context: InterviewContext): string | undefined {
  const focus = canSender('use-focus', context) ? findSharedFocus(state, context.learner.id) : undefined;
  return focus && formatFocus(focus, 'Their focus');
}

/** Returns the focus that a round was given, and below it each answer on how it went. */
export async function formatFocusResults(
  part: RoundPart,
  services: AdviceServices,
): Promise<string | undefined> {
  if (!part.state.focus) return undefined;
  const answers = (await loadConclusions(part, services)).flatMap(({ author, focusResult }) =>
    focusResult ? `- ${escapeWords(author)}: **${FOCUS_RESULT_LABELS[focusResult]}**` : [],
  );
  return [formatFocus(part.state.focus.text), ...answers].join('\n');
}

/** @param maxLength How many characters its authors share. */
export function formatAdvice({ title, advice }: RoundAdvice, maxLength: number): string {
  const quotes = advice.map(({ author, text }) =>
    quoteFeedback(`${author}: ${toExcerpt(text, Math.floor(maxLength / advice.length))}`),
  );
  return `**What to change, from ${escapeWords(title)}**\n${quotes.join('\n\n')}`;
}

/** Returns a round's row in `/mock history`, with a second line if it has feedback. */
export async function addFeedbackLine(
  row: string,
  part: RoundPart,
  services: AdviceServices,
): Promise<string> {
  const summary = await summarizeFeedback(part, services);
  return summary ? `${row}\n${escapeWords(summary)}` : row;
}
