/** A keyword index in memory. SQLite's FTS5 scores each phrase with BM25, and synonyms count once. */
import { getElementOrThrow, getOrThrow } from '@quorum/util';
import Database from 'better-sqlite3';
import { LRUCache } from 'lru-cache';
import { extractSearchStems, type SearchTermVariant } from './terms.ts';

export interface SearchHit<Passage> {
  readonly passage: Passage;
  score: number;
  /** The fraction of the question that the passage covers. Rare words count more. */
  queryCoverage: number;
}

interface TextIndex {
  /** Passages are numbered from 0 in the order in which they are added. */
  add(name: string, heading: string, body: string): void;
  /** Call it only after the last passage was added, because it caches its results. */
  readonly find: PhraseLookup;
}

/** A single question looks up each of its phrases several times. The cache has room for those of the costliest one. */
const MAX_CACHED_SCORES = 80_000;
/** A phrase that no passage has takes about as much memory as this many scores. */
const PHRASE_OVERHEAD = 10;
const BIGRAM_WEIGHT = 0.5;
/**
 * FTS5 has no setting for how strongly BM25 favors short texts. Adding this padding to every passage weakens
 * the effect.
 */
const PADDING = 'the '.repeat(50);
const MARKUP_PATTERN = /\/simulate \S+|\b(?:preset|set|against|seed)=|\(http\S+\)/g;

/** Removes the parts of commands and links that say nothing about the subject. */
export const stripCommandsAndUrls = (markdown: string): string => markdown.replace(MARKUP_PATTERN, '');

/** Each process builds its indexes from the project's files. They are independent of the main database. */
export function createTextIndex(): TextIndex {
  const index = new Database(':memory:');
  index.exec("create virtual table passages using fts5(name, heading, body, padding, content='')");
  const insert = index.prepare(
    `insert into passages (rowid, name, heading, body, padding) values (?, ?, ?, ?, '${PADDING}')`,
  );
  const match = index
    .prepare<[string], [number, number]>(
      'select rowid, -bm25(passages, 1, 2, 1, 0) from passages where passages match ?',
    )
    .raw();
  const phraseCache = new LRUCache<string, ReturnType<PhraseLookup>>({
    maxSize: MAX_CACHED_SCORES,
    sizeCalculation: (scores) => scores.size + PHRASE_OVERHEAD,
    memoMethod: (phrase) => new Map(match.all(phrase)),
  });
  let nextId = 0n;
  return {
    add: (...fields) =>
      void insert.run(nextId++, ...fields.map((text) => extractSearchStems(text).join(' '))),
    // Stems contain only letters and digits, so they cannot close the quotation.
    find: (terms) => phraseCache.memo(`"${terms.join(' ')}"`),
  };
}

/** Returns the passages that match a question, best first. `passages` must be in the order of the index. */
export function scorePassages<Passage extends { readonly searchWeight: number }>(
  concepts: readonly SearchTermVariant[][],
  bigrams: readonly string[],
  find: PhraseLookup,
  passages: readonly Passage[],
  weighConcept: ConceptWeigher,
): SearchHit<Passage>[] {
  const hits = passages.map((passage): SearchHit<Passage> => ({ passage, score: 0, queryCoverage: 0 }));
  let totalWeight = 0;
  for (const variants of concepts) {
    const matches = variants.map(({ terms, weight }) => ({ weight, scores: find(terms) }));
    const conceptWeight = computeConceptRarity(variants, find, passages.length);
    const subjectWeight = weighConcept(variants);
    totalWeight += subjectWeight * conceptWeight;
    for (const id of new Set(matches.flatMap(({ scores }) => [...scores.keys()]))) {
      const passageMatches = matches.filter(({ scores }) => scores.has(id));
      // A rare synonym must not score higher than the common word that it stands for.
      const hit = getElementOrThrow(hits, id);
      hit.score +=
        subjectWeight *
        Math.max(
          ...passageMatches.map(
            ({ weight, scores }) =>
              weight *
              getOrThrow(scores, id) *
              Math.min(1, conceptWeight / computeRarity(scores.size, passages.length)),
          ),
        );
      hit.queryCoverage += subjectWeight * conceptWeight * getElementOrThrow(passageMatches, 0).weight;
    }
  }
  for (const bigram of bigrams)
    for (const [id, score] of find([bigram])) getElementOrThrow(hits, id).score += BIGRAM_WEIGHT * score;
  for (const hit of hits) {
    hit.queryCoverage /= totalWeight;
    hit.score *= hit.queryCoverage * hit.passage.searchWeight;
  }
  return hits.filter((hit) => hit.score > 0).sort((a, b) => b.score - a.score);
}

/** Returns the inverse document frequency of a phrase that occurs in `matchCount` passages. */
export const computeRarity = (matchCount: number, passageCount: number): number =>
  Math.log(1 + passageCount / (matchCount + 1));

/** Returns the rarity of the user's own word or, if no passage has it, of the first synonym that one has. */
export const computeConceptRarity = (
  variants: readonly SearchTermVariant[],
  find: PhraseLookup,
  passageCount: number,
): number =>
  computeRarity(variants.map(({ terms }) => find(terms).size).find((size) => size > 0) ?? 0, passageCount);

/** Returns how much a word of the question, given as its variants, says about the subject, from 0 to 1. */
export type ConceptWeigher = (variants: readonly SearchTermVariant[]) => number;

/** Returns the scores of the passages that contain these stems consecutively, keyed by passage index. */
export type PhraseLookup = (terms: readonly string[]) => ReadonlyMap<number, number>;
