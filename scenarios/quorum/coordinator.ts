import {
  addTraceNote,
  broadcast,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  pickRoundRobin,
  recordInvocation,
  recordReturn,
  scheduleUncancelableTimer,
  send,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { logEvent } from './event-data.ts';
import {
  type CompletedQuorumRead,
  createQuorumOperation,
  DEFAULT_QUORUM_COORDINATOR_RULES,
  type QuorumCoordinatorRules,
  type QuorumCoordinatorState,
  type QuorumOperation,
  type QuorumReadReply,
} from './operation.ts';
import { FIRST_OPERATION_AT_MS, type QuorumParams } from './params.ts';
import {
  findNewestQuorumVersion,
  formatQuorumKeyValue,
  isNewerQuorumVersion,
  QUORUM_ITEM_KEY,
  type QuorumMessage,
} from './protocol.ts';

type QuorumCoordinatorTimer = 'write' | 'read' | 'hintTimeout' | 'timeout';
type CoordinatorEffect = ProtocolEffect<QuorumMessage, QuorumCoordinatorTimer>;
type Transition = readonly [QuorumCoordinatorState, ...CoordinatorEffect[]];

const formatShare = (total: number, count: number) => `${count} of ${total}`;

/**
 * Creates a client that coordinates its own operations. It contacts every replica and proceeds after the
 * first r or w responses.
 */
export function createQuorumCoordinatorProtocol(
  rules: QuorumCoordinatorRules = DEFAULT_QUORUM_COORDINATOR_RULES,
): Protocol<QuorumCoordinatorState, QuorumMessage, QuorumCoordinatorTimer, QuorumParams, 'Ack' | 'Reply'> {
  const listHomeReplicas = (ctx: NodeContext<QuorumParams>) => ctx.nodesWithRole('replica');
  const getClientIndex = (ctx: NodeContext<QuorumParams>) => Number(ctx.nodeId.slice(1)) - 1;
  const toUs = (ms: number) => Math.round(ms * US_PER_MS);
  /** When there are dedicated readers, a writer reads only once. */
  const getReadCount = (ctx: NodeContext<QuorumParams>) =>
    ctx.params.readers > 0 && getClientIndex(ctx) < ctx.params.writers ? 1 : ctx.params.reads;

  const scheduleSuspicion = (
    id: number,
    stage: QuorumOperation['stage'],
    ctx: NodeContext<QuorumParams>,
  ): CoordinatorEffect[] =>
    ctx.params.sloppy && stage !== 'back'
      ? [scheduleUncancelableTimer('hintTimeout', toUs(ctx.params.suspectAfter), { id, stage })]
      : [];

  const beginOperation = (
    state: QuorumCoordinatorState,
    activeOperation: QuorumOperation,
    ctx: NodeContext<QuorumParams>,
  ): Transition => [
    { ...state, activeOperation },
    recordInvocation(
      activeOperation.id,
      activeOperation.f,
      QUORUM_ITEM_KEY,
      activeOperation.f === 'write' ? activeOperation.value : null,
    ),
    ...(ctx.params.timeout > 0
      ? [
          scheduleUncancelableTimer<QuorumCoordinatorTimer>(
            'timeout',
            toUs(ctx.params.timeout),
            activeOperation.id,
          ),
        ]
      : []),
  ];

  const sendReads = (
    state: QuorumCoordinatorState,
    activeOperation: QuorumOperation,
    ctx: NodeContext<QuorumParams>,
  ): Transition => [
    { ...state, activeOperation },
    ...broadcast<QuorumMessage>(listHomeReplicas(ctx), { type: 'Read', op: activeOperation.id }),
    ...scheduleSuspicion(activeOperation.id, activeOperation.stage, ctx),
  ];

  const sendWrites = (
    state: QuorumCoordinatorState,
    op: QuorumOperation,
    lastWriteTimestamp: number,
    ctx: NodeContext<QuorumParams>,
  ): Transition => {
    const version = { stamp: lastWriteTimestamp, by: ctx.nodeId, value: op.value };
    return [
      { ...state, lastWriteTimestamp, activeOperation: { ...op, stage: 'store', version } },
      ...broadcast<QuorumMessage>(
        listHomeReplicas(ctx),
        { type: 'Write', op: op.id, version },
        `write ${formatQuorumKeyValue(version)}`,
      ),
      ...scheduleSuspicion(op.id, 'store', ctx),
    ];
  };

  const advanceAfterReply = (
    state: QuorumCoordinatorState,
    activeOperation: QuorumOperation,
    ctx: NodeContext<QuorumParams>,
  ): Transition => {
    const versions = activeOperation.replies.map((reply) => reply.version);
    if (versions.length < (activeOperation.stage === 'ask' ? rules.getStampQuorum(ctx.params) : ctx.params.r))
      return [{ ...state, activeOperation }];
    if (activeOperation.stage === 'ask')
      return sendWrites(
        state,
        activeOperation,
        Math.max(findNewestQuorumVersion(versions).stamp, state.lastWriteTimestamp) + 1,
        ctx,
      );
    const version = rules.pickReadResult(versions);
    if (!ctx.params.writeBack || !rules.shouldWriteBack)
      return finishRead(state, { ...activeOperation, version }, ctx);
    const holders = activeOperation.replies
      .filter((r) => !isNewerQuorumVersion(version, r.version))
      .map((r) => r.replicaId);
    const writeBackOp: QuorumOperation = { ...activeOperation, stage: 'back', version, acks: holders };
    if (holders.length >= ctx.params.w) return finishRead(state, writeBackOp, ctx);
    const missing = listHomeReplicas(ctx).filter((home) => !holders.includes(home));
    return [
      { ...state, activeOperation: writeBackOp },
      logEvent(
        `finds ${formatQuorumKeyValue(version)} on ${formatShare(ctx.params.n, holders.length)} replicas and writes it back before returning`,
        {
          eventType: 'write back',
        },
      ),
      ...broadcast<QuorumMessage>(
        missing,
        { type: 'WriteBack', op: activeOperation.id, version },
        formatQuorumKeyValue(version),
      ),
    ];
  };

  const repairStaleReplicas = (
    replies: readonly QuorumReadReply[],
    ctx: NodeContext<QuorumParams>,
  ): CoordinatorEffect[] => {
    if (!ctx.params.readRepair) return [];
    const versions = replies.map((reply) => reply.version);
    const newestVersion = findNewestQuorumVersion(versions);
    const repairVersion = rules.pickRepairVersion(versions);
    return replies
      .filter(
        (reply) =>
          isNewerQuorumVersion(newestVersion, reply.version) &&
          listHomeReplicas(ctx).includes(reply.replicaId),
      )
      .flatMap((reply): CoordinatorEffect[] => [
        addTraceNote(`repairs ${reply.replicaId} with ${formatQuorumKeyValue(repairVersion)}`),
        send<QuorumMessage>(
          reply.replicaId,
          { type: 'Repair', version: repairVersion },
          `repair ${formatQuorumKeyValue(repairVersion)}`,
        ),
      ]);
  };

  const finishRead = (
    state: QuorumCoordinatorState,
    op: QuorumOperation,
    ctx: NodeContext<QuorumParams>,
  ): Transition => {
    const version = requireDefined(op.version, 'the operation’s version');
    const completedRead: CompletedQuorumRead = { id: op.id, version, replies: op.replies };
    const { r, readEvery } = ctx.params;
    return [
      {
        ...state,
        activeOperation: null,
        completedReads: ctx.params.readRepair
          ? [...state.completedReads, completedRead]
          : state.completedReads,
      },
      logEvent(
        `reads ${formatQuorumKeyValue(version)}, ${r === 1 ? 'the first response' : `the newest of the first ${r} responses`}`,
        { eventType: 'read' },
      ),
      recordReturn(op.id, 'ok', version.value),
      ...repairStaleReplicas(op.replies, ctx),
      ...(state.readCount < getReadCount(ctx)
        ? [setTimer<QuorumCoordinatorTimer>('read', toUs(readEvery))]
        : []),
    ];
  };

  const finishWrite = (
    state: QuorumCoordinatorState,
    op: QuorumOperation,
    ctx: NodeContext<QuorumParams>,
  ): Transition => {
    const { n, writes, readAfter } = ctx.params;
    const version = requireDefined(op.version, 'the version being written');
    const watchedWrites =
      ctx.params.sloppy && op.acks.length < n ? [...state.watchedWrites, op] : state.watchedWrites;
    return [
      {
        ...state,
        activeOperation: null,
        watchedWrites,
        committedVersions: [...state.committedVersions, version],
      },
      addTraceNote(`commits ${formatQuorumKeyValue(version)} after ${formatShare(n, op.acks.length)} acks`),
      recordReturn(op.id, 'ok', null),
      ...(op.value === writes ? [setTimer<QuorumCoordinatorTimer>('read', toUs(readAfter))] : []),
    ];
  };

  const onLateReply = (
    state: QuorumCoordinatorState,
    id: number,
    reply: QuorumReadReply,
    ctx: NodeContext<QuorumParams>,
  ): Transition => {
    const read = state.completedReads.find((r) => r.id === id);
    if (!read || read.replies.some((r) => r.replicaId === reply.replicaId)) return [state];
    const replies = [...read.replies, reply];
    // A replica that was already repaired is repaired again only if this reply is newer than all earlier
    // ones.
    const newestKnown = findNewestQuorumVersion(read.replies.map((r) => r.version));
    const repairCandidates = isNewerQuorumVersion(reply.version, newestKnown)
      ? replies
      : [reply, { replicaId: '', version: newestKnown }];
    return [
      { ...state, completedReads: state.completedReads.map((r) => (r === read ? { ...r, replies } : r)) },
      ...repairStaleReplicas(repairCandidates, ctx),
    ];
  };

  const startWrite = (state: QuorumCoordinatorState, value: number, ctx: NodeContext<QuorumParams>) => {
    const op = createQuorumOperation(ctx, 'write', ctx.params.versions === 'ask' ? 'ask' : 'store', value);
    const [started, ...effects] = beginOperation(state, op, ctx);
    const [next, ...moreEffects] =
      op.stage === 'ask'
        ? sendReads(started, op, ctx)
        : sendWrites(started, op, Math.max(ctx.clockUs, state.lastWriteTimestamp + 1), ctx);
    return [next, ...effects, ...moreEffects] as const;
  };

  return {
    start(ctx) {
      const state: QuorumCoordinatorState = {
        lastWriteTimestamp: 0,
        readCount: 0,
        activeOperation: null,
        watchedWrites: [],
        committedVersions: [],
        completedReads: [],
      };
      // A client that restarts after a crash does not resume its workload, and its operation never completes.
      if (ctx.uptimeUs > 0) return [state];
      const { writers, writes, writeEvery } = ctx.params;
      const clientIndex = getClientIndex(ctx);
      if (clientIndex >= writers) return [state, setTimer('read', toUs(FIRST_OPERATION_AT_MS))];
      const ownWrites = Array.from({ length: writes }, (_, j) => j).filter(
        (j) => j % writers === clientIndex,
      );
      return [
        state,
        ...ownWrites.map((j) =>
          scheduleUncancelableTimer<QuorumCoordinatorTimer>(
            'write',
            toUs(FIRST_OPERATION_AT_MS + j * writeEvery),
            j + 1,
          ),
        ),
      ];
    },
    onMessage: {
      Ack(state, message, from, ctx) {
        const op =
          state.activeOperation?.id === message.op
            ? state.activeOperation
            : state.watchedWrites.find((w) => w.id === message.op);
        if (!op || op.acks.includes(from)) return [state];
        const next = { ...op, acks: [...op.acks, from] };
        if (op !== state.activeOperation)
          return [{ ...state, watchedWrites: state.watchedWrites.map((w) => (w === op ? next : w)) }];
        if (op.stage === 'store' && next.acks.length >= rules.getWriteQuorum(ctx.params))
          return finishWrite(state, next, ctx);
        if (op.stage === 'back' && next.acks.length >= ctx.params.w) return finishRead(state, next, ctx);
        return [{ ...state, activeOperation: next }];
      },
      Reply(state, message, replicaId, ctx) {
        const reply = { replicaId, version: message.version };
        const op = state.activeOperation;
        if (op?.id !== message.op) return onLateReply(state, message.op, reply, ctx);
        const isCollectingReplies = op.stage === 'ask' || op.stage === 'read';
        if (!isCollectingReplies || op.replies.some((r) => r.replicaId === replicaId)) return [state];
        return advanceAfterReply(state, { ...op, replies: [...op.replies, reply] }, ctx);
      },
    },
    userRequests: {
      timer: 'read',
      operations: ['write', 'read'],
      isIdle: ({ activeOperation }) => !activeOperation,
    },
    onTimer: {
      write(state, ctx, data) {
        // A client runs one operation at a time, so a write that is due waits for the current operation.
        if (state.activeOperation) return [state, scheduleUncancelableTimer('write', 5 * US_PER_MS, data)];
        return startWrite(state, Number(data), ctx);
      },
      read(state, ctx, requested) {
        // The planned writes have the values from 1 to `writes`, and every value must be unique.
        if (requested === 'write') return startWrite(state, ctx.params.writes + ctx.nextId(), ctx);
        if (state.activeOperation) return [state, setTimer('read', 5 * US_PER_MS)];
        const op = createQuorumOperation(ctx, 'read', 'read', 0);
        const [started, ...effects] = beginOperation({ ...state, readCount: state.readCount + 1 }, op, ctx);
        const [next, ...moreEffects] = sendReads(started, op, ctx);
        return [next, ...effects, ...moreEffects];
      },
      hintTimeout(state, ctx, data) {
        const { id, stage } = data as { id: number; stage: QuorumOperation['stage'] };
        // A write is watched even after it commits, because a home replica that is down still needs a hint
        // (Dynamo, §4.6).
        const watchedWrite = state.watchedWrites.find((w) => w.id === id);
        const op = watchedWrite ?? state.activeOperation;
        if (op?.id !== id || op.stage !== stage) return [state];
        const responders = stage === 'store' ? op.acks : op.replies.map((r) => r.replicaId);
        const silent = listHomeReplicas(ctx).filter((home) => !responders.includes(home));
        const spares = ctx.nodesWithRole('standin');
        const getSpare = (i: number) => pickRoundRobin(spares, i);
        if (stage !== 'store')
          return [
            state,
            ...broadcast<QuorumMessage>(spares.slice(0, silent.length), { type: 'Read', op: id }),
          ];
        const version = requireDefined(op.version, 'the operation’s version');
        const next = { ...state, watchedWrites: state.watchedWrites.filter((w) => w !== watchedWrite) };
        if (silent.length === 0) return [next];
        return [
          next,
          addTraceNote(
            `gets no response from ${silent.join(', ')} and sends ${formatQuorumKeyValue(version)} to ${silent.length === 1 ? `fallback node ${getSpare(0)}` : 'fallback nodes'}`,
          ),
          ...silent.map((home, i) =>
            send<QuorumMessage>(
              getSpare(i),
              { type: 'Hint', op: id, version, home },
              `${formatQuorumKeyValue(version)} for ${home}`,
            ),
          ),
        ];
      },
      timeout(state, ctx, id) {
        const op = state.activeOperation;
        if (!op || op.id !== id) return [state];
        const isWrite = op.f === 'write';
        const missing = isWrite ? ctx.params.w - op.acks.length : ctx.params.r - op.replies.length;
        return [
          { ...state, activeOperation: null },
          addTraceNote(
            `times out on ${op.f} ${isWrite ? `${QUORUM_ITEM_KEY}=${op.value} ` : ''}while waiting for ${missing} more response${missing === 1 ? '' : 's'}`,
          ),
          // Some replica may have stored the write, so its outcome is unknown.
          recordReturn(op.id, isWrite ? 'unknown' : 'fail', null),
          ...(isWrite || state.readCount >= getReadCount(ctx)
            ? []
            : [setTimer<QuorumCoordinatorTimer>('read', toUs(ctx.params.readEvery))]),
        ];
      },
    },
  };
}
