/** Translates the judge's statements into PostgreSQL's SQL. Cassandra's CQL shares the expressions and conditions. */

import type {
  Assignment,
  Condition,
  Expression,
  Output,
  StatementOf,
  Table,
  TableStatement,
} from '@quorum/judge/notation';
import { type Fields, START_TIME, type Value } from '@quorum/judge/problem';
import pg from 'pg';

const translateValue = (value: Value | undefined): string =>
  typeof value === 'string' ? pg.escapeLiteral(value) : String(value ?? 'NULL');

/** @param table Qualifies the columns, which an upsert requires. */
function translateExpression(expression: Expression, names: Fields, table?: string): string {
  switch (expression.kind) {
    case 'name':
      return translateValue(names[expression.name]);
    case 'column':
      return table ? `${table}.${expression.name}` : expression.name;
    case 'literal':
      return translateValue(expression.value);
    case 'now':
      return String(START_TIME);
    case 'uuid':
      return 'gen_random_uuid()';
    default:
      if (!('left' in expression)) throw new Error(`There is no translation of \`${expression.kind}\`.`);
      return [expression.left, expression.right]
        .map((one) => translateExpression(one, names, table))
        .join(` ${expression.kind} `);
  }
}

export function translateCondition(condition: Condition, names: Fields, table?: string): string {
  const translate = (expression: Expression) => translateExpression(expression, names, table);
  switch (condition.kind) {
    case 'found':
      throw new Error('Only an `if` can use `found`.');
    case 'null':
      return `${translate(condition.value)} IS ${condition.isNegated ? 'NOT ' : ''}NULL`;
    case 'comparison': {
      const { left, operator, right } = condition;
      const values = right.map(translate).join(', ');
      return right.length > 1
        ? `${translate(left)} ${operator === '=' ? 'IN' : 'NOT IN'} (${values})`
        : `${translate(left)} ${operator} ${values}`;
    }
    default:
      return `(${condition.operands.map((one) => translateCondition(one, names, table)).join(` ${condition.kind.toUpperCase()} `)})`;
  }
}

export const translateAssignments = (
  assignments: readonly Assignment[],
  names: Fields,
  table?: string,
): string =>
  assignments
    .map(({ column, value }) => `${column} = ${translateExpression(value, names, table)}`)
    .join(', ');

export const translateInsert = ({ table, values }: StatementOf<'insert'>, names: Fields): string =>
  `INSERT INTO ${table} (${values.map(({ column }) => column).join(', ')}) VALUES (${values.map(({ value }) => translateExpression(value, names)).join(', ')})`;

const translateOutput = ({ name, column = '*', aggregate }: Output): string =>
  `${aggregate ? `${aggregate}(${column})::integer` : column} AS "${name}"`;

/** Where SQL leaves the order of the rows open, this asks for that of the key, as the judge does. */
function translateQuery(table: Table, statement: StatementOf<'select' | 'update'>, where: string): string {
  const order = statement.verb === 'select' ? statement.orderBy : undefined;
  const columns = [...(order ? [order.column] : []), ...table.key].map(
    (column) => `${table.name}.${column}${order?.isDescending ? ' DESC' : ''}`,
  );
  const isAggregate = statement.verb === 'select' && statement.outputs.some(({ aggregate }) => aggregate);
  return [
    `FROM ${table.name}${where}`,
    !isAggregate && `ORDER BY ${columns.join(', ')}`,
    statement.limit && `LIMIT ${statement.limit}`,
    (statement.verb === 'update' || statement.isForUpdate) && 'FOR UPDATE',
    statement.skipsLocked && 'SKIP LOCKED',
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * Each output of the statement becomes a column with its name. A write also returns every column of its rows.
 *
 * @param names The values of the `:names`, none of which may be a list.
 */
export function translateStatement(table: Table, statement: TableStatement, names: Fields): string {
  const { name } = table;
  const key = table.key.join(', ');
  const where = statement.where ? ` WHERE ${translateCondition(statement.where, names, name)}` : '';
  if (statement.verb === 'delete') return `DELETE FROM ${name}${where} RETURNING *`;
  const outputs = statement.outputs.map(translateOutput);
  if (statement.verb === 'select')
    return `SELECT ${outputs.join(', ') || 1} ${translateQuery(table, statement, where)}`;
  const returning = `RETURNING ${['*', ...outputs].join(', ')}`;
  if (statement.verb === 'update') {
    const update = `UPDATE ${name} SET ${translateAssignments(statement.values, names, name)}`;
    return statement.limit
      ? `WITH chosen AS MATERIALIZED (SELECT ${key} ${translateQuery(table, statement, where)}) ${update} WHERE (${key}) IN (TABLE chosen) ${returning}`
      : `${update}${where} ${returning}`;
  }
  const { onConflict, values } = statement;
  if (typeof onConflict !== 'object')
    return `${translateInsert(statement, names)}${onConflict ? ' ON CONFLICT DO NOTHING' : ''} ${returning}`;
  const assignments = onConflict.set
    ? translateAssignments(onConflict.set, names, name)
    : values.map(({ column }) => `${column} = excluded.${column}`).join(', ');
  return `${translateInsert(statement, names)} ON CONFLICT (${key}) DO UPDATE SET ${assignments}${where} ${returning}`;
}

/** Each index is named after its table and its position, so that an error tells which one it is. */
export const translateUniqueKeys = ({ name, uniqueKeys }: Table): string[] =>
  uniqueKeys.map(
    ({ columns, where }, index) =>
      `CREATE UNIQUE INDEX ${name}_${index} ON ${name} (${columns})${where ? ` WHERE ${translateCondition(where, {})}` : ''}`,
  );
