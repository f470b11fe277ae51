import { broadcast, type Protocol, saveToDisk, send, setStateLabel, setTimer, US_PER_MS } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { getInitialEndpoints } from './dns.ts';
import {
  CONTROL_PLANE_RETRY_DELAY_US,
  DEFAULT_RDS_CONTROL_PLANE_RULES,
  enterFailoverPhase,
  listReaderInstances,
  type RdsControlPlaneDurableState,
  type RdsControlPlaneRules,
  type RdsControlPlaneState,
  type RdsControlPlaneTimer,
  sendDnsUpdate,
  sendPromotionRequest,
  startFailover,
  startWriterPromotion,
} from './failover.ts';
import { findMostUpToDateLog } from './log.ts';
import { listReadReplicas, listWriterCandidates, type RdsParams } from './params.ts';
import type { RdsEndpoints, RdsMessage } from './protocol.ts';

export function createRdsControlPlaneProtocol(
  rules: RdsControlPlaneRules = DEFAULT_RDS_CONTROL_PLANE_RULES,
): Protocol<
  RdsControlPlaneState,
  RdsMessage,
  RdsControlPlaneTimer,
  RdsParams,
  'Renew' | 'Ask' | 'Hello' | 'Position' | 'Promoted' | 'Pointed'
> {
  return {
    start(ctx, saved) {
      const params = ctx.params;
      const disk = (saved as RdsControlPlaneDurableState | undefined) ?? {
        generation: 1,
        writer: 'db1',
        viewNumber: 0,
        inSyncReplicas: listWriterCandidates(params),
        phase: 'watching',
        endpoints: getInitialEndpoints(params),
      };
      const state: RdsControlPlaneState = {
        disk,
        logsByInstance: {},
        liveNodeIds: getInitialEndpoints(params).readers,
        confirmedDnsVersion: saved ? 0 : 1,
        phaseStartUs: ctx.uptimeUs,
      };
      const { phase } = disk;
      return [
        state,
        setStateLabel(phase === 'watching' ? 'watching' : phase === 'alarm' ? 'alarm' : 'failing over', ''),
        saveToDisk(disk),
        setTimer('checkHealth', params.deadAfter * US_PER_MS),
        ...(saved ? [setTimer<RdsControlPlaneTimer>('retry', 0)] : []),
        ...(phase === 'alarm' && params.operator > 0
          ? [setTimer<RdsControlPlaneTimer>('operatorResponse', params.operator * 1000 * US_PER_MS)]
          : []),
      ];
    },
    onMessage: {
      Renew(state, message, from, ctx) {
        const { disk } = state;
        const params = ctx.params;
        if (message.generation < disk.generation) {
          const { generation, writer, viewNumber, inSyncReplicas } = disk;
          return params.mode === 'replica'
            ? [state]
            : [
                state,
                send(
                  from,
                  { type: 'Assign', generation, writer, view: viewNumber, inSync: inSyncReplicas },
                  `writer is ${writer}`,
                ),
              ];
        }
        if (message.generation !== disk.generation || from !== disk.writer || disk.phase === 'fencing')
          return [state];
        const alarmCleared =
          disk.phase === 'alarm' ? enterFailoverPhase(state, { phase: 'watching' }, ctx) : state;
        const updated = {
          ...alarmCleared,
          liveNodeIds:
            message.live.length > 0 || disk.phase === 'watching' ? message.live : alarmCleared.liveNodeIds,
        };
        const readers = listReaderInstances(updated, disk.writer, params);
        const haveReadersChanged =
          disk.phase === 'watching' && readers.join() !== disk.endpoints.readers.join();
        const endpoints = haveReadersChanged
          ? { ...disk.endpoints, readers, version: disk.endpoints.version + 1 }
          : disk.endpoints;
        const next: RdsControlPlaneState =
          haveReadersChanged || alarmCleared !== state
            ? { ...updated, disk: { ...updated.disk, endpoints } }
            : updated;
        return [
          next,
          send(from, { type: 'Lease', generation: message.generation, renewalId: message.renewalId }),
          setTimer('checkHealth', params.deadAfter * US_PER_MS),
          ...(alarmCleared === state ? [] : [setStateLabel('watching')]),
          ...(next.disk === disk ? [] : [saveToDisk(next.disk)]),
          ...(haveReadersChanged ? sendDnsUpdate(endpoints) : []),
        ];
      },
      Ask(state, message, from, ctx) {
        const { disk } = state;
        if (message.generation !== disk.generation || from !== disk.writer || ctx.params.mode !== 'instance')
          return [state];
        const sendView = (current: RdsControlPlaneDurableState) =>
          send<RdsMessage>(
            from,
            {
              type: 'View',
              generation: current.generation,
              view: current.viewNumber,
              inSync: current.inSyncReplicas,
            },
            current.inSyncReplicas.join('+'),
          );
        if (message.view !== disk.viewNumber) return [state, saveToDisk(disk), sendView(disk)];
        const next: RdsControlPlaneDurableState = {
          ...disk,
          viewNumber: disk.viewNumber + 1,
          inSyncReplicas: message.isSynchronous ? listWriterCandidates(ctx.params) : [disk.writer],
        };
        return [{ ...state, disk: next }, saveToDisk(next), sendView(next)];
      },
      Hello(state, _m, from, ctx) {
        const { disk } = state;
        const params = ctx.params;
        const isWriterActive = disk.phase === 'watching' || disk.phase === 'alarm';
        if (from === disk.writer && disk.phase === 'promoting') return [state, ...sendPromotionRequest(disk)];
        // The restarted writer has lost its in-memory log, so it recovers from the storage nodes in a new
        // generation.
        if (from === disk.writer && isWriterActive && params.mode === 'aurora')
          return startWriterPromotion(
            state,
            from,
            disk.generation + 1,
            ctx,
            `tells ${from} to recover from the storage nodes`,
          );
        if (from !== disk.writer || !isWriterActive) {
          if (disk.phase === 'fencing') return [state];
          const { generation, writer, viewNumber, inSyncReplicas } = disk;
          return [
            state,
            saveToDisk(disk),
            send(
              from,
              { type: 'Assign', generation, writer, view: viewNumber, inSync: inSyncReplicas },
              `writer is ${writer}`,
            ),
          ];
        }
        const next: RdsControlPlaneDurableState = {
          ...disk,
          viewNumber: disk.viewNumber + 1,
          phase: 'watching',
        };
        const { generation, writer, viewNumber: view, inSyncReplicas: inSync } = next;
        return [
          { ...state, disk: next },
          saveToDisk(next),
          setStateLabel('watching'),
          setTimer('checkHealth', params.deadAfter * US_PER_MS),
          send(from, { type: 'Assign', generation, writer, view, inSync }, 'continue'),
        ];
      },
      Position(state, message, from, ctx) {
        const { disk } = state;
        if (disk.phase !== 'fencing' || message.generation !== disk.generation) return [state];
        const positions = { ...state.logsByInstance, [from]: message.log };
        const updated = { ...state, logsByInstance: positions };
        const candidates = listWriterCandidates(ctx.params);
        const responders = candidates.filter((id) => positions[id]);
        if (responders.length < (rules.promotesMostUpToDate ? Math.floor(candidates.length / 2) + 1 : 1))
          return [updated];
        // Prefer the old writer only if its log is ahead of all the others.
        const byPreference = [
          ...responders.filter((id) => id !== disk.writer),
          ...responders.filter((id) => id === disk.writer),
        ];
        const getLog = (id: string) => requireDefined(positions[id], `the log of ${id}`);
        const best = findMostUpToDateLog(byPreference.map(getLog));
        const preferred = getElementOrThrow(byPreference, 0);
        const chosen = rules.promotesMostUpToDate
          ? (byPreference.find(
              (id) =>
                getLog(id).length === best.length &&
                getLog(id).at(-1)?.generation === best.at(-1)?.generation,
            ) ?? preferred)
          : preferred;
        return startWriterPromotion(
          updated,
          chosen,
          disk.generation,
          ctx,
          `promotes ${chosen}, which has the longest log (LSN ${best.length})`,
        );
      },
      Promoted(state, message, from, ctx) {
        const { disk } = state;
        if (message.generation !== disk.generation || from !== disk.writer || disk.phase !== 'promoting')
          return [state];
        const withoutNewWriter = { ...state, liveNodeIds: state.liveNodeIds.filter((id) => id !== from) };
        const endpoints: RdsEndpoints = {
          version: disk.endpoints.version + 1,
          writer: rules.updatesDns ? from : disk.endpoints.writer,
          readers: listReaderInstances(withoutNewWriter, from, ctx.params),
        };
        const next = enterFailoverPhase(withoutNewWriter, { phase: 'watching', endpoints }, ctx);
        return [
          next,
          setStateLabel('watching'),
          saveToDisk(next.disk),
          setTimer('checkHealth', ctx.params.deadAfter * US_PER_MS),
          ...sendDnsUpdate(endpoints),
        ];
      },
      Pointed: (state, message) => [
        message.version > state.confirmedDnsVersion
          ? { ...state, confirmedDnsVersion: message.version }
          : state,
      ],
    },
    onTimer: {
      checkHealth(state, ctx) {
        const { phase } = state.disk;
        if (phase === 'watching' && rules.failsOver) return startFailover(state, ctx);
        if (phase !== 'promoting' || ctx.params.mode === 'instance' || ctx.params.mode === 'replica')
          return [state, setTimer('checkHealth', ctx.params.deadAfter * US_PER_MS)];
        // The instance being promoted has failed too, so start another failover in a newer generation.
        const promotionMs = (
          ctx.params.mode === 'cluster' ? ctx.params.promoteCluster : ctx.params.promoteAurora
        ).mean;
        const timeoutUs = (ctx.params.deadAfter + 3 * promotionMs) * US_PER_MS;
        return ctx.uptimeUs - state.phaseStartUs > timeoutUs
          ? startFailover(state, ctx)
          : [state, setTimer('checkHealth', ctx.params.deadAfter * US_PER_MS)];
      },
      retry(state, ctx) {
        const { disk } = state;
        if (disk.phase === 'fencing') {
          const missing = listWriterCandidates(ctx.params).filter((id) => !state.logsByInstance[id]);
          return [
            state,
            ...broadcast<RdsMessage>(
              missing,
              { type: 'Fence', generation: disk.generation },
              `generation ${disk.generation}`,
            ),
            setTimer('retry', CONTROL_PLANE_RETRY_DELAY_US),
          ];
        }
        // A promotion is slow, so its request is retried less often than the others.
        if (disk.phase === 'promoting')
          return [state, ...sendPromotionRequest(disk), setTimer('retry', 10 * CONTROL_PLANE_RETRY_DELAY_US)];
        return state.confirmedDnsVersion < disk.endpoints.version
          ? [state, ...sendDnsUpdate(disk.endpoints)]
          : [state];
      },
      operatorResponse(state, ctx) {
        const { disk } = state;
        if (disk.phase !== 'alarm') return [state];
        const replica =
          listReadReplicas(ctx.params).find((id) => state.liveNodeIds.includes(id)) ??
          listReadReplicas(ctx.params)[0];
        if (replica === undefined) return [state];
        return startWriterPromotion(
          state,
          replica,
          disk.generation + 1,
          ctx,
          `promotes ${replica} at an operator’s request`,
        );
      },
    },
  };
}
