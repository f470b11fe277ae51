/** Compiles the patterns of `spellings.ts`, and reads the values that they capture. */
import { readLeadingNumber, readQuantity } from '@quorum/util';
import { memoize } from 'es-toolkit';

/** Each can use those below it. A time without a unit is in seconds, as in the APIs of AWS. */
const SHORTHANDS = {
  TIME: String.raw`COUNT(?:\.\d+)?(?: (?:ms|s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?)\b)?`,
  COUNT: String.raw`\d{1,9}(?:,\d{3})*(?!\d)`,
  NAMES: String.raw`(?::?NAME|\( :?NAME(?:, :?NAME)* \))`,
  NAME: String.raw`[a-z][\w-]*(?![\w-])`,
  '~': String.raw`(?::|\s?=)?\s?`,
  ' ': String.raw`[\s_-]?`,
};

const BRACKETS: Readonly<Record<string, string>> = { '(': '(?:', '{': '(', '}': ')' };
/** An escape, a character class and the `(?` of a lookaround are each one symbol, so that their brackets stay. */
const SYMBOL = /\\.|\[.*?\]|\(\?|./g;

export const anyOf = (...patterns: string[]): string => patterns.join('|');

export const compilePattern = memoize((words: string) => {
  let source = words.replace(SYMBOL, (symbol) => BRACKETS[symbol] ?? symbol);
  for (const [name, pattern] of Object.entries(SHORTHANDS)) source = source.replaceAll(name, pattern);
  return new RegExp(source, 'gi');
});

const compileStart = memoize(
  (words: string) => new RegExp(compilePattern(`^(${words})(~(enabled|true))?(?!(?<=\\w)\\w)`), 'i'),
);

/** Matches whole words at the start of a text, together with any `enabled` after them. */
export const matchStart = (words: string, text: string): RegExpExecArray | null =>
  compileStart(words).exec(text);

export const toCount = (text: string): number => readLeadingNumber(text)?.values[0] ?? Number.NaN;

export function toSeconds(time: string): number {
  const duration = readQuantity(time.toLowerCase().replace('_', ' '), { unit: 's', hasDecimalPoint: true });
  return duration.status === 'ok' ? duration.value : Number.NaN;
}

export const listNames = (text: string): string[] => text.toLowerCase().match(/[\w-]+/g) ?? [];
