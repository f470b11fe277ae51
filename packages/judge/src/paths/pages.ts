/** Finds the queries whose `limit` can shorten the page that an operation returns, by following names back from its replies. */

import { isEqual } from 'es-toolkit';
import { findStatementPath } from '../notation/access.ts';
import { endsFlow, listBranches, listSurroundings } from '../notation/branches.ts';
import type { Lineage } from '../notation/lineage.ts';
import { getTable } from '../notation/names.ts';
import {
  flattenStatements,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listExpressions,
  listOperands,
  listReferences,
} from '../notation/queries.ts';
import type {
  Condition,
  Expression,
  Flow,
  FlowDesign,
  Statement,
  StatementOf,
  TableStatement,
} from '../notation/syntax.ts';
import type { OperationSpecification, Specification } from '../problem/specification.ts';

type Query = StatementOf<'select'>;

/** The statement that gave a name its value, and the column that it came from. */
interface Definition {
  readonly statement: TableStatement;
  readonly column?: string;
}

/** Lists the queries whose results some flow stores as a list in one row, from which this read then takes them. */
function listPrecomputingQueries(design: FlowDesign, read: Query): Query[] {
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

/** Lists a block's statements and those of its transactions, and if asked, those of the branches that rejoin. */
const listPassed = (block: readonly Statement[], hasBranches: boolean): Statement[] =>
  block.flatMap((one) => [
    one,
    ...(one.verb === 'transaction'
      ? [one.statements]
      : listBranches(one).filter((branch) => hasBranches && !endsFlow(branch))
    ).flatMap((inner) => listPassed(inner, hasBranches)),
  ]);

/** Lists what may have run by the time that a statement does, or without `hasBranches`, what must have. */
const listEarlierStatements = (statements: readonly Statement[], target: Statement, hasBranches = true) =>
  listSurroundings(statements, target).flatMap(({ before }) => listPassed(before, hasBranches));

const listComparisons = (condition?: Condition): Condition[] =>
  condition && 'operands' in condition
    ? condition.operands.flatMap(listComparisons)
    : listConjuncts(condition);

const isEquality = (condition: Condition): condition is Extract<Condition, { kind: 'comparison' }> =>
  condition.kind === 'comparison' && condition.operator === '=';

const implies = (narrow: Condition, wide: Condition): boolean =>
  isEquality(narrow) && isEquality(wide)
    ? isEqual(narrow.left, wide.left) &&
      narrow.right.every((value) => wide.right.some((other) => isEqual(value, other)))
    : isEqual(narrow, wide);

class PageTracer {
  readonly #specification: Specification;
  readonly #design: FlowDesign;
  readonly #flow: Flow;
  /** The statements that the page depends on. */
  readonly #sources = new Set<TableStatement>();

  constructor(specification: Specification, design: FlowDesign, flow: Flow) {
    this.#specification = specification;
    this.#design = design;
    this.#flow = flow;
  }

  listQueries(): Query[] {
    const reads = flattenStatements(this.#flow.statements)
      .filter((one) => one.verb === 'select')
      .filter((one) => this.#sources.has(one));
    return [
      ...reads.filter((read) => !this.#hasOneResult(read)),
      ...reads.flatMap((read) => listPrecomputingQueries(this.#design, read)),
    ];
  }

  /** Follows values that together make up the rows of the page or choose them, as those of an `in (...)` do. */
  traceRows(user: Statement, values: readonly Expression[]): void {
    const definitions = this.#listDefinitions(user, values);
    for (const definition of definitions)
      if (!definitions.some((other) => this.#isCoveredBy(definition, other)))
        this.#addSource(definition.statement);
  }

  /** Follows values such as a cursor. One that comes from `limit 1` is meant to be a single value, as a `max` is. */
  traceOtherValues(user: Statement, values: readonly Expression[]): void {
    for (const { statement } of this.#listDefinitions(user, values))
      if (statement.verb !== 'select' || statement.limit !== 1) this.#addSource(statement);
  }

  #addSource(statement: TableStatement): void {
    if (this.#sources.has(statement)) return;
    this.#sources.add(statement);
    if (statement.verb !== 'select') this.traceRows(statement, listExpressions(statement));
    else
      for (const comparison of listComparisons(statement.where))
        if (isEquality(comparison)) this.traceRows(statement, listOperands(comparison));
        else this.traceOtherValues(statement, listOperands(comparison));
    // A value can also reach the page through a row that the flow writes and then reads.
    const table = getTable(this.#design, statement.table);
    for (const earlier of listEarlierStatements(this.#flow.statements, statement).filter(isTableStatement))
      if (earlier.verb !== 'select' && earlier.table === table.name) this.#addSource(earlier);
  }

  /** A name that the request supplies has no definition. */
  #listDefinitions(user: Statement, values: readonly Expression[]): Definition[] {
    const outputs = listEarlierStatements(this.#flow.statements, user)
      .filter(isTableStatement)
      .flatMap((statement) =>
        'outputs' in statement ? statement.outputs.map((output) => ({ ...output, statement })) : [],
      );
    const certain = listEarlierStatements(this.#flow.statements, user, false);
    // A branch replaces a name only on its own path.
    return listReferences('name', values).flatMap((name) => {
      const definitions = outputs.filter((one) => one.name === name);
      return definitions.slice(
        Math.max(
          0,
          definitions.findLastIndex(({ statement }) => certain.includes(statement)),
        ),
      );
    });
  }

  /** Whether a longer query reads the same column from all the rows that a short one could find, in the same order. */
  #isCoveredBy({ statement: short, column }: Definition, other: Definition): boolean {
    const long = other.statement;
    if (short.verb !== 'select' || long.verb !== 'select') return false;
    const inputs = listOperands(short.where);
    return (
      (short.limit ?? Infinity) < (long.limit ?? Infinity) &&
      short.table === long.table &&
      column === other.column &&
      !long.outputs.some(({ aggregate }) => aggregate) &&
      isEqual(short.orderBy, long.orderBy) &&
      isEqual(this.#listDefinitions(short, inputs), this.#listDefinitions(long, inputs)) &&
      listConjuncts(long.where).every((wide) => listConjuncts(short.where).some((one) => implies(one, wide)))
    );
  }

  /** Whether a query gives one value for each column of a whole key, so that no limit can take a row from it. */
  #hasOneResult(read: Query): boolean {
    const { isUnique, equalities } = findStatementPath(getTable(this.#design, read.table), read);
    const isSingle = (value: Expression) =>
      value.kind !== 'name' ||
      (!this.#specification.fields[value.name]?.list && this.#listDefinitions(read, [value]).length === 0);
    return isUnique && equalities.every(({ values }) => values.length === 1 && values.every(isSingle));
  }
}

/** Lists the queries that must be able to find a whole page, in the flow of an operation and in those that prepare its lists. */
export function listPageQueries(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
  { flow, returns = [] }: Pick<OperationSpecification, 'returns'> & { readonly flow: Flow },
): Query[] {
  const tracer = new PageTracer(specification, design, flow);
  const origins = returns.flatMap((field) => lineage.listReplyOrigins(flow, field));
  const isListed = (value: Expression) =>
    returns.length === 0 || lineage.listOrigins(flow, value).some((origin) => origins.includes(origin));
  for (const reply of flattenStatements(flow.statements).filter((one) => one.verb === 'return')) {
    tracer.traceRows(reply, reply.values.filter(isListed));
    tracer.traceOtherValues(
      reply,
      reply.values.filter((value) => !isListed(value)),
    );
  }
  return tracer.listQueries();
}
