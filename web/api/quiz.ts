import type { PlanApi, ProgressApi } from '../../src/features/plan/api.ts';
import type { QuizApi, QuizRequest } from '../../src/features/practice/api.ts';
import { createApiClient } from '../lib/api.ts';

export const quizApi = createApiClient<QuizApi & ProgressApi & PlanApi>();

/** Starts a session. A `lesson` or a `unit` takes precedence over the other options. */
export async function startQuiz({
  lesson,
  unit,
  ...request
}: QuizRequest & { readonly lesson?: string; readonly unit?: string }): Promise<
  QuizApi['quiz/start']['output']
> {
  if (unit) return { item: await quizApi.call('plan/quiz', { unit }) };
  return lesson ? { item: await quizApi.call('plan/quiz', { lesson }) } : quizApi.call('quiz/start', request);
}
