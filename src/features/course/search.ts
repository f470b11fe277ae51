/**
 * Finds the lessons that answer a plain-language question. SQLite's FTS5 scores each phrase with BM25.
 * Synonyms count once, and a lesson is scored both by its best passages and as a whole. With the local model,
 * both are also scored by meaning. `npm run -s eval -- ask` measures the accuracy.
 *
 * The index lives on the main thread, beside the lessons that it points to. A search therefore reads a bounded number of
 * words, and yields to the event loop after each small step.
 */
import { setImmediate } from 'node:timers/promises';
import { computeEditDistance, getElementOrThrow, getOrThrow } from '@quorum/util';
import Database from 'better-sqlite3';
import { sum } from 'es-toolkit/math';
import { LRUCache } from 'lru-cache';
import type { Curriculum, Lesson } from '../../content/lessons/curriculum.ts';
import type { Glossary } from '../../content/lessons/glossary.ts';
import { getWordStem, isOneEditAway, type QuestionBank } from '../../content/questions/index.ts';
import type { EmbeddingModel } from '../../infra/embeddings/index.ts';
import { createKeynessMeasure, loadEverydayRates, toSubjectWeight } from './everyday-english.ts';
import {
  type ConceptWeigher,
  computeConceptRarity,
  computeRarity,
  createLessonMatcher,
  type PhraseLookup,
  rankLessons,
} from './lesson-ranking.ts';
import { loadOtherSubjects } from './other-subjects.ts';
import { collectDefinitionPassages, collectLessonPassages, type LessonPassage } from './passages.ts';
import { rateRelevance } from './relevance.ts';
import {
  getLessonIntroduction,
  type LessonSearchAnswer,
  MAX_ANSWERS,
  type PassageSearchHit,
  selectBestLessonPassage,
} from './search-answer.ts';
import { blendHits, createSemanticIndex } from './semantic-search.ts';
import {
  createSynonymExpander,
  extractSearchStems,
  type SearchTermVariant,
  toBigrams,
  tokenizeForSearch,
} from './terms.ts';

interface LessonSearchResult {
  /**
   * One answer for each of the best three lessons, best first, or only one if its lesson clearly wins. There are none
   * if the course doesn't cover the question.
   */
  readonly answers: readonly LessonSearchAnswer[];
  /** The best three lessons, even if one clearly wins. It is empty if `answers` is. */
  readonly topLessons: readonly Lesson[];
  /** The best passages of the lessons in `answers`, starting with the answers' own. */
  readonly sources: readonly LessonPassage[];
  /** The words of the question that no lesson uses. */
  readonly unknownWords: readonly string[];
  /** It is `keywords` if there is no model, or if the model or the passages' vectors weren't ready. */
  readonly method: 'keywords' | 'meaning and keywords';
  /** Whether even the best answer may be about something else. */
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
  /** Returns whether the text has a lesson's name or a glossary term that is rare in conversation. */
  hasTechnicalTerm(text: string): Promise<boolean>;
}

/** Any further words of a question are ignored. */
const MAX_QUERY_WORDS = 40;
/** A single question looks up each of its phrases several times. The cache has room for those of the costliest one. */
const MAX_CACHED_SCORES = 80_000;
/** A phrase that no passage has takes about as much memory as this many scores. */
const PHRASE_OVERHEAD = 10;
const MAX_SOURCES = 8;
/** A lesson clearly wins if no other reaches this fraction of its score. */
const MIN_RUNNER_UP_RATIO = 0.5;
const MAX_TYPO_CANDIDATES = 5;
/** Per million spoken words. */
const MIN_REAL_WORD_RATE = 1;
const MIN_LENGTH_FOR_TWO_EDITS = 9;
/** A word has this weight if the course uses it about 30 times as often as conversation does. */
const MIN_TECHNICAL_TERM_WEIGHT = 0.98;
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
  const everydayRates = await loadEverydayRates();
  const otherSubjects = await loadOtherSubjects(find);
  const isRealWord = (stem: string) =>
    otherSubjects.has(stem) || (everydayRates.get(stem) ?? 0) >= MIN_REAL_WORD_RATE;
  const measureKeyness = createKeynessMeasure(everydayRates, find, passages.length);
  const weighConcept: ConceptWeigher = (variants) => toSubjectWeight(measureKeyness(variants));
  const matchLessons = createLessonMatcher(passages, find, weighConcept);
  const expandSynonyms = createSynonymExpander();
  const isIndexed = (variants: readonly SearchTermVariant[]) =>
    variants.some(({ terms }) => find(terms).size > 0);
  const findUnknownWords = (words: readonly string[]) =>
    expandSynonyms(words.map(getWordStem)).flatMap((variants, i) =>
      isIndexed(variants) ? [] : getElementOrThrow(words, i),
    );
  const searchStems = (stems: readonly string[], bigrams = toBigrams(stems)) =>
    scorePassages(expandSynonyms(stems), bigrams, find, passages, weighConcept);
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
    async hasTechnicalTerm(text) {
      const stems = extractSearchStems(text).slice(0, MAX_QUERY_WORDS);
      await prefetch(stems);
      return [...matchLessons(expandSynonyms(stems)).values()].some(
        ({ termWeights }) => Math.max(...termWeights) >= MIN_TECHNICAL_TERM_WEIGHT,
      );
    },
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
      const corrections = await mapYielding(queryWords, (word, i) =>
        // A real word, such as "poem", is not a typo just because no lesson uses it.
        unknownWords.includes(word) && !isRealWord(getWordStem(word))
          ? correctTypo(word, [queryWords[i - 1], queryWords[i + 1]], vocabulary, find)
          : [word],
      );
      const words = corrections.flat();
      const unknown = [...new Set(findUnknownWords(words))];
      const stems = words.filter((word) => !unknown.includes(word)).map(getWordStem);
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
      const matches = matchLessons(concepts);
      const bestVocabularyScore = Math.max(0, ...[...matches.values()].map((match) => match.vocabulary));
      const weights = WHOLE_LESSON_WEIGHTS[method];
      const ranking = rankLessons(
        course.lessons,
        hits,
        concepts,
        (lesson) =>
          (weights.vocabulary * (matches.get(lesson)?.vocabulary ?? 0)) / (bestVocabularyScore || 1) +
          weights.meaning * (similarities?.lessonSimilarities.get(lesson) ?? 0),
      );
      const [best] = ranking;
      const noAnswer: LessonSearchResult = {
        answers: [],
        topLessons: [],
        sources: [],
        unknownWords: unknown,
        method,
      };
      if (!best) return noAnswer;
      const measuredRelevance = rateRelevance({
        words: stems.map((stem, i) => ({
          keyness: measureKeyness(getElementOrThrow(concepts, i)),
          passageCount: find([stem]).size,
          everydayRate: everydayRates.get(stem) ?? 0,
        })),
        passageScore: keywordHits[0]?.score ?? 0,
        vocabulary: bestVocabularyScore,
        termWords: sum(matches.get(best.lesson)?.termWeights ?? []),
        otherTerms: otherSubjects.countTerms(words.map(getWordStem)),
        similarity: similarities && Math.max(...similarities.passageSimilarities.values()),
      });
      const relevance = best.matchesWholeQuery && unknown.length === 0 ? 'close' : measuredRelevance;
      if (relevance === 'none') return noAnswer;
      const leaders = ranking.slice(0, MAX_ANSWERS);
      const hasClearWinner =
        relevance === 'close' &&
        leaders.slice(1).every(({ score }) => score < MIN_RUNNER_UP_RATIO * best.score);
      const answers = await mapYielding(
        hasClearWinner ? [best] : leaders,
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
      const quoted = answers.map(({ passage }) => passage);
      const supporting = hits
        .map(({ passage }) => passage)
        .filter((passage) => passage.page && quoted.some(({ lesson }) => lesson === passage.lesson));
      return {
        answers,
        topLessons: leaders.map(({ lesson }) => lesson),
        sources: [...new Set([...quoted, ...supporting])].slice(0, MAX_SOURCES),
        unknownWords: unknown,
        method,
        isLooseMatch: relevance === 'loose',
      };
    },
  };
}

/** Like `map`, but lets other requests run before each item. */
async function mapYielding<T, R>(
  items: readonly T[],
  transform: (item: T, index: number) => R,
): Promise<R[]> {
  const results: R[] = [];
  for (const [index, item] of items.entries()) {
    await setImmediate();
    results.push(transform(item, index));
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

/**
 * Returns a word one edit away that forms a known phrase with a neighbor. Failing that, it splits two words that were
 * run together, or returns the most common word that is one edit away, or two for a long word.
 */
function correctTypo(
  word: string,
  [previous, next]: readonly (string | undefined)[],
  vocabulary: readonly string[],
  find: PhraseLookup,
): string[] {
  if (word.length < 3 || word.length > 25) return [word];
  const isPhrase = (...words: string[]) => find(words.map(getWordStem)).size > 0;
  const candidates = vocabulary
    .filter((other) => other[0] === word[0] && isOneEditAway(word, other))
    .slice(0, MAX_TYPO_CANDIDATES);
  const fitting = candidates.find(
    (other) => (previous && isPhrase(previous, other)) || (next && isPhrase(other, next)),
  );
  if (fitting) return [fitting];
  // Almost any short word is one edit away from another, so it is corrected only with the support of a neighbor.
  if (word.length < 5) return [word];
  for (let at = 2; at < word.length - 1; at++) {
    const halves = [word.slice(0, at), word.slice(at)];
    if (isPhrase(...halves)) return halves;
  }
  const isTwoEditsAway = (other: string) =>
    word.length >= MIN_LENGTH_FOR_TWO_EDITS &&
    other.startsWith(word.slice(0, 2)) &&
    Math.abs(other.length - word.length) <= 2 &&
    computeEditDistance(word, other) <= 2;
  return [candidates[0] ?? vocabulary.find(isTwoEditsAway) ?? word];
}

function scorePassages(
  concepts: readonly SearchTermVariant[][],
  bigrams: readonly string[],
  find: PhraseLookup,
  passages: readonly LessonPassage[],
  weighConcept: ConceptWeigher,
): PassageSearchHit[] {
  const hits = passages.map((passage): PassageSearchHit => ({ passage, score: 0, queryCoverage: 0 }));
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
