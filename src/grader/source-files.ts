/**
 * A solution with several files travels as one text, called a bundle, in which a line such as
 * `//// FILE: src/log.ts` starts each file. It can therefore be uploaded, pasted, stored and replayed like a single
 * file. Every engine reports lines of the bundle, which are converted to a file and a line only for display.
 */
import { formatThousands } from '@quorum/util';
import { SubmittedProgramError } from './program.ts';

export interface SourceFile {
  /** A relative path with forward slashes. It is empty for code that has no header, such as a single file. */
  readonly path: string;
  readonly text: string;
}

/** java/quorum/Compile.java has the same pattern. */
const FILE_HEADER = /^\/\/\/\/ FILE: ([^\r\n]{1,200})\r?$/;
export const MAX_SOURCE_FILES = 100;
/** Showing where an error is takes time for each line, on the thread that answers everyone. */
const MAX_SOURCE_LINES = 20_000;

/** Joins files into a bundle. In TypeScript, the first file is the one that exports the handlers. */
export const bundleSourceFiles = (files: readonly SourceFile[]): string =>
  files.map(({ path, text }) => `//// FILE: ${path}\n${text}`).join('\n');

/**
 * Splits a submission into its files, each with the number of lines that precede its text. The first has no path
 * and holds whatever comes before the first header, so it is empty in an ordinary bundle.
 */
export function splitSourceFiles(source: string): (SourceFile & { readonly lineOffset: number })[] {
  let current = { path: '', lineOffset: 0, lines: [] as string[] };
  const files = [current];
  for (const [index, line] of source.split('\n').entries()) {
    const path = FILE_HEADER.exec(line)?.[1];
    if (path === undefined) current.lines.push(line);
    else {
      current = { path: path.trim(), lineOffset: index + 1, lines: [] };
      files.push(current);
    }
  }
  return files.map(({ lines, ...file }) => ({ ...file, text: lines.join('\n') }));
}

/** @throws SubmittedProgramError if a bundle has too many lines or files, or the same path twice. */
export function validateSourceFiles(source: string): void {
  if (source.split('\n', MAX_SOURCE_LINES + 1).length > MAX_SOURCE_LINES)
    throw new SubmittedProgramError(`A solution can have up to ${formatThousands(MAX_SOURCE_LINES)} lines.`);
  const files = splitSourceFiles(source).slice(1);
  if (files.length > MAX_SOURCE_FILES)
    throw new SubmittedProgramError(
      `The solution has ${files.length} files, but the limit is ${MAX_SOURCE_FILES}.`,
    );
  const repeated = files.find(({ path }, index) => files.findIndex((file) => file.path === path) < index);
  if (repeated)
    throw new SubmittedProgramError('This file appears twice in the bundle.', repeated.lineOffset + 1);
}

/** Converts a line of the submission to a line of one of its files. `file` is absent if that file has no name. */
export function locateSourceLine(source: string, line: number): { file?: string; line: number } {
  const file = splitSourceFiles(source).findLast(({ lineOffset }) => lineOffset <= line);
  return file?.path ? { file: file.path, line: Math.max(1, line - file.lineOffset) } : { line };
}

/** Returns the start of an error message: `src/log.ts:12: `, `Line 12: `, or nothing if the line is unknown. */
export function formatErrorLocation(source: string, submissionLine: number | undefined): string {
  if (submissionLine === undefined) return '';
  const { file, line } = locateSourceLine(source, submissionLine);
  return file === undefined ? `Line ${line}: ` : `${file}:${line}: `;
}
