import { addTraceNote, type NodeContext, scheduleUncancelableTimer, send } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import type { KclLease, KclMessage, LeaseWriteKind } from './messages.ts';
import type { KclParams } from './params.ts';
import {
  dropOwnedLease,
  type KclWorkerEffect,
  type KclWorkerHandlerResult,
  type KclWorkerRules,
  type KclWorkerState,
  type OwnedShardLease,
  setOwnedLease,
  showKclWorkerStatus,
} from './state.ts';

/** For each lease it owns, a worker repeatedly reads a batch, processes it, and writes a checkpoint. */

/** A call without a response is retried after this time. */
const RESPONSE_TIMEOUT_US = 1_500_000;

/** Requests the next records, or drops the lease if it may have expired. */
export function requestRecordsOrDropLease(
  state: KclWorkerState,
  lease: OwnedShardLease,
  ctx: NodeContext<KclParams>,
): KclWorkerHandlerResult {
  if (ctx.uptimeUs - lease.renewedAtUs > ctx.params.failoverTimeMillis * 1000) {
    const next = dropOwnedLease(state, lease.shard);
    return [
      next,
      addTraceNote(`releases ${lease.shard} because it could not renew the lease in time`),
      showKclWorkerStatus(next),
    ];
  }
  const requestId = lease.requestId + 1;
  return [
    setOwnedLease(state, { ...lease, requestId, batch: [], processedCount: 0 }),
    send('stream', { type: 'GetRecords', shard: lease.shard, from: lease.batchStartSequence, requestId }, ''),
    scheduleUncancelableTimer('readTimeout', RESPONSE_TIMEOUT_US, {
      shard: lease.shard,
      epoch: lease.epoch,
      requestId,
    }),
  ];
}

/**
 * Sends a conditional write. If another write is in flight, a checkpoint is deferred until that one
 * completes.
 */
export function sendConditionalLeaseWrite(
  state: KclWorkerState,
  lease: OwnedShardLease,
  kind: 'Renew' | 'Checkpoint',
  rules: KclWorkerRules,
  ctx: NodeContext<KclParams>,
): KclWorkerHandlerResult {
  if (lease.pendingWrite)
    return [
      setOwnedLease(state, { ...lease, isCheckpointDue: lease.isCheckpointDue || kind === 'Checkpoint' }),
    ];
  const lastWriteId = state.lastWriteId + 1;
  const next: OwnedShardLease = {
    ...lease,
    pendingWrite: { kind, sentAtUs: ctx.uptimeUs, writeId: lastWriteId },
    isCheckpointDue: kind === 'Checkpoint' ? false : lease.isCheckpointDue,
  };
  const { shard, counter, ended, children } = lease;
  const message: KclMessage =
    kind === 'Renew'
      ? { type: 'Renew', shard, counter }
      : {
          type: 'Checkpoint',
          shard,
          counter,
          checkpoint: getCheckpointPosition(lease, rules),
          ended,
          children,
        };
  const label =
    kind === 'Renew' ? shard : ended ? `${shard} end` : `${shard} #${getCheckpointPosition(lease, rules)}`;
  return [
    setOwnedLease({ ...state, lastWriteId }, next),
    send('leases', message, label),
    scheduleUncancelableTimer('leaseWriteTimeout', RESPONSE_TIMEOUT_US, { shard, writeId: lastWriteId }),
  ];
}

/** Returns the number of records that a checkpoint written now would mark as processed. */
export const getCheckpointPosition = (lease: OwnedShardLease, rules: KclWorkerRules): number =>
  lease.batchStartSequence + (rules.processesBeforeCheckpoint ? lease.processedCount : lease.batch.length);

/** Schedules the first record of the batch. Records are processed one at a time. */
export const startProcessingBatch = (
  state: KclWorkerState,
  lease: OwnedShardLease,
  ctx: NodeContext<KclParams>,
): KclWorkerHandlerResult => [
  state,
  scheduleUncancelableTimer('work', ctx.sampleUs(ctx.params.work), {
    shard: lease.shard,
    epoch: lease.epoch,
    requestId: lease.requestId,
    i: 0,
  }),
];

/** Handles a failed conditional write, which means that another worker owns the lease. */
export function handleLostLease(state: KclWorkerState, lease: OwnedShardLease): KclWorkerHandlerResult {
  const lostNote = addTraceNote(
    `learns from a rejected write that another worker owns the lease on ${lease.shard}`,
  );
  // Processing cannot be canceled, so the worker finishes the current batch.
  if (lease.processedCount < lease.batch.length)
    return [setOwnedLease(state, { ...lease, isLost: true, pendingWrite: null }), lostNote];
  const next = dropOwnedLease(state, lease.shard);
  return [next, lostNote, showKclWorkerStatus(next)];
}

/** Returns the lease that a batch timer refers to, or `undefined` if the timer is stale. */
export function findLeaseForTimer(state: KclWorkerState, data: unknown): OwnedShardLease | undefined {
  const { shard, epoch, requestId } = data as { shard: string; epoch: number; requestId: number };
  const lease = state.leases[shard];
  return lease && lease.epoch === epoch && lease.requestId === requestId ? lease : undefined;
}

/** A shard allows only five reads per second, so a worker waits between reads. */
export const scheduleNextShardRead = (
  { shard, epoch, requestId }: OwnedShardLease,
  ctx: NodeContext<KclParams>,
): KclWorkerEffect =>
  scheduleUncancelableTimer('read', Math.round(ctx.params.idleTimeBetweenReadsInMillis * 1000), {
    shard,
    epoch,
    requestId,
  });

/** Advances past a processed and checkpointed batch and schedules the next read. */
export function finishRecordBatch(
  state: KclWorkerState,
  lease: OwnedShardLease,
  ctx: NodeContext<KclParams>,
): KclWorkerHandlerResult {
  const next: OwnedShardLease = {
    ...lease,
    batchStartSequence: lease.batchStartSequence + lease.batch.length,
    batch: [],
    processedCount: 0,
  };
  return [setOwnedLease(state, next), scheduleNextShardRead(next, ctx)];
}

/** Handles the table's confirmation of a renewal or a checkpoint. */
export function handleLeaseWriteConfirmation(
  state: KclWorkerState,
  lease: OwnedShardLease,
  row: KclLease,
  kind: LeaseWriteKind,
  rules: KclWorkerRules,
  ctx: NodeContext<KclParams>,
): KclWorkerHandlerResult {
  const renewed: OwnedShardLease = {
    ...lease,
    counter: row.counter,
    renewedAtUs: requireDefined(lease.pendingWrite, 'the pending lease write').sentAtUs,
    pendingWrite: null,
  };
  if (kind === 'Renew')
    return renewed.isCheckpointDue
      ? sendConditionalLeaseWrite(state, renewed, 'Checkpoint', rules, ctx)
      : [setOwnedLease(state, renewed)];
  if (row.ended) {
    const next = dropOwnedLease(state, lease.shard);
    return [
      next,
      addTraceNote(`reaches the end of ${lease.shard} (SHARD_END)`),
      showKclWorkerStatus(next),
      send('leases', { type: 'Scan' }, ''),
    ];
  }
  if (!rules.processesBeforeCheckpoint && renewed.processedCount < renewed.batch.length)
    return startProcessingBatch(setOwnedLease(state, renewed), renewed, ctx);
  return finishRecordBatch(state, renewed, ctx);
}
