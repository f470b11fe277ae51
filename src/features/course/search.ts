/**
 * Finds the lessons that answer a plain-language question. SQLite's FTS5 scores each phrase with BM25.
 * Synonyms count once, and a lesson is scored both by its best passages and as a whole. With the local model,
 * both are also scored by meaning. `npm run -s eval -- ask` measures the accuracy.
 *
 * The index lives on the main thread, beside the lessons that it points to. A search therefore reads a bounded number of
 * words, and yields to the event loop after each small step.
 */
import { setImmediate } from 'node:timers/promises';
import Database from 'better-sqlite3';
import { LRUCache } from 'lru-cache';
import type { Curriculum } from '../../content/lessons/curriculum.ts';
import type { Glossary } from '../../content/lessons/glossary.ts';
import { getWordStem, isOneEditAway, type QuestionBank } from '../../content/questions/index.ts';
import type { EmbeddingModel } from '../../infra/embeddings/index.ts';
import { getElementOrThrow, getOrThrow } from '../../lib/invariants.ts';
import { type PhraseLookup, rankLessons, scoreLessonVocabulary } from './lesson-ranking.ts';
import { collectDefinitionPassages, collectLessonPassages, type LessonPassage } from './passages.ts';
import {
  getLessonIntroduction,
  type LessonSearchAnswer,
  type PassageSearchHit,
  selectBestLessonPassage,
} from './search-answer.ts';
import { blendHits, createSemanticIndex, rateRelevance } from './semantic-search.ts';
import {
  createSynonymExpander,
  extractSearchStems,
  type SearchTermVariant,
  toBigrams,
  tokenizeForSearch,
} from './terms.ts';

interface LessonSearchResult {
  /** At most one answer per lesson, best first. There are none if no passage is close enough to the question. */
  readonly answers: readonly LessonSearchAnswer[];
  /** The words of the question that no lesson uses. */
  readonly unknownWords: readonly string[];
  /** It is `keywords` if there is no model, or if the model or the passages' vectors weren't ready. */
  readonly method: 'keywords' | 'meaning and keywords';
  /** Whether even the best answer may be about something else. Only a search by meaning can tell. */
  readonly isLooseMatch?: boolean;
}

export interface LessonSearch {
  ask(question: string, model?: EmbeddingModel): Promise<LessonSearchResult>;
  /** Embeds the passages ahead of time. Otherwise, the first question with a model starts this in the background. */
  prepare(model: EmbeddingModel): Promise<void>;
  /** Returns the eligible passage that is most similar to the query. */
  findMostSimilar(query: string, isEligible: (passage: LessonPassage) => boolean): LessonPassage | undefined;
  /** Returns whether the word occurs in the index without spelling correction. */
  hasWord(word: string): boolean;
}

/** Any further words of a question are ignored. */
const MAX_QUERY_WORDS = 40;
/** The fraction of a question that one passage must cover. A partial match also needs `MIN_KEYWORD_EVIDENCE`. */
const MIN_COVERAGE = { partial: 0.4, full: 0.9 };
/** The lowest sum of the best passage's score and the best lesson's vocabulary score. */
const MIN_KEYWORD_EVIDENCE = 8.5;
/** With this many familiar words, a question is searched as if its one unfamiliar word weren't there. */
const MIN_WORDS_TO_IGNORE_UNKNOWN = 4;
/** A single question looks up each of its phrases several times. The cache has room for those of the costliest one. */
const MAX_CACHED_SCORES = 80_000;
/** A phrase that no passage has takes about as much memory as this many scores. */
const PHRASE_OVERHEAD = 10;
const MAX_ANSWERS = 4;
const BIGRAM_WEIGHT = 0.5;
/** How much a lesson as a whole adds to the score of its best passages, which is at most 1. */
const WHOLE_LESSON_WEIGHTS = {
  keywords: { vocabulary: 1.2, meaning: 0 },
  'meaning and keywords': { vocabulary: 0.8, meaning: 0.5 },
};
/**
 * FTS5 has no setting for how strongly BM25 favors short texts. Adding this padding to every passage halves
 * the effect.
 */
const PADDING = 'the '.repeat(50);

export async function createLessonSearch(
  course: Curriculum,
  bank: QuestionBank,
  glossary: Glossary,
): Promise<LessonSearch> {
  const { passages, vocabulary, find } = await buildIndex(course, bank, glossary);
  const semanticIndex = createSemanticIndex(passages);
  const expandSynonyms = createSynonymExpander();
  const isIndexed = (variants: readonly SearchTermVariant[]) =>
    variants.some(({ terms }) => find(terms).size > 0);
  const findUnknownWords = (words: readonly string[]) =>
    expandSynonyms(words.map(getWordStem)).flatMap((variants, i) =>
      isIndexed(variants) ? [] : getElementOrThrow(words, i),
    );
  const searchStems = (stems: readonly string[], bigrams = toBigrams(stems)) =>
    scorePassages(expandSynonyms(stems), bigrams, find, passages);
  /** Queries the index for one phrase at a time, so that scoring finds them all in the cache. */
  const prefetch = (stems: readonly string[], bigrams: readonly string[] = []) =>
    mapYielding(
      [
        ...expandSynonyms(stems)
          .flat()
          .map(({ terms }) => terms),
        ...bigrams.map((bigram) => [bigram]),
      ],
      find,
    );
  return {
    hasWord: (word) => findUnknownWords(tokenizeForSearch(word).slice(0, MAX_QUERY_WORDS)).length === 0,
    findMostSimilar: (query, isEligible) =>
      searchStems(extractSearchStems(query).slice(0, MAX_QUERY_WORDS)).find(({ passage }) =>
        isEligible(passage),
      )?.passage,
    prepare: semanticIndex.prepare,
    async ask(question, model) {
      const similarities = model && (await semanticIndex.compare(question, model));
      const method = similarities ? 'meaning and keywords' : 'keywords';
      const addMeaning = (hits: PassageSearchHit[]) =>
        similarities ? blendHits(hits, similarities.passageSimilarities) : hits;
      const typedWords = tokenizeForSearch(question).slice(0, MAX_QUERY_WORDS);
      await prefetch(typedWords.map(getWordStem));
      const queryWords = typedWords
        // An unfamiliar quantity, such as "50GB", says nothing about the subject.
        .filter((word) => !/^\d/.test(word) || findUnknownWords([word]).length === 0);
      const unknownWords = findUnknownWords(queryWords);
      const corrections = await mapYielding(queryWords, (word) =>
        unknownWords.includes(word) ? correctTypo(word, vocabulary, find) : [word],
      );
      const words = corrections.flat();
      const unknown = [...new Set(findUnknownWords(words))];
      const knownWords = words.filter((word) => !unknown.includes(word));
      const ignoresUnknown = unknown.length === 1 && knownWords.length >= MIN_WORDS_TO_IGNORE_UNKNOWN;
      const stems = (ignoresUnknown ? knownWords : words).map(getWordStem);
      const comparedSides = question.split(/\b(?:vs|versus|or)\b/i);
      const bigrams =
        comparedSides.length > 1
          ? comparedSides.flatMap((side) => toBigrams(extractSearchStems(side))).slice(0, MAX_QUERY_WORDS)
          : toBigrams(stems);
      await prefetch(stems, bigrams);
      const keywordHits = searchStems(stems, bigrams);
      const hits = addMeaning(keywordHits);
      await setImmediate();
      const concepts = expandSynonyms(stems);
      const vocabularyScores = scoreLessonVocabulary(concepts, find, passages);
      const bestVocabularyScore = Math.max(0, ...vocabularyScores.values());
      const weights = WHOLE_LESSON_WEIGHTS[method];
      const rankedLessons = rankLessons(
        course.lessons,
        hits,
        concepts,
        (lesson) =>
          (weights.vocabulary * (vocabularyScores.get(lesson) ?? 0)) / (bestVocabularyScore || 1) +
          weights.meaning * (similarities?.lessonSimilarities.get(lesson) ?? 0),
      );
      const coverage = Math.max(0, ...keywordHits.map((hit) => hit.queryCoverage));
      const relevance =
        similarities &&
        (rankedLessons[0]?.matchesWholeQuery
          ? 'close'
          : rateRelevance(similarities.passageSimilarities, coverage, bestVocabularyScore));
      const hasEvidence = (keywordHits[0]?.score ?? 0) + bestVocabularyScore >= MIN_KEYWORD_EVIDENCE;
      const isAnswerable = relevance
        ? relevance !== 'none'
        : coverage >= MIN_COVERAGE[hasEvidence ? 'partial' : 'full'] ||
          Boolean(rankedLessons[0]?.matchedNameStems.length);
      if (!isAnswerable) return { answers: [], unknownWords: unknown, method };
      const answers = await mapYielding(
        rankedLessons.slice(0, MAX_ANSWERS),
        ({ lesson, matchedNameStems, matchesWholeQuery }) => {
          // Within a lesson, the lesson's own name does not help to tell paragraphs apart.
          const rest = stems.filter((stem) => !matchedNameStems.includes(stem));
          const remainingBigrams = bigrams.filter((bigram) =>
            bigram.split(' ').some((stem) => rest.includes(stem)),
          );
          return (
            (matchesWholeQuery
              ? undefined
              : selectBestLessonPassage(
                  lesson,
                  matchedNameStems.length > 0 ? addMeaning(searchStems(rest, remainingBigrams)) : hits,
                )) ?? getLessonIntroduction(lesson, passages)
          );
        },
      );
      return { answers, unknownWords: unknown, method, isLooseMatch: relevance === 'loose' };
    },
  };
}

/** Like `map`, but lets other requests run before each item. */
async function mapYielding<T, R>(items: readonly T[], transform: (item: T) => R): Promise<R[]> {
  const results: R[] = [];
  for (const item of items) {
    await setImmediate();
    results.push(transform(item));
  }
  return results;
}

async function buildIndex(course: Curriculum, bank: QuestionBank, glossary: Glossary) {
  const passages: LessonPassage[] = [];
  const vocabulary = new Map<string, number>();
  // Each process builds the index in memory from the project's files. It is independent of the main database.
  const index = new Database(':memory:');
  index.exec("create virtual table passages using fts5(name, heading, body, padding, content='')");
  const add = index.prepare(
    `insert into passages (rowid, name, heading, body, padding) values (?, ?, ?, ?, '${PADDING}')`,
  );
  const match = index
    .prepare<[string], [number, number]>(
      'select rowid, -bm25(passages, 1, 2, 1, 0) from passages where passages match ?',
    )
    .raw();
  for (const lesson of course.lessons)
    for (const passage of [
      ...collectLessonPassages(lesson, course, bank),
      ...collectDefinitionPassages(lesson, glossary),
    ]) {
      const body = passage.markdown.replace(/\/simulate \S+|\b(?:preset|set|against|seed)=|\(http\S+\)/g, '');
      add.run(
        BigInt(passages.length),
        ...[`${lesson.id} ${lesson.title}`, passage.heading, `${body} ${passage.question?.prompt ?? ''}`].map(
          (words) => extractSearchStems(words).join(' '),
        ),
      );
      for (const word of tokenizeForSearch(body)) vocabulary.set(word, (vocabulary.get(word) ?? 0) + 1);
      // Yield to the event loop so that other requests are served in the meantime.
      if (passages.push(passage) % 10 === 0) await setImmediate();
    }
  const phraseCache = new LRUCache<string, ReturnType<PhraseLookup>>({
    maxSize: MAX_CACHED_SCORES,
    sizeCalculation: (scores) => scores.size + PHRASE_OVERHEAD,
    memoMethod: (phrase) => new Map(match.all(phrase)),
  });
  // Stems contain only letters and digits, so they cannot close the quotation.
  const find: PhraseLookup = (terms) => phraseCache.memo(`"${terms.join(' ')}"`);
  return { passages, find, vocabulary: [...vocabulary].sort((a, b) => b[1] - a[1]).map(([word]) => word) };
}

/** Splits two words that were run together, or else returns the most common word that is one edit away. */
function correctTypo(word: string, vocabulary: readonly string[], find: PhraseLookup): string[] {
  if (word.length < 5 || word.length > 25) return [word];
  for (let at = 2; at < word.length - 1; at++) {
    const halves = [word.slice(0, at), word.slice(at)];
    if (find(halves.map(getWordStem)).size > 0) return halves;
  }
  return [vocabulary.find((other) => other[0] === word[0] && isOneEditAway(word, other)) ?? word];
}

function scorePassages(
  concepts: readonly SearchTermVariant[][],
  bigrams: readonly string[],
  find: PhraseLookup,
  passages: readonly LessonPassage[],
): PassageSearchHit[] {
  const hits = passages.map((passage): PassageSearchHit => ({ passage, score: 0, queryCoverage: 0 }));
  const computeRarity = (matchCount: number) => Math.log(1 + passages.length / (matchCount + 1));
  let totalWeight = 0;
  for (const variants of concepts) {
    const matches = variants.map(({ terms, weight }) => ({ weight, scores: find(terms) }));
    const conceptWeight = computeRarity(matches.find(({ scores }) => scores.size > 0)?.scores.size ?? 0);
    totalWeight += conceptWeight;
    for (const id of new Set(matches.flatMap(({ scores }) => [...scores.keys()]))) {
      const passageMatches = matches.filter(({ scores }) => scores.has(id));
      // A rare synonym must not score higher than the common word that it stands for.
      const hit = getElementOrThrow(hits, id);
      hit.score += Math.max(
        ...passageMatches.map(
          ({ weight, scores }) =>
            weight * getOrThrow(scores, id) * Math.min(1, conceptWeight / computeRarity(scores.size)),
        ),
      );
      hit.queryCoverage += conceptWeight * getElementOrThrow(passageMatches, 0).weight;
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
