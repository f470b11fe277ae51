/** The entry point of the worker threads. It registers the job handlers of every feature. */

import { flushCompileCache } from 'node:module';
import { formatVirtualDuration, RunAbortedError } from '@quorum/sim';
import { createQuestionJobHandlers } from '../content/questions/worker.ts';
import { designJobHandlers } from '../features/design/worker.ts';
import { examJobHandlers } from '../features/exam/worker.ts';
import { exerciseJobHandlers } from '../features/exercises/worker.ts';
import { interviewJobHandlers } from '../features/interview/worker.ts';
import { puzzleJobHandlers } from '../features/puzzles/worker.ts';
import { createRoundJobHandlers, roundPuzzleJob } from '../features/rounds/worker.ts';
import { chooseRunsToCompareJob, createRunJobHandlers } from '../features/run-view/worker.ts';
import { recordingJobHandlers } from '../history-files/worker.ts';
import { loadScenarios } from '../infra/content-loader.ts';
import { renderJobHandlers } from '../infra/render/worker.ts';
import { createWorkerJobDispatcher } from '../infra/workers/dispatcher.ts';
import { BudgetExhaustedError } from '../infra/workers/errors.ts';
import type { JobTimeoutResponse } from '../infra/workers/messages.ts';

// The scenarios load before the thread accepts work, so that the first job's budget does not pay for them.
const simulations = await loadScenarios();
// This thread may never exit cleanly, which is when Node would save its compiled code for the next one.
flushCompileCache();

/** These jobs simulate many runs, so the progress of the last one says nothing about the job as a whole. */
const MULTI_RUN_JOBS = new Set([chooseRunsToCompareJob.name, roundPuzzleJob.name]);

function toTimeout(error: unknown, jobName: string): JobTimeoutResponse | undefined {
  if (error instanceof BudgetExhaustedError) return { status: 'timed-out' };
  if (!(error instanceof RunAbortedError)) return undefined;
  if (MULTI_RUN_JOBS.has(jobName)) return { status: 'timed-out' };
  return {
    status: 'timed-out',
    progress: {
      reached: formatVirtualDuration(error.at),
      total: formatVirtualDuration(error.endUs),
      suggestedSetting: error.suggestedSetting,
    },
  };
}

/** The pool calls this to learn that the thread has finished loading. */
export function ping(): void {}

export default createWorkerJobDispatcher(
  [
    ...renderJobHandlers,
    ...createRunJobHandlers(simulations),
    ...createQuestionJobHandlers(simulations),
    ...createRoundJobHandlers(simulations),
    ...designJobHandlers,
    ...examJobHandlers,
    ...exerciseJobHandlers,
    ...interviewJobHandlers,
    ...puzzleJobHandlers,
    ...recordingJobHandlers,
  ],
  toTimeout,
);
