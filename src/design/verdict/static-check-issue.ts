/** A problem that can be found in a design without running it. */
export interface DesignStaticCheckIssue {
  /** The line number, starting at 1. It is absent if the problem concerns the whole design. */
  readonly line?: number;
  /** The message, as one sentence without the line number. This field name appears in the JSON output. */
  readonly words: string;
  /** Whether the problem prevents the design from running. */
  readonly stops: boolean;
  /** A whole corrected line, if changing one line solves the problem. */
  readonly instead?: string;
}
