/** Has a learner answer a follow-up in their own words, and then compare that with a strong answer. Nothing grades it. */

import { escapeMarkdown } from '@quorum/util';
import { type Button, buttons, type Form, type MessageBlock, text } from '../../../chat/index.ts';
import { quizActions } from '../actions.ts';
import { type QuizItem, toQuizItemArgs } from '../rules/sessions.ts';

export const SAY_IT_LABEL = 'Say it in two sentences';
/** Two long sentences fit, and so do six answers in one Discord message. */
export const MAX_MEMBER_TEXT_LENGTH = 400;

/** Offers the form under a personal daily question or a story's prediction. A channel's post has a form of its own, whose answers can be shared. */
export function offerSayIt(item: QuizItem): Button | undefined {
  const { id, followUp } = item.question;
  const { post, shuffleSeed, isInStory } = item.sessionItem.session.filter;
  if (!followUp || !(post || isInStory) || shuffleSeed) return undefined;
  return {
    action: quizActions.say.id({ ...toQuizItemArgs(item), questionId: id }),
    label: SAY_IT_LABEL,
    style: 'primary',
  };
}

/** @param followUp It is absent if the question isn't in the bank. */
export const buildSayItForm = (action: string, followUp: string | undefined, value?: string): Form => ({
  action,
  title: SAY_IT_LABEL,
  about: followUp,
  fields: [
    {
      name: 'answer',
      kind: 'paragraph',
      label: 'Your answer',
      value,
      maxLength: MAX_MEMBER_TEXT_LENGTH,
      hint: followUp && 'Leave it blank to see only a strong answer.',
    },
  ],
});

/**
 * Returns a field's text as one line, so that it can't imitate someone else's answer below it, or an empty string if
 * nothing in it is visible. Lone surrogates are dropped, because a database would alter them.
 */
export function readMemberText(value: string | readonly string[] = ''): string {
  const line = String(value)
    .replace(/[\s\p{Cc}\p{Cs}\p{Bidi_Control}\u200b]+/gu, ' ')
    .trim();
  return /[^ \p{Default_Ignorable_Code_Point}\u2800]/u.test(line) ? line : '';
}

export const buildComparisonBlocks = (
  own: string | undefined,
  strong: string | undefined,
): MessageBlock[] => [
  ...(own ? [text(`**You:** ${escapeMarkdown(own)}`)] : []),
  ...(strong ? [text(`**A strong answer:** ${strong}`)] : []),
];

export const formatFollowUp = (followUp: string): string => `An interviewer might ask next: *${followUp}*`;

/** @param fixKey The key of the right fix, if the follow-up is the fix's. */
export const offerStrongAnswer = (item: QuizItem, fixKey?: string): MessageBlock =>
  buttons({
    action: quizActions.strong.id({ ...toQuizItemArgs(item), fixKey }),
    label: 'Show a strong answer',
  });
