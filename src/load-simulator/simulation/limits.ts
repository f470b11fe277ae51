/** Every request is simulated, so the time that a run takes grows with its traffic. These limits bound it. */

import { formatThousands, InvalidInputError } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { DesignFault } from '../model/design.ts';
import type { CompiledDesign } from './plan.ts';

/** The highest base rate of all clients together. It is twice what one cache node serves. */
export const MAX_REQUESTS_PER_SECOND = 200_000;

/** The most requests that the clients may send in one run, including its warm-up. */
const MAX_REQUESTS_PER_RUN = 10_000_000;

/**
 * Checks a run's traffic before it starts, including spikes, ramps and traffic faults.
 *
 * @param seconds The length of the run, including its warm-up.
 * @throws InvalidInputError if the clients are expected to send more than `MAX_REQUESTS_PER_RUN` requests.
 */
export function assertTrafficWithinLimit(
  plan: CompiledDesign,
  seconds: number,
  faults: readonly DesignFault[],
): void {
  const count = estimateRequestCount(plan, seconds * 1000, faults);
  if (count <= MAX_REQUESTS_PER_RUN) return;
  throw new InvalidInputError(
    `This run would have about ${formatThousands(Math.round(count))} requests in ${formatThousands(Math.round(seconds))} simulated seconds. Every request is simulated, so the limit is ${formatThousands(MAX_REQUESTS_PER_RUN)} per run. Scale the traffic and the capacity down together, or shorten the run.`,
  );
}

/** Overlapping traffic faults multiply, so each period between two changes is estimated separately. */
function estimateRequestCount(plan: CompiledDesign, endMs: number, faults: readonly DesignFault[]): number {
  const changesMs = faults
    .flatMap(({ atMs, durationMs }) => [atMs, atMs + durationMs])
    .filter((ms) => ms < endMs);
  const startsMs = [...new Set([0, ...changesMs])].sort((a, b) => a - b);
  return sumBy([...startsMs.entries()], ([period, fromMs]) => {
    const toMs = startsMs[period + 1] ?? endMs;
    const activeFaults = faults.filter(
      ({ atMs, durationMs }) => atMs <= fromMs && fromMs < atMs + durationMs,
    );
    const perSecond = sumBy([...plan.stations.entries()], ([component, { workload }]) => {
      // A client without calls only receives pushes.
      if (workload === undefined || plan.callOffsets[component] === plan.callOffsets[component + 1]) return 0;
      let rate = workload.arrivals.rate * (workload.schedule?.getMeanFactor(fromMs, toMs) ?? 1);
      for (const { effect } of activeFaults)
        if (
          effect.kind === 'traffic' &&
          (effect.client === undefined || plan.findComponent(effect.client) === component)
        )
          rate *= effect.factor;
      return rate;
    });
    return (perSecond * (toMs - fromMs)) / 1000;
  });
}
