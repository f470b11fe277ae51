import { addTraceNote, broadcast, cancelTimer, saveToDisk, send, setTimer, US_PER_MS } from '@quorum/sim';
import { RDS_LIMITS } from '@quorum/sim/aws/rds';
import {
  type DbInstanceHandlerResult,
  type DbInstanceRules,
  type DbInstanceState,
  type DbInstanceTimer,
  getDbInstanceStateToPersist,
  getNonWriterRoleName,
  showInstanceRole,
} from './instance.ts';
import { findMostUpToDateLog } from './log.ts';
import { listAuroraStorageNodes } from './params.ts';
import { becomePrimary } from './primary.ts';
import type { RdsMessage, RdsNodeContext } from './protocol.ts';
import { adoptInSyncSet, adoptNewerDbGeneration, demoteIfPrimary, scheduleLogApply } from './replica.ts';

/** A promoted instance recovers or applies its outstanding log and then starts accepting writes. */

/** Starts promoting this instance to the writer of a new generation. */
export function startPromotionToWriter(
  state: DbInstanceState,
  message: Extract<RdsMessage, { type: 'Promote' }>,
  from: string,
  ctx: RdsNodeContext,
): DbInstanceHandlerResult {
  const params = ctx.params;
  if (message.generation < state.disk.generation) return [state];
  const isSameGeneration = message.generation === state.disk.generation;
  if (isSameGeneration && state.role === 'primary')
    return state.isReady
      ? [state, send(from, { type: 'Promoted', generation: message.generation }, 'open')]
      : [state];
  if (isSameGeneration && state.role === 'promoting') return [state];
  const [demoted, ...demotionEffects] = demoteIfPrimary(
    adoptInSyncSet(adoptNewerDbGeneration(state, message.generation), message),
    ctx,
  );
  const next: DbInstanceState = { ...demoted, role: 'promoting', isRecovered: false, logsByStorageNode: {} };
  const promotionTime = {
    instance: params.promoteInstance,
    cluster: params.promoteCluster,
    replica: params.promoteReplica,
    aurora: params.promoteAurora,
  }[params.mode];
  return [
    next,
    ...demotionEffects,
    ...showInstanceRole(next, ctx),
    cancelTimer('hello'),
    setTimer('promoted', ctx.sampleUs(promotionTime)),
    ...scheduleLogApply(next, ctx),
    saveToDisk(getDbInstanceStateToPersist(next, params)),
    ...(params.mode === 'aurora'
      ? [
          ...broadcast<RdsMessage>(
            listAuroraStorageNodes(params),
            { type: 'Fence', generation: message.generation },
            `generation ${message.generation}`,
          ),
          setTimer<DbInstanceTimer>('retry', 2000 * US_PER_MS),
        ]
      : []),
  ];
}

/**
 * Becomes the primary once the promotion time has passed and the outstanding log has been applied or
 * recovered.
 */
export function finishPromotionIfReady(
  state: DbInstanceState,
  ctx: RdsNodeContext,
  rules: DbInstanceRules,
): DbInstanceHandlerResult {
  if (state.role !== 'promoting' || !state.isRecovered) return [state];
  const params = ctx.params;
  if (params.mode === 'aurora') {
    const storageLogs = Object.values(state.logsByStorageNode);
    if (storageLogs.length < RDS_LIMITS.auroraRead.value) return [state];
    const log = findMostUpToDateLog(storageLogs);
    return becomePrimary(
      {
        ...state,
        disk: { ...state.disk, log },
        appliedLsn: log.length,
        logsByStorageNode: {},
      },
      ctx,
      [
        addTraceNote(
          `reads ${storageLogs.length} of 6 replicas and recovers the log up to LSN ${log.length}`,
        ),
      ],
    );
  }
  if (!rules.appliesLogBeforeOpening) return becomePrimary(state, ctx);
  if (getNonWriterRoleName(ctx.nodeId, params) !== 'standby' && state.appliedLsn < state.disk.log.length)
    return [state];
  return becomePrimary({ ...state, appliedLsn: state.disk.log.length }, ctx);
}

/** Resends the Fence message to storage nodes that have not responded, until there is a read quorum. */
export function retryStorageFencing(state: DbInstanceState, ctx: RdsNodeContext): DbInstanceHandlerResult {
  if (
    state.role !== 'promoting' ||
    Object.keys(state.logsByStorageNode).length >= RDS_LIMITS.auroraRead.value
  )
    return [state];
  const missing = listAuroraStorageNodes(ctx.params).filter((id) => !state.logsByStorageNode[id]);
  return [
    state,
    ...broadcast<RdsMessage>(
      missing,
      { type: 'Fence', generation: state.disk.generation },
      `generation ${state.disk.generation}`,
    ),
    setTimer('retry', 2000 * US_PER_MS),
  ];
}
