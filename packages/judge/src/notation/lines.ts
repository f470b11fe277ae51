/** Joins the lines of a design that continue each other, and nests them by their indentation. */

import { hasTimeoutClause, measureTimeoutKeyword, startsTimeoutClause } from './timeouts.ts';
import { findWord, isWord, type Token, tokenizeLines } from './tokens.ts';

/** A line together with the lines that continue it. If it ends with a colon or `else`, the lines indented below are its block. */
export interface Line {
  readonly number: number;
  readonly indent: number;
  readonly tokens: Token[];
  readonly block: Line[];
}

export const flattenLines = (lines: readonly Line[]): Line[] =>
  lines.flatMap((line) => [line, ...flattenLines(line.block)]);

export const ELSE_IF_WORDS = ['elsif', 'elseif', 'elif'];

const startsBranch = (line: Line | undefined) =>
  isWord(line?.tokens[0], 'if', ...ELSE_IF_WORDS) ||
  (isWord(line?.tokens[0], 'else') && isWord(line?.tokens[1], 'if'));

export const opensBlock = (line: Line): boolean =>
  isWord(line.tokens.at(-1), ':', 'else') ||
  (hasTimeoutClause(line.tokens) && measureTimeoutKeyword(line.tokens.slice(-2)) === 2) ||
  (startsBranch(line) && isWord(line.tokens.at(-1), 'then')) ||
  (isWord(line.tokens[0], 'for') && isWord(line.tokens.at(-1), 'loop'));

export const startsTransaction = ([first, second]: readonly Token[]): boolean =>
  (isWord(first, 'begin') && !isWord(second, ':')) ||
  (isWord(first, 'start') && isWord(second, 'transaction'));

/** The words that begin a later clause of a statement, and never a statement. */
const CLAUSE_WORDS =
  'from into where and or set values do returning order group having limit offset fetch loop using join inner left then when union ( ) ,'.split(
    ' ',
  );

function startsClause([first, second, third]: readonly Token[], isIndented: boolean): boolean {
  if (isWord(first, 'for')) return isWord(second, 'update', 'share') || isWord(third, 'key', 'share');
  // A component or an operation can have any name.
  if (!isWord(first, 'on')) return isWord(first, ...CLAUSE_WORDS) && !isWord(second, ':', 'transaction');
  return (
    isWord(third, '(', '.') ||
    (isIndented && isWord(second, 'conflict', 'duplicate', 'replica') && !isWord(third, ':', ','))
  );
}

/** Whether the tokens end between a `CASE` with a `WHEN` and its `END`, where `THEN` and `ELSE` belong to no `IF`. */
export function isInCase(tokens: readonly Token[]): boolean {
  const count = (word: string) => tokens.filter((token) => isWord(token, word)).length;
  return count('when') > 0 && count('case') > count('end');
}

/** Whether no statement can end here. That includes a `WITH` without its statement, and an insert without its values. */
function isUnfinished(tokens: readonly Token[]): boolean {
  const start = isWord(tokens[0], 'with') ? findWord(tokens, ['select', 'insert', 'update', 'delete']) : 0;
  const hasOnlyColumns = tokens
    .slice(start)
    .every(
      (token) =>
        isWord(token, '(', ',', ')', '.') || (token.kind === 'word' && !isWord(token, 'values', 'select')),
    );
  return (
    start === tokens.length ||
    isWord(tokens.at(-1), '(', ',', '=', 'set', 'where', 'and', 'or', 'from') ||
    (isWord(tokens[0], 'return') && isWord(tokens.at(-1), 'query')) ||
    (isWord(tokens[start], 'insert') && hasOnlyColumns)
  );
}

/** `SET` is a clause only of an `UPDATE` that has none yet. Otherwise, it gives a variable its value. */
function lacksSet({ tokens }: Line): boolean {
  const index = tokens.findLastIndex((token) => isWord(token, 'update', 'set'));
  return isWord(tokens[index], 'update') && !isWord(tokens[index - 1], 'for', 'key');
}

/** Whether a line is a call's `on timeout`, or an `else` that is outside the steps of one. It is then a line of its own. */
const startsCallBranch = (enclosing: readonly Line[], { indent, tokens }: Line): boolean =>
  startsTimeoutClause(tokens) ||
  (isWord(tokens[0], 'else') &&
    enclosing.some(
      (one) => hasTimeoutClause(one.tokens) && indent < (one.block[0]?.indent ?? one.indent + 1),
    ));

/** Whether a line that is indented below another is too far left to be in its block, or the other has none. */
const isOutsideBlock = (parent: Line, { indent }: Line): boolean =>
  parent.block[0] ? indent < parent.block[0].indent : !opensBlock(parent);

/** @param hasEnded The line above ends with a semicolon, `END IF` or `END LOOP`. */
function continuesLine(enclosing: readonly Line[], { indent, tokens }: Line, hasEnded: boolean): boolean {
  const previous = enclosing.at(-1);
  if (!previous) return false;
  if (!hasEnded && isInCase([...previous.tokens, ...tokens.slice(0, isWord(tokens[0], 'when') ? 1 : 0)]))
    return indent >= previous.indent;
  if (opensBlock(previous)) return false;
  if (isWord(tokens[0], 'else')) return !startsBranch(enclosing.find((one) => one.indent === indent));
  if (startsClause(tokens, indent > 0) && (!isWord(tokens[0], 'set') || lacksSet(previous)))
    return indent >= previous.indent;
  if (hasEnded || startsTransaction(previous.tokens)) return false;
  return indent > previous.indent || (indent === previous.indent && isUnfinished(previous.tokens));
}

/**
 * Nests the lines by their indentation. A line continues the one before if it is indented more, or if it starts with
 * `else` or with a clause such as `where`. A call's `on timeout` comes after it in the same block, even if it is indented.
 */
export function splitIntoLines(text: string, hasSchema = false): Line[] {
  const topLevel: Line[] = [];
  const enclosing: Line[] = [];
  const sources = text.split(/\r\n?|\n/);
  let hasEnded = false;
  for (const [index, tokens] of tokenizeLines(sources, hasSchema).entries()) {
    const hasSemicolon = isWord(tokens.at(-1), ';');
    if (hasSemicolon) tokens.pop();
    if (tokens.length === 0) continue;
    const indent = (sources[index] ?? '').replaceAll('\t', '    ').search(/\S/);
    const line = { number: index + 1, indent, tokens, block: [] };
    const isCallBranch = startsCallBranch(enclosing.slice(1), line);
    if (!isCallBranch && continuesLine(enclosing, line, hasEnded)) enclosing.at(-1)?.tokens.push(...tokens);
    else {
      while (indent <= (enclosing.at(-1)?.indent ?? -1)) enclosing.pop();
      const parent = enclosing.at(-1);
      if (isCallBranch && parent && isWord(parent.tokens[0], 'call') && isOutsideBlock(parent, line))
        enclosing.pop();
      (enclosing.at(-1)?.block ?? topLevel).push(line);
      enclosing.push(line);
    }
    hasEnded = hasSemicolon || (isWord(tokens.at(-2), 'end') && isWord(tokens.at(-1), 'if', 'loop'));
  }
  return topLevel;
}
