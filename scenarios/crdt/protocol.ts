import {
  addTraceNote,
  type NodeContext,
  type OperationRejection,
  type OperationRequest,
  type OperationResponse,
  type Protocol,
  type ProtocolEffect,
  pickRoundRobin,
  recordSample,
  saveToDisk,
  send,
  sendRejection,
  sendResponse,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import {
  CRDT_DEFINITIONS,
  type CrdtDefinition,
  type CrdtState,
  type CrdtUpdate,
  type CrdtVersionVector,
  dominatesVersionVector,
  dropStableTombstones,
  formatCrdtUpdateId,
  hasSeenCrdtUpdateId,
  joinVersionVectors,
} from './data-types.ts';
import { toEventData } from './event-data.ts';
import type { CrdtParams } from './params.ts';

/**
 * Replicas accept updates without coordination and gossip their state (Shapiro et al., INRIA RR-7506, 2011,
 * §2.2).
 *
 *   State   replica → replica   Carries the full state, or with sync=delta only what the receiver lacks.
 *   Digest  replica → replica   With sync=delta, carries only the version vector when nothing is new.
 *   Request, Answer, Refusal    Carry inc, dec, add, remove, write, and read (see packages/sim/src/client.ts).
 *
 * An update is persisted before it is acknowledged or gossiped. A replica that restarts with an empty disk
 * takes a new identity, because slots and tags of the old one may still be in flight.
 */
export type CrdtReplicaMessage =
  | {
      readonly type: 'State';
      readonly id: string;
      readonly versions: CrdtVersionVector;
      /** The version vector that this delta was computed against, or null if `data` is the full state. */
      readonly base: CrdtVersionVector | null;
      readonly data: CrdtState;
      /** The ids of the updates in `data`. Only the property checks use them. */
      readonly seen: readonly number[];
    }
  | { readonly type: 'Digest'; readonly id: string; readonly versions: CrdtVersionVector }
  | OperationRequest
  | OperationResponse
  | OperationRejection;

export interface CrdtReplicaState {
  readonly id: string;
  readonly data: CrdtState;
  /** The number of updates seen from each identity. The replica's own entry numbers its next update. */
  readonly versionVector: CrdtVersionVector;
  /** The version vector that each peer last reported. */
  readonly peerVersions: Readonly<
    Record<string, { readonly id: string; readonly versionVector: CrdtVersionVector }>
  >;
  /** The last operation accepted from each client, so that a duplicated request is not applied twice. */
  readonly lastOpByClient: Readonly<Record<string, number>>;
  /** The number of gossip messages sent, which selects the next peer in round-robin order. */
  readonly gossipCount: number;
  /** The ids of the updates in `data`, ascending. Only the property checks use this and `lastLocalUpdate`. */
  readonly appliedUpdateIds: readonly number[];
  readonly lastLocalUpdate: AppliedCrdtUpdate | null;
}

export interface AppliedCrdtUpdate extends CrdtUpdate {
  readonly operationId: number;
}

/** The protocol rules that a mutant can disable or replace. */
export interface CrdtReplicaRules {
  getDefinition(type: CrdtParams['type']): CrdtDefinition<CrdtState>;
  createIdentity(ctx: NodeContext<CrdtParams>): string;
  /**
   * Returns whether every replica has seen the remove with this dot, so that its tombstones can be dropped.
   */
  isStable(state: CrdtReplicaState, ctx: NodeContext<CrdtParams>, dot: string): boolean;
  /** Whether gossip continues after every peer has been contacted once. */
  readonly shouldKeepGossiping: boolean;
  /** Whether a delta counts as received as soon as it is sent. */
  readonly assumesDelivery: boolean;
}

export const CRDT_REPLICA_RULES: CrdtReplicaRules = {
  getDefinition: (type) => CRDT_DEFINITIONS[type],
  createIdentity: (ctx) => (ctx.uptimeUs === 0 ? ctx.nodeId : `${ctx.nodeId}~${ctx.nextId()}`),
  isStable: (state, ctx, dot) =>
    ctx.peers.every((peer) => {
      const peerState = state.peerVersions[peer];
      return peerState !== undefined && hasSeenCrdtUpdateId(peerState.versionVector, dot);
    }),
  shouldKeepGossiping: true,
  assumesDelivery: false,
};

type Context = NodeContext<CrdtParams>;
type Effects = ProtocolEffect<CrdtReplicaMessage, 'gossip'>[];

export const EMPTY_REPLICA_LABEL = 'empty';
export const LOCAL_UPDATE_LABEL = 'updated';
export const MERGED_STATE_LABEL = 'merged';

/**
 * Returns the serialized size of a message. Callers leave out the fields that only the property checks use.
 */
const countBytes = (...parts: readonly unknown[]) =>
  sumBy(parts, (part) => JSON.stringify(part ?? null).length);

export function createCrdtReplicaProtocol(
  rules: CrdtReplicaRules = CRDT_REPLICA_RULES,
): Protocol<CrdtReplicaState, CrdtReplicaMessage, 'gossip', CrdtParams, 'Request' | 'State' | 'Digest'> {
  const scheduleGossip = (ctx: Context) => setTimer('gossip', ctx.randomInt(500, 1500) * ctx.params.gossip);
  const showValue = (state: CrdtReplicaState, label: string, ctx: Context) => {
    const value = rules.getDefinition(ctx.params.type).value(state.data);
    return setStateLabel(label, value, toEventData({ eventType: 'show value', value }));
  };
  const shouldCollectTombstones = (ctx: Context) => ctx.params.type === 'or-set' && ctx.params.collect;
  const collectTombstones = (state: CrdtReplicaState, ctx: Context): CrdtReplicaState => {
    if (!shouldCollectTombstones(ctx)) return state;
    const data = dropStableTombstones(state.data, (dot) => rules.isStable(state, ctx, dot));
    return data === state.data ? state : { ...state, data };
  };
  /**
   * Detects an out-of-order message from a peer. Once tombstones are dropped, merging it could resurrect
   * removed elements.
   */
  const isStale = (
    state: CrdtReplicaState,
    from: string,
    id: string,
    versions: CrdtVersionVector,
    ctx: Context,
  ) => {
    const before = state.peerVersions[from];
    return (
      shouldCollectTombstones(ctx) &&
      before?.id === id &&
      !dominatesVersionVector(versions, before.versionVector)
    );
  };
  const recordPeerVersions = (
    state: CrdtReplicaState,
    from: string,
    id: string,
    reported: CrdtVersionVector,
  ): CrdtReplicaState => {
    const versionVector = rules.assumesDelivery
      ? joinVersionVectors(state.peerVersions[from]?.versionVector ?? {}, reported)
      : reported;
    return { ...state, peerVersions: { ...state.peerVersions, [from]: { id, versionVector } } };
  };

  return {
    start(ctx, disk) {
      const restored = disk as CrdtReplicaState | undefined;
      const state: CrdtReplicaState = restored ?? {
        id: rules.createIdentity(ctx),
        data: rules.getDefinition(ctx.params.type).initialState,
        versionVector: {},
        peerVersions: {},
        lastOpByClient: {},
        gossipCount: 0,
        appliedUpdateIds: [],
        lastLocalUpdate: null,
      };
      const effects: Effects = restored ? [] : [saveToDisk(state)];
      return [
        state,
        ...effects,
        restored ? showValue(state, MERGED_STATE_LABEL, ctx) : setStateLabel(EMPTY_REPLICA_LABEL),
        scheduleGossip(ctx),
      ];
    },
    onMessage: {
      Request(state, message, from, ctx) {
        if ((state.lastOpByClient[from] ?? 0) >= message.serial) return [state];
        const definition = rules.getDefinition(ctx.params.type);
        const recordedState: CrdtReplicaState = {
          ...state,
          lastOpByClient: { ...state.lastOpByClient, [from]: message.serial },
        };
        if (message.f === 'read')
          return [
            recordedState,
            saveToDisk(recordedState),
            sendResponse(from, message.serial, definition.value(state.data)),
          ];
        if (
          ctx.params.floor &&
          message.f === 'dec' &&
          Number(definition.value(state.data)) < Number(message.value)
        )
          return [recordedState, saveToDisk(recordedState), sendRejection(from, message, null)];
        const counter = (state.versionVector[state.id] ?? 0) + 1;
        const update: AppliedCrdtUpdate = {
          operationId: message.serial,
          f: message.f,
          arg: message.f === 'inc' || message.f === 'dec' ? Number(message.value) : String(message.value),
          dot: formatCrdtUpdateId(state.id, counter),
          by: state.id,
          time: getWriteTimeMs(state, ctx),
        };
        const next: CrdtReplicaState = {
          ...recordedState,
          data: definition.update(state.data, update),
          versionVector: { ...state.versionVector, [state.id]: counter },
          appliedUpdateIds: [...state.appliedUpdateIds, message.serial].sort((a, b) => a - b),
          lastLocalUpdate: update,
        };
        return [
          next,
          saveToDisk(next),
          showValue(next, LOCAL_UPDATE_LABEL, ctx),
          sendResponse(from, message.serial, null),
        ];
      },
      State(state, message, from, ctx) {
        if (isStale(state, from, message.id, message.versions, ctx)) return [state];
        // A delta can be merged only into a state that includes the base it was computed against.
        if (message.base && !dominatesVersionVector(state.versionVector, message.base)) return [state];
        const definition = rules.getDefinition(ctx.params.type);
        const before = definition.value(state.data);
        const merged: CrdtReplicaState = {
          ...recordPeerVersions(state, from, message.id, message.versions),
          data: definition.merge(state.data, message.data),
          versionVector: joinVersionVectors(state.versionVector, message.versions),
          appliedUpdateIds: union(state.appliedUpdateIds, message.seen),
        };
        const next = collectTombstones(merged, ctx);
        const after = definition.value(next.data);
        if (after === before) return [next, saveToDisk(next)];
        return [
          next,
          saveToDisk(next),
          showValue(next, MERGED_STATE_LABEL, ctx),
          addTraceNote(`merges state from ${from}, and its value changes from ${before} to ${after}`),
        ];
      },
      Digest(state, message, from, ctx) {
        if (isStale(state, from, message.id, message.versions, ctx)) return [state];
        const next = collectTombstones(recordPeerVersions(state, from, message.id, message.versions), ctx);
        return [next, saveToDisk(next)];
      },
    },
    onTimer: {
      gossip(state, ctx) {
        const to = pickRoundRobin(ctx.peers, state.gossipCount);
        const definition = rules.getDefinition(ctx.params.type);
        const advancedState: CrdtReplicaState = { ...state, gossipCount: state.gossipCount + 1 };
        const peerVersions = state.peerVersions[to]?.versionVector ?? {};
        const { id, versionVector, appliedUpdateIds } = state;
        if (ctx.params.sync === 'delta' && dominatesVersionVector(peerVersions, versionVector)) {
          const digest = send<CrdtReplicaMessage>(to, { type: 'Digest', id, versions: versionVector });
          return [
            advancedState,
            saveToDisk(advancedState),
            digest,
            recordSample('bytes', countBytes(versionVector)),
            scheduleGossip(ctx),
          ];
        }
        const base = ctx.params.sync === 'delta' ? peerVersions : null;
        const data = base ? definition.delta(state.data, base, versionVector) : state.data;
        const next: CrdtReplicaState =
          rules.assumesDelivery && state.peerVersions[to]
            ? {
                ...advancedState,
                peerVersions: {
                  ...state.peerVersions,
                  [to]: {
                    ...state.peerVersions[to],
                    versionVector: joinVersionVectors(peerVersions, versionVector),
                  },
                },
              }
            : advancedState;
        const message: CrdtReplicaMessage = {
          type: 'State',
          id,
          versions: versionVector,
          base,
          data,
          seen: appliedUpdateIds,
        };
        const effects: Effects = [
          saveToDisk(next),
          send(to, message, definition.value(state.data)),
          recordSample('bytes', countBytes(versionVector, base, data)),
        ];
        if (rules.shouldKeepGossiping || state.gossipCount + 1 < ctx.peers.length)
          effects.push(scheduleGossip(ctx));
        return [next, ...effects];
      },
    },
  };
}

/**
 * Returns the wall clock rounded down to the configured resolution, but always later than the write being
 * replaced.
 */
function getWriteTimeMs(state: CrdtReplicaState, ctx: Context): number {
  const resolutionMs = ctx.params.resolution;
  const now = Math.floor(ctx.clockUs / 1000 / resolutionMs) * resolutionMs;
  const current = 'latest' in state.data ? state.data.latest : null;
  return current ? Math.max(now, current.time + resolutionMs) : now;
}

function union(a: readonly number[], b: readonly number[]): readonly number[] {
  const added = b.filter((op) => !a.includes(op));
  return added.length === 0 ? a : [...a, ...added].sort((x, y) => x - y);
}
