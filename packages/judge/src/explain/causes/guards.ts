/** The causes in which requests take turns, and a write or a call goes ahead because nothing guards it. */
import { isEqual } from 'es-toolkit';
import { getAddress } from '../../interpreter/storage.ts';
import { listLookupColumns } from '../../notation/access.ts';
import { getTable } from '../../notation/names.ts';
import {
  addsToColumn,
  isTableStatement,
  listAssignments,
  listTestedColumns,
} from '../../notation/queries.ts';
import { formatValue } from '../stored-values.ts';
import { isStatementEvent, type StatementEvent } from '../trace.ts';
import {
  type Cause,
  type Evidence,
  findRow,
  findTableName,
  findVictim,
  isConditional,
  isNewCall,
  isRead,
  isSameRequest,
  isTableWrite,
  listAttemptStatements,
  listRowWriters,
} from './evidence.ts';
import { isRequest } from './kinds.ts';

/** Lists the columns that a write sets to a fixed word, as in `state = 'free'`. */
const listStates = ({ event }: StatementEvent) =>
  listAssignments(event.statement).flatMap(({ column, value }) =>
    value.kind === 'literal' && typeof value.value === 'string' ? { column, state: value.value } : [],
  );

const testsColumn = ({ event: { statement } }: StatementEvent, column: string): boolean =>
  isTableStatement(statement) && listTestedColumns(statement.where).includes(column);

/** An update sets a row's state without looking at it, after another request has moved the row on. */
export function findMissingStateCheck(evidence: Evidence): Cause | undefined {
  for (const at of evidence.events.filter(isTableWrite).toReversed()) {
    const writers = listRowWriters(evidence, at);
    const change = writers.at(-1);
    if (at.event.statement.verb !== 'update' || change?.event.statement.verb !== 'update') continue;
    if (change.attempt?.origin === at.attempt?.origin) continue;
    const own = listAttemptStatements(evidence, at).filter(
      (one) => one.index <= at.index && findTableName(one) === findTableName(at),
    );
    const victim = findVictim(evidence, at);
    // Any update changes a state. It is wrong if it belongs to an earlier stage of the row, or if a lookup then finds the row.
    const isLate = !isRequest(at) && writers.some(({ attempt }) => attempt?.origin === at.attempt?.origin);
    const isShown = victim && isRead(victim) && listLookupColumns(victim.event.statement.where).length > 0;
    if (!victim?.event.isFound || !(isLate || isShown) || own.some(isRead)) continue;
    for (const { column, state } of listStates(at)) {
      const old = listStates(change).find((one) => one.column === column && one.state !== state);
      if (old && testsColumn(victim, column) && !own.some((one) => testsColumn(one, column)))
        return {
          at,
          kind: 'overwrite',
          isMistake: true,
          cited: [change, victim],
          explain: (step) =>
            `It doesn’t check \`${column}\`, so it replaces the ${formatValue(old.state)} of step ${step}.`,
        };
    }
  }
  return undefined;
}

/** The run that breaks the rule subtracts from a column without a condition, and takes it below zero. */
export function findOverdraft(evidence: Evidence): Cause | undefined {
  const last = evidence.observed.at(-1);
  for (const at of last ? listAttemptStatements(evidence, last).filter(isTableWrite) : []) {
    const { statement, writtenRows: [row] = [] } = at.event;
    if (statement.verb !== 'update' || !row || isConditional(evidence, at)) continue;
    const address = getAddress(getTable(evidence.machine.program.design, statement.table), row);
    const old = findRow(evidence, address, at.world);
    const { column } =
      statement.values.find(
        (one) =>
          addsToColumn(one.value, one.column) &&
          Number(row[one.column]) < 0 &&
          Number(old?.[one.column]) >= 0,
      ) ?? {};
    if (column && statement.outputs.length === 0)
      return { at, cited: [], explain: () => `Nothing here keeps \`${column}\` from going below zero.` };
  }
  return undefined;
}

/** The last call repeats one that other work has made, because it lacks a key or a repeated request was stored as a new one. */
export function findSecondCall(evidence: Evidence): Cause | undefined {
  const calls = evidence.observed.filter(isStatementEvent).filter(isNewCall);
  const call = calls.at(-1);
  if (call?.event.statement.verb !== 'call' || call !== evidence.observed.at(-1)) return undefined;
  const { statement, values } = call.event;
  const first = calls.find(
    (one) => one !== call && one.event.statement === statement && isEqual(one.event.values, values),
  );
  if (!first) return undefined;
  const { design, specification } = evidence.machine.program;
  if (specification.calls?.[statement.name]?.deduplicates === 'by key' && !statement.idempotencyKey)
    return {
      at: call,
      cited: [first],
      explain: (step) =>
        `It repeats step ${step}, and both take effect, because the call has no \`idempotency key\`.`,
    };
  const [original, at] = [first, call].map(({ attempt }) =>
    evidence.events.filter(isTableWrite).find((one) => one.attempt?.origin === attempt?.origin),
  );
  if (!original || at?.event.statement.verb !== 'insert' || at.index > call.index) return undefined;
  const table = getTable(design, at.event.statement.table);
  const column = table.key.find((name) => !isEqual(original.event.values?.[name], at.event.values?.[name]));
  if (!column || original.event.statement !== at.event.statement || !isSameRequest(evidence, original, at))
    return undefined;
  return {
    at,
    kind: 'unsafe-retry',
    blamed: [table],
    cited: [original, first, call],
    explain: (step) =>
      `An equal request did this in step ${step}, but \`${column}\` differs, so it adds a second row.`,
  };
}
