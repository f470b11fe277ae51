/**
 * Ordering questions are answered with one tap per item. The buttons carry the order so far as
 * `<list>:<letters>`, so nothing is stored until it is complete and a double click cannot place an item
 * twice.
 */

import { getElementOrThrow, stripMarkdown, truncateAtWord } from '@quorum/util';
import { type Button, buttons, type MessageBlock, text } from '../../../chat/index.ts';
import {
  computeOptionListHash,
  getQuestionKindHandler,
  OPTION_LETTERS,
  type QuestionAnswer,
} from '../../../content/questions/index.ts';
import type { OrderingQuestionArgs } from '../actions.ts';
import type { PresentedQuestion } from '../rules/sessions.ts';

type ShuffledQuestion = Pick<PresentedQuestion, 'question' | 'displayOrder'>;

const MAX_BUTTON_TEXT_LENGTH = 30;

/** Encodes the items placed so far as action arguments, which `parseOrderingProgress` decodes. */
export const toOrderingQuestionArgs = (
  { question, displayOrder }: ShuffledQuestion,
  placed: readonly number[],
): OrderingQuestionArgs => ({
  listKey: computeOptionListHash(question),
  letters: placed.map((index) => OPTION_LETTERS[displayOrder.indexOf(index)]).join(''),
});

/**
 * Returns the items placed so far, plus the answer once all are placed. Returns `undefined` if the question's
 * items have changed.
 */
export function parseOrderingProgress(
  { question, displayOrder }: ShuffledQuestion,
  { listKey, letters = '' }: OrderingQuestionArgs,
): { readonly placed: readonly number[]; readonly answer?: QuestionAnswer } | undefined {
  const kind = getQuestionKindHandler(question);
  const placed = [...new Set(letters)].flatMap(
    (letter) => displayOrder[OPTION_LETTERS.indexOf(letter)] ?? [],
  );
  if (
    kind.selectionMode !== 'each' ||
    listKey !== computeOptionListHash(question) ||
    placed.length !== letters.length
  )
    return undefined;
  return placed.length === displayOrder.length ? { placed, answer: kind.createAnswer(placed) } : { placed };
}

export function buildOrderingQuestionBlocks(
  item: ShuffledQuestion,
  placed: readonly number[],
  toActionId: (order: OrderingQuestionArgs) => string,
): MessageBlock[] {
  const parts = getQuestionKindHandler(item.question).getParts(item.question);
  const getLetter = (index: number) => OPTION_LETTERS[item.displayOrder.indexOf(index)];
  const formatItem = (index: number) => `**${getLetter(index)}** ${parts[index]}`;
  const createButton = (order: readonly number[], label: string): Button => ({
    action: toActionId(toOrderingQuestionArgs(item, order)),
    label,
  });
  const remaining = item.displayOrder.filter((index) => !placed.includes(index));
  const hasStarted = placed.length > 0;
  const instruction =
    remaining.length === 1
      ? 'Select the last item to submit your answer:'
      : `Select what comes ${hasStarted ? 'next' : 'first'}:`;
  return [
    ...(hasStarted ? [text(placed.map((index, i) => `${i + 1}. ${formatItem(index)}`).join('\n'))] : []),
    text([instruction, ...remaining.map(formatItem)].join('\n')),
    buttons(
      ...remaining.map((index) =>
        createButton(
          [...placed, index],
          `${getLetter(index)} · ${truncateAtWord(stripMarkdown(getElementOrThrow(parts, index)), MAX_BUTTON_TEXT_LENGTH)}`,
        ),
      ),
      ...(hasStarted ? [createButton(placed.slice(0, -1), 'Undo last step')] : []),
    ),
  ];
}
