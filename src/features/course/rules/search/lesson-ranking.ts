/** Ranks the lessons for a question. */

import { getElementOrThrow, getOrThrow } from '@quorum/util';
import { sum, sumBy } from 'es-toolkit/math';
import type { Lesson } from '../../../../content/lessons/curriculum.ts';
import type { LessonPassage, PassageSearchHit } from './passages.ts';
import { extractSearchStems, type SearchTermVariant } from './terms.ts';
import type { ConceptWeigher, PhraseLookup } from './text-index.ts';

/** The weights with which a lesson's best passages add to its score, in rank order. */
const TOP_PASSAGE_WEIGHTS = [1, 0.4, 0.25, 0.15, 0.1];
/** The weight of a lesson's own rate of a word, relative to the course's rate. */
const LESSON_RATE_WEIGHT = 0.5;
/** These occurrences are added to the course's count of every word, so that a single mention isn't decisive. */
const PRIOR_OCCURRENCES = 2;

/** How well a lesson as a whole matches a question. Unlike a passage's score, it rewards words that are pages apart. */
interface LessonMatch {
  /**
   * How much more often the lesson uses the question's words than the course does. This is query likelihood with
   * Jelinek-Mercer smoothing.
   */
  vocabulary: number;
  /** The weight of each word of the question that belongs to the lesson's name or one of its glossary terms. */
  readonly termWeights: number[];
}

export interface RankedLesson {
  readonly lesson: Lesson;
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
      return {
        lesson,
        matchesWholeQuery,
        score: getSupport(lesson) / bestSupport + scoreWholeLesson(lesson),
      };
    })
    .sort((a, b) => Number(b.matchesWholeQuery) - Number(a.matchesWholeQuery) || b.score - a.score)
    .filter(({ score }, _, ranked) => score > getElementOrThrow(ranked, 0).score / 10);
}

/** Returns a function that matches a question, given as the variants of each word, with every lesson that has one of them. */
export function createLessonMatcher(
  passages: readonly LessonPassage[],
  find: PhraseLookup,
  weighConcept: ConceptWeigher,
): (concepts: readonly SearchTermVariant[][]) => Map<Lesson, LessonMatch> {
  const sizes = new Map<Lesson, number>();
  for (const { lesson } of passages) sizes.set(lesson, (sizes.get(lesson) ?? 0) + 1);
  const glossaryTerms = passages.flatMap(({ lesson, heading, isDefinition }) =>
    isDefinition ? heading.split(', ').map((name) => ({ lesson, stems: extractSearchStems(name) })) : [],
  );
  for (const lesson of sizes.keys()) glossaryTerms.push({ lesson, stems: extractSearchStems(lesson.id) });
  return (concepts) => {
    const questionStems = concepts.map(([own]) => own?.terms[0] ?? '');
    const phrase = ` ${questionStems.join(' ')} `;
    const usedTerms = glossaryTerms.filter(({ stems }) => phrase.includes(` ${stems.join(' ')} `));
    const matches = new Map<Lesson, LessonMatch>();
    for (const [i, variants] of concepts.entries()) {
      const counts = new Map<Lesson, number>();
      for (const { terms, weight } of variants)
        for (const id of find(terms).keys()) {
          const { lesson } = getElementOrThrow(passages, id);
          counts.set(lesson, (counts.get(lesson) ?? 0) + weight);
        }
      const courseRate = (sum([...counts.values()]) + PRIOR_OCCURRENCES) / passages.length;
      const subjectWeight = weighConcept(variants);
      const stem = getElementOrThrow(questionStems, i);
      for (const [lesson, count] of counts) {
        const match = matches.get(lesson) ?? { vocabulary: 0, termWeights: [] };
        match.vocabulary +=
          subjectWeight * Math.log(1 + (LESSON_RATE_WEIGHT * count) / getOrThrow(sizes, lesson) / courseRate);
        if (usedTerms.some((term) => term.lesson === lesson && term.stems.includes(stem)))
          match.termWeights.push(subjectWeight);
        matches.set(lesson, match);
      }
    }
    return matches;
  };
}
