/** Formats counts, percentages and durations for a reader. */
import { getUnitSeconds, HOUR_MS, MINUTE_MS } from './durations.ts';

/** Formats a count with its noun, such as `1 message`, `3 messages`, or `12,400 messages`. */
export const formatCountWithNoun = (count: number, singular: string, pluralForm = `${singular}s`): string =>
  `${count < 1000 ? count : formatThousands(count)} ${count === 1 ? singular : pluralForm}`;

/** Rounds a number and adds thousands separators, as in `12,400`. */
export const formatThousands = (count: number): string =>
  String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ',');

/** Formats µs of virtual time as `150 ms`. */
export const formatUsAsMs = (us: number): string => `${Math.round(us / 1000)} ms`;

/** Formats µs of virtual time as `1.5 s`, with the given number of decimals. */
export const formatUsAsSeconds = (us: number, decimals = 1): string => `${(us / 1e6).toFixed(decimals)} s`;

/** Formats a fraction as `42%`. By default, small values get one decimal, as in `0.4%`. */
export const formatPercent = (share: number, decimals = share > 0 && share < 0.1 ? 1 : 0): string =>
  `${(share * 100).toFixed(decimals)}%`;

/** Formats milliseconds as `0.4 ms`, `212 ms`, `1.2 s` or `3 min`. */
export function formatDuration(ms: number): string {
  if (!Number.isFinite(ms)) return 'forever';
  if (ms < 10) return `${Number(ms.toFixed(1))} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 2 * MINUTE_MS) return `${Number((ms / 1000).toFixed(ms < 10_000 ? 1 : 0))} s`;
  if (ms < 2 * HOUR_MS) return `${Number((ms / MINUTE_MS).toFixed(ms < 10 * MINUTE_MS ? 1 : 0))} min`;
  return `${Number((ms / HOUR_MS).toFixed(1))} h`;
}

export const formatSecondsAsDuration = (seconds: number): string => formatDuration(seconds * 1000);
export const formatUsAsDuration = (us: number): string => formatDuration(us / 1000);

/** Rounds a duration to its largest unit, as in `3 days`. */
export function formatApproximateDuration(ms: number): string {
  for (const unit of ['year', 'month', 'day', 'hour', 'minute']) {
    const unitMs = getUnitSeconds(unit) * 1000;
    const count = Math.round(ms / unitMs);
    if (count >= 1 && ms >= 0.95 * unitMs) return `${count} ${unit}${count === 1 ? '' : 's'}`;
  }
  return 'a moment';
}

/** Formats the time remaining, as in `in 3 days` or `now`. */
export const formatTimeUntil = (ms: number): string =>
  ms <= 0 ? 'now' : `in ${formatApproximateDuration(ms)}`;

/** Formats an estimate as a sentence, such as `About 40 seconds left.` It is rounded to ten seconds, or to minutes. */
export function formatTimeLeft(ms: number): string {
  const seconds = Math.round(ms / 10_000) * 10;
  if (seconds === 0) return 'A few seconds left.';
  return `About ${seconds < 60 ? `${seconds} seconds` : formatApproximateDuration(seconds * 1000)} left.`;
}

/** Formats milliseconds as a clock shows them, as in `2:05`. A negative duration is `0:00`. */
export function formatMinutesAndSeconds(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** Formats a list as `a, b, and c`. */
export const joinWithAnd = (items: Iterable<string>): string => new Intl.ListFormat('en-US').format(items);

/** Formats a list as `a, b, or c`. */
export const joinWithOr = (items: Iterable<string>): string =>
  new Intl.ListFormat('en-US', { type: 'disjunction' }).format(items);
