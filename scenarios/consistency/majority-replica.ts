import {
  addTraceNote,
  broadcast,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  send,
  setTimer,
} from '@quorum/sim';
import type { ConsistencyParams } from './params.ts';
import {
  isLaterLamportStamp,
  type LamportStamp,
  type LamportStampedValue,
  type SessionRequest,
  type SessionResponse,
  setStoreContentsLabel,
  UNWRITTEN_VERSION,
  type VersionedKeyValueStore,
} from './protocol.ts';

/**
 * The linearizable store. The replica that receives a request queries a majority and then stores at a
 * majority (see protocol.ts).
 */
export type MajorityReplicaMessage =
  | SessionRequest
  | SessionResponse
  | { readonly type: 'Query'; readonly round: number; readonly key: string }
  | { readonly type: 'Newest'; readonly round: number; readonly version: LamportStampedValue }
  | {
      readonly type: 'Store';
      readonly round: number;
      readonly key: string;
      readonly version: LamportStampedValue;
    }
  | { readonly type: 'Stored'; readonly round: number };

export interface MajorityReplicaState {
  readonly kind: 'majority';
  readonly disk: MajorityReplicaDurableState;
  readonly rounds: readonly QuorumRound[];
}

interface MajorityReplicaDurableState {
  readonly store: VersionedKeyValueStore;
  /** The last put started for each client, so that a late duplicate is not executed again. */
  readonly lastPutByClient: Readonly<Record<string, number>>;
}

interface QuorumRound {
  readonly id: number;
  readonly clientId: string;
  readonly request: SessionRequest;
  readonly isInStorePhase: boolean;
  readonly newestVersion: LamportStampedValue;
  /** The replicas that have responded in the current phase, including the coordinator. */
  readonly responders: readonly string[];
  /** Whether all responses carried the same version, in which case a read needs no write-back. */
  readonly isUnanimous: boolean;
}

/** The protocol rules that a mutant can disable or replace. */
export interface MajorityReplicaRules {
  readonly getQuorumSize: (nodes: number) => number;
  readonly shouldWriteBack: boolean;
}

export const MAJORITY_REPLICA_RULES: MajorityReplicaRules = {
  getQuorumSize: (nodes) => Math.floor(nodes / 2) + 1,
  shouldWriteBack: true,
};

type Effects = ProtocolEffect<MajorityReplicaMessage, 'retransmit'>[];
type Transition = readonly [MajorityReplicaState, ...Effects];

const areStampsEqual = (a: LamportStamp, b: LamportStamp) => a.count === b.count && a.by === b.by;

export function createMajorityReplicaProtocol(
  rules: MajorityReplicaRules = MAJORITY_REPLICA_RULES,
): Protocol<
  MajorityReplicaState,
  MajorityReplicaMessage,
  'retransmit',
  ConsistencyParams,
  'Request' | 'Query' | 'Newest' | 'Store' | 'Stored'
> {
  const withRound = (state: MajorityReplicaState, round: QuorumRound): MajorityReplicaState => ({
    ...state,
    rounds: [...state.rounds.filter((r) => r.id !== round.id), round],
  });

  const storeIfNewer = (
    state: MajorityReplicaState,
    key: string,
    version: LamportStampedValue,
  ): Transition => {
    if (!isLaterLamportStamp(version.stamp, (state.disk.store[key] ?? UNWRITTEN_VERSION).stamp))
      return [state, saveToDisk(state.disk)];
    const disk = { ...state.disk, store: { ...state.disk.store, [key]: version } };
    return [{ ...state, disk }, setStoreContentsLabel(disk.store), saveToDisk(disk)];
  };

  const sendPhaseMessages = (round: QuorumRound, to: readonly string[]): Effects =>
    round.isInStorePhase
      ? broadcast<MajorityReplicaMessage>(
          to,
          { type: 'Store', round: round.id, key: round.request.key, version: round.newestVersion },
          `${round.request.key}=${round.newestVersion.value}`,
        )
      : broadcast<MajorityReplicaMessage>(
          to,
          { type: 'Query', round: round.id, key: round.request.key },
          `query ${round.request.key}`,
        );

  const advanceRound = (
    state: MajorityReplicaState,
    round: QuorumRound,
    ctx: NodeContext<ConsistencyParams>,
  ): Transition => {
    if (round.responders.length < rules.getQuorumSize(ctx.peers.length + 1)) return [withRound(state, round)];
    const { request, newestVersion } = round;
    const isRead = request.f === 'get';
    if (round.isInStorePhase || (isRead && (round.isUnanimous || !rules.shouldWriteBack))) {
      const reply = send<MajorityReplicaMessage>(round.clientId, {
        type: 'Answer',
        serial: request.serial,
        value: isRead ? newestVersion.value : null,
        stamp: newestVersion.stamp,
        observed: {},
      });
      return [{ ...state, rounds: state.rounds.filter((r) => r.id !== round.id) }, reply];
    }
    // This replica may have timestamped another put since the query began, and no two puts may share a
    // timestamp.
    const localStamp = (state.disk.store[request.key] ?? UNWRITTEN_VERSION).stamp;
    const count = Math.max(newestVersion.stamp.count, localStamp.count) + 1;
    const version = isRead ? newestVersion : { stamp: { count, by: ctx.nodeId }, value: request.value };
    const storeRound: QuorumRound = {
      ...round,
      isInStorePhase: true,
      newestVersion: version,
      responders: [ctx.nodeId],
    };
    const [storedState, ...effects] = storeIfNewer(state, request.key, version);
    const [next, ...moreEffects] = advanceRound(withRound(storedState, storeRound), storeRound, ctx);
    return [
      next,
      ...(isRead
        ? [
            addTraceNote(
              `writes ${request.key}=${version.value} back to a majority before responding to the read`,
            ),
          ]
        : []),
      ...effects,
      ...sendPhaseMessages(storeRound, ctx.peers),
      ...moreEffects,
    ];
  };

  return {
    start(_ctx, stored) {
      const disk = (stored as MajorityReplicaDurableState | undefined) ?? { store: {}, lastPutByClient: {} };
      return [{ kind: 'majority', disk, rounds: [] }, setStoreContentsLabel(disk.store)];
    },
    onMessage: {
      Request(state, message, clientId, ctx) {
        if (message.f === 'put' && message.serial <= (state.disk.lastPutByClient[clientId] ?? 0))
          return [state];
        const recordedState =
          message.f === 'put'
            ? {
                ...state,
                disk: {
                  ...state.disk,
                  lastPutByClient: { ...state.disk.lastPutByClient, [clientId]: message.serial },
                },
              }
            : state;
        const round: QuorumRound = {
          id: message.serial,
          clientId,
          request: message,
          isInStorePhase: false,
          newestVersion: state.disk.store[message.key] ?? UNWRITTEN_VERSION,
          responders: [ctx.nodeId],
          isUnanimous: true,
        };
        const [next, ...effects] = advanceRound(withRound(recordedState, round), round, ctx);
        return [
          next,
          saveToDisk(next.disk),
          ...sendPhaseMessages(round, ctx.peers),
          ...effects,
          setTimer('retransmit', ctx.params.sync * 1000),
        ];
      },
      Query: (state, message, from) => [
        state,
        saveToDisk(state.disk),
        send(from, {
          type: 'Newest',
          round: message.round,
          version: state.disk.store[message.key] ?? UNWRITTEN_VERSION,
        }),
      ],
      Newest(state, message, from, ctx) {
        const round = state.rounds.find((r) => r.id === message.round);
        if (!round || round.isInStorePhase || round.responders.includes(from)) return [state];
        const { stamp } = message.version;
        return advanceRound(
          state,
          {
            ...round,
            newestVersion: isLaterLamportStamp(stamp, round.newestVersion.stamp)
              ? message.version
              : round.newestVersion,
            isUnanimous: round.isUnanimous && areStampsEqual(stamp, round.newestVersion.stamp),
            responders: [...round.responders, from],
          },
          ctx,
        );
      },
      Store(state, message, from) {
        const [next, ...effects] = storeIfNewer(state, message.key, message.version);
        return [next, ...effects, send(from, { type: 'Stored', round: message.round })];
      },
      Stored(state, message, from, ctx) {
        const round = state.rounds.find((r) => r.id === message.round);
        if (!round?.isInStorePhase || round.responders.includes(from)) return [state];
        return advanceRound(state, { ...round, responders: [...round.responders, from] }, ctx);
      },
    },
    onTimer: {
      retransmit(state, ctx) {
        if (state.rounds.length === 0) return [state];
        const listSilentPeers = (round: QuorumRound) =>
          ctx.peers.filter((peer) => !round.responders.includes(peer));
        return [
          state,
          saveToDisk(state.disk),
          ...state.rounds.flatMap((r) => sendPhaseMessages(r, listSilentPeers(r))),
          setTimer('retransmit', ctx.params.sync * 1000),
        ];
      },
    },
  };
}
