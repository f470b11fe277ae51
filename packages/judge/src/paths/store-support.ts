/** Can each store do what the design's tables, statements and transactions ask of it? */

import { DAY_MS } from '@quorum/util';
import { isEqual, partition, uniq, uniqWith } from 'es-toolkit';
import {
  type CacheFeature,
  type Feature,
  findContract,
  findLag,
  getContract,
  needsCopies,
  type StatementFeature,
  type TableFeature,
  type TransactionFeature,
} from '../catalog/contracts.ts';
import { getSize } from '../catalog/index.ts';
import { computesFromColumn, findStatementPath, listBreakableKeys } from '../notation/access.ts';
import { abandonsTransaction, listBranches, listTransactionPaths } from '../notation/branches.ts';
import { findSequenceStore, isId, usesSequence } from '../notation/ids.ts';
import {
  findCache,
  findStore,
  getComponent,
  getTable,
  listColumns,
  listCounterColumns,
  listReads,
  listStatements,
} from '../notation/names.ts';
import {
  addsToColumn,
  findTtl,
  flattenStatements,
  getPartitionKey,
  getWrittenType,
  getWrittenVerb,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listExpressions,
  listIndexedColumns,
  listOperands,
  listReferences,
  listTestedColumns,
  raisesErrors,
  usesFound,
} from '../notation/queries.ts';
import {
  type Assignment,
  type Component,
  type Condition,
  type Expression,
  type Flow,
  type FlowDesign,
  LEASES_TABLE,
  type Statement,
  type StatementOf,
  type Table,
  type TableStatement,
} from '../notation/syntax.ts';
import type { TestFailure } from '../verdict/index.ts';
import { type Reason, refuse, reject } from './failure.ts';

/** The limits that follow from what kind of store it is, unlike the details of one product's query language. */
const BASIC_FEATURES: readonly Feature[] = [
  'index',
  'unique constraint',
  'sequence',
  'partial update',
  'write to several rows',
  'sort outside the key',
  'transaction',
  'transaction across partitions',
  'query in a transaction',
  'result of a transaction',
  'isolation level',
  'change stream',
];

/**
 * Returns the reason that a store's contract gives for refusing the first of the used features that it refuses.
 *
 * @param certain The features that the real store refuses too as they are used here, although the judge is stricter elsewhere.
 */
function findRefusal<Used extends Feature>(
  store: Component,
  uses: Record<Used, boolean>,
  certain: readonly Feature[] = [],
): Reason | undefined {
  const refusals = getContract(store)?.refusals ?? {};
  const feature = (Object.keys(uses) as Used[]).find((one) => uses[one] && refusals[one]);
  const text = feature && refusals[feature]?.text;
  return text
    ? {
        text,
        kind: BASIC_FEATURES.includes(feature) ? 'unsupported-access' : undefined,
        isUnmodeled: refusals[feature]?.isStricter && !certain.includes(feature),
      }
    : undefined;
}

export const listConditions = (condition: Condition | undefined): Condition[] =>
  condition
    ? [condition, ...('operands' in condition ? condition.operands.flatMap(listConditions) : [])]
    : [];

/** Whether a condition is true of a row whose columns are all null, as a store may take a missing row to be. */
const holdsForNulls = (condition: Condition): boolean =>
  'operands' in condition
    ? condition.operands[condition.kind === 'and' ? 'every' : 'some'](holdsForNulls)
    : condition.kind === 'null' && !condition.isNegated;

/** Whether a value reads no column, or only adds to its own or subtracts from it. */
function isConstantOrIncrement({ column, value }: Assignment): boolean {
  const [read, other] = listReferences('column', [value]);
  if (read === undefined) return true;
  return !other && addsToColumn(value, column);
}

/** Lists the values that a formula adds or subtracts. */
const listSummands = (value: Expression): Expression[] =>
  value.kind === '+' || value.kind === '-' ? [value.left, value.right].flatMap(listSummands) : [value];

const hasColumn = (value: Expression): boolean => listReferences('column', [value]).length > 0;

/** The service can combine all that has no column into one operand. */
function countOperands(value: Expression): number {
  const [stored, known] = partition(listSummands(value), hasColumn);
  return stored.length + Math.min(known.length, 1);
}

/** Whether a value is a column with a fallback, as in `coalesce(n, 0)`. */
const isColumnOrDefault = (value: Expression): boolean =>
  value.kind === 'coalesce' &&
  value.left.kind === 'column' &&
  (value.right.kind === 'column' || !hasColumn(value.right));

function recognizeStatement(
  design: FlowDesign,
  statement: TableStatement,
): Record<StatementFeature, boolean> {
  const { verb } = statement;
  const table = getTable(design, statement.table);
  const path = findStatementPath(table, statement);
  const conditions = listConditions(statement.where);
  const written = listAssignments(statement).map(({ column }) => column);
  const upsert =
    verb === 'insert' && typeof statement.onConflict === 'object' ? statement.onConflict : undefined;
  const isPartial = verb === 'update' || upsert?.set !== undefined;
  const omitsColumns =
    upsert !== undefined && listColumns(design, table.name).some((one) => !written.includes(one));
  const hasTtl = listStatements(design).some(
    (one) => isTableStatement(one) && one.table === table.name && findTtl(one) !== undefined,
  );
  const order = 'orderBy' in statement ? statement.orderBy?.column : undefined;
  const comparisons = conditions.filter((one) => one.kind === 'comparison');
  const isOnKey = (condition: Condition) =>
    listTestedColumns(condition).some((one) => table.key.includes(one));
  const tests = listConjuncts(statement.where).filter((one) => !isOnKey(one));
  const isOneRow =
    path.isUnique &&
    path.equalities.every(({ values }) => values.length === 1) &&
    (verb === 'insert' ||
      !comparisons.some(
        (one) => one.isIn && listTestedColumns(one).some((column) => path.columns.includes(column)),
      ));
  const isGiven = (column: string) =>
    path.isPrimaryKey && path.equalities.some((one) => one.column === column);
  // The service makes any ID but a sequence's itself, so it needs no result to know one.
  const isGenerated = (column: string) =>
    !isPartial && listAssignments(statement).some((one) => one.column === column && isId(one.value));
  const orderPosition = table.key.indexOf(order ?? '');
  const ofTwoColumns = comparisons.filter((one) => listTestedColumns(one).length > 1);
  const assigned = listAssignments(statement).map(({ value }) => value);
  const [defaults, summands] = partition(assigned.flatMap(listSummands), isColumnOrDefault);
  return {
    'partial update': isPartial,
    'write to several rows': (verb === 'update' || verb === 'delete') && !(path.isPrimaryKey && isOneRow),
    'short TTL': (findTtl(statement) ?? Infinity) < DAY_MS / 1000,
    'partial write to an expiring row': hasTtl && (isPartial || omitsColumns),
    or: conditions.some(({ kind }) => kind === 'or'),
    inequality: comparisons.some(({ operator }) => operator === '!='),
    'null test in a query': verb === 'select' && conditions.some(({ kind }) => kind === 'null'),
    'write only if null': verb !== 'select' && tests.length > 0 && tests.every(holdsForNulls),
    'comparison of two columns': ofTwoColumns.length > 0,
    'arithmetic on two columns': ofTwoColumns.some((one) =>
      listOperands(one).some((operand) => 'left' in operand),
    ),
    'function of a column': computesFromColumn([...summands, ...listOperands(statement.where)]),
    'default for a column': defaults.length > 0,
    'three operands': assigned.some((value) => countOperands(value) > 2),
    sequence: usesSequence(listExpressions(statement)),
    'value from another column': !listAssignments(statement).every(isConstantOrIncrement),
    'result of a write':
      verb !== 'select' &&
      statement.outputs.some(({ column }) => column !== undefined && !isGenerated(column)),
    'sort outside the key':
      order !== undefined &&
      !(orderPosition >= getPartitionKey(table).length && table.key.slice(0, orderPosition).every(isGiven)),
    'lock on an aggregate':
      verb === 'select' &&
      statement.isForUpdate === true &&
      statement.outputs.some(({ aggregate }) => aggregate),
    'shift of a unique column':
      verb === 'update' &&
      !isOneRow &&
      statement.limit !== 1 &&
      statement.values.some(
        ({ column, value }) =>
          table.uniqueKeys.flatMap(listIndexedColumns).includes(column) &&
          listReferences('column', [value]).length > 0,
      ),
  };
}

/** Whether an operation does anything but read from one cache store and reply. The exit of such a read follows a miss. */
function hasOtherWork(design: FlowDesign, { trigger, statements }: Flow, store: Component): boolean {
  const isWork = (one: Statement): boolean => {
    if (one.verb === 'select' && findStore(design, one.table) === store) return false;
    return one.verb === 'if' || one.verb === 'loop'
      ? listBranches(one).flat().some(isWork)
      : one.verb !== 'return';
  };
  return trigger.kind === 'operation' && statements.some(isWork);
}

function findUnsupportedTable(table: Table, store: Component): Reason | undefined {
  const refusal = findRefusal<TableFeature>(store, {
    index: table.indexes.length > 0,
    'unique constraint': table.uniqueKeys.length > 0,
  });
  if (refusal) return refusal;
  const partitionKey = getPartitionKey(table);
  if (
    getSize(store, 'shards') > 1 &&
    table.uniqueKeys.some(({ columns }) => !partitionKey.every((column) => columns.includes(column)))
  )
    return {
      text: `Rows are sharded by \`${partitionKey.join(', ')}\`, and a shard can enforce a unique constraint only among its own rows.`,
      kind: 'cross-shard',
    };
  return undefined;
}

/** Says why a store can't give a read the consistency that it asks for. */
function explainUnsupportedConsistency(
  design: FlowDesign,
  read: StatementOf<'select'>,
  store: Component,
): string | undefined {
  const { name } = getTable(design, read.table);
  const isEventualByDefault = getContract(store)?.eventualReads !== undefined;
  if (read.isOnReplica && isEventualByDefault)
    return 'It has no replicas to choose from. Leave out `on replica`: a read is eventually consistent unless it says `consistent`.';
  if (read.isConsistent === undefined) return undefined;
  if (findCache(design, read.table))
    return read.isConsistent
      ? `A cache hit can be stale, so a \`consistent\` read has to skip the cache, as it does in DAX. Select from \`${name}\` itself.`
      : undefined;
  const lag = findLag(design, read);
  if (!read.isConsistent)
    return lag || isEventualByDefault
      ? undefined
      : 'Its reads are not eventually consistent. To read a copy that can be behind, write `on replica`.';
  if (lag === 'global index')
    return `It uses a global index of \`${name}\`, which has no \`consistent\` reads. Leave the word out, or read a table by its partition key.`;
  return lag && 'A search sees a write only after the next refresh, so it cannot be `consistent`.';
}

function findUnsupportedAccess(
  design: FlowDesign,
  flow: Flow,
  statement: TableStatement,
  store: Component,
): Reason | undefined {
  const { verb } = statement;
  if (findCache(design, statement.table)) {
    if (verb === 'select' && (statement.isForUpdate || statement.isOnReplica))
      return { text: 'A cache has no locks, and no replicas to choose from.' };
    return findRefusal<CacheFeature>(store, {
      invalidation: verb === 'delete',
      'work beside a hit': verb === 'select' && hasOtherWork(design, flow, store),
    });
  }
  const table = getTable(design, statement.table);
  const refusal = findRefusal(
    store,
    recognizeStatement(design, statement),
    verb === 'select' ? ['inequality'] : [],
  );
  if (refusal) return refusal;
  if (
    verb === 'select' &&
    statement.isOnReplica &&
    (needsCopies(store) || store.type === 'local') &&
    getSize(store, 'replicas') === 0
  )
    return { text: 'It has no replicas.' };
  if (getSize(store, 'shards') > 1 && usesSequence(listExpressions(statement))) {
    const { partition } = findStatementPath(table, statement);
    if (!partition || partition.some(({ values }) => usesSequence(values)))
      return {
        text: `Each shard has its own sequence, so the statement must give the partition key, which decides the shard. To use one sequence for all shards, run \`select nextval() as id\` first.`,
      };
  }
  const needsEveryRow =
    verb === 'update' ||
    (verb === 'insert' && statement.exit) ||
    (verb === 'select' && statement.outputs.some(({ aggregate }) => aggregate && aggregate !== 'max'));
  if (table.newest && needsEveryRow)
    return {
      text: `\`${table.name}\` drops all but its newest rows, so the judge takes it as a list, but not for counting, updating or detecting duplicates. Leave out \`newest\`, or use a second table for that.`,
      isUnmodeled: true,
    };
  if (
    verb !== 'select' &&
    verb !== 'delete' &&
    table.pieces &&
    statement.outputs.some(({ column }) => column) &&
    listCounterColumns(design, table.name).length > 0
  )
    return {
      text: `A write to \`${table.name}\` reaches only one of its pieces, so it cannot return the whole value.`,
    };
  return undefined;
}

/** `on conflict do nothing` covers every unique constraint, and the Races test follows SQL's errors. */
const canBreakUniqueKey = (table: Table, statement: TableStatement): boolean =>
  !raisesErrors(table, statement) &&
  !(statement.verb === 'insert' && statement.onConflict === 'nothing') &&
  listBreakableKeys(table, statement).length > 0;

function recognizeTransaction(
  design: FlowDesign,
  flow: Flow,
  { statements, isolation }: StatementOf<'transaction'>,
): Record<TransactionFeature, boolean> {
  const accesses = statements.filter(isTableStatement).map((statement) => {
    const path = findStatementPath(getTable(design, statement.table), statement);
    const key = [statement.table, path.equalities.map(({ values }) => values)];
    return {
      statement,
      path,
      key,
      partition: [statement.table, path.partition?.map(({ values }) => values)],
    };
  });
  const all = flattenStatements(flow.statements);
  // A message carries every name that its sender knows.
  const isUsedAfter = (statement: Statement, name: string) =>
    all
      .slice(all.indexOf(statement) + 1)
      .some(
        (one) =>
          one.verb === 'send' ||
          one.verb === 'call' ||
          listReferences('name', listExpressions(one)).includes(name),
      );
  const hasWrite = accesses.some(({ statement }) => statement.verb !== 'select');
  return {
    transaction: true,
    'isolation level': isolation !== undefined,
    'fencing check': accesses.some(({ statement }) => statement.table === LEASES_TABLE),
    'transaction across partitions': accesses.some(
      ({ partition }) => !isEqual(partition, accesses[0]?.partition),
    ),
    'query in a transaction': accesses.some(({ path }) => !path.isUnique),
    'result of a transaction':
      hasWrite &&
      accesses.some(
        ({ statement }) =>
          'outputs' in statement &&
          statement.outputs.some(({ name, column }) => column !== undefined && isUsedAfter(statement, name)),
      ),
    'unhandled unique violation': accesses.some(
      ({ statement }) => !statement.exit && canBreakUniqueKey(getTable(design, statement.table), statement),
    ),
    'row twice in a transaction':
      uniqWith(accesses, (a, b) => isEqual(a.key, b.key)).length < accesses.length,
  };
}

/** Lists the values of each statement's partition key. A name that an earlier one read from its own key stands for that value. */
function listPartitions(design: FlowDesign, accesses: readonly TableStatement[]) {
  const known = new Map<string, Expression>();
  return accesses.map((statement) => {
    const partition = findStatementPath(getTable(design, statement.table), statement).partition?.map(
      ({ column, values }) => ({
        column,
        values: values.map((value) => (value.kind === 'name' && known.get(value.name)) || value),
      }),
    );
    for (const { name, column, aggregate } of statement.outputs) {
      const [value, other] = partition?.find((one) => one.column === column)?.values ?? [];
      if (value && !other && !aggregate) known.set(name, value);
      else known.delete(name);
    }
    return partition?.map(({ values }) => values);
  });
}

function findUnsupportedTransaction(
  design: FlowDesign,
  flow: Flow,
  transaction: StatementOf<'transaction'>,
): Reason | undefined {
  const { statements } = transaction;
  const outside = statements.find(
    (one: Statement) =>
      one.verb === 'call' || one.verb === 'send' || (isTableStatement(one) && findCache(design, one.table)),
  );
  const isInteractive = statements.some(
    (one) => isTableStatement(one) && findContract(design, one.table)?.transactions?.isInteractive,
  );
  // A service can make a call while it holds locks, without expecting the call to roll back.
  if (outside?.verb === 'call' && isInteractive)
    return {
      text: `\`${outside.text}\` happens outside the database, and would not roll back. Move it out of the transaction. If it must happen whenever the write commits, make it from \`on change in TABLE:\`, as an outbox does.`,
      isUnmodeled: true,
    };
  if (outside)
    return {
      text: `\`${outside.text}\` happens outside the database, so it can neither commit nor roll back with the transaction.`,
      kind: 'dual-write',
    };
  const accesses = statements.filter(isTableStatement).filter(({ table }) => findStore(design, table));
  const [store, other] = uniq([
    ...accesses.map(({ table }) => findStore(design, table)),
    ...statements.flatMap((one) => findSequenceStore(design, one) ?? []),
  ]);
  if (!store) return undefined;
  if (other)
    return {
      text: `It uses both \`${store.name}\` and \`${other.name}\`, and a transaction stays in one store.`,
      kind: 'dual-write',
    };
  const isPlainBatch = accesses.every((one) => one.verb !== 'select' && !one.exit);
  const refusal = findRefusal(
    store,
    recognizeTransaction(design, flow, transaction),
    isPlainBatch ? [] : ['transaction across partitions', 'query in a transaction'],
  );
  if (refusal) return refusal;
  if (statements.some(({ verb }) => verb === 'wait') && !getContract(store)?.transactions?.isInteractive)
    return { text: `A transaction in \`${store.name}\` is one atomic step, so it cannot \`wait\`.` };
  const choice = statements.find(
    (one) =>
      one.exit &&
      (one.verb !== 'if' || usesFound(one.condition)) &&
      !listBranches(one).some(abandonsTransaction),
  );
  if (choice && getContract(store)?.transactions?.isCanceledByCondition)
    return {
      text: `A transaction in \`${store.name}\` is one request, which succeeds or fails as a whole, so it cannot choose its next step on line ${choice.line}. Return from that branch, or test \`found\` after the transaction.`,
    };
  if (accesses.some((one) => one.verb === 'select' && one.isOnReplica))
    return { text: 'A transaction runs on the primary, so it cannot read from a replica.' };
  const partitions = listPartitions(design, accesses);
  if (
    getSize(store, 'shards') > 1 &&
    partitions.some((partition) => !partition || !isEqual(partition, partitions[0]))
  )
    return {
      text: `A row's shard in \`${store.name}\` follows from its partition key, which is the start of its key, and these statements do not all give the same value for that.`,
      kind: 'cross-shard',
    };
  return undefined;
}

/** Lists what a design asks of its stores that their contracts refuse. */
export function* findUnsupportedUses(design: FlowDesign): Generator<TestFailure> {
  const describe = (store: Component) => {
    const type = getWrittenType(store);
    return store.name === type.toLowerCase() ? `\`${store.name}\`` : `\`${store.name}\` (${type})`;
  };
  for (const table of design.tables) {
    const store = getComponent(design, table.store);
    const reason = findUnsupportedTable(table, store);
    if (reason)
      yield reject(
        `${describe(store)} cannot hold \`${table.name}\` as it is declared.`,
        reason.text,
        table.line,
        reason.kind,
      );
  }
  for (const read of listReads(design)) {
    const store = findStore(design, read.table);
    const reason = store && explainUnsupportedConsistency(design, read, store);
    if (reason) yield reject(`${describe(store)} cannot run this read.`, reason, read.line);
  }
  for (const { trigger, forEachRow, line } of design.flows) {
    if (forEachRow && getTable(design, forEachRow.table).newest)
      yield reject(
        `\`for each row\` would miss rows of \`${forEachRow.table}\`.`,
        'The table drops all but its newest rows, so their work would never be done.',
        line,
      );
    const store = trigger.kind === 'change' ? findStore(design, trigger.table) : undefined;
    const reason = store && findRefusal(store, { 'change stream': true });
    if (reason) yield reject(`${describe(store)} has no change stream.`, reason.text, line, reason.kind);
    if (
      store?.type === 's3' &&
      trigger.kind === 'change' &&
      trigger.isInsertOnly &&
      listStatements(design).some(
        (one) => one.verb === 'insert' && one.table === trigger.table && typeof one.onConflict === 'object',
      )
    )
      yield reject(
        `${describe(store)} has no event for new objects only.`,
        `Replacing an object sends the same event as creating it. Write \`on change in ${trigger.table}:\`.`,
        line,
      );
  }
  for (const flow of design.flows)
    for (const statement of flattenStatements(flow.statements)) {
      const store = isTableStatement(statement) ? findStore(design, statement.table) : undefined;
      const reason =
        isTableStatement(statement) && store && findUnsupportedAccess(design, flow, statement, store);
      if (reason)
        yield refuse(
          `${describe(store)} cannot run this \`${getWrittenVerb(statement)}\`.`,
          statement,
          reason,
        );
      const transactionReason =
        statement.verb === 'transaction' &&
        listTransactionPaths(statement.statements)
          .map((path) => findUnsupportedTransaction(design, flow, { ...statement, statements: path }))
          .find(Boolean);
      if (transactionReason) yield refuse('No store can run this transaction.', statement, transactionReason);
    }
}
