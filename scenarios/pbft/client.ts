import {
  addTraceNote,
  broadcast,
  type Protocol,
  recordInvocation,
  recordReturn,
  send,
  setTimer,
} from '@quorum/sim';
import type { PbftParams } from './params.ts';
import type { PbftRules } from './rules.ts';
import { createSimulatedSignature } from './signatures.ts';
import {
  getPrimaryOfView,
  type PbftClientRequest,
  type PbftContext,
  type PbftMessage,
  type PbftReply,
  serializePbftRequest,
} from './state.ts';

/**
 * A client sends to the primary, retries to all replicas, and accepts a result after f + 1 matching replies
 * (§4.1).
 */
interface PbftClientState {
  /** The latest view that the client knows of. */
  readonly view: number;
  readonly pending: PendingRequest | null;
  /** The replicas whose replies have contradicted an accepted result. */
  readonly suspectedReplicas: readonly string[];
}

interface PendingRequest {
  readonly request: PbftClientRequest;
  readonly replies: Readonly<Record<string, PbftReply>>;
}

export function createPbftClient(
  rules: PbftRules,
): Protocol<PbftClientState, PbftMessage, 'nextRequest' | 'retry', PbftParams, 'Reply'> {
  const schedulePause = (ctx: PbftContext) =>
    setTimer('nextRequest' as const, ctx.sampleUs(ctx.params.think));
  const scheduleRetry = (ctx: PbftContext) => setTimer('retry' as const, Math.round(ctx.params.retry * 1000));
  return {
    start: (ctx) => [{ view: 0, pending: null, suspectedReplicas: [] }, schedulePause(ctx)],
    onMessage: {
      Reply(state, message, from, ctx) {
        if (message.serial !== state.pending?.request.serial || state.pending.replies[from]) return [state];
        const replies = { ...state.pending.replies, [from]: message };
        const matching = Object.values(replies).filter((r) => r.value === message.value);
        if (matching.length < rules.getReplyQuorum(ctx.params))
          return [{ ...state, pending: { ...state.pending, replies } }];
        // Take the lowest view among the matching replies, since at least one of them is honest.
        const view = Math.max(state.view, Math.min(...matching.map((r) => r.view)));
        const dissenters = Object.keys(replies).filter(
          (id) => replies[id]?.value !== message.value && !state.suspectedReplicas.includes(id),
        );
        return [
          { ...state, view, pending: null, suspectedReplicas: [...state.suspectedReplicas, ...dissenters] },
          recordReturn(message.serial, 'ok', message.value),
          ...dissenters.map((id) =>
            addTraceNote(
              `ignores the reply from ${id}, which disagrees with ${matching.length} other replicas`,
            ),
          ),
          schedulePause(ctx),
        ];
      },
    },
    userRequests: { timer: 'nextRequest', operations: ['put', 'get'], isIdle: ({ pending }) => !pending },
    onTimer: {
      nextRequest(state, ctx, requested) {
        const serial = ctx.nextId();
        const isWrite = requested ? requested === 'put' : ctx.random() < ctx.params.writes;
        const operation = {
          client: ctx.nodeId,
          serial,
          f: isWrite ? 'put' : 'get',
          key: 'x',
          value: isWrite ? serial : null,
        };
        const request: PbftClientRequest = {
          ...operation,
          signature: createSimulatedSignature(ctx.nodeId, serializePbftRequest(operation)),
        };
        return [
          { ...state, pending: { request, replies: {} } },
          recordInvocation(serial, operation.f, operation.key, operation.value),
          send(getPrimaryOfView(state.view, ctx), { type: 'Request', ...request } as const, operation.f),
          scheduleRetry(ctx),
        ];
      },
      retry(state, ctx) {
        if (!state.pending) return [state];
        const message = { type: 'Request', ...state.pending.request } as const;
        return [
          state,
          ...broadcast(ctx.nodesWithRole('replica'), message, state.pending.request.f),
          scheduleRetry(ctx),
        ];
      },
    },
  };
}
