/** Reads the design or drawing that a subcommand of `quorum design` is given. */

import { BINARY_DRAWING_MESSAGE } from '../drawings/formats.ts';
import { UnreadableTextError } from '../lib/decode-text.ts';
import { readTextFile } from '../lib/text-file.ts';
import { describeReadError, UsageError } from './command-line.ts';

/**
 * @param name A path, or `-` for standard input.
 * @param advice What to specify instead of a file that can't be opened.
 * @throws UsageError if the file cannot be read.
 */
export function readInputFile(name: string, advice = 'Specify a file, or - for standard input.'): string {
  try {
    return readTextFile(name === '-' ? 0 : name);
  } catch (error) {
    const problem = `Cannot read ${name}: ${describeReadError(error)}.`;
    throw new UsageError(error instanceof UnreadableTextError ? problem : `${problem} ${advice}`, {
      cause: error,
    });
  }
}

/** Works like `readInputFile`, but tells someone who gives a picture how to save the drawing itself. */
export function readDrawingFile(name: string): string {
  try {
    return readInputFile(name);
  } catch (error) {
    const { cause } = error as UsageError;
    throw cause instanceof UnreadableTextError && cause.isBinary
      ? new UsageError(BINARY_DRAWING_MESSAGE)
      : error;
  }
}
