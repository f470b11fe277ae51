import type { StatesByRole } from '@quorum/sim';
import { deadLetterQueueProtocol } from '../dead-letters.ts';
import { asyncInvokedLambdaProtocol } from './function.ts';
import { createAsyncEventQueueProtocol, DEFAULT_ASYNC_EVENT_QUEUE_RULES } from './queue.ts';

export const asyncInvocationRoles = {
  queue: createAsyncEventQueueProtocol(DEFAULT_ASYNC_EVENT_QUEUE_RULES),
  function: asyncInvokedLambdaProtocol,
  dlq: deadLetterQueueProtocol,
};

export type AsyncInvocationStates = StatesByRole<typeof asyncInvocationRoles>;
