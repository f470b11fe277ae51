/** Formats the quantities in a report on a design. */

/** Formats milliseconds as `0.4 ms`, `212 ms`, `1.2 s` or `3 min`. */
export function formatDesignDuration(ms: number): string {
  if (!Number.isFinite(ms)) return 'forever';
  if (ms < 10) return `${Number(ms.toFixed(1))} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${Number((ms / 1000).toFixed(ms < 10_000 ? 1 : 0))} s`;
  if (ms < 7_200_000) return `${Number((ms / 60_000).toFixed(ms < 600_000 ? 1 : 0))} min`;
  return `${Number((ms / 3_600_000).toFixed(1))} h`;
}

export const formatDesignSeconds = (seconds: number): string => formatDesignDuration(seconds * 1000);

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
