/** Formats the quantities in a report on a design. */

/** Formats a fraction as `42%`, with more digits near 0 and 1, as in `99.95%` or `0.4%`. */
export function formatFractionAsPercent(fraction: number): string {
  const distanceToEdge = Math.min(fraction, 1 - fraction);
  const digits =
    distanceToEdge <= 0
      ? 0
      : distanceToEdge < 0.001
        ? 3
        : distanceToEdge < 0.01
          ? 2
          : distanceToEdge < 0.1
            ? 1
            : 0;
  // A value below 1 must never be rounded up to 100%.
  const percent = Number((fraction * 100).toFixed(digits));
  if (percent === 100 && fraction < 1) return `${Math.floor(fraction * 1e5) / 1e3}%`;
  return `${percent}%`;
}

/** Formats US dollars as `$1,240`, with cents for amounts under $10. */
export const formatDollars = (amount: number): string =>
  `$${amount.toLocaleString('en-US', { maximumFractionDigits: amount < 10 ? 2 : 0 })}`;

/** Formats requests per second as `300/s`, `12,000/s` or `0.5/s`. */
export const formatRequestRate = (perSecond: number): string =>
  `${perSecond.toLocaleString('en-US', { maximumSignificantDigits: perSecond < 10 ? 2 : 3 })}/s`;

export const formatRoundedCount = (n: number): string => Math.round(n).toLocaleString('en-US');
