import { SQS_VISIBILITY_AND_RECEIVE_LIMITS } from '@quorum/sim/aws/sqs';
import type { SqsMessageBody } from './messages.ts';
import type { SqsParams } from './params.ts';

/**
 * The queue's state, which is saved to disk before any response is sent. Times are in µs since the start of
 * the run.
 */
export interface SqsQueueState {
  /** The messages that are neither deleted nor dead-lettered, in the order they were sent. */
  readonly messages: readonly StoredSqsMessage[];
  readonly deadLetters: readonly StoredSqsMessage[];
  readonly longPolls: readonly LongPoll[];
  /** The serial number of each consumer's last poll, used to ignore network duplicates. */
  readonly lastPollSerial: Readonly<Record<string, number>>;
  /** Maps each deduplication ID to the time its message was stored. */
  readonly deduplicationTimes: Readonly<Record<string, number>>;
  /** The number of times each message key was stored. */
  readonly storeCounts: Readonly<Record<string, number>>;
  readonly nextId: number;
  /** The number of receives so far. Each receive's number serves as its receipt handle. */
  readonly totalReceives: number;
  /** The number of visibility timeouts that expired before a delete. */
  readonly visibilityTimeoutCount: number;
  /** In a fair queue, the tenants that are marked noisy and still have a backlog. */
  readonly noisyTenants: readonly string[];
  /** In a fair queue, the receives that ended within the detection window. */
  readonly processingSpans: readonly TenantProcessingSpan[];
  readonly lastSendByTenant: Readonly<Record<string, number>>;
  /** Whether any message has had to wait. The age of the oldest message is charted only from then on. */
  readonly hasHadBacklog: boolean;
  readonly nowUs: number;
}

export interface StoredSqsMessage {
  readonly id: number;
  readonly body: SqsMessageBody;
  readonly sentAtUs: number;
  readonly receiveCount: number;
  /** The receipt handle of the last receive, or 0 before the first. */
  readonly receipt: number;
  readonly receivedAtUs: number;
  readonly hiddenUntilUs: number;
  readonly inFlight: boolean;
  /** The consumer that received the message last. */
  readonly consumerId: string;
  /** Whether the message was deleted on every server but one, so that it will be delivered again. */
  readonly hasStaleCopy: boolean;
}

interface LongPoll {
  readonly consumer: string;
  readonly serial: number;
  readonly expiresAtUs: number;
}

/** An interval that a consumer spent processing one of a tenant's messages. */
export interface TenantProcessingSpan {
  readonly tenant: string;
  readonly startUs: number;
  readonly endUs: number;
}

export const EMPTY_SQS_QUEUE: SqsQueueState = {
  messages: [],
  deadLetters: [],
  longPolls: [],
  lastPollSerial: {},
  deduplicationTimes: {},
  storeCounts: {},
  nextId: 1,
  totalReceives: 0,
  visibilityTimeoutCount: 0,
  noisyTenants: [],
  processingSpans: [],
  lastSendByTenant: {},
  hasHadBacklog: false,
  nowUs: 0,
};

/** A standard queue moves a message to the back after it has been received several times without a delete. */
export const isMovedToBackOfQueue = (message: StoredSqsMessage, params: SqsParams): boolean =>
  params.kind === 'standard' &&
  !message.inFlight &&
  message.receiveCount >= SQS_VISIBILITY_AND_RECEIVE_LIMITS.toTheBack.value;

/**
 * Returns ApproximateAgeOfOldestMessage as CloudWatch computes it: messages in flight count, but those moved
 * to the back of the queue do not.
 */
export function getOldestMessageAgeUs(
  state: SqsQueueState,
  nowUs: number,
  params: SqsParams,
  includesTenant: (group: string) => boolean = () => true,
): number {
  const oldest = state.messages.find((m) => includesTenant(m.body.group) && !isMovedToBackOfQueue(m, params));
  return oldest ? nowUs - oldest.sentAtUs : 0;
}
