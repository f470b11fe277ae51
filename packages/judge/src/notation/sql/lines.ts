/** Splits lines into statements. */
import { ELSE_IF_WORDS, isInCase, type Line, opensBlock } from '../lines.ts';
import { hasTimeoutClause, measureTimeoutKeyword } from '../timeouts.ts';
import { NotationSyntaxError } from '../token-reader.ts';
import { isWord, markAsSql, type Token } from '../tokens.ts';

export const startsWith = (line: Line | undefined, ...words: string[]): boolean =>
  isWord(line?.tokens[0], ...words);

export function fail({ number }: Line, message: string): never {
  throw new NotationSyntaxError(message, number);
}

export const withTokens = (line: Line, tokens: Token[], block = line.block): Line => ({
  number: tokens[0]?.line ?? line.number,
  indent: line.indent,
  tokens,
  block,
});

/** Splits a line at its semicolons. Those after `else`, `then`, `on timeout` or a colon belong to that branch, up to its `END IF`. */
export function splitStatements(line: Line): Line[] {
  // Statements can be indented for looks, as between `BEGIN` and `COMMIT`.
  if (line.block.length > 0 && !opensBlock(line))
    return [{ ...line, block: [] }, ...line.block].flatMap(splitStatements);
  const pieces: Token[][] = [[]];
  let opener: Token | undefined;
  let innerIfs = 0;
  for (const [index, token] of line.tokens.entries()) {
    const isEnd = isWord(token, 'end') && isWord(line.tokens[index + 1], 'if');
    // An `IF` inside a branch stays in it, until the branch is split in its turn.
    if (opener && isWord(token, 'if') && isWord(line.tokens[index - 1], 'then', ';')) innerIfs++;
    if (innerIfs > 0 || (isWord(token, 'then', 'else') && isInCase(line.tokens.slice(0, index)))) {
      innerIfs -= Number(isEnd);
      pieces.at(-1)?.push(token);
      continue;
    }
    // A statement's exit can follow its semicolon, as it can on the next line.
    const isBeforeExit = isWord(line.tokens[index + 1], 'else') && isWord(line.tokens[index + 2], 'return');
    if (isWord(token, ';') && !opener && isBeforeExit && !line.tokens.some((one) => isWord(one, 'end')))
      continue;
    const isSeparator = isWord(token, ';') && !opener;
    if (isSeparator || isEnd || (isWord(opener, 'then') && isWord(token, 'else', ...ELSE_IF_WORDS))) {
      markAsSql(token);
      if (isWord(pieces.at(-1)?.at(-1), ';')) pieces.at(-1)?.pop();
      pieces.push([]);
      opener = undefined;
    }
    if (!isSeparator) pieces.at(-1)?.push(token);
    const isTimeout =
      measureTimeoutKeyword(line.tokens, index) > 0 &&
      hasTimeoutClause(pieces.at(-1)?.concat(line.tokens.slice(index + 1)) ?? []);
    if (isTimeout || (isWord(token, 'then', 'else', ':') && !isWord(line.tokens[index + 1], '=')))
      opener ??= token;
  }
  return pieces
    .filter((tokens) => tokens.length > 0)
    .map((tokens, index, all) => withTokens(line, tokens, index === all.length - 1 ? line.block : []));
}
