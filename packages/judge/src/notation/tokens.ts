/** Splits a design into nested lines of tokens, and reads the tokens of one line. */
import { findClosestMatch, formatTruncatedInlineCode, joinWithOr } from '@quorum/util';
import type { AwsRequest, Condition, Expression } from './syntax.ts';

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

/** A line together with the lines that continue it. If it ends with a colon or `else`, the lines indented below are its block. */
export interface Line {
  readonly number: number;
  readonly indent: number;
  readonly tokens: Token[];
  readonly block: Line[];
}

/** Matches the comment at the end of a line. A valid string can't contain any of these markers. */
export const COMMENT = /(?:#|--|\/\/).*/;

// Phones and chat apps replace straight quotes with curly ones, so both are accepted.
export const TOKEN =
  /(?<comment>#|--|\/\/).*|\/\*(?<unclosed>(?!.*\*\/).*)|\/\*(?<aside>.*?)\*\/|(?<![\w)'’:])[:@](?<name>[a-z_]\w*)|`(?<identifier>\w+)`|(?<word>[a-z_]\w*(?:-[a-z]\w*)*)|(?<number>\d{1,3}(?:,\d{3})+|\d+(?:\.\d+)?)|['"‘“](?<string>[^'"’”]*)['"’”]|(?<symbol>[<>!=]=|<>|->|::|\|\||\S)/giu;

/** This also bounds how deeply the parser recurses. */
export const MAX_TOKENS_PER_LINE = 250;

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

const isQuoted = ({ source }: Token) => /^ ?["“`]./.test(source);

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
function tokenizeLines(sources: readonly string[], hasSchema = false): Token[][] {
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

/** Returns the tokens as they were written, without line breaks or comments. */
export const joinTokens = (tokens: readonly Token[]): string =>
  tokens
    .map(({ source }) => source)
    .join('')
    .trim();

export const ELSE_IF_WORDS = ['elsif', 'elseif', 'elif'];

const startsBranch = (line: Line | undefined) =>
  isWord(line?.tokens[0], 'if', ...ELSE_IF_WORDS) ||
  (isWord(line?.tokens[0], 'else') && isWord(line?.tokens[1], 'if'));

export const opensBlock = (line: Line): boolean =>
  isWord(line.tokens.at(-1), ':', 'else') ||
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
 * `else` or with a clause such as `where`.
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
    if (continuesLine(enclosing, line, hasEnded)) enclosing.at(-1)?.tokens.push(...tokens);
    else {
      while (indent <= (enclosing.at(-1)?.indent ?? -1)) enclosing.pop();
      (enclosing.at(-1)?.block ?? topLevel).push(line);
      enclosing.push(line);
    }
    hasEnded = hasSemicolon || (isWord(tokens.at(-2), 'end') && isWord(tokens.at(-1), 'if', 'loop'));
  }
  return topLevel;
}

/** The kinds of identifier that the grammar can ask for, as an error message names them. */
export type Slot =
  | 'a table'
  | 'a column'
  | 'a :name'
  | 'a component'
  | 'a queue'
  | 'a call'
  | 'a workflow'
  | 'a signal'
  | 'a name of steps'
  | 'an operation'
  | 'a reply'
  | 'a field'
  | 'a party'
  | 'a "sentence"'
  | 'a new name'
  | 'a number'
  | "a 'string'";

/** What the grammar would have accepted at some position. The editor's completions come from this. */
export interface Expectation {
  readonly keywords: string[];
  readonly slots: Slot[];
  /** Phrases that menus offer, but that would only make an error message longer. */
  readonly rareKeywords: string[];
}

/** The token at which parsing stopped, and what could have been there. At the end of a line, there is no token. */
interface Unexpected extends Expectation {
  readonly token?: Token;
  readonly position: number;
  /** The line could have ended before the token. */
  readonly canEnd: boolean;
}

export class NotationSyntaxError extends Error {
  readonly line: number;
  /** It starts at 1. Without it, the whole line is to blame. */
  readonly column?: number;
  readonly unexpected?: Unexpected;
  /** A `bare` error only lists what was expected, and a `subquery` can be rewritten as a statement of its own. */
  kind?: 'bare' | 'subquery';
  /** The first word of the statement, if the unexpected token comes before its branches. */
  verb?: string;

  constructor(
    message: string,
    line: number,
    details?: Pick<NotationSyntaxError, 'column' | 'unexpected' | 'kind'>,
  ) {
    super(message);
    this.line = line;
    this.column = details?.column;
    this.unexpected = details?.unexpected;
    this.kind = details?.kind;
  }

  reword(message: string): NotationSyntaxError {
    return new NotationSyntaxError(message, this.line, { column: this.column, unexpected: this.unexpected });
  }
}

/** Returns the result, or else adds the syntax error to `errors`, so that one pass finds them all. */
export function collectError<Result>(errors: NotationSyntaxError[], read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof NotationSyntaxError)) throw error;
    errors.push(error);
    return undefined;
  }
}

/** Words that end an identifier's clause, so that a missing identifier is reported where it is missing. */
const RESERVED_WORDS = new Set(['and', 'else', 'from', 'in', 'on', 'or', 'returning', 'set', 'where']);

const END_OF_LINE = 'the end of the line';

/** The tokens of a phrase are separated by spaces, which are not written around punctuation. */
export const formatKeyword = (phrase: string): string => phrase.replace(' ( )', '()');

/** Reads one line from left to right. Every failed `accept` is remembered, so that an error can list the options. */
export class TokenReader {
  readonly line: Line;
  position = 0;
  /** The line is a statement of a schema, whose strings were not written for the judge. */
  isInSchema = false;
  /** The other name that the statement in progress has given its table. */
  alias: string | undefined;
  /** Its columns that were written as `qualifier.column`. They can come before the table, so they are checked afterward. */
  readonly qualifiedColumns: { readonly qualifier: Token; readonly column: string }[] = [];
  #expectation: Expectation = { keywords: [], slots: [], rareKeywords: [] };

  constructor(line: Line) {
    this.line = line;
  }

  peek(offset = 0): Token | undefined {
    return this.line.tokens[this.position + offset];
  }

  get isAtEnd(): boolean {
    return this.peek() === undefined;
  }

  get isAtName(): boolean {
    return this.peek()?.kind === 'name';
  }

  get lineNumber(): number {
    return (this.peek() ?? this.peek(-1))?.line ?? this.line.number;
  }

  /** Returns the text from an earlier position to the current one. */
  getTextFrom(start: number): string {
    return joinTokens(this.line.tokens.slice(start, this.position));
  }

  isAt(word: string, offset = 0): boolean {
    return isWord(this.peek(offset), word);
  }

  #advance(): void {
    this.position++;
    this.#expectation = { keywords: [], slots: [], rareKeywords: [] };
  }

  /** Consumes a phrase such as `on conflict` if its first word is next. The other words are then required. */
  accept(phrase: string): boolean {
    const [first = '', ...rest] = phrase.split(' ');
    if (!this.isAt(first)) {
      this.#expectation.keywords.push(phrase);
      return false;
    }
    this.#advance();
    for (const word of rest) this.expect(word);
    return true;
  }

  /** Consumes the first of these phrases that comes next in full. Errors, completions and menus never suggest them. */
  acceptSql(...phrases: string[]): string | undefined {
    const next = this.peek()?.value;
    const phrase = phrases.find(
      (one) =>
        next && one.startsWith(next) && one.split(' ').every((word, offset) => this.isAt(word, offset)),
    );
    if (phrase) this.skipSql(phrase.split(' ').length);
    return phrase;
  }

  skipSql(count: number): void {
    markAsSql(this.peek());
    this.position += count - 1;
    this.#advance();
  }

  /** Records phrases that the caller recognizes by looking ahead, so that menus can offer them. */
  offer(...phrases: string[]): void {
    this.#expectation.rareKeywords.push(...phrases);
  }

  expect(phrase: string): void {
    if (!this.accept(phrase)) this.failUnexpected();
  }

  acceptOneOf<const Phrase extends string>(phrases: readonly Phrase[]): Phrase | undefined {
    return phrases.find((phrase) => this.accept(phrase));
  }

  acceptToken(kind: Token['kind'], slot: Slot): string | undefined {
    const token = this.peek();
    if (token?.kind !== kind || (kind === 'word' && RESERVED_WORDS.has(token.value) && !isQuoted(token))) {
      this.#expectation.slots.push(slot);
      return undefined;
    }
    // Rows and names are plain objects, on which these names already mean something.
    if (kind !== 'string' && token.value in Object.prototype)
      this.fail(`\`${token.value}\` is reserved. Choose another name.`);
    if (kind === 'word' && !/^[a-z_][\w-]*$/iu.test(token.value))
      this.fail(`In SQL, double quotes enclose an identifier. Write a string in single quotes.`);
    this.#advance();
    return token.value;
  }

  /** Reads a subquery or an aggregate. Only the statements of a flow have them: see `sql/queries.ts`. */
  acceptQueryTerm(): Expression | undefined {
    return undefined;
  }

  /** Reads a test such as `EXISTS (…)`, which likewise only a statement has. */
  acceptQueryTest(): Condition | undefined {
    return undefined;
  }

  readWord(slot: Slot): string {
    return this.acceptToken('word', slot) ?? this.failUnexpected();
  }

  acceptNumber(): number | undefined {
    const digits = this.acceptToken('number', 'a number')?.replaceAll(',', '');
    if (Number(digits) > 1e8) this.fail('A number can be at most 100,000,000.');
    return digits === undefined ? undefined : Number(digits);
  }

  /** Reads one or more items that are separated by commas. */
  readList<Item>(readItem: () => Item): Item[] {
    const items = [readItem()];
    while (this.accept(',')) items.push(readItem());
    return items;
  }

  readListInParentheses<Item>(readItem: () => Item): Item[] {
    this.expect('(');
    const items = this.readList(readItem);
    this.expect(')');
    return items;
  }

  expectEnd(): void {
    if (!this.isAtEnd) this.failUnexpected([END_OF_LINE]);
  }

  fail(message: string): never {
    throw new NotationSyntaxError(message, this.lineNumber, {
      column: (this.peek() ?? this.peek(-1))?.column,
    });
  }

  /** Reports the next token. Unless a `message` is given, the error lists what would have been accepted. */
  failUnexpected(otherOptions: readonly string[] = [], message?: string): never {
    const { keywords, slots } = this.#expectation;
    const [token, last] = [this.peek(), this.peek(-1)];
    const options = new Set([
      ...slots,
      ...keywords.map((keyword) => `\`${formatKeyword(keyword)}\``),
      ...otherOptions,
    ]);
    const found = token ? `found ${formatTruncatedInlineCode(token.source.trim())}` : 'the line ends';
    const closest =
      token?.kind === 'word' && token.value.length > 3 && findClosestMatch(token.value, keywords);
    throw new NotationSyntaxError(
      message ??
        `Expected ${joinWithOr(options)}, but ${found}.${closest ? ` Did you mean \`${closest}\`?` : ''}`,
      this.lineNumber,
      {
        column: token ? token.column : last && last.column + last.source.trim().length,
        unexpected: {
          ...this.#expectation,
          token,
          position: this.position,
          canEnd: options.has(END_OF_LINE),
        },
        kind: message || closest ? undefined : 'bare',
      },
    );
  }
}
