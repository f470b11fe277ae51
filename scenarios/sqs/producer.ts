import {
  addTraceNote,
  getFirstNodeIdWithRole,
  type NodeContext,
  type Protocol,
  saveToDisk,
  send,
  setTimer,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import type { SqsMessageBody, SqsProtocolMessage } from './messages.ts';
import { MESSAGE_GROUP_IDS, type SqsParams } from './params.ts';

/**
 * The producer sends each message on schedule and retries every second until the queue confirms it. A retry
 * carries the same deduplication ID, but a standard queue stores it again anyway.
 */
export interface SqsProducerState {
  /** The messages to send, with their times in µs since the start of the run. */
  readonly plannedSends: readonly PlannedSend[];
  /** The index of the next message in the plan. */
  readonly nextIndex: number;
  /** The sends that have not been confirmed, by message key. */
  readonly pendingSendByKey: Readonly<Record<string, PendingSend>>;
  readonly confirmedMessageKeys: readonly string[];
}

interface PlannedSend {
  readonly sendAtUs: number;
  readonly body: SqsMessageBody;
}

interface PendingSend {
  readonly body: SqsMessageBody;
  readonly attempts: number;
}

const RETRY_DELAY_US = 1_000_000;
/**
 * Retries must end well within the deduplication window, because a later one would count as a new message.
 */
const MAX_ATTEMPTS = 30;

/** Creates the message with the given zero-based index in the regular arrivals. */
function createBody(index: number, params: SqsParams): SqsMessageBody {
  const poison = index + 1 === params.poison;
  const groups = params.kind === 'fifo' ? params.groups : params.tenants;
  if (groups === 0) return { key: `m${index + 1}`, group: '', poison };
  const group = getElementOrThrow(MESSAGE_GROUP_IDS, index % groups);
  return { key: `${group}${Math.floor(index / groups) + 1}`, group, poison };
}

function planSends(ctx: NodeContext<SqsParams>): PlannedSend[] {
  const params = ctx.params;
  const drawGapUs = params.arrivals.start(ctx.random);
  const planned: PlannedSend[] = [];
  let sendAtUs = 0;
  for (let i = 0; i < params.messages; i++) {
    const gapUs = drawGapUs();
    if (gapUs === undefined) break;
    sendAtUs += gapUs;
    planned.push({ sendAtUs, body: createBody(i, params) });
  }
  // Shift the plan so that the first message is sent after one second, which avoids an idle start.
  const shiftUs = (planned[0]?.sendAtUs ?? 0) - 1_000_000;
  const shifted = planned.map((m) => ({ ...m, sendAtUs: m.sendAtUs - shiftUs }));
  const tenantACount = shifted.filter((m) => m.body.group === MESSAGE_GROUP_IDS[0]).length;
  const flood = Array.from({ length: params.flood }, (_, i) => ({
    sendAtUs: Math.round(params.floodAt * 1000),
    body: {
      key: `${MESSAGE_GROUP_IDS[0]}${tenantACount + i + 1}`,
      group: MESSAGE_GROUP_IDS[0],
      poison: false,
    },
  }));
  return [...shifted, ...flood].sort((a, b) => a.sendAtUs - b.sendAtUs);
}

const scheduleTimers = (state: SqsProducerState, ctx: NodeContext<SqsParams>) => {
  const due = state.plannedSends[state.nextIndex];
  return [
    ...(due === undefined ? [] : [setTimer('next', Math.max(1, Math.ceil(due.sendAtUs - ctx.uptimeUs)))]),
    ...(Object.keys(state.pendingSendByKey).length > 0 ? [setTimer('retry', RETRY_DELAY_US)] : []),
  ];
};

const sendMessage = (body: SqsMessageBody, ctx: NodeContext<SqsParams>, isRetry = false) =>
  send<SqsProtocolMessage>(
    getFirstNodeIdWithRole(ctx, 'queue'),
    { type: 'Send', body },
    isRetry ? `${body.key} (retry)` : body.key,
  );

export const sqsProducerProtocol: Protocol<
  SqsProducerState,
  SqsProtocolMessage,
  'next' | 'retry',
  SqsParams,
  'Sent'
> = {
  start(ctx, disk) {
    const state: SqsProducerState = (disk as SqsProducerState | undefined) ?? {
      plannedSends: planSends(ctx),
      nextIndex: 0,
      pendingSendByKey: {},
      confirmedMessageKeys: [],
    };
    return [state, saveToDisk(state), ...scheduleTimers(state, ctx)];
  },
  onMessage: {
    Sent(state, message) {
      if (state.pendingSendByKey[message.key] === undefined) return [state];
      const { [message.key]: _answered, ...pendingSendByKey } = state.pendingSendByKey;
      const next = {
        ...state,
        pendingSendByKey,
        confirmedMessageKeys: [...state.confirmedMessageKeys, message.key],
      };
      return [next, saveToDisk(next)];
    },
  },
  onTimer: {
    next(state, ctx) {
      const first = state.plannedSends[state.nextIndex];
      if (first === undefined) return [state];
      const due = state.plannedSends.slice(state.nextIndex).filter((m) => m.sendAtUs <= first.sendAtUs);
      const pending = Object.fromEntries(due.map(({ body }) => [body.key, { body, attempts: 1 }]));
      const next = {
        ...state,
        nextIndex: state.nextIndex + due.length,
        pendingSendByKey: { ...state.pendingSendByKey, ...pending },
      };
      const flood =
        due.length > 1 ? [addTraceNote(`sends a burst of ${due.length} messages for tenant A`)] : [];
      return [
        next,
        saveToDisk(next),
        ...flood,
        ...due.map((m) => sendMessage(m.body, ctx)),
        ...scheduleTimers(next, ctx),
      ];
    },
    retry(state, ctx) {
      const retryable = Object.values(state.pendingSendByKey).filter((o) => o.attempts < MAX_ATTEMPTS);
      if (Object.keys(state.pendingSendByKey).length === 0) return [state];
      const next = {
        ...state,
        pendingSendByKey: Object.fromEntries(
          retryable.map((o) => [o.body.key, { ...o, attempts: o.attempts + 1 }]),
        ),
      };
      return [
        next,
        saveToDisk(next),
        ...retryable.flatMap(({ body }) => [
          addTraceNote(`gets no response and resends ${body.key}`),
          sendMessage(body, ctx, true),
        ]),
        ...(retryable.length > 0 ? [setTimer('retry', RETRY_DELAY_US)] : []),
      ];
    },
  },
};
