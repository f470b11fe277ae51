/** Applies the corrected lines that the parser suggests. */
import { MAX_DESIGN_TEXT_LENGTH, parseDesign } from './parse.ts';
import type { DesignDiagnostic } from './remark.ts';
import { splitLine } from './statements.ts';

export interface CorrectedDesignText {
  readonly text: string;
  /** The number of statements that were replaced. */
  readonly count: number;
}

const countMistakes = (remarks: readonly DesignDiagnostic[]): number =>
  remarks.filter(({ instead }) => instead !== undefined).length;

/**
 * Replaces each faulty statement with its correction. It returns `undefined` if there is nothing to correct or if
 * the corrections do not help, as when a line of notation would replace a line of a diagram.
 */
export function applySuggestedCorrections(text: string): CorrectedDesignText | undefined {
  const original = parseDesign(text);
  if (countMistakes(original.remarks) === 0) return undefined;
  // A correction replaces one statement, so statements that share a line get lines of their own.
  const lines = text
    .split(/\r\n|[\n\r\u2028\u2029]/)
    .flatMap((line, i) => (line.includes(';') ? splitLine(line, i === 0).map((part) => part.trim()) : line));
  const corrections = new Map(
    parseDesign(lines.join('\n')).remarks.flatMap(({ line, instead }) =>
      instead === undefined ? [] : [[line, instead] as const],
    ),
  );
  const corrected = lines.map((line, i) => corrections.get(i + 1) ?? line).join('\n');
  const { design, remarks } = parseDesign(corrected);
  const helps =
    design !== undefined &&
    corrected.length <= MAX_DESIGN_TEXT_LENGTH &&
    countMistakes(remarks) < countMistakes(original.remarks);
  return helps ? { text: corrected, count: corrections.size } : undefined;
}
