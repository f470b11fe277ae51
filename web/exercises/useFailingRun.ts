import type { ExerciseDetails } from '../../src/features/exercises/api.ts';
import { exerciseApi } from '../api/exercises.ts';
import { LOAD_ONCE } from '../lib/api.ts';
import type { SavedSubmissionResult } from './useSubmission.ts';

/**
 * Loads the failing run of the given attempt, or else of the last submission. Returns undefined if that has no failing
 * run. The query's `key` changes with the run.
 */
export function useFailingRun(
  { attempts, attemptCount }: ExerciseDetails,
  result: SavedSubmissionResult | undefined,
  selectedAttemptId: string | null,
) {
  const [latest] = attempts;
  const { problem, verdict } = result?.report ?? {};
  const getLatestAttemptId = () => {
    if (result?.attempt) return verdict === 'fail' ? result.attempt.id : undefined;
    const isLatest = !result || (verdict === 'fail' && result.attemptCount === attemptCount);
    return isLatest && latest?.hasSavedRun ? latest.id : undefined;
  };
  const attemptId = selectedAttemptId ?? getLatestAttemptId();
  const errorRun =
    !attemptId && result && verdict === 'error' && problem?.run
      ? { ...result.solution, ...problem.run }
      : null;
  // A replay occupies the grader, and always gives the same result.
  const attemptQuery = exerciseApi.useQuery(
    'exercise/replay-attempt',
    attemptId ? { attemptId } : null,
    LOAD_ONCE,
  );
  const errorQuery = exerciseApi.useQuery('exercise/replay-error', errorRun, LOAD_ONCE);
  if (!attemptId && !errorRun) return undefined;
  const { data, error, mutate } = attemptId ? attemptQuery : errorQuery;
  return { key: attemptId ?? `error ${result?.attemptCount}`, data, error, retry: () => void mutate() };
}

export type FailingRunQuery = NonNullable<ReturnType<typeof useFailingRun>>;
