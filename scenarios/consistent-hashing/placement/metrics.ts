import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import type { PlacementParams } from '../params.ts';
import { HASH_SPACE, hashText } from './algorithms.ts';
import { formatKey, type KeyAssignment, type PlacementStates } from './protocol.ts';

const SHOWN_KEY_COUNT = 24;

export const placementMetrics = {
  moved_share: { title: 'keys moved', unit: 'share', description: 'keys whose owner changed' },
  needlessly_moved_share: {
    title: 'keys moved needlessly',
    unit: 'share',
    description: 'keys that moved between two servers that neither joined nor left',
  },
  receivers: { unit: 'servers', description: 'servers that received keys' },
  peak_to_mean_before: {
    unit: 'times',
    description: 'the busiest server’s load over the mean, before the change',
  },
  peak_to_mean: {
    title: 'peak-to-mean load',
    unit: 'times',
    description: 'the busiest server’s load over the mean, after the change',
  },
} satisfies MetricDefinitions;

/** Lists the keys whose owner changed. A move is needless if both servers exist before and after the change. */
export function listMoves(before: KeyAssignment, after: KeyAssignment) {
  return before.keyOwners.flatMap((from, key) => {
    const to = after.keyOwners[key] ?? from;
    if (from === to) return [];
    return { key, from, to, isNeedless: after.servers.includes(from) && before.servers.includes(to) };
  });
}

/** Returns each server's expected share of the requests. */
function computeLoads({ servers, keyOwners }: KeyAssignment, { skew, keys }: PlacementParams) {
  const popularity = skew.shares(keys);
  const shares = new Map<string, number>();
  keyOwners.forEach((owner, key) => {
    shares.set(owner, (shares.get(owner) ?? 0) + (popularity[key] ?? 0));
  });
  return servers.map((node) => ({ node, share: shares.get(node) ?? 0 }));
}

export function createPlacementMetricsCollector(params: PlacementParams) {
  const computePeakToMean = (assignment: KeyAssignment) =>
    Math.max(...computeLoads(assignment, params).map(({ share }) => share)) * assignment.servers.length;
  const describeRing = (moment: string, assignment: KeyAssignment) => ({
    title: `${moment}: ${formatCountWithNoun(assignment.servers.length, 'server')}`,
    sectors: assignment.hashSectorOwners,
    loads: computeLoads(assignment, params),
  });
  return {
    end(world) {
      const { previousAssignment, currentAssignment } = world.getState('cluster') ?? {};
      if (!previousAssignment || !currentAssignment) return undefined;
      const moves = listMoves(previousAssignment, currentAssignment);
      return {
        moved_share: moves.length / params.keys,
        needlessly_moved_share: moves.filter(({ isNeedless }) => isNeedless).length / params.keys,
        receivers: new Set(moves.map(({ to }) => to)).size,
        peak_to_mean_before: computePeakToMean(previousAssignment),
        peak_to_mean: computePeakToMean(currentAssignment),
      };
    },
    evidence(world) {
      const { previousAssignment, currentAssignment, hashSalt = 0 } = world.getState('cluster') ?? {};
      if (!previousAssignment || !currentAssignment) return undefined;
      return {
        text: 'Rings show who owns each hash. The outer band marks what moved, and bars show the load.',
        rings: [describeRing('Before', previousAssignment), describeRing('After', currentAssignment)],
        keys: Array.from({ length: SHOWN_KEY_COUNT }, (_, key) => ({
          name: formatKey(key),
          position: hashText(formatKey(key), hashSalt) / HASH_SPACE,
          owners: [previousAssignment, currentAssignment].map(({ keyOwners }) =>
            getElementOrThrow(keyOwners, key),
          ),
        })),
      };
    },
  } satisfies MetricsCollector<PlacementStates>;
}

export type PlacementMetrics = RunMetrics<typeof placementMetrics, typeof createPlacementMetricsCollector>;
