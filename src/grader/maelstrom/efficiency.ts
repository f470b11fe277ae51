/** The efficiency targets of the Gossip Glomers broadcast challenges (fly.io/dist-sys/3d and /3e). */
import { formatThousands } from '@quorum/util';
import { createMaelstromNodeIds, type MaelstromSettings } from './settings.ts';

export const EFFICIENCY_CHALLENGES = ['3d', '3e'] as const;

/** Both challenges use these settings, and their targets mean nothing under any others. */
export const EFFICIENCY_CHALLENGE_SETTINGS = {
  nodeIds: createMaelstromNodeIds(25),
  loadMs: 20_000,
  rate: 100,
  latency: 'fixed:100',
} satisfies Partial<MaelstromSettings>;

const TARGETS = [
  { metric: 'messages_per_op', name: 'messages per operation', unit: '', limits: { '3d': 30, '3e': 20 } },
  { metric: 'stable_latency_p50_ms', name: 'median latency', unit: ' ms', limits: { '3d': 400, '3e': 1000 } },
  {
    metric: 'stable_latency_max_ms',
    name: 'maximum latency',
    unit: ' ms',
    limits: { '3d': 600, '3e': 2000 },
  },
] as const;

export interface EfficiencyTargetResult {
  readonly challenge: (typeof EFFICIENCY_CHALLENGES)[number];
  /** The name of a metric of the run, which must be strictly below `limit`. */
  readonly metric: string;
  readonly limit: number;
  readonly status: 'met' | 'missed' | 'undetermined';
  /** A phrase such as "median latency 452 ms (missed; must be below 400 ms)". */
  readonly detail: string;
}

export function hasEfficiencyChallengeSettings(settings: MaelstromSettings): boolean {
  const { nodeIds, loadMs, rate, latency } = EFFICIENCY_CHALLENGE_SETTINGS;
  return (
    settings.nodeIds.length === nodeIds.length &&
    settings.clients === nodeIds.length &&
    settings.loadMs === loadMs &&
    settings.rate === rate &&
    settings.latency === latency &&
    settings.nemesis.length === 0
  );
}

/**
 * Compares a run's metrics with the targets of both challenges. Returns nothing unless the run had
 * their settings.
 *
 * @param timingErrorMs A latency that exceeds its limit by less than this may not be the program's fault.
 */
export function checkEfficiencyTargets(
  settings: MaelstromSettings,
  metrics: Readonly<Record<string, number>>,
  timingErrorMs: number,
): EfficiencyTargetResult[] {
  if (!hasEfficiencyChallengeSettings(settings)) return [];
  return EFFICIENCY_CHALLENGES.flatMap((challenge) =>
    TARGETS.map(({ metric, name, unit, limits }) => {
      const [value, limit] = [metrics[metric], limits[challenge]];
      const isMet = value !== undefined && value < limit;
      const isUncertain =
        value === undefined || (metric !== 'messages_per_op' && value - timingErrorMs < limit);
      const status = isMet ? 'met' : isUncertain ? 'undetermined' : 'missed';
      const measured = value === undefined ? 'unknown' : `${value.toLocaleString('en-US')}${unit}`;
      const detail = `${name} ${measured} (${status}; must be below ${formatThousands(limit)}${unit})`;
      return { challenge, metric, limit, status, detail };
    }),
  );
}
