import type { OperationValue } from '@quorum/sim';
import {
  addTraceNote,
  broadcast,
  type LatestAttemptByClient,
  type NodeContext,
  type OperationRejection,
  type OperationRequest,
  type OperationResponse,
  type Protocol,
  type ProtocolEffect,
  recordAttemptIfNew,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  sendRejection,
  sendResponse,
  sendUnknownOutcome,
} from '@quorum/sim';
import { setReplicaDataLabel } from './event-data.ts';
import type { CapParams } from './params.ts';

/**
 * The consistent (CP) store: a linearizable register built on majorities. It follows Attiya, Bar-Noy & Dolev
 * (ABD), "Sharing memory robustly in message-passing systems" (J. ACM 1995), with multiple writers as in
 * Lynch & Shvartsman (FTCS 1997).
 *
 *   Query    coordinator → all       Asks for the newest version of a key.
 *   Version  replica → coordinator   Returns that version.
 *   Store    coordinator → all       Stores a new version, or writes back the result of a read.
 *   Stored   replica → coordinator   Confirms that the version is durable.
 *
 * The replica that receives a request coordinates it: it queries a majority and then stores at a majority.
 * Without a majority, the request fails.
 */
export type CpReplicaMessage =
  | { readonly type: 'Query'; readonly round: number; readonly key: string }
  | { readonly type: 'Version'; readonly round: number; readonly version: AbdVersion }
  | { readonly type: 'Store'; readonly round: number; readonly key: string; readonly version: AbdVersion }
  | { readonly type: 'Stored'; readonly round: number }
  | OperationRequest
  | OperationResponse
  | OperationRejection;

/** Versions are ordered by counter and then by operation id, which is unique to each write. */
interface AbdVersion {
  readonly count: number;
  readonly op: number;
  readonly value: OperationValue;
}

const INITIAL_VERSION: AbdVersion = { count: 0, op: 0, value: null };
const isNewerAbdVersion = (a: AbdVersion, b: AbdVersion): boolean =>
  a.count > b.count || (a.count === b.count && a.op > b.op);

export interface CpReplicaState {
  readonly versionsByKey: Readonly<Record<string, AbdVersion>>;
  readonly activeOperations: readonly AbdOperation[];
  readonly latestAttempts: LatestAttemptByClient;
  /** Whether the last request that this replica coordinated failed to reach a majority. */
  readonly isRefusingRequests: boolean;
}

/** A read or write that this replica is coordinating. */
interface AbdOperation {
  readonly id: number;
  readonly clientId: string;
  readonly request: OperationRequest;
  /** Whether the store phase has begun. From then on, a write that times out may still take effect. */
  readonly isInStorePhase: boolean;
  readonly newestVersion: AbdVersion;
  /** The replicas that have responded in the current phase, including the coordinator. */
  readonly responders: readonly string[];
  /** Whether all responses so far carried the same version, in which case a read needs no write-back. */
  readonly isUnanimous: boolean;
}

/** The protocol rules that a mutant can disable or replace. */
export interface CpReplicaRules {
  getQuorumSize(nodes: number): number;
  /** Whether a read stores its result at a majority before it returns, unless a majority already has it. */
  readonly shouldWriteBack: boolean;
  /** Whether a read queries a majority instead of using local data. */
  readonly shouldReadFromQuorum: boolean;
}

export const CP_REPLICA_RULES: CpReplicaRules = {
  getQuorumSize: (nodes) => Math.floor(nodes / 2) + 1,
  shouldWriteBack: true,
  shouldReadFromQuorum: true,
};

type CpReplicaTimer = 'timeout';
type Effects = ProtocolEffect<CpReplicaMessage, CpReplicaTimer>[];
type Transition = readonly [CpReplicaState, ...Effects];
type Context = NodeContext<CapParams>;

export function createCpReplicaProtocol(
  rules: CpReplicaRules = CP_REPLICA_RULES,
): Protocol<
  CpReplicaState,
  CpReplicaMessage,
  CpReplicaTimer,
  CapParams,
  'Request' | 'Query' | 'Version' | 'Store' | 'Stored'
> {
  const hasMajority = (round: AbdOperation, ctx: Context) =>
    round.responders.length >= rules.getQuorumSize(ctx.peers.length + 1);

  /** Once a majority has responded, starts the store phase or finishes a read on which all of them agree. */
  const advanceQueryPhase = (state: CpReplicaState, round: AbdOperation, ctx: Context): Transition => {
    if (!hasMajority(round, ctx)) return [withRound(state, round)];
    const { request } = round;
    const isRead = request.f === 'get';
    if (isRead && (round.isUnanimous || !rules.shouldWriteBack)) return finish(state, round, ctx);
    const version = isRead
      ? round.newestVersion
      : { count: round.newestVersion.count + 1, op: request.serial, value: request.value };
    const storeRound: AbdOperation = {
      ...round,
      isInStorePhase: true,
      newestVersion: version,
      responders: [ctx.nodeId],
    };
    const [storedState, ...effects] = storeIfNewer(withRound(state, storeRound), request.key, version);
    const storeMessages = broadcast<CpReplicaMessage>(
      ctx.peers,
      { type: 'Store', round: round.id, key: request.key, version },
      `${request.key}=${version.value}`,
    );
    const [next, ...moreEffects] = advanceStorePhase(storedState, storeRound, ctx);
    return [next, ...effects, ...storeMessages, ...moreEffects];
  };

  const advanceStorePhase = (state: CpReplicaState, round: AbdOperation, ctx: Context): Transition =>
    hasMajority(round, ctx) ? finish(state, round, ctx) : [withRound(state, round)];

  const finish = (state: CpReplicaState, round: AbdOperation, _ctx: Context): Transition => {
    const { request, clientId, newestVersion } = round;
    const effects: Effects = [
      sendResponse(clientId, request.serial, request.f === 'get' ? newestVersion.value : null),
    ];
    if (state.isRefusingRequests)
      effects.push(
        setReplicaDataLabel('serving', formatData(state.versionsByKey)),
        addTraceNote('can reach a majority again'),
      );
    return [{ ...withoutRound(state, round.id), isRefusingRequests: false }, ...effects];
  };

  return {
    start(_ctx, disk) {
      const versionsByKey = (disk as CpReplicaState['versionsByKey'] | undefined) ?? {};
      return [
        { versionsByKey, activeOperations: [], latestAttempts: {}, isRefusingRequests: false },
        setReplicaDataLabel('serving', formatData(versionsByKey)),
      ];
    },
    onMessage: {
      Request(state, message, clientId, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, clientId, message);
        if (!latestAttempts) return [state];
        const deduplicatedState = { ...state, latestAttempts };
        const best = state.versionsByKey[message.key] ?? INITIAL_VERSION;
        if (message.f === 'get' && !rules.shouldReadFromQuorum)
          return [deduplicatedState, sendResponse(clientId, message.serial, best.value)];
        const round: AbdOperation = {
          id: ctx.nextId(),
          clientId,
          request: message,
          isInStorePhase: false,
          newestVersion: best,
          responders: [ctx.nodeId],
          isUnanimous: true,
        };
        const [next, ...effects] = advanceQueryPhase(withRound(deduplicatedState, round), round, ctx);
        return [
          next,
          scheduleUncancelableTimer('timeout', ctx.params.quorumTimeout * 1000, round.id),
          ...broadcast<CpReplicaMessage>(
            ctx.peers,
            { type: 'Query', round: round.id, key: message.key },
            `query ${message.key}`,
          ),
          ...effects,
        ];
      },
      Query: (state, message, from) => [
        state,
        send(from, {
          type: 'Version',
          round: message.round,
          version: state.versionsByKey[message.key] ?? INITIAL_VERSION,
        } as const),
      ],
      Version(state, message, from, ctx) {
        const round = state.activeOperations.find((r) => r.id === message.round);
        if (!round || round.isInStorePhase || round.responders.includes(from)) return [state];
        const isSameVersion =
          message.version.count === round.newestVersion.count &&
          message.version.op === round.newestVersion.op;
        return advanceQueryPhase(
          state,
          {
            ...round,
            newestVersion: isNewerAbdVersion(message.version, round.newestVersion)
              ? message.version
              : round.newestVersion,
            isUnanimous: round.isUnanimous && isSameVersion,
            responders: [...round.responders, from],
          },
          ctx,
        );
      },
      Store(state, message, from) {
        const [next, ...effects] = storeIfNewer(state, message.key, message.version);
        return [
          next,
          ...effects,
          saveToDisk(next.versionsByKey),
          send(from, { type: 'Stored', round: message.round } as const),
        ];
      },
      Stored(state, message, from, ctx) {
        const round = state.activeOperations.find((r) => r.id === message.round);
        if (!round?.isInStorePhase || round.responders.includes(from)) return [state];
        return advanceStorePhase(state, { ...round, responders: [...round.responders, from] }, ctx);
      },
    },
    onTimer: {
      timeout(state, _ctx, id) {
        const round = state.activeOperations.find((r) => r.id === id);
        if (!round) return [state];
        const { request, clientId, isInStorePhase } = round;
        // If no new version was stored, the operation definitely had no effect and can be refused.
        const hasNoEffect = !isInStorePhase || request.f === 'get';
        const effects: Effects = [
          hasNoEffect ? sendRejection(clientId, request, null) : sendUnknownOutcome(clientId, request),
        ];
        if (!state.isRefusingRequests)
          effects.push(
            setReplicaDataLabel('rejecting', formatData(state.versionsByKey)),
            addTraceNote('cannot reach a majority and rejects requests'),
          );
        return [{ ...withoutRound(state, round.id), isRefusingRequests: true }, ...effects];
      },
    },
  };
}

/** Keeps the version if it is newer, and syncs to disk either way so that no reply precedes durability. */
function storeIfNewer(state: CpReplicaState, key: string, version: AbdVersion): Transition {
  if (!isNewerAbdVersion(version, state.versionsByKey[key] ?? INITIAL_VERSION))
    return [state, saveToDisk(state.versionsByKey)];
  const versionsByKey = { ...state.versionsByKey, [key]: version };
  return [
    { ...state, versionsByKey },
    setReplicaDataLabel(state.isRefusingRequests ? 'rejecting' : 'serving', formatData(versionsByKey)),
    saveToDisk(versionsByKey),
  ];
}

const withRound = (state: CpReplicaState, round: AbdOperation): CpReplicaState => ({
  ...state,
  activeOperations: [...state.activeOperations.filter((r) => r.id !== round.id), round],
});
const withoutRound = (state: CpReplicaState, id: number): CpReplicaState => ({
  ...state,
  activeOperations: state.activeOperations.filter((r) => r.id !== id),
});

const formatData = (data: CpReplicaState['versionsByKey']): string =>
  Object.entries(data)
    .map(([key, version]) => `${key}=${version.value}`)
    .join(' ');
