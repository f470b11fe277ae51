/** What the live simulator shows about each node. */

import { describeNodesByRole } from '../../src/sim/node-description.ts';
import type { TimeoutRetryStates } from './roles.ts';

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
  table: ({ version, conflicts }) => ({
    fields: { Version: version, Conflicts: conflicts },
  }),
  client: ({ attempt, lastBackoffMs, done, gaveUp }) => ({
    fields: {
      Status: gaveUp ? 'gave up' : done ? 'done' : 'trying',
      Attempts: attempt,
      'Last backoff': `${Math.round(lastBackoffMs)} ms`,
    },
  }),
});
