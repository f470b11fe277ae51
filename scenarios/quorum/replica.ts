import {
  addTraceNote,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { joinWithAnd } from '@quorum/util';
import type { QuorumParams } from './params.ts';
import {
  findNewestQuorumVersion,
  formatQuorumKeyValue,
  INITIAL_QUORUM_VERSION,
  isNewerQuorumVersion,
  type QuorumMessage,
  type QuorumVersionedValue,
} from './protocol.ts';

/** The state of a home replica, or of a stand-in that stores hints for unreachable home replicas. */
export interface QuorumReplicaState {
  readonly disk: QuorumReplicaDurableState;
}

interface QuorumReplicaDurableState {
  readonly version: QuorumVersionedValue;
  readonly hints: readonly HandoffHint[];
}

interface HandoffHint {
  readonly homeReplicaId: string;
  readonly version: QuorumVersionedValue;
}

/** The protocol rules that a mutant can disable. */
export interface QuorumReplicaRules {
  /** Whether timestamps are compared, so that an older version never replaces a newer one. */
  readonly shouldCompareStamps: boolean;
  /** Whether a hint is deleted only after its home replica has confirmed it. */
  readonly shouldKeepHintUntilAcknowledged: boolean;
  /** Whether a write is persisted before it is acknowledged. */
  readonly isDurable: boolean;
}

export const DEFAULT_QUORUM_REPLICA_RULES: QuorumReplicaRules = {
  shouldCompareStamps: true,
  shouldKeepHintUntilAcknowledged: true,
  isDurable: true,
};

type Effects = ProtocolEffect<QuorumMessage, 'handoff'>[];

const isStandIn = (ctx: NodeContext<QuorumParams>) => !ctx.nodesWithRole('replica').includes(ctx.nodeId);

function showStatus(
  ctx: NodeContext<QuorumParams>,
  disk: QuorumReplicaDurableState,
): ProtocolEffect<never, never> {
  if (!isStandIn(ctx)) return setStateLabel('storing', formatQuorumKeyValue(disk.version));
  const [hint] = disk.hints;
  if (hint === undefined) return setStateLabel('empty');
  return setStateLabel(
    'storing',
    `${formatQuorumKeyValue(hint.version)} for ${joinWithAnd(disk.hints.map((h) => h.homeReplicaId))}`,
  );
}

export function createQuorumReplicaProtocol(
  rules: QuorumReplicaRules = DEFAULT_QUORUM_REPLICA_RULES,
): Protocol<
  QuorumReplicaState,
  QuorumMessage,
  'handoff',
  QuorumParams,
  'Write' | 'WriteBack' | 'Repair' | 'Read' | 'Hint' | 'Handoff' | 'Taken'
> {
  const persist = (disk: QuorumReplicaDurableState): Effects => (rules.isDurable ? [saveToDisk(disk)] : []);

  const storeIfNewer = (
    state: QuorumReplicaState,
    version: QuorumVersionedValue,
    ctx: NodeContext<QuorumParams>,
  ): readonly [QuorumReplicaState, ...Effects] => {
    const current = state.disk.version;
    if (rules.shouldCompareStamps && !isNewerQuorumVersion(version, current)) {
      const dropNotes =
        version.value > current.value
          ? [
              addTraceNote(
                `discards ${formatQuorumKeyValue(version)} because ${formatQuorumKeyValue(current)} has a later timestamp`,
              ),
            ]
          : [];
      return [state, ...dropNotes, ...persist(state.disk)];
    }
    const disk = { ...state.disk, version };
    return [{ ...state, disk }, showStatus(ctx, disk), ...persist(disk)];
  };

  const storeAndAcknowledge = (
    state: QuorumReplicaState,
    message: { op: number; version: QuorumVersionedValue },
    from: string,
    ctx: NodeContext<QuorumParams>,
  ) => {
    const [next, ...effects] = storeIfNewer(state, message.version, ctx);
    return [next, ...effects, send<QuorumMessage>(from, { type: 'Ack', op: message.op })] as const;
  };

  const scheduleHandoff = (ctx: NodeContext<QuorumParams>): Effects =>
    ctx.params.handoff > 0 ? [setTimer('handoff', Math.round(ctx.params.handoff * 1000))] : [];

  return {
    start(ctx, stored) {
      const disk = (stored as QuorumReplicaDurableState | undefined) ?? {
        version: INITIAL_QUORUM_VERSION,
        hints: [],
      };
      return [{ disk }, showStatus(ctx, disk), ...(disk.hints.length > 0 ? scheduleHandoff(ctx) : [])];
    },
    onMessage: {
      Write: storeAndAcknowledge,
      WriteBack: storeAndAcknowledge,
      Repair: (state, message, _from, ctx) => storeIfNewer(state, message.version, ctx),
      Read: (state, message, from) => {
        const version = findNewestQuorumVersion([
          state.disk.version,
          ...state.disk.hints.map((h) => h.version),
        ]);
        // The version is persisted before the reply, or a crash could undo a value that a client has already
        // seen.
        return [
          state,
          ...persist(state.disk),
          send(from, { type: 'Reply', op: message.op, version }, formatQuorumKeyValue(version)),
        ];
      },
      Hint(state, message, from, ctx) {
        const ack = send<QuorumMessage>(from, { type: 'Ack', op: message.op });
        const existingHint = state.disk.hints.find((h) => h.homeReplicaId === message.home);
        if (existingHint && !isNewerQuorumVersion(message.version, existingHint.version))
          return [state, ...persist(state.disk), ack];
        const hint = { homeReplicaId: message.home, version: message.version };
        const disk = {
          ...state.disk,
          hints: [...state.disk.hints.filter((h) => h !== existingHint), hint],
        };
        return [{ ...state, disk }, showStatus(ctx, disk), ...scheduleHandoff(ctx), ...persist(disk), ack];
      },
      Handoff(state, message, from, ctx) {
        const [next, ...effects] = storeIfNewer(state, message.version, ctx);
        return [next, ...effects, send(from, { type: 'Taken', version: message.version })];
      },
      Taken(state, message, from, ctx) {
        const hints = state.disk.hints.filter(
          (h) => h.homeReplicaId !== from || isNewerQuorumVersion(h.version, message.version),
        );
        if (hints.length === state.disk.hints.length) return [state];
        const disk = { ...state.disk, hints };
        return [
          { ...state, disk },
          addTraceNote(`deletes its hint now that ${from} has ${formatQuorumKeyValue(message.version)}`),
          showStatus(ctx, disk),
          ...persist(disk),
        ];
      },
    },
    onTimer: {
      handoff(state, ctx) {
        if (state.disk.hints.length === 0) return [state];
        const sends = state.disk.hints.map((h) =>
          send<QuorumMessage>(
            h.homeReplicaId,
            { type: 'Handoff', version: h.version },
            `hint ${formatQuorumKeyValue(h.version)}`,
          ),
        );
        if (rules.shouldKeepHintUntilAcknowledged) return [state, ...sends, ...scheduleHandoff(ctx)];
        const disk = { ...state.disk, hints: [] };
        return [{ ...state, disk }, showStatus(ctx, disk), ...persist(disk), ...sends];
      },
    },
  };
}
