/** Splits a design's text into tokens. */

import type { AwsRequest } from './syntax.ts';

export interface Token {
  /** A `name` starts with a colon, which `value` leaves out. Only a problem's text has sentences. */
  readonly kind: 'word' | 'name' | 'number' | 'string' | 'sentence' | 'symbol';
  /** Words and names are in lowercase, and strings have no quotes. */
  readonly value: string;
  /** The token as written, with a space before it if there was any. */
  readonly source: string;
  readonly line: number;
  /** It starts at 1. */
  readonly column: number;
  /** The white space before it, if it is the first on its line. */
  readonly margin?: string;
  /** On the first token of a statement or a trigger whose words of AWS were rewritten, what the learner wrote. */
  readonly original?: { readonly text: string; readonly awsRequest?: AwsRequest };
  /** The parser sets this if it reads the token as a spelling that only SQL has. */
  isSql?: true;
}

/** Matches the comment at the end of a line. A valid string can't contain any of these markers. */
export const COMMENT = /(?:#|--|\/\/).*/;

// Phones and chat apps replace straight quotes with curly ones, so both are accepted.
export const TOKEN =
  /(?<comment>#|--|\/\/).*|\/\*(?<unclosed>(?!.*\*\/).*)|\/\*(?<aside>.*?)\*\/|(?<![\w)'’:])[:@](?<name>[a-z_]\w*)|`(?<identifier>\w+)`|(?<word>[a-z_]\w*(?:-[a-z]\w*)*)|(?<number>\d{1,3}(?:,\d{3})+|\d+(?:\.\d+)?)|['"‘“](?<string>[^'"’”]*)['"’”]|(?<symbol>[<>!=]=|<>|->|::|\|\||\S)/giu;

/** How a design or a problem writes a quantity: with a decimal point, and with its unit and no other word. */
export const FILE_FORMAT = { hasDecimalPoint: true, hasOwnNounsOnly: true, isUnitRequired: true } as const;

/** This also bounds how deeply the parser recurses. */
export const MAX_TOKENS_PER_LINE = 250;

export const isQuoted = ({ source }: Token) => /^ ?["“`]./.test(source);

/** Whether a token is one of these keywords or symbols. */
export const isWord = (token: Token | undefined, ...words: string[]): boolean =>
  token !== undefined &&
  words.includes(token.value) &&
  (token.kind === 'symbol' || (token.kind === 'word' && !isQuoted(token)));

/** Returns the index of the first of these words that is outside parentheses, or the length if there is none. */
export function findWord(tokens: readonly Token[], words: readonly string[], start = 0): number {
  let depth = 0;
  for (let index = start; index < tokens.length; index++) {
    const token = tokens[index];
    if (depth === 0 && isWord(token, ...words)) return index;
    depth += Number(isWord(token, '(')) - Number(isWord(token, ')'));
  }
  return tokens.length;
}

/** Splits tokens at each use of a word that is outside parentheses. */
export function splitAt(tokens: readonly Token[], word: string): (readonly Token[])[] {
  const end = findWord(tokens, [word]);
  return end < tokens.length ? [tokens.slice(0, end), ...splitAt(tokens.slice(end + 1), word)] : [tokens];
}

export function markAsSql(token: Token | undefined): void {
  if (token) token.isSql = true;
}

/** Returns the tokens as they were written, without line breaks or comments. */
export const joinTokens = (tokens: readonly Token[]): string =>
  tokens
    .map(({ source }) => source)
    .join('')
    .trim();

const TOKEN_GROUPS = [
  'word',
  'symbol',
  'name',
  'number',
  'string',
  'identifier',
  'comment',
  'unclosed',
  'aside',
] as const;

function tokenize(
  text: string,
  line: number,
  firstColumn: number,
): { tokens: Token[]; endsInComment: boolean; hasAside: boolean } {
  const tokens: Token[] = [];
  const indent = text.search(/\S/);
  let hasAside = false;
  for (const match of text.matchAll(TOKEN)) {
    const { groups = {} } = match;
    const kind = TOKEN_GROUPS.find((group) => groups[group] !== undefined) ?? 'symbol';
    const value = groups[kind] ?? '';
    if (kind === 'comment' || kind === 'unclosed')
      return { tokens, endsInComment: kind === 'unclosed', hasAside };
    hasAside ||= kind === 'aside';
    if (kind === 'aside') continue;
    tokens.push({
      kind: kind === 'identifier' ? 'word' : kind,
      value: kind === 'string' ? value : value.toLowerCase().replace('<>', '!=').replace('==', '='),
      source: /\S/.test(text[match.index - 1] ?? '') ? match[0] : ` ${match[0]}`,
      line,
      column: firstColumn + match.index,
      ...(match.index === indent && { margin: text.slice(0, indent) }),
    });
    // MySQL writes a variable as `@name`, and puts an identifier between backticks.
    if (kind === 'identifier' || match[0].startsWith('@')) markAsSql(tokens.at(-1));
  }
  return { tokens, endsInComment: false, hasAside };
}

/**
 * In a design that has `CREATE TABLE`, double quotes enclose an identifier, as in SQL. In any other, they enclose a string.
 *
 * @param hasSchema A `CREATE TABLE` has been taken out of the text.
 */
export function tokenizeLines(sources: readonly string[], hasSchema = false): Token[][] {
  let isInComment = false;
  let hasBlockComment = false;
  const lines = sources.map((source, index) => {
    const opening = isInComment ? '/*' : '';
    const { tokens, endsInComment, hasAside } = tokenize(opening + source, index + 1, 1 - opening.length);
    isInComment = endsInComment;
    hasBlockComment ||= hasAside || endsInComment;
    return tokens;
  });
  if (hasBlockComment) markAsSql(lines.flat()[0]);
  if (!hasSchema && !lines.some(([first, second]) => isWord(first, 'create') && isWord(second, 'table')))
    return lines;
  const toIdentifier = (token: Token): Token => ({
    ...token,
    kind: 'word',
    value: token.value.toLowerCase(),
  });
  return splitNumberLists(lines).map((tokens) =>
    tokens.map((one) => (one.kind === 'string' && isQuoted(one) ? toIdentifier(one) : one)),
  );
}

/** In SQL's lists, as in `IN (100,200)`, a comma separates two numbers, and not the thousands of one. */
function splitNumberLists(lines: readonly Token[][]): Token[][] {
  let depth = 0;
  return lines.map((tokens) =>
    tokens.flatMap((token, index): Token | Token[] => {
      depth = Math.max(0, depth + Number(isWord(token, '(', '[')) - Number(isWord(token, ')', ']')));
      if (token.kind !== 'number' || !token.value.includes(',')) return token;
      const isInList = depth > 0 || isWord(tokens[0], 'return');
      if (!isInList || isWord(tokens[index - 1], 'limit')) return token;
      return token.source.split(/(,)/).map((source, part) => ({
        ...(part === 0 ? token : { line: token.line, column: token.column }),
        kind: source === ',' ? 'symbol' : 'number',
        value: source.trim(),
        source,
      }));
    }),
  );
}
