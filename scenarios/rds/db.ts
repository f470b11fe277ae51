import { addTraceNote, cancelTimer, type Protocol, saveToDisk, send, setTimer, US_PER_MS } from '@quorum/sim';
import { logEvent } from './event-data.ts';
import {
  type DbInstanceDurableState,
  type DbInstanceEffects,
  type DbInstanceRules,
  type DbInstanceState,
  type DbInstanceTimer,
  DEFAULT_DB_INSTANCE_RULES,
  getDbInstanceStateToPersist,
  INITIAL_DB_VOLATILE_STATE,
  showInstanceRole,
} from './instance.ts';
import { recordRequestIfNew } from './log.ts';
import { listWriterCandidates, type RdsParams } from './params.ts';
import {
  acknowledgeDurableWrites,
  appendClientWriteToWal,
  becomePrimary,
  canAcceptWrites,
  isWriterLeaseValidOrUnneeded,
  listReplicationTargets,
  resendWalAndUpdateSyncStatus,
  sendWriterLeaseHeartbeat,
  shipWalToReplicas,
  shipWalWithinBandwidthLimit,
  stepDownAsPrimary,
} from './primary.ts';
import { finishPromotionIfReady, retryStorageFencing, startPromotionToWriter } from './promotion.ts';
import { RDS_CONTROL_PLANE_NODE, type RdsMessage } from './protocol.ts';
import {
  adoptInSyncSet,
  adoptNewerDbGeneration,
  demoteIfPrimary,
  measureReplicaLag,
  scheduleLogApply,
  serveOrRefuseRowRead,
  storeShippedLogRecords,
} from './replica.ts';

/**
 * Creates a DB instance. Writer behavior is in primary.ts, standby and replica behavior is in replica.ts, and
 * the transition between them is in promotion.ts.
 */
export function createDbInstanceProtocol(
  rules: DbInstanceRules = DEFAULT_DB_INSTANCE_RULES,
): Protocol<
  DbInstanceState,
  RdsMessage,
  DbInstanceTimer,
  RdsParams,
  'Write' | 'Read' | 'Ship' | 'Ack' | 'Lease' | 'View' | 'Assign' | 'Fence' | 'Position' | 'Promote' | 'Who'
> {
  return {
    start(ctx, saved) {
      const params = ctx.params;
      const disk = saved as DbInstanceDurableState | undefined;
      if (!disk) {
        const isInitialPrimary = ctx.nodeId === 'db1';
        const memberIds = listWriterCandidates(params);
        const initial: DbInstanceState = {
          ...INITIAL_DB_VOLATILE_STATE,
          role: isInitialPrimary ? 'primary' : 'replica',
          isReady: isInitialPrimary,
          disk: {
            generation: 1,
            viewNumber: 0,
            inSyncReplicas: memberIds,
            log: [],
            seenRequests: {},
            wasPrimary: isInitialPrimary,
          },
          leaseExpiresAtUs: params.lease * US_PER_MS,
          isSynchronous: isInitialPrimary && params.mode === 'instance',
        };
        const timers: DbInstanceEffects = isInitialPrimary
          ? [
              setTimer('lag', params.tick * US_PER_MS),
              setTimer('resend', 2000 * US_PER_MS),
              setTimer('renew', params.heartbeat * US_PER_MS),
              setTimer('lease', params.lease * US_PER_MS),
              setTimer('stream', 1000 * US_PER_MS),
            ]
          : [setTimer('lag', params.tick * US_PER_MS)];
        return [
          initial,
          saveToDisk(getDbInstanceStateToPersist(initial, params)),
          ...showInstanceRole(initial, ctx),
          ...timers,
        ];
      }
      const restarted: DbInstanceState = {
        ...INITIAL_DB_VOLATILE_STATE,
        role: 'starting',
        disk,
        flushedLsn: disk.log.length,
        appliedLsn: disk.log.length,
      };
      // Promoting a read replica does not notify its source, which therefore resumes as a primary.
      if (params.mode === 'replica' && disk.wasPrimary) {
        const [next, ...effects] = becomePrimary(restarted, ctx);
        return [next, addTraceNote('restarts and resumes acting as the primary'), ...effects];
      }
      return [
        restarted,
        ...showInstanceRole(restarted, ctx),
        send(RDS_CONTROL_PLANE_NODE, { type: 'Hello', generation: disk.generation }, 'role?'),
        setTimer('hello', params.heartbeat * US_PER_MS),
        setTimer('lag', params.tick * US_PER_MS),
      ];
    },
    onMessage: {
      Write(state, message, from, ctx) {
        const seen = recordRequestIfNew(state.disk.seenRequests, from, message.op);
        if (!seen) return [state];
        const updated: DbInstanceState = {
          ...state,
          disk: { ...state.disk, seenRequests: seen },
        };
        if (canAcceptWrites(updated, ctx, rules)) return appendClientWriteToWal(updated, message, from, ctx);
        return [
          updated,
          saveToDisk(getDbInstanceStateToPersist(updated, ctx.params)),
          send(from, { type: 'Refused', op: message.op, isInDoubt: false }, 'not the primary'),
        ];
      },
      Read: (state, message, from, ctx) => serveOrRefuseRowRead(state, message, from, ctx, rules),
      Ship: (state, message, from, ctx) => storeShippedLogRecords(state, message, from, ctx, rules),
      Ack(state, message, from, ctx) {
        if (message.generation > state.disk.generation && ctx.params.mode !== 'replica') {
          const [demoted, ...demotionEffects] = stepDownAsPrimary(
            adoptNewerDbGeneration(state, message.generation),
            ctx,
            'fenced',
            true,
          );
          return [demoted, ...demotionEffects, saveToDisk(getDbInstanceStateToPersist(demoted, ctx.params))];
        }
        if (state.role !== 'primary' || message.generation !== state.disk.generation) return [state];
        const lastHeardUs = { ...state.lastHeardUs, [from]: ctx.uptimeUs };
        if (!message.isAccepted)
          return shipWalToReplicas(
            { ...state, lastHeardUs, sentLsn: { ...state.sentLsn, [from]: message.lsn } },
            [from],
            ctx,
          );
        const lsn = Math.max(state.ackedLsn[from] ?? 0, message.lsn);
        const next: DbInstanceState = {
          ...state,
          lastHeardUs,
          ackedLsn: { ...state.ackedLsn, [from]: lsn },
          sentLsn: { ...state.sentLsn, [from]: Math.max(state.sentLsn[from] ?? 0, lsn) },
        };
        const [advanced, ...effects] = acknowledgeDurableWrites(next, ctx, rules);
        // With mode=instance, the standby has now caught up. Commits wait for it again, and only then may RDS
        // count it as in sync.
        const { params } = ctx;
        if (
          params.mode !== 'instance' ||
          !advanced.isReady ||
          advanced.isSynchronous ||
          !listWriterCandidates(params).includes(from) ||
          lsn < advanced.flushedLsn
        )
          return [advanced, ...effects];
        return [
          { ...advanced, isSynchronous: true },
          ...effects,
          send(
            RDS_CONTROL_PLANE_NODE,
            {
              type: 'Ask',
              generation: advanced.disk.generation,
              view: advanced.disk.viewNumber,
              isSynchronous: true,
            },
            'in sync',
          ),
        ];
      },
      Lease(state, message, _from, ctx) {
        const renewal = state.leaseRenewals.find((r) => r.renewalId === message.renewalId);
        if (state.role !== 'primary' || message.generation !== state.disk.generation || !renewal)
          return [state];
        const until = Math.max(state.leaseExpiresAtUs, renewal.sentAtUs + ctx.params.lease * US_PER_MS);
        return [{ ...state, leaseExpiresAtUs: until }, setTimer('lease', Math.max(0, until - ctx.uptimeUs))];
      },
      View(state, message, _from, ctx) {
        if (message.generation !== state.disk.generation || message.view <= state.disk.viewNumber)
          return [state];
        const peer = listWriterCandidates(ctx.params).find((id) => id !== ctx.nodeId);
        const isSynchronous = peer !== undefined && message.inSync.includes(peer);
        const next = { ...adoptInSyncSet(state, message), isSynchronous };
        const syncNote = isSynchronous
          ? addTraceNote(`resumes synchronous replication now that ${peer} has caught up`)
          : logEvent(`continues without ${peer}, which is no longer a failover target`, {
              eventType: 'commit without standby',
            });
        if (state.role !== 'primary')
          return [next, saveToDisk(getDbInstanceStateToPersist(next, ctx.params))];
        const [advanced, ...effects] = acknowledgeDurableWrites(next, ctx, rules);
        return [
          advanced,
          saveToDisk(getDbInstanceStateToPersist(advanced, ctx.params)),
          syncNote,
          ...showInstanceRole(advanced, ctx),
          ...effects,
        ];
      },
      Assign(state, message, _from, ctx) {
        if (message.generation < state.disk.generation) return [state];
        const updated = adoptInSyncSet(adoptNewerDbGeneration(state, message.generation), message);
        if (message.writer === ctx.nodeId) {
          if (state.role !== 'starting' && state.role !== 'fenced') return [state];
          if (ctx.params.mode === 'aurora') return [state];
          return becomePrimary({ ...updated, appliedLsn: updated.disk.log.length }, ctx);
        }
        const [demoted, ...demotionEffects] = demoteIfPrimary(updated, ctx);
        const next: DbInstanceState = { ...demoted, role: 'replica' };
        return [
          next,
          cancelTimer('hello'),
          ...demotionEffects,
          ...showInstanceRole(next, ctx),
          ...scheduleLogApply(next, ctx),
          saveToDisk(getDbInstanceStateToPersist(next, ctx.params)),
        ];
      },
      Fence(state, message, from, ctx) {
        if (
          message.generation < state.disk.generation ||
          (message.generation === state.disk.generation && state.role === 'primary')
        )
          return [state];
        const [demoted, ...demotionEffects] = demoteIfPrimary(
          adoptNewerDbGeneration(state, message.generation),
          ctx,
        );
        const next: DbInstanceState =
          message.generation > state.disk.generation && demoted.role === 'promoting'
            ? { ...demoted, role: 'replica' }
            : demoted;
        return [
          next,
          ...demotionEffects,
          ...(next.role !== state.role ? showInstanceRole(next, ctx) : []),
          saveToDisk(getDbInstanceStateToPersist(next, ctx.params)),
          send(
            from,
            {
              type: 'Position',
              generation: message.generation,
              log: next.disk.log,
            },
            `LSN ${next.disk.log.length}`,
          ),
        ];
      },
      Position(state, message, from, ctx) {
        if (state.role !== 'promoting' || message.generation !== state.disk.generation) return [state];
        return finishPromotionIfReady(
          { ...state, logsByStorageNode: { ...state.logsByStorageNode, [from]: message.log } },
          ctx,
          rules,
        );
      },
      Promote: (state, message, from, ctx) => startPromotionToWriter(state, message, from, ctx),
      Who: (state, _m, from, ctx) => [
        state,
        send(from, { type: 'Role', isWritable: canAcceptWrites(state, ctx, rules) }),
      ],
    },
    onTimer: {
      hello(state, ctx) {
        if (state.role !== 'starting' && state.role !== 'fenced') return [state];
        return [
          state,
          send(RDS_CONTROL_PLANE_NODE, { type: 'Hello', generation: state.disk.generation }, 'role?'),
          setTimer('hello', ctx.params.heartbeat * US_PER_MS),
        ];
      },
      flushed(state, ctx, data) {
        const { lsn, generation } = data as { lsn: number; generation: number };
        if (state.role !== 'primary' || generation !== state.disk.generation) return [state];
        const [shipped, ...sends] = shipWalToReplicas(
          {
            ...state,
            flushedLsn: Math.max(state.flushedLsn, Math.min(lsn, state.disk.log.length)),
          },
          listReplicationTargets(ctx, 'sync'),
          ctx,
        );
        const [next, ...effects] = acknowledgeDurableWrites(shipped, ctx, rules);
        return [next, ...sends, ...effects];
      },
      resend: resendWalAndUpdateSyncStatus,
      stream: shipWalWithinBandwidthLimit,
      renew: sendWriterLeaseHeartbeat,
      lease(state, ctx) {
        if (state.role !== 'primary' || !rules.requiresLease || isWriterLeaseValidOrUnneeded(state, ctx))
          return [state];
        return stepDownAsPrimary(state, ctx, 'fenced');
      },
      apply(state, ctx) {
        if (
          (state.role === 'primary' && rules.appliesLogBeforeOpening) ||
          state.appliedLsn >= state.disk.log.length
        )
          return [state];
        const [next, ...effects] = finishPromotionIfReady(
          { ...state, appliedLsn: state.appliedLsn + 1 },
          ctx,
          rules,
        );
        return [
          next,
          ...effects,
          ...(next.role === 'primary' && rules.appliesLogBeforeOpening ? [] : scheduleLogApply(next, ctx)),
        ];
      },
      lag: measureReplicaLag,
      promoted: (state, ctx) => finishPromotionIfReady({ ...state, isRecovered: true }, ctx, rules),
      retry: retryStorageFencing,
    },
  };
}
