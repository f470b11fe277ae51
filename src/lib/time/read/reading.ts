/** What every reader returns, and the steps that they share. A reader accounts for every word of its input. */
import { formatTruncatedInlineCode, InvalidInputError, joinWithOr } from '@quorum/util';

export interface Choice<T> {
  readonly value: T;
  readonly label: string;
}

/** A `message` is for the person who typed the text. */
export type Reading<T> =
  | { readonly kind: 'understood'; readonly value: T }
  | { readonly kind: 'ambiguous'; readonly choices: readonly Choice<T>[]; readonly message: string }
  | { readonly kind: 'not-understood'; readonly message: string };

/** @throws InvalidInputError with the reading's question or refusal. */
export function requireUnderstood<T>(reading: Reading<T>): T {
  if (reading.kind !== 'understood') throw new InvalidInputError(reading.message);
  return reading.value;
}

/** No date, time, list of days or place is longer, so longer text is refused unread. */
export const MAX_PHRASE_LENGTH = 120;

/** Removes what keyboards and habits add: case, accents, special spaces and dashes, quotes, and a final period. */
export const cleanPhrase = (input: string): string =>
  input
    .replace(/[‘’´ʼ]/g, "'")
    .replace(/(?<=\d)[º°]/g, '')
    .normalize('NFKD')
    .replace(/[\p{M}\p{Cf}]/gu, '')
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .replace(/[\p{Pd}−]/gu, '-')
    .replace(/[、。]/g, ',')
    .replace(/\s+/g, ' ')
    .replace(/^[ "'“”„«]+|[ "'“”».,;!?]+$/g, '')
    .replace(/^(?:please|pls|it'?s|it is),? |,? (?:please|pls|thanks)$/g, '');

/** Returns the only choice, or else a question that names them all. */
export function chooseOrAsk<T>(input: string, choices: readonly Choice<T>[]): Reading<T> {
  const [only] = choices;
  if (only && choices.length === 1) return { kind: 'understood', value: only.value };
  return {
    kind: 'ambiguous',
    choices,
    message: `Does ${formatTruncatedInlineCode(input)} mean ${joinWithOr(choices.map(({ label }) => label))}? Enter the one that you mean.`,
  };
}

const MAX_STRAY_WORDS = 3;

/** Names the fewest neighboring words without which the text can be read, as a sentence with a leading space. */
export function describeStrayWords(input: string, canRead: (text: string) => boolean): string {
  const words = input.length > MAX_PHRASE_LENGTH ? [] : input.trim().split(/\s+/);
  for (let count = 1; count <= MAX_STRAY_WORDS && count < words.length; count++)
    for (let start = words.length - count; start >= 0; start--)
      if (canRead(words.toSpliced(start, count).join(' ')))
        return ` I didn’t understand ${formatTruncatedInlineCode(words.slice(start, start + count).join(' '))}.`;
  return '';
}

/** What follows the quoted input if it has no meaning, and what to type instead. */
export interface Refusal {
  readonly verdict: string;
  readonly advice: string;
}

/**
 * Reads a phrase with a grammar.
 *
 * @param listChoices Returns every meaning of a whole cleaned phrase.
 */
export function readPhrase<T>(
  input: string,
  listChoices: (phrase: string) => readonly Choice<T>[],
  refusal: Refusal,
): Reading<T> {
  const choices = input.length > MAX_PHRASE_LENGTH ? [] : listChoices(cleanPhrase(input));
  if (choices.length > 0) return chooseOrAsk(input, choices);
  const stray = describeStrayWords(input, (text) => listChoices(cleanPhrase(text)).length > 0);
  return {
    kind: 'not-understood',
    message: `${formatTruncatedInlineCode(input)} ${refusal.verdict}.${stray} ${refusal.advice}`,
  };
}
