/**
 * Finds the events that matter to a violation. It is a backward slice (Weiser 1984) from the replies and calls that the
 * broken rule looked at.
 *
 * Many violations are about work that was never done, which no read leads back to. So statements are chosen by what they
 * could affect, as the design's text shows, and only whole requests are left out by what they did affect.
 */

import type { Machine } from '../interpreter/machine.ts';
import type { Program } from '../interpreter/program.ts';
import { getContents, type Part, toRecord, type World } from '../interpreter/world.ts';
import { findCache, getTable, listCacheChain } from '../notation/names.ts';
import { flattenStatements, isTableStatement } from '../notation/queries.ts';
import type { Flow, Statement } from '../notation/syntax.ts';
import { getReplyKey, History } from '../problem/history.ts';
import type { Finding, Rule } from '../problem/specification.ts';
import { isEffect } from './causes/kinds.ts';
import { isStatementEvent, listWrittenCells, type Origin, type TraceEvent } from './trace.ts';

export interface Relevance {
  /** The replies and calls that the rule looked at. */
  readonly observed: readonly TraceEvent[];
  /** The names of the calls that it asked about, whether or not they were made. */
  readonly callNames: ReadonlySet<string>;
  /** The statements that could affect them, whether or not they ran. */
  readonly statements: ReadonlySet<Statement>;
  readonly trace: readonly TraceEvent[];
  /** The events of the trace that matter, in order. */
  readonly events: readonly TraceEvent[];
}

/** Checks the rule again, and records the keys of the replies and the names of the calls that it asks for. */
function recordObservations({ layout, environment }: Machine, rule: Rule, world: World) {
  const replyKeys = new Set<string | symbol>();
  const callNames = new Set<string>();
  const replies = new Proxy(toRecord(getContents(world, layout.replies).entries), {
    get(target, key) {
      replyKeys.add(key);
      return Reflect.get(target, key);
    },
  });
  const calls = toRecord(getContents(world, layout.calls).entries);
  const history = new History({ replies, calls }, environment.getFields);
  const listCalls = history.listCalls.bind(history);
  history.listCalls = (name, subject) => {
    callNames.add(name);
    return listCalls(name, subject);
  };
  rule.findViolation(history);
  return { replyKeys, callNames };
}

/** Returns the table, cache, queue or call that a statement can change. A `select` fills a cache. */
function findTarget({ design }: Program, statement: Statement): string | undefined {
  if (statement.verb === 'send') return statement.queue;
  if (statement.verb === 'call') return statement.name;
  if (!isTableStatement(statement)) return undefined;
  return statement.verb !== 'select' || findCache(design, statement.table) ? statement.table : undefined;
}

/** Lists what the result of a statement depends on. */
function listSources({ design, specification: { calls = {} } }: Program, statement: Statement): string[] {
  if (statement.verb === 'send') return statement.command ? [statement.queue] : [];
  if (statement.verb === 'call') return calls[statement.name]?.answer ? Object.keys(calls) : [];
  if (!isTableStatement(statement)) return [];
  const caches = listCacheChain(design, statement.table).map(({ name }) => name);
  const { name, loadedFrom } = getTable(design, statement.table);
  return [...caches, name, ...(loadedFrom ? [loadedFrom] : [])];
}

const listFlowSources = ({ trigger, forEachRow }: Flow): string[] =>
  [
    trigger.kind === 'message' && trigger.queue,
    trigger.kind === 'change' && trigger.table,
    forEachRow?.table,
  ].flatMap((name) => name || []);

/** Whether the statements that follow can tell how this one turned out. */
function hasResult({ specification }: Program, statement: Statement, next: Statement | undefined): boolean {
  if (statement.exit || statement.onTimeout || statement.verb === 'wait' || next?.verb === 'if') return true;
  if (statement.verb === 'call') return specification.calls?.[statement.name]?.returns !== undefined;
  return (
    statement.verb === 'select' ||
    statement.verb === 'compute' ||
    ('outputs' in statement && statement.outputs.length > 0)
  );
}

/** Returns the statements that could affect these calls and tables, or the replies of these flows, and the flows that have any. */
function sliceDesign(program: Program, names: Iterable<string>, replyingFlows: ReadonlySet<Flow>) {
  const targets = new Set<string | undefined>(names);
  const statements = new Set<Statement>();
  const flows = new Set(replyingFlows);
  for (let size = -1; size < targets.size; ) {
    size = targets.size;
    for (const flow of program.design.flows) {
      const all = flattenStatements(flow.statements);
      const reachesTarget = (statement: Statement) =>
        statement.verb === 'return' ? replyingFlows.has(flow) : targets.has(findTarget(program, statement));
      // An exit later in the same transaction can still undo an effect.
      const transactions = all.flatMap((one) =>
        one.verb === 'transaction' ? [flattenStatements(one.statements)] : [],
      );
      const undoable = transactions.filter((statements) => statements.some(reachesTarget)).flat();
      const lastEffect = all.findLastIndex((one) => reachesTarget(one) || undoable.includes(one));
      if (lastEffect === -1) continue;
      flows.add(flow);
      for (const source of listFlowSources(flow)) targets.add(source);
      // Any later step of a workflow can lead back to a compensation.
      for (const [index, statement] of (flow.workflow ? all : all.slice(0, lastEffect + 1)).entries()) {
        if (!reachesTarget(statement) && !hasResult(program, statement, all[index + 1])) continue;
        statements.add(statement);
        for (const source of listSources(program, statement)) targets.add(source);
      }
    }
  }
  return { statements, flows };
}

/** Whether a later event read a row or a cache entry that an earlier one wrote. */
export function readsFrom(machine: Machine, reader: TraceEvent, writer: TraceEvent): boolean {
  if (reader.index < writer.index || !('run' in reader.event)) return false;
  const stores: Part[] = [...machine.layout.tables.values(), machine.layout.cached];
  const written = listWrittenCells(writer).filter(({ part }) => stores.includes(part));
  if (written.length === 0) return false;
  const reads = machine.listReads(reader.world, reader.event.run);
  return written.some((cell) => reads.includes(cell) || reads.includes(cell.part));
}

/**
 * @param trace It must end in the state in which the rule is broken.
 * @param disturbances The violation needs all of them, because the search tries runs with fewer first.
 */
export function findRelevantEvents(
  machine: Machine,
  { rule, finding }: { readonly rule: Rule; readonly finding?: Finding },
  trace: readonly TraceEvent[],
  disturbances: readonly TraceEvent[],
): Relevance {
  const { program, environment, initialState } = machine;
  const { world } = trace.at(-1)?.move.state ?? initialState;
  const { replyKeys, callNames } = finding
    ? { replyKeys: new Set(finding.replyKeys), callNames: new Set(finding.callNames) }
    : recordObservations(machine, rule, world);
  const isObservedRequest = ({ event }: TraceEvent) => {
    const request = 'run' in event && event.run.request && environment.findRequest(event.run.request);
    return request ? replyKeys.has(getReplyKey(request.client, request.as)) : false;
  };
  const observed = trace.filter((one) =>
    one.event.kind === 'statement' && one.event.statement.verb === 'call'
      ? callNames.has(one.event.statement.name)
      : one.event.kind === 'reply' && isObservedRequest(one),
  );
  const listAttempts = (events: readonly TraceEvent[]) => events.flatMap(({ attempt }) => attempt ?? []);
  // The scenario is about its concurrent requests. And a client sends a request only if the one before succeeded.
  const findScript = ({ event }: TraceEvent) => ('run' in event ? event.run.request?.script : undefined);
  const requests = trace.filter(findScript);
  const neededRequests = requests.filter(
    (one) =>
      one.phase === 'clients' ||
      requests.some(
        (next) => next.index >= one.index && findScript(next) === findScript(one) && isObservedRequest(next),
      ),
  );
  const needed = listAttempts([...neededRequests, ...disturbances]);
  const { statements, flows } = sliceDesign(
    program,
    [...callNames, ...(finding?.tables ?? [])],
    new Set(needed.map(({ flow }) => flow)),
  );
  // A violation that nothing handles keeps the later steps from running.
  for (const { event } of trace)
    if (event.kind === 'statement' && event.violation) statements.add(event.statement);
  const candidates = trace.filter(
    ({ event, attempt }) =>
      !attempt ||
      (flows.has(attempt.flow) &&
        (!('statement' in event) ||
          event.kind === 'reply' ||
          event.kind === 'timestamp' ||
          statements.has(event.statement))),
  );

  // A timer stays, and so does a later request, if it could have done what is missing.
  const origins = new Set([...needed, ...listAttempts(observed)].map(({ origin }) => origin));
  const allOrigins = [...new Set(listAttempts(trace).map(({ origin }) => origin))];
  const canAct = ({ flow }: Origin) =>
    flattenStatements(flow.statements).some(
      (one) => one.verb !== 'select' && statements.has(one) && findTarget(program, one),
    );
  for (const origin of allOrigins)
    if (!origin.client || (origin.phase === 'later' && canAct(origin))) origins.add(origin);
  // An earlier request stays if it is by one of the same clients, because the mistake may be that nothing reads it.
  const clients = new Set([...origins].map(({ client }) => client));
  for (const origin of allOrigins)
    if (origin.phase === 'before' && clients.has(origin.client)) origins.add(origin);

  const listKept = () => candidates.filter(({ attempt }) => !attempt || origins.has(attempt.origin));
  for (const writer of candidates.toReversed()) {
    const origin = writer.attempt?.origin;
    if (origin && !origins.has(origin) && listKept().some((reader) => readsFrom(machine, reader, writer)))
      origins.add(origin);
  }
  return { observed, callNames, statements, trace, events: listKept() };
}

/**
 * Returns the reply or the call that completes the evidence against a design. There is none if the rule may be missing
 * something that never happened, such as a call or the reply to a request that is still being retried.
 */
export function findSymptom({ observed, callNames, trace }: Relevance, rule: Rule): TraceEvent | undefined {
  const last = observed.at(-1);
  if (!last) return undefined;
  const lastMove = trace.at(-1)?.move;
  if (rule.checked === 'at every step') return last.move === lastMove ? last : undefined;
  if (last.event.kind !== 'reply') return undefined;
  if (lastMove?.state.runs.some(({ value }) => value.request && !value.hasReplied)) return undefined;
  const isOutcome = last.phase === 'later' ? last.event.reply.values.length > 0 : last === trace.at(-1);
  return callNames.size === 0 || isOutcome ? last : undefined;
}

/**
 * Lists the runs of each write that fails in a request or a handler that the rule looked at. The slice lacks such a
 * write if nothing depends on its result, which may be the very mistake.
 */
export function listIgnoredWrites({ trace, observed }: Relevance): TraceEvent[] {
  const writes = trace
    .filter(isStatementEvent)
    .filter(
      (one) => isEffect(one.event.statement) && observed.some(({ attempt }) => attempt === one.attempt),
    );
  const failed = new Set(writes.flatMap(({ event }) => (event.isFound ? [] : event.statement)));
  return writes.filter(({ event }) => failed.has(event.statement));
}

/** Lists the background flows that could have affected the rule, but that nothing has set off. */
export function listIdleFlows({ program }: Machine, { trace, statements }: Relevance): Flow[] {
  const pending = trace.at(-1)?.move.state.runs ?? [];
  return program.design.flows.filter(
    (flow, index) =>
      flow.trigger.kind !== 'operation' &&
      !trace.some(({ attempt }) => attempt?.flow === flow) &&
      !pending.some(({ value }) => value.flow === index) &&
      flattenStatements(flow.statements).some((one) => statements.has(one)),
  );
}
