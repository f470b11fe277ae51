/** The report of a grade, which `report.ts` builds. This file imports nothing, so that the browser can use its types. */

/** A final or partial grade. While grading continues, `pass` means only that nothing has failed yet. */
export interface GradeReport {
  readonly verdict: 'pass' | 'fail' | 'error';
  /** Every stage of the exercise, in order. A stage has no run counts if it was not run. */
  readonly stages: readonly {
    readonly id: string;
    readonly title: string;
    readonly hasPassed: boolean;
    readonly runs?: { readonly passed: number; readonly completed: number; readonly total: number };
  }[];
  /** The checks of the stages that were run. A failing run counts against only the first check that it fails. */
  readonly checks: readonly {
    readonly name: string;
    readonly description: string;
    readonly failedRunCount: number;
    readonly skipReason?: string;
  }[];
  /** Sentences about what the grade does not cover, such as a check that was skipped. */
  readonly warnings: readonly string[];
  /** Absent if the verdict is `pass`. */
  readonly problem?: GradingProblem;
}

/** A failed check or an error. All of its text is plain, because the submission controls part of it. */
export interface GradingProblem {
  readonly title: string;
  /** The violation or the error message. Its length is not limited. */
  readonly detail: string;
  /** Sentences that help to find the cause, such as which stage is at fault. */
  readonly notes: readonly string[];
  /** The faults that trigger the failure, in order. */
  readonly faults: readonly string[];
  /** The line of the submitted text that caused an error, starting at 1. */
  readonly line?: number;
  /** The start of the code on that line. */
  readonly codeExcerpt?: string;
  /** What to put before `detail` to locate an error: `src/log.ts:12: `, `Line 12: ` or nothing. */
  readonly locationPrefix: string;
  /** The submission's own stack frames, innermost first. */
  readonly stack: readonly { readonly function: string; readonly file: string; readonly line: number }[];
  /** Absent if the problem belongs to no run, as with a syntax error. */
  readonly run?: { readonly stage: string; readonly seed: number };
}
