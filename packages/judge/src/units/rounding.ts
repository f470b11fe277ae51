/** Rounds the judge's estimates as people say them. One scan can make a figure astronomical. */

import { DAY_MS, formatDollars, formatDuration } from '@quorum/util';
import { memoize } from 'es-toolkit';

const SCALES = ['million', 'billion', 'trillion', 'quadrillion', 'quintillion'];

/** Creating a formatter costs far more than using one. */
const getFormatter = memoize(
  (digits: number) => new Intl.NumberFormat('en-US', { maximumSignificantDigits: digits }),
);

/** Returns `2.5`, `12,300`, `1.25 million` or `24 quadrillion`. */
export function formatAmount(amount: number): string {
  const digits = amount < 10 || amount >= 1e9 ? 2 : 3;
  const format = getFormatter(digits).format;
  const rounded = Number(amount.toPrecision(digits));
  const index = Number.isFinite(amount) ? SCALES.findLastIndex((_, i) => rounded >= 1000 ** (i + 2)) : -1;
  return index === -1 ? format(amount) : `${format(rounded / 1000 ** (index + 2))} ${SCALES[index]}`;
}

export const formatRate = (perSecond: number): string => `${formatAmount(perSecond)}/s`;

/** Returns `$4,359` or `$3 billion`. Ordinary bills keep their digits, because designs are compared by them. */
export const formatBill = (dollars: number): string =>
  dollars < 1e6 ? formatDollars(dollars) : `$${formatAmount(dollars)}`;

/** Returns `40 ms`, `2.5 h`, `12 days` or `30 years`. */
export function formatElapsed(ms: number): string {
  const days = Math.round(ms / DAY_MS);
  if (days < 4 || !Number.isFinite(ms)) return formatDuration(ms);
  return days < 730 ? `${days} days` : `${formatAmount(Math.round(days / 365))} years`;
}

/** Returns `62%` or `1,200%`. An overload never rounds down to 100%, and neither does anything less round up to it. */
export function formatUtilization(utilization: number): string {
  if (utilization < 0.01) return utilization === 0 ? '0%' : '<1%';
  const rounded =
    utilization < 10 ? Math.round(100 * utilization) : Number((100 * utilization).toPrecision(2));
  const percent = rounded === 100 ? rounded + Math.sign(utilization - 1) : rounded;
  return `${percent.toLocaleString('en-US')}%`;
}
