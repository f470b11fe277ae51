/**
 * Estimates how many rows a table has and how many share a key, from the problem's figures for the fields that its
 * columns hold. Where those figures don't decide, the estimate is low, so that a design is never rejected on a guess.
 */
import { SECONDS_PER_DAY } from '@quorum/util';
import { mapValues, memoize, sumBy, without } from 'es-toolkit';
import { findContract } from '../catalog/contracts.ts';
import { evaluate, isTrue } from '../interpreter/values.ts';
import { GENERATED, type Lineage } from '../notation/lineage.ts';
import { COPY_NUMBER_COLUMN, listColumns } from '../notation/names.ts';
import { getPartitionKey } from '../notation/queries.ts';
import type { Condition, FlowDesign, Index, Table } from '../notation/syntax.ts';
import { getGrowthDays, type Specification, type Traffic } from '../problem/specification.ts';
import { getDistinctRate, getPopularity } from './popularity.ts';
import { type Cohort, getSustainedRate, lacksAny, type TableStatistics } from './statistics.ts';

const DEFAULT_FIELD_BYTES = 16;
const SMALL_VALUE_BYTES = 8;
const ROW_OVERHEAD_BYTES = 32;
const INDEX_ENTRY_BYTES = 48;

/** The rows that one kind of traffic inserts into a table. */
export interface Inflow {
  readonly table: string;
  readonly traffic: Traffic;
  /** At the peak. */
  readonly perSecond: number;
}

export interface TableSize {
  readonly rows: number;
  /** If nothing removes its rows and that is what decides their number, the days for which they pile up. */
  readonly growthDays?: number;
}

export class RowEstimator {
  readonly #specification: Specification;
  readonly #design: FlowDesign;
  readonly #lineage: Lineage;
  readonly #inflows: readonly Inflow[];
  readonly getStatistics: (table: Table) => TableStatistics;

  /** @param inflows Without these, each table has the rows that the problem's figures give its key, less those that expire. */
  constructor(
    specification: Specification,
    design: FlowDesign,
    lineage: Lineage,
    getStatistics: (table: Table) => TableStatistics,
    inflows: readonly Inflow[] = [],
  ) {
    this.#specification = specification;
    this.#design = design;
    this.#lineage = lineage;
    this.getStatistics = getStatistics;
    this.#inflows = inflows;
  }

  readonly listCohorts = memoize((table: Table): Cohort[] =>
    this.getStatistics(table).listCohorts(
      this.countRows(table),
      this.#getGrowthDays(table) * SECONDS_PER_DAY,
    ),
  );

  #getGrowthDays({ name }: Table): number {
    return getGrowthDays(this.#specification, findContract(this.#design, name)?.memory !== undefined);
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

  /** Returns the size of a row that has only these columns. */
  getColumnBytes({ name }: Table, columns: readonly string[]): number {
    return (
      ROW_OVERHEAD_BYTES +
      sumBy(columns, (column) => this.getBytes(this.#lineage.listColumnContents(name, column)))
    );
  }

  readonly getRowBytes = memoize((table: Table) =>
    this.getColumnBytes(table, listColumns(this.#design, table.name)),
  );

  /** Returns the share (0 to 1) of a table's rows that take space in an index. */
  #getIndexedShare(table: Table, { requiredColumns }: Index): number {
    if (!requiredColumns) return 1;
    return 1 - sumBy(this.listCohorts(table), (one) => (lacksAny(one, requiredColumns) ? one.share : 0));
  }

  getTableBytes(table: Table): number {
    const entries =
      sumBy(table.indexes, (index) => this.#getIndexedShare(table, index)) + table.uniqueKeys.length;
    return this.countRows(table) * (this.getRowBytes(table) + INDEX_ENTRY_BYTES * entries);
  }

  /** Returns the rows that a table gets per second at the peak. */
  getInsertRate(table: string): number {
    return sumBy(this.#inflows, (one) => (one.table === table ? one.perSecond : 0));
  }

  countRows(table: Table): number {
    return this.getSize(table).rows;
  }

  /** Counts the values that the problem's figures allow a table's key. */
  readonly #countStatedRows = memoize((table: Table): number => {
    const first =
      table.key.find((column) => !this.#lineage.findBucket(table.name, column)) ?? table.key[0] ?? '';
    const rest = without(table.key, first);
    // If the first column holds several fields, as a timeline holds its reader's and its author's, the largest decides.
    const perKey = this.#listFields(table, [first]).flatMap((field) =>
      rest.map((one) => this.#countKeyValues(table, one, [field])),
    );
    const rowsPerKey = table.newest ? 1 : Math.max(1, ...perKey);
    return (
      this.#countKeyValues(table, first, []) * Math.max(rowsPerKey, this.#countRowsPerKey(table, [first]))
    );
  });

  /** A table has the rows that arrive during their lifetime, as far as its key tells them apart. */
  readonly getSize = memoize((table: Table): TableSize => {
    const stated = this.#countStatedRows(table);
    const newest = this.#countPartitions(table, getPartitionKey(table)) * (table.newest ?? Infinity);
    const inflows = this.#inflows.filter((one) => one.table === table.name);
    const growthDays = this.#getGrowthDays(table);
    const maxSeconds = growthDays * SECONDS_PER_DAY;
    if (table.initialRows || table.loadedFrom) return { rows: Math.min(stated, newest) };
    if (inflows.length === 0) return { rows: Math.min(stated * this.#getUnexpiredShare(table), newest) };
    const lifetime = this.getStatistics(table).findLifetime(maxSeconds);
    if (lifetime === undefined) return { rows: Math.min(stated, newest) };
    const seconds = Math.min(lifetime, maxSeconds);
    const arrivals = seconds * sumBy(inflows, (inflow) => this.#getNewKeyRate(table, inflow, seconds));
    const maxKeys =
      stated * Math.max(1, ...table.key.map((one) => seconds / this.#getStatedSeconds(table, one)));
    const rows = Math.min(arrivals, maxKeys, newest);
    if (lifetime < Infinity) return { rows };
    return rows > stated ? { rows, growthDays } : { rows: Math.min(stated, newest) };
  });

  /** The figures count the keys of a whole period, such as 30 days. Returns the share (0 to 1) that exist at one time. */
  #getUnexpiredShare(table: Table): number {
    const periods = table.key
      .map((column) => this.#getStatedSeconds(table, column))
      .filter((seconds) => seconds > 0 && seconds < Infinity);
    return periods.length > 0
      ? Math.min(1, this.getStatistics(table).findMaxAge() / Math.min(...periods))
      : 1;
  }

  /** Returns the time after which a column has had all the values that the figures give it, and goes on to new ones. */
  #getStatedSeconds(table: Table, column: string): number {
    if (this.#lineage.isUnbounded(table.name, column)) return 0;
    const days = this.#listFields(table, [column]).map((field) => this.#specification.fields[field]?.days);
    return Math.min(...days.map((one) => (one ?? Infinity) * SECONDS_PER_DAY));
  }

  /** Whether a column keeps getting new values, as an ID or a time does. The rows with one of them don't pile up. */
  keepsGettingNewValues(table: Table, column: string): boolean {
    return this.#getStatedSeconds(table, column) < Infinity;
  }

  /** If a bucket is all that makes a key new, the inserts within one bucket that agree on the rest of it make one row. */
  #getNewKeyRate(table: Table, { traffic, perSecond }: Inflow, seconds: number): number {
    const rate = getSustainedRate(this.#specification, perSecond, seconds);
    const findBucket = (column: string) => this.#lineage.findBucket(table.name, column);
    const others = table.key.filter((column) => !findBucket(column));
    const [bucket] = table.key.flatMap((column) => findBucket(column) ?? []);
    if (!bucket || others.some((column) => this.#lineage.isUnbounded(table.name, column))) return rate;
    if (!bucket.isTime) return rate / bucket.width;
    const origins = others.flatMap((column) => this.#lineage.listColumnOrigins(table.name, column));
    const width = Math.min(bucket.width, seconds);
    return getDistinctRate(getPopularity(this.#specification, traffic, origins), rate, width);
  }

  /** Returns the factor by which growth multiplies the rows that share values of these columns. */
  #getGrowthFactor(table: Table, columns: readonly string[]): number {
    if (columns.some((column) => this.keepsGettingNewValues(table, column))) return 1;
    return Math.max(1, this.countRows(table) / this.#countStatedRows(table));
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
      possible * this.#getGrowthFactor(table, partitionKey),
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
    const span = bucket.isTime ? this.#getGrowthDays(table) * SECONDS_PER_DAY : count;
    return Math.min(count, Math.ceil(span / bucket.width));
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

  /** Returns the share (0 to 1) of the rows that pass a comparison of a field with constants, if the problem states it. */
  findStatedShare(table: Table, test: Condition): number | undefined {
    if (test.kind !== 'comparison' || test.left.kind !== 'column') return undefined;
    if (test.right.some(({ kind }) => kind !== 'literal')) return undefined;
    const column = test.left.name;
    const shares = this.#listFields(table, [column])
      .map((field) => this.#specification.fields[field]?.shares)
      .find(Boolean);
    // The keys of the shares are text, even for a number.
    const isNumber = test.right.some((one) => one.kind === 'literal' && typeof one.value === 'number');
    return (
      shares &&
      sumBy(Object.entries(shares), ([value, share]) =>
        isTrue(test, { now: 0, names: {} }, { [column]: isNumber ? Number(value) : value }) ? share : 0,
      )
    );
  }

  /** Counts the different values of a column. */
  countColumnValues(table: Table, column: string): number {
    const counts = this.#lineage
      .listColumnOrigins(table.name, column)
      .map((origin) => (origin === GENERATED ? Infinity : this.#countValues(origin)));
    return Math.min(this.countRows(table), sumBy(counts, Number));
  }

  /** Whether the figures can tell how many rows have one value in a column. They can't for a status that a name holds. */
  canCountBy(table: Table, column: string): boolean {
    const { name, key } = table;
    return (
      this.#listFields(table, [column]).length > 0 ||
      this.#lineage.isUnbounded(name, column) ||
      (key.includes(column) && this.#lineage.listColumnOrigins(name, column).includes(GENERATED))
    );
  }

  /** Counts the rows that have given values in some columns. */
  countRowsWith(table: Table, columns: readonly string[], traffic: Traffic): number {
    const total = this.countRows(table);
    if (columns.length === 0) return total;
    const findBucket = (column: string) => this.#lineage.findBucket(table.name, column);
    const isToken = (column: string) =>
      this.#lineage.isUnbounded(table.name, column) && !findBucket(column) && !table.key.includes(column);
    if (columns.some(isToken)) return 1;
    const givenFields = this.#listFields(table, columns);
    const values = Math.max(1, ...givenFields.map((field) => this.#countValues(field)));
    const stated = this.#countRowsPerKey(table, columns, traffic) * this.#getGrowthFactor(table, columns);
    // Rows that don't stay are spread evenly over their keys.
    const isShortLived = total < this.#countStatedRows(table) && !table.newest;
    const buckets = columns
      .filter(findBucket)
      .map((column) => this.#countKeyValues(table, column, givenFields, traffic));
    return Math.min(stated, isShortLived ? total / values : total) / Math.max(1, ...buckets);
  }
}
