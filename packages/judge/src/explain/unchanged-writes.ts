/** Says that a write reaches a change stream although it leaves its row as it was, which few readers expect. */
import type { Machine } from '../interpreter/machine.ts';
import { getAddress } from '../interpreter/storage.ts';
import { isSameRow } from '../interpreter/transactions.ts';
import { getContents, toRecord } from '../interpreter/world.ts';
import type { TraceEvent } from './trace.ts';

/** Returns a sentence if the event is such a write, and some flow follows the updates of its table. */
export function describeUnchangedWrite(
  { program, layout }: Machine,
  { event, world }: TraceEvent,
): string | undefined {
  if (event.kind !== 'statement' || !event.writtenRows?.length) return undefined;
  const { statement, writtenRows } = event;
  if (statement.verb !== 'insert' && statement.verb !== 'update') return undefined;
  const { table, contract } = program.resolveTable(statement.table);
  const isFollowed = program.design.flows.some(
    ({ trigger }) => trigger.kind === 'change' && trigger.table === table.name && !trigger.isInsertOnly,
  );
  if (!isFollowed || !contract?.changeStream?.hasEveryWrite) return undefined;
  const stored = toRecord(getContents(world, layout.getRows(table.name)).entries);
  return writtenRows.every((row) => isSameRow(row, stored[getAddress(table, row)] ?? null))
    ? `No value changes, but ${contract.title} reports the write as a change.`
    : undefined;
}
