/** The entry point of the parser, which turns a text into a design. */
import { getElementOrThrow } from '@quorum/util';
import { buildDesignFromStatements, type DesignParseResult } from './build.ts';
import type { DesignDiagnostic } from './diagnostic.ts';
import { parseDesignStatements } from './statements.ts';

export type { DesignParseResult } from './build.ts';

/** The most characters in a design. */
export const MAX_DESIGN_TEXT_LENGTH = 20_000;
/** Many patterns take quadratic time in the length of a statement. */
const MAX_STATEMENT_LENGTH = 2000;
const MAX_DIAGNOSTICS = 100;

/**
 * Parses a design. It never throws because of the text.
 *
 * @returns The design, unless the text is refused, and diagnostics for everything that was assumed or not understood.
 */
export function parseDesign(text: string): DesignParseResult {
  const result = refuseLongText(text) ?? buildDesignFromStatements(parseDesignStatements(text));
  return { ...result, diagnostics: capDiagnostics(result.diagnostics) };
}

/** Mistakes are kept in preference to other diagnostics, and the last one says how many were left out. */
function capDiagnostics(diagnostics: readonly DesignDiagnostic[]): readonly DesignDiagnostic[] {
  if (diagnostics.length <= MAX_DIAGNOSTICS) return diagnostics;
  const ranked = diagnostics.toSorted(
    (a, b) => Number(b.kind === 'unrecognized') - Number(a.kind === 'unrecognized'),
  );
  const { line, kind } = getElementOrThrow(ranked, MAX_DIAGNOSTICS - 1);
  const omittedCount = diagnostics.length - (MAX_DIAGNOSTICS - 1);
  return [
    ...ranked.slice(0, MAX_DIAGNOSTICS - 1),
    { line, kind, message: `${omittedCount} more messages are not shown.` },
  ];
}

/** Returns `undefined` unless the text or one of its statements is too long to parse. */
function refuseLongText(text: string): DesignParseResult | undefined {
  const { length } = text.trim();
  if (length > MAX_DESIGN_TEXT_LENGTH)
    return refuse(
      1,
      `A design can have at most ${MAX_DESIGN_TEXT_LENGTH.toLocaleString('en-US')} characters, but this one has ${length.toLocaleString('en-US')}.`,
    );
  const longLineIndex = text
    .split('\n')
    .findIndex((line) => line.split(';').some((statement) => statement.length > MAX_STATEMENT_LENGTH));
  if (longLineIndex >= 0)
    return refuse(
      longLineIndex + 1,
      `A line can have at most ${MAX_STATEMENT_LENGTH.toLocaleString('en-US')} characters. Put each component, call or SLO on its own line.`,
    );
  return undefined;
}

const refuse = (line: number, message: string): DesignParseResult => ({
  diagnostics: [{ line, kind: 'unrecognized', message }],
});
