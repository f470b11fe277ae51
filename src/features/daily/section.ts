/** Links a question, whether a channel's or a learner's own, to the lesson section that explains it. */

import { crossFeatureActions, fitButtonLabel } from '../../bot/links.ts';
import type { Question } from '../../content/questions/index.ts';
import { findQuestionSection, getCurriculum } from '../course/index.ts';
import type { DailyViewServices } from './services.ts';

/** Returns a button and a web path for the section that explains a question, if there is one. A pair shares a section. */
export function findSectionLink(
  question: Question,
  context: Pick<DailyViewServices, 'scenarios' | 'learning'>,
) {
  const original = (question.twinOf && context.learning.bank.get(question.twinOf)) || question;
  const curriculum = getCurriculum(context);
  const section = findQuestionSection(original, curriculum);
  if (!section) return undefined;
  const { lesson, page } = section;
  // A heading that several lessons have, such as "Trade-offs", doesn't say what it is about.
  const isGeneric = curriculum.lessons.some(
    (other) => other.id !== lesson.id && other.pages.some(({ title }) => title === page.title),
  );
  return {
    button: {
      action: crossFeatureActions.learn.open.id({ lessonId: lesson.id, pageId: page.id }),
      label: fitButtonLabel(`Read: ${isGeneric ? lesson.title : page.title}`),
    },
    path: `/learn/${lesson.id}#${page.id}`,
  };
}
