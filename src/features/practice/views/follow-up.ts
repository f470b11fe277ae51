/** Has a learner answer a follow-up in their own words, and then compare that with a strong answer. Nothing grades it. */

import { escapeDisplayName } from '../../../chat/display-names.ts';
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

/** Matches where to interrupt a leading quote, heading or list marker, a mention or link in angle brackets, a URL, `@everyone` and an invitation. */
const MARKUP_BREAK_POINT =
  /^(?=[>+#-]|\d+[.)] )|(?<=<)(?=\S)|(?<=:)(?=\/\/)|(?<=@)(?=everyone|here)|(?<=discord(?:app)?)(?=\.(?:gg|com))/gi;

/**
 * Members write things like `SELECT *` or `Map<id:int>`, which must appear as typed. A zero-width space stops the markup
 * that a backslash doesn't stop on every platform.
 */
export const escapeMemberText = (typed: string): string =>
  escapeDisplayName(typed.replace(MARKUP_BREAK_POINT, '\u200b'));

/** Works like `escapeMemberText`, for a text with several lines. Markdown drops ordinary spaces at the start of one. */
export const escapeMemberLines = (typed: string): string =>
  typed.replace(
    /^( *)(.*)$/gm,
    (_, indent: string, line: string) => '\u00a0'.repeat(indent.length) + escapeMemberText(line),
  );

export const buildComparisonBlocks = (
  own: string | undefined,
  strong: string | undefined,
): MessageBlock[] => [
  ...(own ? [text(`**You:** ${escapeMemberText(own)}`)] : []),
  ...(strong ? [text(`**A strong answer:** ${strong}`)] : []),
];

export const formatFollowUp = (followUp: string): string => `An interviewer might ask next: *${followUp}*`;

/** @param fixKey The key of the right fix, if the follow-up is the fix's. */
export const offerStrongAnswer = (item: QuizItem, fixKey?: string): MessageBlock =>
  buttons({
    action: quizActions.strong.id({ ...toQuizItemArgs(item), fixKey }),
    label: 'Show a strong answer',
  });
