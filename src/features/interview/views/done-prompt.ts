/** Keeps Done within reach while an answer continues, without a post for every message. */

import { takeRightWhile } from 'es-toolkit';
import { footnote, type MessageBlock, markChatOnly, text } from '../../../chat/index.ts';
import { getPosition } from '../rules/design.ts';
import { formatPrompt, isBriefRevealed } from '../rules/design-transitions.ts';
import type { InterviewRecord, TranscriptLine } from '../store/interviews.ts';
import { requireInterviewProblem } from '../store/rounds.ts';
import { buildInterviewStatusBlocks } from './design.ts';

/** About this many messages push the buttons off a phone's screen. */
const MESSAGES_PER_REMINDER = 6;

/** The first message since Quorum last spoke gets a reminder, and so does every sixth one after it. */
export const isReminderDue = (transcript: readonly TranscriptLine[]): boolean =>
  takeRightWhile(transcript, ({ speaker }) => speaker === 'candidate').length % MESSAGES_PER_REMINDER === 1;

/** Acknowledges a message and repeats the controls. This is no part of the transcript. */
export function buildReminder(record: InterviewRecord, now: number): MessageBlock[] {
  const { state } = record;
  const problem = requireInterviewProblem(record);
  const controls = buildInterviewStatusBlocks(record, problem, now);
  if (getPosition(state).endsWith('.topic-choice')) return [text(formatPrompt(state, problem)), ...controls];
  if (!getPosition(state).endsWith('.self-assessment'))
    return [
      markChatOnly(footnote('I’m listening. Press Done when you’ve finished.')),
      markChatOnly(footnote('For a hint, a fact or another topic, press More.')),
      ...controls,
    ];
  const sentences = [
    'I kept that with your answer. I can’t judge prose, but any approach that achieves a point counts.',
    isBriefRevealed(state, problem) && 'To find out whether your design works, write it down for the judge.',
    formatPrompt(state, problem),
  ];
  return [text(sentences.filter(Boolean).join(' ')), ...controls];
}
