/** The Paths test: does every operation have a flow, can its data reach it, and can each store do what is asked of it? */

import { DAY_MS, joinWithAnd } from '@quorum/util';
import { isEqual, uniq } from 'es-toolkit';
import { getSize } from './catalog.ts';
import type { Lineage } from './lineage.ts';
import { findStatementPath } from './notation/access.ts';
import {
  findCache,
  findStore,
  getComponent,
  getTable,
  hasCounter,
  listStatements,
} from './notation/names.ts';
import {
  type Component,
  type FlowDesign,
  flattenStatements,
  isTableStatement,
  listAssignments,
  type Statement,
  type StatementOf,
  type Table,
  type TableStatement,
} from './notation/syntax.ts';
import type { Specification } from './problem/specification.ts';
import type { TestFailure } from './verdict.ts';

const reject = (headline: string, text: string, line?: number): TestFailure => ({
  headline,
  counterexample: [{ text, line }],
});

/** Lists the queries whose results some flow stores as a list in one row, from which this read then takes them. */
function listPrecomputingQueries(design: FlowDesign, read: StatementOf<'select'>): StatementOf<'select'>[] {
  const table = getTable(design, read.table);
  const columns = read.outputs
    .map(({ column }) => column)
    .filter((column) => !table.key.includes(column ?? ''));
  return design.flows.flatMap(({ statements }) => {
    const all = flattenStatements(statements);
    const stored = all
      .flatMap((one) => (isTableStatement(one) && one.table === table.name ? listAssignments(one) : []))
      .flatMap(({ column, value }) => (columns.includes(column) && value.kind === 'name' ? value.name : []));
    // A query with `limit 1` gives one value, which is not a list.
    return all
      .filter((one) => one.verb === 'select')
      .filter(({ limit, outputs }) => limit !== 1 && outputs.some(({ name }) => stored.includes(name)));
  });
}

function* findMissingWork(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
): Generator<TestFailure> {
  const operations = Object.entries(specification.operations).map(([name, operation]) => ({
    ...operation,
    name,
    flow: design.flows.find(({ trigger }) => trigger.kind === 'operation' && trigger.operation === name),
  }));
  const empty = operations.filter(({ flow }) => !flow?.statements.length);
  if (empty.length > 0)
    yield {
      headline: `Nothing handles ${joinWithAnd(empty.map(({ name }) => `\`${name}\``))}.`,
      counterexample: empty.map(({ name, flow }) => ({
        text: `\`on ${name}:\` needs at least one statement, indented below it.`,
        line: flow?.line,
      })),
    };

  const statements = listStatements(design);
  for (const [name, { isRequired, description }] of Object.entries(specification.calls ?? {}))
    if (isRequired && !statements.some((one) => one.verb === 'call' && one.name === name))
      yield reject(`No flow ever calls \`${name}\`.`, `\`${name}\`: ${description}`);

  for (const { name, flow, returns = [], pageSize = 0 } of operations) {
    if (!flow) continue;
    const own = flattenStatements(flow.statements);
    const origins = own.flatMap((one) =>
      one.verb === 'return' ? one.values.flatMap((value) => lineage.listOrigins(flow, value)) : [],
    );
    for (const field of returns.filter((one) => !origins.includes(one))) {
      const columns = lineage.listTablesWith(field).map((table) => `\`${table.name}\``);
      const storage =
        columns.length > 0
          ? `It is stored in ${joinWithAnd(columns)}, but no \`return\` of \`${name}\` has it.`
          : 'No table stores it.';
      yield reject(`\`${name}\` must return \`:${field}\`, and never does.`, storage, flow.line);
    }
    const reads = own.filter((one) => one.verb === 'select');
    for (const statement of [...reads, ...reads.flatMap((read) => listPrecomputingQueries(design, read))]) {
      const table = getTable(design, statement.table);
      const most = Math.min(statement.limit ?? Infinity, table.newest ?? Infinity);
      if (most < pageSize)
        yield reject(
          `\`${name}\` must be able to list ${pageSize} rows.`,
          `\`${statement.text}\` can find at most ${most}.`,
          statement.line,
        );
    }
  }
}

function findUnsupportedTable(table: Table, store: Component): string | undefined {
  if (table.indexes.length > 0 && store.type === 's3')
    return 'S3 finds objects only by their keys, and has no indexes.';
  if (table.uniqueKeys.length > 0 && store.type !== 'postgres')
    return 'Only PostgreSQL can enforce a unique constraint besides the key.';
  if (
    getSize(store, 'shards') > 1 &&
    table.uniqueKeys.some((columns) => !columns.includes(table.key[0] ?? ''))
  )
    return `Rows are sharded by \`${table.key[0]}\`, and a shard can enforce a unique constraint only among its own rows.`;
  return undefined;
}

function findUnsupportedAccess(
  design: FlowDesign,
  statement: TableStatement,
  store: Component,
): string | undefined {
  const { type } = store;
  const { verb } = statement;
  if (findCache(design, statement.table)) {
    if (verb === 'select' && (statement.isForUpdate || statement.isOnReplica))
      return 'A cache has no locks, and no replicas to choose from.';
    return verb === 'delete' && type === 'local'
      ? 'Every instance has its own local cache, and a `delete` reaches only one of them.'
      : undefined;
  }
  const table = getTable(design, statement.table);
  const path = findStatementPath(table, statement);
  if (
    type === 's3' &&
    (verb === 'update' ||
      (verb === 'insert' && typeof statement.onConflict === 'object' && statement.onConflict.set))
  )
    return 'An S3 object can be replaced, but not changed in part.';
  if (
    (verb === 'update' || verb === 'delete') &&
    type !== 'postgres' &&
    type !== 'redis' &&
    !(path.isPrimaryKey && path.isUnique)
  )
    return `It changes one row at a time, so the condition must give the whole key: \`${table.key.join(', ')}\`.`;
  if (
    verb === 'insert' &&
    type !== 'redis' &&
    type !== 'cassandra' &&
    (statement.ttlSeconds ?? Infinity) < DAY_MS / 1000
  )
    return 'It removes expired rows in the background, up to days late, so its TTL is good only for retention of a day or more.';
  if (
    verb === 'select' &&
    statement.isOnReplica &&
    (type === 'postgres' || type === 'redis') &&
    getSize(store, 'replicas') === 0
  )
    return 'It has no replicas.';
  const needsEveryRow =
    verb === 'update' ||
    (verb === 'insert' && statement.exit) ||
    (verb === 'select' && statement.outputs.some(({ aggregate }) => aggregate && aggregate !== 'max'));
  if (table.newest && needsEveryRow)
    return `\`${table.name}\` drops all but its newest rows, so it can serve as a list, but not for counting, updating or detecting duplicates.`;
  if (
    verb !== 'select' &&
    verb !== 'delete' &&
    table.pieces &&
    statement.outputs.length > 0 &&
    hasCounter(design, table.name)
  )
    return `A write to \`${table.name}\` reaches only one of its pieces, so it cannot return the whole value.`;
  return undefined;
}

function findUnsupportedTransaction(
  design: FlowDesign,
  { statements }: StatementOf<'transaction'>,
): string | undefined {
  const outside = statements.find(
    (one: Statement) =>
      one.verb === 'call' || one.verb === 'send' || (isTableStatement(one) && findCache(design, one.table)),
  );
  if (outside)
    return `\`${outside.text}\` happens outside the database, so it can neither commit nor roll back with the transaction.`;
  const accesses = statements.filter(isTableStatement).filter(({ table }) => findStore(design, table));
  const [store, other] = uniq(accesses.map(({ table }) => findStore(design, table)));
  if (!store) return undefined;
  if (other)
    return `It uses both \`${store.name}\` and \`${other.name}\`, and a transaction stays in one store.`;
  if (!['postgres', 'dynamodb', 'redis'].includes(store.type))
    return `\`${store.name}\` has no transactions.`;
  if (accesses.some((one) => one.verb === 'select' && one.isOnReplica))
    return 'A transaction runs on the primary, so it cannot read from a replica.';
  const paths = accesses.map((one) => findStatementPath(getTable(design, one.table), one));
  if (store.type === 'dynamodb' && paths.some(({ isUnique }) => !isUnique))
    return 'A DynamoDB transaction names each of its items by its whole key, and cannot run a query.';
  const [first] = paths;
  if (
    getSize(store, 'shards') > 1 &&
    paths.some(({ partition }) => !partition || !isEqual(partition.values, first?.partition?.values))
  )
    return `A row's shard in \`${store.name}\` follows from the first column of its key, and these statements do not all give the same value for that.`;
  return undefined;
}

function* findUnsupportedUses(design: FlowDesign): Generator<TestFailure> {
  const describe = ({ name, type }: Component) => (name === type ? `\`${name}\`` : `\`${name}\` (${type})`);
  for (const table of design.tables) {
    const store = getComponent(design, table.store);
    const reason = findUnsupportedTable(table, store);
    if (reason)
      yield reject(`${describe(store)} cannot hold \`${table.name}\` as it is declared.`, reason, table.line);
  }
  for (const { trigger, forEachRow, line } of design.flows) {
    if (forEachRow && getTable(design, forEachRow.table).newest)
      yield reject(
        `\`for each row\` would miss rows of \`${forEachRow.table}\`.`,
        'The table drops all but its newest rows, so their work would never be done.',
        line,
      );
    const store = trigger.kind === 'change' ? findStore(design, trigger.table) : undefined;
    if (store?.type === 'redis' || store?.type === 'opensearch')
      yield reject(
        `${describe(store)} has no change stream.`,
        'It keeps no log of changes that a consumer could resume after a crash.',
        line,
      );
  }
  for (const statement of listStatements(design)) {
    const store = isTableStatement(statement) ? findStore(design, statement.table) : undefined;
    const reason = isTableStatement(statement) && store && findUnsupportedAccess(design, statement, store);
    if (reason)
      yield reject(`${describe(store)} cannot run this \`${statement.verb}\`.`, reason, statement.line);
    const transactionReason =
      statement.verb === 'transaction' && findUnsupportedTransaction(design, statement);
    if (transactionReason)
      yield reject('No store can run this transaction.', transactionReason, statement.line);
  }
}

export function testPaths(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
): TestFailure | undefined {
  const [failure] = [...findMissingWork(specification, design, lineage), ...findUnsupportedUses(design)];
  return failure;
}
