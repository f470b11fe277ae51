// biome-ignore-all lint/style/noNonNullAssertion: The kernel's typed arrays are sized from the plan.

import { createRandomStream } from '@quorum/sim';
import type { DesignComponent } from '../model/design.ts';
import type { InstanceFleet } from './fleet.ts';
import { INSTANCE_UP } from './instances.ts';
import type { DesignEngineKernel } from './kernel.ts';

/** The mean time that an instance runs before it fails, and the mean time to repair it, in milliseconds. */
export interface FailureRates {
  readonly mtbfMs: number;
  readonly mttrMs: number;
}

/** Returns the failure rates of a component's instances, or `undefined` if they never fail at random. */
export const getFailureRates = ({ settings: { mtbf, mttr } }: DesignComponent): FailureRates | undefined =>
  typeof mtbf === 'number' && mtbf > 0 && typeof mttr === 'number'
    ? { mtbfMs: mtbf, mttrMs: mttr }
    : undefined;

/**
 * A component that fails less than once an hour is left alone in a run, because the odd seed that caught a
 * failure would misrepresent it. `verdict/rare-failures.ts` accounts for those failures instead.
 */
const MAX_SIMULATED_FAILURE_INTERVAL_MS = 3_600_000;

export const areFailuresSimulated = ({ mtbfMs }: FailureRates, instances: number): boolean =>
  mtbfMs / instances <= MAX_SIMULATED_FAILURE_INTERVAL_MS;

/**
 * Makes instances fail and recover independently, with exponentially distributed times. One Poisson process per
 * component picks a random instance and skips it if it is already down, so a large fleet needs only one timer.
 */
export function scheduleRandomFailures(kernel: DesignEngineKernel, fleet: InstanceFleet, seed: number): void {
  for (const [c, component] of kernel.plan.design.components.entries()) {
    const rates = getFailureRates(component);
    if (rates === undefined || !areFailuresSimulated(rates, kernel.plan.stations[c]!.instances ?? 1))
      continue;
    const rng = createRandomStream(seed, `${component.name}: failures`);
    const sampleUs = (meanMs: number) => -Math.log(1 - rng()) * meanMs * 1000;
    const first = kernel.instanceOffsets[c]!;
    const count = kernel.instanceOffsets[c + 1]! - first;
    const scheduleNextFailure = () =>
      kernel.schedule(kernel.now + sampleUs(rates.mtbfMs / count), () => {
        const i = first + Math.floor(rng() * count);
        if (kernel.status[i] === INSTANCE_UP) {
          fleet.fail(c, [i]);
          kernel.schedule(kernel.now + sampleUs(rates.mttrMs), () => fleet.restore(c, [i]));
        }
        scheduleNextFailure();
      });
    scheduleNextFailure();
  }
}
