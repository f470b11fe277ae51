import {
  addTraceNote,
  broadcast,
  pickRoundRobin,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { logEvent } from './event-data.ts';
import type { WriteAheadLog } from './log.ts';
import { listReadReplicas, listWriterCandidates, type RdsParams } from './params.ts';
import {
  DNS_NODE,
  type RdsEndpoints,
  type RdsMessage,
  type RdsNodeContext,
  type RdsNodeEffects,
  type RdsNodeStep,
} from './protocol.ts';

/**
 * The control plane's durable state. The control plane monitors the primary, decides on failovers, and
 * updates the endpoints. It is modeled as a single node; its own replication is left out.
 */
export interface RdsControlPlaneDurableState {
  readonly generation: number;
  readonly writer: string;
  readonly viewNumber: number;
  /** With mode=instance, the instances that hold every acknowledged commit. */
  readonly inSyncReplicas: readonly string[];
  readonly phase: 'watching' | 'fencing' | 'promoting' | 'alarm';
  readonly endpoints: RdsEndpoints;
}

export interface RdsControlPlaneState {
  readonly disk: RdsControlPlaneDurableState;
  /** With mode=cluster, the logs that the instances have reported during fencing. */
  readonly logsByInstance: Readonly<Record<string, WriteAheadLog>>;
  readonly liveNodeIds: readonly string[];
  /** The version of the endpoints that DNS has confirmed. */
  readonly confirmedDnsVersion: number;
  readonly phaseStartUs: number;
}

export type RdsControlPlaneTimer = 'checkHealth' | 'retry' | 'operatorResponse';

/** Each mutant changes one of these rules. */
export interface RdsControlPlaneRules {
  /**
   * Whether RDS waits for a majority of the cluster and promotes the instance with the most recent log
   * record.
   */
  readonly promotesMostUpToDate: boolean;
  /** Whether missed heartbeats trigger a failover. */
  readonly failsOver: boolean;
  /** Whether the writer endpoint is moved to the new writer. */
  readonly updatesDns: boolean;
}
export const DEFAULT_RDS_CONTROL_PLANE_RULES: RdsControlPlaneRules = {
  promotesMostUpToDate: true,
  failsOver: true,
  updatesDns: true,
};

export type RdsControlPlaneHandlerResult = RdsNodeStep<RdsControlPlaneState, RdsControlPlaneTimer>;
export type RdsControlPlaneEffects = RdsNodeEffects<RdsControlPlaneTimer>;

/** A request without a response is retried after this time. */
export const CONTROL_PLANE_RETRY_DELAY_US = 2000 * US_PER_MS;

/** Returns the live instances behind the reader endpoint, or the writer if there are none. */
export function listReaderInstances(
  state: RdsControlPlaneState,
  writer: string,
  params: RdsParams,
): string[] {
  const candidates =
    params.mode === 'instance'
      ? listReadReplicas(params)
      : [...listWriterCandidates(params), ...listReadReplicas(params)];
  const live = candidates.filter((id) => id !== writer && state.liveNodeIds.includes(id));
  return live.length > 0 ? live : [writer];
}

export const sendDnsUpdate = (endpoints: RdsEndpoints): RdsControlPlaneEffects => [
  send(DNS_NODE, { type: 'Point', record: endpoints }, `writer ${endpoints.writer}`),
  setTimer('retry', CONTROL_PLANE_RETRY_DELAY_US),
];

export const sendPromotionRequest = (disk: RdsControlPlaneDurableState): RdsControlPlaneEffects => [
  send(
    disk.writer,
    { type: 'Promote', generation: disk.generation, view: disk.viewNumber, inSync: disk.inSyncReplicas },
    `generation ${disk.generation}`,
  ),
  setTimer('retry', CONTROL_PLANE_RETRY_DELAY_US),
];

/** Starts a new phase. The caller must save the returned `disk`. */
export const enterFailoverPhase = (
  state: RdsControlPlaneState,
  change: Partial<RdsControlPlaneDurableState>,
  ctx: RdsNodeContext,
): RdsControlPlaneState => ({
  ...state,
  disk: { ...state.disk, ...change },
  logsByInstance: {},
  phaseStartUs: ctx.uptimeUs,
});

/** Starts a new generation with the given instance as its writer. */
export function startWriterPromotion(
  state: RdsControlPlaneState,
  writer: string,
  generation: number,
  ctx: RdsNodeContext,
  reason: string,
): RdsControlPlaneHandlerResult {
  const next = enterFailoverPhase(
    state,
    {
      generation,
      writer,
      phase: 'promoting',
      inSyncReplicas: [writer],
      viewNumber: state.disk.viewNumber + 1,
    },
    ctx,
  );
  return [
    next,
    setStateLabel('failing over', writer),
    logEvent(reason, { eventType: 'fail over' }),
    saveToDisk(next.disk),
    ...sendPromotionRequest(next.disk),
  ];
}

/** Reacts to missed heartbeats from the writer, as the deployment mode requires. */
export function startFailover(
  state: RdsControlPlaneState,
  ctx: RdsNodeContext,
): RdsControlPlaneHandlerResult {
  const { params } = ctx;
  const { writer, generation } = state.disk;
  const silence = `${Math.round(params.deadAfter / 1000)} s`;
  const others = listWriterCandidates(params).filter((id) => id !== writer);
  switch (params.mode) {
    case 'instance': {
      const standby = getElementOrThrow(others, 0);
      if (!state.disk.inSyncReplicas.includes(standby))
        return [
          state,
          setStateLabel('waiting', writer),
          logEvent(
            `loses contact with ${writer} but cannot fail over because ${standby} is missing commits`,
            {
              eventType: 'failover blocked',
            },
          ),
          setTimer('checkHealth', params.deadAfter * US_PER_MS),
        ];
      return startWriterPromotion(
        state,
        standby,
        generation + 1,
        ctx,
        `gets no heartbeat from ${writer} for ${silence} and fails over to ${standby}`,
      );
    }
    case 'cluster': {
      const next = enterFailoverPhase(state, { generation: generation + 1, phase: 'fencing' }, ctx);
      return [
        next,
        setStateLabel('failing over', 'polling readers'),
        addTraceNote(
          `gets no heartbeat from ${writer} for ${silence} and looks for the most up-to-date reader`,
        ),
        saveToDisk(next.disk),
        ...broadcast<RdsMessage>(
          listWriterCandidates(params),
          { type: 'Fence', generation: generation + 1 },
          `generation ${generation + 1}`,
        ),
        setTimer('retry', CONTROL_PLANE_RETRY_DELAY_US),
      ];
    }
    case 'replica': {
      const next = enterFailoverPhase(state, { phase: 'alarm' }, ctx);
      return [
        next,
        setStateLabel('alarm', writer),
        addTraceNote(
          `gets no heartbeat from ${writer} for ${silence}, but failover to a read replica is not automatic`,
        ),
        saveToDisk(next.disk),
        ...(params.operator > 0
          ? [setTimer<RdsControlPlaneTimer>('operatorResponse', params.operator * 1000 * US_PER_MS)]
          : []),
      ];
    }
    case 'aurora': {
      const all = listWriterCandidates(params);
      const successor = pickRoundRobin(all, all.indexOf(writer) + 1);
      return startWriterPromotion(
        state,
        successor,
        generation + 1,
        ctx,
        `gets no heartbeat from ${writer} for ${silence} and promotes ${successor}`,
      );
    }
  }
}
