/** Formats counts, percentages and durations for a reader. */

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

const UNITS = [
  ['year', 365 * 86_400_000],
  ['month', 30 * 86_400_000],
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

/** Rounds a duration to its largest unit, as in `3 days`. */
export function formatApproximateDuration(ms: number): string {
  for (const [unit, unitMs] of UNITS) {
    const count = Math.round(ms / unitMs);
    if (count >= 1 && ms >= 0.95 * unitMs) return `${count} ${unit}${count === 1 ? '' : 's'}`;
  }
  return 'a moment';
}

/** Formats the time remaining, as in `in 3 days` or `now`. */
export const formatTimeUntil = (ms: number): string =>
  ms <= 0 ? 'now' : `in ${formatApproximateDuration(ms)}`;
