/** Submits solutions, and remembers the last result across reloads and tabs. */

import { formatThousands } from '@quorum/util';
import { useEffect } from 'react';
import { create } from 'zustand';
import type {
  ExampleRun,
  ExerciseDetails,
  ExerciseSolution,
  SubmissionProgress,
  SubmissionResult,
} from '../../src/features/exercises/api.ts';
import { exerciseApi } from '../api/exercises.ts';
import { getErrorText } from '../components/ErrorMessage.tsx';
import { useJsonDraft } from '../lib/drafts.ts';
import { ConnectionError } from '../lib/http.ts';

export interface SavedSubmissionResult extends SubmissionResult {
  readonly solution: ExerciseSolution;
  /** How many attempts there were once this one had been graded. A higher count means that it is out of date. */
  readonly attemptCount: number;
}

interface GradingState {
  /** It is set while grading is in progress. */
  readonly controller?: AbortController;
  readonly progress?: SubmissionProgress;
  /** The result of the last quick run. It lasts until the next run or submission. */
  readonly example?: ExampleRun & { readonly solution: ExerciseSolution };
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
  const { controller, progress, example, interruptionMessage } =
    useGradingStates((states) => states[id]) ?? {};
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

  /** Starts a request, unless another is in progress or the code is too long to send. */
  function startRequest({ source }: ExerciseSolution): AbortController | undefined {
    if (controller) return undefined;
    if (source.length > maxSourceLength) {
      const [actual, limit] = [source.length, maxSourceLength].map(formatThousands);
      setState({
        interruptionMessage: `Your solution has ${actual} characters, but the limit is ${limit}. It wasn’t submitted.`,
      });
      return undefined;
    }
    const request = new AbortController();
    setState({ controller: request });
    return request;
  }

  function reportInterruption(error: unknown, { signal }: AbortController): void {
    const stopReason = signal.aborted ? INTERRUPTIONS.canceled : INTERRUPTIONS.disconnected;
    setState({ interruptionMessage: error instanceof ConnectionError ? stopReason : getErrorText(error) });
  }

  async function runExample(solution: ExerciseSolution): Promise<void> {
    const request = startRequest(solution);
    if (!request) return;
    try {
      const run = await exerciseApi.callSlow('exercise/run', solution, { signal: request.signal });
      setState({ example: { ...run, solution } });
    } catch (error) {
      reportInterruption(error, request);
    }
  }

  /** Resolves with the result, or with undefined if there is no complete one. It never rejects. */
  async function submit(solution: ExerciseSolution): Promise<SubmissionResult | undefined> {
    const request = startRequest(solution);
    if (!request) return undefined;
    const save = (result: SubmissionResult, count: number) =>
      setSaved({ ...result, solution, attemptCount: count });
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
      if (error instanceof ConnectionError && report?.problem)
        save({ report, notice: 'Grading stopped early, so these results are partial.' }, attemptCount + 1);
      reportInterruption(error, request);
      return undefined;
    } finally {
      if (!isUnloading) swapGradingMarker('');
    }
  }

  /** Records the result of `quorum grade`. It rejects if the server refuses the code. */
  async function submitLocalGrade(code: string): Promise<void> {
    await exerciseApi.call('exercise/submit-local-grade', { exercise: id, code });
    setState({});
    await refresh();
  }

  return {
    isGrading: controller !== undefined,
    progress,
    interruption: interruptionMessage,
    /** It is undefined if the latest attempt came from chat or from another browser. */
    result: saved && saved.attemptCount >= attemptCount ? saved : undefined,
    example,
    runExample,
    submit,
    submitLocalGrade,
    cancel: () => controller?.abort(),
  };
}

export type Submission = ReturnType<typeof useSubmission>;
