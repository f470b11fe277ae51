/**
 * Debounces a language model's replies. People often write several short messages in a row, so each is saved
 * immediately and all are answered together after a pause.
 */

import type { InterviewState } from '../rules/design.ts';

/**
 * The interviewer waits longer after a message that looks unfinished, because the next line takes a few
 * seconds to type.
 */
const COMPLETE_MESSAGE_DELAY_MS = 4000;
const PARTIAL_MESSAGE_DELAY_MS = 10_000;
/** A message with this many words is treated as complete, even without final punctuation. */
const COMPLETE_MESSAGE_WORDS = 25;

/**
 * Returns how long to wait before replying to a message. Returns undefined if a newer message has arrived or
 * the reply was already sent.
 */
export function getRemainingReplyDelayMs(
  { pending }: InterviewState,
  messageKey: string,
  now: number,
): number | undefined {
  if (pending?.lastEventKey !== messageKey) return undefined;
  const lastLine = pending.text.slice(pending.text.lastIndexOf('\n') + 1);
  const looksComplete =
    /[.!?…)]["”*_]*$/.test(lastLine) || lastLine.split(/\s+/).length >= COMPLETE_MESSAGE_WORDS;
  return Math.max(
    0,
    pending.at + (looksComplete ? COMPLETE_MESSAGE_DELAY_MS : PARTIAL_MESSAGE_DELAY_MS) - now,
  );
}
