/** Reads the problems, designs and drawings that `quorum design` is given, and reports their mistakes as a compiler does. */

import { fstatSync } from 'node:fs';
import { isatty } from 'node:tty';
import { createBrief, extractDesign, locateErrors, readFlowDesign } from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { parseProblem } from '@quorum/judge/problem-text';
import { InvalidInputError, requireDefined } from '@quorum/util';
import { parseTargetName, requireFollowUp, requireJudgedTarget } from '../content/problems/judged-targets.ts';
import { BINARY_DRAWING_MESSAGE } from '../drawings/formats.ts';
import { UnreadableTextError } from '../lib/decode-text.ts';
import { readTextFile } from '../lib/text-file.ts';
import {
  describeReadError,
  EXIT_BAD_INPUT,
  EXIT_FAILURE,
  sanitizeForTerminal,
  UsageError,
  writeOutput,
} from './command-line.ts';

export class EmptyFileError extends UsageError {}

export interface OutputOptions {
  readonly format: 'text' | 'json' | 'svg' | 'png';
  readonly out?: string;
  readonly light?: true;
}

/** An error or a warning. Lines and columns start at 1. */
export interface Diagnostic {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly severity: 'error' | 'warning';
  readonly message: string;
}

export const toDiagnostics = (
  file: string,
  severity: Diagnostic['severity'],
  messages: readonly { line?: number; column?: number; message: string }[],
): Diagnostic[] =>
  messages.map(({ line = 1, column = 1, message }) => ({
    file: file === '-' ? '<stdin>' : file,
    line,
    column,
    severity,
    message,
  }));

export const formatDiagnostic = ({ file, line, column, severity, message }: Diagnostic): string =>
  sanitizeForTerminal(`${file}:${line}:${column}: ${severity}: ${message}`);

export const formatDiagnostics = (diagnostics: readonly Diagnostic[]): string =>
  diagnostics.map(formatDiagnostic).join('\n');

/** @throws UsageError for the first error, because bad input gets one line on stderr. */
function assertNoErrors(diagnostics: readonly Diagnostic[], advice = ''): void {
  const [first, ...others] = diagnostics.filter(({ severity }) => severity === 'error');
  if (!first) return;
  const rest = others.length > 0 ? ` (This is the first of ${others.length + 1} errors.${advice})` : '';
  throw new UsageError(formatDiagnostic(first) + rest);
}

/** The options of a command that stops at a mistake, with the fields that its JSON then has besides `diagnostics`. */
type MistakeOptions = OutputOptions & { readonly jsonFields?: object };

/** @throws UsageError for the first error, after printing them all if JSON was asked for. */
function stopAtErrors(diagnostics: readonly Diagnostic[], advice: string, options: MistakeOptions): void {
  if (options.format === 'json' && diagnostics.some(({ severity }) => severity === 'error'))
    writeOutput(JSON.stringify({ ...options.jsonFields, diagnostics }, null, 1), options.out);
  assertNoErrors(diagnostics, advice);
}

/** Whether standard output and standard error go to one place, as on a terminal or after `2>&1`. */
function areStreamsMerged(): boolean {
  const [output, error] = [fstatSync(1), fstatSync(2)];
  return (
    (isatty(1) && isatty(2)) || (output.ino !== 0 && output.ino === error.ino && output.dev === error.dev)
  );
}

/** Sets the exit status once a report has been written. Whoever reads both streams together doesn't get an error twice. */
export function finishReport(
  isSuccess: boolean,
  diagnostics: readonly Diagnostic[],
  { format, out }: OutputOptions,
): void {
  const isOnScreen = format === 'text' && out === undefined && areStreamsMerged();
  if (!isOnScreen) assertNoErrors(diagnostics);
  if (diagnostics.some(({ severity }) => severity === 'error')) process.exitCode = EXIT_BAD_INPUT;
  else if (!isSuccess) process.exitCode = EXIT_FAILURE;
}

/** @throws UsageError for an image format. */
export function assertNoImage(subject: string, { format }: OutputOptions): void {
  if (format !== 'text' && format !== 'json')
    throw new UsageError(`${subject} draws no image. Use --format text or json.`);
}

/** Writes Markdown paragraphs as plain text. They can quote a file that someone else wrote, so control characters are removed. */
export function writeParagraphs(paragraphs: readonly (string | false | undefined)[], out?: string): void {
  const text = paragraphs.filter(Boolean).join('\n\n').replaceAll('**', '');
  writeOutput(text.split('\n').map(sanitizeForTerminal).join('\n'), out);
}

export function readDesignFile(file: string): string {
  if (isProblemPath(file))
    throw new UsageError(`${file} is a problem, not a design. Name the problem first, and then the design.`);
  return extractDesign(readInputFile(file), { keepsLineNumbers: true });
}

/** @throws UsageError for the first mistake in the design's text. */
export function requireDesign(specification: Specification, file: string, options: MistakeOptions) {
  const text = readDesignFile(file);
  const brief = createBrief(specification);
  const { design, errors } = readFlowDesign(brief, text);
  stopAtErrors(
    toDiagnostics(file, 'error', errors.length > 0 ? locateErrors(brief, text) : []),
    ' `quorum design judge` lists them all.',
    options,
  );
  return { text, brief, design };
}

export const isProblemPath = (name: string): boolean => /\.problem$/i.test(name);

export interface Target {
  readonly title: string;
  /** The prompt of a built-in problem. */
  readonly statement?: string;
  /** It is built in, and comes with an accepted design. */
  readonly isProven?: boolean;
  readonly specification: Specification;
  /** The right designs that a built-in problem lists. */
  readonly answers?: readonly { readonly text: string }[];
}

export interface LoadedProblem {
  /** This is absent if there are errors. */
  readonly target?: Target;
  /** The text of a `.problem` file. */
  readonly text?: string;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * @param name An id or the path of a `.problem` file, perhaps with a suffix such as `:follow-up-2`.
 * @param isFollowUp `--follow-up` takes no value, so that it can come before the operands.
 * @throws UsageError or InvalidInputError if there is no such problem, file or follow-up.
 */
export async function loadProblem(name: string, isFollowUp = false): Promise<LoadedProblem> {
  const { problem: source, followUp: suffix } = parseTargetName(name);
  const followUp = suffix || Number(isFollowUp);
  if (!isProblemPath(source)) {
    if (/^[./]|\.(?:design|txt|md|sql)$/i.test(source))
      throw new UsageError(
        `${source} is not a problem. Name the problem first: an id such as \`payments\`, or a file that ends in .problem.`,
      );
    const { problem } = await requireJudgedTarget(source).catch((error) => {
      if (!(error instanceof InvalidInputError)) throw error;
      throw new UsageError(`${error.message} Your own problem is a file that ends in .problem.`);
    });
    const target = await requireJudgedTarget(problem, followUp);
    return { target: { ...target, isProven: !target.specification.sizingOnly }, diagnostics: [] };
  }
  const text = readInputFile(source, 'To start a problem, use `quorum design template`.');
  const { problem, errors, warnings } = parseProblem(text);
  return {
    text,
    target: problem && {
      title: problem.title,
      specification: requireFollowUp(source, problem.specification, followUp).specification,
    },
    diagnostics: [...toDiagnostics(source, 'error', errors), ...toDiagnostics(source, 'warning', warnings)],
  };
}

/** Like `loadProblem`, but it also throws UsageError for the first mistake in the problem's text. */
export async function requireTarget(
  name: string,
  options: MistakeOptions & { readonly followUp?: true },
): Promise<Target & Pick<LoadedProblem, 'text'> & { readonly warnings: readonly Diagnostic[] }> {
  const { target, text, diagnostics } = await loadProblem(name, options.followUp);
  stopAtErrors(diagnostics, ' `quorum design check-problem` lists them all.', options);
  return { ...requireDefined(target, 'a problem without errors'), text, warnings: diagnostics };
}

/**
 * @param name A path, or `-` for standard input.
 * @param advice What to specify instead of a file that can't be opened.
 * @throws UsageError if the file cannot be read, or is empty.
 */
function readInputFile(name: string, advice = 'Specify a file, or - for standard input.'): string {
  let text: string;
  try {
    text = readTextFile(name === '-' ? 0 : name);
  } catch (error) {
    const problem = `Cannot read ${name}: ${describeReadError(error)}.`;
    throw new UsageError(error instanceof UnreadableTextError ? problem : `${problem} ${advice}`, {
      cause: error,
    });
  }
  if (text.trim() === '')
    throw new EmptyFileError(`${name === '-' ? 'Standard input' : name} is empty. ${advice}`);
  return text;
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
