import type { OperationValue } from '@quorum/sim';
import {
  getFirstNodeIdWithRole,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setTimer,
} from '@quorum/sim';
import { logEvent } from './event-data.ts';
import type { ConsistencyParams } from './params.ts';
import {
  type SessionRequest,
  type SessionResponse,
  setStoreContentsLabel,
  ZERO_LAMPORT_STAMP,
} from './protocol.ts';

/**
 * The sequentially consistent store. The first replica acts as the sequencer and puts all writes into one
 * log, which every replica follows. Gets are served from the local copy (see protocol.ts). A put is
 * acknowledged once it has reached the log of the replica that received it. Clients therefore read their own
 * writes and see all puts in the same order, though possibly late.
 */
export type SequencedReplicaMessage =
  | SessionRequest
  | SessionResponse
  | { readonly type: 'Forward'; readonly entry: SequencerLogEntry }
  | { readonly type: 'Log'; readonly from: number; readonly entries: readonly SequencerLogEntry[] }
  | { readonly type: 'Have'; readonly length: number };

interface SequencerLogEntry {
  readonly serial: number;
  readonly key: string;
  readonly value: OperationValue;
  /** The replica whose client is waiting for this put. */
  readonly origin: string;
}

export interface SequencedReplicaState {
  readonly kind: 'ordered';
  readonly log: readonly SequencerLogEntry[];
  /** The sequencer's view of how long each replica's log is. */
  readonly logLengthByReplica: Readonly<Record<string, number>>;
  /** Puts received by this replica that are not in its log yet. */
  readonly pendingPuts: readonly { readonly entry: SequencerLogEntry; readonly client: string }[];
  /** Gets that are waiting for this replica to catch up with their session. */
  readonly blockedGets: readonly { readonly request: SessionRequest; readonly client: string }[];
}

/** The protocol rules that a mutant can disable or replace. */
export interface SequencedReplicaRules {
  /** Whether a put is acknowledged only after it has been sequenced. */
  readonly shouldWaitForSequencer: boolean;
  /** Whether a get waits until this replica has caught up with its session. */
  readonly shouldWaitForSessionCatchUp: boolean;
}

export const SEQUENCED_REPLICA_RULES: SequencedReplicaRules = {
  shouldWaitForSequencer: true,
  shouldWaitForSessionCatchUp: true,
};

type Effects = ProtocolEffect<SequencedReplicaMessage, 'replicate' | 'retransmit'>[];
type Transition = readonly [SequencedReplicaState, ...Effects];

const getSequencer = (ctx: NodeContext<ConsistencyParams>) => getFirstNodeIdWithRole(ctx, 'ordered');

const replayLog = (log: readonly SequencerLogEntry[]): Record<string, { value: OperationValue }> => {
  const store: Record<string, { value: OperationValue }> = {};
  for (const { key, value } of log) store[key] = { value };
  return store;
};

const formatEntries = (entries: readonly SequencerLogEntry[]) =>
  entries.map((e) => `${e.key}=${e.value}`).join(' ');

export function createSequencedReplicaProtocol(
  rules: SequencedReplicaRules = SEQUENCED_REPLICA_RULES,
): Protocol<
  SequencedReplicaState,
  SequencedReplicaMessage,
  'replicate' | 'retransmit',
  ConsistencyParams,
  'Request' | 'Forward' | 'Log' | 'Have'
> {
  const sendAnswer = (client: string, serial: number, value: OperationValue, length: number) =>
    send<SequencedReplicaMessage>(client, {
      type: 'Answer',
      serial,
      value,
      stamp: ZERO_LAMPORT_STAMP,
      observed: { position: length },
    });
  const serveGet = (state: SequencedReplicaState, request: SessionRequest, client: string) =>
    sendAnswer(client, request.serial, replayLog(state.log)[request.key]?.value ?? null, state.log.length);

  /** Answers the puts and gets that were waiting for the log to grow. */
  const answerWaitingClients = (state: SequencedReplicaState): Transition => {
    const sequencedPuts = state.pendingPuts.filter((put) =>
      state.log.some((e) => e.serial === put.entry.serial),
    );
    const servableGets = state.blockedGets.filter(
      (get) => state.log.length >= get.request.requirements.position,
    );
    return [
      {
        ...state,
        pendingPuts: state.pendingPuts.filter((put) => !sequencedPuts.includes(put)),
        blockedGets: state.blockedGets.filter((get) => !servableGets.includes(get)),
      },
      setStoreContentsLabel(replayLog(state.log)),
      saveToDisk(state.log),
      ...(rules.shouldWaitForSequencer
        ? sequencedPuts.map((put) => sendAnswer(put.client, put.entry.serial, null, state.log.length))
        : []),
      ...servableGets.map((get) => serveGet(state, get.request, get.client)),
    ];
  };

  const sendMissingEntries = (state: SequencedReplicaState, peer: string): Effects => {
    const from = state.logLengthByReplica[peer] ?? 0;
    const entries = state.log.slice(from);
    return entries.length === 0 ? [] : [send(peer, { type: 'Log', from, entries }, formatEntries(entries))];
  };

  /**
   * Sequences a put. The replica that forwarded it is told immediately, and the others after the replication
   * lag.
   */
  const appendToLog = (
    state: SequencedReplicaState,
    entry: SequencerLogEntry,
    ctx: NodeContext<ConsistencyParams>,
  ): Transition => {
    if (state.log.some((e) => e.serial === entry.serial))
      return [state, saveToDisk(state.log), ...sendMissingEntries(state, entry.origin)];
    const [next, ...effects] = answerWaitingClients({ ...state, log: [...state.log, entry] });
    return [
      next,
      ...effects,
      ...ctx.peers.flatMap(
        (peer): Effects =>
          peer === entry.origin
            ? sendMissingEntries(next, peer)
            : [scheduleUncancelableTimer('replicate', ctx.sampleUs(ctx.params.lag), peer)],
      ),
      setTimer('retransmit', ctx.params.sync * 1000),
    ];
  };

  return {
    start(ctx, disk) {
      const log = (disk as readonly SequencerLogEntry[] | undefined) ?? [];
      return [
        { kind: 'ordered', log, logLengthByReplica: {}, pendingPuts: [], blockedGets: [] },
        setStoreContentsLabel(replayLog(log)),
        ...(ctx.nodeId === getSequencer(ctx) && log.length > 0 ? [setTimer('retransmit' as const, 0)] : []),
      ];
    },
    onMessage: {
      Request(state, message, from, ctx) {
        if (message.f === 'get') {
          if (!rules.shouldWaitForSessionCatchUp || state.log.length >= message.requirements.position)
            return [state, saveToDisk(state.log), serveGet(state, message, from)];
          return [
            { ...state, blockedGets: [...state.blockedGets, { request: message, client: from }] },
            logEvent(`blocks ${from}’s read until it catches up with that client’s log position`, {
              eventType: 'delay request',
            }),
          ];
        }
        if (state.pendingPuts.some((put) => put.entry.serial === message.serial)) return [state];
        if (state.log.some((e) => e.serial === message.serial))
          return [state, saveToDisk(state.log), sendAnswer(from, message.serial, null, state.log.length)];
        const entry = { serial: message.serial, key: message.key, value: message.value, origin: ctx.nodeId };
        const pendingState = { ...state, pendingPuts: [...state.pendingPuts, { entry, client: from }] };
        const earlyAnswers = rules.shouldWaitForSequencer
          ? []
          : [sendAnswer(from, message.serial, null, state.log.length)];
        if (ctx.nodeId === getSequencer(ctx)) {
          const [next, ...effects] = appendToLog(pendingState, entry, ctx);
          return [next, ...earlyAnswers, ...effects];
        }
        return [
          pendingState,
          ...earlyAnswers,
          send(getSequencer(ctx), { type: 'Forward', entry }, `${message.key}=${message.value}`),
          setTimer('retransmit', ctx.params.sync * 1000),
        ];
      },
      Forward: (state, message, _from, ctx) => appendToLog(state, message.entry, ctx),
      Log(state, message, from) {
        const acknowledgeLength = (length: number) =>
          send<SequencedReplicaMessage>(from, { type: 'Have', length });
        const newEntries = message.entries.slice(Math.max(0, state.log.length - message.from));
        if (message.from > state.log.length || newEntries.length === 0)
          return [state, saveToDisk(state.log), acknowledgeLength(state.log.length)];
        const [next, ...effects] = answerWaitingClients({ ...state, log: [...state.log, ...newEntries] });
        return [next, ...effects, acknowledgeLength(next.log.length)];
      },
      Have: (state, message, from) => [
        {
          ...state,
          logLengthByReplica: {
            ...state.logLengthByReplica,
            [from]: Math.max(state.logLengthByReplica[from] ?? 0, message.length),
          },
        },
      ],
    },
    onTimer: {
      replicate: (state, _ctx, peer) => [
        state,
        saveToDisk(state.log),
        ...sendMissingEntries(state, String(peer)),
      ],
      retransmit(state, ctx) {
        const sequencer = getSequencer(ctx);
        const laggingPeers =
          ctx.nodeId === sequencer
            ? ctx.peers.filter((peer) => (state.logLengthByReplica[peer] ?? 0) < state.log.length)
            : [];
        const unsequencedPuts = ctx.nodeId === sequencer ? [] : state.pendingPuts;
        if (laggingPeers.length === 0 && unsequencedPuts.length === 0) return [state];
        return [
          state,
          // The log is persisted first, so that no replica learns of a position that a crash could undo.
          saveToDisk(state.log),
          ...laggingPeers.flatMap((peer) => sendMissingEntries(state, peer)),
          ...unsequencedPuts.map((put) =>
            send<SequencedReplicaMessage>(
              sequencer,
              { type: 'Forward', entry: put.entry },
              `${put.entry.key}=${put.entry.value}`,
            ),
          ),
          setTimer('retransmit', ctx.params.sync * 1000),
        ];
      },
    },
  };
}
