/** Splits a problem's text into declarations, and reads the names, sentences and figures that they are made of. */

import {
  formatRoundedCount,
  formatTruncatedInlineCode,
  readLeadingNumber,
  readQuantity,
  SECONDS_PER_DAY,
} from '@quorum/util';
import { takeWhile, uniqWith } from 'es-toolkit';
import { readDuration } from '../../notation/expressions.ts';
import { type Slot, TokenReader } from '../../notation/token-reader.ts';
import { FILE_FORMAT, joinTokens, type Token } from '../../notation/tokens.ts';
import type { Value } from '../history.ts';
import { CLIENT_SUFFIX } from '../history.ts';
import { START_TIME } from '../specification.ts';
import { type Expression, type Position, ProblemTextError, type Reference, type Template } from './syntax.ts';

// Unlike a design's strings, a sentence can have apostrophes and `#` in it.
const TOKEN =
  /(?:#|--).*|["“](?<sentence>[^"”]*)["”]|['‘](?<string>[^'’]*)['’]|(?<![\w)"”]):(?<name>[a-z_]\w*)|(?<word>[a-z_]\w*(?:-[a-z]\w*)*)|(?<number>\d{1,3}(?:,\d{3})+|\d+(?:\.\d+)?)|(?<symbol>[<>!=]=|<>|\S)/giu;
const TOKEN_KINDS = ['sentence', 'string', 'name', 'word', 'number', 'symbol'] as const;

/** Matches what a browser or a chat app could turn into a tag, a link, a mention or formatting, and invisible characters. */
const MARKUP = /<[^\s=\d]|@\w|\]\(|:\/\/|www\.|[*~|_`]{2}|&#?\w+;|^[#>]|\p{C}/iu;

const MAX_SENTENCE_CHARS = 400;
const MAX_NAME_CHARS = 40;
const MAX_FIGURE = 1e15;
const MAX_YEARS = 10;
const MAX_DEPTH = 12;
const MAX_EXPANDED_TOKENS = 1000;

/** Enough for `1 234 567,5 million requests per day`. */
const MAX_QUANTITY_TOKENS = 12;

/** The units that a problem's figures are kept in, each with the unit that a text of its kind is read in by default. */
const BASE_UNITS = { 'per second': '/s', bytes: 'B', Gbps: 'B/s', 'dollars per month': 'USD/s' };
type QuantityUnit = keyof typeof BASE_UNITS;
const COUNTED_IN_RATES = 'requests, reqs, calls, queries, reads, writes, messages, events';

/** What each `let` so far stands for, and how many tokens that would be if it were written out. */
type Formulas = Map<string, { readonly expression: Expression; readonly size: number }>;

/** The tokens of a declaration, which is a line at the left margin and the indented lines below it. */
type Tokens = (Token & Position)[];

function splitIntoTokens(text: string): Tokens[] {
  const declarations: Tokens[] = [];
  let margin = Infinity;
  for (const [index, source] of text.split('\n').entries())
    for (const match of source.matchAll(TOKEN)) {
      const kind = TOKEN_KINDS.find((group) => match.groups?.[group] !== undefined);
      if (!kind) continue;
      const value = match.groups?.[kind] ?? '';
      const isQuoted = kind === 'sentence' || kind === 'string';
      if (match.index <= margin) {
        margin = match.index;
        declarations.push([]);
      }
      declarations.at(-1)?.push({
        kind,
        value: isQuoted ? value : value.toLowerCase().replace('<>', '!=').replace('==', '='),
        source: /\S/.test(source[match.index - 1] ?? '') ? match[0] : ` ${match[0]}`,
        line: index + 1,
        column: match.index + 1,
      });
    }
  return declarations;
}

function createReaders(declarations: readonly Tokens[]): ProblemReader[] {
  const formulas: Formulas = new Map();
  return declarations.map((tokens) => new ProblemReader(tokens, formulas));
}

/** Returns a reader for each declaration. */
export const splitIntoDeclarations = (text: string): ProblemReader[] => createReaders(splitIntoTokens(text));

const defineSameFormula = (a: Tokens, b: Tokens): boolean =>
  a[0]?.value === 'let' && b[0]?.value === 'let' && a[1]?.value === b[1]?.value;

/**
 * Returns the readers of the original problem, and then for each follow-up, those of the original and its own. A formula
 * is put in while the text is read, so a follow-up's `let` takes the place of the one that it replaces. A new
 * one is known in the later follow-ups too.
 */
export function* splitIntoVersions(text: string): Generator<ProblemReader[]> {
  const sections: Tokens[][] = [[]];
  for (const tokens of splitIntoTokens(text)) {
    if (tokens[0]?.value === 'follow-up') sections.push([]);
    sections.at(-1)?.push(tokens);
  }
  const [original = [], ...followUps] = sections;
  yield createReaders(original);
  for (const [index, changes] of followUps.entries()) {
    const changed = original.map((one) => changes.find((other) => defineSameFormula(one, other)) ?? one);
    const own = [...original, ...changes];
    const inherited = uniqWith(
      followUps
        .slice(0, index)
        .flat()
        .filter((one) => one[0]?.value === 'let' && !own.some((other) => defineSameFormula(one, other))),
      defineSameFormula,
    );
    yield createReaders([...new Set([...changed, ...inherited, ...changes])]);
  }
}

export class ProblemReader extends TokenReader {
  readonly references: Reference[] = [];
  readonly #positions: readonly Position[];
  readonly #formulas: Formulas;
  #size: number;
  #depth = 0;

  constructor(tokens: Tokens, formulas: Formulas) {
    super({ number: tokens[0]?.line ?? 1, indent: 0, tokens, block: [] });
    this.#positions = tokens;
    this.#formulas = formulas;
    this.#size = tokens.length;
  }

  defineFormula(name: string, expression: Expression): void {
    if (this.#formulas.has(name)) this.fail(`\`${name}\` is defined already. Choose another name.`);
    this.#formulas.set(name, { expression: { ...expression, formula: name }, size: this.#size });
  }

  /** Formulas that use each other can double in size with every line, which the limit prevents. */
  findFormula(name: string): Expression | undefined {
    const { expression, size = 0 } = this.#formulas.get(name) ?? {};
    this.#size += size;
    if (expression && this.#size > MAX_EXPANDED_TOKENS)
      this.fail('This is too long with its formulas written out. Use fewer of them.');
    return expression;
  }

  /** The position of the next token, or at the end, of the last. */
  get at(): Position {
    const { line = 1, column = 1 } = this.#positions[this.position] ?? this.#positions.at(-1) ?? {};
    return { line, column };
  }

  /** Reads something that can contain itself. The limit keeps a hostile text from overflowing the stack. */
  nest<Result>(read: () => Result): Result {
    if (++this.#depth > MAX_DEPTH)
      this.fail(`Conditions can be nested at most ${MAX_DEPTH} deep. Give a part a name with \`view\`.`);
    const result = read();
    this.#depth--;
    return result;
  }

  /** Consumes the phrase that comes next, if it is one of the keys, and returns its value. */
  acceptKey<Result>(choices: Readonly<Record<string, Result>>): Result | undefined {
    return Object.entries(choices).find(([phrase]) => this.accept(phrase))?.[1];
  }

  readName(slot: Slot = 'a new name'): string {
    const { at } = this;
    const name = this.readWord(slot);
    if (name.length <= MAX_NAME_CHARS && /^[a-z][a-z\d_]*$/.test(name) && !MARKUP.test(name)) return name;
    throw new ProblemTextError(
      `A name starts with a letter, and has up to ${MAX_NAME_CHARS} letters, digits and single underscores.`,
      at,
    );
  }

  readReference(kind: Reference['kind']): string {
    const { at } = this;
    const name = this.readName(
      kind === 'operation' ? 'an operation' : kind === 'data' ? 'a table' : `a ${kind}`,
    );
    this.references.push({ kind, name, at });
    return name;
  }

  /** Reads items that are joined by a word such as `and`. */
  readJoined<Item>(word: string, readItem: () => Item): Item[] {
    const items = [readItem()];
    while (this.accept(word)) items.push(readItem());
    return items;
  }

  acceptSentence(): string | undefined {
    const { at } = this;
    if (this.isAt('"') || this.isAt('“')) this.fail('A sentence needs its closing quote on the same line.');
    const sentence = this.acceptToken('sentence', 'a "sentence"')?.trim();
    if (sentence === undefined) return undefined;
    if (sentence === '' || sentence.length > MAX_SENTENCE_CHARS)
      throw new ProblemTextError(`A sentence has 1 to ${MAX_SENTENCE_CHARS} characters.`, at);
    const markup = MARKUP.exec(sentence);
    if (!markup && sentence.split('`').length % 2 === 1) return sentence;
    throw new ProblemTextError(
      `A sentence is plain text, with names between pairs of backticks. It can’t have tags, links, mentions, formatting or invisible characters${/^[*~|_]/.test(markup?.[0] ?? '') ? `, so remove one of the two marks in \`${markup?.[0]}\`` : ''}.`,
      { ...at, column: at.column + 1 + (markup?.index ?? sentence.lastIndexOf('`')) },
    );
  }

  readSentence(): string {
    return this.acceptSentence() ?? this.failUnexpected();
  }

  readTemplate(): Template {
    const { at } = this;
    return this.readSentence()
      .split(/\{(\w+)\}/)
      .map((part, index) =>
        index % 2 === 0 ? part : { ...(this.findFormula(part) ?? { kind: 'column', name: part }), at },
      );
  }

  /**
   * Lists the texts that a quantity here could span, shortest first. A comma ends it, unless it is between digits, and
   * so does a sentence.
   */
  #listSpans(): { text: string; length: number }[] {
    const tokens = takeWhile(
      this.line.tokens.slice(this.position, this.position + MAX_QUANTITY_TOKENS),
      ({ kind, value, source }, index, all) =>
        value === ','
          ? source === ',' && /^\d/.test(all[index + 1]?.source ?? '') && all[index - 1]?.kind === 'number'
          : kind !== 'sentence' && kind !== 'string' && !/^[()]$/.test(value),
    );
    return tokens.map((_, index) => ({ text: joinTokens(tokens.slice(0, index + 1)), length: index + 1 }));
  }

  /** Reads a positive figure, such as `1,200`, `2M` or `1.8 billion`. */
  acceptFigure(): number | undefined {
    const { at } = this;
    const spans = this.peek()?.kind === 'number' ? this.#listSpans() : [];
    const whole = spans.at(-1)?.text ?? '';
    const { values: [figure = Number.NaN] = [], rest = '' } = readLeadingNumber(whole) ?? {};
    const span = spans.find(({ text }) => text + rest === whole);
    if (spans.length === 0) return this.acceptNumber();
    if (span && figure >= 1e-6 && figure <= MAX_FIGURE) {
      this.skip(span.length);
      return figure;
    }
    throw new ProblemTextError('A figure must be between 0.000001 and 1,000 trillion.', at);
  }

  /** Reads a quantity up to the end of its unit, if one of this kind comes next, and returns it in `unit`. */
  acceptQuantity(unit: QuantityUnit, most = MAX_FIGURE): number | undefined {
    const { at } = this;
    if (!/^[\d$~]/.test(this.peek()?.value ?? '')) return undefined;
    const options = { ...FILE_FORMAT, isUnitRequired: false, question: COUNTED_IN_RATES };
    for (const { text: written, length } of this.#listSpans()) {
      // The size of a field is in bytes, however it is capitalized.
      const text = unit === 'bytes' ? written.replace(/(?<=[KMG])b$/, 'B') : written;
      const typed = readQuantity(text, options);
      if (typed.status === 'unreadable') continue;
      const readings = typed.status === 'ok' ? [typed] : typed.readings;
      if (!readings.some((one) => one.unit === BASE_UNITS[unit])) continue;
      const quantity = readQuantity(text, { ...options, unit });
      if (quantity.status !== 'ok') throw new ProblemTextError(quantity.message, at);
      this.skip(length);
      if (quantity.value > 0 && quantity.value <= most) return quantity.value;
      throw new ProblemTextError(
        `This figure must be above 0 and at most ${formatRoundedCount(most)} ${unit}.`,
        at,
      );
    }
    return undefined;
  }

  readFigure(least = 0, most = MAX_FIGURE): number {
    const { at } = this;
    const figure = this.acceptFigure() ?? this.failUnexpected();
    if (figure >= least && figure <= most) return figure;
    const bound = figure < least ? `at least ${least}` : `at most ${formatRoundedCount(most)}`;
    throw new ProblemTextError(`This figure must be ${bound}.`, at);
  }

  /** Reads a percentage, and returns it as a share from 0 to 1. */
  readShare(percent = this.readFigure()): number {
    if (percent > 100 && this.isAt('%')) this.fail('A share can be at most 100%.');
    this.expect('%');
    return Number((percent / 100).toPrecision(12));
  }

  /** Reads a rate such as `500/s`, `2000 rps` or `2 million per day`, and returns it per second. */
  readRate(): number {
    return this.readQuantity(
      'per second',
      1e10,
      ['/', 'per'],
      ['s', 'second', 'min', 'minute', 'h', 'hour', 'day'],
    );
  }

  /** @param usualWords The choices at each place after the figure, which an error suggests. */
  readQuantity(unit: QuantityUnit, most: number, ...usualWords: string[][]): number {
    const value = this.acceptQuantity(unit, most);
    if (value !== undefined) return value;
    if (unit.startsWith('dollars')) this.expect('$');
    this.readFigure();
    for (const words of usualWords) if (!this.acceptOneOf(words)) break;
    return this.failUnexpected();
  }

  readSeconds(): number {
    const { at } = this;
    const seconds = readDuration(this);
    if (seconds <= MAX_YEARS * 365 * SECONDS_PER_DAY) return seconds;
    throw new ProblemTextError(`A duration can be at most ${MAX_YEARS} years.`, at);
  }

  /** Unlike the times in a rule, the time that a call takes can be under a millisecond. */
  readMilliseconds(): number {
    if (!this.isAt('ms', 1)) return Math.round(this.readSeconds() * 1000);
    const milliseconds = this.readFigure(0, 1e9);
    this.expect('ms');
    return milliseconds;
  }

  readDays(): number {
    const days = this.readSeconds() / SECONDS_PER_DAY;
    return Number.isInteger(days) ? days : this.fail('This must be a whole number of days.');
  }

  acceptScalar(): string | number | undefined {
    const { at } = this;
    if (this.isAt('-') && this.accept('-')) return -(this.acceptNumber() ?? this.failUnexpected());
    const value = this.acceptNumber() ?? this.acceptToken('string', "a 'string'");
    if (typeof value !== 'string' || /^[a-z\d][\w -]{0,39}$/i.test(value.replace(CLIENT_SUFFIX, '?')))
      return value;
    throw new ProblemTextError(
      `${formatTruncatedInlineCode(value)} can’t be a value. Use up to 40 letters, digits, spaces, hyphens and underscores. The endings -A, -B, -C and -R belong to the judge’s clients.`,
      at,
    );
  }

  /** Reads a number, a string, a list of them in parentheses, `null`, or a time such as `now - 5 h`. */
  readValue(): Value {
    if (this.accept('null')) return null;
    if (this.accept('now')) {
      const sign = this.acceptKey({ '+': 1, '-': -1 });
      return START_TIME + (sign ? sign * this.readSeconds() : 0);
    }
    const readScalar = () => this.acceptScalar() ?? this.failUnexpected();
    return this.isAt('(') ? this.readListInParentheses(readScalar) : readScalar();
  }
}
