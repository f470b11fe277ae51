import type { StatesByRole } from '@quorum/sim';
import { describeList, describeNodesByRole, type NodeDescription } from '@quorum/sim';
import { flakyDependencyProtocol } from './dependency.ts';
import { type BreakerCallerState, CORRECT_BREAKER_RULES, createBreakerCallerProtocol } from './protocol.ts';

export const circuitBreakerRoles = {
  caller: createBreakerCallerProtocol(CORRECT_BREAKER_RULES),
  dependency: flakyDependencyProtocol,
};

export type CircuitBreakerStates = StatesByRole<typeof circuitBreakerRoles>;

/** What the live simulator shows about each node. */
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
