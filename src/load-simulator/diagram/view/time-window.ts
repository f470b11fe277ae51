import type { DesignRunMetrics } from '../../simulation/metrics.ts';

/** Returns the times of the first and the last sample in microseconds. */
export function getSampledTimeWindow({ sampleTimesMs }: DesignRunMetrics): {
  readonly fromUs: number;
  readonly toUs: number;
} {
  const fromUs = (sampleTimesMs[0] ?? 0) * 1000;
  return { fromUs, toUs: Math.max(fromUs + 1000, (sampleTimesMs.at(-1) ?? 0) * 1000) };
}

export const getSampleIntervalMs = ([firstMs = 1000, secondMs]: readonly number[]): number =>
  secondMs === undefined ? firstMs : secondMs - firstMs;
