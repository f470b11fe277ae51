/** The causes that show only once a row has passed from one owner to the next. */
import { isEqual } from 'es-toolkit';
import { getAddress } from '../../interpreter/storage.ts';
import { listLookupColumns } from '../../notation/access.ts';
import { getTable, listStatements } from '../../notation/names.ts';
import {
  flattenStatements,
  hasNow,
  isIncrement,
  isTableStatement,
  listAssignments,
  listOperands,
  listTestedColumns,
} from '../../notation/queries.ts';
import type { Statement } from '../../notation/syntax.ts';
import { type Fields, START_TIME, type Value } from '../../problem/specification.ts';
import { formatValue } from '../stored-values.ts';
import { isStatementEvent, type StatementEvent } from '../trace.ts';
import {
  type Cause,
  type Evidence,
  findArguments,
  findCommit,
  findRow,
  findTableName,
  hasEffect,
  isTableWrite,
  listCommittedRows,
} from './evidence.ts';
import { isRequest } from './kinds.ts';

/** Lists the columns that a write sets to a plain name, as in `occupant = :package_id`. */
const listCopies = (statement: Statement) =>
  listAssignments(statement).flatMap(({ column, value }) =>
    value.kind === 'name' ? { column, name: value.name } : [],
  );

/** Returns a column that a write compares with `now`, if the time that it has in this row is past. */
function findLapsedColumn(
  { machine }: Evidence,
  { event: { statement }, world }: StatementEvent,
  row?: Fields,
) {
  if (!isTableStatement(statement) || !hasNow(listOperands(statement.where))) return undefined;
  const isPast = (value: unknown) =>
    typeof value === 'number' && value > START_TIME && value < machine.layout.getTime(world);
  return listTestedColumns(statement.where).find((name) => isPast(row?.[name]));
}

/** Lists the columns that a write's flow sets in order to take a row over, and those that its run has tested so far. */
const listHandledColumns = ({ events }: Evidence, write: StatementEvent): string[] => [
  ...flattenStatements(write.attempt?.flow.statements ?? [])
    .filter((one) => isTableStatement(one) && one.table === findTableName(write))
    .flatMap(listCopies)
    .map(({ column }) => column),
  ...events
    .filter(isStatementEvent)
    .filter((one) => one.attempt === write.attempt && one.index <= write.index)
    .flatMap(({ event: { statement, isFound } }) =>
      isFound && isTableStatement(statement) && statement.table === findTableName(write)
        ? listTestedColumns(statement.where)
        : [],
    ),
];

/** Returns the cause if an update or a delete meets a row in which another request has named a different owner. */
function checkOwner(evidence: Evidence, at: StatementEvent, writes: StatementEvent[]): Cause | undefined {
  const { program } = evidence.machine;
  const { statement, writtenRows: [written] = [] } = at.event;
  if (!written || (statement.verb !== 'update' && statement.verb !== 'delete') || isIncrement(statement))
    return undefined;
  const table = getTable(program.design, statement.table);
  const address = getAddress(table, written);
  const row = findRow(evidence, address, at.world);
  // Anyone may clear a row whose time is up.
  if (findLapsedColumn(evidence, at, row)) return undefined;
  const history = writes.filter(
    (one) =>
      findTableName(one) === table.name &&
      one.event.writtenRows?.some((other) => getAddress(table, other) === address),
  );
  const earlier = history.filter(({ index }) => index < at.index);
  const handled = [...table.key, ...listHandledColumns(evidence, at)];
  const lookups = listStatements(program.design).flatMap((one) =>
    isTableStatement(one) && one.table === table.name ? listLookupColumns(one.where) : [],
  );
  const names = { ...findArguments(evidence, at), ...at.event.run.start.names };
  for (const { column, name } of earlier.flatMap(({ event }) => listCopies(event.statement))) {
    const [owner = null, own = null] = [row?.[column], names[name]];
    if (handled.includes(column) || owner === null || own === null || isEqual(owner, own)) continue;
    const findClaim = (value: Value) =>
      earlier.findLast(({ event }) => isEqual(event.values?.[column], value));
    const [claim, ownClaim] = [findClaim(owner), findClaim(own)];
    // A column names an owner if the row once had this run's value in it, or if the design finds rows by it.
    if (!claim || claim.attempt?.origin === at.attempt?.origin || !(ownClaim || lookups.includes(column)))
      continue;
    const results = [history.find(({ index }) => index > at.index), evidence.observed.at(-1)];
    return {
      at,
      kind: 'missing-owner-check',
      isMistake: true,
      cited: [claim, ...[ownClaim, ...results].flatMap((one) => one ?? [])],
      explain: (step) =>
        `It acts for ${formatValue(own)} but doesn’t check \`${column}\`, so it ${statement.verb}s the row that step ${step} gave to ${formatValue(owner)}.`,
    };
  }
  return undefined;
}

/** Work for one owner, such as an order, frees or changes a row that has another, because it doesn't test whose the row is. */
export function findMissingOwnerCheck(evidence: Evidence): Cause | undefined {
  const writes = evidence.events
    .filter(isTableWrite)
    .filter((one) => findCommit(evidence, one)?.event.kind !== 'rollback');
  // A write that leaves the row as it was still matters if a reply depends on its match.
  const matters = (one: StatementEvent) =>
    hasEffect(evidence, one) || evidence.observed.at(-1)?.attempt === one.attempt;
  for (const at of writes.filter(matters).toReversed()) {
    const cause = checkOwner(evidence, at, writes);
    if (cause) return cause;
  }
  return undefined;
}

/** A request takes over a row whose time is up and leaves that time as it is, so that the next one takes the row too. */
export function findKeptDeadline(evidence: Evidence): Cause | undefined {
  const writes = evidence.events.filter(isTableWrite).filter(isRequest);
  for (const at of writes) {
    const { statement, writtenRows: [row] = [] } = at.event;
    const column = findLapsedColumn(evidence, at, row);
    if (!column) continue;
    const rows = listCommittedRows(evidence, at);
    const next = writes.find(
      (one) =>
        one.index > at.index &&
        one.event.statement === statement &&
        one.attempt?.client !== at.attempt?.client &&
        listCommittedRows(evidence, one).some((cell) => rows.includes(cell)),
    );
    if (next)
      return {
        at,
        kind: 'kept-expiry',
        isMistake: true,
        cited: [next],
        explain: (step) =>
          `It takes the row but leaves \`${column}\` in the past, so step ${step} takes it again.`,
      };
  }
  return undefined;
}
