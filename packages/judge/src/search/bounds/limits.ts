/**
 * Finds each `limit` and `newest` that real data can exceed, and scales it down so that a scenario's few rows exceed it
 * too. A scenario with two rows and room for one then stands for 501 rows and room for 500.
 *
 * The rules are not scaled, so a bound that cuts a page to the size that the problem promises is scaled together with that
 * page: any row then fills it, and only an empty page can be wrong.
 */

import { isEqual } from 'es-toolkit';
import { findStatementPath, listEqualities, listUniqueColumns } from '../../notation/access.ts';
import { GENERATED, type Lineage } from '../../notation/lineage.ts';
import { getTable, listColumns, listStatements } from '../../notation/names.ts';
import {
  flattenStatements,
  getPartitionKey,
  listAssignments,
  listConjuncts,
  listOperands,
  listReferences,
  mapStatements,
} from '../../notation/queries.ts';
import type {
  Condition,
  Expression,
  Flow,
  FlowDesign,
  Statement,
  StatementOf,
  Table,
} from '../../notation/syntax.ts';
import type { Specification } from '../../problem/specification.ts';

/** Every scenario that has several rows exceeds this. */
export const SCALED_ROWS = 1;

type Query = StatementOf<'select' | 'update'>;
type Order = StatementOf<'select'>['orderBy'];

/** A `limit` of a statement, or the `newest` of a table. */
export interface RowBound {
  readonly keyword: 'limit' | 'newest';
  readonly rows: number;
  readonly table: string;
  readonly line: number;
  /** The statements whose results it can cut short. */
  readonly queries: readonly Statement[];
  /** The operation whose page it cuts to size. */
  readonly page?: string;
}

/** A reply that need not list more than `size` items. */
interface Page {
  readonly size: number;
  /** The statements of the operation that gives it. */
  readonly statements: readonly Statement[];
  /** The origins of the values that make up an item or identify one, such as a post's body and its id. */
  readonly itemOrigins: readonly string[];
}

const isQuery = (statement: Statement): statement is Query =>
  statement.verb === 'select' || statement.verb === 'update';

const usesResult = (expressions: readonly Expression[], { outputs }: Query): boolean =>
  listReferences('name', expressions).some((name) => outputs.some((output) => output.name === name));

/** Lists the reads of a table, including those through a cache. */
const listReads = (design: FlowDesign, table: Table): StatementOf<'select'>[] =>
  listStatements(design)
    .filter((one) => one.verb === 'select')
    .filter((read) => getTable(design, read.table) === table);

const listFollowingStatements = (design: FlowDesign, statement: Statement): Statement[] =>
  design.flows.flatMap(({ statements }) => {
    const all = flattenStatements(statements);
    return all.includes(statement) ? all.slice(all.indexOf(statement) + 1) : [];
  });

class BoundFinder {
  readonly #specification: Specification;
  readonly #design: FlowDesign;
  readonly #lineage: Lineage;

  constructor(specification: Specification, design: FlowDesign, lineage: Lineage) {
    this.#specification = specification;
    this.#design = design;
    this.#lineage = lineage;
  }

  #listOrigins(table: Table, columns: readonly string[]): string[] {
    return columns.flatMap((column) => this.#lineage.listColumnOrigins(table.name, column));
  }

  #listFields(table: Table, columns: readonly string[]): string[] {
    return this.#listOrigins(table, columns).filter((origin) => origin in this.#specification.fields);
  }

  #listPages(): Page[] {
    const { operations, fields } = this.#specification;
    return this.#design.flows.flatMap((flow) => {
      const operation = flow.trigger.kind === 'operation' ? operations[flow.trigger.operation] : undefined;
      if (!operation?.pageSize) return [];
      const statements = flattenStatements(flow.statements);
      const returned = statements
        .flatMap((one) => (one.verb === 'return' ? one.values : []))
        .flatMap((value) => this.#lineage.listOrigins(flow, value));
      const keys = returned
        .filter((origin) => origin in fields)
        .flatMap((field) => this.#lineage.listTablesWith(field))
        .flatMap((table) => this.#listOrigins(table, table.key));
      // What the request names, such as the reader, is the same for the whole page.
      const itemOrigins = [...returned, ...keys].filter(
        (origin) => origin === GENERATED || (origin in fields && !operation.fields.includes(origin)),
      );
      const listed = (operation.returns ?? []).flatMap((field) =>
        this.#lineage.listReplyOrigins(flow, field),
      );
      return { size: operation.pageSize, statements, itemOrigins: [...itemOrigins, ...listed] };
    });
  }

  /** Lists the pages whose items a query finds, and for which this many rows are enough. */
  #listFilledPages(query: StatementOf<'select'>, rows: number): Page[] {
    const origins = this.#listOrigins(
      getTable(this.#design, query.table),
      query.outputs.flatMap(({ column }) => column ?? []),
    );
    return this.#listPages().filter(
      ({ size, itemOrigins }) => rows >= size && origins.some((origin) => itemOrigins.includes(origin)),
    );
  }

  /**
   * Whether a later query looks up one row for each value that this one finds, and puts those same values in a page. It
   * must drop none of them, so it tests only its key, and the values must have come from its own column.
   */
  #choosesItems(query: StatementOf<'select'>, rows: number): boolean {
    const candidates = listEqualities(query.where)
      .filter(({ column }) => query.outputs.some((output) => output.column === column))
      .flatMap(({ values }) => values);
    return listFollowingStatements(this.#design, query).some((later) => {
      if (later.verb !== 'select') return false;
      const table = getTable(this.#design, later.table);
      const { isUnique, equalities } = findStatementPath(table, later);
      const isSource = (column: string) =>
        listReads(this.#design, table).some((read) =>
          usesResult(candidates, { ...read, outputs: read.outputs.filter((one) => one.column === column) }),
        );
      const outputs = later.outputs.filter(
        ({ column, aggregate }) =>
          !aggregate &&
          equalities.some(
            (one) => one.column === column && usesResult(one.values, query) && isSource(one.column),
          ),
      );
      return (
        isUnique &&
        listConjuncts(later.where).length === equalities.length &&
        this.#listFilledPages({ ...later, outputs }, rows).some(
          ({ size, statements }) => size === rows && statements.includes(later),
        )
      );
    });
  }

  /** Whether a query's rows go into a page, at once or through a stored copy, and this many are enough for it. */
  #feedsPage(query: StatementOf<'select'>, rows: number): boolean {
    const pages = this.#listFilledPages(query, rows);
    if (pages.some(({ statements }) => statements.includes(query))) return true;
    if (this.#choosesItems(query, rows)) return true;
    // A message carries every name that its sender knows.
    const isPassedOn = listFollowingStatements(this.#design, query).some(
      (one) =>
        one.verb === 'send' ||
        usesResult(
          listAssignments(one).map(({ value }) => value),
          query,
        ),
    );
    return pages.length > 0 && isPassedOn;
  }

  /** Whether a query asks for a page of the first rows of whole partitions in this order, and so needs no others. */
  #readsFirstPage(query: StatementOf<'select'>, order: Order, rows: number): boolean {
    const { orderBy, where } = query;
    // Any other name in the condition is a cursor or a filter, which can reach further back.
    const { partition } = findStatementPath(getTable(this.#design, query.table), query);
    const isWholePartition = isEqual(
      listReferences('name', listOperands(where)),
      listReferences('name', partition?.flatMap(({ values }) => values) ?? []),
    );
    return (!orderBy || isEqual(orderBy, order)) && isWholePartition && this.#feedsPage(query, rows);
  }

  /** Whether a query chooses the rows that a `delete` spares, and the table is only read for pages that those fill. */
  #trimsToPage(query: StatementOf<'select'>, rows: number): boolean {
    const isTrimming = listFollowingStatements(this.#design, query).some(
      (one) =>
        one.verb === 'delete' && one.table === query.table && usesResult(listOperands(one.where), query),
    );
    return (
      isTrimming &&
      listReads(this.#design, getTable(this.#design, query.table)).every(
        (read) => read === query || this.#readsFirstPage(read, query.orderBy, rows),
      )
    );
  }

  /**
   * Returns the most rows that can have the same values in these columns. A `has` is taken as a maximum. The ratio of
   * two `distinct` counts is not, because it is only an average, which a busy key exceeds.
   */
  #countMostRowsPerKey(table: Table, columns: readonly string[], where?: Condition): number {
    const { fields, traffic } = this.#specification;
    if (
      [table.key, ...listUniqueColumns(table, where)].some((key) =>
        key.every((column) => columns.includes(column)),
      )
    )
      return 1;
    const otherKeys = table.key.filter((column) => !columns.includes(column));
    const possibleKeys = otherKeys
      .map((column) => this.#listOrigins(table, [column]))
      .map((origins) =>
        origins.reduce(
          (total, origin) => total + (origin === GENERATED ? Infinity : (fields[origin]?.distinct ?? 1)),
          0,
        ),
      )
      .reduce((product, count) => product * count, 1);
    const otherFields = this.#listFields(
      table,
      listColumns(this.#design, table.name).filter((column) => !columns.includes(column)),
    );
    const statedCounts = this.#listFields(table, columns).flatMap((given) => {
      const counts = [fields[given]?.has, ...traffic.map(({ has }) => has?.[given])].flatMap((has) =>
        otherFields.flatMap((field) => has?.[field] ?? []),
      );
      return counts.length > 0 ? Math.max(...counts) : [];
    });
    return Math.min(possibleKeys, ...statedCounts);
  }

  /** Returns the most values that an expression can have, given the statements that come before it. */
  #countMostValues(expression: Expression, earlier: readonly Statement[]): number {
    if (expression.kind !== 'name') return 1;
    const source = earlier
      .filter(isQuery)
      .findLast(({ outputs }) =>
        outputs.some(({ name, aggregate }) => name === expression.name && !aggregate),
      );
    if (!source) return this.#specification.fields[expression.name]?.list?.length ?? 1;
    return Math.min(
      source.limit ?? Infinity,
      this.countMostRows(source, earlier.slice(0, earlier.indexOf(source))),
    );
  }

  /** Returns the most rows that a query's condition can match. */
  countMostRows(query: Query, earlier: readonly Statement[]): number {
    const table = getTable(this.#design, query.table);
    const equalities = listEqualities(query.where);
    const keys = equalities
      .map(({ values }) => values.reduce((total, value) => total + this.#countMostValues(value, earlier), 0))
      .reduce((product, count) => product * count, 1);
    const columns = equalities.map(({ column }) => column);
    const isInPartition = getPartitionKey(table).every((column) => columns.includes(column));
    return (
      keys *
      Math.min(
        this.#countMostRowsPerKey(table, columns, query.where),
        (isInPartition && table.newest) || Infinity,
      )
    );
  }

  /** A limit that is exactly a page leaves the page short if a later query can drop any of its rows. */
  listPageLimits({ statements, trigger }: Flow): RowBound[] {
    if (trigger.kind !== 'operation') return [];
    const all = flattenStatements(statements).filter(isQuery);
    return all.flatMap((query, index) => {
      const { limit: rows = Infinity, table, line } = query;
      const canBeShort =
        rows === this.#specification.operations[trigger.operation]?.pageSize &&
        all.slice(index + 1).some(({ where }) => usesResult(listOperands(where), query)) &&
        this.countMostRows(query, all.slice(0, index)) > rows;
      return canBeShort
        ? { keyword: 'limit' as const, rows, table, line, queries: [query], page: trigger.operation }
        : [];
    });
  }

  listLimits({ statements }: Flow): RowBound[] {
    const all = flattenStatements(statements);
    return all.filter(isQuery).flatMap((query) => {
      const { limit: rows = Infinity, table, line } = query;
      const canCut =
        rows > SCALED_ROWS &&
        this.countMostRows(query, all.slice(0, all.indexOf(query))) > rows &&
        !(query.verb === 'select' && (this.#feedsPage(query, rows) || this.#trimsToPage(query, rows)));
      return canCut ? { keyword: 'limit' as const, rows, table, line, queries: [query] } : [];
    });
  }

  listTrimmings(table: Table): RowBound[] {
    const { name, key, newest: rows = Infinity, line } = table;
    const partitionKey = getPartitionKey(table);
    if (this.#countMostRowsPerKey(table, partitionKey) <= rows) return [];
    const newestFirst = { column: key[partitionKey.length] ?? '', isDescending: true };
    const queries = listReads(this.#design, table).filter(
      (read) => !this.#readsFirstPage(read, newestFirst, rows),
    );
    return queries.length > 0 ? [{ keyword: 'newest', rows, table: name, line, queries }] : [];
  }
}

/** Lists the bounds that the problem's figures can exceed, and that can cut a result short. */
export function listRowBounds(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
): RowBound[] {
  const finder = new BoundFinder(specification, design, lineage);
  return [
    ...design.tables.flatMap((table) => finder.listTrimmings(table)),
    ...design.flows.flatMap((flow) => [...finder.listLimits(flow), ...finder.listPageLimits(flow)]),
  ];
}

/** Returns the most rows that the problem's figures let a query's condition match. */
export function countMostRows(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
  query: Query,
): number {
  const all =
    design.flows.map(({ statements }) => flattenStatements(statements)).find((one) => one.includes(query)) ??
    [];
  return new BoundFinder(specification, design, lineage).countMostRows(
    query,
    all.slice(0, all.indexOf(query)),
  );
}

/** Returns the design with these bounds scaled down. The statements keep their text, so that a trace quotes the learner. */
export function scaleDown(design: FlowDesign, bounds: readonly RowBound[]): FlowDesign {
  return mapStatements(design, (statement) => ({
    ...statement,
    ...Object.fromEntries(
      bounds
        .filter(({ queries }) => queries.includes(statement))
        .map(({ keyword }) => [keyword, SCALED_ROWS]),
    ),
  }));
}
