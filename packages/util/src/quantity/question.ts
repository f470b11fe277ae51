/** What a question lends to its answer: the unit that it asks for, and its own words for things. */

import { COUNT, listMeasures, type Measure } from './measures.ts';
import { normalizeQuantityText, skipPhrase, type Token, tokenize } from './tokens.ts';
import { listUnits, type Unit, type UnitContext } from './units.ts';
import { COUNTED_THINGS } from './vocabulary.ts';

const SHARE: Measure = { dimension: 'share', factor: 1, name: '' };
const isWord = (token: Token | undefined): boolean => /^\p{L}/u.test(token?.word ?? '');

/** Reads the unit that code or content names, in which any word may be what is counted. */
export function parseExpectedUnit(name: string): Unit {
  if (name === 'share') return { measure: SHARE };
  if (name === 'count') return { measure: COUNT };
  const context: UnitContext = {
    skipNoun: (tokens, at) => (isWord(tokens[at]) ? at + 1 : undefined),
    reach() {},
  };
  const [unit] = listUnits(tokenize(normalizeQuantityText(name)), 0, context);
  return unit ?? { noun: name };
}

const listSingulars = (word: string): string[] => [
  word,
  word.replace(/s$/, ''),
  word.replace(/es$/, ''),
  word.replace(/ies$/, 'y'),
];

export const isCountedThing = (word: string): boolean =>
  listSingulars(word).some((one) => COUNTED_THINGS.has(one));

const listWords = (text: string): string[] => tokenize(normalizeQuantityText(text)).map(({ word }) => word);

/** Words that turn a figure into another one, even if the question has them too. */
const OPERATOR = /^(?:not|no|less|fewer|more|than|minus|plus|times|halves|half|per|or|and|of|the|\P{L}.*)$/u;

/**
 * Lists the phrases with which an answer may name what it counts: the words of the unit, the question's plurals, and
 * `per node` if the question ends by asking for that.
 */
export function listOwnNouns(unit: string, question: string): string[] {
  const words = listWords(question);
  const plurals = words.flatMap((word, i) => {
    if (!/^\p{L}{2,}[^sui]s$/u.test(word) || OPERATOR.test(word)) return [];
    const before = words[i - 1] ?? '';
    return listSingulars(word).flatMap((one) => (OPERATOR.test(before) ? [one] : [one, `${before} ${one}`]));
  });
  const lastSentence =
    question
      .trim()
      .split(/[.?!]\s+/)
      .at(-1) ?? '';
  const shares = [...`${unit} ${lastSentence}`.matchAll(/\b(?:per|each) (\p{L}+)/gu)]
    .map(([, noun = '']) => noun.toLowerCase())
    .filter(isCountedThing);
  const [counted = ''] = unit.split(/\/|\bper\b/);
  const ownWords = tokenize(normalizeQuantityText(counted))
    .filter((token) => isWord(token) && listMeasures(token).length === 0)
    .map(({ word }) => word);
  return [...plurals, ...shares.map((noun) => `per ${noun}`), ...ownWords.flatMap(listSingulars)];
}

/** Matches the name in `R = 3` or `read quorum: 3`. An inequality or a formula is not a name. */
const NAME = /^(\p{L}[\p{L}\d_]*(?: \p{L}+)*) ?[=≈:]\s*(.+)$/su;

/**
 * Removes the name before a figure if it is a letter or the question's own words. Any other name goes behind the
 * figure, where it has to be a unit, as in `QPS: 500`.
 */
export function resolveName(text: string, question: string): string {
  const [, name, figure] = NAME.exec(text) ?? [];
  if (name === undefined || figure === undefined) return text;
  const known = listWords(question);
  const tokens = tokenize(name);
  const isOwnWord = (token: Token, at: number) =>
    known.includes(token.word) &&
    !OPERATOR.test(token.word) &&
    listMeasures(token).length === 0 &&
    !skipPhrase(tokens, at, [
      'hourly',
      'daily',
      'weekly',
      'monthly',
      'yearly',
      'thousands',
      'millions',
      'billions',
    ]);
  return /^\p{L}\d?$/u.test(name) || tokens.every(isOwnWord) ? figure : `${figure} ${name}`;
}
