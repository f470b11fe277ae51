import {
  type HandlerResult,
  type NodeContext,
  recordInvocation,
  recordReturn,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
  withDurableState,
} from '@quorum/sim';
import type { ReplicationParams } from './params.ts';
import {
  CONTROLLER_ID,
  INITIAL_METADATA,
  type KafkaReplicationMessage,
  logEvent,
  type PartitionMetadata,
} from './protocol.ts';

interface KafkaProducerState {
  readonly metadata: PartitionMetadata;
  /** The number of records that the application has been told were written. */
  readonly acknowledgedRecordCount: number;
  /** The operation for record `acknowledgedRecordCount + 1`, while it is in flight. */
  readonly pendingOperationId: number | null;
}

type Context = NodeContext<ReplicationParams>;
type Result = HandlerResult<KafkaProducerState, KafkaReplicationMessage, 'send'>;

/** Reports success to the application and schedules the next record. */
function complete(state: KafkaProducerState, op: number, ctx: Context): Result {
  const acknowledgedRecordCount = state.acknowledgedRecordCount + 1;
  const dueUs = (acknowledgedRecordCount + 1) * ctx.params.interval * US_PER_MS;
  return [
    { ...state, acknowledgedRecordCount, pendingOperationId: null },
    recordReturn(op, 'ok'),
    setTimer('send', dueUs - ctx.uptimeUs),
  ];
}

function sendRecord({ metadata, acknowledgedRecordCount }: KafkaProducerState) {
  const record = acknowledgedRecordCount + 1;
  return metadata.leader === null
    ? []
    : [send<KafkaReplicationMessage>(metadata.leader, { type: 'Produce', record }, `r${record}`)];
}

/**
 * Sends one record at a time and retries until it is acknowledged. Its state survives a crash, so the
 * duplicates that a restarted application can send are not modeled.
 */
export const producerProtocol = withDurableState<
  KafkaProducerState,
  KafkaReplicationMessage,
  'send',
  ReplicationParams,
  'Ack' | 'Rejected' | 'Metadata'
>({
  start: (ctx, disk) => [
    (disk as KafkaProducerState | undefined) ?? {
      metadata: INITIAL_METADATA,
      acknowledgedRecordCount: 0,
      pendingOperationId: null,
    },
    setStateLabel('producing', `acks=${ctx.params.acks}`),
    setTimer('send', ctx.params.interval * US_PER_MS),
  ],
  onMessage: {
    Ack: (state, { record }, _from, ctx) =>
      state.pendingOperationId !== null && record === state.acknowledgedRecordCount + 1
        ? complete(state, state.pendingOperationId, ctx)
        : [state],
    // The request timer is still running, and it serves as the backoff.
    Rejected: (state) => [state],
    Metadata(state, { metadata }) {
      if (metadata.version <= state.metadata.version) return [state];
      const next = { ...state, metadata };
      return state.pendingOperationId !== null && metadata.leader !== state.metadata.leader
        ? [next, ...sendRecord(next)]
        : [next];
    },
  },
  userRequests: {
    timer: 'send',
    operations: ['record'],
    isIdle: ({ pendingOperationId }) => pendingOperationId === null,
  },
  onTimer: {
    send(state, ctx, requested) {
      const record = state.acknowledgedRecordCount + 1;
      if (record > ctx.params.records && !requested && state.pendingOperationId === null) return [state];
      const retryLater = setTimer('send', ctx.params.requestTimeout * US_PER_MS);
      const refresh = send<KafkaReplicationMessage>(CONTROLLER_ID, { type: 'GetMetadata' });
      if (state.pendingOperationId !== null)
        return [
          state,
          logEvent(`retries r${record}`, { eventType: 'retry', record }),
          ...sendRecord(state),
          refresh,
          retryLater,
        ];
      const pendingOperationId = ctx.nextId();
      const effects = [recordInvocation(pendingOperationId, 'send', '', `r${record}`), ...sendRecord(state)];
      if (ctx.params.acks !== '0') return [{ ...state, pendingOperationId }, ...effects, retryLater];
      // With no responses to wait for, the producer can only notice a new leader by asking.
      const [next, ...completion] = complete(state, pendingOperationId, ctx);
      return [next, ...effects, refresh, ...completion];
    },
  },
});
