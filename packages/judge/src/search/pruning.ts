/** Leaves out the generated scenarios, and the faults in them, that can show nothing new about a given design. */
import { intersection, once } from 'es-toolkit';
import type { Program } from '../interpreter/program.ts';
import { listLookupColumns } from '../notation/access.ts';
import { traceLineage } from '../notation/lineage.ts';
import { getTable, listCacheChain, listStatements } from '../notation/names.ts';
import { findLease, flattenStatements, isTableStatement } from '../notation/queries.ts';
import type { Flow, FlowDesign } from '../notation/syntax.ts';
import type { Scenario } from '../problem/specification.ts';

const listCaches = (design: FlowDesign, { statements, forEachRow }: Flow) =>
  [
    ...flattenStatements(statements).flatMap((one) => (one.verb === 'select' ? one.table : [])),
    forEachRow?.table ?? '',
  ].flatMap((table) => listCacheChain(design, table));

/** Whether no other flow can tell that an operation was sent. */
function isUnnoticed(design: FlowDesign, operation: string): boolean {
  const flow = design.flows.find(
    ({ trigger }) => trigger.kind === 'operation' && trigger.operation === operation,
  );
  if (!flow) return false;
  const filled = listCaches(design, flow);
  return (
    flattenStatements(flow.statements).every(({ verb }) =>
      ['select', 'compute', 'if', 'loop', 'return'].includes(verb),
    ) &&
    design.flows.every(
      (other) => other === flow || !listCaches(design, other).some((cache) => filled.includes(cache)),
    )
  );
}

/** Lists, for each row or key that the design's writers can contend for, the fields from which it is found. */
function listContendedKeys({ specification, design }: Program): string[][] {
  const lineage = traceLineage(specification, design);
  const listOrigins = (table: string, columns: readonly string[]) =>
    columns.flatMap((column) => {
      const origins = lineage.listColumnOrigins(table, column);
      return origins.length === 1 ? origins : [];
    });
  const writers = design.flows.filter(
    ({ trigger }) => trigger.kind !== 'operation' || !isUnnoticed(design, trigger.operation),
  );
  return writers.flatMap((flow) => [
    ...(findLease(flow) || flow.routing || flow.workflow ? [[]] : []),
    ...flattenStatements(flow.statements).flatMap((one): string[][] => {
      if (one.verb === 'call' && one.idempotencyKey)
        return [one.idempotencyKey.flatMap((part) => lineage.listOrigins(flow, part))];
      if (!isTableStatement(one)) return [];
      const { name, key, uniqueKeys } = getTable(design, one.table);
      const keys =
        one.verb === 'insert'
          ? [key, ...uniqueKeys.map(({ columns }) => columns)]
          : [listLookupColumns(one.where)];
      return keys.map((columns) => listOrigins(name, columns));
    }),
  ]);
}

/**
 * A scenario that refuses a call which the design never makes is the same as one that doesn't. Two others add nothing to
 * the runs that have a fault or a pause: a read that leaves no trace and owes nothing after one, and a second writer
 * whose rows are all its own.
 */
export function pruneScenarios(program: Program, scenarios: readonly Scenario[]): Scenario[] {
  const { design } = program;
  const calls = listStatements(design).flatMap((one) => (one.verb === 'call' ? one.name : []));
  const listKeys = once(() => listContendedKeys(program));
  return scenarios.flatMap((scenario) => {
    const { isWritten, refusedCalls, addedRead, separateFields } = scenario;
    if (isWritten === false && refusedCalls && !calls.some((name) => name in refusedCalls)) return [];
    const isRedundant =
      (addedRead && isUnnoticed(design, addedRead)) ||
      (separateFields && listKeys().every((key) => intersection(key, separateFields).length > 0));
    return isRedundant
      ? { ...scenario, rules: scenario.rules.map((rule) => ({ ...rule, holds: 'normally' })) }
      : scenario;
  });
}
