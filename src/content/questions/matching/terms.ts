/** Words and what they stand for: a text is searched by things, not by letters. */
import { SYNONYM_GLOSSARY } from './glossary.ts';
import { getWordStem, normalizeWord } from './text.ts';

/** one way to say a thing, and which line of the glossary that is */
interface ConceptPhrase {
  readonly stems: readonly string[];
  readonly conceptId: string;
}

const entries = new Map<string, ConceptPhrase[]>();
for (const [line, things] of SYNONYM_GLOSSARY.trim().split('\n').entries())
  for (const phrase of things.split(',')) {
    const stems = phrase
      .trim()
      .split(/\s+/)
      .map((word) => getWordStem(normalizeWord(word)));
    const [first] = stems;
    if (!first) continue;
    const entry = { stems, conceptId: `#${line}` };
    entries.set(first, [...(entries.get(first) ?? []), entry]);
  }

/** a place where a thing is named: from a word to the word behind it */
export interface WordIndexRange {
  readonly from: number;
  readonly to: number;
}

/** What is named by the words that begin at a place, the longest first. */
export function findGlossaryTermsAt(
  stems: readonly string[],
  at: number,
): { conceptId: string; length: number }[] {
  const first = stems[at];
  if (first === undefined) return [];
  return (entries.get(first) ?? [])
    .filter((entry) => entry.stems.every((stem, i) => stems[at + i] === stem))
    .map((entry) => ({ conceptId: entry.conceptId, length: entry.stems.length }))
    .sort((a, b) => b.length - a.length);
}

/** Where each thing and each stem is in a text. */
export function indexTermPositions(stems: readonly string[]): Map<string, WordIndexRange[]> {
  const places = new Map<string, WordIndexRange[]>();
  const add = (term: string, from: number, length: number) => {
    const known = places.get(term);
    if (known) known.push({ from, to: from + length });
    else places.set(term, [{ from, to: from + length }]);
  };
  for (const [i, stem] of stems.entries()) {
    add(stem, i, 1);
    for (const { conceptId, length } of findGlossaryTermsAt(stems, i)) add(conceptId, i, length);
  }
  return places;
}
