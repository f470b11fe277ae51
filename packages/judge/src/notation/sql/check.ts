/** Checks that the judge can give each constraint and SQL clause its true meaning where it is used. */
import { joinWithAnd } from '@quorum/util';
import { isEqual, xor } from 'es-toolkit';
import { getSize } from '../../catalog/index.ts';
import { listEqualities, listUniqueColumns } from '../access.ts';
import { listInTransaction } from '../branches.ts';
import { findStore, findTable, listColumns, listStatements } from '../names.ts';
import {
  findTtl,
  flattenStatements,
  getPartitionKey,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listExpressions,
  listOperands,
  listTerms,
} from '../queries.ts';
import type {
  Assignment,
  Expression,
  Finding,
  FlowDesign,
  ForeignKey,
  Statement,
  Table,
  TableStatement,
} from '../syntax.ts';

type Messages = Generator<string | Finding>;

/** A store that doesn't exist is reported elsewhere. */
export const isInPostgres = (design: FlowDesign, table: string): boolean =>
  (findStore(design, table)?.type ?? 'postgres') === 'postgres';

function* checkLengths({ columns = [] }: Table, values: readonly Assignment[]): Messages {
  for (const { column, value } of values) {
    const type = columns.find(({ name }) => name === column)?.type ?? '';
    const maxLength = Number(/char.*\((\d+)\)/.exec(type)?.[1]);
    if (value.kind === 'literal' && String(value.value ?? '').length > maxLength)
      yield `\`'${value.value}'\` is too long for \`${column}\`, which is a \`${type}\`.`;
  }
}

function* checkRequiredColumns(table: Table, given: readonly string[]): Messages {
  const missing = (table.columns ?? []).filter(
    ({ name, isRequired }) => isRequired && !given.includes(name) && !table.key.includes(name),
  );
  if (missing.length > 0)
    yield `A row of \`${table.name}\` needs a value for ${joinWithAnd(missing.map(({ name }) => `\`${name}\``))}, because of \`NOT NULL\` without a \`DEFAULT\`.`;
}

function* checkForeignKey(
  design: FlowDesign,
  table: Table,
  { columns, parent: name, parentColumns }: ForeignKey,
): Messages {
  const parent = design.tables.find((one) => one.name === name);
  if (!parent) return yield `\`REFERENCES\` names \`${name}\`, but there is no such table.`;
  const target = parentColumns.length > 0 ? parentColumns : parent.key;
  if (
    target.length !== columns.length ||
    ![parent.key, ...listUniqueColumns(parent)].some((key) => xor(key, target).length === 0)
  )
    yield `A foreign key must refer to the whole key of \`${name}\`, or to one of its unique constraints.`;
  const store = findStore(design, table.name);
  const isOnSameShard = isEqual(
    getPartitionKey(parent).map((column) => columns[target.indexOf(column)]),
    getPartitionKey(table),
  );
  if (parent.store !== table.store || (store && getSize(store, 'shards') > 1 && !isOnSameShard))
    yield `A foreign key cannot reach another store or shard, where the row of \`${name}\` may be. Leave out \`REFERENCES\`.`;
  const removal = listStatements(design).find(
    (one) =>
      isTableStatement(one) &&
      one.table === name &&
      (one.verb === 'delete' ||
        findTtl(one) !== undefined ||
        listAssignments(one)
          .slice(one.verb === 'insert' ? one.values.length : 0)
          .some(({ column }) => target.includes(column))),
  );
  if (removal)
    yield `Line ${removal.line} can remove a row that \`${table.name}\` refers to, and the judge doesn't model what a foreign key does then, such as \`ON DELETE CASCADE\`. Leave out \`REFERENCES ${name}\`.`;
}

export function* checkSchema(design: FlowDesign, table: Table): Messages {
  const { columns, checks = [], foreignKeys = [], initialRows } = table;
  if (checks.length + foreignKeys.length > 0 && !isInPostgres(design, table.name))
    yield 'Only PostgreSQL enforces `CHECK` and `REFERENCES`. Put the condition in the `WHERE` of each write.';
  const known = listColumns(design, table.name);
  const checked = listTerms(checks.flatMap(listOperands));
  const used = [
    ...checked.flatMap((term) => (term.kind === 'column' ? term.name : [])),
    ...foreignKeys.flatMap((key) => key.columns),
  ];
  for (const name of used.filter((one) => !known.includes(one)))
    yield { kind: 'unknown column', subject: name, message: `\`${table.name}\` has no column \`${name}\`.` };
  for (const name of table.key.filter((one) => columns?.every((column) => column.name !== one)))
    yield `The key has \`${name}\`, but \`${table.name}\` declares no such column.`;
  for (const key of foreignKeys) yield* checkForeignKey(design, table, key);
  if (!initialRows) return;
  yield* checkRequiredColumns(
    table,
    initialRows.values.map(({ column }) => column),
  );
  yield* checkLengths(table, initialRows.values);
}

/** Whether a column or a name holds `true` or `false`, as far as the text shows. */
function isBoolean(design: FlowDesign, name: string): boolean {
  const statements = listStatements(design).filter(isTableStatement);
  const sources = statements.flatMap(({ outputs }) =>
    outputs.flatMap((one) => (one.name === name && one.column) || []),
  );
  const writes = [
    ...statements.flatMap(listAssignments),
    ...design.tables.flatMap(({ initialRows }) => initialRows?.values ?? []),
  ];
  const isCondition = (value: Expression): boolean =>
    value.kind === 'case'
      ? isCondition(value.left)
      : value.kind === 'literal' && ['true', 'false'].includes(String(value.value));
  const results = listStatements(design).flatMap((one) => (one.verb === 'compute' ? one.results : []));
  if (results.some((one) => one.name === name && isCondition(one.value))) return true;
  const declared = design.tables.flatMap(({ columns = [] }) => columns);
  return [name, ...sources].some((column) => {
    const constants = writes.flatMap((one) =>
      one.column === column && one.value.kind === 'literal' ? (one.value.value ?? []) : [],
    );
    return constants.length > 0
      ? constants.every((value) => value === 'true' || value === 'false')
      : declared.some((one) => one.name === column && one.type.startsWith('bool'));
  });
}

function* checkTransactionExits(design: FlowDesign, block: readonly Statement[]): Messages {
  const statements = listInTransaction(block);
  const types = statements
    .filter(isTableStatement)
    .flatMap(({ table }) => findStore(design, table)?.type ?? []);
  if (
    statements.some(({ exit }) => exit?.[0]?.verb === 'commit') &&
    types.some((type) => type === 'dynamodb' || type === 'cassandra')
  )
    yield 'A DynamoDB or Cassandra transaction is one request, so it cannot `COMMIT` in an exit. Test `found` after the transaction.';
  if (statements.some(({ verb }) => verb === 'rollback') && types.includes('redis'))
    yield 'Redis has no `ROLLBACK`: an exit keeps the earlier writes. Test the conditions before the first write.';
}

/** Returns a message if a statement has double quotes around something that is not a column. */
export function findQuotedString(design: FlowDesign, statement: Statement): string | undefined {
  for (const term of listTerms(listExpressions(statement)))
    if (
      term.kind === 'column' &&
      term.quoted &&
      !(isTableStatement(statement) && listColumns(design, statement.table).includes(term.name))
    )
      return `In SQL, \`"${term.quoted}"\` is an identifier, and there is no such column. For a string, write \`'${term.quoted}'\`.`;
  return undefined;
}

function hasOneRow(table: Table, statement: TableStatement): boolean {
  if (statement.verb === 'insert' || ('limit' in statement && statement.limit === 1)) return true;
  const tests = listConjuncts(statement.where).filter((one) => one.kind === 'comparison' && !one.isIn);
  const given = listEqualities({ kind: 'and', operands: tests }).map(({ column }) => column);
  return [table.key, ...listUniqueColumns(table, statement.where)].some((key) =>
    key.every((column) => given.includes(column)),
  );
}

export function* checkSqlStatement(design: FlowDesign, statement: Statement): Messages {
  for (const term of listTerms(listExpressions(statement)))
    if ('name' in term && term.isCondition && !isBoolean(design, term.name))
      yield {
        kind: 'not a condition',
        subject: term.name,
        message: `\`${term.name}\` doesn't hold \`true\` or \`false\`, so it is not a condition. Compare it with something, or write \`is not null\`.`,
      };
  if (statement.verb === 'transaction') yield* checkTransactionExits(design, statement.statements);
  const table = isTableStatement(statement) && findTable(design, statement.table);
  if (statement.verb === 'transaction' && statement.isReadOnly)
    if (
      listInTransaction(statement.statements).some(
        (one) => isTableStatement(one) && (one.verb !== 'select' || one.isForUpdate),
      )
    )
      yield 'A `READ ONLY` transaction cannot write or lock a row.';
  if (statement.verb === 'transaction' && statement.isImplicit)
    if (
      flattenStatements([statement]).some((one) => isTableStatement(one) && !isInPostgres(design, one.table))
    )
      yield 'Only PostgreSQL runs a `WITH`, a locking subquery or an insert of several rows as one statement. Write separate statements.';
  if (!table) return;
  if (statement.needsOneRow && !hasOneRow(table, statement))
    yield `This statement can match several rows of \`${table.name}\`, but a formula, an \`INSERT … SELECT\` or a \`WITH\` can use only one. Give its whole key or \`LIMIT 1\`, or go through its rows with a loop.`;
  yield* checkLengths(table, listAssignments(statement));
  for (const { column } of isInPostgres(design, table.name) ? listAssignments(statement) : [])
    if (table.columns?.every(({ name }) => name !== column) && !table.key.includes(column))
      yield `\`${table.name}\` has no column \`${column}\`. Add it to \`CREATE TABLE\`.`;
  if (statement.verb === 'insert')
    yield* checkRequiredColumns(
      table,
      statement.values.map(({ column }) => column),
    );
  if (statement.verb === 'select' && statement.orderBy?.thenBy && !isInPostgres(design, table.name))
    yield 'Only PostgreSQL can order by several columns. Elsewhere, ties come in the order of their keys.';
}
