/** Looks up the parts of a design, and works out which columns and `:names` exist where. */
import { requireDefined } from '@quorum/util';
import { difference, intersection, union } from 'es-toolkit';
import type { Brief } from '../problem/brief.ts';
import { endsFlow } from './branches.ts';
import {
  addsToColumn,
  flattenStatements,
  isTableStatement,
  listAssignments,
  listSortKeys,
  listTestedColumns,
  sendsNames,
  toRowQuery,
} from './queries.ts';
import {
  type Cache,
  type Component,
  type Flow,
  type FlowDesign,
  LEASES_TABLE,
  type Statement,
  type StatementOf,
  type Table,
} from './syntax.ts';

/** The column that numbers the copies in `starts with 5 rows (...)`. */
export const COPY_NUMBER_COLUMN = 'n';

const LEASES: Table = { name: LEASES_TABLE, store: '', key: ['name'], uniqueKeys: [], indexes: [], line: 1 };

export const listStatements = (design: FlowDesign): Statement[] =>
  design.flows.flatMap((flow) => flattenStatements(flow.statements));

/** Lists each `select`, and the query of each flow's `for each row`. */
export const listReads = (design: FlowDesign): StatementOf<'select'>[] => [
  ...design.flows.flatMap((flow) => toRowQuery(flow) ?? []),
  ...listStatements(design).filter((one) => one.verb === 'select'),
];

/** Returns the flow that a statement on this line would belong to. For named steps, that is the first to run them. */
export function findEnclosingFlow({ flows, namedSteps }: FlowDesign, line: number): Flow | undefined {
  const flow = flows.findLast((one) => one.line < line);
  const steps = namedSteps.findLast((one) => one.line < line && one.line > (flow?.line ?? 0));
  if (!steps) return flow;
  const lines = steps.statements.map((one) => one.line);
  return flows.find(({ statements }) =>
    flattenStatements(statements).some((one) => lines.includes(one.line)),
  );
}

export const findCache = (design: FlowDesign, name: string) =>
  design.caches.find((cache) => cache.name === name);

/** Returns the table with this name, or the one behind the cache with this name. */
export function findTable(design: FlowDesign, name: string): Table | undefined {
  let source = name;
  // Following one link per cache ends even if the caches form a cycle.
  for (const _ of design.caches) source = findCache(design, source)?.source ?? source;
  return (
    design.tables.find((table) => table.name === source) ?? (source === LEASES_TABLE ? LEASES : undefined)
  );
}

/** Like `findTable`, for a design that has no errors. */
export const getTable = (design: FlowDesign, name: string): Table =>
  requireDefined(findTable(design, name), `the table ${name}`);

export const getComponent = (design: FlowDesign, name: string): Component =>
  requireDefined(
    design.components.find((component) => component.name === name),
    `the component ${name}`,
  );

/** Returns the component that holds a table or a cache. The leases have none, because they live wherever they are checked. */
export function findStore(design: FlowDesign, name: string): Component | undefined {
  const store = (findCache(design, name) ?? findTable(design, name))?.store;
  return design.components.find((component) => component.name === store);
}

/** Lists a cache and the caches behind it, nearest first. A table has none. */
export function listCacheChain(design: FlowDesign, name: string): Cache[] {
  const cache = findCache(design, name);
  return cache ? [cache, ...listCacheChain(design, cache.source)] : [];
}

/** Lists the columns of a table or a cache. A column exists if the table declares it or something writes it. */
export function listColumns(design: FlowDesign, name: string): string[] {
  const table = findTable(design, name);
  if (!table) return [];
  if (table === LEASES) return ['name', 'token'];
  const writes = listStatements(design).filter((one) => isTableStatement(one) && one.table === table.name);
  const assignments = [...(table.initialRows?.values ?? []), ...writes.flatMap(listAssignments)];
  const source = table.loadedFrom && findTable(design, table.loadedFrom);
  const copyNumber = table.initialRows?.copies ? [COPY_NUMBER_COLUMN] : [];
  return [
    ...new Set([
      ...table.key,
      ...copyNumber,
      // A source that is itself loaded is an error, which could be a cycle.
      ...(source && !source.loadedFrom ? listColumns(design, source.name) : []),
      ...(table.columns ?? []).map((column) => column.name),
      ...assignments.map(({ column }) => column),
    ]),
  ];
}

/** Lists the names that a statement makes known if it succeeds. */
export function listNewNames(brief: Pick<Brief, 'calls'>, statement: Statement): readonly string[] {
  if (statement.verb === 'call') return brief.calls[statement.name]?.returns ?? [];
  if (statement.verb === 'lease') return ['token'];
  if (statement.verb === 'compute') return statement.results.map(({ name }) => name);
  return 'outputs' in statement ? statement.outputs.map(({ name }) => name) : [];
}

/** Whether each of a flow's runs has an `:offset`, which rises for each key in the order of sending. */
export const hasOffset = (design: FlowDesign, { trigger }: Flow): boolean =>
  trigger.kind === 'change' ||
  (trigger.kind === 'message' && design.components.some(({ name, key }) => name === trigger.queue && key));

export interface KnownNames {
  /** The names that a flow's trigger supplies, before `for each row` and the lease. A flow that never runs has none. */
  readonly fromTrigger: ReadonlyMap<Flow, ReadonlySet<string>>;
  readonly beforeStatement: ReadonlyMap<Statement, ReadonlySet<string>>;
}

/**
 * A message carries the names that its sender knows, and a change carries the columns of its row.
 *
 * @param senders Which of a queue's senders must know a name for its receivers to know it.
 */
export function findKnownNames(
  brief: Pick<Brief, 'operations' | 'calls'>,
  design: FlowDesign,
  senders: 'any' | 'all' = 'any',
): KnownNames {
  const combine = senders === 'any' ? union : intersection;
  const fromTrigger = new Map<Flow, Set<string>>();
  const beforeStatement = new Map<Statement, Set<string>>();
  const inMessages = new Map<string, string[]>();

  function visit(statements: readonly Statement[], known: Set<string>): void {
    for (const statement of statements) {
      beforeStatement.set(statement, new Set(known));
      if (sendsNames(statement))
        inMessages.set(statement.queue, combine(inMessages.get(statement.queue) ?? [...known], [...known]));
      if (statement.verb === 'transaction') visit(statement.statements, known);
      const { exit, otherwise = [], onTimeout } = statement;
      const inTimeout = onTimeout && new Set(known);
      const [inExit, inOtherwise] = [new Set(known), new Set([...known, ...listNewNames(brief, statement)])];
      visit(exit ?? [], inExit);
      visit(otherwise, inOtherwise);
      if (inTimeout) visit(onTimeout, inTimeout);
      // Afterward, a flow knows the names that it knows on every path that gets there.
      const rejoins = exit !== undefined && statement.verb !== 'compensate' && !endsFlow(exit);
      for (const name of rejoins ? inExit : inOtherwise)
        if (
          (inOtherwise.has(name) || endsFlow(otherwise)) &&
          (!inTimeout || inTimeout.has(name) || endsFlow(onTimeout))
        )
          known.add(name);
    }
  }

  function listTriggerNames({ trigger }: Flow): readonly string[] | undefined {
    if (trigger.kind === 'operation') return brief.operations[trigger.operation]?.fields;
    if (trigger.kind === 'message') return inMessages.get(trigger.queue);
    return trigger.kind === 'change' ? listColumns(design, trigger.table) : [];
  }

  // Each round carries the names through at least one more queue.
  for (const _ of design.flows) {
    for (const flow of design.flows) {
      const names = listTriggerNames(flow);
      if (!names) continue;
      const triggerNames = [...names, ...(hasOffset(design, flow) ? ['offset'] : [])];
      fromTrigger.set(flow, new Set(triggerNames));
      const rowNames = flow.forEachRow ? listColumns(design, flow.forEachRow.table) : [];
      visit(flow.statements, new Set([...triggerNames, ...rowNames, ...(flow.lease ? ['token'] : [])]));
    }
  }
  return { fromTrigger, beforeStatement };
}

/** Lists the columns of a table that anything increments. If it has one, `split` divides its rows and not just its partitions. */
export const listCounterColumns = (design: FlowDesign, table: string): string[] =>
  listStatements(design)
    .flatMap((one) => (isTableStatement(one) && one.table === table ? listAssignments(one) : []))
    .flatMap(({ column, value }) => (addsToColumn(value, column) ? column : []));

/** Lists the columns of a table that no statement on one of its caches returns, tests or sorts by. */
export function listUncachedColumns(design: FlowDesign, table: string): string[] {
  const isCache = (name: string) => name !== table && findTable(design, name)?.name === table;
  if (design.flows.some(({ forEachRow }) => forEachRow && isCache(forEachRow.table))) return [];
  const cached = listStatements(design).flatMap((statement) => {
    if (!isTableStatement(statement) || !isCache(statement.table)) return [];
    const tested = listTestedColumns(statement.where);
    if (statement.verb !== 'select') return tested;
    const { outputs, orderBy } = statement;
    return [...tested, ...[...outputs, ...listSortKeys(orderBy)].flatMap(({ column }) => column ?? [])];
  });
  return difference(listColumns(design, table), cached);
}
