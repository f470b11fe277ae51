/** Ranks the lessons for a question by their best passages, their vocabulary as a whole and their names. */

import { sumBy } from 'es-toolkit/math';
import type { Lesson } from '../../content/lessons/curriculum.ts';
import { getElementOrThrow, getOrThrow } from '../../lib/invariants.ts';
import type { LessonPassage } from './passages.ts';
import type { PassageSearchHit } from './search-answer.ts';
import { extractSearchStems, type SearchTermVariant } from './terms.ts';

/** This boost applies to a lesson that the question mentions by name. */
const NAMED_LESSON_BOOST = 1.3;
/** The weights with which a lesson's best passages add to its score, in rank order. */
const TOP_PASSAGE_WEIGHTS = [1, 0.4, 0.25, 0.15, 0.1];
/** The weight of a lesson's own rate of a word, relative to the course's rate. */
const LESSON_RATE_WEIGHT = 0.5;
/** These occurrences are added to the course's count of every word, so that a single mention isn't decisive. */
const PRIOR_OCCURRENCES = 2;

interface RankedLesson {
  readonly lesson: Lesson;
  /** The stems of the name by which the question mentions the lesson. It is empty if the question doesn't. */
  readonly matchedNameStems: readonly string[];
  /** Whether the question is nothing but the lesson's name. */
  readonly matchesWholeQuery: boolean;
  readonly score: number;
}

/**
 * Returns the lessons that are worth offering, best first.
 *
 * @param hits The matching passages, best first.
 * @param concepts The variants of each word in the question.
 * @param scoreWholeLesson Its result is added to the score of the lesson's best passages, which is at most 1.
 */
export function rankLessons(
  lessons: readonly Lesson[],
  hits: readonly PassageSearchHit[],
  concepts: readonly SearchTermVariant[][],
  scoreWholeLesson: (lesson: Lesson) => number,
): RankedLesson[] {
  const queryTerms = concepts.flat().flatMap(({ terms, weight }) => (weight > 0.5 ? terms : []));
  const hitsByLesson = new Map(
    lessons.map((lesson) => [lesson, hits.filter((hit) => hit.passage.lesson === lesson)]),
  );
  const getSupport = (lesson: Lesson) =>
    sumBy(TOP_PASSAGE_WEIGHTS, (share, i) => share * (hitsByLesson.get(lesson)?.[i]?.score ?? 0));
  const bestSupport = Math.max(...lessons.map(getSupport)) || 1;
  return lessons
    .map((lesson) => {
      const isOverview = !lesson.scenario && !lesson.isFundamental;
      const name =
        (isOverview ? [lesson.topic.id] : [lesson.id, lesson.scenario?.id ?? lesson.id])
          .map(extractSearchStems)
          .find((stems) => stems.every((stem) => queryTerms.includes(stem))) ?? [];
      const matchesWholeQuery =
        name.length > 0 && concepts.every(([own]) => name.includes(own?.terms[0] ?? ''));
      const weight = name.length > 0 && !isOverview ? NAMED_LESSON_BOOST : 1;
      const score = weight * (getSupport(lesson) / bestSupport + scoreWholeLesson(lesson));
      return {
        lesson,
        matchedNameStems: isOverview && !matchesWholeQuery ? [] : name,
        matchesWholeQuery,
        score,
      };
    })
    .sort((a, b) => Number(b.matchesWholeQuery) - Number(a.matchesWholeQuery) || b.score - a.score)
    .filter(({ score }, _, ranked) => score > getElementOrThrow(ranked, 0).score / 10);
}

/**
 * Scores each lesson by how much more often it uses the question's words than the course does.
 * This is query likelihood with Jelinek-Mercer smoothing. Unlike a passage's score, it rewards words that are pages apart.
 */
export function scoreLessonVocabulary(
  concepts: readonly SearchTermVariant[][],
  find: PhraseLookup,
  passages: readonly LessonPassage[],
): Map<Lesson, number> {
  const add = (totals: Map<Lesson, number>, lesson: Lesson, amount: number) =>
    totals.set(lesson, (totals.get(lesson) ?? 0) + amount);
  const sizes = new Map<Lesson, number>();
  for (const { lesson } of passages) add(sizes, lesson, 1);
  const scores = new Map<Lesson, number>();
  for (const variants of concepts) {
    const counts = new Map<Lesson, number>();
    for (const { terms, weight } of variants)
      for (const id of find(terms).keys()) add(counts, getElementOrThrow(passages, id).lesson, weight);
    const courseRate =
      [...counts.values()].reduce((sum, count) => sum + count, PRIOR_OCCURRENCES) / passages.length;
    for (const [lesson, count] of counts)
      add(
        scores,
        lesson,
        Math.log(1 + (LESSON_RATE_WEIGHT * count) / getOrThrow(sizes, lesson) / courseRate),
      );
  }
  return scores;
}

/** Returns the scores of the passages that contain these stems consecutively, keyed by passage index. */
export type PhraseLookup = (terms: readonly string[]) => ReadonlyMap<number, number>;
