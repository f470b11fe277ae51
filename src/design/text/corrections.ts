/** Applies the corrected lines that the parser suggests. */

import type { DesignDiagnostic } from './diagnostic.ts';
import { MAX_DESIGN_TEXT_LENGTH, parseDesign } from './parse.ts';
import { splitLine } from './statements.ts';

export interface CorrectedDesignText {
  readonly text: string;
  /** The number of statements that were replaced. */
  readonly count: number;
}

const countMistakes = (diagnostics: readonly DesignDiagnostic[]): number =>
  diagnostics.filter(({ suggestion }) => suggestion !== undefined).length;

/**
 * Replaces each faulty statement with its correction. It returns `undefined` if there is nothing to correct or if
 * the corrections do not help, as when a line of notation would replace a line of a diagram.
 */
export function applySuggestedCorrections(text: string): CorrectedDesignText | undefined {
  const original = parseDesign(text);
  if (countMistakes(original.diagnostics) === 0) return undefined;
  // A correction replaces one statement, so statements that share a line get lines of their own.
  const lines = text
    .split(/\r\n|[\n\r\u2028\u2029]/)
    .flatMap((line, i) => (line.includes(';') ? splitLine(line, i === 0).map((part) => part.trim()) : line));
  const corrections = new Map(
    parseDesign(lines.join('\n')).diagnostics.flatMap(({ line, suggestion }) =>
      suggestion === undefined ? [] : [[line, suggestion] as const],
    ),
  );
  const corrected = lines.map((line, i) => corrections.get(i + 1) ?? line).join('\n');
  const { design, diagnostics } = parseDesign(corrected);
  const helps =
    design !== undefined &&
    corrected.length <= MAX_DESIGN_TEXT_LENGTH &&
    countMistakes(diagnostics) < countMistakes(original.diagnostics);
  return helps ? { text: corrected, count: corrections.size } : undefined;
}
