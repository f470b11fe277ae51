import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import type { CircuitBreakerParams } from './params.ts';
import type { CircuitBreakerStates } from './roles.ts';

export const circuitBreakerMetrics = {
  rejected_share: {
    title: 'calls rejected',
    unit: 'share',
    description: 'fraction of calls that the breaker or the bulkhead rejected',
  },
  failed_share: {
    title: 'calls failed',
    unit: 'share',
    description: 'fraction of calls that failed or timed out',
  },
  opened: {
    title: 'breaker opened',
    unit: 'times',
    description: 'number of times that the breaker opened',
  },
  open_ms: {
    title: 'time open or half-open',
    unit: 'ms',
    description: 'total time that the breaker was open or half-open',
  },
  recovered_ms: {
    title: 'time to recover',
    unit: 'ms',
    description: 'time from the dependency’s recovery to the first successful call',
  },
  waited_ms: {
    title: 'mean caller latency',
    unit: 'ms',
    description: 'mean latency seen by callers, including rejected calls',
  },
  calls: { unit: 'calls', description: 'calls that the web service attempted, including rejected calls' },
} satisfies MetricDefinitions;

export function createMetricsCollector(params: CircuitBreakerParams) {
  let opened = 0;
  let notClosedUs = 0;
  let notClosedSince: number | undefined;
  let recoveryUs: number | undefined;
  let totalWaitUs = 0;
  return {
    changed({ role, before, after }, world) {
      if (role !== 'caller' || !before || !after) return undefined;
      if (before.breaker.status !== after.breaker.status) {
        if (after.breaker.status === 'open') opened++;
        if (before.breaker.status === 'closed') notClosedSince = world.now;
        if (after.breaker.status === 'closed' && notClosedSince !== undefined) {
          notClosedUs += world.now - notClosedSince;
          notClosedSince = undefined;
        }
      }
      if (
        after.counts.ok > before.counts.ok &&
        recoveryUs === undefined &&
        world.now >= params.degradedUntil * 1000
      )
        recoveryUs = world.now - params.degradedUntil * 1000;
      for (const [id, call] of Object.entries(before.inFlight))
        if (!(id in after.inFlight)) totalWaitUs += world.now - call.sentAtUs;
      return undefined;
    },
    end(world) {
      const caller = world.getState('caller');
      if (!caller || caller.callCount === 0) return undefined;
      if (notClosedSince !== undefined) notClosedUs += world.now - notClosedSince;
      return {
        rejected_share: caller.counts.rejected / caller.callCount,
        failed_share: caller.counts.failed / caller.callCount,
        opened,
        open_ms: notClosedUs / 1000,
        ...(recoveryUs !== undefined &&
          params.degradedUntil > params.degradedFrom && { recovered_ms: recoveryUs / 1000 }),
        waited_ms: totalWaitUs / 1000 / caller.callCount,
        calls: caller.callCount,
      };
    },
  } satisfies MetricsCollector<CircuitBreakerStates>;
}

export type CircuitBreakerMetrics = RunMetrics<typeof circuitBreakerMetrics, typeof createMetricsCollector>;
