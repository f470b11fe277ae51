/** Works out what one statement asks of its table: the rows, the bytes, and the load on the hottest key. */
import { difference, isEqual, maxBy, sumBy } from 'es-toolkit';
import { canLag, findContract, getContract, needsConsensus } from '../catalog/contracts.ts';
import { getSize } from '../catalog/index.ts';
import { type AccessPath, type ColumnBound, isGlobalIndex, listEqualities } from '../notation/access.ts';
import { listTransactionPaths } from '../notation/branches.ts';
import { getComponent, getTable, listCounterColumns } from '../notation/names.ts';
import {
  flattenStatements,
  getPartitionKey,
  isIncrement,
  isTableStatement,
  listAssignments,
  listTestedColumns,
} from '../notation/queries.ts';
import { hasSparseIndexes } from '../notation/sparse-indexes.ts';
import type { Expression, Flow, Statement, StatementOf, Table, TableStatement } from '../notation/syntax.ts';
import { type CacheContext, passThroughCaches } from './caches.ts';
import { getColumnPopularity, getPacedRate, type Rate, type TrafficContext } from './hot-keys.ts';
import { countIndexWrites } from './index-writes.ts';
import type { ListLengths, Plan } from './planner.ts';
import {
  getDistinctRate,
  getHottestShare,
  getPopularity,
  type Popularity,
  spreadOverKeys,
} from './popularity.ts';
import type { FlowSample } from './sample.ts';
import { countSiblingReads } from './sibling-reads.ts';
import { type Access, countShards, countVisitedShards, isMostlyForRows, MANY_ROWS } from './stores.ts';
import { getMaxUpdateRate } from './throttles.ts';

/** How a flow uses one of its statements. */
export interface Usage extends Rate {
  readonly flow: Flow;
  /** The statements of the flow that its sample ran. */
  readonly sampled: FlowSample['statements'];
  readonly listLengths: ListLengths;
  /** For a statement in a loop, the names that the loop sets, and how often one run goes around. */
  readonly loop?: { readonly names: readonly string[]; readonly rounds: number };
  /** The share (0 to 1) of its executions that find a row. */
  readonly foundShare: number;
  readonly isBulk: boolean;
  readonly isAfterReply: boolean;
}

/** A statement on a table, with all that its estimates share. */
interface TableUsage extends Usage {
  readonly statement: TableStatement;
  readonly table: Table;
  readonly plan: Plan;
  readonly transaction: StatementOf<'transaction'> | undefined;
  /** The reads of one run, with this one, among which the hottest key comes up only once. */
  readonly readsPerRun: number;
}

/** Lists the names that these columns are equal to. */
export const listBoundNames = (bounds: readonly ColumnBound[]): string[] =>
  bounds.flatMap(({ values: [value, other] }) => (value?.kind === 'name' && !other ? value.name : []));

const listBoundColumns = (bounds: readonly ColumnBound[]) => bounds.map(({ column }) => column);

/** Returns the transaction that a statement is in. If that branches, it has the statements of its longest such path. */
export function findLongestTransaction(
  flow: Flow,
  statement: Statement,
): StatementOf<'transaction'> | undefined {
  const paths = flattenStatements(flow.statements)
    .filter((one) => one.verb === 'transaction')
    .flatMap((one) => listTransactionPaths(one.statements).map((statements) => ({ ...one, statements })));
  return maxBy(
    paths.filter(({ statements }) => statements.includes(statement)),
    ({ statements }) => statements.length,
  );
}

/** Whether a serializable transaction adds a row to those that a query has read, so that two with the same values conflict. */
const readsWhereItInserts = ({ transaction, statement, plan: { path } }: TableUsage): boolean =>
  transaction?.isolation === 'serializable' &&
  statement.verb === 'select' &&
  !path.isUnique &&
  path.equalities.length > 0 &&
  transaction.statements.some(
    (one) =>
      one.verb === 'insert' &&
      one.table === statement.table &&
      path.equalities.every(({ column, values }) =>
        one.values.some(
          (given) => given.column === column && values.some((value) => isEqual(value, given.value)),
        ),
      ),
  );

/**
 * Returns the read on which an optimistic write rests. Such a write succeeds only if nobody else has made it since: it
 * changes a column only if that still has the value that was read, or it inserts the key after the last one that was read.
 */
function findOptimisticRead(
  { program: { design }, lineage }: TrafficContext,
  { flow, sampled, statement, table, transaction }: TableUsage,
): Statement | undefined {
  const assignments = listAssignments(statement);
  const claims = statement.verb === 'insert' && typeof statement.onConflict !== 'object' ? assignments : [];
  const checks = [
    ...listEqualities(statement.where)
      .filter(({ column }) => assignments.some((one) => one.column === column))
      .flatMap(({ column, values }) => values.map((value) => ({ column, value }))),
    ...claims.filter(({ column }) => table.key.includes(column) && lineage.isUnbounded(table.name, column)),
  ];
  const checked = checks.filter(({ column, value }) =>
    lineage
      .traceSources(value, flow, table.name)
      .columns.some((one) => isEqual(one, { table: table.name, column })),
  );
  const earlier = [...sampled.keys()].slice(0, [...sampled.keys()].indexOf(statement));
  const read = earlier.findLast(
    (one) =>
      one.verb === 'select' &&
      getTable(design, one.table) === table &&
      one.outputs.some(({ column }) => checked.some((check) => check.column === column)),
  );
  // A store in memory runs a transaction in one step, so nothing can come in between.
  const isAtomic = read && transaction?.statements.includes(read) && findContract(design, table.name)?.memory;
  return isAtomic ? undefined : read;
}

/** Counts the keys that a loop reads one by one. As with `in`, the hottest is only one of them. */
function countLoopKeys(statement: TableStatement, bounds: readonly ColumnBound[], { loop }: Usage): number {
  if (!loop || statement.verb !== 'select') return 1;
  return listBoundNames(bounds).some((name) => loop.names.includes(name)) ? Math.max(1, loop.rounds) : 1;
}

/** Returns the share (0 to 1) of the executions that go to the most popular partition. */
function getPartitionShare(context: TrafficContext, usage: TableUsage): number {
  const { flow, table } = usage;
  const { path } = usage.plan;
  if (!path.partition) return 0;
  const { program, lineage, traffic } = context;
  const getKeyShare = (popularity: Popularity) =>
    getHottestShare(spreadOverKeys(popularity, usage.readsPerRun));
  // A column can be looked up by another field than the one it holds, such as a reader's own posts by author.
  const getShare = (value: Expression) =>
    getKeyShare(getPopularity(program.specification, traffic, lineage.listOrigins(flow, value)));
  return Math.min(
    getKeyShare(getColumnPopularity(context, table.name, getPartitionKey(table))),
    ...path.partition
      .filter(({ column }) => !lineage.findBucket(table.name, column))
      .map(({ values }) => Math.max(...values.map(getShare))),
  );
}

/** Counts the consumers that each collect a batch of their own with inserts for the same partition key. */
function countCollectors({ program: { design } }: TrafficContext, { flow, plan }: TableUsage): number {
  const source = flow.trigger.kind === 'message' ? getComponent(design, flow.trigger.queue) : undefined;
  if (source?.key?.every((name) => listBoundNames(plan.path.partition ?? []).includes(name))) return 1;
  return source?.type === 'stream'
    ? getSize(source, 'partitions')
    : (getComponent(design, flow.service).size.instances ?? 1);
}

/**
 * Counts the transactions that a batch needs for one row, which gets this share (0 to 1) of the runs. Each has that row,
 * and as many of the other rows of those runs as fit.
 */
function countBatchTransactions(
  { program: { design, specification }, lineage, traffic }: TrafficContext,
  { flow: { batchSeconds }, statement, table, transaction, perSecond }: TableUsage,
  share: number,
): number {
  const limit = findContract(design, table.name)?.transactionSize;
  if (!limit || !transaction || !batchSeconds) return 1;
  const listKeyOrigins = ({ name, key }: Table) =>
    key
      .filter((column) => !lineage.findBucket(name, column))
      .flatMap((column) => lineage.listColumnOrigins(name, column));
  const others = transaction.statements.filter(isTableStatement).filter((one) => one !== statement);
  const otherRows = sumBy(others, (one) => {
    // These runs agree on this row's key, so only the rest of another key tells their rows apart.
    const origins = difference(listKeyOrigins(getTable(design, one.table)), listKeyOrigins(table));
    return (
      batchSeconds *
      getDistinctRate(getPopularity(specification, traffic, origins), perSecond * share, batchSeconds)
    );
  });
  return Math.max(1, Math.ceil(Math.round(otherRows) / (limit.maxItems - 1)));
}

/** Returns the executions per second after a batch has combined them, in all and on the hottest keys. */
function estimateRates(context: TrafficContext, usage: TableUsage) {
  const { flow, statement, table, plan, perSecond, foundShare } = usage;
  const { path } = plan;
  const getPopularityOf = (columns: readonly string[]) => getColumnPopularity(context, table.name, columns);
  const popularity = getPopularityOf(listBoundColumns(path.equalities));
  const partitionKey = getPartitionKey(table);
  const sortKey = table.key.slice(partitionKey.length);
  const partitionShare = getPartitionShare(context, usage);
  const isWrite = statement.verb !== 'select';
  // Each writer that skips locked rows gets a different row.
  const waitsForLock =
    (isWrite || statement.isForUpdate) && !('skipsLocked' in statement && statement.skipsLocked);
  const rowShare = readsWhereItInserts(usage)
    ? getHottestShare(popularity)
    : waitsForLock
      ? getHottestShare(getPopularityOf(table.key))
      : 0;

  const window = path.isUnique ? flow.batchSeconds : undefined;
  const transactionsPerBatch = countBatchTransactions(context, usage, getHottestShare(popularity));
  const repeats = sumBy(
    popularity,
    ({ count, share }) => count * (countBatchTransactions(context, usage, share / count) - 1),
  );
  const executions = window ? getDistinctRate(popularity, perSecond, window) + repeats / window : perSecond;
  const hottestRow = Math.min(
    perSecond * rowShare,
    getPacedRate(context, flow, listBoundNames(path.equalities), usage),
    window ? transactionsPerBatch / window : Infinity,
  );
  // The writes that the hottest row is spared come off the hottest partition, which is taken to hold it.
  const sparedPerSecond = rowShare <= partitionShare ? perSecond * rowShare - hottestRow : 0;
  const hottestPartition = Math.min(
    executions,
    perSecond * partitionShare - sparedPerSecond,
    getPacedRate(context, flow, listBoundNames(path.partition ?? []), usage),
    window ? transactionsPerBatch * getDistinctRate(getPopularityOf(sortKey), perSecond, window) : Infinity,
  );

  // A counter can be split into pieces, and so can a partition with many rows. A write that depends on the
  // whole row, by a version check or a serializable read, conflicts with one to any piece.
  const read = findOptimisticRead(context, usage);
  const { pieces = 1 } = table;
  const readsAllPieces =
    usage.transaction?.isolation === 'serializable' &&
    usage.transaction.statements.some((one) => one.verb === 'select' && one.table === table.name);
  const rowPieces = isIncrement(statement) && !read && !readsAllPieces ? pieces : 1;
  const isNewKey = statement.verb === 'insert' && !statement.where;
  // An insert with an `else` needs an answer of its own, so it cannot share a write with other rows.
  const sharesWrites = window && executions > 0 && statement.verb === 'insert' && !statement.exit;
  return {
    perSecond: executions,
    transactionsPerBatch,
    hottestPartitionPerSecond: hottestPartition / (isWrite && sortKey.length > 0 ? pieces : rowPieces),
    hottestRowPerSecond: Math.min(
      (hottestRow * foundShare) / rowPieces,
      // A time that is rolled back turns no later update away.
      usage.sampled.get(statement)?.isRolledBack ? Infinity : getMaxUpdateRate(context, flow, statement),
    ),
    optimism: read && { read, perSecond: foundShare * (isNewKey && !window ? hottestPartition : hottestRow) },
    rowsPerWrite: sharesWrites
      ? Math.max(
          1,
          executions / getDistinctRate(getPopularityOf(partitionKey), perSecond / pieces, window) / pieces,
        )
      : 1,
    // The hottest partition has far more rows in a batch than the average one, but every consumer writes its own.
    hottestRowsPerWrite: sharesWrites
      ? Math.max(1, (hottestPartition * window) / pieces / countCollectors(context, usage))
      : 1,
    largestPartitionBytes:
      statement.verb === 'insert'
        ? (context.rows.countPartitionRows(table, partitionShare, executions) *
            context.rows.getRowBytes(table)) /
          pieces
        : undefined,
  };
}

/** Returns the statement's place in its transaction. */
function locateInTransaction({ statement, transaction, sampled }: TableUsage) {
  if (!transaction) return { isCommit: statement.verb !== 'select' };
  const { statements, isolation } = transaction;
  const accesses = statements.filter(isTableStatement);
  const position = accesses.indexOf(statement);
  const whileContested = statements.slice(isolation ? 0 : statements.indexOf(statement));
  return {
    isCommit: statement === accesses.find((one) => one.verb !== 'select'),
    laterStatements: accesses.length - 1 - position,
    earlierStatements: isolation && position,
    lockedSleepMs: 1000 * sumBy(whileContested, (one) => sampled.get(one)?.sleepSeconds ?? 0),
  };
}

/** Returns what a statement asks of its table's indexes. A global one has partitions of its own. */
function estimateIndexUse(
  context: TrafficContext,
  usage: TableUsage,
): Pick<Access, 'indexes' | 'indexKeyShares'> {
  const { statement, table, plan, foundShare, sampled } = usage;
  if (!hasSparseIndexes(table)) return { indexes: table.indexes.length + table.uniqueKeys.length };
  const uses = table.indexes.map((index) => ({
    index,
    ...countIndexWrites(context.rows, table, index, statement, sampled.get(statement)?.writes),
  }));
  const shares = uses.flatMap(({ index, perKey }) => {
    const requests =
      statement.verb === 'select' ? Number(index.key === plan.path.columns) : foundShare * perKey;
    if (requests === 0 || !isGlobalIndex(table, index)) return [];
    const popularity = getColumnPopularity(context, table.name, getPartitionKey(index));
    // A read of several keys asks for the hottest at most once, whereas several written rows can all have it.
    const keys = statement.verb === 'select' ? Math.max(1, plan.keys) : 1;
    const share = Math.min(1 / keys, getHottestShare(spreadOverKeys(popularity, keys * usage.readsPerRun)));
    return [[index.key.join(', '), (requests * share) / (table.pieces ?? 1)] as const];
  });
  return {
    indexes: foundShare * sumBy(uses, ({ billed }) => billed),
    indexKeyShares: Object.fromEntries(shares),
  };
}

/**
 * Returns how a statement spreads over the keys of its table, unless it goes to recent rows, which are in memory. A
 * lookup by an ID or a time does, and so does a read of the end of a key's history, unless the problem says otherwise.
 */
function findWorkingSet(context: TrafficContext, { table, plan }: TableUsage): Popularity | undefined {
  const { lineage, rows, traffic } = context;
  const { path, keys, examined } = plan;
  const given = listBoundColumns(path.equalities);
  const isPartlyRead = examined < (keys * rows.countRowsWith(table, given, traffic)) / 2;
  const isRecent = (column: string) =>
    rows.keepsGettingNewValues(table, column) &&
    !lineage.listColumnOrigins(table.name, column).some((origin) => traffic.popularity?.[origin]);
  return path.columns.slice(0, given.length + Number(isPartlyRead)).some(isRecent)
    ? undefined
    : spreadOverKeys(getColumnPopularity(context, table.name, given), keys);
}

/**
 * PostgreSQL stores rows as they arrive, so those of one key end up on different pages. That doesn't matter if they
 * were loaded together, or if the index has every column that the statement needs.
 */
const isScattered = ({ rows }: TrafficContext, { table, plan }: TableUsage): boolean =>
  !plan.isCovered &&
  !table.initialRows &&
  plan.path.equalities.some(({ column }) => rows.canCountBy(table, column));

/**
 * PostgreSQL logs a record for each row, and one for each of its index entries. An update of one row that changes no
 * indexed column stays on its page, and needs no new entries.
 */
function getLogBytes({ rows, catalog }: TrafficContext, { statement, table, plan }: TableUsage): number {
  const written = listAssignments(statement).map(({ column }) => column);
  const indexes = [
    table.key,
    ...table.indexes.map(({ key }) => key),
    ...table.uniqueKeys.map(({ columns }) => columns),
  ];
  const isInPlace =
    statement.verb === 'update' && plan.matched < 2 && !indexes.flat().some((one) => written.includes(one));
  const records = 1 + (isInPlace || statement.verb === 'delete' ? 0 : indexes.length);
  return plan.matched * (rows.getColumnBytes(table, written) + records * catalog.postgresLogRecordBytes);
}

function estimateDirectAccess(context: TrafficContext, usage: TableUsage): Access {
  const { program, lineage, rows } = context;
  const { statement, table, plan, isBulk } = usage;
  const { path, keys, examined, matched } = plan;
  const store = getComponent(program.design, table.store);
  const isWrite = statement.verb !== 'select';
  const rowBytes = rows.getRowBytes(table);
  const resultRows = statement.outputs.some(({ aggregate }) => aggregate) ? 1 : matched;
  const resultBytes = sumBy(statement.outputs, ({ column }) =>
    rows.getBytes(lineage.listColumnContents(table.name, column ?? '')),
  );
  return {
    ...estimateRates(context, usage),
    ...locateInTransaction(usage),
    store,
    table: table.name,
    source: table,
    isWrite,
    keys,
    rows: Math.max(examined, keys),
    writtenRows: isWrite ? matched : 0,
    shards: path.partition ? countVisitedShards(store, keys) : countShards(store),
    rowBytes,
    bytes: isWrite ? rowBytes : resultRows * resultBytes,
    isBulk,
    isConditional: isWrite && needsConsensus(program.design, table),
    isOnReplica: canLag(program.design, statement) && getContract(store)?.lag?.reads !== 'all',
    ...estimateIndexUse(context, usage),
    ...(store.type === 'postgres' && {
      workingSet: findWorkingSet(context, usage),
      isScattered: isScattered(context, usage),
      logBytes: isWrite ? getLogBytes(context, usage) : 0,
    }),
  };
}

/** A read of a split table visits every piece, unless it is for one row and needs none of its counters. */
function visitPieces(
  { program }: TrafficContext,
  table: Table,
  statement: TableStatement,
  path: AccessPath,
  read: Access,
): Access {
  const { pieces = 1 } = table;
  if (pieces === 1 || read.isWrite) return read;
  const columns = [...statement.outputs.map(({ column }) => column), ...listTestedColumns(statement.where)];
  const counters = listCounterColumns(program.design, table.name);
  if (path.isUnique && !counters.some((column) => columns.includes(column))) return read;
  const keys = read.keys * pieces;
  const shards = Math.max(read.shards, countVisitedShards(read.store, keys));
  return { ...read, keys, rows: Math.max(read.rows * (counters.length > 0 ? pieces : 1), keys), shards };
}

/** Lists what a statement asks of stores. A read through caches has an access for each level, and one for each fill. */
export function estimateAccesses(
  context: CacheContext,
  statement: TableStatement,
  plan: Plan,
  usage: Usage,
): Access[] {
  const table = getTable(context.program.design, statement.table);
  const transaction = findLongestTransaction(usage.flow, statement);
  const bounds = plan.path.partition ?? plan.path.equalities;
  const siblings = countSiblingReads(context, statement, listBoundColumns(bounds), usage);
  const readsPerRun = countLoopKeys(statement, bounds, usage) * (1 + siblings);
  const tableUsage = { ...usage, statement, table, plan, transaction, readsPerRun };
  const direct = estimateDirectAccess(context, tableUsage);
  // A list that is empty in the sample has rows in reality, but a single row that is missing stays so.
  const isMissing = usage.foundShare === 0 && plan.matched <= plan.keys;
  const limit = ('limit' in statement && statement.limit) || 0;
  const hasManyRows = plan.examined / plan.keys > Math.max(MANY_ROWS, limit);
  return passThroughCaches(context, statement, direct, isMissing, readsPerRun).map((one) => {
    // A cache holds the combined result, so only a read that reaches the table visits all the pieces.
    if (one.cache) return one;
    const access = visitPieces(context, table, statement, plan.path, one);
    const isWide = hasManyRows && isMostlyForRows(access, context.catalog);
    return isWide ? { ...access, wideRead: { statement, table, plan } } : access;
  });
}
