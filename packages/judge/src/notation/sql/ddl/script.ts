/**
 * Takes the statements of a dump or a migration out of a design. They follow PostgreSQL's lexical rules, under which a
 * statement ends at its semicolon whatever its indentation, and a string can span lines.
 */

import type { Line } from '../../lines.ts';
import { isWord, TOKEN, type Token } from '../../tokens.ts';

const SQL_TOKEN = new RegExp(
  [
    String.raw`(?<skipped>/\*[^]*?(?:\*/|$)|\\.*)`,
    String.raw`(?<tag>\$\w*\$)(?<body>[^]*?)(?:\k<tag>|$)`,
    String.raw`(?<atomic>begin\s+atomic\b[^]*?(?:\n\s?end\b|\bend(?=;\s*\n\S)|$))`,
    String.raw`e'(?<escaped>(?:[^'\\]|\\[^]|'')*)'`,
    `'(?<text>(?:[^']|'')*)'`,
    // With `--quote-all-identifiers`, a dump quotes the names of functions too.
    String.raw`(?:"\w+"\.)?"(?<call>\w+(?="\(\))|nextval|timezone)"(?=\()`,
    String.raw`["“](?<quoted>[^"”\n]{0,200})["”]|‘(?<curly>[^'’\n]{0,200})['’]`,
    `(?<operator>#[>-]|['"‘“])`,
    // In a list such as `(100,200)`, a comma doesn't separate thousands.
    String.raw`(?<listed>\d+(?=,\d[^();]{0,200}\)))`,
    TOKEN.source,
  ].join('|'),
  'giu',
);

const DEFINITION_WORDS = 'create alter drop comment grant revoke do reset copy refresh'.split(' ');

/** Directly below a flow, these start one of its statements that has lost its indentation. */
const DATA_WORDS =
  'select insert update delete with set call truncate lock begin start commit end analyze vacuum'.split(' ');

const FLOW_WORDS = ['on', 'every', 'workflow', 'steps'];

/** A flow also has `SET`, so below one, only these start a dump. */
const SETTING = /set (?:\w+_timeout|client_\w+|search_path|check_function_bodies)\b/iy;

const STATEMENT_START =
  /create |insert into |do \$|(?:alter|drop) (?:table|index|type|view|trigger|sequence|policy) (?!\w+ (?:set|drop) (?:not|default))/iy;

/** Matches the start of a line that cannot continue a statement. */
const DECLARATION_START = new RegExp(
  String.raw`[\w-]+ *:(?!:)|table [\w-]+(?: in |,)|cache [\w-]+ of |${STATEMENT_START.source}`,
  'iy',
);

const COPIED_ROWS = /[\s\S]*?(?:\n\\\.|$)/y;

function matchAt(pattern: RegExp, text: string, offset: number): RegExpExecArray | null {
  pattern.lastIndex = offset;
  return pattern.exec(text);
}

interface Lexeme {
  /** It is absent for a comment, and for a command of psql's such as `\restrict`. */
  readonly token?: Token;
  readonly start: number;
  readonly end: number;
  readonly startsLine: boolean;
}

function toToken({ groups = {} }: RegExpExecArray): Pick<Token, 'kind' | 'value'> | undefined {
  const {
    body,
    atomic,
    escaped,
    text,
    curly,
    quoted,
    call,
    identifier,
    word,
    name,
    listed,
    number = listed,
    operator,
    symbol,
  } = groups;
  const literal = body ?? atomic ?? escaped ?? text?.replaceAll("''", "'") ?? curly;
  if (literal !== undefined) return { kind: 'string', value: literal };
  const value = (quoted ?? call ?? identifier ?? word ?? name ?? number ?? operator ?? symbol)?.toLowerCase();
  const kind = name ? 'name' : number ? 'number' : (operator ?? symbol) ? 'symbol' : 'word';
  return value === undefined ? undefined : { kind, value: value === '<>' ? '!=' : value };
}

/** @param firstLine The number of the text's first line. */
function scan(text: string, firstLine: number): Lexeme[] {
  const lexemes: Lexeme[] = [];
  let [line, lineStart, counted, lastLine] = [firstLine, 0, 0, 0];
  let isCopy = false;
  for (let match = matchAt(SQL_TOKEN, text, 0); match; ) {
    const start = match.index;
    for (; counted < start; counted++)
      if (text[counted] === '\n') [line, lineStart] = [line + 1, counted + 1];
    const part = toToken(match);
    const source = (/\S/.test(text[start - 1] ?? '') ? '' : ' ') + (match.groups?.call ?? match[0]);
    const token = part && { ...part, source, line, column: start - lineStart + 1 };
    let end = start + match[0].length;
    isCopy ||= isWord(token, 'stdin') && isWord(lexemes.at(-1)?.token, 'from');
    if (isCopy && isWord(token, ';')) {
      end += matchAt(COPIED_ROWS, text, end)?.[0].length ?? 0;
      isCopy = false;
    }
    // An apostrophe that is never closed must not take the flows below it for a string.
    const isRunaway = match.groups?.text !== undefined && /\n *on \w+:\s*\n/.test(match[0]);
    if (isRunaway) end = start + 1;
    else lexemes.push({ token, start, end, startsLine: line !== lastLine });
    if (token) lastLine = line;
    match = matchAt(SQL_TOKEN, text, end);
  }
  return lexemes;
}

function toLine(tokens: Token[], isNested = false): Line {
  const body = isWord(tokens[0], 'do') && !isNested && tokens.find(({ kind }) => kind === 'string');
  const inner: Token[][] = [[]];
  for (const { token } of body ? scan(body.value, body.line) : [])
    if (isWord(token, ';')) inner.push([]);
    else if (token) inner.at(-1)?.push(token);
  const block = inner.filter(({ length }) => length > 0).map((one) => toLine(one, true));
  return { number: tokens[0]?.line ?? 1, indent: 0, tokens, block };
}

/** Returns the index of the semicolon that ends a statement, or else of whatever shows that it has none. */
function findEnd(text: string, lexemes: readonly Lexeme[], first: number): number {
  let depth = 0;
  let trigger: number | undefined;
  for (let index = first + 1; index < lexemes.length; index++) {
    const { token, start, startsLine } = lexemes[index] as Lexeme;
    if (token && startsLine && matchAt(DECLARATION_START, text, start)) return index;
    if (startsLine && isWord(token, ...FLOW_WORDS)) trigger = index;
    // A clause of SQL can start with `ON` too, but it has no colon.
    if (trigger && isWord(token, ':') && lexemes[index + 1]?.token?.kind !== 'number') return trigger;
    depth += Number(isWord(token, '(')) - Number(isWord(token, ')'));
    if (depth <= 0 && isWord(token, ';')) return index;
  }
  return lexemes.length;
}

export interface Script {
  /** The statements of SQL outside the flows. Those of a `DO` are its block. */
  readonly statements: readonly Line[];
  /** The text with empty lines in place of those statements and of the comments above them. */
  readonly rest: string;
  /** The characters of `rest`, not counting those empty lines. */
  readonly restLength: number;
}

export function splitScript(source: string): Script {
  if (!source.includes(';')) return { statements: [], rest: source, restLength: source.length };
  const text = source.replace(/\r\n?/g, '\n');
  const lexemes = scan(text, 1);
  const statements: Line[] = [];
  let rest = '';
  let flowColumn: number | undefined;
  let previousEnd = -1;
  let [copied, restLength] = [0, text.length];
  function remove(first: number, last: number): void {
    let before = first - 1;
    while ((lexemes[before]?.start ?? -1) >= copied && !lexemes[before]?.token) before--;
    const [start, end] = [Math.max(copied, lexemes[before]?.end ?? 0), lexemes[last]?.end ?? 0];
    rest += text.slice(copied, start) + text.slice(start, end).replace(/[^\n]+/g, '');
    restLength -= end - start;
    copied = end;
  }
  for (let index = 0; index < lexemes.length; index++) {
    const { token, start, startsLine } = lexemes[index] as Lexeme;
    if (!token && startsLine && text[start] === '\\') remove(index, index);
    if (!token || !(startsLine || index === previousEnd + 1)) continue;
    if (token.column > (flowColumn ?? Infinity)) continue;
    if (isWord(token, ...FLOW_WORDS)) flowColumn = token.column;
    const isBelowFlow = flowColumn !== undefined;
    const isStatement =
      isWord(token, ...DEFINITION_WORDS, ...(isBelowFlow ? [] : DATA_WORDS)) || matchAt(SETTING, text, start);
    if (!isStatement || isWord(lexemes[index + 1]?.token, ':')) continue;
    const end = findEnd(text, lexemes, index);
    const hasSemicolon = isWord(lexemes[end]?.token, ';');
    // The last statement of a migration needs no semicolon. The notation's own indentation ends any other that has none.
    const endsMigration =
      statements.length > 0 &&
      !isBelowFlow &&
      (!isWord(token, 'create', 'alter', 'insert') ||
        matchAt(STATEMENT_START, text, lexemes[end]?.start ?? text.length) !== null);
    const last = hasSemicolon ? end : end - 1;
    if (hasSemicolon || endsMigration) {
      statements.push(toLine(lexemes.slice(index, end).flatMap((one) => one.token ?? [])));
      remove(index, last);
      flowColumn = undefined;
      previousEnd = last;
    }
    index = last;
  }
  return { statements, rest: rest + text.slice(copied), restLength };
}
