/** Keeps heavy traffic in one part of a design from forcing a sample on the parts that it never touches. */

import type { ArrivalProcess } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { DesignRunMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';
import { MAX_FULL_RATE } from './index.ts';

const NO_ARRIVALS: ArrivalProcess = { text: 'constant:0', rate: 0, start: () => () => undefined };

/**
 * Finds the parts of a design that no call connects to its heavy traffic.
 *
 * @returns The names of their clients and components, and a plan in which all other clients are silent. It is
 *   `undefined` if there are no such parts.
 */
export function isolateLightTraffic(
  plan: CompiledDesign,
): { readonly plan: CompiledDesign; readonly names: readonly string[] } | undefined {
  const sumRates = (components: Iterable<number>) =>
    sumBy([...components], (c) => plan.stations[c]?.workload?.arrivals.rate ?? 0);
  const maxRate = Math.min(MAX_FULL_RATE, sumRates(plan.stations.keys()) / 2);
  const light = new Set(
    plan.stations.flatMap(({ workload }, client) => {
      const part = workload ? findConnectedComponents(plan, client) : [];
      return sumRates(part) < maxRate ? part : [];
    }),
  );
  if (light.size === 0) return undefined;
  const stations = plan.stations.map((station, c) =>
    station.workload === undefined || light.has(c)
      ? station
      : { ...station, workload: { ...station.workload, arrivals: NO_ARRIVALS } },
  );
  return {
    plan: { ...plan, stations },
    names: [...light].map((c) => getElementOrThrow(plan.design.components, c).name),
  };
}

function findConnectedComponents({ calls }: CompiledDesign, start: number): number[] {
  const connected = new Set([start]);
  for (const c of connected)
    for (const { callerIndex, calleeIndex } of calls)
      if (callerIndex === c || calleeIndex === c) connected.add(callerIndex).add(calleeIndex);
  return [...connected];
}

/** Replaces what a sampled run measured for the named clients and components with the results of their own run. */
export function mergeLightTraffic(
  sampled: DesignRunMetrics,
  light: DesignRunMetrics,
  names: readonly string[],
): DesignRunMetrics {
  // A run that stopped early has shorter time series.
  if (sampled.sampling === undefined || (sampled.abortReason ?? light.abortReason) !== undefined)
    return sampled;
  const choose = (name: string) => (names.includes(name) ? light : sampled);
  const isHeavy = ({ component }: { readonly component: string }) => !names.includes(component);
  return {
    ...sampled,
    clients: sampled.clients.map(({ name }, i) => getElementOrThrow(choose(name).clients, i)),
    components: sampled.components.map(({ name }, i) => getElementOrThrow(choose(name).components, i)),
    calls: sampled.calls.map(({ from }, i) => getElementOrThrow(choose(from).calls, i)),
    writes: {
      trackedCount: Math.max(sampled.writes.trackedCount, light.writes.trackedCount),
      losses: [...sampled.writes.losses.filter(isHeavy), ...light.writes.losses].sort(
        (a, b) => b.count - a.count,
      ),
      cachesWithOnlyCopy: [
        ...new Set([...sampled.writes.cachesWithOnlyCopy, ...light.writes.cachesWithOnlyCopy]),
      ],
    },
    pendingScaleOuts: [...sampled.pendingScaleOuts.filter(isHeavy), ...light.pendingScaleOuts],
    sampling: {
      ...sampled.sampling,
      caveats: sampled.sampling.caveats.filter(isHeavy),
      fullySimulated: names,
    },
  };
}
