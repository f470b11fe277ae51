/** Searches for a learner, without giving away an answer that counts toward a ranking or a certificate. */
import { DAY_MS } from '@quorum/util';
import { loadExposure } from '../../season/index.ts';
import { getLessonSearch } from '../rules/curriculum.ts';
import type { Answer } from '../rules/search/answers.ts';
import type { LessonSearchResult } from '../rules/search/lesson-search.ts';
import type { AnswerPolicyViewStore, CourseContext, CourseViewContext } from '../services.ts';

export const WITHHELD_ANSWER_MESSAGE =
  'That answer is unavailable while it’s part of an exam, an interview or an open question.';

export async function searchForLearner(
  question: string,
  context: CourseContext,
): Promise<LessonSearchResult> {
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
