/**
 * Finds what answers a plain-language question, in two steps. Short passages show whether the course covers it, and
 * which lessons do. With the local model, they are also scored by meaning. The whole answers that can be quoted are
 * then ranked with that evidence. `npm run -s eval -- ask` measures the accuracy.
 *
 * The indexes live on the main thread, beside the lessons that they point to. A search therefore reads a bounded number of
 * words, and yields to the event loop after each small step.
 */
import { setImmediate } from 'node:timers/promises';
import { computeEditDistance, getElementOrThrow } from '@quorum/util';
import { uniq, uniqBy } from 'es-toolkit/array';
import { once } from 'es-toolkit/function';
import { sum } from 'es-toolkit/math';
import type { Curriculum, Lesson } from '../../../../content/lessons/curriculum.ts';
import type { Glossary } from '../../../../content/lessons/glossary.ts';
import { getWordStem, isOneEditAway, type QuestionBank } from '../../../../content/questions/index.ts';
import type { EmbeddingModel } from '../../../../infra/embeddings/index.ts';
import { createAnswerIndex, type RankedAnswer } from './answer-ranking.ts';
import type { Answer } from './answers.ts';
import { createKeynessMeasure, loadEverydayRates, toSubjectWeight } from './everyday-english.ts';
import { createLessonMatcher, type RankedLesson, rankLessons } from './lesson-ranking.ts';
import { loadOtherSubjects } from './other-subjects.ts';
import { collectDefinitionPassages, collectLessonPassages, type LessonPassage } from './passages.ts';
import { rateRelevance } from './relevance.ts';
import { blendHits, createSemanticIndex } from './semantic-search.ts';
import { createSynonymExpander, extractSearchStems, toBigrams, tokenizeForSearch } from './terms.ts';
import {
  type ConceptWeigher,
  createTextIndex,
  type PhraseLookup,
  scorePassages,
  stripCommandsAndUrls,
} from './text-index.ts';

export interface LessonSearchResult {
  /** Up to five answers, best first. There are none if the course doesn't cover the question. */
  readonly answers: readonly Answer[];
  /** Whether the first answer is good enough to quote. Otherwise, the learner should choose among the titles. */
  readonly isClear: boolean;
  /**
   * Whether the words are surely about the course. Otherwise, the answers fit only if the learner meant to search it,
   * because "what did I miss?" matches cache misses.
   */
  readonly isOnTopic: boolean;
  /** The lessons of the best three answers that come from different ones. It is empty if `answers` is. */
  readonly topLessons: readonly Lesson[];
  /** The words of the question that no lesson uses. */
  readonly unknownWords: readonly string[];
  /** It is `keywords` if there is no model, or if the model or the passages' vectors weren't ready. */
  readonly method: 'keywords' | 'meaning and keywords';
}

interface SearchOptions {
  readonly model?: EmbeddingModel;
  /** Other answers are left out. By default, only those on a lesson's pages are eligible. */
  readonly isEligible?: (answer: Answer) => boolean;
}

export interface LessonSearch {
  ask(question: string, options?: SearchOptions): Promise<LessonSearchResult>;
  findAnswer(id: string): Promise<Answer | undefined>;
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
/** A duration says nothing about the subject, and its "min" is not that of a count-min sketch. */
const DURATION_PATTERN = /\b\d+ ?min\b/gi;
const MAX_ANSWERS = 5;
/**
 * The score that an answer needs in order to be quoted, by how well the question matches the course. On the tuning sets,
 * about half of the answers just below `close` and `loose` were wrong.
 */
const MIN_SCORES = { close: 7.5, loose: 9, everyday: 11.3 };
const MAX_TYPO_CANDIDATES = 5;
/** Per million spoken words. */
const MIN_REAL_WORD_RATE = 1;
const MIN_LENGTH_FOR_TWO_EDITS = 9;
/** A word has this weight if the course uses it about 30 times as often as conversation does. */
const MIN_TECHNICAL_TERM_WEIGHT = 0.98;
/** How much a lesson as a whole adds to the score of its best passages, which is at most 1. */
const WHOLE_LESSON_WEIGHTS = {
  keywords: { vocabulary: 1.2, meaning: 0 },
  'meaning and keywords': { vocabulary: 0.8, meaning: 0.5 },
};

export async function createLessonSearch(
  course: Curriculum,
  bank: QuestionBank,
  glossary: Glossary,
): Promise<LessonSearch> {
  const { passages, vocabulary, find } = await buildIndex(course, bank, glossary);
  const semanticIndex = createSemanticIndex(passages);
  const everydayRates = await loadEverydayRates();
  const otherSubjects = loadOtherSubjects(find);
  const isRealWord = (stem: string) =>
    otherSubjects.has(stem) || (everydayRates.get(stem) ?? 0) >= MIN_REAL_WORD_RATE;
  const measureKeyness = createKeynessMeasure(everydayRates, find, passages.length);
  const weighConcept: ConceptWeigher = (variants) => toSubjectWeight(measureKeyness(variants));
  const matchLessons = createLessonMatcher(passages, find, weighConcept);
  const expandSynonyms = createSynonymExpander();
  const getAnswerIndex = once(() => createAnswerIndex(course, bank, glossary, weighConcept));
  const findUnknownWords = (words: readonly string[], lookups = [find]) =>
    expandSynonyms(words.map(getWordStem)).flatMap((variants, i) =>
      variants.some(({ terms }) => lookups.some((lookUp) => lookUp(terms).size > 0))
        ? []
        : getElementOrThrow(words, i),
    );
  const searchStems = (stems: readonly string[], bigrams = toBigrams(stems)) =>
    scorePassages(expandSynonyms(stems), bigrams, find, passages, weighConcept);
  /** Queries the indexes for one phrase at a time, so that scoring finds them all in the cache. */
  const prefetch = (stems: readonly string[], bigrams: readonly string[] = [], lookups = [find]) =>
    mapYielding(
      [
        ...expandSynonyms(stems)
          .flat()
          .map(({ terms }) => terms),
        ...bigrams.map((bigram) => [bigram]),
      ],
      (terms) => lookups.map((lookUp) => lookUp(terms)),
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
    findAnswer: async (id) => (await getAnswerIndex()).answers.get(id),
    async ask(question, { model, isEligible = ({ page }: Answer) => page !== undefined } = {}) {
      const similarities = model && (await semanticIndex.compare(question, model));
      const method = similarities ? 'meaning and keywords' : 'keywords';
      const typedWords = tokenizeForSearch(question.replace(DURATION_PATTERN, '')).slice(0, MAX_QUERY_WORDS);
      const answerIndex = await getAnswerIndex();
      const lookups = [find, answerIndex.find];
      await prefetch(typedWords.map(getWordStem), [], lookups);
      const queryWords = typedWords
        // An unfamiliar quantity, such as "50GB", says nothing about the subject.
        .filter((word) => !/^\d/.test(word) || findUnknownWords([word]).length === 0);
      const unknownWords = findUnknownWords(queryWords, lookups);
      const corrections = await mapYielding(queryWords, (word, i) =>
        // A real word, such as "poem", is not a typo just because no lesson uses it.
        unknownWords.includes(word) && !isRealWord(getWordStem(word))
          ? correctTypo(word, [queryWords[i - 1], queryWords[i + 1]], vocabulary, find)
          : [word],
      );
      const words = corrections.flat();
      const unknown = [...new Set(findUnknownWords(words, lookups))];
      const stems = words.filter((word) => !unknown.includes(word)).map(getWordStem);
      const comparedSides = question.split(/\b(?:vs|versus|or)\b/i);
      const bigrams =
        comparedSides.length > 1
          ? comparedSides.flatMap((side) => toBigrams(extractSearchStems(side))).slice(0, MAX_QUERY_WORDS)
          : toBigrams(stems);
      await prefetch(stems, bigrams, lookups);
      // A word that only an answer has would lower every passage's score.
      const absentFromPassages = findUnknownWords(words);
      const passageStems = words.filter((word) => !absentFromPassages.includes(word)).map(getWordStem);
      const keywordHits = searchStems(passageStems, bigrams);
      const hits = similarities ? blendHits(keywordHits, similarities.passageSimilarities) : keywordHits;
      await setImmediate();
      const concepts = expandSynonyms(passageStems);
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
        isClear: false,
        isOnTopic: false,
        topLessons: [],
        unknownWords: unknown,
        method,
      };
      const otherTerms = otherSubjects.countTerms(words.map(getWordStem));
      const measuredRelevance = rateRelevance({
        words: passageStems.map((stem, i) => ({
          keyness: measureKeyness(getElementOrThrow(concepts, i)),
          passageCount: find([stem]).size,
          everydayRate: everydayRates.get(stem) ?? 0,
        })),
        passageScore: keywordHits[0]?.score ?? 0,
        vocabulary: bestVocabularyScore,
        termWords: sum((best && matches.get(best.lesson)?.termWeights) ?? []),
        otherTerms,
        similarity: similarities && Math.max(...similarities.passageSimilarities.values()),
      });
      const relevance = best?.matchesWholeQuery && unknown.length === 0 ? 'close' : measuredRelevance;
      const ranked = answerIndex.rank(
        { text: question, concepts: expandSynonyms(stems), bigrams, passageHits: hits, lessons: ranking },
        isEligible,
      );
      const [first] = ranked;
      // A question in everyday words, such as "what should I draw first?", can still be one that a section answers.
      const minScore =
        unknown.length === 0 && otherTerms === 0 ? MIN_SCORES.everyday : Number.POSITIVE_INFINITY;
      if (!first || (relevance === 'none' && first.score < minScore)) return noAnswer;
      const hasCourseTerm = [...matches.values()].some(({ termWeights }) => termWeights.length > 0);
      const answers = selectVariedAnswers(ranked, ranking);
      return {
        answers,
        isClear: first.score >= MIN_SCORES[relevance === 'close' ? 'close' : 'loose'],
        isOnTopic:
          relevance === 'close' ||
          (relevance === 'loose' && (hasCourseTerm || first.score >= MIN_SCORES.everyday)),
        topLessons: uniq(
          [...answers, ...ranked.map(({ answer }) => answer)].flatMap(({ lesson }) => lesson ?? []),
        ).slice(0, 3),
        unknownWords: unknown,
        method,
      };
    },
  };
}

/** The best two answers are followed by one from each of the best lessons, so that the titles differ in subject. */
function selectVariedAnswers(ranked: readonly RankedAnswer[], lessons: readonly RankedLesson[]): Answer[] {
  // A section and its self-check would be offered under the same title.
  const answers = uniqBy(
    ranked.map(({ answer }) => answer),
    ({ source, title }) => `${source} ${title}`,
  );
  const bestOfLessons = lessons
    .slice(0, 3)
    .flatMap(({ lesson }) => answers.find((answer) => answer.lesson === lesson) ?? []);
  return uniq([...answers.slice(0, 2), ...bestOfLessons, ...answers]).slice(0, MAX_ANSWERS);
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
  const { add, find } = createTextIndex();
  for (const lesson of course.lessons)
    for (const passage of [
      ...collectLessonPassages(lesson, course, bank),
      ...collectDefinitionPassages(lesson, glossary),
    ]) {
      const body = stripCommandsAndUrls(passage.markdown);
      add(`${lesson.id} ${lesson.title}`, passage.heading, `${body} ${passage.question?.prompt ?? ''}`);
      for (const word of tokenizeForSearch(body)) vocabulary.set(word, (vocabulary.get(word) ?? 0) + 1);
      // Yield to the event loop so that other requests are served in the meantime.
      if (passages.push(passage) % 10 === 0) await setImmediate();
    }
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
