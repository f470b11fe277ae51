/** SQL's spellings of values and conditions, each of which becomes one that the notation has. */

import { pickTimeUnits, SECONDS_PER_DAY } from '@quorum/util';
import { zip } from 'es-toolkit';
import { peekConsistency } from '../consistency.ts';
import { isNull } from '../queries.ts';
import type { ComparisonOperator, Condition, Expression } from '../syntax.ts';
import type { TokenReader } from '../token-reader.ts';
import { isWord, markAsSql } from '../tokens.ts';

/** In an upsert, `excluded.column` is the value that the insert proposed. `resolve.ts` puts that value in its place. */
export const EXCLUDED_PREFIX = 'excluded.';

/** It is read as a column, and `resolve.ts` makes it `now` unless the design has a column of this name. */
export const CURRENT_TIMESTAMP = 'current_timestamp';

const SECONDS_PER_INTERVAL_UNIT = new Map(
  Object.entries(pickTimeUnits('millisecond ms second sec s minute min m hour h day d week month mon year')),
);

const findUnit = (word = '') =>
  SECONDS_PER_INTERVAL_UNIT.get(word) ?? SECONDS_PER_INTERVAL_UNIT.get(word.replace(/s$/, ''));

/** Reads `INTERVAL '1 hour 30 minutes'`, `INTERVAL 8 MINUTE` or `'8 minutes'::interval`, in seconds. */
export function acceptInterval(reader: TokenReader): number | undefined {
  const isCast = reader.isAt('::', 1) && reader.isAt('interval', 2);
  const amount = reader.peek(isCast ? 0 : 1);
  if (!(isCast || reader.isAt('interval')) || (amount?.kind !== 'string' && amount?.kind !== 'number'))
    return undefined;
  const parts: string[] =
    amount.value
      .toLowerCase()
      .replace(/(\d+):(\d+):([\d.]+)$/, '$1 h $2 m $3 s')
      .match(/[\d.]+|[^\d.\s]+/g) ?? [];
  const unit = parts.length === 1 && !isCast ? reader.peek(2)?.value : undefined;
  if (unit) parts.push(unit);
  let seconds = 0;
  for (let index = 0; index < parts.length; index += 2)
    seconds += Number(parts[index]) * (findUnit(parts[index + 1]) ?? Number.NaN);
  if (!(seconds >= 0.001 && seconds < 1e10))
    reader.fail("An interval is a number and a unit, from 1 ms to 300 years, as in `INTERVAL '8 minutes'`.");
  reader.skipSql(unit || isCast ? 3 : 2);
  return seconds;
}

/** Reads a column. The statement checks the table or alias before it, which it may not have read yet. */
export function readColumn(reader: TokenReader): string {
  if (reader.isAt('.', 3)) reader.acceptSql('public .');
  const qualifier = reader.peek()?.kind === 'word' && reader.isAt('.', 1) ? reader.peek() : undefined;
  if (qualifier) reader.skipSql(2);
  const column = reader.readWord('a column');
  if (qualifier) reader.qualifiedColumns.push({ qualifier, column });
  return isWord(qualifier, 'excluded') ? EXCLUDED_PREFIX + column : column;
}

export const toNumber = (value: number): Expression => ({ kind: 'literal', value, isDuration: false });

/** A schema can have any string. Its hyphens become non-breaking ones, so that it cannot equal one of the problem's values. */
export const toSchemaString = (text: string): Expression => ({
  kind: 'literal',
  value: text.replace(/(?<=.)-/g, '\u2011'),
});

/** Rounds a time down to a multiple of some seconds. */
export function truncateTime(time: Expression, seconds: number): Expression {
  const right: Expression = { kind: 'literal', value: seconds, isDuration: true };
  return { kind: '*', left: { kind: 'floor', left: time, right }, right };
}

/** Reads a type, and returns it as `numeric(12, 2)` or `character varying`, without its schema. */
export function readTypeName(reader: TokenReader): string {
  if (reader.isAt('.', 1)) reader.skipSql(2);
  const name = [reader.readWord('a new name'), reader.acceptSql('precision', 'varying')].join(' ').trim();
  const sizes =
    reader.isAt('(') && reader.readListInParentheses(() => reader.acceptNumber() ?? reader.failUnexpected());
  reader.acceptSql('with time zone', 'without time zone');
  return `${name}${sizes ? `(${sizes.join(', ')})` : ''}${reader.acceptSql('[ ]') ? '[]' : ''}`;
}

export const addCast = (value: Expression, type: string): Expression => ({
  ...value,
  casts: [...(value.casts ?? []), type],
});

/** The judge's server runs in UTC, so a conversion to that zone changes nothing. */
function readTimeZone(reader: TokenReader): void {
  if (reader.acceptToken('string', "a 'string'")?.toLowerCase() !== 'utc')
    reader.fail("The only time zone is `'UTC'`.");
  if (reader.acceptSql('::')) readTypeName(reader);
}

/** Reads any number of `::type` and `AT TIME ZONE` after a value. */
export function acceptCasts(reader: TokenReader, value: Expression): Expression {
  while (reader.acceptSql('at time zone')) readTimeZone(reader);
  return reader.acceptSql('::') ? acceptCasts(reader, addCast(value, readTypeName(reader))) : value;
}

/** Reads what follows `date_trunc(`. Months and years are left out, because their lengths vary. */
function readTruncation(reader: TokenReader, readValue: () => Expression): Expression {
  const seconds = findUnit(reader.acceptToken('string', "a 'string'")?.toLowerCase()) ?? Infinity;
  if (seconds > SECONDS_PER_DAY)
    reader.fail("`date_trunc` takes `'second'`, `'minute'`, `'hour'` or `'day'`.");
  reader.expect(',');
  const time = readValue();
  reader.expect(')');
  return truncateTime(time, seconds);
}

export function acceptSqlTerm(reader: TokenReader, readValue: () => Expression): Expression | undefined {
  const seconds = acceptInterval(reader);
  if (seconds !== undefined) return { kind: 'literal', value: seconds, isDuration: true };
  if (reader.acceptSql('current_timestamp ( )', 'transaction_timestamp ( )', 'localtimestamp'))
    return { kind: 'now' };
  if (reader.acceptSql('current_date')) return addCast({ kind: 'now' }, 'date');
  if (reader.acceptSql('clock_timestamp ( )')) return { kind: 'now', isCurrent: true };
  if (reader.isAt('(', 1) && reader.isAt(')', 3) && reader.acceptSql(CURRENT_TIMESTAMP)) {
    reader.skipSql(3);
    return { kind: 'now' };
  }
  if (reader.acceptSql('timezone (')) {
    readTimeZone(reader);
    reader.expect(',');
    const time = readValue();
    reader.expect(')');
    return time;
  }
  // A dump names the schema of a function.
  if (reader.isAt('(', 3)) reader.acceptSql('public .', 'pg_catalog .', 'extensions .');
  if (reader.acceptSql(CURRENT_TIMESTAMP)) return { kind: 'column', name: CURRENT_TIMESTAMP };
  if (reader.acceptSql('gen_random_uuid ( )', 'uuid_generate_v4 ( )')) return { kind: 'uuid' };
  if (reader.acceptSql('values (')) {
    const name = EXCLUDED_PREFIX + reader.readWord('a column');
    reader.expect(')');
    return { kind: 'column', name };
  }
  if (reader.acceptSql('extract ( epoch from')) {
    const seconds = readValue();
    reader.expect(')');
    return addCast(seconds, 'numeric');
  }
  if (reader.acceptSql('extract ('))
    reader.fail(
      "`EXTRACT` takes only `EPOCH`. For the hour or the day of a time, use `date_trunc('hour', …)`.",
    );
  if (reader.acceptSql('cast (')) {
    const value = readValue();
    reader.expect('as');
    const type = readTypeName(reader);
    reader.expect(')');
    return addCast(value, type);
  }
  if (reader.acceptSql('date_trunc (')) return readTruncation(reader, readValue);
  const shift = reader.acceptSql('date_add (', 'date_sub (');
  if (!shift) return undefined;
  const left = readValue();
  reader.expect(',');
  const right = readValue();
  reader.expect(')');
  return { kind: shift === 'date_add (' ? '+' : '-', left, right };
}

const OPPOSITES: Record<ComparisonOperator, ComparisonOperator> = {
  '=': '!=',
  '!=': '=',
  '<': '>=',
  '<=': '>',
  '>': '<=',
  '>=': '<',
};

const join = (kind: 'and' | 'or', ...operands: Condition[]): Condition => ({ kind, operands });
const testNull = (value: Expression, isNegated = false): Condition => ({ kind: 'null', value, isNegated });
const compare = (left: Expression, operator: ComparisonOperator, right: Expression): Condition => ({
  kind: 'comparison',
  left,
  operator,
  right: [right],
});

/** Returns SQL's `NOT` of a condition, under which a comparison with null still doesn't hold. */
export function negate(condition: Condition): Condition {
  if ('operands' in condition)
    return join(condition.kind === 'and' ? 'or' : 'and', ...condition.operands.map(negate));
  if (condition.kind !== 'comparison') return { ...condition, isNegated: !condition.isNegated };
  const { isIn, isNotIn, ...comparison } = condition;
  return {
    ...comparison,
    operator: OPPOSITES[condition.operator],
    ...(isIn && { isNotIn: true }),
    ...(isNotIn && { isIn: true }),
  };
}

export const hideIndex = (value: Expression): Expression =>
  value.kind === 'column' ? { ...value, hidesIndex: true } : value;

/** Returns `IS NOT DISTINCT FROM`. It is never unknown, so its negation holds if only one side is null. */
function testSameness(...sides: [Expression, Expression]): Condition {
  // PostgreSQL rewrites a comparison with null to `IS NULL`, which an index serves.
  const [left, right] = sides.some(isNull) ? sides : [hideIndex(sides[0]), hideIndex(sides[1])];
  if (right.kind === 'literal')
    return right.value === null
      ? testNull(left)
      : join('and', compare(left, '=', right), testNull(left, true));
  const isEqual = join('and', compare(left, '=', right), testNull(left, true), testNull(right, true));
  return join('or', isEqual, join('and', testNull(left), testNull(right)));
}

/** Compares two rows of equal length. The first pair that differs decides an order, as in a dictionary. */
export function compareRows(
  lefts: readonly Expression[],
  operator: ComparisonOperator,
  rights: readonly Expression[],
): Condition {
  const pairs = zip(lefts, rights);
  const tests = pairs.map(([left, right]) => compare(left, operator, right));
  if (operator === '=' || operator === '!=') return join(operator === '=' ? 'and' : 'or', ...tests);
  const sign = operator.startsWith('<') ? '<' : '>';
  // In this form, the first column has a bound of its own, which an index can use.
  return pairs
    .slice(0, -1)
    .reduceRight(
      (rest, [left, right]) =>
        join('and', compare(left, `${sign}=`, right), join('or', compare(left, sign, right), rest)),
      tests.at(-1) ?? join('and'),
    );
}

/** Reads what `ANY` or `ALL` compares with: `ARRAY[1, 2]` or a name that holds a list, in any parentheses and with any casts. */
function readArray(reader: TokenReader, readValue: () => Expression): Expression[] {
  const isNested = reader.acceptSql('(');
  const isListed = !isNested && reader.acceptSql('array [');
  const values = isNested
    ? readArray(reader, readValue)
    : isListed
      ? reader.readList(readValue)
      : [readValue()];
  if (isNested || isListed) reader.expect(isNested ? ')' : ']');
  if (!isNested && !isListed && values[0]?.kind === 'literal')
    reader.fail('Write the values as `IN (a, b)`, or as `ARRAY[a, b]`.');
  while (reader.acceptSql('::')) readTypeName(reader);
  return values;
}

/** Reads a test of how many rows the last statement changed, as MySQL writes it. */
export function acceptRowCountTest(reader: TokenReader): Condition | undefined {
  if (!reader.acceptSql('row_count ( )')) return undefined;
  const operator = reader.acceptOneOf(['=', '>', '!=', '>=', '<']);
  if (!operator || reader.acceptNumber() !== (operator === '>=' || operator === '<' ? 1 : 0))
    reader.fail(
      'A flow knows only whether any row matched. Write `ROW_COUNT() > 0`, `FOUND` or `NOT FOUND`.',
    );
  return { kind: 'found', isNegated: operator === '=' || operator === '<' };
}

/** The words that can follow a whole condition. */
const CONDITION_ENDS = 'and or ) ; : , then else order limit for returning on do loop into as from'.split(
  ' ',
);

/** Reads what follows the first value of a condition, if only SQL writes it that way. */
export function acceptSqlPredicate(
  reader: TokenReader,
  left: Expression,
  readValue: () => Expression,
): Condition | undefined {
  const between = reader.acceptSql('between', 'not between');
  if (between) {
    const low = readValue();
    reader.expect('and');
    const range = join('and', compare(left, '>=', low), compare(left, '<=', readValue()));
    return between === 'between' ? range : negate(range);
  }
  const quantifier = reader.acceptSql('= any', '!= all');
  if (quantifier) {
    const test: Condition = {
      kind: 'comparison',
      left,
      operator: '=',
      right: readArray(reader, readValue),
      isIn: true,
    };
    return quantifier === '= any' ? test : negate(test);
  }
  const distinct = reader.acceptSql('is distinct from', 'is not distinct from');
  if (distinct) {
    const test = testSameness(left, readValue());
    return distinct.includes('not') ? test : negate(test);
  }
  const truth = reader.acceptSql('is true', 'is false', 'is not true', 'is not false');
  if (truth) {
    const test = testSameness(left, { kind: 'literal', value: truth.endsWith('true') ? 'true' : 'false' });
    return truth.includes('not') ? negate(test) : test;
  }
  if (
    !('name' in left) ||
    !(reader.isAtEnd || peekConsistency(reader) || CONDITION_ENDS.some((word) => reader.isAt(word)))
  )
    return undefined;
  markAsSql(reader.peek(-1));
  return compare({ ...left, isCondition: true }, '=', { kind: 'literal', value: 'true' });
}
