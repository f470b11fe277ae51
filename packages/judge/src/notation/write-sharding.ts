/**
 * Reads an index that is sharded by hand, with `shard = hash(:id) % 4` and `shard in (0, 1, 2, 3)`, as one with a single
 * key in a table that is `split 4 ways`. A hash has no number here, so this applies only where nothing can tell which
 * shard a row is in (https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-indexes-gsi-sharding.html).
 */
import { cloneDeepWith, isEqual, uniq } from 'es-toolkit';
import { findTable, listCounterColumns, listStatements } from './names.ts';
import {
  getPartitionKey,
  isNull,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listExpressions,
  listFlowConditions,
  listOperands,
  listReferences,
  listTestedColumns,
} from './queries.ts';
import type { Condition, Expression, FlowDesign, Table, TableStatement } from './syntax.ts';

const ONLY_SHARD: Expression = { kind: 'literal', value: 0 };

/** Returns N if a value is `hash(…) % N` of the whole key of the row that a statement inserts. */
function countShards({ key }: Table, statement: TableStatement, value: Expression): number | undefined {
  if (value.kind !== '%' || value.left.kind !== 'hash' || value.right.kind !== 'literal') return undefined;
  const { inputs } = value.left;
  const hashed = listAssignments(statement).filter((one) =>
    inputs.some((input) => isEqual(input, one.value)),
  );
  return key.every((column) => hashed.some((one) => one.column === column))
    ? Number(value.right.value)
    : undefined;
}

const namesEveryShard = (test: Condition, count: number): boolean =>
  test.kind === 'comparison' &&
  test.operator === '=' &&
  test.left.kind === 'column' &&
  test.right.length === count &&
  test.right.every((_, shard) => test.right.some((one) => one.kind === 'literal' && one.value === shard));

function splitTable(design: FlowDesign, table: Table): FlowDesign {
  // `split` would also spread another index, a counter or a partition with many rows, which the shard column doesn't.
  const [column, otherColumn] = uniq(table.indexes.map(({ key }) => key[0]));
  if (!column || otherColumn || table.pieces || table.initialRows || table.uniqueKeys.length > 0)
    return design;
  if (table.key.includes(column) || table.key.length > getPartitionKey(table).length) return design;
  const isOwn = (one: { table: string }) => findTable(design, one.table)?.name === table.name;
  const statements = listStatements(design).filter(isTableStatement).filter(isOwn);
  const writes = statements.flatMap((statement) =>
    listAssignments(statement)
      .filter((one) => one.column === column && !isNull(one.value))
      .map(({ value }) => ({ value, count: countShards(table, statement, value) })),
  );
  const pieces = writes[0]?.count;
  if (
    !pieces ||
    writes.some(({ count }) => count !== pieces) ||
    listCounterColumns(design, table.name).length > 0
  )
    return design;

  const conditions = design.flows.flatMap(listFlowConditions);
  const tests = conditions
    .filter(isOwn)
    .flatMap(({ where }) => listConjuncts(where))
    .filter((test) => listTestedColumns(test).includes(column));
  const expressions = [
    ...listStatements(design).flatMap(listExpressions),
    ...conditions.flatMap(({ where }) => listOperands(where)),
  ];
  const otherUses = [
    ...listReferences('name', expressions),
    ...listReferences(
      'column',
      statements.flatMap(listAssignments).map(({ value }) => value),
    ),
    ...statements.flatMap(({ outputs }) => outputs.map((one) => one.column)),
    ...design.components.flatMap(({ key = [] }) => key),
    ...design.flows.flatMap(({ lease, routing, workflow }) => [
      lease,
      routing?.name,
      ...(workflow?.id ?? []),
    ]),
  ];
  if (otherUses.includes(column) || !tests.every((test) => namesEveryShard(test, pieces))) return design;
  return {
    ...design,
    tables: design.tables.map((one) => (one === table ? { ...table, pieces } : one)),
    flows: cloneDeepWith(design.flows, (node) => {
      if (tests.includes(node)) return { ...node, right: [ONLY_SHARD], isIn: false };
      return writes.some(({ value }) => value === node) ? ONLY_SHARD : undefined;
    }),
  };
}

export const splitShardedIndexes = (design: FlowDesign): FlowDesign =>
  design.tables.reduce(splitTable, design);
