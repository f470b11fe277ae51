/**
 * Builds the chat blocks for a question. Buttons identify an item by session and position, so they work after a restart.
 * One message is edited in place throughout a session and must stay within every platform's size limit.
 */

import { escapeMarkdown, getElementOrThrow } from '@quorum/util';
import {
  type Button,
  buttons,
  code,
  footnote,
  heading,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import {
  getOptionKeys,
  getQuestionKindHandler,
  OPTION_LETTERS,
  type Question,
} from '../../../content/questions/index.ts';
import { type OrderingQuestionArgs, quizActions } from '../actions.ts';
import { isFlashcard, type QuizItem, toQuizItemArgs } from '../rules/sessions.ts';
import { buildOrderingQuestionBlocks, toOrderingQuestionArgs } from './ordering.ts';
import { type ReplyViewServices, renderRunUpToQuestionMoment, wouldLeaveChannel } from './run-images.ts';

/** No platform splits a message of this length, and it leaves room for footnotes. */
export const MAX_QUIZ_MESSAGE_LENGTH = 1800;
/** The prompt and the explanation are never truncated below this length. */
export const MIN_QUESTION_EXCERPT_LENGTH = 150;

export const buildReportQuestionButton = (item: QuizItem): Button => ({
  action: quizActions.report.id(toQuizItemArgs(item)),
  label: 'Report',
});

/** For an ordering question, `placed` lists the items that have been placed so far. */
export function buildQuestionBlocks(
  item: QuizItem,
  notice?: string,
  placed: readonly number[] = [],
): MessageBlock[] {
  const { question, sessionItem, displayOrder } = item;
  const kind = getQuestionKindHandler(question);
  const hint = sessionItem.hinted ? kind.getHint(question, displayOrder) : undefined;
  const { isInStory, nextButton, skipButton } = sessionItem.session.filter;
  const blocks: MessageBlock[] = [
    isInStory && question.subject ? heading(question.subject) : footnote(formatQuestionHeaderLine(item)),
    ...splitMarkdownIntoBlocks(question.prompt),
  ];
  const optionList = formatLetteredOptions(question, displayOrder);
  if (optionList !== '' && kind.selectionMode !== 'each') blocks.push(text(optionList));
  if (hint) blocks.push(text(`Hint: ${hint.text}`));
  if (notice !== undefined) blocks.push(text(`**${notice}**`));
  const args = toQuizItemArgs(item);
  const order = placed.length > 0 && toOrderingQuestionArgs(item, placed);
  const secondaryButtons: Button[] =
    isInStory && nextButton
      ? [{ action: nextButton.action, label: 'Skip' }]
      : [
          { action: quizActions.hint.id({ ...args, ...order }), label: 'Hint', disabled: sessionItem.hinted },
          isFlashcard(item)
            ? { action: quizActions.show.id(args), label: 'Show answer' }
            : (skipButton ?? { action: quizActions.skip.id(args), label: 'I don’t know' }),
          buildReportQuestionButton(item),
        ];
  if (kind.selectionMode === 'each') {
    const toActionId = (next: OrderingQuestionArgs) => quizActions.order.id({ ...args, ...next });
    return [
      ...blocks,
      ...buildOrderingQuestionBlocks(item, placed, toActionId),
      buttons(...secondaryButtons),
    ];
  }
  if (kind.selectionMode === 'one') {
    const keys = getOptionKeys(question);
    const options = displayOrder.map((optionIndex, i) => ({
      action: quizActions.answer.id({ ...args, optionKey: getElementOrThrow(keys, optionIndex) }),
      label: OPTION_LETTERS.charAt(i),
      disabled: hint?.ruledOutPartIndex === optionIndex,
    }));
    return [...blocks, buttons(...options), buttons(...secondaryButtons)];
  }
  const action = quizActions.write.id({ ...args, questionId: question.id });
  return [...blocks, buttons({ action, label: 'Answer', style: 'primary' }, ...secondaryButtons)];
}

export function formatQuestionHeaderLine({ question, sessionItem }: QuizItem): string {
  const { questions } = sessionItem.session;
  const positionText = questions.length > 1 ? ` · ${sessionItem.position + 1} of ${questions.length}` : '';
  return `${question.topic} · level ${question.level}${positionText}`;
}

/** Lists the options or items by letter. Returns an empty string for other kinds of question. */
export const formatLetteredOptions = (question: Question, displayOrder: readonly number[]): string => {
  const parts = getQuestionKindHandler(question).getParts(question);
  return displayOrder.map((optionIndex, i) => `**${OPTION_LETTERS[i]}** ${parts[optionIndex]}`).join('\n');
};

/** Joins with blank lines if there is a block quote, because only a blank line ends one. */
export const joinMarkdownLines = (...textLines: readonly string[]): string =>
  textLines.join(textLines.some((line) => line.includes('\n> ')) ? '\n\n' : '\n');

/** Converts Markdown into text blocks, with a code block for each fenced section. */
export function splitMarkdownIntoBlocks(markdown: string): MessageBlock[] {
  return markdown
    .split(/^(```[^\n]*\n[\s\S]*?\n```)\s*$/m)
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) => {
      const fence = /^```(\S*)[^\n]*\n([\s\S]*?)\n```$/.exec(part);
      return fence ? code(getElementOrThrow(fence, 2), fence[1] || undefined) : text(part);
    });
}

export const formatBlockquote = (content: string): string =>
  content
    .split('\n')
    .map((line) => `> ${line}`)
    .join('\n');

/** Shows a member's words as they typed them, set apart so that they can't pass for Quorum's. */
export const formatQuotation = (words: string): string => formatBlockquote(escapeMarkdown(words));

export async function renderQuizItem(
  item: QuizItem,
  services: ReplyViewServices,
  notice?: string,
  placed?: readonly number[],
): Promise<MessageBlock[]> {
  const { question } = item;
  return [
    ...(question.outcomes && wouldLeaveChannel(services)
      ? []
      : await renderRunUpToQuestionMoment(question, services)),
    ...buildQuestionBlocks(item, notice, placed),
  ];
}
