/** A message to the author of a design about one of its lines. The field names appear in the JSON output. */
export interface DesignDiagnostic {
  /** The line number, starting at 1. */
  readonly line: number;
  /**
   * - `unread`: The text was not understood. It is preserved but has no effect.
   * - `assumed`: The text was ambiguous or incomplete, and the message says how it was interpreted.
   * - `dropped`: The text was understood and deliberately left out.
   */
  readonly kind: 'unread' | 'assumed' | 'dropped';
  /** The message, in complete sentences and without the line number. */
  readonly words: string;
  /** A whole corrected line that the parser accepts. The message does not repeat it. */
  readonly instead?: string;
}

/** Formats the user's text as inline code of at most 60 characters. */
export const formatTruncatedInlineCode = (text: string): string =>
  `\`${text.length > 60 ? `${text.slice(0, 59)}…` : text}\``;
