import { cancelTimer, recordSample, saveToDisk, send, setStateLabel, setTimer, US_PER_MS } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import {
  type DbInstanceEffects,
  type DbInstanceHandlerResult,
  type DbInstanceRules,
  type DbInstanceState,
  type DbInstanceTimer,
  getDbInstanceStateToPersist,
  getNonWriterRoleName,
  showInstanceRole,
} from './instance.ts';
import { mergeShippedRecords, type WriteAheadLog } from './log.ts';
import { canAcceptWrites, stepDownAsPrimary } from './primary.ts';
import type { RdsMessage, RdsNodeContext } from './protocol.ts';

/** While another instance is the writer, an instance receives the log, applies it, and may serve reads. */

/** Moves the instance to the given generation if it is newer than its own. */
export const adoptNewerDbGeneration = (state: DbInstanceState, generation: number): DbInstanceState =>
  generation > state.disk.generation ? { ...state, disk: { ...state.disk, generation } } : state;

/** Adopts the control plane's list of in-sync instances if it belongs to a newer view. */
export const adoptInSyncSet = (
  state: DbInstanceState,
  message: { view: number; inSync: readonly string[] },
): DbInstanceState =>
  message.view > state.disk.viewNumber
    ? { ...state, disk: { ...state.disk, viewNumber: message.view, inSyncReplicas: message.inSync } }
    : state;

/** Schedules the next log record. Readers and read replicas apply transactions one at a time. */
export function scheduleLogApply(state: DbInstanceState, ctx: RdsNodeContext): DbInstanceEffects {
  if (state.appliedLsn >= state.disk.log.length || getNonWriterRoleName(ctx.nodeId, ctx.params) === 'standby')
    return [];
  const { transactionCount } = getElementOrThrow(state.disk.log, state.appliedLsn);
  return [setTimer('apply', transactionCount === 0 ? 0 : ctx.sampleUs(ctx.params.apply) * transactionCount)];
}

export const demoteIfPrimary = (state: DbInstanceState, ctx: RdsNodeContext): DbInstanceHandlerResult =>
  state.role === 'primary' ? stepDownAsPrimary(state, ctx, 'replica') : [state];

/**
 * Stores log records from the writer. A writer from an older generation is notified that it has been
 * replaced.
 */
export function storeShippedLogRecords(
  state: DbInstanceState,
  message: Extract<RdsMessage, { type: 'Ship' }>,
  from: string,
  ctx: RdsNodeContext,
  rules: DbInstanceRules,
): DbInstanceHandlerResult {
  if (message.generation < state.disk.generation)
    return [
      state,
      send(
        from,
        { type: 'Ack', generation: state.disk.generation, lsn: 0, isAccepted: false },
        'stale generation',
      ),
    ];
  if (state.role === 'primary' && message.generation === state.disk.generation) return [state];
  const [demoted, ...demotionEffects] = demoteIfPrimary(
    adoptNewerDbGeneration(state, message.generation),
    ctx,
  );
  const role =
    demoted.role === 'promoting' && message.generation === state.disk.generation ? demoted.role : 'replica';
  const merged = mergeShippedRecords(demoted.disk.log, message, rules);
  const isUnchanged = merged.log === demoted.disk.log;
  const disk = isUnchanged ? demoted.disk : { ...demoted.disk, log: merged.log, wasPrimary: false };
  const next: DbInstanceState = {
    ...demoted,
    role,
    disk,
    flushedLsn: merged.log.length,
    appliedLsn: Math.min(demoted.appliedLsn, merged.log.length),
    lastHeardUs: { ...demoted.lastHeardUs, [from]: ctx.uptimeUs },
    writerLsn: message.writerLsn,
  };
  return [
    next,
    ...demotionEffects,
    ...(role !== state.role ? [...showInstanceRole(next, ctx), cancelTimer<DbInstanceTimer>('hello')] : []),
    ...(state.appliedLsn >= state.disk.log.length ? scheduleLogApply(next, ctx) : []),
    saveToDisk(getDbInstanceStateToPersist(next, ctx.params)),
    send(
      from,
      { type: 'Ack', generation: message.generation, lsn: merged.lsn, isAccepted: merged.isAccepted },
      merged.isAccepted ? '' : `from ${merged.lsn}`,
    ),
  ];
}

/** Returns a row's value as of the given log position. */
function readRowAt(log: WriteAheadLog, until: number, key: string): { value: number | null; lsn: number } {
  for (let i = Math.min(until, log.length) - 1; i >= 0; i--) {
    const record = getElementOrThrow(log, i);
    if (record.key === key) return { value: record.value, lsn: record.lsn };
  }
  return { value: null, lsn: 0 };
}

/** Returns the row, or rejects the read if this instance may not serve reads. */
export function serveOrRefuseRowRead(
  state: DbInstanceState,
  message: Extract<RdsMessage, { type: 'Read' }>,
  from: string,
  ctx: RdsNodeContext,
  rules: DbInstanceRules,
): DbInstanceHandlerResult {
  const roleName = state.role === 'primary' ? 'primary' : getNonWriterRoleName(ctx.nodeId, ctx.params);
  const canServe =
    state.role === 'primary'
      ? canAcceptWrites(state, ctx, rules)
      : (state.role === 'replica' || state.role === 'promoting') &&
        (roleName !== 'standby' || !rules.standbyRejectsReads);
  if (!canServe)
    return [state, send(from, { type: 'Refused', op: message.op, isInDoubt: false }, 'not readable')];
  const applied = rules.appliesLogBeforeOpening
    ? state.committedLsn
    : Math.min(state.committedLsn, state.appliedLsn);
  const until =
    state.role === 'primary' ? applied : roleName === 'standby' ? state.disk.log.length : state.appliedLsn;
  const found = readRowAt(state.disk.log, until, message.key);
  return [
    { ...state, lastRead: { roleName, operationId: message.op } },
    send(from, { type: 'Value', op: message.op, ...found }, `LSN ${found.lsn}`),
  ];
}

/** Above this lag, the diagram marks a replica as behind. */
const HIGH_LAG_SECONDS = 4;

/** Samples ReplicaLag, which is how far this instance is behind the writer. */
export function measureReplicaLag(state: DbInstanceState, ctx: RdsNodeContext): DbInstanceHandlerResult {
  const params = ctx.params;
  const lagTimer = setTimer<DbInstanceTimer>('lag', params.tick * US_PER_MS);
  const name = getNonWriterRoleName(ctx.nodeId, params);
  if (state.role === 'primary' || name === 'standby') return [state, lagTimer];
  const lastAppliedAtUs = state.disk.log[state.appliedLsn - 1]?.at ?? 0;
  const lagUs =
    state.appliedLsn >= state.writerLsn
      ? 0
      : Math.max(0, ctx.uptimeUs - lastAppliedAtUs - params.tick * US_PER_MS);
  const lagSeconds = Math.round(lagUs / 1e5) / 10;
  // A reader that keeps up gets no line in the chart.
  const shouldSample = name === 'read replica' || lagSeconds > 0 || state.lagSeconds > 0;
  const isFarBehind = lagSeconds > HIGH_LAG_SECONDS;
  const hasStatusChanged = isFarBehind !== state.lagSeconds > HIGH_LAG_SECONDS && state.role === 'replica';
  return [
    lagSeconds === state.lagSeconds ? state : { ...state, lagSeconds },
    ...(shouldSample ? [recordSample(`lag ${ctx.nodeId}`, lagSeconds)] : []),
    ...(hasStatusChanged ? [setStateLabel(isFarBehind ? 'behind' : name)] : []),
    lagTimer,
  ];
}
