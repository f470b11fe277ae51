/** Shortens, normalizes and compares text. */

import { distance } from 'fastest-levenshtein';
import { InvalidInputError } from './errors.ts';

/** Returns the candidate closest to a word by edit distance, if it is close enough to be a likely typo. */
export function findClosestMatch(word: string, candidates: readonly string[]): string | undefined {
  const typed = word.slice(0, 60).toLowerCase();
  let best: string | undefined;
  let bestDistance = Math.max(2, Math.floor(typed.length / 3)) + 1;
  for (const candidate of candidates) {
    const candidateDistance = computeEditDistance(typed, candidate.toLowerCase());
    if (candidateDistance < bestDistance) {
      best = candidate;
      bestDistance = candidateDistance;
    }
  }
  return best ?? candidates.find((c) => typed.length >= 3 && c.toLowerCase().startsWith(typed));
}

/** @throws InvalidInputError, suggesting the closest choice, unless `text` is one of `choices`. */
export function parseChoice<const T extends string>(text: string, name: string, choices: readonly T[]): T {
  const choice = choices.find((candidate) => candidate === text);
  if (choice !== undefined) return choice;
  const suggestion = findClosestMatch(text, choices);
  throw new InvalidInputError(
    `${name} must be one of ${choices.join(', ')}; got \`${text.slice(0, 40)}\`.${suggestion ? ` Did you mean ${suggestion}?` : ''}`,
  );
}

/** Computes the Levenshtein distance between two strings. */
export const computeEditDistance: (a: string, b: string) => number = distance;

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns the ID of a lesson's section, which is short enough for a button's ID. Reading progress is stored under it. */
export const toSectionId = (title: string): string =>
  (title.toLowerCase().match(/[a-z0-9]+/g) ?? []).join('-').slice(0, 32);

/** Returns a text's words and numbers in lowercase, for comparing texts regardless of case and punctuation. */
export const splitIntoLowercaseWords = (text: string): string[] =>
  text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** Keeps the first `length` characters of a text, and adds an ellipsis if there were more. */
export const truncate = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length)}…` : text;

/** Truncates text with an ellipsis, at a word boundary if one is close enough. */
export function truncateAtWord(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const head = text.slice(0, maxLength - 1);
  return `${head.slice(0, Math.max(head.lastIndexOf(' '), maxLength / 2))}…`;
}

/** Removes a byte order mark, and changes every line ending to `\n`. */
export const normalizeText = (text: string): string => text.replace(/^\uFEFF+/, '').replace(/\r\n?/g, '\n');

/** Removes half of a surrogate pair that truncation left at the end of a text. */
export const trimLoneSurrogate = (text: string): string =>
  /[\ud800-\udbff]$/.test(text) ? text.slice(0, -1) : text;

/** Returns undefined if the text is not JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Separates a name from its number suffix, if any, so that the name can be shortened without losing the
 * number.
 */
export function splitNameAndLearnerId(displayName: string): [name: string, number: string] {
  const [number = ''] = / #\d+$/.exec(displayName) ?? [];
  return [displayName.slice(0, displayName.length - number.length), number];
}

/** Formats the user's text as one line of inline code of at most 60 characters. A backtick of its own would end that. */
export function formatTruncatedInlineCode(text: string): string {
  const line =
    text
      .slice(0, 1000)
      .replace(/[\s`]+/g, ' ')
      .trim() || ' ';
  return `\`${line.length > 60 ? `${trimLoneSurrogate(line.slice(0, 59))}…` : line}\``;
}
