/** The messages between the main thread and a grading thread. */

import type { Playback, RunConfig, RunSummary } from '@quorum/sim';
import type { TimelineView } from '../infra/render/timeline/view.ts';
import type { FailureDiagnosis } from './diagnosis.ts';
import type { SubmittedCode } from './language.ts';
import type { SubmissionPipeChannel } from './lines/channel.ts';
import type { RunTraceLine } from './run-trace.ts';
import type { SeedGradingResult } from './submission-runner.ts';

/** Every task carries the submission. A thread that has already loaded it does not parse it again. */
export type GradingTask = SubmittedCode & { readonly exercise: string } & GradingOperation;

export type GradingOperation =
  /** Runs the trials in order until one does not pass or the time slice ends. */
  | { readonly kind: 'run-seeds'; readonly trials: readonly GradingStageSeed[] }
  /**
   * Runs all trials interleaved in one JVM. A `submissionError` here means only that fewer must be run at
   * once.
   */
  | { readonly kind: 'interleave'; readonly trials: readonly GradingStageSeed[] }
  | { readonly kind: 'explain'; readonly failed: FailedSeedResult; readonly shrinkMs: number }
  | { readonly kind: 'trace'; readonly run: TracedRun }
  | { readonly kind: 'playback'; readonly run: TracedRun }
  | ({ readonly kind: 'replay' } & FailureReplayRequest);

export interface GradingStageSeed {
  readonly stage: string;
  readonly seed: number;
  /** If true, the trial passes only if the submission behaves identically in a second run. */
  readonly shouldCheckDeterminism: boolean;
}

/** Either a seed of a stage, or a run that is known to violate a property. */
export type TracedRun =
  | Pick<GradingStageSeed, 'stage' | 'seed'>
  | Pick<FailureReplayRequest, 'runConfig' | 'property'>;

export interface FailureReplayRequest {
  readonly runConfig: RunConfig;
  /** The property that the run violates. */
  readonly property: string;
  /** The index of the trace event to focus on. */
  readonly step?: number;
  /** Whether to replace what the submission printed with a placeholder, for a reader who is not its author. */
  readonly hidesOutput?: boolean;
}

/** A task with a heartbeat counter, which the thread increments on every event and the watchdog monitors. */
export type GradingTaskWithHeartbeat = GradingTask & {
  readonly heartbeat: Int32Array;
  /** Whether TypeScript runs outside the sandbox. Only the thread pool sets it, whatever the task says. */
  readonly isNative: boolean;
  /** The channel to the submission, if it runs as a separate process. */
  readonly channel?: SubmissionPipeChannel;
};

export type FailedSeedResult = Extract<SeedGradingResult, { verdict: 'fail' }>;

/** A failing run that is ready to be drawn and narrated. */
export interface FailureExplanation {
  readonly view: TimelineView;
  readonly summary: RunSummary;
  /** One timestamped sentence for each fault up to the violation. */
  readonly faults: readonly string[];
}

export interface GradingTaskResult {
  /** The compute time that the task used. */
  readonly elapsedMs: number;
  /** The results of the first trials, which may be fewer than were requested. */
  readonly seedResults?: readonly SeedGradingResult[];
  /** An error in the submission that is not tied to a particular run. */
  readonly submissionError?: { readonly detail: string; readonly line?: number };
  /** The run config, shrunk to the fewest faults that still cause the violation. */
  readonly runConfig?: RunConfig;
  /** Absent if the run no longer violates the property. */
  readonly explanation?: FailureExplanation;
  readonly playback?: Playback;
  readonly diagnosis?: FailureDiagnosis | undefined;
  readonly isDeterministic?: boolean;
  readonly trace?: readonly RunTraceLine[];
}
