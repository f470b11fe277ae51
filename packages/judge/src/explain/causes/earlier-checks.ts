/** The cause in which nothing overlaps, but an effect relies on a check from an earlier run that no longer holds. */
import { compact, isEqual } from 'es-toolkit';
import { listLookupColumns } from '../../notation/access.ts';
import { getTable } from '../../notation/names.ts';
import { listConjuncts, toRowQuery } from '../../notation/queries.ts';
import type { Condition } from '../../notation/syntax.ts';
import { readsFrom } from '../relevance.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import { findSender, listGuards, listInputs } from './data-flow.ts';
import {
  type Cause,
  type Evidence,
  findCommit,
  findTableName,
  hasEffect,
  isNewCall,
  isRead,
  isRefused,
  isTableWrite,
  isUnchecked,
  listAttemptStatements,
  type Read,
  readCommitted,
} from './evidence.ts';

/** Lists one event of each earlier run that this one carries on: by a message, or by a row of the same client. */
function listEarlierRuns(evidence: Evidence, effect: TraceEvent): StatementEvent[] {
  const sender = findSender(evidence, effect);
  if (sender) return [sender, ...listEarlierRuns(evidence, sender)];
  const client = effect.attempt?.client;
  return listAttemptStatements(evidence, effect)
    .flatMap((one) => listInputs(evidence, one))
    .filter(({ attempt }) => client && attempt?.client === client && attempt.flow !== effect.attempt?.flow);
}

/** Returns the query of a timer as a read of the one row that it has picked up. */
function findTimerCheck(evidence: Evidence, { attempt }: TraceEvent): Read | undefined {
  const start = evidence.events.find((one) => one.attempt === attempt && one.event.kind === 'start');
  const query = attempt && toRowQuery(attempt.flow);
  if (!query || start?.event.kind !== 'start') return undefined;
  const { run } = start.event;
  const lookups = getTable(evidence.machine.program.design, query.table)
    .key.filter((name) => name in run.names)
    .map(
      (name): Condition => ({
        kind: 'comparison',
        left: { kind: 'column', name },
        operator: '=',
        right: [{ kind: 'name', name }],
      }),
    );
  const where: Condition = { kind: 'and', operands: [...lookups, ...listConjuncts(query.where)] };
  return { ...start, event: { kind: 'statement', run, statement: { ...query, where }, isFound: true } };
}

/** Lists the reads that let a run go on: those with an exit, those that a branch tests, and a timer's own query. */
function listChecks(evidence: Evidence, end: TraceEvent): Read[] {
  const guards = listGuards(evidence, end);
  const reads = [...guards, ...guards.flatMap((one) => listInputs(evidence, one))]
    .filter(isRead)
    .filter(({ attempt }) => attempt === end.attempt);
  return compact([...reads, findTimerCheck(evidence, end)]);
}

/**
 * Lists a check, and its lookup with each of its other conditions alone. The run itself often makes one of them false,
 * as when it moves a due time, which would hide that someone else has made another false.
 */
function splitCheck(check: Read): Read[] {
  const { statement } = check.event;
  const conjuncts = listConjuncts(statement.where);
  const lookups = conjuncts.filter((one) => listLookupColumns(one).length > 0);
  const others =
    lookups.length > 0 && check.event.isFound ? conjuncts.filter((one) => !lookups.includes(one)) : [];
  return [
    check,
    ...others.map((one) => ({
      ...check,
      event: {
        ...check.event,
        statement: {
          ...statement,
          outputs: [],
          where: { kind: 'and' as const, operands: [...lookups, one] },
        },
      },
    })),
  ];
}

/** Returns the write by other work after which a check would turn out differently, if it still would at the effect. */
function findInvalidation(evidence: Evidence, check: Read, effect: TraceEvent): StatementEvent | undefined {
  const now = evidence.machine.layout.getTime(check.world);
  return evidence.events.filter(isTableWrite).find((write) => {
    const commit = findCommit(evidence, write);
    if (!commit || write.index < check.index || commit.index > effect.index) return false;
    if ([check, effect].some(({ attempt }) => attempt?.origin === write.attempt?.origin)) return false;
    if (findTableName(write) !== check.event.statement.table) return false;
    return splitCheck(check).some((part) => {
      const [checked, before, after, last] = [
        check.world,
        commit.world,
        commit.move.state.world,
        effect.world,
      ].map((world) => readCommitted(evidence, part, world, now));
      if (checked?.isFound !== check.event.isFound) return false;
      return isEqual(checked, before) && !isEqual(before, after) && !isEqual(checked, last);
    });
  });
}

/** A check is made before a message waits or in an earlier request, its rows change, and the effect goes ahead. */
export function findUnrepeatedCheck(evidence: Evidence): Cause | undefined {
  const last = evidence.observed.at(-1);
  if (!last || isRefused(evidence, last)) return undefined;
  const at = isNewCall(last)
    ? last
    : listAttemptStatements(evidence, last).findLast((one) => hasEffect(evidence, one));
  if (!at) return undefined;
  for (const earlier of listEarlierRuns(evidence, at))
    for (const check of listChecks(evidence, earlier)) {
      const change = findInvalidation(evidence, check, at);
      const commit = change && findCommit(evidence, change);
      if (!commit) continue;
      const isSeen = evidence.events
        .filter(isStatementEvent)
        .filter((one) => one.attempt?.origin === at.attempt?.origin && one.index <= at.index)
        .some((one) => (isRead(one) || !isUnchecked(one)) && readsFrom(evidence.machine, one, commit));
      if (isSeen) continue;
      // A timer's check stands in for the event at which its run starts.
      const step = evidence.events.find(({ index }) => index === check.index) ?? check;
      const senders = listEarlierRuns(evidence, at).filter(({ event }) => event.statement.verb === 'send');
      return {
        at,
        kind: 'check-then-act',
        blamed: [
          check.event.statement,
          ...[change, ...senders].map(({ event }) => event.statement),
          ...listGuards(evidence, at).map(({ event }) => event.statement),
        ],
        cited: [step, change],
        explain: (checked, changed) =>
          `Step ${changed} has changed what step ${checked} checked, and this run doesn’t check it again.`,
      };
    }
  return undefined;
}
