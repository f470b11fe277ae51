/** Finds where on its line each mistake in a design is, for tools that want `file:line:column`. */
import { parseFlowDesign } from './parse.ts';
import { splitIfShort } from './read.ts';
import type { NotationError } from './syntax.ts';
import { type NotationSyntaxError, type Token, tokenizeLines } from './tokens.ts';

/** The syntax tree has only lines, so a mistake that is found after parsing is placed at a token that its message quotes. */
function findQuotedToken(message: string, tokens: readonly Token[]): Token | undefined {
  // The first sentence says what is wrong, and the others what to write instead.
  const [complaint = ''] = message.toLowerCase().split('. ');
  const quotes = complaint.match(/(?<=column )`[^`]+`/) ?? complaint.match(/`[^`]+`/g) ?? [];
  return quotes
    .map((quoted) => tokens.find(({ source }) => source.trim().toLowerCase() === quoted.slice(1, -1)))
    .find(Boolean);
}

function findColumn(
  message: string,
  tokens: readonly Token[],
  unexpected: NotationSyntaxError['unexpected'],
): number | undefined {
  const [, stated] = /^Column (\d+) /.exec(message) ?? [];
  if (stated) return Number(stated);
  if (!unexpected) return findQuotedToken(message, tokens)?.column;
  const last = tokens.at(-1);
  return unexpected.token ? unexpected.token.column : last?.column && last.column + last.source.trim().length;
}

/**
 * @param errors The mistakes that `readFlowDesign` or `judgeDesign` found in `text`.
 * @returns Each with a column, starting at 1. If no token is to blame, it is where the line's text starts.
 */
export function addErrorColumns(
  text: string,
  errors: readonly NotationError[],
): (NotationError & { readonly column: number })[] {
  // A text that is too long is refused without being parsed.
  const source = errors.length > 0 && splitIfShort(text) ? text : '';
  const lines = tokenizeLines(source.split(/\r\n?|\n/));
  const syntaxErrors = parseFlowDesign(source).errors;
  return errors.map(({ line, message }) => {
    const tokens = lines[line - 1] ?? [];
    const { unexpected } = syntaxErrors.find((one) => one.line === line && one.message === message) ?? {};
    return { line, column: findColumn(message, tokens, unexpected) ?? tokens[0]?.column ?? 1, message };
  });
}
