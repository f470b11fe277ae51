import type { StatesByRole } from '@quorum/sim';
import { deadLetterQueueProtocol } from '../dead-letters.ts';
import {
  createShardPollerProtocol,
  createStreamLambdaProtocol,
  DEFAULT_SHARD_POLLER_RULES,
  DEFAULT_STREAM_LAMBDA_RULES,
} from './stream.ts';

export const eventSourceMappingRoles = {
  shard: createShardPollerProtocol(DEFAULT_SHARD_POLLER_RULES),
  consumer: createStreamLambdaProtocol(DEFAULT_STREAM_LAMBDA_RULES),
  dlq: deadLetterQueueProtocol,
};

export type EventSourceMappingStates = StatesByRole<typeof eventSourceMappingRoles>;
