/** The statements that only stored procedures have. */
import { formatCondition, formatStep } from '../format.ts';
import { flattenStatements, isTableStatement } from '../queries.ts';
import type { Expression, Statement } from '../syntax.ts';
import { isWord } from '../tokens.ts';
import { assertOwnQualifiers } from './clauses.ts';
import {
  choose,
  hoistSubquery,
  lowerQuery,
  ONE,
  readQuery,
  readValue,
  type StatementReader,
  toName,
  ZERO,
} from './queries.ts';
import { readTypeName } from './values.ts';

function assign(reader: StatementReader, name: string, value: Expression): Statement {
  return reader.finish({ verb: 'compute', results: [{ ...reader.scope.assign(name), value }] });
}

function readAssignedValue(reader: StatementReader, name: string): Statement[] {
  const statement = assign(reader, name, readValue(reader));
  assertOwnQualifiers(reader);
  return [...hoistSubquery(reader), statement];
}

/** Reads `name := value`, `:name = value` or `SET name = value`, if one comes next. */
export function acceptAssignment(reader: StatementReader): Statement[] | undefined {
  const start = Number(reader.isAt('set'));
  const target = reader.peek(start);
  const isVariable = target?.kind === 'name' || reader.scope.variables.has(target?.value ?? '');
  const isWalrus = reader.isAt(':', start + 1) && reader.isAt('=', start + 2);
  if (!target || !(isWalrus || (isVariable && reader.isAt('=', start + 1)))) return undefined;
  reader.scope.noteSpelling(target);
  reader.skipSql(start + (isWalrus ? 3 : 2));
  if (isWord(reader.peek(), 'select', 'insert', 'update', 'delete', 'call')) reader.failUnexpected();
  return readAssignedValue(reader, target.value);
}

/** Reads `name [type] [:= value]`. A variable needs no statement, unless it has a first value. */
export function readDeclaration(reader: StatementReader): Statement[] {
  const name = reader.readVariable();
  if (reader.isAt('cursor') || reader.isAt('handler')) reader.failUnexpected();
  reader.acceptSql('constant');
  const hasType = reader.peek()?.kind === 'word' && !reader.isAt('default');
  reader.scope.variables.set(name, hasType ? readTypeName(reader) : '');
  reader.acceptSql('% type', '% rowtype', 'unsigned');
  if (isWord(reader.peek(-1), 'record', 'rowtype')) reader.scope.records.set(name, `${name}_`);
  reader.acceptSql('not null');
  const statements = reader.acceptSql(': =', '=', 'default') ? readAssignedValue(reader, name) : [];
  if (!reader.subquery && reader.acceptSql(',')) return [...statements, ...readDeclaration(reader)];
  reader.expectEnd();
  return statements;
}

/** Skips `NULL`, or a `RAISE` that only logs. */
export function acceptSilentStatement(reader: StatementReader): boolean {
  if (reader.acceptSql('null')) return true;
  const isLogging =
    reader.isAt('raise') && isWord(reader.peek(1), 'debug', 'log', 'info', 'notice', 'warning');
  if (!isLogging) return false;
  reader.skipSql(2);
  while (reader.peek()?.kind === 'string') reader.skipSql(1);
  while (reader.acceptSql(',')) readValue(reader);
  return true;
}

/**
 * Reads what follows `GET DIAGNOSTICS`.
 *
 * @param earlier The statements before it in its block. If the last is a write, it is replaced by one that counts its rows.
 */
export function readDiagnostics(reader: StatementReader, earlier: Statement[]): Statement {
  const name = reader.readVariable();
  const last = earlier.at(-1);
  const write = flattenStatements(earlier.slice(-1)).findLast(isTableStatement);
  const isOneInsert = write?.verb === 'insert' && write.line === last?.line;
  const isCounted = write && write.verb !== 'select' && write === last;
  if (
    !reader.acceptSql('= row_count', ': = row_count') ||
    !(isCounted || isOneInsert) ||
    (last?.verb === 'transaction' && last.statements.every(isTableStatement))
  )
    reader.fail(
      '`GET DIAGNOSTICS` can read only the `ROW_COUNT` of a write on the line before it. To learn whether the last statement matched a row, write `IF FOUND THEN`.',
    );
  reader.expectEnd();
  if (!isCounted) return assign(reader, name, choose(reader.getOutcome(), ONE, ZERO));
  const count = { name: reader.createName('row_count'), aggregate: 'count' } as const;
  earlier.splice(-1, 1, { ...write, outputs: [...write.outputs, count] });
  return assign(reader, name, toName(count.name));
}

/** Reads what follows `RETURN QUERY`. */
export function readReturnedQuery(reader: StatementReader, isLast: boolean): Statement[] {
  const query = reader.readNested(readQuery);
  reader.expectEnd();
  if (!isLast || query.items.some(({ name }) => name === '*'))
    reader.fail(
      '`RETURN QUERY` must list its columns, and be the last statement or come right before `RETURN`. Otherwise, select the columns, and write `RETURN :column`.',
    );
  const items = query.items.map((item) => ({ ...item, name: item.name || reader.createName('result') }));
  // A bare word means the column that was selected, even if the request has a field of the same name.
  const values = items.map(({ name }): Expression => ({ kind: 'column', name }));
  return [
    ...lowerQuery(reader, { ...query, items }),
    reader.finish({ verb: 'return', status: 'ok', values }),
  ];
}

/** Returns an `if` for each `WHEN` of a returned `CASE`, since its results can be replies as well as values. */
export function returnEachCase(value: Expression, line: number): Statement[] {
  if (value.kind === 'case') {
    const { condition, left, right } = value;
    const text = `if ${formatCondition(condition)}`;
    return [
      { verb: 'if', condition, exit: returnEachCase(left, line), text, line },
      ...returnEachCase(right, line),
    ];
  }
  const reply =
    value.kind === 'column' ? { status: value.name, values: [] } : { status: 'ok', values: [value] };
  const statement = { verb: 'return', ...reply, text: '', line } as const;
  return [{ ...statement, text: formatStep(statement) }];
}
