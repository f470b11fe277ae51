import {
  addTraceNote,
  broadcast,
  type Protocol,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { listWriterCandidates, type RdsParams } from './params.ts';
import type { RdsMessage, RdsNodeContext, RdsNodeEffects, RdsNodeStep } from './protocol.ts';

/**
 * Callers keep one connection to RDS Proxy. The proxy finds the writer by asking the instances, without DNS,
 * and holds requests while there is none. Requests in flight when the writer fails are in doubt, as they
 * would be without a proxy.
 *
 *   Who   proxy → instance  Asks whether the instance accepts writes.
 *   Role  instance → proxy  Answers that question.
 */
interface RdsProxyState {
  readonly writer: string | null;
  /** Requests forwarded to the writer and not answered yet. */
  readonly inFlight: readonly ProxiedRequest[];
  readonly waiting: readonly ProxiedRequest[];
}

interface ProxiedRequest {
  readonly requestId: number;
  readonly clientId: string;
  readonly instanceId: string;
  readonly message: Extract<RdsMessage, { type: 'Write' | 'Read' }>;
}

export type RdsProxyTimer = 'discoverWriter' | 'responseTimeout' | 'borrowTimeout';
const DISCOVERY_INTERVAL_US = 1000 * US_PER_MS;

type ProxyStep = RdsNodeStep<RdsProxyState, RdsProxyTimer>;

const forwardRequest = (request: ProxiedRequest, ctx: RdsNodeContext): RdsNodeEffects<RdsProxyTimer> => [
  send<RdsMessage>(
    request.instanceId,
    { ...request.message, op: request.requestId },
    request.message.type === 'Write'
      ? formatCountWithNoun(request.message.transactionCount, 'commit')
      : 'get',
  ),
  scheduleUncancelableTimer<RdsProxyTimer>(
    'responseTimeout',
    ctx.params.timeout * US_PER_MS,
    request.requestId,
  ),
];

const discoverWriter = (ctx: RdsNodeContext): RdsNodeEffects<RdsProxyTimer> => [
  ...broadcast<RdsMessage>(
    listWriterCandidates(ctx.params).filter((id) => ctx.nodesWithRole('db').includes(id)),
    { type: 'Who' },
  ),
  setTimer<RdsProxyTimer>('discoverWriter', DISCOVERY_INTERVAL_US),
];

/** Drops the connection to the writer. New requests wait until another writer is found. */
function handleWriterLost(state: RdsProxyState, from: string, ctx: RdsNodeContext): ProxyStep {
  if (state.writer !== from) return [state];
  return [
    { ...state, writer: null },
    setStateLabel('holding'),
    addTraceNote(`loses its connection to ${from} and holds requests while it looks for the writer`),
    ...discoverWriter(ctx),
  ];
}

export const rdsProxyProtocol: Protocol<
  RdsProxyState,
  RdsMessage,
  RdsProxyTimer,
  RdsParams,
  'Write' | 'Read' | 'Done' | 'Value' | 'Refused' | 'Role'
> = {
  start: (ctx) => [
    { writer: null, inFlight: [], waiting: [] },
    setStateLabel('holding'),
    ...discoverWriter(ctx),
  ],
  onMessage: {
    Write: (state, message, from, ctx) => handleRequest(state, message, from, ctx),
    Read: (state, message, from, ctx) => handleRequest(state, message, from, ctx),
    Done(state, message): ProxyStep {
      const request = state.inFlight.find((o) => o.requestId === message.op);
      if (!request) return [state];
      return [
        { ...state, inFlight: state.inFlight.filter((o) => o !== request) },
        send(request.clientId, { type: 'Done', op: request.message.op }),
      ];
    },
    Value(state, message): ProxyStep {
      const request = state.inFlight.find((o) => o.requestId === message.op);
      if (!request) return [state];
      return [
        { ...state, inFlight: state.inFlight.filter((o) => o !== request) },
        send(request.clientId, { ...message, op: request.message.op }),
      ];
    },
    Refused(state, message, from, ctx): ProxyStep {
      const request = state.inFlight.find((o) => o.requestId === message.op);
      if (!request) return [state];
      const rest = { ...state, inFlight: state.inFlight.filter((o) => o !== request) };
      if (message.isInDoubt) {
        const [next, ...effects] = handleWriterLost(rest, from, ctx);
        return [
          next,
          send<RdsMessage>(request.clientId, { type: 'Refused', op: request.message.op, isInDoubt: true }),
          ...effects,
        ];
      }
      return handleWriterLost({ ...rest, waiting: [...rest.waiting, request] }, from, ctx);
    },
    Role(state, message, from, ctx): ProxyStep {
      if (!message.isWritable || state.writer !== null) return [state];
      const forwarded = state.waiting.map((request) => ({
        ...request,
        requestId: ctx.nextId(),
        instanceId: from,
      }));
      return [
        { ...state, writer: from, waiting: [], inFlight: [...state.inFlight, ...forwarded] },
        setStateLabel('connected', from),
        ...(forwarded.length > 0
          ? [
              addTraceNote(
                `connects to ${from} and forwards ${formatCountWithNoun(forwarded.length, 'waiting request')}`,
              ),
            ]
          : []),
        ...forwarded.flatMap((request) => forwardRequest(request, ctx)),
      ];
    },
  },
  onTimer: {
    discoverWriter: (state, ctx) => (state.writer === null ? [state, ...discoverWriter(ctx)] : [state]),
    responseTimeout(state, ctx, requestId): ProxyStep {
      const request = state.inFlight.find((o) => o.requestId === requestId);
      if (!request) return [state];
      const [next, ...effects] = handleWriterLost(
        { ...state, inFlight: state.inFlight.filter((o) => o !== request) },
        request.instanceId,
        ctx,
      );
      return [
        next,
        send<RdsMessage>(
          request.clientId,
          { type: 'Refused', op: request.message.op, isInDoubt: true },
          'in doubt',
        ),
        ...effects,
      ];
    },
    borrowTimeout(state, _ctx, requestId): ProxyStep {
      const request = state.waiting.find((w) => w.requestId === requestId);
      if (!request) return [state];
      return [
        { ...state, waiting: state.waiting.filter((w) => w !== request) },
        send(request.clientId, { type: 'Refused', op: request.message.op, isInDoubt: false }, 'timed out'),
      ];
    },
  },
};

function handleRequest(
  state: RdsProxyState,
  message: ProxiedRequest['message'],
  clientId: string,
  ctx: RdsNodeContext,
): ProxyStep {
  const request: ProxiedRequest = {
    requestId: ctx.nextId(),
    clientId,
    instanceId: state.writer ?? '',
    message,
  };
  // Ignore network duplicates of a request that is already queued or in flight.
  if (
    [...state.inFlight, ...state.waiting].some((o) => o.clientId === clientId && o.message.op === message.op)
  )
    return [state];
  if (state.writer === null)
    return [
      { ...state, waiting: [...state.waiting, request] },
      scheduleUncancelableTimer('borrowTimeout', ctx.params.borrow * 1000 * US_PER_MS, request.requestId),
    ];
  return [{ ...state, inFlight: [...state.inFlight, request] }, ...forwardRequest(request, ctx)];
}
