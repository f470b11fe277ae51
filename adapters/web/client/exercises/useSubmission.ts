/** Submits solutions, and remembers the last result across reloads and tabs. */
import { useEffect } from 'react';
import { create } from 'zustand';
import type {
  ExerciseDetails,
  ExerciseSolution,
  SubmissionResult,
} from '../../../../src/features/exercises/api.ts';
import type { GradeReport } from '../../../../src/grader/report-types.ts';
import { formatThousands } from '../../../../src/lib/format.ts';
import { getErrorText } from '../components/ErrorMessage.tsx';
import { useJsonDraft } from '../lib/drafts.ts';
import { ConnectionError } from '../lib/http.ts';
import { exerciseApi } from './api.ts';

export interface SavedSubmissionResult extends SubmissionResult {
  readonly solution: ExerciseSolution;
  /** How many attempts there were once this one had been graded. A higher count means that it is out of date. */
  readonly attemptCount: number;
}

interface GradingState {
  /** It is set while grading is in progress. */
  readonly controller?: AbortController;
  readonly progress?: GradeReport;
  /** Why the last submission has no complete result. */
  readonly interruptionMessage?: string;
}

const INTERRUPTIONS = {
  canceled: 'You canceled grading.',
  disconnected:
    'The connection was lost, which stopped grading. Your code is still here, so you can submit it again.',
  reloaded: 'Reloading the page stopped grading. Your code is still here, so you can submit it again.',
};
/** After an interruption, the server needs a moment to record a failure that it had already found. */
const REFRESH_DELAY_MS = 1000;
const GRADING_MARKER_KEY = 'grading-exercise';

/** Session storage belongs to one tab, so a marker that is there at startup was left by a reload. */
function swapGradingMarker(exerciseId: string): string | undefined {
  try {
    const previous = sessionStorage.getItem(GRADING_MARKER_KEY);
    sessionStorage.setItem(GRADING_MARKER_KEY, exerciseId);
    return previous || undefined;
  } catch {
    return undefined;
  }
}

/** The state of each exercise. It lives outside the page, so that grading continues while the user reads a lesson. */
const useGradingStates = create<Readonly<Record<string, GradingState>>>(() => {
  const exerciseId = swapGradingMarker('');
  return exerciseId ? { [exerciseId]: { interruptionMessage: INTERRUPTIONS.reloaded } } : {};
});

let isUnloading = false;
// Some browsers fail a page's requests as it unloads, which must not be mistaken for a lost connection.
window.addEventListener('beforeunload', () => {
  isUnloading = true;
});
window.addEventListener('pageshow', () => {
  isUnloading = false;
});

const isSavedResult = ({ report, solution }: SavedSubmissionResult): boolean =>
  typeof solution.source === 'string' && [report.stages, report.checks].every(Array.isArray);

/** @param refresh Reloads `exercise`. */
export function useSubmission(exercise: ExerciseDetails, refresh: () => unknown) {
  const { id, attemptCount, maxSourceLength } = exercise;
  const { controller, progress, interruptionMessage } = useGradingStates((states) => states[id]) ?? {};
  const [saved, setSaved] = useJsonDraft(`exercise/${id}/result`, isSavedResult);
  const setState = (state: GradingState) => useGradingStates.setState({ [id]: state });

  // The submission may have come from another tab.
  useEffect(() => {
    if (saved && saved.attemptCount > attemptCount) refresh();
  }, [saved, attemptCount, refresh]);
  useEffect(() => {
    if (!interruptionMessage) return;
    const timer = setTimeout(refresh, REFRESH_DELAY_MS);
    return () => clearTimeout(timer);
  }, [interruptionMessage, refresh]);

  /** Resolves with the result, or with undefined if there is no complete one. It never rejects. */
  async function submit(solution: ExerciseSolution): Promise<SubmissionResult | undefined> {
    if (controller) return undefined;
    const { length } = solution.source;
    if (length > maxSourceLength) {
      const [actual, limit] = [length, maxSourceLength].map(formatThousands);
      setState({
        interruptionMessage: `Your solution has ${actual} characters, but the limit is ${limit}. It wasn’t submitted.`,
      });
      return undefined;
    }
    const save = (result: SubmissionResult, count: number) =>
      setSaved({ ...result, solution, attemptCount: count });
    const request = new AbortController();
    setState({ controller: request });
    swapGradingMarker(id);
    try {
      const result = await exerciseApi.callSlow('exercise/submit', solution, {
        signal: request.signal,
        onProgress: (report) => setState({ controller: request, progress: report }),
      });
      save(result, result.attempt?.number ?? attemptCount);
      setState({});
      return result;
    } catch (error) {
      const report = useGradingStates.getState()[id]?.progress;
      const isStopped = error instanceof ConnectionError;
      if (isStopped && report?.problem)
        save({ report, notice: 'Grading stopped early, so these results are partial.' }, attemptCount + 1);
      const stopReason = request.signal.aborted ? INTERRUPTIONS.canceled : INTERRUPTIONS.disconnected;
      setState({ interruptionMessage: isStopped ? stopReason : getErrorText(error) });
      return undefined;
    } finally {
      if (!isUnloading) swapGradingMarker('');
    }
  }

  return {
    isGrading: controller !== undefined,
    progress,
    interruption: interruptionMessage,
    /** It is undefined if the latest attempt came from chat or from another browser. */
    result: saved && saved.attemptCount >= attemptCount ? saved : undefined,
    submit,
    cancel: () => controller?.abort(),
  };
}

export type Submission = ReturnType<typeof useSubmission>;
