/** Splits a Mermaid diagram into the lines that hold its statements. */
import { formatThousands, formatTruncatedInlineCode, InvalidInputError } from '@quorum/util';
import { MAX_DIAGRAM_LENGTH, type MermaidSource } from './find.ts';

export interface NumberedLine {
  /** The line number in the user's text, starting at 1. */
  readonly line: number;
  readonly text: string;
}

/** Many patterns take quadratic time in the length of a statement. */
const MAX_STATEMENT_LENGTH = 2000;

/**
 * Lists the lines that hold statements, without blank lines, comments, directives or front matter.
 *
 * @throws InvalidInputError if the diagram or one of its statements is too long to read.
 */
export function listDiagramLines({ firstLine, text: source }: MermaidSource): NumberedLine[] {
  const text = source
    .split(/[\n\u2028\u2029]/)
    .map((line) => line.trimEnd())
    .join('\n');
  if (text.length > MAX_DIAGRAM_LENGTH)
    throw new InvalidInputError(
      `A Mermaid diagram can have at most ${formatThousands(MAX_DIAGRAM_LENGTH)} characters.`,
    );
  if (text.split(/[\n;]/).some((statement) => statement.length > MAX_STATEMENT_LENGTH))
    throw new InvalidInputError(
      `A line of a Mermaid diagram can have at most ${formatThousands(MAX_STATEMENT_LENGTH)} characters.`,
    );
  const frontMatter = /^---[ \t]*\n[\s\S]*?\n[ \t]*---/.exec(text.trimStart())?.[0] ?? '';
  const keepLineBreaks = (removed: string) => removed.replace(/[^\n]/g, '');
  return text
    .replace(frontMatter, keepLineBreaks)
    .replace(/%%\{[^%]*(?:%(?!%)[^%]*)*%%/g, keepLineBreaks)
    .split('\n')
    .map((content, i) => ({ line: firstLine + i, text: undoSmartPunctuation(content).trim() }))
    .filter((line) => line.text !== '' && !line.text.startsWith('%%'));
}

const TYPED_LINKS: Readonly<Record<string, string>> = { '→': '-->', '⟶': '-->', '←': '<--', '↔': '<-->' };
/** The first alternative is a label, whose punctuation is the author's own. A dash between digits is a range. */
const LABEL_OR_LINK = /("[^"]*"|\[[^[\]]*\]|\([^()]*\)|\{[^{}]*\}|\|[^|]*\||\d–\d)|(\.[—–]|[—–]\.)|[—–→⟶←↔]/g;

/** A phone curls quotation marks as they are typed, and turns two hyphens into a long dash. */
const undoSmartPunctuation = (line: string): string =>
  line
    .replace(/("[^"]*")|[“”„]/g, (_match, quoted?: string) => quoted ?? '"')
    .replace(
      LABEL_OR_LINK,
      (match, label?: string, dotted?: string) =>
        label ?? dotted?.replace(/[—–]/, '-') ?? TYPED_LINKS[match] ?? '--',
    );

/** @param advice Shows how to write such a statement. */
export function createSyntaxError({ line, text }: NumberedLine, syntax: string, advice: string) {
  const statement = formatTruncatedInlineCode(text.replace(/[\s`]+/g, ' '));
  return new InvalidInputError(`Line ${line}: ${statement} is not valid ${syntax} syntax. ${advice}`);
}
