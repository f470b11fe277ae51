import type { StatesByRole } from '@quorum/sim';
import { describeNodesByRole } from '@quorum/sim';
import { contendingClientProtocol, createContendedRowProtocol } from './contention.ts';
import { CORRECT_RETRY_RULES, createRetryLoadProtocol, slowdownIndicatorProtocol } from './service.ts';

export const timeoutRetryRoles = {
  service: createRetryLoadProtocol(CORRECT_RETRY_RULES),
  backend: slowdownIndicatorProtocol,
  table: createContendedRowProtocol(true),
  client: contendingClientProtocol,
};

export type TimeoutRetryStates = StatesByRole<typeof timeoutRetryRoles>;

/** What the live simulator shows about each node. */
export const describeNode = describeNodesByRole<TimeoutRetryStates>({
  service: ({ model }) => ({
    fields: {
      'Active attempts': model.activeAttempts,
      'Queue depth': model.queued,
      Requests: model.arrivals,
      Attempts: model.attempts,
      Succeeded: model.ok,
      Failed: model.failed,
      'Wasted attempts': model.wasted,
    },
  }),
  backend: ({ slow }) => ({ fields: { Slow: slow } }),
  table: ({ version, conflictCount }) => ({
    fields: { Version: version, Conflicts: conflictCount },
  }),
  client: ({ attempt, lastBackoffMs, done, gaveUp }) => ({
    fields: {
      Status: gaveUp ? 'gave up' : done ? 'done' : 'trying',
      Attempts: attempt,
      'Last backoff': `${Math.round(lastBackoffMs)} ms`,
    },
  }),
});
