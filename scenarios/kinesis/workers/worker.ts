import {
  addTraceNote,
  type Protocol,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { requestAvailableLeases, requestChildLeaseCreation, updateCachedLeaseRow } from './lease-taker.ts';
import type { KclMessage } from './messages.ts';
import type { KclParams } from './params.ts';
import {
  findLeaseForTimer,
  finishRecordBatch,
  getCheckpointPosition,
  handleLeaseWriteConfirmation,
  handleLostLease,
  requestRecordsOrDropLease,
  scheduleNextShardRead,
  sendConditionalLeaseWrite,
  startProcessingBatch,
} from './shard-consumer.ts';
import {
  dropOwnedLease,
  getLeaseRenewalIntervalUs,
  type KclWorkerEffect,
  type KclWorkerHandlerResult,
  type KclWorkerRules,
  type KclWorkerState,
  type KclWorkerTimer,
  type OwnedShardLease,
  type ProcessedKinesisRecord,
  setOwnedLease,
  showKclWorkerStatus,
} from './state.ts';
import { formatRecordRange } from './stream.ts';

/**
 * Creates a Kinesis Client Library worker. It takes leases (lease-taker.ts) and processes their shards
 * (shard-consumer.ts).
 */
export function createKclWorkerProtocol(
  rules: KclWorkerRules,
): Protocol<
  KclWorkerState,
  KclMessage,
  KclWorkerTimer,
  KclParams,
  'Rows' | 'Shards' | 'Written' | 'Refused' | 'Records' | 'Exceeded'
> {
  return {
    start(ctx): KclWorkerHandlerResult {
      const state: KclWorkerState = {
        leases: {},
        leaseTableRows: [],
        lastCounterChange: {},
        processedRecords: [],
        lastWriteId: 0,
      };
      return [
        state,
        setStateLabel('idle'),
        setTimer('scan', ctx.randomInt(20_000, 400_000)),
        setTimer('renew', getLeaseRenewalIntervalUs(ctx)),
      ];
    },
    onMessage: {
      Rows(state, message, _from, ctx) {
        const next = message.rows.reduce((s, row) => updateCachedLeaseRow(s, row, ctx), state);
        const isMissingLeases = message.rows.filter((r) => r.parents.length === 0).length < ctx.params.shards;
        const shouldListShards = isMissingLeases || !rules.waitsForParents;
        return [
          next,
          ...requestChildLeaseCreation(next, rules),
          ...requestAvailableLeases(next, rules, ctx),
          ...(shouldListShards ? [send('stream', { type: 'ListShards' } as const, '')] : []),
        ];
      },
      Shards(state, message) {
        const wanted = message.shards
          .filter((s) => (rules.waitsForParents ? s.parents.length === 0 : true))
          .filter((s) => !state.leaseTableRows.some((r) => r.shard === s.id));
        return [state, ...wanted.map((s) => send('leases', { type: 'Create', ...s } as const, s.id))];
      },
      Written(state, message, _from, ctx) {
        const next = updateCachedLeaseRow(state, message.row, ctx);
        const lease = next.leases[message.row.shard];
        if (message.write === 'Create') return [next, ...requestAvailableLeases(next, rules, ctx)];
        if (message.write === 'Take') {
          if (message.row.owner !== ctx.nodeId || (lease && lease.epoch >= message.row.epoch)) return [next];
          const acquired: OwnedShardLease = {
            shard: message.row.shard,
            counter: message.row.counter,
            epoch: message.row.epoch,
            batchStartSequence: message.row.checkpoint,
            batch: [],
            processedCount: 0,
            requestId: 0,
            pendingWrite: null,
            isCheckpointDue: false,
            ended: false,
            children: [],
            renewedAtUs: ctx.uptimeUs,
            isLost: false,
          };
          const withLease = setOwnedLease(next, acquired);
          const [updated, ...effects] = requestRecordsOrDropLease(withLease, acquired, ctx);
          return [
            updated,
            addTraceNote(
              `takes the lease on ${message.row.shard} and starts at #${message.row.checkpoint + 1}`,
            ),
            showKclWorkerStatus(updated),
            ...effects,
          ];
        }
        if (
          !lease?.pendingWrite ||
          lease.pendingWrite.kind !== message.write ||
          message.row.counter <= lease.counter
        )
          return [next];
        return handleLeaseWriteConfirmation(next, lease, message.row, message.write, rules, ctx);
      },
      Refused(state, message, _from, ctx) {
        if (!message.row) return [state];
        const next = updateCachedLeaseRow(state, message.row, ctx);
        const lease = next.leases[message.shard];
        if (!lease?.pendingWrite || lease.pendingWrite.kind !== message.write) return [next];
        // This was a retry of a write that had succeeded, so the worker still owns the lease.
        if (message.row.owner === ctx.nodeId && message.row.epoch === lease.epoch) {
          if (message.row.counter <= lease.counter) return [next];
          const isCheckpointStored =
            message.row.checkpoint >= getCheckpointPosition(lease, rules) &&
            message.row.ended === lease.ended;
          if (message.write === 'Renew' || isCheckpointStored)
            return handleLeaseWriteConfirmation(next, lease, message.row, message.write, rules, ctx);
          return sendConditionalLeaseWrite(
            next,
            { ...lease, counter: message.row.counter, pendingWrite: null },
            'Checkpoint',
            rules,
            ctx,
          );
        }
        return handleLostLease(next, lease);
      },
      Records(state, message, _from, ctx) {
        const lease = state.leases[message.shard];
        if (
          !lease ||
          lease.requestId !== message.requestId ||
          lease.isLost ||
          lease.batch.length > 0 ||
          lease.ended
        )
          return [state];
        if (message.records.length === 0) {
          const end = message.end && { ended: true, children: message.children };
          const next = { ...lease, ...end };
          if (message.end) return sendConditionalLeaseWrite(state, next, 'Checkpoint', rules, ctx);
          return [state, scheduleNextShardRead(lease, ctx)];
        }
        const next = { ...lease, batch: message.records };
        if (!rules.processesBeforeCheckpoint)
          return sendConditionalLeaseWrite(state, next, 'Checkpoint', rules, ctx);
        return startProcessingBatch(setOwnedLease(state, next), next, ctx);
      },
      Exceeded(state, message, _from, ctx) {
        const lease = state.leases[message.shard];
        if (!lease || lease.requestId !== message.requestId) return [state];
        return [state, scheduleNextShardRead(lease, ctx)];
      },
    },
    onTimer: {
      scan: (state, ctx) => [
        state,
        send('leases', { type: 'Scan' }, ''),
        setTimer('scan', getLeaseRenewalIntervalUs(ctx)),
      ],
      renew(state, ctx) {
        let next = state;
        const renewals: KclWorkerEffect[] = [];
        for (const lease of Object.values(state.leases)) {
          if (lease.isLost || lease.pendingWrite) continue;
          const [updated, ...effects] = sendConditionalLeaseWrite(next, lease, 'Renew', rules, ctx);
          next = updated;
          renewals.push(...effects);
        }
        return [next, ...renewals, setTimer('renew', getLeaseRenewalIntervalUs(ctx))];
      },
      read(state, ctx, data) {
        const lease = findLeaseForTimer(state, data);
        return lease && lease.batch.length === 0 && !lease.ended
          ? requestRecordsOrDropLease(state, lease, ctx)
          : [state];
      },
      readTimeout(state, ctx, data) {
        const lease = findLeaseForTimer(state, data);
        return lease && lease.batch.length === 0 && !lease.ended && !lease.isLost
          ? requestRecordsOrDropLease(state, lease, ctx)
          : [state];
      },
      leaseWriteTimeout(state, ctx, data) {
        const { shard, writeId } = data as { shard: string; writeId: number };
        const lease = state.leases[shard];
        if (lease?.pendingWrite?.writeId !== writeId || lease.isLost) return [state];
        return sendConditionalLeaseWrite(
          state,
          { ...lease, pendingWrite: null },
          lease.pendingWrite.kind,
          rules,
          ctx,
        );
      },
      work(state, ctx, data) {
        const { i } = data as { i: number };
        const lease = findLeaseForTimer(state, data);
        if (!lease || lease.processedCount !== i || i >= lease.batch.length) return [state];
        const index = rules.processesInOrder ? i : lease.batch.length - 1 - i;
        const record = getElementOrThrow(lease.batch, index);
        const processedRecord: ProcessedKinesisRecord = {
          shard: lease.shard,
          sequence: lease.batchStartSequence + index,
          key: record.key,
          keyOrdinal: record.keyOrdinal,
          epoch: lease.epoch,
        };
        const next = { ...lease, processedCount: i + 1 };
        const updated = setOwnedLease(
          { ...state, processedRecords: [...state.processedRecords, processedRecord] },
          next,
        );
        if (next.processedCount < next.batch.length)
          return [
            updated,
            scheduleUncancelableTimer('work', ctx.sampleUs(ctx.params.work), {
              ...(data as object),
              i: i + 1,
            }),
          ];
        if (lease.isLost) {
          const released = dropOwnedLease(updated, lease.shard);
          return [
            released,
            addTraceNote(
              `finishes processing ${formatRecordRange(lease.batchStartSequence, lease.batchStartSequence + lease.batch.length)} of ${lease.shard} even though it has lost the lease`,
            ),
            showKclWorkerStatus(released),
          ];
        }
        if (!rules.processesBeforeCheckpoint) return finishRecordBatch(updated, next, ctx);
        return sendConditionalLeaseWrite(updated, next, 'Checkpoint', rules, ctx);
      },
    },
  };
}
