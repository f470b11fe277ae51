import {
  type HandlerResult,
  type NodeContext,
  type Protocol,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { getHeartbeatIntervalUs } from '../params.ts';
import type { ConsumerParams } from './params.ts';
import {
  CLUSTER_ID,
  type ConsumerGroupMessage,
  logEvent,
  type PartitionAssignment,
  type PartitionPosition,
  type TopicRecord,
} from './protocol.ts';

interface KafkaConsumerState {
  readonly sessionNumber: number;
  /** The newest assignment, which takes effect between batches, as it does inside Kafka's `poll()`. */
  readonly assignment: PartitionAssignment | null;
  readonly appliedAssignmentVersion: number;
  /** The next offset to read in each held partition. The partition that was read last comes last. */
  readonly positions: readonly PartitionPosition[];
  readonly step: 'polling' | 'processing' | 'committing';
  /** The id of the outstanding poll or commit. */
  readonly requestId: number | null;
  /** The records of the current batch that have not been processed yet. */
  readonly batch: readonly TopicRecord[];
}

type KafkaConsumerTimer = 'heartbeat' | 'work';
type Context = NodeContext<ConsumerParams>;
type Result = HandlerResult<KafkaConsumerState, ConsumerGroupMessage, KafkaConsumerTimer>;

const EMPTY_POLL_WAIT_US = 80 * US_PER_MS;

const retryLater = (ctx: Context) =>
  setTimer('work', EMPTY_POLL_WAIT_US + 4 * ctx.params.latency.mean * US_PER_MS);

const sendHeartbeat = ({ sessionNumber, appliedAssignmentVersion }: KafkaConsumerState) =>
  send<ConsumerGroupMessage>(CLUSTER_ID, {
    type: 'GroupHeartbeat',
    session: sessionNumber,
    version: appliedAssignmentVersion,
  });

function applyAssignment(state: KafkaConsumerState): Result {
  const { assignment } = state;
  if (!assignment || assignment.version <= state.appliedAssignmentVersion) return [state];
  const positions = assignment.positions.map(
    (granted) =>
      state.positions.find(
        ({ partition, epoch }) => partition === granted.partition && epoch === granted.epoch,
      ) ?? granted,
  );
  const next = { ...state, positions, appliedAssignmentVersion: assignment.version };
  const names = positions.map(({ partition }) => `p${partition}`).join(' ');
  const revocations = state.positions
    .filter(({ partition }) => assignment.revoked.includes(partition))
    .map(({ partition }) => partition)
    .sort((a, b) => a - b)
    .map((partition) => logEvent(`revokes p${partition}`, { eventType: 'revoke', partition }));
  // Confirming at once lets the coordinator hand over a revoked partition without waiting for a heartbeat.
  return [
    next,
    ...revocations,
    names ? setStateLabel('owns', names) : setStateLabel('unassigned'),
    sendHeartbeat(next),
  ];
}

function poll(state: KafkaConsumerState, ctx: Context): Result {
  const [applied, ...effects] = applyAssignment({ ...state, step: 'polling', requestId: null, batch: [] });
  const { positions } = applied;
  if (positions.length === 0) return [applied, ...effects];
  const id = ctx.nextId();
  return [
    { ...applied, requestId: id },
    ...effects,
    send(CLUSTER_ID, { type: 'Poll', id, positions }),
    retryLater(ctx),
  ];
}

function commit(state: KafkaConsumerState, ctx: Context): Result {
  const id = ctx.nextId();
  const position = getElementOrThrow(state.positions, -1);
  return [
    { ...state, step: 'committing', requestId: id },
    send(CLUSTER_ID, { type: 'Commit', id, position }, `p${position.partition}: ${position.offset}`),
    retryLater(ctx),
  ];
}

const startNextRecord = (state: KafkaConsumerState, ctx: Context): Result => [
  { ...state, step: 'processing', requestId: null },
  setTimer('work', ctx.params.work * US_PER_MS),
];

function finishRecord(state: KafkaConsumerState, ctx: Context): Result {
  const record = getElementOrThrow(state.batch, 0);
  const next = { ...state, batch: state.batch.slice(1) };
  const afterBatch = ctx.params.commit === 'after' ? commit : poll;
  const [after, ...effects] = next.batch.length > 0 ? startNextRecord(next, ctx) : afterBatch(next, ctx);
  const text = `processes offset ${record.offset} of p${record.partition} (${record.key})`;
  return [after, logEvent(text, { eventType: 'process', ...record }), ...effects];
}

/** Polls, processes and commits in one loop, while a background timer sends heartbeats. */
export const consumerProtocol: Protocol<
  KafkaConsumerState,
  ConsumerGroupMessage,
  KafkaConsumerTimer,
  ConsumerParams,
  'Assignment' | 'Batch' | 'EmptyBatch' | 'Committed' | 'CommitFailed'
> = {
  start(ctx) {
    const isLast = ctx.nodeId === ctx.nodesWithRole('consumer').at(-1);
    return [
      {
        sessionNumber: ctx.nextId(),
        assignment: null,
        appliedAssignmentVersion: 0,
        positions: [],
        step: 'polling',
        requestId: null,
        batch: [],
      },
      setStateLabel('unassigned'),
      setTimer('heartbeat', isLast ? ctx.params.joinAt * US_PER_MS - ctx.uptimeUs : 0),
    ];
  },
  onMessage: {
    Assignment(state, assignment, _from, ctx) {
      if (
        assignment.session !== state.sessionNumber ||
        assignment.version <= (state.assignment?.version ?? 0)
      )
        return [state];
      const next = { ...state, assignment };
      return state.step === 'polling' ? poll(next, ctx) : [next];
    },
    Batch(state, { id, records }, _from, ctx) {
      if (id !== state.requestId) return [state];
      const { partition, offset } = getElementOrThrow(records, -1);
      const position = requireDefined(
        state.positions.find((held) => held.partition === partition),
        'the polled partition',
      );
      const positions = [
        ...state.positions.filter((held) => held !== position),
        { ...position, offset: offset + 1 },
      ];
      const next = { ...state, positions, batch: records };
      return ctx.params.commit === 'before' ? commit(next, ctx) : startNextRecord(next, ctx);
    },
    EmptyBatch: (state, { id }) =>
      id === state.requestId ? [state, setTimer('work', EMPTY_POLL_WAIT_US)] : [state],
    Committed(state, { id }, _from, ctx) {
      if (id !== state.requestId) return [state];
      return state.batch.length > 0 ? startNextRecord(state, ctx) : poll(state, ctx);
    },
    CommitFailed: (state, { id }, _from, ctx) =>
      id === state.requestId ? poll({ ...state, positions: state.positions.slice(0, -1) }, ctx) : [state],
  },
  onTimer: {
    heartbeat: (state, ctx) => [
      state,
      sendHeartbeat(state),
      setTimer('heartbeat', getHeartbeatIntervalUs(ctx.params)),
    ],
    work: (state, ctx) =>
      ({ polling: poll, processing: finishRecord, committing: commit })[state.step](state, ctx),
  },
};
