/** What the live simulator shows about each node. */

import { describeList, describeNodesByRole, type NodeDescription } from '../../src/sim/node-description.ts';
import type { BreakerCallerState } from './protocol.ts';
import type { CircuitBreakerStates } from './roles.ts';

function describeCaller({ breaker, inFlight, counts }: BreakerCallerState): NodeDescription {
  const outcomes =
    breaker.status === 'closed' ? breaker.window : breaker.status === 'half-open' ? breaker.results : [];
  return {
    fields: {
      Breaker: breaker.status,
      'Recent failures':
        breaker.status === 'open'
          ? undefined
          : `${outcomes.filter(({ failed }) => failed).length} of ${outcomes.length}`,
      'Calls in flight': Object.keys(inFlight).length,
      Succeeded: counts.ok,
      Failed: counts.failed,
      Rejected: counts.rejected,
    },
    log: describeList(
      { title: breaker.status === 'half-open' ? 'Trial calls' : 'Sliding window' },
      outcomes,
      ({ failed, slow }) =>
        failed ? { label: 'fail', status: 'rejected' } : { label: slow ? 'slow' : 'ok' },
    ),
  };
}

export const describeNode = describeNodesByRole<CircuitBreakerStates>({
  caller: describeCaller,
  dependency: ({ isDegraded, activeCalls, queue }) => ({
    fields: { Degraded: isDegraded, 'Active calls': activeCalls, 'Queue depth': queue.length },
  }),
});
