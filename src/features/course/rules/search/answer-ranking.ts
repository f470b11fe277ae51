/**
 * Ranks the answers to a question. Keywords find the candidates. The order then depends most on whether an answer is
 * known to answer a question like this one, because the text that repeats a question's words often only raises it.
 */
import { setImmediate } from 'node:timers/promises';
import { getElementOrThrow } from '@quorum/util';
import { sum, sumBy } from 'es-toolkit/math';
import type { Curriculum } from '../../../../content/lessons/curriculum.ts';
import type { Glossary } from '../../../../content/lessons/glossary.ts';
import { getProblemCatalog } from '../../../../content/problems/index.ts';
import type { QuestionBank } from '../../../../content/questions/index.ts';
import {
  type Answer,
  type AnswerDraft,
  type AnswerKind,
  collectLessonAnswers,
  collectProblemAnswers,
  loadListedQuestions,
} from './answers.ts';
import type { RankedLesson } from './lesson-ranking.ts';
import type { LessonPassage, PassageSearchHit } from './passages.ts';
import { extractSearchStems, type SearchTermVariant } from './terms.ts';
import {
  type ConceptWeigher,
  computeConceptRarity,
  computeRarity,
  createTextIndex,
  type PhraseLookup,
  scorePassages,
  stripCommandsAndUrls,
} from './text-index.ts';

interface AnswerQuery {
  readonly text: string;
  /** The variants of each word in the question. */
  readonly concepts: readonly SearchTermVariant[][];
  readonly bigrams: readonly string[];
  /** The matching passages and lessons, best first. */
  readonly passageHits: readonly PassageSearchHit[];
  readonly lessons: readonly RankedLesson[];
}

export interface RankedAnswer {
  readonly answer: Answer;
  readonly score: number;
}

interface AnswerIndex {
  readonly answers: ReadonlyMap<string, Answer>;
  readonly find: PhraseLookup;
  /** Returns the eligible answers that match, best first. */
  rank(query: AnswerQuery, isEligible: (answer: Answer) => boolean): RankedAnswer[];
}

interface IndexedAnswer {
  readonly answer: Answer;
  readonly searchWeight: 1;
  /** The stems of its lesson's or problem's names, as `toPhrase` joins them. */
  readonly context: string;
  readonly phrasings: readonly { readonly text: string; readonly phrase: string }[];
}

const MAX_CANDIDATES = 50;
/**
 * Each signal ranges from 0 to 1. These weights and the next were fitted by softmax regression to the questions in
 * `tests/fixtures/search-queries`, labeled with the answers that fit.
 */
const WEIGHTS = {
  keywords: 2.9,
  similarity: 3.8,
  phrasingCoverage: 3.6,
  wording: 4,
  lesson: 2.1,
  passage: 0.7,
};
/** A question that only names a lesson is answered by that lesson's introduction. */
const INTRODUCTION_SCORE = 4;
/** What was written for a narrower question must match better than a section does. */
const KIND_SCORES: Readonly<Record<AnswerKind, number>> = {
  section: 0,
  'deep-dive': 0.3,
  note: -0.6,
  example: -0.7,
  agenda: -0.7,
  'self-check': -1.3,
  quiz: -1.4,
  'follow-up': -1.5,
};

export async function createAnswerIndex(
  course: Curriculum,
  bank: QuestionBank,
  glossary: Glossary,
  weighConcept: ConceptWeigher,
): Promise<AnswerIndex> {
  const { add, find } = createTextIndex();
  const listed = loadListedQuestions();
  const entries: IndexedAnswer[] = [];
  /** How many answers have each stem in their phrasings. */
  const stemCounts = new Map<string, number>();
  async function addAll(drafts: readonly AnswerDraft[]): Promise<void> {
    for (const { answer, context, phrasings, body } of drafts) {
      add(context, phrasings.join(' '), stripCommandsAndUrls(body));
      const stems = phrasings.map(extractSearchStems);
      for (const stem of new Set(stems.flat())) stemCounts.set(stem, (stemCounts.get(stem) ?? 0) + 1);
      entries.push({
        answer,
        searchWeight: 1,
        context: toPhrase(extractSearchStems(context)),
        phrasings: phrasings.map((text, i) => ({ text, phrase: toPhrase(getElementOrThrow(stems, i)) })),
      });
      // Yield to the event loop so that other requests are served in the meantime.
      if (entries.length % 5 === 0) await setImmediate();
    }
  }
  for (const lesson of course.lessons)
    await addAll(collectLessonAnswers(lesson, course, bank, glossary, listed));
  for (const problem of getProblemCatalog().problems) await addAll(collectProblemAnswers(problem, listed));
  const weighStems = (stems: readonly string[]) =>
    sumBy([...new Set(stems)], (stem) => computeRarity(stemCounts.get(stem) ?? 0, entries.length));

  /**
   * Returns a function that compares the question with an answer's phrasings. `similarity` is to the closest one that
   * is a question, and `phrasingCoverage` is how much of the question they cover together.
   */
  function createPhrasingMatcher({ text, concepts }: AnswerQuery) {
    const words = toWordSet(text);
    const weights = concepts.map(
      (variants) => weighConcept(variants) * computeConceptRarity(variants, find, entries.length),
    );
    const phrases = concepts.map((variants) =>
      variants.map((variant) => ({ ...variant, phrase: toPhrase(variant.terms) })),
    );
    const findVariants = (phrase: string) =>
      phrases.map((variants) => variants.find((variant) => phrase.includes(variant.phrase)));
    const measureCoverage = (matches: readonly ReturnType<typeof findVariants>[]) =>
      sumBy(weights, (weight, i) => weight * Math.max(...matches.map((match) => match[i]?.weight ?? 0))) /
      sum(weights);
    return ({ context, phrasings }: IndexedAnswer) => {
      // A phrasing need not repeat the name of its lesson.
      const inContext = findVariants(context);
      const matches = phrasings.map(({ phrase }) => findVariants(phrase));
      const similarities = phrasings.map((phrasing, i) => {
        const match = getElementOrThrow(matches, i);
        const sharedStems = match.flatMap((variant) =>
          variant && variant.weight > 0.5 ? variant.terms : [],
        );
        if (sharedStems.length === 0 || !phrasing.text.endsWith('?')) return 0;
        const precision = weighStems(sharedStems) / weighStems(phrasing.phrase.trim().split(' '));
        return measureCoverage([inContext, match]) * Math.sqrt(precision);
      });
      return {
        similarity: Math.max(0, ...similarities),
        phrasingCoverage: measureCoverage([inContext, ...matches]),
        wording: Math.max(0, ...phrasings.map((phrasing) => computeOverlap(words, toWordSet(phrasing.text)))),
      };
    };
  }

  return {
    answers: new Map(entries.map(({ answer }) => [answer.id, answer])),
    find,
    rank(query, isEligible) {
      const { concepts, bigrams, passageHits, lessons } = query;
      const hits = scorePassages(concepts, bigrams, find, entries, weighConcept)
        .filter(({ passage }) => isEligible(passage.answer))
        .slice(0, MAX_CANDIDATES);
      const namedLesson = lessons.find(({ matchesWholeQuery }) => matchesWholeQuery)?.lesson;
      const matchPhrasings = createPhrasingMatcher(query);
      return hits
        .map((hit): RankedAnswer => {
          const { answer } = hit.passage;
          const { similarity, phrasingCoverage, wording } = matchPhrasings(hit.passage);
          const score =
            KIND_SCORES[answer.kind] +
            (namedLesson && answer.page === namedLesson.pages[0] ? INTRODUCTION_SCORE : 0) +
            WEIGHTS.keywords * findRelativeScore(hits, (one) => one === hit) +
            WEIGHTS.similarity * similarity +
            WEIGHTS.phrasingCoverage * phrasingCoverage +
            WEIGHTS.wording * wording +
            WEIGHTS.lesson * findRelativeScore(lessons, ({ lesson }) => lesson === answer.lesson) +
            WEIGHTS.passage * findRelativeScore(passageHits, ({ passage }) => isPartOf(passage, answer));
          return { answer, score };
        })
        .sort((a, b) => b.score - a.score);
    },
  };
}

/** Returns the first matching item's score as a fraction of the best item's, or 0 if none matches. */
const findRelativeScore = <Item extends { readonly score: number }>(
  bestFirst: readonly Item[],
  isMatch: (item: Item) => boolean,
): number => (bestFirst.find(isMatch)?.score ?? 0) / (bestFirst[0]?.score || 1);

const isPartOf = ({ page, question, markdown }: LessonPassage, answer: Answer): boolean =>
  page
    ? page === answer.page &&
      (answer.markdown.startsWith(page.markdown) || markdown.includes(answer.markdown))
    : question !== undefined && question === answer.question;

/** The spaces at both ends let `includes` find whole stems. */
const toPhrase = (stems: readonly string[]): string => ` ${stems.join(' ')} `;

/** Stop words are kept, because they tell "how does it work?" from "when should I use it?" */
const toWordSet = (text: string): Set<string> => new Set(text.toLowerCase().match(/[\p{L}\p{N}]+/gu));

/** Returns the Dice coefficient. */
const computeOverlap = (a: ReadonlySet<string>, b: ReadonlySet<string>): number =>
  (2 * [...a].filter((word) => b.has(word)).length) / (a.size + b.size || 1);
