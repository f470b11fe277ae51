/** The clauses of statements that only SQL has. */
import { uniq } from 'es-toolkit';
import { readAssignment, readCount, readExpression, readWhere } from '../expressions.ts';
import type { Assignment, Expression, Order, Output, StatementOf } from '../syntax.ts';
import { findWord, markAsSql, NotationSyntaxError, type TokenReader } from '../tokens.ts';
import { readColumn } from './values.ts';

/** Stands for a value of `VALUES` until the table's columns are known. */
export const UNNAMED_COLUMN = '';

/** The keyword `DEFAULT` among the `VALUES`. */
export const DEFAULT_VALUE: Expression = { kind: 'column', name: 'default' };

export const readColumnList = (reader: TokenReader): string[] =>
  reader.readListInParentheses(() => reader.readWord('a column'));

/** Reads the table of a statement, and its alias if it has one. */
export function readTableName(reader: TokenReader): string {
  const table = reader.readWord('a table');
  const next = reader.peek();
  // Any other word is more likely a misspelled keyword.
  const isAlias =
    next?.kind === 'word' &&
    !reader.isAt('where') &&
    !reader.isAt('set') &&
    (reader.isAt('where', 1) ||
      reader.line.tokens.some(
        ({ value }, index, tokens) => value === next.value && tokens[index + 1]?.value === '.',
      ));
  if (reader.acceptSql('as') || isAlias) {
    markAsSql(reader.peek());
    reader.aliases.push(reader.readWord('a new name'));
  }
  return table;
}

/** Fails if a column since `start` is qualified with anything but this table or its alias. */
export function assertOwnQualifiers(reader: TokenReader, start: number, table?: string): void {
  const tokens = reader.line.tokens.slice(start, reader.position);
  const known = [table, ...reader.aliases.splice(0), 'excluded'];
  const index = tokens.findIndex(
    ({ value }, position) => tokens[position + 1]?.source.trim() === '.' && !known.includes(value),
  );
  const [qualifier, column] = [tokens[index], tokens[index + 2]?.value];
  if (qualifier)
    throw new NotationSyntaxError(
      `This statement doesn't read \`${qualifier.value}\`. Select \`${column}\` first, and then write \`:${column}\`.`,
      qualifier.line,
    );
}

/** Reads `[(columns)] VALUES (values)`, if the row is written that way. */
export function acceptValues(reader: TokenReader): Assignment[] | undefined {
  let end = 0;
  if (reader.isAt('(')) while (reader.peek(end) && !reader.isAt(')', end++));
  if (!reader.isAt('values', end)) return undefined;
  const columns = end > 0 ? readColumnList(reader) : undefined;
  if (columns && uniq(columns).length < columns.length) reader.fail('The insert lists a column twice.');
  reader.skipSql(1);
  const values = reader.readListInParentheses(() =>
    reader.acceptSql('default') ? DEFAULT_VALUE : readExpression(reader),
  );
  if (columns && columns.length !== values.length)
    reader.fail(
      `The insert has ${columns.length} columns and ${values.length} values. Put a comma and a space between two values.`,
    );
  return values.map((value, index) => ({ column: columns?.[index] ?? UNNAMED_COLUMN, value }));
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
  if (reader.isAt('.', 1) && reader.isAt('*', 2)) reader.skipSql(2);
  return reader.acceptSql('*') !== undefined;
}

/** Reads `INTO a, :b`, which renames the outputs. */
export function readInto<Named extends Pick<Output, 'name'>>(
  reader: TokenReader,
  outputs: readonly Named[],
): readonly Named[] {
  if (!reader.acceptSql('into')) return outputs;
  const names = reader.readList(() => reader.acceptToken('name', 'a :name') ?? reader.readWord('a new name'));
  if (names.length !== outputs.length || outputs.some(({ name }) => name === '*'))
    reader.fail('`INTO` needs one name for each column that is listed before it.');
  return outputs.map((output, index) => ({ ...output, name: names[index] ?? '', isVariable: true }));
}

/** Reads the columns of an `order by`. */
export function readOrder(reader: TokenReader): Order {
  const readKey = () => ({
    column: readColumn(reader),
    isDescending: reader.acceptOneOf(['asc', 'desc']) === 'desc',
  });
  const first = readKey();
  return reader.acceptSql(',') ? { ...first, thenBy: reader.readList(readKey) } : first;
}

/** Reads the standard's spelling of `limit`. */
export function acceptFetchFirst(reader: TokenReader): number | undefined {
  if (!reader.acceptSql('fetch first')) return undefined;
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
  if (isForUpdate && reader.isAt('nowait'))
    reader.fail(
      'There is no `NOWAIT`. Leave it out to wait for the lock, or write `SKIP LOCKED` and test `FOUND`.',
    );
  const skipsLocked = isForUpdate && reader.accept('skip locked');
  return { isForUpdate, ...(allowsKeyShare && { allowsKeyShare }), skipsLocked };
}

/** Reads `WHERE id = (SELECT id FROM table … LIMIT 1 FOR UPDATE SKIP LOCKED)`, which is how PostgreSQL claims a job. */
export function acceptPickingSubquery(
  reader: TokenReader,
  table: string,
): Partial<StatementOf<'update'>> | undefined {
  const { tokens } = reader.line;
  const operator = findWord(tokens, ['=', 'in'], reader.position);
  const subject = tokens.slice(reader.position + 1, operator);
  const pickedBy = subject.flatMap(({ kind, value }) => (kind === 'word' ? value : []));
  const spelled = tokens
    .slice(reader.position + 1, operator + 1)
    .map(({ value }) => value)
    .join(' ');
  if (!reader.acceptSql(`where ${spelled} ( select ${pickedBy.join(' , ')} from ${table}`)) return undefined;
  const where = readWhere(reader);
  const orderBy = reader.accept('order by') ? readOrder(reader) : undefined;
  const early = readLock(reader);
  reader.expect('limit');
  const limit = readCount(reader);
  const { skipsLocked, allowsKeyShare } = early.isForUpdate ? early : readLock(reader);
  if (!skipsLocked) reader.failUnexpected();
  if (limit > 1 && spelled.endsWith('=')) reader.failUnexpected();
  reader.expect(')');
  return { where, orderBy, limit, skipsLocked, pickedBy, ...(allowsKeyShare && { allowsKeyShare }) };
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
