import type {
  ClientMessage,
  ClientOperationCall,
  LiveSimulationState,
  OperationOutcome,
  OperationValue,
} from '@quorum/sim';
import {
  distributionParam,
  intParam,
  type NodeContext,
  type ParamValues,
  type Protocol,
  recordInvocation,
  recordReturn,
  scheduleUncancelableTimer,
  send,
  US_PER_MS,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { createFixedClientLatencyNetwork } from '../scenario-helpers.ts';
import type { SubmissionStates } from '../submission-adapter.ts';

export const createLowLatencyCallerNetwork = createFixedClientLatencyNetwork(1, 'callers');

export const defineCallerParams = (requests: number, gap: string) => ({
  requests: intParam({
    description: 'number of requests',
    default: requests,
    min: 1,
    max: 1000,
    unit: 'requests',
  }),
  gap: distributionParam({ description: 'time between requests', default: gap }),
});

interface CallerBehavior<P> {
  /** Creates the request with the given zero-based index. */
  createRequest(ctx: NodeContext<P>, index: number): ClientOperationCall;
  /** Returns the time after which an unanswered request ends with the outcome `unknown`. */
  getTimeoutMs(request: ClientOperationCall): number;
  /** Returns whether a response is drawn as a success. */
  isSuccess(value: OperationValue): boolean;
}

/**
 * Generates open-loop load. Each request is sent once to a random server, on schedule and regardless of
 * earlier requests, so no client retry can hide a request that the submission dropped. A redirect counts as
 * the response `redirect`.
 */
export function createOpenLoopCallers<P extends ParamValues<ReturnType<typeof defineCallerParams>>>(
  behavior: CallerBehavior<P>,
): Protocol<Set<number>, ClientMessage, 'nextRequest' | 'giveUp', P, 'Answer' | 'Refusal'> {
  const finishRequest = (
    openOps: Set<number>,
    op: number,
    outcome: OperationOutcome,
    value: OperationValue,
  ) => (openOps.delete(op) ? ([openOps, recordReturn(op, outcome, value)] as const) : ([openOps] as const));
  return {
    start: (ctx) => [new Set(), scheduleUncancelableTimer('nextRequest', ctx.sampleUs(ctx.params.gap), 0)],
    onMessage: {
      Answer: (openOps, { serial, value }) =>
        finishRequest(openOps, serial, behavior.isSuccess(value) ? 'ok' : 'fail', value),
      Refusal: (openOps, { serial }) => finishRequest(openOps, serial, 'fail', 'redirect'),
    },
    onTimer: {
      nextRequest(openOps, ctx, data) {
        const index = data as number;
        if (index === ctx.params.requests) return [openOps];
        const op = ctx.nextId();
        const request = behavior.createRequest(ctx, index);
        const servers = ctx.nodesWithRole('server');
        return [
          openOps.add(op),
          recordInvocation(op, request.f, request.key, request.value),
          send(
            getElementOrThrow(servers, ctx.randomInt(0, servers.length - 1)),
            { type: 'Request', serial: op, attempt: 1, ...request },
            request.f,
          ),
          scheduleUncancelableTimer('giveUp', behavior.getTimeoutMs(request) * US_PER_MS, op),
          scheduleUncancelableTimer('nextRequest', ctx.sampleUs(ctx.params.gap), index + 1),
        ];
      },
      giveUp: (openOps, _ctx, op) => finishRequest(openOps, op as number, 'unknown', null),
    },
  };
}

/**
 * Returns the node that received the request, has not crashed since, and has not replied. No fault excuses
 * such a missing reply.
 */
export const findNodeOwingReply = (
  world: LiveSimulationState<SubmissionStates>,
  op: number,
): string | undefined => world.listStates('server').find(({ state }) => state.pendingRequests.has(op))?.id;
