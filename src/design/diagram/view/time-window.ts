import type { DesignRunMetrics } from '../../simulation/metrics.ts';

/** Returns the times of the first and the last sample in microseconds. */
export function getSampledTimeWindow({ sampleTimesMs }: DesignRunMetrics): {
  readonly from: number;
  readonly to: number;
} {
  const from = (sampleTimesMs[0] ?? 0) * 1000;
  return { from, to: Math.max(from + 1000, (sampleTimesMs.at(-1) ?? 0) * 1000) };
}

export const getSampleIntervalMs = ([firstMs = 1000, secondMs]: readonly number[]): number =>
  secondMs === undefined ? firstMs : secondMs - firstMs;
