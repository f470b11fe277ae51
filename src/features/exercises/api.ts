/** The JSON API of the web app's exercise workspace. This file has only types. */

import type { Playback } from '@quorum/sim';
import type { GradeReport, GradingProblem } from '../../grader/report-types.ts';

export type ExerciseApi = {
  'exercise/list': { input: Record<string, never>; output: { exercises: readonly ExerciseSummary[] } };
  'exercise/show': { input: { id: string }; output: ExerciseDetails };
  /** The first call runs the Java sandbox's self-test, so this is not part of `exercise/show`. */
  'exercise/java-support': { input: Record<string, never>; output: { unavailableReason?: string } };
  /** Records the submission code that `quorum grade` printed. It unlocks stages, but earns no points. */
  'exercise/submit-local-grade': { input: { exercise: string; code: string }; output: Record<string, never> };
  /** Canceling it keeps a failure that was already found as an attempt, and otherwise records nothing. */
  'exercise/submit': { input: ExerciseSolution; output: SubmissionResult; progress: SubmissionProgress };
  /** Tries the code on one run of the caller's current stage, and records nothing. */
  'exercise/run': { input: ExerciseSolution; output: ExampleRun };
  /** Replays one of the caller's own saved attempts. */
  'exercise/replay-attempt': { input: { attemptId: string }; output: FailingRun };
  /** Replays a run that ended in an error. The server doesn't keep the code of such an attempt. */
  'exercise/replay-error': { input: ExerciseSolution & { stage: string; seed: number }; output: FailingRun };
};

/** The languages that the server grades. `typescript` includes JavaScript. */
export type EditorLanguage = 'typescript' | 'java';

export interface ExerciseSolution {
  readonly exercise: string;
  readonly language: EditorLanguage;
  readonly source: string;
}

export interface ExerciseSummary {
  readonly id: string;
  readonly title: string;
  /** The topic's display name. */
  readonly topic: string;
  /** The difficulty from 1 to 5. */
  readonly level: number;
  readonly stageCount: number;
  readonly attemptCount: number;
  readonly best?: AttemptSummary;
}

export interface AttemptSummary {
  readonly id: string;
  /** In epoch milliseconds. */
  readonly at: number;
  readonly language: string;
  readonly verdict: 'pass' | 'fail' | 'error';
  readonly isGradedLocally: boolean;
  readonly passedStageCount: number;
  readonly passedRunCount: number;
  readonly runCount: number;
  readonly failedCheck?: string;
  /** Whether it was the first to pass a stage. Any failure was then in a stage that the learner could not read yet. */
  readonly hasUnlockedStage: boolean;
}

export interface ExerciseDetails extends ExerciseSummary {
  readonly lessonId: string;
  readonly sources: readonly string[];
  /** In Markdown. */
  readonly brief: string;
  /** A locked stage has no instructions. Instructions and hints are in Markdown. */
  readonly stages: readonly {
    readonly title: string;
    readonly instructions?: string;
    readonly hints: readonly string[];
  }[];
  readonly apiReferences: Readonly<Record<EditorLanguage, LanguageApiReference>>;
  readonly starters: Readonly<Record<EditorLanguage, { readonly fileName: string; readonly source: string }>>;
  readonly maxSourceLength: number;
  /** The caller's latest attempts, newest first. */
  readonly attempts: readonly (AttemptSummary & { readonly hasSavedRun: boolean })[];
  /** Says that an earlier pass stays, if the latest attempt fell short of it. */
  readonly keptPassNotice?: string;
  /** The code of the latest attempt. The server keeps it only if a check failed. */
  readonly lastSolution?: ExerciseSolution;
}

interface LanguageApiReference {
  readonly handlers: readonly ApiReferenceEntry[];
  readonly members: readonly ApiReferenceEntry[];
  readonly restrictions: string;
}

export interface ApiReferenceEntry {
  readonly signature: string;
  readonly description: string;
}

export interface SubmissionProgress extends GradeReport {
  /** About how long the rest of the grading will take. It is absent until enough runs have been timed. */
  readonly remainingMs?: number;
}

export interface SubmissionResult {
  readonly report: GradeReport;
  /** Absent if the submission was not recorded, in which case `notice` says why. */
  readonly attempt?: {
    readonly id: string;
    readonly number: number;
    readonly points: number;
    /** Present if those points reached the weekly limit. */
    readonly pointsNotice?: string;
    readonly hasUnlockedStage: boolean;
    readonly hasReviewQuestions: boolean;
  };
  /** For a recorded attempt that fell short of an earlier one, it says that the earlier pass stays. */
  readonly notice?: string;
}

export interface ExampleRun extends TraceExcerpt {
  /** The position of the stage that the run belongs to, starting at 1. */
  readonly stageNumber: number;
  /** Absent if the run passed. */
  readonly problem?: GradingProblem;
}

export interface FailingRun extends TraceExcerpt {
  /** Absent if the run is too large to send. */
  readonly playback?: Playback;
  /** When the run failed, in simulated microseconds. */
  readonly failedAtUs: number;
}

export interface TraceExcerpt {
  /** The last printed lines and the last events before the run failed or ended, in order. */
  readonly trace: readonly TraceLine[];
  readonly omittedPrintCount: number;
  readonly omittedEventCount: number;
}

interface TraceLine {
  /** In simulated microseconds. */
  readonly at: number;
  /** `print` for the submission's own output, `fault`, `failure`, or the kind of an ordinary event. */
  readonly kind: string;
  readonly node: string;
  readonly text: string;
}
