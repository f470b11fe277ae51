import {
  arrivalsParam,
  booleanParam,
  choiceParam,
  distributionParam,
  intParam,
  LOSS_PARAM,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';
import { SQS_ASSUMPTIONS, SQS_DEFAULTS, SQS_VISIBILITY_AND_RECEIVE_LIMITS } from '@quorum/sim/aws/sqs';

/** Longer runs take more time to simulate without showing anything new. */
const MAX_RUN_LENGTH_MS = 4 * 3_600_000;
/** The ids of message groups and tenants. The message key `A7` means the seventh message of group A. */
export const MESSAGE_GROUP_IDS = ['A', 'B', 'C', 'D', 'E', 'F'] as const;

const describeSqsDefault = (name: keyof typeof SQS_DEFAULTS) =>
  `${SQS_DEFAULTS[name].description} (${SQS_DEFAULTS[name].source})`;

export const sqsParams = {
  kind: choiceParam({
    description:
      'queue type: standard (at-least-once delivery, best-effort ordering) or fifo (ordered within each group, with deduplication)',
    choices: ['standard', 'fifo'],
    default: 'standard',
  }),
  messages: intParam({
    description: 'number of messages to send',
    unit: 'messages',
    default: 6,
    min: 1,
    max: 400,
  }),
  arrivals: arrivalsParam({ description: 'arrival pattern and rate of messages', default: 'constant:0.1' }),
  consumers: intParam({ description: 'number of consumers', unit: 'consumers', default: 2, min: 1, max: 5 }),
  work: distributionParam({
    description: 'time to process one message',
    default: 'exp:15000',
    max: 3_600_000,
  }),
  visibility: numberParam({
    description: describeSqsDefault('visibility'),
    unit: 'ms',
    default: SQS_DEFAULTS.visibility.value,
    min: 100,
    max: SQS_VISIBILITY_AND_RECEIVE_LIMITS.visibility.value,
  }),
  heartbeat: numberParam({
    description:
      'how often a busy consumer extends the visibility timeout with ChangeMessageVisibility, or 0 for never',
    unit: 'ms',
    default: 0,
    min: 0,
    max: SQS_VISIBILITY_AND_RECEIVE_LIMITS.visibility.value,
  }),
  wait: numberParam({
    description: 'maximum wait for a long poll, or 0 to short-poll once per second',
    unit: 'ms',
    default: SQS_DEFAULTS.wait.value,
    min: 0,
    max: SQS_DEFAULTS.wait.value,
  }),
  inFlightLimit: intParam({
    description: describeSqsDefault('inFlightLimit'),
    unit: 'messages',
    default: SQS_DEFAULTS.inFlightLimit.value,
    min: 1,
    max: SQS_DEFAULTS.inFlightLimit.value,
  }),
  maxReceives: intParam({
    description: `number of receives before a message moves to the dead-letter queue (maxReceiveCount); ${SQS_ASSUMPTIONS.maxReceives.rationale}`,
    unit: 'receives',
    default: SQS_ASSUMPTIONS.maxReceives.value,
    min: 1,
    max: SQS_VISIBILITY_AND_RECEIVE_LIMITS.maxReceives.value,
  }),
  poison: intParam({
    description: 'position of the poison message that no consumer can process, or 0 for none',
    default: 0,
    min: 0,
    max: 400,
  }),
  failure: numberParam({
    description: 'fraction of processing attempts that fail before the side effect',
    unit: 'share',
    default: 0,
    min: 0,
    max: 0.95,
  }),
  idempotent: booleanParam({
    description:
      'whether the side effect is a conditional write on the message key, so that duplicates change nothing',
    default: false,
  }),
  groups: intParam({
    description: 'number of message groups in a FIFO queue, assigned round-robin',
    unit: 'groups',
    default: 2,
    min: 1,
    max: MESSAGE_GROUP_IDS.length,
  }),
  dedupWindow: numberParam({
    description: describeSqsDefault('dedupWindow'),
    unit: 'ms',
    default: SQS_DEFAULTS.dedupWindow.value,
    min: 0,
    max: 3_600_000,
  }),
  copies: numberParam({
    description: `fraction of deletes that miss a replica in a standard queue, so the message is redelivered; ${SQS_ASSUMPTIONS.copies.rationale}`,
    unit: 'share',
    default: SQS_ASSUMPTIONS.copies.value,
    min: 0,
    max: 1,
  }),
  tenants: intParam({
    description: 'number of tenants that take turns sending to a standard queue, or 0 for none',
    unit: 'tenants',
    default: 0,
    min: 0,
    max: MESSAGE_GROUP_IDS.length,
  }),
  flood: intParam({
    description: 'number of extra messages that tenant A sends in one burst',
    unit: 'messages',
    default: 0,
    min: 0,
    max: 400,
  }),
  floodAt: numberParam({
    description: 'when tenant A sends its burst',
    unit: 'ms',
    default: 5000,
    min: 0,
    max: 600_000,
  }),
  fair: booleanParam({
    description:
      'whether messages carry their tenant as the MessageGroupId, which makes a standard queue a fair queue',
    default: true,
  }),
  noisyShare: numberParam({
    description: describeSqsDefault('noisyShare'),
    unit: 'share',
    default: SQS_DEFAULTS.noisyShare.value,
    min: 0,
    max: 1,
  }),
  noisyInFlight: intParam({
    description: describeSqsDefault('noisyInFlight'),
    unit: 'messages',
    default: SQS_DEFAULTS.noisyInFlight.value,
    min: 1,
    max: 10_000,
  }),
  noisySilence: numberParam({
    description: describeSqsDefault('noisySilence'),
    unit: 'ms',
    default: SQS_DEFAULTS.noisySilence.value,
    min: 0,
    max: 3_600_000,
  }),
  noisyWindow: numberParam({
    description: `window over which a fair queue measures processing time; ${SQS_ASSUMPTIONS.noisyWindow.rationale}`,
    unit: 'ms',
    default: SQS_ASSUMPTIONS.noisyWindow.value,
    min: 100,
    max: 3_600_000,
  }),
  latency: latencyParam(
    SQS_ASSUMPTIONS.latency.value,
    `one-way network latency; ${SQS_ASSUMPTIONS.latency.rationale}`,
  ),
  loss: LOSS_PARAM,
};

export type SqsParams = ParamValues<typeof sqsParams>;

/** Checks whether messages carry a tenant, so that the queue can serve quiet tenants first. */
export const isFairQueue = (params: SqsParams): boolean =>
  params.kind === 'standard' && params.tenants > 0 && params.fair;

/**
 * Returns enough simulated time for every message to be sent, retried, and finally processed or
 * dead-lettered.
 */
export function getRunLengthMs(params: SqsParams): number {
  const messageCount = params.messages + params.flood;
  const meanWorkMs = Number.isFinite(params.work.mean) ? params.work.mean : params.visibility;
  const tries =
    params.poison > 0 || params.failure > 0 || params.copies > 0 ? Math.min(params.maxReceives, 6) : 3;
  const perAttemptMs = Math.max(params.visibility, meanWorkMs * 3) + params.wait / 4;
  const parallelism = params.kind === 'fifo' ? Math.min(params.groups, params.consumers) : params.consumers;
  return Math.ceil(
    (params.messages / params.arrivals.rate) * 1000 +
      (params.flood > 0 ? params.floodAt : 0) +
      (tries + 2) * perAttemptMs +
      (messageCount * meanWorkMs * 2) / Math.min(parallelism, params.inFlightLimit) +
      (params.poison > 0 ? params.maxReceives * perAttemptMs : 0) +
      30_000,
  );
}

export function validateSqsParams(params: SqsParams): string | undefined {
  if (params.copies > 0 && params.kind === 'fifo')
    return `copies (${params.copies}) requires kind=standard, because a FIFO queue never redelivers a deleted message.`;
  if (params.tenants > 0 && params.kind === 'fifo')
    return `tenants (${params.tenants}) requires kind=standard. In a FIFO queue, MessageGroupId controls ordering, so use groups instead.`;
  if (params.flood > 0 && params.tenants === 0)
    return `flood (${params.flood}) needs a tenant to send the messages. Set tenants to at least 1.`;
  if (params.poison > params.messages)
    return `poison (message ${params.poison}) must be one of the ${params.messages} messages, or 0 for none.`;
  if (params.heartbeat > 0 && params.heartbeat >= params.visibility)
    return `heartbeat (${params.heartbeat} ms) must be shorter than visibility (${params.visibility} ms), or the timeout expires before it is extended.`;
  const lengthMs = getRunLengthMs(params);
  if (lengthMs > MAX_RUN_LENGTH_MS)
    return `These values produce a run of ${(lengthMs / 3_600_000).toFixed(1)} h, but the maximum is ${MAX_RUN_LENGTH_MS / 3_600_000} h. Reduce visibility, maxReceives, work or messages, or increase the arrival rate.`;
  return undefined;
}
