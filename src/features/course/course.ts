/** Builds the curriculum, the glossary and the search index on first use, once for each question bank. */

import type { ScenarioRegistry } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { type Curriculum, loadCurriculum } from '../../content/lessons/curriculum.ts';
import { loadGlossary } from '../../content/lessons/glossary.ts';
import type { QuestionBank } from '../../content/questions/index.ts';
import type { LessonSearch } from './search.ts';

export type { Curriculum, Lesson } from '../../content/lessons/curriculum.ts';
export type { LessonPage } from '../../content/lessons/pages.ts';

export interface CourseContent {
  readonly scenarios: ScenarioRegistry;
  readonly learning: { readonly bank: QuestionBank };
}

function memoizePerBank<T>(create: (content: CourseContent) => T): (content: CourseContent) => T {
  const cache = new WeakMap<QuestionBank, T>();
  return (content) => {
    const { bank } = content.learning;
    if (!cache.has(bank)) cache.set(bank, create(content));
    return requireDefined(cache.get(bank), 'the cached value');
  };
}

export const getCurriculum = memoizePerBank(
  ({ scenarios, learning }): Curriculum => loadCurriculum(scenarios, learning.bank),
);

export const getGlossary = memoizePerBank((content) => loadGlossary(getCurriculum(content)));

export const getLessonSearch = memoizePerBank(async (content): Promise<LessonSearch> => {
  const { createLessonSearch } = await import('./search.ts');
  return createLessonSearch(getCurriculum(content), content.learning.bank, getGlossary(content));
});
