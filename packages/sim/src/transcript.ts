/**
 * A run as a table with one column per node and one row per action, the way textbooks show concurrent transactions.
 * It suits actions that are too long to fit on a timeline, such as SQL statements.
 */
export interface Transcript {
  /** The ids of the nodes. */
  readonly nodeIds: readonly string[];
  /** In order of time. */
  readonly entries: readonly TranscriptEntry[];
}

export interface TranscriptEntry {
  /** The time in µs. */
  readonly at: number;
  /** The entry's column. An entry without one spans the table. */
  readonly node?: string;
  readonly text: string;
  /** What came of the action, in a few words. */
  readonly result?: string;
  /** The color of the result, or of the text if there is no result. */
  readonly tone?: 'strong' | 'warning' | 'good' | 'bad';
}
