/** A message to the author of a design about one of its lines. The field names appear in the JSON output. */
export interface DesignDiagnostic {
  /** The line number, starting at 1. */
  readonly line: number;
  /**
   * - `unrecognized`: The text was not understood. It is preserved but has no effect.
   * - `assumed`: The text was ambiguous or incomplete, and the message says how it was interpreted.
   * - `ignored`: The text was understood and deliberately left out.
   */
  readonly kind: 'unrecognized' | 'assumed' | 'ignored';
  /** The message, in complete sentences and without the line number. */
  readonly message: string;
  /** A whole corrected line that the parser accepts. The message does not repeat it. */
  readonly suggestion?: string;
}

/** A problem that can be found in a design without running it. */
export interface DesignStaticCheckIssue {
  /** The line number, starting at 1. It is absent if the problem concerns the whole design. */
  readonly line?: number;
  /** The message, as one sentence without the line number. */
  readonly message: string;
  /** Whether the problem prevents the design from running. */
  readonly isBlocking: boolean;
  /** A whole corrected line, if changing one line solves the problem. */
  readonly suggestion?: string;
}
