/** Tells apart the bugs that leave the same pattern in a trace, by what the design's statements are. */

import { findLag } from '../../catalog/contracts.ts';
import { listManualFills } from '../../notation/manual-caches.ts';
import { findCache, findStore } from '../../notation/names.ts';
import {
  flattenStatements,
  isTableStatement,
  listAssignments,
  listReferences,
} from '../../notation/queries.ts';
import type { Flow, FlowDesign, Statement, StatementOf } from '../../notation/syntax.ts';
import type { CauseKind } from '../../verdict/bugs.ts';
import type { DesignMistake, TestFailure } from '../../verdict/index.ts';
import type { StatementEvent, TraceEvent } from '../trace.ts';

const CLASSES: readonly (readonly [DesignMistake, readonly CauseKind[]])[] = [
  ['race', ['check-then-act', 'lost-update', 'missing-row-lock', 'write-skew', 'read-skew']],
  ['repeated-request', ['unsafe-retry', 'new-key-retry', 'refused-retry']],
  ['repeated-message', ['duplicate-delivery']],
  ['partial-failure', ['early-mark', 'early-reply', 'dual-write', 'unknown-outcome', 'timeout-as-failure']],
  ['lost-lease', ['unfenced-lease']],
  ['stale-read', ['replica-lag', 'eventual-read', 'index-lag', 'search-lag']],
  ['stale-cache', ['stale-cache', 'stale-refill', 'lost-invalidation']],
  ['lost-server', ['failover-loss']],
];

/** Returns the fields of a failure that say what its cause is. */
export const describeKind = (
  causeKind: CauseKind | undefined,
): Pick<TestFailure, 'causeKind' | 'mistake'> => ({
  causeKind,
  mistake: causeKind && CLASSES.find(([, kinds]) => kinds.includes(causeKind))?.[0],
});

/** Whether a statement changes something outside its run. */
export const isEffect = (statement: Statement): boolean =>
  ['insert', 'update', 'delete', 'send', 'call'].includes(statement.verb);

/** Lists the statements of a flow that come after one and its exit. */
export function listLaterStatements(flow: Flow | undefined, statement: Statement): Statement[] {
  const all = flattenStatements(flow?.statements ?? []);
  const exit = flattenStatements([...(statement.exit ?? []), ...(statement.onTimeout ?? [])]);
  return all.slice(all.indexOf(statement) + 1).filter((one) => !exit.includes(one));
}

export const isInTransaction = ({ attempt, event }: StatementEvent): boolean =>
  flattenStatements(attempt?.flow.statements ?? []).some(
    (one) => one.verb === 'transaction' && flattenStatements(one.statements).includes(event.statement),
  );

/** Whether a statement is in none of its flow's branches. */
export const isUnconditional = (flow: Flow | undefined, statement: Statement): boolean =>
  (flow?.statements ?? []).some(
    (one) => one === statement || (one.verb === 'transaction' && one.statements.includes(statement)),
  );

export const isRequest = ({ attempt }: TraceEvent): boolean => attempt?.flow.trigger.kind === 'operation';

/** Names the bug of work that takes effect twice. */
export const classifyRepeat = (one: TraceEvent): CauseKind =>
  isRequest(one) ? 'unsafe-retry' : 'duplicate-delivery';

/** Whether a statement changes a cache, or a table that some flow fills like one. */
export const changesCache = (design: FlowDesign, statement: Statement): boolean =>
  isTableStatement(statement) &&
  statement.verb !== 'select' &&
  (findCache(design, statement.table) !== undefined ||
    (['redis', 'local'].includes(findStore(design, statement.table)?.type ?? '') &&
      design.flows.some((flow) =>
        listManualFills(design, flow).some(({ table }) => table === statement.table),
      )));

/**
 * Names the bug of work that stopped between two of its effects.
 *
 * @param isRetryStopped Whether the work ran again, and stopped because of what it had done.
 */
export function classifyGap(
  design: FlowDesign,
  done: StatementEvent,
  missing: Statement,
  isRetryStopped: boolean,
): CauseKind {
  const { statement } = done.event;
  if (changesCache(design, missing)) return 'lost-invalidation';
  if (missing.verb === 'send' || !isTableStatement(statement)) return 'dual-write';
  if (isRetryStopped || (missing.verb === 'call' && !isRequest(done))) return 'early-mark';
  return isTableStatement(missing) && findStore(design, missing.table) === findStore(design, statement.table)
    ? 'partial-write'
    : 'dual-write';
}

const LAG_KINDS = {
  replica: 'replica-lag',
  'search index': 'search-lag',
  'global index': 'index-lag',
  'plain read': 'eventual-read',
} as const;

/** Names the kind of copy that a read got an old value from. */
export function classifyStaleRead(design: FlowDesign, { event }: StatementEvent): CauseKind | undefined {
  const { statement, note } = event;
  if (note === 'cache hit' || note === 'outdated cache hit') return 'stale-cache';
  if (note !== 'stale' || statement.verb !== 'select') return undefined;
  const lag = findLag(design, statement);
  return lag && LAG_KINDS[lag];
}

/** Whether a write stores a value that is computed from a read's result. */
export function writesBack(flow: Flow | undefined, read: StatementOf<'select'>, write: Statement): boolean {
  const names = new Set(read.outputs.map(({ name }) => name));
  for (const one of listLaterStatements(flow, read))
    if (one.verb === 'compute')
      for (const { name, value } of one.results)
        if (listReferences('name', [value]).some((used) => names.has(used))) names.add(name);
  const columns = read.outputs.map(({ column }) => column);
  const isSameTable = isTableStatement(write) && write.table === read.table;
  return listAssignments(write).some(
    ({ column, value }) =>
      listReferences('name', [value]).some((used) => names.has(used)) &&
      (isSameTable ? columns.includes(column) : read.outputs.some(({ aggregate }) => aggregate)),
  );
}

/** Names the bug that a fault exposes by itself. A crash or a pause can expose many, so it names none. */
export function classifyDisturbance(one: TraceEvent): CauseKind | undefined {
  switch (one.event.kind) {
    case 'slow clock':
      return 'clock-skew';
    case 'collision':
      return 'id-collision';
    case 'lose lease':
      return 'unfenced-lease';
    case 'lose last write':
    case 'lose all writes':
      return 'failover-loss';
    case 'rebalance':
    case 'instance crash':
      return 'local-state';
    case 'duplicate':
      return classifyRepeat(one);
    default:
      return undefined;
  }
}
