/** Parses values, durations and conditions. */

import { readQuantity } from '@quorum/util';
import { FULL_HASH_LENGTH } from './ids.ts';
import { isInCase } from './lines.ts';
import { flattenExpression } from './queries.ts';
import {
  acceptCasts,
  acceptInterval,
  acceptSqlPredicate,
  acceptSqlTerm,
  addCast,
  compareRows,
  negate,
  readColumn,
  readTypeName,
  toNumber,
  toSchemaString,
} from './sql/values.ts';
import {
  type ArithmeticOperator,
  type Assignment,
  COMPARISON_OPERATORS,
  type Condition,
  type Expression,
  type Index,
} from './syntax.ts';
import type { TokenReader } from './token-reader.ts';
import { FILE_FORMAT, findWord, isQuoted, joinTokens, markAsSql } from './tokens.ts';

/** The units that errors and completions suggest. Any other spelling of a duration is read too. */
const SUGGESTED_UNITS = ['ms', 's', 'min', 'h', 'days'];

/** Reads a duration such as `8 min`, `30m` or `1 h 30 min`, in seconds, if one comes next. */
function acceptDuration(reader: TokenReader, isOptional: boolean): number | undefined {
  let seconds: number | undefined;
  const start = reader.position;
  while (reader.peek()?.kind === 'number') {
    const unit = reader.peek(1);
    if (unit?.kind !== 'word' || isQuoted(unit)) break;
    // In `select 1 m`, the letter is an alias.
    if (isOptional && /^ [mwy]$/i.test(unit.source)) break;
    const text = joinTokens(reader.line.tokens.slice(start, reader.position + 2)).toLowerCase();
    const duration = readQuantity(text, { unit: 's', ...FILE_FORMAT });
    if (duration.status !== 'ok') break;
    reader.acceptNumber();
    reader.skip(1);
    seconds = duration.value;
  }
  return seconds;
}

/** Reads a duration such as `8 min`, in seconds. */
export function readDuration(reader: TokenReader): number {
  const seconds = acceptInterval(reader) ?? acceptDuration(reader, false);
  if (seconds !== undefined)
    return seconds >= 0.001 ? seconds : reader.fail('A duration must be at least 1 ms.');
  if (reader.acceptNumber() !== undefined) reader.acceptOneOf(SUGGESTED_UNITS);
  return reader.failUnexpected();
}

export function readCount(reader: TokenReader): number {
  const count = reader.acceptNumber() ?? reader.failUnexpected();
  return Number.isInteger(count) && count > 0 ? count : reader.fail('This must be a whole number above 0.');
}

const readKeyColumn = (reader: TokenReader): string =>
  reader.acceptToken('name', 'a column') ?? reader.readWord('a column');

export const readColumns = (reader: TokenReader): string[] =>
  reader.readListInParentheses(() => readKeyColumn(reader));

/** Reads `(a, b)`, or `((a, b), c)`, whose inner parentheses enclose the partition key. */
export function readKey(reader: TokenReader): Index {
  if (!reader.isAt('(', 1)) return { key: readColumns(reader) };
  reader.expect('(');
  const partitionKey = readColumns(reader);
  const rest = reader.accept(',') ? reader.readList(() => readKeyColumn(reader)) : [];
  reader.expect(')');
  return {
    key: [...partitionKey, ...rest],
    ...(partitionKey.length > 1 && { partitionKeyLength: partitionKey.length }),
  };
}

/** Reads the delay of a message, which is a duration or a value in seconds. */
export function readDelay(reader: TokenReader): Expression {
  const isFixed =
    reader.peek()?.kind === 'number' && !isAtOneOf(reader, SIGNS, 1) && !isAtOneOf(reader, SIGNS, 2);
  return isFixed
    ? { kind: 'literal', value: readDuration(reader), isDuration: true }
    : readExpression(reader);
}

const isAtOneOf = (reader: TokenReader, words: readonly string[], offset = 0): boolean =>
  words.some((word) => reader.isAt(word, offset));

const SIGNS = ['+', '-', '*', '/', '%'];

/** SQL's names are accepted too, because its own `min` and `max` are aggregates. */
const LIST_FUNCTIONS = new Map<string, ArithmeticOperator>([
  ['min', 'min'],
  ['least', 'min'],
  ['max', 'max'],
  ['greatest', 'max'],
  ['coalesce', 'coalesce'],
  ['ifnull', 'coalesce'],
]);

/** The shortest code has 14 million values. Capacity takes a code to spread rows evenly, which a few values would not. */
const MIN_CODE_LENGTH = 4;
const MAX_CODE_LENGTH = 64;

function toCodeLength(reader: TokenReader, value: Expression | undefined): number {
  const length = value?.kind === 'literal' && !value.isDuration ? value.value : undefined;
  return typeof length === 'number' &&
    Number.isInteger(length) &&
    length >= MIN_CODE_LENGTH &&
    length <= MAX_CODE_LENGTH
    ? length
    : reader.fail(
        `A code has a length of ${MIN_CODE_LENGTH} to ${MAX_CODE_LENGTH} characters, as in \`random(7)\` or \`hash(:url, 7)\`.`,
      );
}

/** Reads the arguments of a function that makes an ID or a code, if it is one. */
function acceptIdFunction(reader: TokenReader, kind: string): Expression | undefined {
  if (kind === 'uuidv7' || kind === 'snowflake') {
    reader.expect('( )');
    return { kind };
  }
  if (kind === 'nextval') {
    reader.expect('(');
    // A dump writes `'public."Order_id_seq"'::regclass`.
    const sequence = reader
      .acceptToken('string', "a 'string'")
      ?.toLowerCase()
      .replace(/^.*\.|"/g, '');
    if (reader.acceptSql('::')) readTypeName(reader);
    if (sequence !== undefined && !/^[\w-]{1,100}$/.test(sequence))
      reader.fail('The name of a sequence can have up to 100 letters, digits and underscores.');
    reader.expect(')');
    return { kind, ...(sequence && { sequence }) };
  }
  if ((kind === 'random' || kind === 'rand') && reader.isAt('*', 2))
    reader.fail(
      'To spread a hot row over random slots, keep one row, and end its table with `split 16 ways`.',
    );
  if (kind === 'random')
    return {
      kind,
      length: toCodeLength(reader, reader.isAt(')', 1) ? undefined : readInParentheses(reader)),
    };
  if (kind !== 'hash') return undefined;
  const inputs = reader.readListInParentheses(() => readExpression(reader));
  const last = inputs.at(-1);
  return inputs.length > 1 && last?.kind === 'literal' && typeof last.value === 'number'
    ? { kind, inputs: inputs.slice(0, -1), length: toCodeLength(reader, last) }
    : { kind, inputs, length: FULL_HASH_LENGTH };
}

function roundDown(operand: Expression): Expression {
  return operand.kind === '/' && !operand.casts
    ? { ...operand, kind: 'floor' }
    : { kind: 'floor', left: operand, right: toNumber(1) };
}

const invertSign = (right: Expression): Expression => ({ kind: '-', left: toNumber(0), right });

/** The functions that take one or two values, by their name and the number of values. */
const FUNCTIONS = new Map<string, (left: Expression, right: Expression) => Expression>([
  // An encoding keeps different numbers different, which is all that the judge can see of it.
  ['base62 1', (left) => left],
  ['floor 1', roundDown],
  ['ceil 1', (left) => invertSign(roundDown(invertSign(left)))],
  ['ceiling 1', (left) => invertSign(roundDown(invertSign(left)))],
  ['abs 1', (left) => ({ kind: 'abs', left, right: toNumber(0) })],
  ['round 1', (left) => ({ kind: 'round', left, right: toNumber(0) })],
  ['round 2', (left, right) => ({ kind: 'round', left, right })],
  ['mod 2', (left, right) => ({ kind: '%', left, right })],
  // A time is a number of seconds already.
  ['to_timestamp 1', (left) => addCast(left, 'timestamptz')],
  [
    'nullif 2',
    (left, right) => ({
      kind: 'case',
      condition: { kind: 'comparison', left, operator: '=', right: [right] },
      left: { kind: 'literal', value: null },
      right: left,
    }),
  ],
]);

/** Reads what follows the name of a function. */
function readFunction(reader: TokenReader, name: string): Expression {
  const id = acceptIdFunction(reader, name);
  if (id) return id;
  if (FUNCTIONS.has(`${name} 1`) || FUNCTIONS.has(`${name} 2`)) {
    if (name !== 'floor' && name !== 'base62') markAsSql(reader.peek(-1));
    const values = reader.readListInParentheses(() => readExpression(reader));
    const [left = toNumber(0), right = left] = values;
    return (
      FUNCTIONS.get(`${name} ${values.length}`)?.(left, right) ??
      reader.fail(`\`${name}\` takes ${FUNCTIONS.has(`${name} 1`) ? 'one value' : 'two values'}.`)
    );
  }
  if (name.includes('advisory'))
    reader.fail('There are no advisory locks. Lock a row with `FOR UPDATE`, or write `lease :name`.');
  const kind = LIST_FUNCTIONS.get(name);
  if (!kind)
    reader.fail(
      `There is no function \`${name}\`. A value can use \`now\`, \`min\`, \`max\`, \`floor\`, \`ceil\`, \`round\`, \`abs\`, \`nullif\` and \`coalesce\`, and for IDs, \`uuid\`, \`uuidv7\`, \`snowflake\`, \`nextval\`, \`random\` and \`hash\`.`,
    );
  const operands = reader.readListInParentheses(() => readExpression(reader));
  if (operands.length === 1 && kind !== 'coalesce')
    reader.fail(
      `Here, \`${name}\` needs two or more values. To find it among rows, \`select ${kind}(column) as name\` first.`,
    );
  return operands.reduce((left, right) => ({ kind, left, right }));
}

function readInParentheses(reader: TokenReader): Expression {
  reader.expect('(');
  const expression = readExpression(reader);
  reader.expect(')');
  return expression;
}

/** Reads the rest of a `CASE`. With a subject, each `WHEN` has a value to compare it with, and not a condition. */
function readCases(reader: TokenReader, subject: Expression | undefined): Expression {
  if (!reader.accept('when')) {
    const otherwise: Expression = reader.accept('else')
      ? readExpression(reader)
      : { kind: 'literal', value: null };
    reader.expect('end');
    return otherwise;
  }
  const condition: Condition = subject
    ? { kind: 'comparison', left: subject, operator: '=', right: [readExpression(reader)] }
    : readCondition(reader);
  reader.expect('then');
  return { kind: 'case', condition, left: readExpression(reader), right: readCases(reader, subject) };
}

/** Some forms repeat their operands, so nesting them could double the size of a value each time. */
const MAX_VALUE_PARTS = 500;

function readTerm(reader: TokenReader): Expression {
  const isCase =
    reader.isAt('case') &&
    isInCase(
      reader.line.tokens.slice(reader.position, findWord(reader.line.tokens, ['then'], reader.position)),
    );
  if (isCase) reader.skipSql(1);
  const term = isCase
    ? readCases(reader, reader.isAt('when') ? undefined : readExpression(reader))
    : (acceptSqlTerm(reader, () => readExpression(reader)) ?? readPlainTerm(reader));
  if (term.kind === 'case' && flattenExpression(term).length > MAX_VALUE_PARTS)
    reader.fail('This value is too long. Give its parts names, as in `SELECT … AS part`.');
  return acceptCasts(reader, term);
}

function readPlainTerm(reader: TokenReader): Expression {
  const ofQuery = reader.acceptQueryTerm();
  if (ofQuery) return ofQuery;
  if (reader.isAt('(')) return readInParentheses(reader);
  const name = reader.acceptToken('name', 'a :name');
  if (name !== undefined) return { kind: 'name', name };
  const text = reader.acceptToken('string', "a 'string'");
  if (text !== undefined) {
    if (reader.isInSchema && /^[^'"‘’“”\n]{0,200}$/.test(text)) return toSchemaString(text);
    // The problem's own values contain a hyphen, so a design can't name one and treat it specially.
    if (!/^([\w ]{0,40}|-?\d{1,9}(\.\d{1,9})?)$/.test(text))
      reader.fail('A string can have up to 40 letters, digits, spaces and underscores.');
    return { kind: 'literal', value: text };
  }
  const sign = reader.isAt('-') && reader.accept('-') ? -1 : 1;
  if (sign === -1 && (reader.isAt('(') || (reader.peek()?.kind ?? 'symbol').match(/name|word/)))
    return invertSign(readTerm(reader));
  const first = reader.peek();
  const seconds = acceptDuration(reader, true);
  const number = seconds ?? reader.acceptNumber();
  if (number !== undefined) {
    if (seconds === undefined) {
      reader.offer(...SUGGESTED_UNITS);
      // The word is no unit, but an error or a completion should suggest the ones that it may be meant as.
      if (reader.peek()?.kind === 'word') reader.acceptOneOf(SUGGESTED_UNITS);
    }
    const isDecimal = seconds === undefined && Number.isInteger(number) && first?.source.includes('.');
    return {
      kind: 'literal',
      value: sign * number,
      isDuration: seconds !== undefined,
      ...(isDecimal && { isDecimal }),
    };
  }
  if (sign === -1) reader.failUnexpected();
  if (reader.accept('now')) {
    if (reader.isAt('(')) reader.expect('( )');
    return { kind: 'now' };
  }
  if (reader.accept('uuid ( )')) return { kind: 'uuid' };
  reader.offer('uuidv7 ( )', 'snowflake ( )', 'nextval ( )', 'random ( 7 )');
  const constant = reader.acceptOneOf(['null', 'true', 'false']);
  if (constant) return { kind: 'literal', value: constant === 'null' ? null : constant };
  const isQualified = reader.isAt('.', 1);
  const column = readColumn(reader);
  if (reader.isAt('(')) return readFunction(reader, column);
  const quoted = /["“](.*)./.exec(reader.peek(-1)?.source ?? '')?.[1];
  return {
    kind: 'column',
    name: column,
    ...(quoted && !isQualified && { quoted }),
    ...(isQualified && { isQualified }),
  };
}

/** Reads operands with operators of equal precedence between them, which apply from left to right. */
function readChain(
  reader: TokenReader,
  operators: readonly ArithmeticOperator[],
  first: Expression,
  readOperand: (reader: TokenReader) => Expression,
): Expression {
  if (reader.isAt('%')) markAsSql(reader.peek());
  const kind = isAtOneOf(reader, operators) && reader.acceptOneOf(operators);
  return kind
    ? readChain(reader, operators, { kind, left: first, right: readOperand(reader) }, readOperand)
    : first;
}

const readProduct = (reader: TokenReader) => readChain(reader, ['*', '/', '%'], readTerm(reader), readTerm);

export function readExpression(reader: TokenReader): Expression {
  const first = readProduct(reader);
  // Menus offer one sum, and leave longer formulas to the text editor.
  reader.offer('+', '-');
  return readChain(reader, ['+', '-'], first, readProduct);
}

/** Reads `column = value`, or `:name`, which is short for `name = :name`. */
export function readAssignment(reader: TokenReader): Assignment {
  const name = reader.acceptToken('name', 'a :name');
  if (name !== undefined) return { column: name, value: { kind: 'name', name } };
  const column = readColumn(reader);
  if (reader.isAt(',') || reader.isAt(')'))
    reader.fail(
      `Give \`${column}\` its value here, as in \`${column} = 'new'\`, or write \`:${column}\` to store that name's value.`,
    );
  reader.expect('=');
  return { column, value: readExpression(reader) };
}

const WORDS_AFTER_VALUE = [...SIGNS, ...COMPARISON_OPERATORS, 'in', 'not', 'is', 'between', '::'];

/** Whether the parenthesis that comes next encloses a value and not a condition, which the token after its partner shows. */
function isAtValueInParentheses(reader: TokenReader): boolean {
  if (!reader.isAt('(')) return false;
  let offset = 1;
  for (let depth = 1; depth > 0 && reader.peek(offset); offset++)
    depth += Number(reader.isAt('(', offset)) - Number(reader.isAt(')', offset));
  return isAtOneOf(reader, WORDS_AFTER_VALUE, offset);
}

/** Reads `(a, b) < (:a, :b)` or `(a, b) IN ((1, 2), (3, 4))`, if a row of several values comes next. */
function acceptRowComparison(reader: TokenReader): Condition | undefined {
  const { tokens } = reader.line;
  const end = reader.isAt('(') ? findWord(tokens, [',', ')'], reader.position + 1) - reader.position : 0;
  if (!end || !reader.isAt(',', end) || reader.isAt('select', 1)) return undefined;
  markAsSql(reader.peek());
  const readRow = () => reader.readListInParentheses(() => readExpression(reader));
  const left = readRow();
  const operator = reader.acceptOneOf([...COMPARISON_OPERATORS, 'in', 'not in']) ?? reader.failUnexpected();
  const isList = operator === 'in' || operator === 'not in';
  const operands = (isList ? reader.readListInParentheses(readRow) : [readRow()]).map((right) =>
    right.length === left.length
      ? compareRows(left, isList ? '=' : operator, right)
      : reader.fail('Both rows of a comparison must have the same number of values.'),
  );
  const condition: Condition = (operands.length === 1 && operands[0]) || { kind: 'or', operands };
  return operator === 'not in' ? negate(condition) : condition;
}

function readComparison(reader: TokenReader): Condition {
  const special = reader.acceptQueryTest() ?? acceptRowComparison(reader);
  if (special) return special;
  if (!isAtValueInParentheses(reader) && reader.accept('(')) {
    const condition = readCondition(reader);
    reader.expect(')');
    return condition;
  }
  const startsOperand = reader.isAt('(', 1) || (reader.peek(1)?.kind ?? 'symbol') !== 'symbol';
  if (reader.isAt('not') && startsOperand && !reader.isAt('found', 1)) {
    reader.skipSql(1);
    return negate(readComparison(reader));
  }
  const found = reader.acceptOneOf(['found', 'not found']);
  if (found) return { kind: 'found', isNegated: found === 'not found' };
  const left = readExpression(reader);
  const predicate = acceptSqlPredicate(reader, left, () => readExpression(reader));
  if (predicate) return predicate;
  const operator =
    reader.acceptOneOf([...COMPARISON_OPERATORS, 'in', 'not in', 'is']) ?? reader.failUnexpected();
  if (operator === 'is') {
    const isNegated = reader.accept('not');
    reader.expect('null');
    return { kind: 'null', value: left, isNegated };
  }
  if (operator === 'in' || operator === 'not in') {
    const isBare = reader.isAtName;
    const right = isBare ? [readTerm(reader)] : reader.readListInParentheses(() => readExpression(reader));
    return operator === 'in'
      ? { kind: 'comparison', left, operator: '=', right, isIn: true }
      : { kind: 'comparison', left, operator: '!=', right, isNotIn: true };
  }
  if (reader.isAt('null'))
    reader.fail('As in SQL, nothing compares to null. Write `is null` or `is not null`.');
  return { kind: 'comparison', left, operator, right: [readExpression(reader)] };
}

function readJoined(reader: TokenReader, kind: 'and' | 'or', readOperand: () => Condition): Condition {
  const first = readOperand();
  const operands = [first];
  while (reader.accept(kind)) operands.push(readOperand());
  return operands.length === 1 ? first : { kind, operands };
}

export const readCondition = (reader: TokenReader): Condition =>
  readJoined(reader, 'or', () => readJoined(reader, 'and', () => readComparison(reader)));

export const readWhere = (reader: TokenReader): Condition | undefined =>
  reader.accept('where') ? readCondition(reader) : undefined;
