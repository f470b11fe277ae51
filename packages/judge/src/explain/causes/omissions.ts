/** The causes that need no race, because the design leaves something out or ignores a result. */
import { isEqual } from 'es-toolkit';
import { getContents } from '../../interpreter/world.ts';
import { endsFlow } from '../../notation/branches.ts';
import { findStore, findTable, listStatements } from '../../notation/names.ts';
import {
  flattenStatements,
  isTableStatement,
  listExpressions,
  listReferences,
} from '../../notation/queries.ts';
import { readsFrom } from '../relevance.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import { describeUnindexedRow } from '../unindexed-rows.ts';
import {
  type Cause,
  type Evidence,
  findArguments,
  findTableName,
  hasEffect,
  isConditional,
  isNewCall,
  isRefused,
  isSameRequest,
  isTableWrite,
  isUnchecked,
  listAttemptStatements,
  takesExit,
} from './evidence.ts';
import { isEffect, isUnconditional, listLaterStatements } from './kinds.ts';

/** Whether a branch tests only what earlier statements found, any of which is as likely to be the mistake. */
function testsOnlyResults({ event: { statement, run } }: StatementEvent): boolean {
  return (
    statement.verb === 'if' &&
    !listReferences('name', listExpressions(statement)).some((name) => name in run.start.names)
  );
}

/** A run takes an exit before a call that the rule looks for, and nothing else makes that call for its client. */
export function findSkippedCall(evidence: Evidence): Cause | undefined {
  const last = evidence.observed.at(-1);
  // A rule about a later refusal looks at calls only for what could excuse it.
  const isAboutRefusal = last?.phase === 'later' && last.event.kind === 'reply' && isRefused(evidence, last);
  if (evidence.rule.checked !== 'at the end' || isAboutRefusal) return undefined;
  for (const at of evidence.events.filter(isStatementEvent).filter(takesExit).toReversed()) {
    const { statement } = at.event;
    if (!endsFlow(statement.exit) || testsOnlyResults(at)) continue;
    const all = flattenStatements(at.attempt?.flow.statements ?? []);
    const skipped = all.slice(all.indexOf(statement) + flattenStatements([statement]).length);
    const made = evidence.observed
      .filter(isStatementEvent)
      .filter(({ attempt, event }) => attempt?.client === at.attempt?.client && event.isFound);
    const call = skipped.find(
      (one) =>
        one.verb === 'call' &&
        evidence.callNames.has(one.name) &&
        !made.some(({ event }) => event.statement.verb === 'call' && event.statement.name === one.name),
    );
    if (call && at.phase === 'clients')
      return {
        at,
        kind: lacksCompensation(evidence, at) ? 'missing-compensation' : undefined,
        cited: [],
        explain: () => `The run takes this exit, so it never reaches \`${call.text}\`.`,
      };
  }
  return undefined;
}

/** Whether a step fails after a call that the rule looks at, and its exit only ends the run. */
function lacksCompensation(evidence: Evidence, failed: StatementEvent): boolean {
  const { statement } = failed.event;
  return (
    isEffect(statement) &&
    !flattenStatements(statement.exit ?? []).some(isEffect) &&
    listAttemptStatements(evidence, failed).some(
      (one) => one.index < failed.index && isNewCall(one) && evidence.observed.includes(one),
    )
  );
}

/** The last work that the rule looks at makes a call, and then gives up at a write without undoing that call. */
export function findUncompensatedCall(evidence: Evidence): Cause | undefined {
  const call = evidence.observed.at(-1);
  if (!call || !isNewCall(call) || evidence.rule.checked !== 'at the end') return undefined;
  const at = listAttemptStatements(evidence, call).at(-1);
  if (!at || at.index <= call.index || !takesExit(at) || !lacksCompensation(evidence, at)) return undefined;
  const skipsCall = listLaterStatements(at.attempt?.flow, at.event.statement).some(
    (one) => one.verb === 'call' && evidence.callNames.has(one.name),
  );
  if (!skipsCall) return undefined;
  return {
    at,
    kind: 'missing-compensation',
    cited: [call],
    explain: (step) => `The run ends here, but nothing undoes the call in step ${step}.`,
  };
}

/** A call is taken for a repeat of one that another request made with different arguments. */
export function findSharedKey(evidence: Evidence): Cause | undefined {
  const calls = evidence.observed.filter(isStatementEvent);
  for (const at of calls.filter(({ event }) => event.note === 'repeated')) {
    const { statement, values } = at.event;
    const first = calls.find(
      (one) =>
        isNewCall(one) && one.event.statement === statement && isEqual(one.event.values?.key, values?.key),
    );
    if (first && values?.key !== undefined && !isEqual(first.event.values, values))
      return {
        at,
        kind: 'shared-key',
        cited: [first],
        explain: (step) => `This is a different call from the one in step ${step}, but it has the same key.`,
      };
  }
  return undefined;
}

/** The last call is taken for a repeat of another request's. Their arguments are equal, so only the key could differ. */
export function findCoarseKey(evidence: Evidence): Cause | undefined {
  const calls = evidence.observed.filter(isStatementEvent);
  const at = calls.at(-1);
  if (
    at?.event.statement.verb !== 'call' ||
    at.event.note !== 'repeated' ||
    !at.event.statement.idempotencyKey
  )
    return undefined;
  const { statement, values } = at.event;
  const first = calls.find(
    (one) => isNewCall(one) && one.event.statement === statement && isEqual(one.event.values, values),
  );
  // With a third request, the repeat may be right, and the call that is missing another one.
  const isPair = evidence.events.every(
    ({ attempt }) => !attempt || [first, at].some((one) => one?.attempt?.origin === attempt.origin),
  );
  if (!first || !isPair || first.attempt?.origin.flow !== at.attempt?.origin.flow) return undefined;
  const request = findArguments(evidence, at);
  if (!request || isSameRequest(evidence, first, at)) return undefined;
  // A call about something else than its request has got its values from an earlier mistake.
  if (Object.entries(values ?? {}).some(([name, value]) => name in request && !isEqual(request[name], value)))
    return undefined;
  return {
    at,
    kind: 'shared-key',
    cited: [first],
    explain: (step) =>
      `This call is for a different request from the one in step ${step}, but it has the same key.`,
  };
}

/** A request is refused halfway, and a later one reads what it had written by then. */
export function findPartialRefusal(evidence: Evidence): Cause | undefined {
  const statements = evidence.events.filter(isStatementEvent);
  for (const reply of evidence.events) {
    if (reply.event.kind !== 'reply' || reply.event.reply.status === 'ok') continue;
    const own = listAttemptStatements(evidence, reply);
    const at = own.findLast(takesExit);
    const write = own.filter(isTableWrite).findLast((one) => hasEffect(evidence, one));
    if (
      !at ||
      !write ||
      write.index > at.index ||
      !isEffect(at.event.statement) ||
      !isTableStatement(at.event.statement)
    )
      continue;
    const { design } = evidence.machine.program;
    const isSameStore =
      findStore(design, at.event.statement.table) === findStore(design, findTableName(write) ?? '');
    if (
      statements.some(
        (one) =>
          one.attempt !== reply.attempt && one.index > at.index && readsFrom(evidence.machine, one, write),
      )
    )
      return {
        at,
        kind: isSameStore ? 'partial-write' : 'missing-compensation',
        blamed: [write.event.statement],
        cited: [write],
        explain: (step) => `The request is refused here, but nothing undoes step ${step}.`,
      };
  }
  return undefined;
}

/** A query misses a row that its sparse index lacks. That may be intended, so it isn't blamed for a bug that takes a fault. */
export function findUnindexedRow({ machine, events, disturbances }: Evidence): Cause | undefined {
  if (disturbances.length > 0) return undefined;
  const at = events.findLast((one) => describeUnindexedRow(machine, one));
  return (
    at && {
      at,
      kind: 'sparse-index',
      blamed: isStatementEvent(at) ? [findTable(machine.program.design, findTableName(at) ?? '')] : [],
      cited: [],
      explain: () =>
        'This query reads a sparse index, which holds only the items that have a value in each of its columns.',
    }
  );
}

/** An update matches nothing, because its table has no rows at all, or none with its key. */
export function findMissingRow(evidence: Evidence, scope?: 'never created'): Cause | undefined {
  const { program, layout } = evidence.machine;
  const all = listStatements(program.design);
  const statements = evidence.events.filter(isStatementEvent);
  const at = statements.find((one) => {
    const { statement, isFound, violation } = one.event;
    if (statement.verb !== 'update' || isFound || violation) return false;
    const { table } = statement;
    if (scope)
      return (
        getContents(one.world, layout.getRows(table)).entries.length === 0 &&
        !all.some((other) => other.verb === 'insert' && other.table === table)
      );
    const isCreatedLater = statements.some(
      (other) => other.index > one.index && isTableWrite(other) && findTableName(other) === table,
    );
    return isUnchecked(one) && !isConditional(evidence, one) && !isCreatedLater;
  });
  return (
    at && {
      at,
      kind: 'missing-row',
      cited: [],
      explain: () =>
        scope
          ? `No flow ever inserts into \`${findTableName(at)}\`, so this update has no row to change.`
          : 'The row doesn’t exist, so this update changes nothing.',
    }
  );
}

/** An operation that never refuses may well mean its write to be skipped, as for an old version. */
const canRefuse = ({ machine }: Evidence, { attempt }: TraceEvent): boolean =>
  attempt?.flow.trigger.kind === 'operation' &&
  Boolean(machine.program.specification.operations[attempt.flow.trigger.operation]?.refusals?.length);

const IGNORED_WRITE = 'This write changes nothing, but the run goes on as if it had succeeded.';

/** The last request that the rule looks at ends with a write whose condition fails, and succeeds all the same. */
export function findMissingElse(evidence: Evidence): Cause | undefined {
  const reply = evidence.observed.at(-1);
  if (reply?.event.kind !== 'reply' || !canRefuse(evidence, reply) || isRefused(evidence, reply))
    return undefined;
  const at = evidence.trace
    .filter(isStatementEvent)
    .findLast((one) => one.attempt === reply.attempt && one.index < reply.index && findTableName(one));
  if (!at || at.event.isFound || !isEffect(at.event.statement)) return undefined;
  if (!isConditional(evidence, at) || !isUnchecked(at)) return undefined;
  return { at, kind: 'ignored-result', cited: [], explain: () => IGNORED_WRITE };
}

/** A run's last write is refused because of another client's, and the run goes on as if it had succeeded. */
export function findIgnoredResult(evidence: Evidence): Cause | undefined {
  // Nothing may depend on such a write, which is the bug, so it need not be among the relevant events.
  const statements = evidence.trace.filter(isStatementEvent);
  const isImmediate = evidence.rule.checked === 'at every step';
  for (const result of isImmediate
    ? evidence.observed.slice(-1)
    : evidence.observed.filter((one) => canRefuse(evidence, one))) {
    const own = statements.filter(({ attempt, index }) => attempt === result.attempt && index < result.index);
    // An insert that finds its key taken is often meant to do nothing, so it is blamed only for an immediate violation.
    const verbs = isImmediate ? ['insert', 'update'] : ['update'];
    const at = own.findLast(({ event }) => verbs.includes(event.statement.verb) && !event.isFound);
    if (!at || !isUnchecked(at) || isRefused(evidence, result)) continue;
    // A run may create a row if it is missing, and only then use it.
    const isUsed = own.some((one) => one.index > at.index && findTableName(one) === findTableName(at));
    const isContested = statements
      .filter(isTableWrite)
      .some(
        (one) => one.event.statement === at.event.statement && one.attempt?.client !== at.attempt?.client,
      );
    if (isContested && !isUsed)
      return {
        at,
        kind: 'ignored-result',
        cited: [],
        explain: () => IGNORED_WRITE,
      };
  }
  return undefined;
}

/** A third party refuses a call that the rule looks at, and the run goes on as if it had accepted. */
export function findIgnoredRefusal(evidence: Evidence): Cause | undefined {
  const at = evidence.observed
    .filter(isStatementEvent)
    .find(
      (one) =>
        !one.event.isFound &&
        !one.event.note &&
        isUnchecked(one) &&
        isUnconditional(one.attempt?.flow, one.event.statement),
    );
  return (
    at && {
      at,
      kind: 'ignored-result',
      cited: [],
      explain: () => 'The call is refused, but the run goes on as if it had succeeded.',
    }
  );
}
