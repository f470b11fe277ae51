/**
 * A numeric question has a line such as `answer: 287 ms ± 10%`. The tolerance is a percentage or an amount
 * in the same unit.
 */

import { escapeMarkdown } from '@quorum/util';
import { ContentFileError } from '../../body.ts';
import { CORRECT_SCORE, INCORRECT_SCORE, type QuestionBase, type WrittenQuestionHandler } from '../kind.ts';
import { formatAsUnderstood, readNumericAnswer } from '../numeric-answer.ts';
import { type ExpectedNumericAnswer, parseExpectedNumericAnswer } from '../numeric-key.ts';

const MAX_ANSWER_LENGTH = 60;

export interface NumericQuestion extends QuestionBase {
  readonly kind: 'number';
  readonly answer: ExpectedNumericAnswer;
}

export interface NumericResponse {
  readonly kind: 'number';
  /** The value, converted to the unit of the expected answer. */
  readonly value: number;
  readonly rawText: string;
}

export const PLAIN_NUMBER_FIELD = {
  kind: 'line',
  name: 'number',
  label: 'Your answer',
  hint: 'Enter a number, such as 12 or 0.5',
  required: true,
  maxLength: MAX_ANSWER_LENGTH,
} as const;

export const numericQuestionHandler: WrittenQuestionHandler<NumericQuestion, NumericResponse> = {
  linePattern: /^answer:\s*/i,
  exampleLine: 'answer: 287 ms ± 10%',
  parse([first, second], file) {
    if (second !== undefined)
      throw new ContentFileError(
        file,
        second.lineNumber,
        'a number question needs exactly one answer line, such as `answer: 287 ms ± 10%`',
      );
    try {
      return { answer: parseExpectedNumericAnswer(first.text) };
    } catch (error) {
      throw new ContentFileError(file, first.lineNumber, (error as Error).message);
    }
  },
  getParts: () => [],
  hasLetters: false,
  thinkingSecondsPerLevel: 15,
  getHint({ answer: { value, unit } }) {
    const magnitude = Math.abs(value);
    if (magnitude === 0) return { text: 'The answer is less than 1.' };
    const low = 10 ** Math.floor(Math.log10(magnitude));
    const sign = value < 0 ? '−' : '';
    return { text: `The answer is between ${sign}${low} and ${sign}${low * 10}${unit ? ` ${unit}` : ''}.` };
  },
  getFormField: ({ answer }) =>
    answer.unit
      ? {
          ...PLAIN_NUMBER_FIELD,
          label: `Your answer (${answer.unit})`.slice(0, 45),
          hint: `Enter a number, such as ${formatNumericInputExample(answer)}. The unit is optional.`,
        }
      : PLAIN_NUMBER_FIELD,
  /** A number without a unit uses the expected unit. */
  parseInput({ answer, prompt }, input) {
    if (input.trim().length > MAX_ANSWER_LENGTH)
      return `An answer can have up to ${MAX_ANSWER_LENGTH} characters. Enter a single number, such as ${formatNumericInputExample(answer)}.`;
    const options = { unit: answer.unit, question: prompt, totalOver: findAskedPeriod(prompt) };
    const reading = readNumericAnswer(input, options, (value) => isWithinTolerance(answer, value));
    if ('value' in reading) return { kind: 'number', value: reading.value, rawText: input.trim() };
    const advice = {
      text: `Enter a single number, such as ${formatNumericInputExample(answer)}.`,
      unit: `Enter your answer ${answer.unit ? `in ${answer.unit}` : 'as a plain number'}.`,
      readings: 'Answer again with one of these.',
    };
    return `${reading.problem} ${advice[reading.cause]}`;
  },
  score: ({ answer }, { value }) => (isWithinTolerance(answer, value) ? CORRECT_SCORE : INCORRECT_SCORE),
  remapParts: (_question, response) => response,
  formatSolution: ({ answer }) => ({ right: [`The answer is ${formatExpectedAnswer(answer)}.`], wrong: [] }),
  getFeedback({ answer }, response) {
    const given = response ? formatAsUnderstood(response.rawText, response.value, answer.unit) : '';
    const isWorthShowing =
      response && (given !== response.rawText || !isWithinTolerance(answer, response.value));
    return [
      ...(isWorthShowing ? [`You answered ${escapeMarkdown(given)}.`] : []),
      `The answer is ${formatExpectedAnswer(answer)}.`,
    ].map((text) => ({ text, isEssential: true }));
  },
  formatFlashcardBack: ({ answer }) => [formatExpectedAnswer(answer)],
};

/** Returns an example in the expected unit that does not give away the answer. */
const formatNumericInputExample = ({ value, unit }: ExpectedNumericAnswer): string =>
  `${value === 12 ? 40 : 12} ${unit}`.trim();

/** `PB/year` means `PB` if the prompt's last sentence asks for the total of one year. */
const findAskedPeriod = (prompt: string): string | undefined =>
  /\b(?:a|one|each|per) (second|minute|hour|day|week|month|year)\b[^.]*$/.exec(prompt)?.[1];

function isWithinTolerance({ value, tolerance }: ExpectedNumericAnswer, actual: number): boolean {
  // Floating-point rounding must not reject an answer that is exactly on the boundary.
  const epsilon = 1e-9 * Math.max(1, Math.abs(value));
  return Math.abs(actual - value) <= tolerance + epsilon;
}

/** Returns text such as `**270 s**` or `**287 ms** (± 10% accepted)`. */
function formatExpectedAnswer({ written, tolerance }: ExpectedNumericAnswer): string {
  const [value = '', margin = ''] = written.split(/\s*(?:±|\+\/?-)\s*/);
  return tolerance === 0 ? `**${value}**` : `**${value}** (± ${margin.replace(' %', '%')} accepted)`;
}
