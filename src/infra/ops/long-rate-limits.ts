import { capitalize, formatCountWithNoun, HOUR_MS, MINUTE_MS } from '@quorum/util';
import type { Platform } from '../../chat/index.ts';
import { subscribeToMeasurements } from '../../chat/metrics.ts';

/** Limits that are counted per second or per minute are routine, and end sooner than this. */
export const LONG_WAIT_MS = 2 * MINUTE_MS;
/** Someone at a terminal would take an unexplained wait of this length for a hang. */
export const NOTICEABLE_WAIT_MS = 8000;

/**
 * Reports each rate limit of at least `minWaitMs` that this process meets, once, in words for the operator.
 *
 * @returns A function that stops watching.
 */
export function watchLongRateLimits(
  report: (message: string, waitMs: number) => void,
  minWaitMs = LONG_WAIT_MS,
): () => void {
  const reportedUntil = new Map<Platform, number>();
  return subscribeToMeasurements((measurement) => {
    if (measurement.type !== 'rate-limit-wait' || measurement.durationMs < minWaitMs) return;
    const { platform, durationMs } = measurement;
    const endsAt = performance.now() + durationMs;
    if (endsAt < (reportedUntil.get(platform) ?? 0) + minWaitMs) return;
    reportedUntil.set(platform, endsAt);
    report(describeRateLimit(platform, durationMs), durationMs);
  });
}

function describeRateLimit(platform: Platform, waitMs: number): string {
  if (waitMs < LONG_WAIT_MS)
    return `${capitalize(platform)}'s rate limit requires a wait of ${Math.round(waitMs / 1000)} seconds.`;
  const duration =
    waitMs < 2 * HOUR_MS
      ? formatCountWithNoun(Math.round(waitMs / MINUTE_MS), 'minute')
      : formatCountWithNoun(Math.round(waitMs / HOUR_MS), 'hour');
  return `${capitalize(platform)} is refusing requests from this host for ${duration} because of a rate limit. Restarting won't end it.${platform === 'discord' ? ' If the host shares its IP address, you may need one of your own.' : ''}`;
}
