/** Searches for a learner, without giving away an answer that counts toward a ranking or a certificate. */

import { DAY_MS } from '@quorum/util';
import { intersection, uniq } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { loadExposure } from '../../season/index.ts';
import type { LessonSearchResults } from '../api.ts';
import { getGlossary, getLessonSearch } from '../rules/curriculum.ts';
import type { Answer } from '../rules/search/answers.ts';
import type { LessonSearchResult } from '../rules/search/lesson-search.ts';
import { extractSearchStems, toBigrams } from '../rules/search/terms.ts';
import type { AnswerPolicyViewStore, CourseViewContext } from '../services.ts';

export const WITHHELD_ANSWER_MESSAGE =
  'That answer is unavailable while it’s part of an exam, an interview or an open question.';

/** This many pairs of adjacent words, apart from the most common ones, are about a sentence. */
const MIN_COPIED_BIGRAMS = 5;

/** @throws UserError if the words repeat an open daily question, which the best passage of a lesson would answer. */
async function assertNotOpenQuestion(
  words: string,
  { store, learning, now }: CourseViewContext,
): Promise<void> {
  const listBigrams = (text: string) => uniq(toBigrams(extractSearchStems(text)));
  const asked = listBigrams(words);
  if (asked.length < MIN_COPIED_BIGRAMS) return;
  for (const id of await store.dailyPosts.listOpenQuestions(now()))
    if (intersection(asked, listBigrams(learning.bank.get(id)?.prompt ?? '')).length >= MIN_COPIED_BIGRAMS)
      throw new UserError(
        'That is from a daily question that is still open, so I won’t give it away. Play it with `/daily`, and its verdict will explain it.',
      );
}

/** @throws UserError if the question is an open post's. */
export async function searchForLearner(
  question: string,
  context: CourseViewContext,
): Promise<LessonSearchResult> {
  await assertNotOpenQuestion(question, context);
  const search = await getLessonSearch(context);
  const maySee = await loadAnswerPolicy(context);
  const { reservedQuestionIds } = await loadExposure({ learner: context.learner }, context, context.now());
  return search.ask(question, {
    model: context.embeddings,
    isEligible: (answer) => maySee(answer) && !reservedQuestionIds.has(answer.question?.id ?? ''),
  });
}

/**
 * Returns whether the learner may see an answer now. The lessons are always open.
 *
 * An open daily question is withheld from everyone, because a member of its group could ask from an account that isn't
 * linked.
 */
export async function loadAnswerPolicy({
  store,
  learner,
  learning: { bank },
  now,
}: Pick<CourseViewContext, 'learner' | 'learning' | 'now'> & {
  readonly store: AnswerPolicyViewStore;
}): Promise<(answer: Pick<Answer, 'question' | 'problem'>) => boolean> {
  const at = now();
  const [isTakingExam, interview, dailyQuestions, quizQuestions] = await Promise.all([
    store.exams.isTakingExam(learner.id, at),
    store.interviews.findActive(learner.id),
    store.dailyPosts.listOpenQuestions(at),
    store.practiceSessions.listQuestionsSince(learner.id, at - DAY_MS),
  ]);
  // The explanation of a question gives away its twin.
  const originals = dailyQuestions.flatMap((id) => bank.get(id)?.twinOf ?? []);
  const questions = new Set([...dailyQuestions, ...originals, ...quizQuestions]);
  return ({ question, problem }) => {
    if (question) return !isTakingExam && !questions.has(question.id);
    return !problem || (!isTakingExam && problem.id !== interview?.state.problem);
  };
}

/** Searches as `/ask` does: the glossary first, and then the course. */
export async function searchLessons(
  question: string,
  context: CourseViewContext,
): Promise<LessonSearchResults> {
  const { answers, isClear } = await searchForLearner(question, context);
  const results = answers.map(({ title, source, markdown, lesson, page, pictureOffset, problem }) => ({
    title,
    source,
    markdown,
    location: lesson && { lessonId: lesson.id, pageId: page?.id },
    problemId: problem?.id,
    figure: page && pictureOffset !== undefined ? { id: page.id, offset: pictureOffset } : undefined,
  }));
  const entry = getGlossary(context).findEntry(question);
  if (!entry?.location) return { results, isClear };
  const { lesson, page } = entry.location;
  const location = { lessonId: lesson.id, pageId: page.id };
  return {
    results: [
      { title: entry.term, source: lesson.title, markdown: entry.definition, location },
      ...results.slice(0, 4),
    ],
    isClear: true,
  };
}
