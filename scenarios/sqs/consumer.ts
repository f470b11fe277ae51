import {
  addTraceNote,
  cancelTimer,
  getFirstNodeIdWithRole,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import type { SqsMessageBody, SqsProtocolMessage, SqsReceiptHandle } from './messages.ts';
import { MESSAGE_GROUP_IDS, type SqsParams } from './params.ts';

/**
 * A consumer polls, processes the message, writes its side effect, and only then deletes it. If the consumer
 * crashes, the queue makes the message visible again.
 */
interface SqsConsumerState {
  readonly phase: 'polling' | 'working' | 'writing' | 'deleting';
  /** Identifies the latest poll. Responses to earlier polls are ignored. */
  readonly latestPollSerial: number;
  readonly job: ReceivedSqsMessage | null;
}

interface ReceivedSqsMessage extends SqsReceiptHandle {
  readonly receiveCount: number;
  readonly body: SqsMessageBody;
}

type ConsumerTimer = 'poll' | 'work' | 'heartbeat' | 'visibilityTimeout' | 'responseTimeout';
type ConsumerStep = HandlerResult<SqsConsumerState, SqsProtocolMessage, ConsumerTimer>;

/** Each mutant changes one of these rules. */
export interface SqsConsumerRules {
  readonly deletesAfterProcessing: boolean;
}

export const DEFAULT_SQS_CONSUMER_RULES: SqsConsumerRules = { deletesAfterProcessing: true };

/** After this long without a response, in addition to any long-poll wait, the connection counts as lost. */
const RESPONSE_TIMEOUT_US = 5_000_000;
const SHORT_POLL_INTERVAL_US = 1_000_000;

const getQueueNode = (ctx: NodeContext<SqsParams>) => getFirstNodeIdWithRole(ctx, 'queue');

function startPoll(ctx: NodeContext<SqsParams>): ConsumerStep {
  const latestPollSerial = ctx.nextId();
  const waitUs = Math.round(ctx.params.wait * 1000);
  return [
    { phase: 'polling', latestPollSerial, job: null },
    setStateLabel('polling'),
    cancelTimer('work'),
    cancelTimer('heartbeat'),
    cancelTimer('visibilityTimeout'),
    cancelTimer('responseTimeout'),
    send<SqsProtocolMessage>(
      getQueueNode(ctx),
      { type: 'Receive', serial: latestPollSerial, waitUs },
      'receive',
    ),
    setTimer('poll', waitUs + RESPONSE_TIMEOUT_US),
  ];
}

const sendDelete = (job: ReceivedSqsMessage, ctx: NodeContext<SqsParams>) =>
  send<SqsProtocolMessage>(
    getQueueNode(ctx),
    { type: 'Delete', id: job.id, receipt: job.receipt },
    `delete ${job.body.key}`,
  );

const handleDeleteResponse = (
  state: SqsConsumerState,
  message: SqsReceiptHandle,
  ctx: NodeContext<SqsParams>,
): ConsumerStep =>
  state.phase === 'deleting' && state.job?.receipt === message.receipt ? startPoll(ctx) : [state];

export function createSqsConsumerProtocol(
  rules: SqsConsumerRules,
): Protocol<
  SqsConsumerState,
  SqsProtocolMessage,
  ConsumerTimer,
  SqsParams,
  'Delivery' | 'Empty' | 'Written' | 'Deleted' | 'Expired'
> {
  return {
    start: (ctx) => startPoll(ctx),
    onMessage: {
      Delivery(state, message, _from, ctx) {
        if (state.phase !== 'polling' || message.serial !== state.latestPollSerial) return [state];
        const { id, receipt, receives, body } = message;
        const job: ReceivedSqsMessage = { id, receipt, receiveCount: receives, body };
        const { heartbeat, visibility, tenants } = ctx.params;
        const status = tenants > 0 && body.group === MESSAGE_GROUP_IDS[0] ? 'tenant A' : 'working';
        return [
          { ...state, phase: 'working', job },
          setStateLabel(receives > 1 ? 'redelivered' : status, body.key),
          ...(rules.deletesAfterProcessing ? [] : [sendDelete(job, ctx)]),
          cancelTimer('poll'),
          setTimer('work', ctx.sampleUs(ctx.params.work)),
          heartbeat > 0
            ? setTimer('heartbeat', Math.round(heartbeat * 1000))
            : setTimer('visibilityTimeout', Math.round(visibility * 1000)),
        ];
      },
      Empty(state, message, _from, ctx) {
        if (state.phase !== 'polling' || message.serial !== state.latestPollSerial) return [state];
        return ctx.params.wait > 0 ? startPoll(ctx) : [state, setTimer('poll', SHORT_POLL_INTERVAL_US)];
      },
      Written(state, message, _from, ctx) {
        if (state.phase !== 'writing' || state.job?.receipt !== message.receipt) return [state];
        if (!rules.deletesAfterProcessing) return startPoll(ctx);
        return [
          { ...state, phase: 'deleting' },
          sendDelete(state.job, ctx),
          setTimer('responseTimeout', RESPONSE_TIMEOUT_US),
        ];
      },
      Deleted: (state, message, _from, ctx) => handleDeleteResponse(state, message, ctx),
      Expired: (state, message, _from, ctx) => handleDeleteResponse(state, message, ctx),
    },
    onTimer: {
      poll: (_state, ctx) => startPoll(ctx),
      work(state, ctx) {
        const { job } = state;
        if (!job || state.phase !== 'working') return [state];
        const { key, poison } = job.body;
        const hasFailed = ctx.params.failure > 0 && ctx.random() < ctx.params.failure;
        if (poison || hasFailed) {
          const [next, ...effects] = startPoll(ctx);
          const failureNote = poison
            ? addTraceNote(`cannot process ${key} and leaves it on the queue`)
            : addTraceNote(`fails to process ${key}`);
          return [next, failureNote, ...effects];
        }
        return [
          { ...state, phase: 'writing' },
          send<SqsProtocolMessage>(
            getFirstNodeIdWithRole(ctx, 'store'),
            { type: 'Write', key, receipt: job.receipt },
            `write ${key}`,
          ),
          setTimer('responseTimeout', RESPONSE_TIMEOUT_US),
        ];
      },
      heartbeat(state, ctx) {
        const { job } = state;
        if (!job) return [state];
        return [
          state,
          send<SqsProtocolMessage>(
            getQueueNode(ctx),
            { type: 'Extend', id: job.id, receipt: job.receipt },
            `extend ${job.body.key}`,
          ),
          setTimer('heartbeat', Math.round(ctx.params.heartbeat * 1000)),
        ];
      },
      visibilityTimeout: (state) =>
        state.job
          ? [
              state,
              setStateLabel('overdue', state.job.body.key),
              addTraceNote(`is still processing ${state.job.body.key} when its visibility timeout expires`),
            ]
          : [state],
      // No cleanup is needed, because the message reappears when its visibility timeout expires.
      responseTimeout: (_state, ctx) => startPoll(ctx),
    },
  };
}
