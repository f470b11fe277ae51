import type { PlanApi, ProgressApi } from '../../src/features/plan/api.ts';
import type { QuizApi, QuizRequest } from '../../src/features/practice/api.ts';
import { createApiClient } from '../lib/api.ts';

export const quizApi = createApiClient<QuizApi & ProgressApi & PlanApi>();

/** Starts a session. A `lesson` or a `unit` takes precedence over the other options, except that a lesson narrows the `weak` mode. */
export async function startQuiz({
  lesson,
  unit,
  ...request
}: QuizRequest & { readonly lesson?: string; readonly unit?: string }): Promise<
  QuizApi['quiz/start']['output']
> {
  if (unit) return { item: await quizApi.call('plan/quiz', { unit }) };
  if (lesson && request.mode === 'weak') return quizApi.call('progress/practice-lesson', { lesson });
  return lesson ? { item: await quizApi.call('plan/quiz', { lesson }) } : quizApi.call('quiz/start', request);
}
