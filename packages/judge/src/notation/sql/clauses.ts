/** The clauses of statements that only SQL has. */
import { uniq } from 'es-toolkit';
import { peekConsistency } from '../consistency.ts';
import { readAssignment, readCount, readExpression, readWhere } from '../expressions.ts';
import type { Assignment, Expression, Order, StatementOf } from '../syntax.ts';
import { NotationSyntaxError, type TokenReader } from '../token-reader.ts';
import { isWord, markAsSql } from '../tokens.ts';
import { readColumn } from './values.ts';

/** Stands for a value of `VALUES` until the table's columns are known. */
export const UNNAMED_COLUMN = '';

/** The keyword `DEFAULT` among the `VALUES`. */
export const DEFAULT_VALUE: Expression = { kind: 'column', name: 'default' };

export const readColumnList = (reader: TokenReader): string[] =>
  reader.readListInParentheses(() => reader.readWord('a column'));

/** The words that can follow a table and its alias. */
const WORDS_AFTER_ALIAS = ['where', 'set', 'order', 'for', 'limit', 'loop', 'using', 'returning', ')'];

/** Reads `[AS] alias`. Without `AS`, a word that nothing shows to be an alias is more likely a misspelled keyword. */
export function acceptTableAlias(reader: TokenReader): string | undefined {
  const next = reader.peek();
  const isAlias =
    next?.kind === 'word' &&
    !isWord(next, ...WORDS_AFTER_ALIAS) &&
    !peekConsistency(reader) &&
    (isWord(reader.peek(1), ...WORDS_AFTER_ALIAS) ||
      peekConsistency(reader, 1) ||
      reader.line.tokens.some(
        ({ value }, index, tokens) => value === next.value && tokens[index + 1]?.value === '.',
      ));
  if (!reader.acceptSql('as') && !isAlias) return undefined;
  markAsSql(reader.peek());
  return reader.readWord('a new name');
}

/** Reads the table of a statement, and its alias if it has one. */
export function readTableName(reader: TokenReader): string {
  // No table inherits from another, so `ONLY` leaves nothing out.
  if (reader.peek(1)?.kind === 'word' && !isWord(reader.peek(1), ...WORDS_AFTER_ALIAS))
    reader.acceptSql('only');
  reader.acceptSql('public .');
  const table = reader.readWord('a table');
  reader.alias = acceptTableAlias(reader);
  return table;
}

/** Fails if a column of the statement that has just been read is qualified with anything but its table or that table's alias. */
export function assertOwnQualifiers(reader: TokenReader, table?: string): void {
  const known = [table && (reader.alias ?? table), 'excluded'];
  const foreign = reader.qualifiedColumns.splice(0).find(({ qualifier }) => !known.includes(qualifier.value));
  if (!foreign) return;
  const { qualifier, column } = foreign;
  throw new NotationSyntaxError(
    qualifier.value === table
      ? `The alias hides the name \`${table}\`. Write \`${reader.alias}.${column}\`.`
      : `This statement doesn't read \`${qualifier.value}\`, and there are no joins or correlated subqueries. Select \`${column}\` first, and then write \`:${column}\`.`,
    qualifier.line,
    { column: qualifier.column },
  );
}

export const readRow = (reader: TokenReader): Expression[] =>
  reader.readListInParentheses(() => (reader.acceptSql('default') ? DEFAULT_VALUE : readExpression(reader)));

/** Pairs the values of a row with the columns that are listed for them, if any are. */
export function nameValues(
  reader: TokenReader,
  columns: readonly string[] | undefined,
  values: readonly Expression[],
): Assignment[] {
  if (columns?.[0] && uniq(columns).length < columns.length)
    reader.fail('The statement lists a column twice.');
  if (columns && columns.length !== values.length)
    reader.fail(
      `The statement has ${columns.length} columns and ${values.length} values. Put a comma and a space between two values.`,
    );
  return values.map((value, index) => ({ column: columns?.[index] ?? UNNAMED_COLUMN, value }));
}

/** Reads `[(columns)] VALUES (values)`, if the row is written that way. */
export function acceptValues(reader: TokenReader): Assignment[] | undefined {
  let end = 0;
  if (reader.isAt('(')) while (reader.peek(end) && !reader.isAt(')', end++));
  if (!reader.isAt('values', end)) return undefined;
  const columns = end > 0 ? readColumnList(reader) : undefined;
  reader.skipSql(1);
  return nameValues(reader, columns, readRow(reader));
}

export type ConflictClause = Pick<StatementOf<'insert'>, 'onConflict' | 'conflictTarget' | 'where'>;

/** Reads the beginning of `ON CONFLICT (columns) [WHERE …] DO` or `ON CONFLICT ON CONSTRAINT name DO`. */
export function acceptConflictTarget(reader: TokenReader): ConflictClause['conflictTarget'] {
  if (!(reader.isAt('(', 2) || reader.isAt('on', 2)) || !reader.acceptSql('on conflict')) return undefined;
  const target = reader.acceptSql('on constraint')
    ? { constraint: reader.readWord('a new name') }
    : { columns: readColumnList(reader), where: readWhere(reader) };
  reader.expect('do');
  return target;
}

/** Reads MySQL's upsert, or Cassandra's conditional insert. */
export function acceptOtherConflictClause(reader: TokenReader): ConflictClause | undefined {
  if (reader.acceptSql('if not exists')) return { onConflict: 'nothing' };
  if (!reader.acceptSql('on duplicate key update')) return undefined;
  return { onConflict: { set: reader.readList(() => readAssignment(reader)) }, conflictTarget: 'any key' };
}

/** Reads `*` or `table.*`, which `resolve.ts` expands. */
export function acceptAllColumns(reader: TokenReader): boolean {
  const qualifier = reader.peek();
  if (qualifier && reader.isAt('.', 1) && reader.isAt('*', 2)) {
    reader.qualifiedColumns.push({ qualifier, column: '*' });
    reader.skipSql(2);
  }
  return reader.acceptSql('*') !== undefined;
}

/** Reads the columns of an `order by`. */
export function readOrder(reader: TokenReader, resolve = (name: string) => name): Order {
  function readKey(): Order {
    const isQualified = reader.isAt('.', 1);
    const column = reader.peek()?.kind === 'number' || reader.isAt('(') ? undefined : readColumn(reader);
    if (!column || isWord(reader.peek(), '(', '+', '-', '*', '/', '='))
      reader.fail(
        '`ORDER BY` takes the names of plain columns. To sort by a formula, store its value in a column.',
      );
    const isDescending = reader.acceptOneOf(['asc', 'desc']) === 'desc';
    // This only restates that null sorts after every value.
    reader.acceptSql(isDescending ? 'nulls first' : 'nulls last');
    return { column: isQualified ? column : resolve(column), isDescending };
  }
  const first = readKey();
  const thenBy: Order[] = [];
  while (!peekConsistency(reader) && reader.acceptSql(',')) thenBy.push(readKey());
  return thenBy.length > 0 ? { ...first, thenBy } : first;
}

/** Reads `limit 20`, or the standard's spelling of it. */
export function readLimit(reader: TokenReader): number | undefined {
  if (reader.accept('limit')) {
    if (reader.isAtName)
      reader.fail(
        'A `LIMIT` must be a number, because the judge prices it. Write the largest that is allowed.',
      );
    return readCount(reader);
  }
  if (!reader.acceptSql('fetch first', 'fetch next')) return undefined;
  const count = reader.peek()?.kind === 'number' ? readCount(reader) : 1;
  if (!reader.acceptSql('row only')) reader.expect('rows only');
  return count;
}

type Lock = Pick<StatementOf<'select'>, 'isForUpdate' | 'allowsKeyShare' | 'skipsLocked'>;

export function readLock(reader: TokenReader): Lock {
  const weak = reader.acceptSql('for share', 'for key share');
  if (weak)
    reader.fail(
      `The judge has no shared row locks, so there is no \`${weak.toUpperCase()}\`. Write \`FOR UPDATE\` or \`FOR NO KEY UPDATE\`.`,
    );
  const allowsKeyShare = reader.acceptSql('for no key update') !== undefined;
  const isForUpdate = allowsKeyShare || reader.accept('for update');
  const qualifier = isForUpdate && reader.acceptSql('of') && reader.peek();
  if (qualifier) reader.qualifiedColumns.push({ qualifier, column: reader.readWord('a table') });
  if (isForUpdate && reader.isAt('nowait'))
    reader.fail(
      'There is no `NOWAIT`. Leave it out to wait for the lock, or write `SKIP LOCKED` and test `FOUND`.',
    );
  const skipsLocked = isForUpdate && reader.accept('skip locked');
  return { isForUpdate, ...(allowsKeyShare && { allowsKeyShare }), skipsLocked };
}

/** Reads the arguments of a call, which can be followed by `idempotency_key => value`. */
export function acceptArguments(reader: TokenReader, call: string): Partial<StatementOf<'call'>> | undefined {
  if (reader.acceptSql('( )') || !reader.acceptSql('(')) return undefined;
  const names: string[] = [];
  let idempotencyKey: Expression[] | undefined;
  reader.readList(() => {
    const isKey = reader.acceptSql(...['= >', ': =', '='].map((sign) => `idempotency_key ${sign}`));
    const value = readExpression(reader);
    if (isKey) idempotencyKey = [value];
    else if ('name' in value) names.push(value.name);
    else
      reader.fail(
        `A call passes the names that the problem lists, and no other values. Write \`call ${call}\`.`,
      );
  });
  reader.expect(')');
  return { arguments: names, idempotencyKey };
}
