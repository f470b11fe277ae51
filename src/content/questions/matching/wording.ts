/**
 * A wording is an example of how people make a point: "replica not caught up", "delete/free other's lock". A text has it if
 * all its words stand near together in any order and form, each as itself, as a synonym (glossary.ts) or as what is written
 * behind a `/`. `a-b` are two words in this order, `~40` is a number of about that size, `#` any number but the word "one",
 * `!a/b` must not stand among them, and "not" wants the denial that any other wording must not have.
 */

import { getElementOrThrow } from '@quorum/util';
import { NEGATION_WORDS, WordNegationKind } from './denial.ts';
import { findGlossaryTermsAt, type WordIndexRange } from './terms.ts';
import { getWordStem, normalizeWord, type WordToken } from './text.ts';

/** one word of a wording: any of these will do */
interface PhraseSlot {
  readonly terms: readonly string[];
  /** words in a row that the glossary does not have */
  readonly literalPhrases: readonly (readonly string[])[];
  readonly approximateValue?: number;
  /** stands behind a "not" */
  readonly negated: boolean;
}

export interface PhrasePattern {
  readonly text: string;
  readonly slots: readonly PhraseSlot[];
  /** Words, written `!word` in the pattern, that reject a match if they occur in or near it. */
  readonly excludedSlots: readonly PhraseSlot[];
}

/** A text as it is searched. */
export interface AnalyzedText {
  readonly words: readonly WordToken[];
  /** their stems, slips of the keyboard put right */
  readonly stems: readonly string[];
  /** where each word stands, in steps: more between statements than within one */
  readonly distances: readonly number[];
  readonly rangesByTerm: ReadonlyMap<string, readonly WordIndexRange[]>;
  readonly negated: Uint8Array;
  readonly makesNoClaim: Uint8Array;
}

/** words that say nothing by themselves: a wording reads better with them and does not insist on them */
const SMALL = new Set(
  `a an the is are was were be been to of in on at by for from with it its this that and or as has have had do does did
  will would can could should may might i we you he she they their his her s`.split(/\s+/),
);
const ABOUT = 0.21;
/** so many words around a wording can still turn it into something else */
const BESIDE = 3;

export function parsePhrasePattern(text: string): PhrasePattern {
  const items = text.split(/\s+/).filter((item) => item !== '');
  const slots: PhraseSlot[] = [];
  const excludedSlots: PhraseSlot[] = [];
  let negated = false;
  for (let i = 0; i < items.length; ) {
    const stems = items
      .slice(i)
      .map((item) => (/[/~!-]/.test(item) ? '/' : getWordStem(normalizeWord(item))));
    const [named] = findGlossaryTermsAt(stems, 0).filter(({ length }) => length > 1);
    const current = getElementOrThrow(items, i);
    const choices = current.split('/').map(normalizeWord);
    if (current.startsWith('!')) excludedSlots.push(slot(current.slice(1), false));
    else if (!named && choices.every((plain) => NEGATION_WORDS.has(plain))) negated = true;
    else if (named || choices.length > 1 || !SMALL.has(getElementOrThrow(choices, 0))) {
      slots.push(named ? { terms: [named.conceptId], literalPhrases: [], negated } : slot(current, negated));
      negated = false;
    }
    i += named?.length ?? 1;
  }
  return { text, slots, excludedSlots };
}

function slot(item: string, negated: boolean): PhraseSlot {
  if (/^~[\d.]+$/.test(item))
    return { terms: [], literalPhrases: [], approximateValue: Number(item.slice(1)), negated };
  const terms: string[] = [];
  const literalPhrases: string[][] = [];
  const written = item
    .split('/')
    .map((choice) => choice.split('-').map((word) => getWordStem(normalizeWord(word))));
  for (const stems of written) {
    const things = findGlossaryTermsAt(stems, 0).filter(({ length }) => length === stems.length);
    terms.push(...things.map(({ conceptId }) => conceptId));
    if (stems.length === 1) terms.push(getElementOrThrow(stems, 0));
    else if (things.length === 0) literalPhrases.push(stems);
  }
  return { terms, literalPhrases, negated };
}

export interface PhraseMatch extends WordIndexRange {
  /** it is there, but with the opposite meaning */
  readonly negated: boolean;
}

/** Where a text has this wording; the words that belong to it lie between the two places. */
export function findPhraseMatch(
  { slots, excludedSlots }: PhrasePattern,
  text: AnalyzedText,
): PhraseMatch | undefined {
  const places: WordIndexRange[][] = [];
  if (!slots.every((one) => isNamed(one, text))) return undefined;
  for (const one of slots) {
    const found = placesOf(one, text);
    if (found.length === 0) return undefined;
    places.push(found);
  }
  const reach = 5 * slots.length - 2;
  let opposite: PhraseMatch | undefined;
  const rarest = places.reduce((a, b) => (b.length < a.length ? b : a));
  for (const anchor of rarest) {
    const chosen = around(anchor, places, text.distances);
    if (!chosen) continue;
    const from = Math.min(...chosen.map((place) => place.from));
    const to = Math.max(...chosen.map((place) => place.to));
    if (getElementOrThrow(text.distances, to - 1) - getElementOrThrow(text.distances, from) > reach) continue;
    const near = (place: WordIndexRange) => place.from >= from - BESIDE && place.to <= to + BESIDE;
    if (excludedSlots.some((one) => placesOf(one, text).some(near))) continue;
    const negated = !agrees(slots, chosen, text.negated);
    if (!negated) return { from, to, negated };
    opposite ??= { from, to, negated };
  }
  return opposite;
}

/** Cheaper than looking where: most wordings end here. */
const isNamed = (
  { terms, literalPhrases, approximateValue }: PhraseSlot,
  { rangesByTerm }: AnalyzedText,
): boolean =>
  approximateValue !== undefined ||
  terms.some((term) => rangesByTerm.has(term)) ||
  literalPhrases.some((row) => rangesByTerm.has(getElementOrThrow(row, 0)));

function placesOf(one: PhraseSlot, text: AnalyzedText): WordIndexRange[] {
  const found = new Map<number, WordIndexRange>();
  const add = (place: WordIndexRange) => {
    if (text.makesNoClaim[place.from] === 0) found.set(place.from, place);
  };
  for (const term of one.terms) for (const place of text.rangesByTerm.get(term) ?? []) add(place);
  for (const row of one.literalPhrases)
    for (const { from } of text.rangesByTerm.get(getElementOrThrow(row, 0)) ?? [])
      if (row.every((stem, i) => text.rangesByTerm.get(stem)?.some((place) => place.from === from + i)))
        add({ from, to: from + row.length });
  if (one.approximateValue !== undefined)
    for (const [from, { values }] of text.words.entries())
      if (
        values &&
        Math.abs(getElementOrThrow(values, 0) - one.approximateValue) <= one.approximateValue * ABOUT
      )
        add({ from, to: from + 1 });
  return [...found.values()];
}

/** For each slot the place nearest to the anchor that no other slot has taken. */
function around(
  anchor: WordIndexRange,
  places: readonly WordIndexRange[][],
  steps: readonly number[],
): WordIndexRange[] | undefined {
  const taken: WordIndexRange[] = [];
  for (const options of places) {
    let best: WordIndexRange | undefined;
    let distance = Number.POSITIVE_INFINITY;
    for (const option of options) {
      const away = Math.abs(getElementOrThrow(steps, option.from) - getElementOrThrow(steps, anchor.from));
      if (away >= distance || taken.some((other) => other.from < option.to && option.from < other.to))
        continue;
      best = option;
      distance = away;
    }
    if (!best) return undefined;
    taken.push(best);
  }
  return taken;
}

/** What stands behind a "not" in the wording is denied in the text, too, and nothing else is. */
function agrees(
  slots: readonly PhraseSlot[],
  chosen: readonly WordIndexRange[],
  denied: Uint8Array,
): boolean {
  const wanted = slots.findIndex((one) => one.negated);
  if (wanted >= 0) return denied[getElementOrThrow(chosen, wanted).from] === WordNegationKind.negated;
  return chosen.every((place) => denied[place.from] === WordNegationKind.stands);
}
