import type { SubmissionStackFrame } from './program.ts';
import { locateSourceLine } from './source-files.ts';

/** A frame with the file that it is in. The field names are part of the JSON output. */
export interface LocatedStackFrame extends SubmissionStackFrame {
  readonly file: string;
}

/**
 * Converts lines of the submission to lines of its files.
 *
 * @param fileName The name of a submission that is a single file.
 */
export const locateStackFrames = (
  stack: readonly SubmissionStackFrame[],
  source: string,
  fileName: string,
): LocatedStackFrame[] =>
  stack.map((frame) => ({
    function: frame.function,
    file: fileName,
    ...locateSourceLine(source, frame.line),
  }));

/** Formats a frame as `at Raft.apply (Raft.java:177)`. */
export const formatStackFrame = ({ function: name, file, line }: LocatedStackFrame): string =>
  name === '' ? `at ${file}:${line}` : `at ${name} (${file}:${line})`;
