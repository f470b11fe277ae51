import type { FeedbackRating } from '../../../infra/db/index.ts';

export const TARGET_SATISFACTION_RATE = 0.85;
const Z_95 = 1.96;

export const isSatisfiedRating = ({ stars }: FeedbackRating): boolean => stars >= 4;

/**
 * Computes the 95% Wilson score interval for a proportion, which is reliable even for 3 out of 3 (Brown, Cai
 * & DasGupta 2001, §3.1.1). `n` must be at least 1.
 */
export function computeWilsonInterval(
  successes: number,
  n: number,
): { readonly low: number; readonly high: number } {
  const center = (successes + Z_95 ** 2 / 2) / (n + Z_95 ** 2);
  const halfWidth = (Z_95 / (n + Z_95 ** 2)) * Math.sqrt((successes * (n - successes)) / n + Z_95 ** 2 / 4);
  return { low: Math.max(0, center - halfWidth), high: Math.min(1, center + halfWidth) };
}
