/** Finds what a design keeps in the memory of its instances: the tables in `local`, and the queues of that type. */
import { uniq } from 'es-toolkit';
import { findStatementPath } from './access.ts';
import { flattenStatements, isTableStatement, listReferences } from './queries.ts';
import type { Flow, FlowDesign } from './syntax.ts';

export const isLocalComponent = ({ components }: FlowDesign, name: string): boolean =>
  components.some((one) => one.name === name && one.type === 'local');

export const isLocalTable = (design: FlowDesign, name: string | undefined): boolean =>
  design.tables.some((table) => table.name === name && isLocalComponent(design, table.store));

/** Lists the names of the local tables and queues that a flow reads, writes or receives from. */
export function listLocalUses(design: FlowDesign, { trigger, forEachRow, statements }: Flow): string[] {
  const all = flattenStatements(statements);
  const tables = [...(forEachRow ? [forEachRow] : []), ...all.filter(isTableStatement)].map(
    ({ table }) => table,
  );
  const queues = [trigger, ...all].flatMap((one) => ('queue' in one ? one.queue : []));
  return uniq([
    ...tables.filter((table) => isLocalTable(design, table)),
    ...queues.filter((queue) => isLocalComponent(design, queue)),
  ]);
}

/**
 * Returns the names whose values decide which instance runs a flow, or undefined if any can. A stream with a key
 * routes by itself, because each of its partitions has one consumer.
 */
export function findRoutingKey(
  { components }: FlowDesign,
  { trigger, routing }: Flow,
): readonly string[] | undefined {
  if (routing) return [routing.name];
  return trigger.kind === 'message'
    ? components.find(({ name, type }) => name === trigger.queue && type === 'stream')?.key
    : undefined;
}

/** No instance can see another's memory, so a timer that uses memory runs on all of them, unless it is routed. */
export const runsOnEveryInstance = (design: FlowDesign, flow: Flow): boolean =>
  flow.trigger.kind === 'timer' &&
  (flow.routing ? isLocalTable(design, flow.forEachRow?.table) : listLocalUses(design, flow).length > 0);

/**
 * Whether each row of a local table is on only one instance. That takes routing by a name that is in the row's key,
 * wherever a row is inserted. The rows that a table starts with count as loaded by their owners if every read is routed so.
 */
export function isPartitioned(design: FlowDesign, name: string | undefined): boolean {
  const table = design.tables.find((one) => one.name === name);
  if (!table || !isLocalTable(design, name)) return false;
  return design.flows.every((flow) =>
    flattenStatements(flow.statements)
      .filter(isTableStatement)
      .filter(
        (one) =>
          one.table === name &&
          (one.verb === 'insert' ||
            ((table.initialRows || table.loadedFrom) && flow.trigger.kind !== 'timer')),
      )
      .every((statement) => {
        const keyNames = findStatementPath(table, statement).equalities.flatMap(({ values }) =>
          listReferences('name', values),
        );
        return findRoutingKey(design, flow)?.every((routed) => keyNames.includes(routed));
      }),
  );
}
