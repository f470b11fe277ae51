import { withDurableState } from '../../../src/sim/durable.ts';
import {
  type HandlerResult,
  type NodeContext,
  recordInvocation,
  recordReturn,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '../../../src/sim/protocol.ts';
import type { ReplicationParams } from './params.ts';
import {
  CONTROLLER_ID,
  INITIAL_METADATA,
  logEvent,
  type PartitionMetadata,
  type ReplicationMessage,
} from './protocol.ts';

interface ProducerState {
  readonly metadata: PartitionMetadata;
  /** The number of records that the application has been told were written. */
  readonly completed: number;
  /** The operation for record `completed + 1`, while it is in flight. */
  readonly op: number | null;
}

type Context = NodeContext<ReplicationParams>;
type Result = HandlerResult<ProducerState, ReplicationMessage, 'send'>;

/** Reports success to the application and schedules the next record. */
function complete(state: ProducerState, op: number, ctx: Context): Result {
  const completed = state.completed + 1;
  const dueUs = (completed + 1) * ctx.params.interval * US_PER_MS;
  return [{ ...state, completed, op: null }, recordReturn(op, 'ok'), setTimer('send', dueUs - ctx.uptimeUs)];
}

function sendRecord({ metadata, completed }: ProducerState) {
  const record = completed + 1;
  return metadata.leader === null
    ? []
    : [send<ReplicationMessage>(metadata.leader, { type: 'Produce', record }, `r${record}`)];
}

/**
 * Sends one record at a time and retries until it is acknowledged. Its state survives a crash, so the
 * duplicates that a restarted application can send are not modeled.
 */
export const producerProtocol = withDurableState<
  ProducerState,
  ReplicationMessage,
  'send',
  ReplicationParams,
  'Ack' | 'Rejected' | 'Metadata'
>({
  start: (ctx, disk) => [
    (disk as ProducerState | undefined) ?? { metadata: INITIAL_METADATA, completed: 0, op: null },
    setStateLabel('producing', `acks=${ctx.params.acks}`),
    setTimer('send', ctx.params.interval * US_PER_MS),
  ],
  onMessage: {
    Ack: (state, { record }, _from, ctx) =>
      state.op !== null && record === state.completed + 1 ? complete(state, state.op, ctx) : [state],
    // The request timer is still running, and it serves as the backoff.
    Rejected: (state) => [state],
    Metadata(state, { metadata }) {
      if (metadata.version <= state.metadata.version) return [state];
      const next = { ...state, metadata };
      return state.op !== null && metadata.leader !== state.metadata.leader
        ? [next, ...sendRecord(next)]
        : [next];
    },
  },
  onTimer: {
    send(state, ctx) {
      const record = state.completed + 1;
      if (record > ctx.params.records) return [state];
      const retryLater = setTimer('send', ctx.params.requestTimeout * US_PER_MS);
      const refresh = send<ReplicationMessage>(CONTROLLER_ID, { type: 'GetMetadata' });
      if (state.op !== null)
        return [
          state,
          logEvent(`retries r${record}`, { eventType: 'retry', record }),
          ...sendRecord(state),
          refresh,
          retryLater,
        ];
      const op = ctx.nextId();
      const effects = [recordInvocation(op, 'send', '', `r${record}`), ...sendRecord(state)];
      if (ctx.params.acks !== '0') return [{ ...state, op }, ...effects, retryLater];
      // With no responses to wait for, the producer can only notice a new leader by asking.
      const [next, ...completion] = complete(state, op, ctx);
      return [next, ...effects, refresh, ...completion];
    },
  },
});
