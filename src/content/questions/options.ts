/** Helpers that single-choice and multiple-select questions share. */

import { getElementOrThrow } from '@quorum/util';
import { assertNoDuplicateListTexts, ContentFileError, type NonEmptyListItems } from '../body.ts';
import { OPTION_LETTERS, type QuestionPartFeedback } from './kind.ts';

export interface ChoiceOption {
  readonly text: string;
  readonly isCorrect: boolean;
  /** Why the option is right, or the misconception behind it. */
  readonly explanation: string;
}

export interface ChoiceOptionList {
  readonly options: readonly ChoiceOption[];
}

/** The part of a question handler that is the same for both kinds. */
export const OPTION_LIST_HANDLER = {
  linePattern: /^[-*]\s+\[([ xX])\]\s*/,
  exampleLine: '- [x] option :: explanation',
  getParts: ({ options }: ChoiceOptionList): readonly string[] => options.map((o) => o.text),
  hasLetters: true,
  formatSolution: formatRightAndWrongOptions,
  formatFlashcardBack: ({ options }: ChoiceOptionList): readonly string[] =>
    options.filter((o) => o.isCorrect).map((o) => `${o.text} (${o.explanation})`),
};

/**
 * Parses option lines. `rule` describes the required counts for the error message.
 * @throws ContentFileError if the options are invalid.
 */
export function parseChoiceOptions(
  items: NonEmptyListItems,
  file: string,
  rule: string,
  hasValidCounts: (total: number, correctCount: number) => boolean,
): ChoiceOptionList {
  const options = items.map(({ text: source, marker, lineNumber }) => {
    const separatorIndex = source.indexOf(' :: ');
    const text = (separatorIndex < 0 ? source : source.slice(0, separatorIndex)).trim();
    const explanation = separatorIndex < 0 ? '' : source.slice(separatorIndex + 4).trim();
    if (text === '' || explanation === '')
      throw new ContentFileError(
        file,
        lineNumber,
        'each option needs an explanation after ` :: ` that says why it is correct or incorrect',
      );
    return { text, isCorrect: marker === 'x', explanation };
  });
  const correctCount = options.filter((o) => o.isCorrect).length;
  if (!hasValidCounts(options.length, correctCount))
    throw new ContentFileError(
      file,
      items[0].lineNumber,
      `${rule}; found ${options.length}, with ${correctCount} marked [x]`,
    );
  assertNoDuplicateListTexts(
    options.map((o) => o.text),
    items,
    file,
  );
  return { options };
}

/** Formats an option with its letter and its explanation. */
export const formatOptionFeedback = (
  { text, isCorrect, explanation }: ChoiceOption,
  position: number,
  annotation = '',
): string =>
  `${isCorrect ? '✓' : '✗'} **${OPTION_LETTERS[position]}**${annotation} ${text}\n> ${explanation}`;

export const listOptionFeedback = (
  { options }: ChoiceOptionList,
  chosen: readonly number[],
  displayOrder: readonly number[],
): QuestionPartFeedback[] =>
  displayOrder.map((partIndex) => {
    const { isCorrect, explanation } = getElementOrThrow(options, partIndex);
    if (!chosen.includes(partIndex))
      return {
        partIndex,
        explanation,
        ...(isCorrect && {
          verdict: 'missed',
          label: chosen.length > 0 ? 'Correct answer, not selected' : 'Correct answer',
        }),
      };
    return isCorrect
      ? { partIndex, explanation, verdict: 'right', label: 'Your answer, correct' }
      : { partIndex, explanation, verdict: 'wrong', label: 'Your answer, incorrect' };
  });

function formatRightAndWrongOptions({ options }: ChoiceOptionList, displayOrder: readonly number[]) {
  const formatOptions = (isCorrect: boolean) =>
    displayOrder.flatMap((optionIndex, i) => {
      const option = getElementOrThrow(options, optionIndex);
      return option.isCorrect === isCorrect ? [formatOptionFeedback(option, i)] : [];
    });
  return { right: formatOptions(true), wrong: formatOptions(false) };
}
