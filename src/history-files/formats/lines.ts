/** Line numbers, errors and limits that all file formats share. */
import { InvalidInputError } from '@quorum/util';

/** Values are converted and compared recursively, so their depth needs a limit. */
export const MAX_DEPTH = 64;

export type HistoryFormat = 'JSON Lines' | 'Jepsen EDN' | 'Jepsen JSON' | 'Jepsen log';

export interface SourceLine {
  /** Lines are numbered from 1. */
  readonly number: number;
  readonly text: string;
  /** The position of the entry in the file, from 1, if entries share lines. */
  readonly entry?: number;
}

/** Yields the lines that aren't blank, without holding them all in memory. */
export function* iterateLines(text: string): Generator<SourceLine> {
  for (let from = 0, number = 1; from < text.length; number++) {
    const newline = text.indexOf('\n', from);
    const end = newline < 0 ? text.length : newline;
    const line = text.slice(from, end).trim();
    if (line !== '') yield { number, text: line };
    from = end + 1;
  }
}

export function rejectLine({ number, text, entry }: SourceLine, reason: string): never {
  // Control characters in a binary file would otherwise reach the terminal.
  const excerpt = text.slice(0, 100).replace(/\p{Cc}+/gu, ' ');
  throw new InvalidInputError(
    `line ${number}: ${entry ? `in entry ${entry}, ` : ''}${reason}; got \`${excerpt}\`.`,
  );
}
