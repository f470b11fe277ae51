/** Reads the tokens of one line, and reports what it expected where it can't go on. */

import { findClosestMatch, formatTruncatedInlineCode, joinWithOr } from '@quorum/util';
import type { Line } from './lines.ts';
import type { Condition, Expression } from './syntax.ts';
import { isQuoted, isWord, joinTokens, markAsSql, type Token } from './tokens.ts';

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
    this.skip(count);
  }

  skip(count: number): void {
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
