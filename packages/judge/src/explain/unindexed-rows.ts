/** Says why a query didn't find a row that is in its table and meets its condition. */
import { pick } from 'es-toolkit';
import type { Machine } from '../interpreter/machine.ts';
import { isTrue } from '../interpreter/values.ts';
import { getContents, toRecord, type World } from '../interpreter/world.ts';
import { flattenStatements } from '../notation/queries.ts';
import { getEffectiveCondition, listSparsePaths, type Query } from '../notation/sparse-indexes.ts';
import type { Fields } from '../problem/specification.ts';
import type { CounterexampleStep } from '../verdict/index.ts';
import type { Relevance } from './relevance.ts';
import { formatFields } from './step-values.ts';
import type { TraceEvent } from './trace.ts';

function describeMiss(
  { program, layout }: Machine,
  query: Query & { readonly table: string },
  world: World,
  names: Fields,
): string | undefined {
  const { table } = program.resolveTable(query.table);
  const [path] = listSparsePaths(table, query);
  if (!path) return undefined;
  const scope = { now: layout.getTime(world), names };
  const row = Object.values(toRecord(getContents(world, layout.getRows(table.name)).entries)).find(
    (one) => isTrue(query.where, scope, one) && !isTrue(getEffectiveCondition(table, query), scope, one),
  );
  if (!row) return undefined;
  const missing = path.requiredColumns?.find((column) => (row[column] ?? null) === null);
  return `The row with ${formatFields(pick(row, table.key))} has no \`${missing}\`, so it is not in the index \`(${path.columns.join(', ')})\`.`;
}

/** Returns a sentence if the event is a read that a sparse index kept a row from. */
export function describeUnindexedRow(
  machine: Machine,
  { event, attempt, world }: TraceEvent,
): string | undefined {
  if (event.kind === 'for each row' && attempt?.flow.forEachRow)
    return describeMiss(machine, attempt.flow.forEachRow, world, event.run.names);
  return event.kind === 'statement' && event.statement.verb === 'select' && !event.note?.endsWith('cache hit')
    ? describeMiss(machine, event.statement, world, event.run.names)
    : undefined;
}

/** A tick that finds nothing is not in the trace, so this looks at the rows that are left at its end. */
export function describeUnindexedTimerRows(
  machine: Machine,
  { trace, statements }: Relevance,
): CounterexampleStep[] {
  const { world } = trace.at(-1)?.move.state ?? machine.initialState;
  return machine.program.design.flows.flatMap((flow) => {
    if (flow.trigger.kind !== 'timer') return [];
    const relevant = flattenStatements(flow.statements).filter((one) => statements.has(one));
    const query = flow.forEachRow ?? relevant.find((one) => one.verb === 'select');
    const miss = query && relevant.length > 0 && describeMiss(machine, query, world, {});
    return miss ? { text: `${miss} The timer can’t find it.`, line: flow.line, isDecisive: true } : [];
  });
}
