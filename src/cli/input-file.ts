/** Reads the design or drawing that a subcommand of `quorum design` is given. */

import { readTextFile } from '../lib/text-file.ts';
import { describeReadError, UsageError } from './command-line.ts';

/**
 * @param name A path, or `-` for standard input.
 * @throws UsageError if the file cannot be read.
 */
export function readInputFile(name: string, advice = 'Specify a file, or - for standard input.'): string {
  try {
    return readTextFile(name === '-' ? 0 : name);
  } catch (error) {
    throw new UsageError(`Cannot read ${name}: ${describeReadError(error)}. ${advice}`);
  }
}
