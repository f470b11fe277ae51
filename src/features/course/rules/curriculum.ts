/** Builds the curriculum, the glossary and the search index on first use, once for each set of content. */

import type { ScenarioRegistry } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { type Curriculum, type Lesson, loadCurriculum } from '../../../content/lessons/curriculum.ts';
import { loadGlossary } from '../../../content/lessons/glossary.ts';
import type { Question, QuestionBank } from '../../../content/questions/index.ts';
import { listUnits } from '../../../content/syllabus.ts';
import type { LessonSearch } from './search/lesson-search.ts';

export type { Curriculum, Lesson } from '../../../content/lessons/curriculum.ts';
export type { LessonPage } from '../../../content/lessons/pages.ts';

export interface CourseContent {
  readonly scenarios: ScenarioRegistry;
  readonly learning: { readonly bank: QuestionBank };
}

export function memoizePerContent<T>(create: (content: CourseContent) => T): (content: CourseContent) => T {
  const cache = new WeakMap<QuestionBank, Map<string, T>>();
  return (content) => {
    const { bank } = content.learning;
    const byScenarios = cache.get(bank) ?? new Map<string, T>();
    cache.set(bank, byScenarios);
    const key = content.scenarios.ids.join();
    if (!byScenarios.has(key)) byScenarios.set(key, create(content));
    return requireDefined(byScenarios.get(key), 'the cached value');
  };
}

export const getCurriculum = memoizePerContent(
  ({ scenarios, learning }): Curriculum => loadCurriculum(scenarios, learning.bank),
);

/** Maps question IDs to their lessons. Matching them all takes over 20 ms, which is too long for each request. */
export const getQuestionLessons = memoizePerContent((content) => {
  const { findLessonForQuestion } = getCurriculum(content);
  return new Map(
    content.learning.bank.allQuestions.map((question) => [question.id, findLessonForQuestion(question)]),
  );
});

/** Groups the bank's questions by their lessons. */
export const getLessonQuestions = memoizePerContent(
  (content): ReadonlyMap<Lesson | undefined, readonly Question[]> => {
    const lessons = getQuestionLessons(content);
    return Map.groupBy(content.learning.bank.questions, ({ id }) => lessons.get(id));
  },
);

export const getGlossary = memoizePerContent((content) => loadGlossary(getCurriculum(content)));

export const getLessonSearch = memoizePerContent(async (content): Promise<LessonSearch> => {
  const { createLessonSearch } = await import('./search/lesson-search.ts');
  return createLessonSearch(getCurriculum(content), content.learning.bank, getGlossary(content));
});

/**
 * Returns the section that the syllabus or the question's header names, or `undefined` if neither does. Nothing is
 * guessed, because a section that shares a question's words often doesn't teach its answer.
 */
export function findQuestionSection(question: Question, course: Curriculum) {
  const section =
    listUnits()
      .flatMap(({ questions }) => questions)
      .find(({ id }) => id === question.id)?.section ?? question.section;
  if (!section) return undefined;
  const lesson = course.get(section.lessonId);
  const page = lesson?.pages.find(({ id }) => id === section.pageId);
  return lesson && page && { lesson, page };
}
