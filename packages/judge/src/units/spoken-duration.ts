import { formatCountWithNoun, getUnitSeconds } from '@quorum/util';

/** Formats seconds in words, with the two largest units that aren't zero, such as `1 hour` or `2 days and 5 minutes`. */
export function formatSpokenDuration(seconds: number): string {
  // A time near the start of a scenario is exact only to about a microsecond.
  let restMs = Math.round(seconds * 1e5) / 100;
  const parts: string[] = [];
  for (const unit of ['day', 'hour', 'minute', 'second']) {
    const unitMs = getUnitSeconds(unit) * 1000;
    if (restMs >= unitMs) parts.push(formatCountWithNoun(Math.floor(restMs / unitMs), unit));
    restMs %= unitMs;
  }
  if (restMs > 0) parts.push(`${Number(restMs.toFixed(2))} ms`);
  return parts.slice(0, 2).join(' and ') || '0 seconds';
}

/** A wait ends a moment before or after a deadline, so that one of whole seconds is off by up to this much. */
const WAIT_TOLERANCE_SECONDS = 0.07;

/** Leaves out the moment by which a wait misses a whole number of seconds. */
export function formatWait(seconds: number): string {
  const whole = Math.round(seconds);
  return formatSpokenDuration(
    whole > 0 && Math.abs(seconds - whole) < WAIT_TOLERANCE_SECONDS ? whole : seconds,
  );
}
