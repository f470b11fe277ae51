import type { SimulationRun } from '@quorum/sim';
import { getEventsOfKind } from '@quorum/sim';

/**
 * Returns the first interval that any node spent in the given state, or `undefined` if there is none or it
 * lasted at most 50 ms.
 */
export function findFirstSpanInState(run: SimulationRun, state: string, labelSuffix: string) {
  const states = getEventsOfKind(run, 'state');
  const start = states.find((e) => e.state === state);
  if (!start) return undefined;
  const end = states.find((e) => e.node === start.node && e.at > start.at && e.state !== state);
  const to = end?.at ?? run.durationUs;
  return to - start.at > 50_000
    ? { from: start.at, to, label: `${((to - start.at) / 1e6).toFixed(1)} s ${labelSuffix}` }
    : undefined;
}
