/** Builds and parses the form fields for rubric levels and their supporting quotes. */

import { getElementOrThrow, splitIntoLowercaseWords, truncateAtWord } from '@quorum/util';
import type { FormField } from '../../../chat/index.ts';
import type { InterviewerBallot } from '../participants.ts';
import { RUBRIC_DIMENSIONS, RUBRIC_LEVEL_NAMES } from '../rubric.ts';

/** Builds one choice field for each of the given rubric dimensions. */
export const buildRubricRatingFormFields = (dimensionIndexes: readonly number[]): FormField[] =>
  dimensionIndexes.flatMap((i) => {
    const dimension = RUBRIC_DIMENSIONS[i];
    if (!dimension) return [];
    const options = dimension.anchors.map((anchor, level) => ({
      value: String(level + 1),
      label: `${level + 1} ${RUBRIC_LEVEL_NAMES[level + 1]}`,
      description: truncateAtWord(anchor, 75),
    }));
    return [{ kind: 'one' as const, name: String(i), label: dimension.name, required: true, options }];
  });

/** Returns one labeled line per dimension, for the rater to fill in with quotes. */
export const buildBallotQuoteTemplate = (dimensionIndexes: readonly number[]): string =>
  dimensionIndexes.map((i) => `${getElementOrThrow(RUBRIC_DIMENSIONS, i).name}: `).join('\n');

/**
 * Parses the quote after each dimension's label. `evidence` joins all of the text, and is empty if nothing was
 * entered.
 */
export function parseBallotQuotes(input: string): Pick<InterviewerBallot, 'evidence' | 'quotes'> {
  const quotes: Record<number, string> = {};
  const allQuotes: string[] = [];
  let currentDimension = -1;
  for (const line of input.split('\n')) {
    const labeledDimension = RUBRIC_DIMENSIONS.findIndex(({ name }) =>
      line.toLowerCase().startsWith(`${name.toLowerCase()}:`),
    );
    if (labeledDimension >= 0) currentDimension = labeledDimension;
    const text = (
      labeledDimension < 0
        ? line
        : line.slice(getElementOrThrow(RUBRIC_DIMENSIONS, labeledDimension).name.length + 1)
    ).trim();
    if (text === '') continue;
    allQuotes.push(text);
    const unquoted = text.replace(/^["“„]+|["”“]+$/g, '');
    if (currentDimension >= 0)
      quotes[currentDimension] = `${quotes[currentDimension] ?? ''} ${unquoted}`.trim();
  }
  return { evidence: allQuotes.join(' · '), ...(currentDimension >= 0 && { quotes }) };
}

const normalizeText = (text: string): string => splitIntoLowercaseWords(text).join(' ');

/**
 * Returns a suffix such as ` (message 3)` for the messages that a ballot quotes. It says nothing about a quote that
 * is not found, because people may have spoken aloud.
 */
export function describeQuotedMessages(
  { evidence, quotes }: InterviewerBallot,
  messages: readonly string[],
): string {
  const excerpts = quotes ? Object.values(quotes) : (evidence.match(/["“„][^"“”]+["”“]/g) ?? [evidence]);
  const normalizedMessages = messages.map(normalizeText);
  const messageNumbers = new Set(
    excerpts.map(
      (text) => 1 + normalizedMessages.findIndex((one) => one.includes(normalizeText(text) || text)),
    ),
  );
  messageNumbers.delete(0);
  return messageNumbers.size === 0 ? '' : ` (message ${[...messageNumbers].join(', ')})`;
}
