import {
  type HandlerResult,
  type Protocol,
  type ProtocolEffect,
  setStateLabel,
  withDurableState,
} from '@quorum/sim';
import type { LambdaFunctionParams } from './params.ts';

interface DeadLetterQueueState {
  readonly items: readonly string[];
}

/** Stores failed events and batches so that a person or a program can inspect them. */
export const deadLetterQueueProtocol: Protocol<
  DeadLetterQueueState,
  DeadLetterMessage,
  never,
  LambdaFunctionParams
> = withDurableState<DeadLetterQueueState, DeadLetterMessage, never, LambdaFunctionParams>({
  start: (_ctx, disk) => {
    const state = (disk as DeadLetterQueueState | undefined) ?? { items: [] };
    return [state, showQueueStatus(state)];
  },
  onMessage: {
    Dead: (state, message) => addItem(state, `e${message.event}`),
    Discard: (state, message) =>
      addItem(state, `${message.shard} #${message.from}${message.to > message.from ? `–${message.to}` : ''}`),
  },
  onTimer: {},
});

export type DeadLetterMessage =
  | { readonly type: 'Dead'; readonly event: number }
  | { readonly type: 'Discard'; readonly shard: string; readonly from: number; readonly to: number };

const addItem = (
  state: DeadLetterQueueState,
  item: string,
): HandlerResult<DeadLetterQueueState, DeadLetterMessage, never> => {
  const next = { items: [...state.items, item] };
  return [next, showQueueStatus(next)];
};

function showQueueStatus({ items }: DeadLetterQueueState): ProtocolEffect<never, never> {
  if (items.length === 0) return setStateLabel('empty');
  return setStateLabel('holds', items.length > 2 ? `${items.length} items` : items.join(' '));
}
