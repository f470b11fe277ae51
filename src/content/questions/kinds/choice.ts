/**
 * A single-choice question lists its options like this:
 *
 *     - [x] right :: why it is right
 *     - [ ] wrong :: the misconception behind it
 */

import { getElementOrThrow } from '@quorum/util';
import {
  CORRECT_SCORE,
  INCORRECT_SCORE,
  OPTION_LETTERS,
  type QuestionBase,
  type SelectableQuestionHandler,
} from '../kind.ts';
import {
  type ChoiceOptionList,
  formatOptionFeedback,
  listOptionFeedback,
  OPTION_LIST_HANDLER,
  parseChoiceOptions,
} from '../options.ts';

/** Exactly one option is correct. */
export interface SingleChoiceQuestion extends QuestionBase, ChoiceOptionList {
  readonly kind: 'choice';
}

export interface SingleChoiceAnswer {
  readonly kind: 'choice';
  readonly option: number;
}

export const singleChoiceQuestionHandler: SelectableQuestionHandler<
  SingleChoiceQuestion,
  SingleChoiceAnswer
> = {
  ...OPTION_LIST_HANDLER,
  parse: (items, file) =>
    parseChoiceOptions(
      items,
      file,
      'a choice question needs 3 to 5 options, with exactly one marked [x]',
      (total, correctCount) => correctCount === 1 && total >= 3 && total <= 5,
    ),
  thinkingSecondsPerLevel: 8,
  getHint({ options }, displayOrder) {
    const position = displayOrder.findIndex((option) => !getElementOrThrow(options, option).isCorrect);
    return {
      text: `The answer is not **${OPTION_LETTERS[position]}**.`,
      ruledOutPartIndex: getElementOrThrow(displayOrder, position),
    };
  },
  selectionMode: 'one',
  createAnswer: (parts) => ({ kind: 'choice', option: getElementOrThrow(parts, 0) }),
  score: ({ options }, { option }) => (options[option]?.isCorrect ? CORRECT_SCORE : INCORRECT_SCORE),
  remapParts(_question, answer, mapPart) {
    const option = mapPart(answer.option);
    return option === undefined ? undefined : { ...answer, option };
  },
  getFeedback: ({ options }, answer, displayOrder) =>
    displayOrder.map((optionIndex, i) => {
      const [option, isChosen] = [getElementOrThrow(options, optionIndex), answer?.option === optionIndex];
      return {
        text: formatOptionFeedback(option, i, isChosen ? ' (your answer)' : ''),
        isEssential: option.isCorrect || isChosen,
      };
    }),
  getPartFeedback: (question, answer, displayOrder) =>
    listOptionFeedback(question, answer ? [answer.option] : [], displayOrder),
};
