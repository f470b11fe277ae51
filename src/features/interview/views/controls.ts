/** The controls and instructions that every kind of round shares. */

import { compact } from 'es-toolkit';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import { type Button, buttons, type FormField, type MessageBlock, text } from '../../../chat/index.ts';

/** Lists the buttons that apply, with the first as the primary one. */
export const highlightFirst = (...list: readonly (Button | false | undefined)[]): Button[] =>
  compact(list).map((button, i) => (i === 0 ? { ...button, style: 'primary' } : button));

/** Asks before ending an interview or a round. `action` ends it, after a candidate's last answer is sent. */
export function buildEndQuestion(question: string, action: string, isCandidate: boolean): MessageBlock[] {
  const consequence = 'It can’t be resumed.';
  return [
    text(`${question} ${consequence} To keep going, ignore this message.`),
    buttons({
      action,
      label: 'End now',
      style: 'danger',
      role: isCandidate ? 'done' : undefined,
      confirmation: { question, consequence },
    }),
  ];
}

export const UNKNOWN_LIMIT: ListeningLimit = {
  reason: 'I couldn’t check whether your messages will reach me.',
};

/** Tells the candidate how to answer, and promises only what will work. */
export function formatHowToAnswer(limit: ListeningLimit | undefined): string {
  if (!limit) return 'Reply here or press *Answer*.';
  if (limit === UNKNOWN_LIMIT) return `Press *Answer* to reply. ${limit.reason}`;
  return limit.receivesMentions
    ? `**Mention me in each message**, or press *Answer*. ${limit.reason}`
    : `**Only the Answer button works here**, because I can’t read your messages. ${limit.reason}`;
}

export const createQuestionField = (maxLength: number, hint?: string): FormField => ({
  kind: 'paragraph',
  name: 'question',
  label: 'Your question',
  ...(hint && { hint }),
  required: true,
  maxLength,
});
