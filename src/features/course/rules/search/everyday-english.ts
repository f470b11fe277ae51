/** How common words are in conversation, which tells the subject of a question from the talk around it. */
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { chunk } from 'es-toolkit/array';
import { projectRoot } from '../../../../infra/content-loader.ts';
import { readTextFile } from '../../../../lib/text-file.ts';
import { extractSearchStems, type SearchTermVariant } from './terms.ts';
import type { PhraseLookup } from './text-index.ts';

/** Occurrences per million spoken words, by stem. The rarest stems are absent. */
export type EverydayRates = ReadonlyMap<string, number>;

const CORPUS_MILLIONS = 51;
const WORDS_PER_STEP = 500;
const WORDS_PER_PASSAGE = 50;
/** This is added to every everyday rate, so that one mention of an unusual word doesn't make it a technical term. */
const PRIOR_RATE = 3;
/** Even the most ordinary word counts a little, because people describe symptoms in such words. */
const MIN_SUBJECT_WEIGHT = 0.35;

export async function loadEverydayRates(): Promise<EverydayRates> {
  const source = readTextFile(join(projectRoot, 'assets/word-frequencies/english.txt'));
  const rates = new Map<string, number>();
  for (const line of source.trim().split('\n')) {
    const [count, ...words] = line.split(' ');
    for (const batch of chunk(words, WORDS_PER_STEP)) {
      for (const stem of extractSearchStems(batch.join(' ')))
        rates.set(stem, (rates.get(stem) ?? 0) + Number(count) / CORPUS_MILLIONS);
      await setImmediate();
    }
  }
  return rates;
}

/**
 * Returns a function that measures a word's keyness: the logarithm of how much more often the course uses it than
 * conversation does. Rarity within the course cannot tell "Paxos" from "whiteboard", but this can.
 */
export const createKeynessMeasure =
  (everydayRates: EverydayRates, find: PhraseLookup, passageCount: number) =>
  (variants: readonly SearchTermVariant[]): number => {
    // Loose synonyms are discounted steeply, or else "boss" would be as technical as "leader".
    const count = Math.max(...variants.map(({ terms, weight }) => weight ** 4 * find(terms).size));
    const courseRate = (1e6 * count) / (passageCount * WORDS_PER_PASSAGE);
    return Math.log(courseRate / ((everydayRates.get(variants[0]?.terms[0] ?? '') ?? 0) + PRIOR_RATE));
  };

/** Converts keyness to the word's weight in the search, which approaches 1 for a technical term. */
export const toSubjectWeight = (keyness: number): number =>
  MIN_SUBJECT_WEIGHT + (1 - MIN_SUBJECT_WEIGHT) / (1 + Math.exp(-keyness));
