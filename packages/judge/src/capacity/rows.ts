/**
 * Estimates how many rows a table has and a statement touches, from the problem's figures for the fields that its
 * columns hold. Where those figures don't decide, the estimate is low, so that a design is never rejected on a guess.
 */
import { DAY_MS } from '@quorum/util';
import { mapValues, sumBy } from 'es-toolkit';
import { evaluate, isTrue } from '../interpreter/values.ts';
import {
  type AccessPath,
  findStatementPath,
  listApplicableIndexes,
  listLookupColumns,
  listPathBounds,
} from '../notation/access.ts';
import { GENERATED, type Lineage } from '../notation/lineage.ts';
import { COPY_NUMBER_COLUMN, findStore, getTable, listColumns } from '../notation/names.ts';
import {
  type Condition,
  type Expression,
  type FlowDesign,
  getPartitionKey,
  listTestedColumns,
  type Table,
  type TableStatement,
} from '../notation/syntax.ts';
import type { Specification, Traffic } from '../problem/specification.ts';
import type { VisitSample } from './sample.ts';
import { getSettledShare } from './settled-rows.ts';

const DEFAULT_FIELD_BYTES = 16;
const SMALL_VALUE_BYTES = 8;
const ROW_OVERHEAD_BYTES = 32;
const INDEX_ENTRY_BYTES = 48;

/** A search returns one page unless it has a limit. */
const SEARCH_PAGE_ROWS = 20;

export interface RowEstimate {
  readonly path: AccessPath;
  /** The number of separate lookups, which is more than 1 for `in (...)`. */
  readonly keys: number;
  /** The rows that the store must look at, and those among them that match. */
  readonly examined: number;
  readonly matched: number;
}

export class RowEstimator {
  readonly #specification: Specification;
  readonly #design: FlowDesign;
  readonly #lineage: Lineage;
  readonly #visits: readonly VisitSample[];
  readonly #maxRows: ReadonlyMap<string, number>;

  /** @param maxRows Limits for the tables whose rows expire or are deleted. */
  constructor(
    specification: Specification,
    design: FlowDesign,
    lineage: Lineage,
    visits: readonly VisitSample[],
    maxRows: ReadonlyMap<string, number> = new Map(),
  ) {
    this.#specification = specification;
    this.#design = design;
    this.#lineage = lineage;
    this.#visits = visits;
    this.#maxRows = maxRows;
  }

  #listFields(table: Table, columns: readonly string[]): string[] {
    return columns
      .flatMap((column) => this.#lineage.listColumnOrigins(table.name, column))
      .filter((origin) => origin in this.#specification.fields);
  }

  #countValues(field: string): number {
    return this.#specification.fields[field]?.distinct ?? 1;
  }

  /** Returns the size of a value with these origins. */
  getBytes(origins: readonly string[]): number {
    const { fields } = this.#specification;
    return Math.max(
      SMALL_VALUE_BYTES,
      ...origins.flatMap((origin) => (fields[origin] ? (fields[origin].bytes ?? DEFAULT_FIELD_BYTES) : [])),
    );
  }

  getRowBytes({ name }: Table, columns = listColumns(this.#design, name)): number {
    return (
      ROW_OVERHEAD_BYTES +
      sumBy(columns, (column) => this.getBytes(this.#lineage.listColumnContents(name, column)))
    );
  }

  getTableBytes(table: Table): number {
    return (
      this.countRows(table) *
      (this.getRowBytes(table) + INDEX_ENTRY_BYTES * (table.indexes.length + table.uniqueKeys.length))
    );
  }

  countRows(table: Table): number {
    const first =
      table.key.find((column) => !this.#lineage.findBucket(table.name, column)) ?? table.key[0] ?? '';
    return Math.min(
      this.#countKeyValues(table, first, []) * this.#countRowsPerKey(table, [first]),
      this.#countPartitions(table, getPartitionKey(table)) * (table.newest ?? Infinity),
      this.#maxRows.get(table.name) ?? Infinity,
    );
  }

  /** Counts the combinations of values that these columns of the key have. */
  #countPartitions(table: Table, columns: readonly string[]): number {
    return columns
      .map((column, index) =>
        this.#countKeyValues(table, column, this.#listFields(table, columns.slice(0, index))),
      )
      .reduce((product, count) => product * count, 1);
  }

  /** Counts the rows of the partition that gets this share (0 to 1) of the peak's inserts per second, as far as its key allows. */
  countPartitionRows(table: Table, share: number, perSecond: number): number {
    const partitionKey = getPartitionKey(table);
    const possible = Math.max(
      1,
      ...table.key.slice(partitionKey.length).map((column) => this.#countKeyValues(table, column, [])),
    );
    // The key that is hottest at the peak cools off afterward, unless it is the only one.
    const lastingShare = share < 1 ? share / this.#specification.peakToAverage : 1;
    const findBucket = (column: string) => this.#lineage.findBucket(table.name, column);
    const bucketRows = partitionKey
      .flatMap((column) => findBucket(column) ?? [])
      .map(({ width, isTime }) => (isTime ? width * perSecond * lastingShare : width));
    // The share is that of the most varied column, whose rows the other columns divide further.
    const columns = partitionKey.filter((column) => !findBucket(column));
    const mostValues = Math.max(1, ...columns.map((column) => this.#countKeyValues(table, column, [])));
    const parts = Math.max(1, this.#countPartitions(table, columns) / mostValues);
    return Math.min(
      (this.countRows(table) * lastingShare) / parts,
      ...bucketRows,
      possible,
      table.newest ?? Infinity,
    );
  }

  /** Counts the values of a key column that go with one value of the given fields. */
  #countKeyValues(table: Table, column: string, givenFields: readonly string[], traffic?: Traffic): number {
    const { fields } = this.#specification;
    const copies = column === COPY_NUMBER_COLUMN ? table.initialRows?.copies : undefined;
    if (copies) {
      const names = mapValues(fields, ({ value }) => value ?? 1);
      const count = Number(evaluate(copies, { now: 0, names: { ...names, ...traffic?.fields } })) || 1;
      // The copies start out alike, and are told apart by what is written to them later, such as who has claimed each.
      const initialFields = this.#listFields(table, table.initialRows?.values.map((one) => one.column) ?? []);
      const laterFields = givenFields.filter((field) => !initialFields.includes(field));
      return Math.max(1, count / Math.max(1, ...laterFields.map((field) => this.#countValues(field))));
    }
    // A generated id stands for whatever the row is about.
    const isGenerated = this.#lineage.listColumnOrigins(table.name, column).includes(GENERATED);
    const ownFields = this.#listFields(table, isGenerated ? listColumns(this.#design, table.name) : [column]);
    const countGiven = (field: string, given: string) =>
      traffic?.has?.[given]?.[field] ??
      fields[given]?.has?.[field] ??
      this.#countValues(field) / this.#countValues(given);
    const count = Math.max(
      1,
      ...ownFields.map((field) =>
        Math.min(this.#countValues(field), ...givenFields.map((given) => countGiven(field, given))),
      ),
    );
    const bucket = this.#lineage.findBucket(table.name, column);
    if (!bucket) return count;
    const days = Math.max(0, ...Object.values(this.#specification.retentionDays ?? {})) || Infinity;
    return Math.min(count, Math.ceil((bucket.isTime ? (days * DAY_MS) / 1000 : count) / bucket.width));
  }

  /** The columns of a key usually imply one another, as a post does its author, so the most varied one decides. */
  #countRowsPerKey(table: Table, columns: readonly string[], traffic?: Traffic): number {
    const givenFields = this.#listFields(table, columns);
    const counts = table.key
      .filter((column) => !columns.includes(column))
      .map((column) => this.#countKeyValues(table, column, givenFields, traffic));
    return Math.min(
      Math.max(1, ...counts),
      (getPartitionKey(table).every((column) => columns.includes(column)) && table.newest) || Infinity,
    );
  }

  /** Returns the share of rows that a condition on a field with known `shares` selects. Other conditions select all. */
  #getSelectivity(table: Table, condition: Condition | undefined): number {
    if (condition?.kind === 'and')
      return condition.operands.reduce((share, operand) => share * this.#getSelectivity(table, operand), 1);
    if (condition?.kind === 'or')
      return Math.min(
        1,
        sumBy(condition.operands, (operand) => this.#getSelectivity(table, operand)),
      );
    if (
      condition?.kind !== 'comparison' ||
      condition.left.kind !== 'column' ||
      condition.right.some(({ kind }) => kind !== 'literal')
    )
      return 1;
    const column = condition.left.name;
    const shares = this.#listFields(table, [column])
      .map((field) => this.#specification.fields[field]?.shares)
      .find(Boolean);
    if (!shares) return 1;
    return sumBy(Object.entries(shares), ([value, share]) =>
      isTrue(condition, { now: 0, names: {} }, { [column]: value }) ? share : 0,
    );
  }

  #countExaminedPerKey(
    table: Table,
    path: AccessPath,
    where: Condition | undefined,
    traffic: Traffic,
  ): number {
    const { isUnique, equalities, range } = path;
    if (isUnique) return 1;
    const columns = equalities.map(({ column }) => column);
    const isStatus = (column: string) =>
      this.#listFields(table, [column]).length === 0 &&
      this.#lineage.listColumnOrigins(table.name, column).length > 1;
    const total = this.countRows(table);
    if (path.columns.length > 0 && columns.every(isStatus)) {
      const lookups = equalities.reduce((product, { values }) => product * values.length, 1);
      const settled = (total * getSettledShare(table, path, where, this.#visits, this.#lineage)) / lookups;
      // Where rows only wait in a status, the problem can't say how few they are.
      if (settled > 0 || columns.length > 0) return Math.max(1, settled);
    }
    const givenFields = this.#listFields(table, columns);
    const evenShare = this.#maxRows.has(table.name)
      ? total / Math.max(1, ...givenFields.map((field) => this.#countValues(field)))
      : total;
    const rows =
      columns.length === 0 ? total : Math.min(evenShare, this.#countRowsPerKey(table, columns, traffic));
    const buckets = columns
      .filter((column) => this.#lineage.findBucket(table.name, column))
      .map((column) => this.#countKeyValues(table, column, givenFields, traffic));
    return Math.max(1, (rows / Math.max(1, ...buckets)) * (range ? (traffic.rangeShare ?? 0) : 1));
  }

  /** @param countValues Returns how many values an expression has, which is more than 1 for a list. */
  estimate(
    statement: TableStatement,
    traffic: Traffic,
    countValues: (expression: Expression) => number,
  ): RowEstimate {
    const table = getTable(this.#design, statement.table);
    const path = findStatementPath(
      table,
      statement,
      (one) => getSettledShare(table, one, statement.where, this.#visits, this.#lineage) > 0,
    );
    const limit = ('limit' in statement && statement.limit) || Infinity;
    const type = findStore(this.#design, table.name)?.type;
    // The query of a `for each row` has no outputs, and goes through every page.
    const isFanOut =
      statement.verb === 'select' && statement.outputs.length === 0 && path.equalities.length > 0;
    if (type === 'opensearch' && !path.isUnique && !isFanOut) {
      const rows = Number.isFinite(limit) ? limit : SEARCH_PAGE_ROWS;
      return { path, keys: 1, examined: rows, matched: rows };
    }
    const counts = path.equalities.map(({ values }) => sumBy(values, countValues));
    // An insert with a list in its key writes a row for each value, and several lists go side by side.
    const lookups =
      statement.verb === 'insert'
        ? Math.max(...counts)
        : counts.reduce((product, count) => product * count, 1);
    const keys = Math.max(1, path.isUnique ? Math.min(lookups, limit) : lookups);
    const rowsPerKey = this.#countExaminedPerKey(table, path, statement.where, traffic);
    const matched = Math.min(limit, keys * rowsPerKey * this.#getSelectivity(table, statement.where));

    const given = path.equalities.map(({ column }) => column);
    const order = 'orderBy' in statement ? statement.orderBy?.column : undefined;
    const isSorted = [table, ...listApplicableIndexes(table, statement.where)].some(
      ({ key }) => key.find((column) => !given.includes(column)) === order,
    );
    // An index that only constants narrow down is no better than a scan at finding one request's rows.
    const isFilteredScan =
      path.columns.length === 0
        ? statement.where !== undefined
        : listPathBounds(path).every(({ values }) => values.every(({ kind }) => kind === 'literal')) &&
          listLookupColumns(statement.where).length > 0;
    const canStopEarly = !isFilteredScan && (order === undefined || isSorted);
    // Redis keeps the size of a set, and a sorted set can count a range without walking it, unless the rows
    // must also pass a condition on another column.
    const isFreeCount =
      type === 'redis' &&
      statement.verb === 'select' &&
      listTestedColumns(statement.where).every(
        (column) => given.includes(column) || column === path.range?.column,
      ) &&
      statement.outputs.some(({ aggregate, isDistinct }) => aggregate === 'count' && !isDistinct);
    return {
      path,
      keys,
      examined: keys * (isFreeCount ? 1 : Math.min(rowsPerKey, canStopEarly ? limit : Infinity)),
      matched,
    };
  }
}
