import type { ClientMessage, OperationValue } from '@quorum/sim';
import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  recordInvocation,
  recordReturn,
  send,
  setTimer,
  shuffleList,
  US_PER_MS,
} from '@quorum/sim';
import * as z from 'zod';
import { FAULTS_END_US, ORDER_COUNT, type Params } from './params.ts';

/** AWS recommends at least six times the function's timeout. */
const VISIBILITY_TIMEOUT_US = 30_000 * US_PER_MS;
/** The round trip to the function doesn't count toward its timeout. */
const ROUND_TRIP_MS = 2;

export interface QueuedMessage {
  readonly messageId: string;
  readonly groupId: string | null;
  readonly orderId: number;
  visibleAtUs: number;
}

interface EventSourceState {
  messages: QueuedMessage[];
  /** The invocation in progress, or else the last one. */
  invocation: { readonly op: number; readonly batch: readonly QueuedMessage[]; isOpen: boolean };
}
type Timer = 'poll' | 'timeout';
type Result = HandlerResult<EventSourceState, ClientMessage, Timer>;

const responseSchema = z.object({
  batchItemFailures: z.array(z.object({ itemIdentifier: z.string() })).nullish(),
});

/** Returns the message IDs that a response lists, or undefined if it is invalid and so fails the whole batch. */
function parseFailures(response: OperationValue, batch: readonly QueuedMessage[]): string[] | undefined {
  const parsed = responseSchema.safeParse(response ?? {});
  if (!parsed.success) return undefined;
  const ids = (parsed.data.batchItemFailures ?? []).map(({ itemIdentifier }) => itemIdentifier);
  return ids.every((id) => batch.some(({ messageId }) => messageId === id)) ? ids : undefined;
}

/** How an answered invocation appears in the history. */
export type InvocationResult = { readonly retry: readonly string[] } | { readonly invalid: OperationValue };

function poll(state: EventSourceState, ctx: NodeContext<Params>): Result {
  const { fifo, batchSize, timeout } = ctx.params;
  const hidden = state.messages.filter(({ visibleAtUs }) => visibleAtUs > ctx.uptimeUs);
  const available = fifo
    ? state.messages.filter(({ groupId }) => !hidden.some((other) => other.groupId === groupId))
    : shuffleList(state.messages, () => ctx.random()).filter((message) => !hidden.includes(message));
  const batch = available.slice(0, batchSize);
  if (batch.length === 0)
    return hidden.length === 0
      ? [state]
      : [state, setTimer('poll', Math.min(...hidden.map(({ visibleAtUs }) => visibleAtUs)) - ctx.uptimeUs)];
  for (const message of batch) message.visibleAtUs = ctx.uptimeUs + VISIBILITY_TIMEOUT_US;
  const op = ctx.nextId();
  state.invocation = { op, batch, isOpen: true };
  const records = batch.map(({ messageId, groupId, orderId }) => ({ messageId, groupId, body: { orderId } }));
  const value = { records, timeoutMs: timeout, fifo };
  return [
    state,
    recordInvocation(op, 'invoke', batch.map(({ messageId }) => messageId).join(' ')),
    addTraceNote(`delivers ${batch.map(describeMessage).join(', ')}`),
    send('fn', { type: 'Request', serial: op, attempt: 1, f: 'invoke', key: 'orders', value }, 'invoke'),
    setTimer('timeout', (timeout + ROUND_TRIP_MS) * US_PER_MS),
  ];
}

export const describeMessage = ({ messageId, orderId }: QueuedMessage): string =>
  `${messageId} (order ${orderId})`;

/** The queue, together with the event source mapping that polls it and invokes the function. */
export const eventSourceProtocol: Protocol<
  EventSourceState,
  ClientMessage,
  Timer,
  Params,
  'Answer' | 'Refusal'
> = {
  start(ctx) {
    const { fifo, groups, resent } = ctx.params;
    const messages = Array.from({ length: ORDER_COUNT }, (_, orderId) =>
      (ctx.random() < resent ? ['', 'b'] : ['']).map((suffix) => ({
        messageId: `m${orderId}${suffix}`,
        groupId: fifo ? `g${orderId % groups}` : null,
        orderId,
        visibleAtUs: 0,
      })),
    ).flat();
    return [{ messages, invocation: { op: -1, batch: [], isOpen: false } }, setTimer('poll', US_PER_MS)];
  },
  onMessage: {
    Answer(state, { serial, value }, _from, ctx) {
      const { op, batch, isOpen } = state.invocation;
      if (!isOpen || serial !== op) return [state];
      state.invocation.isOpen = false;
      const retry = parseFailures(value, batch);
      const succeeded = batch.filter(({ messageId }) => retry && !retry.includes(messageId));
      const kept = succeeded.filter(
        () => ctx.uptimeUs < FAULTS_END_US && ctx.random() < ctx.params.redelivered,
      );
      state.messages = state.messages.filter((one) => !succeeded.includes(one) || kept.includes(one));
      const result: InvocationResult = retry ? { retry } : { invalid: value };
      return [
        state,
        recordReturn(op, retry ? 'ok' : 'fail', result),
        ...kept.map((message) => addTraceNote(`will deliver ${describeMessage(message)} again`)),
        setTimer('poll', 10 * US_PER_MS),
      ];
    },
    Refusal: (state) => [state],
  },
  onTimer: {
    poll,
    timeout(state) {
      const { op, isOpen } = state.invocation;
      state.invocation.isOpen = false;
      return isOpen ? [state, recordReturn(op, 'unknown'), setTimer('poll', 10 * US_PER_MS)] : [state];
    },
  },
};
