/** Translates as much of the judge's notation into PostgreSQL's SQL as the replayed designs use. */

import {
  type Condition,
  type Expression,
  type FlowDesign,
  isTableStatement,
  listAssignments,
  listColumns,
  listStatements,
  type Table,
  type TableStatement,
} from '@quorum/judge/notation';
import { type Fields, START_TIME, type Value } from '@quorum/judge/problem';
import pg from 'pg';

const translateValue = (value: Value | undefined): string =>
  typeof value === 'string' ? pg.escapeLiteral(value) : String(value ?? 'NULL');

function translateExpression(expression: Expression, names: Fields): string {
  switch (expression.kind) {
    case 'name':
      return translateValue(names[expression.name]);
    case 'column':
      return expression.name;
    case 'literal':
      return translateValue(expression.value);
    case 'now':
      return String(START_TIME);
    case 'uuid':
      return 'gen_random_uuid()';
    default:
      return [expression.left, expression.right]
        .map((one) => translateExpression(one, names))
        .join(` ${expression.kind} `);
  }
}

function translateCondition(condition: Condition, names: Fields): string {
  if ('operands' in condition)
    return `(${condition.operands.map((one) => translateCondition(one, names)).join(` ${condition.kind.toUpperCase()} `)})`;
  if (condition.kind !== 'comparison' || condition.right.length > 1)
    throw new Error('The replay supports only comparisons with one value.');
  return [condition.left, ...condition.right]
    .map((one) => translateExpression(one, names))
    .join(` ${condition.operator} `);
}

/** The SQL returns every column of the rows that the statement has read or written. */
export function translateStatement(statement: TableStatement, names: Fields): string {
  const { table } = statement;
  const where = statement.where ? ` WHERE ${translateCondition(statement.where, names)}` : '';
  if (
    ('limit' in statement && statement.limit) ||
    (statement.verb === 'insert' && typeof statement.onConflict === 'object')
  )
    throw new Error(`The replay does not support \`${statement.text}\`.`);
  if (statement.verb === 'select')
    return `SELECT * FROM ${table}${where}${statement.isForUpdate ? ' FOR UPDATE' : ''}`;
  if (statement.verb === 'delete') return `DELETE FROM ${table}${where} RETURNING *`;
  const columns = statement.values.map(({ column }) => column);
  const values = statement.values.map(({ value }) => translateExpression(value, names));
  return statement.verb === 'insert'
    ? `INSERT INTO ${table} (${columns.join(', ')}) VALUES (${values.join(', ')}) ON CONFLICT DO NOTHING RETURNING *`
    : `UPDATE ${table} SET ${columns.map((column, index) => `${column} = ${values[index]}`).join(', ')}${where} RETURNING *`;
}

/** Creates a table with its first rows. A column is a number if it starts as one, or if a time or a sum is written to it. */
export function translateTable(design: FlowDesign, table: Table, rows: readonly Fields[]): string {
  const assignments = listStatements(design)
    .filter((one) => isTableStatement(one) && one.table === table.name)
    .flatMap(listAssignments);
  const isNumber = (name: string) =>
    rows.some((row) => typeof row[name] === 'number') ||
    assignments.some(({ column, value }) => column === name && ['now', '+', '-'].includes(value.kind));
  const columns = listColumns(design, table.name);
  const definitions = [
    ...columns.map((column) => `${column} ${isNumber(column) ? 'integer' : 'text'}`),
    `PRIMARY KEY (${table.key})`,
    ...table.uniqueKeys.map((key) => `UNIQUE (${key})`),
  ];
  return [
    `CREATE TABLE ${table.name} (${definitions})`,
    ...rows.map(
      (row) => `INSERT INTO ${table.name} VALUES (${columns.map((column) => translateValue(row[column]))})`,
    ),
  ].join('; ');
}
