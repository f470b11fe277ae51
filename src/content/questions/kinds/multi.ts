/**
 * A multiple-select question is written like a single-choice question, but it may mark several options with
 * `[x]`.
 */

import { getElementOrThrow } from '@quorum/util';
import {
  CORRECT_SCORE,
  INCORRECT_SCORE,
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

/** At least one option is correct, but not all of them. */
export interface MultiSelectQuestion extends QuestionBase, ChoiceOptionList {
  readonly kind: 'multi';
}

export interface MultiSelectAnswer {
  readonly kind: 'multi';
  readonly options: readonly number[];
}

export const multiSelectQuestionHandler: SelectableQuestionHandler<MultiSelectQuestion, MultiSelectAnswer> = {
  ...OPTION_LIST_HANDLER,
  parse: (items, file) =>
    parseChoiceOptions(
      items,
      file,
      'a multi question needs 3 to 8 options, with some but not all marked [x]',
      (total, correctCount) => correctCount >= 1 && correctCount < total && total >= 3 && total <= 8,
    ),
  thinkingSecondsPerLevel: 10,
  getHint({ options }) {
    const correctCount = options.filter((o) => o.isCorrect).length;
    return {
      text: correctCount === 1 ? 'Only one option is correct.' : `**${correctCount}** options are correct.`,
    };
  },
  selectionMode: 'several',
  createAnswer: (options) => ({ kind: 'multi', options }),
  score: ({ options }, answer) =>
    options.every((option, i) => option.isCorrect === answer.options.includes(i))
      ? CORRECT_SCORE
      : INCORRECT_SCORE,
  remapParts(_question, answer, mapPart) {
    const options = answer.options.map(mapPart).filter((part) => part !== undefined);
    // Sorting makes the stored set independent of the order in the file.
    return options.length < answer.options.length ? undefined : { ...answer, options: options.sort() };
  },
  getFeedback: ({ options }, answer, displayOrder) =>
    displayOrder.map((optionIndex, i) => {
      const option = getElementOrThrow(options, optionIndex);
      const isChosen = answer?.options.includes(optionIndex) ?? false;
      const annotation = isChosen ? ' (your answer)' : option.isCorrect && answer ? ' (missed)' : '';
      // Every option that was wrongly chosen or wrongly skipped is essential feedback.
      return {
        text: formatOptionFeedback(option, i, annotation),
        isEssential: option.isCorrect !== isChosen,
      };
    }),
  getPartFeedback: (question, answer, displayOrder) =>
    listOptionFeedback(question, answer?.options ?? [], displayOrder),
};
