import type { Design } from '../../model/design.ts';
import type { FailedTrialDiagnosis } from './diagnosis.ts';

/** A candidate change to a design. It is suggested only after a simulation shows that it works. */
export interface CandidateDesignChange {
  /** A description that fits on a button, such as `orders: 0 → 2 replicas`. */
  readonly description: string;
  /** What the change gives up, in a few words and without a final period. */
  readonly tradeOff: string;
  readonly design: Design;
  /** The change rejects requests on purpose, so a lower success rate does not count against it. */
  readonly shedsLoad?: true;
}

/** Sizes of one change, smallest first. The search suggests the first that works. It may be empty. */
export type ChangeSeries = readonly CandidateDesignChange[];

/** One way to fix a design. It returns nothing unless it addresses the diagnosed cause. */
export type Remedy = (diagnosis: FailedTrialDiagnosis) => readonly ChangeSeries[];

/**
 * A change is first sized for this utilization at the peak. The lower values are tried next, because waiting
 * time or an uneven spread of keys can call for more headroom.
 */
const TARGET_UTILIZATIONS = [0.8, 0.5, 0.25] as const;

/** Returns the ascending sizes, above `current` and up to `max`, that serve a load of `needed` units with headroom. */
export function listSizes(
  current: number,
  needed: number,
  max = Number.POSITIVE_INFINITY,
): readonly number[] {
  const sizes = TARGET_UTILIZATIONS.map((target) => Math.min(max, roundUp(needed / target)));
  return [...new Set(sizes)].filter((size) => size > current);
}

/** Rounds up to two significant digits, since the load is not measured more precisely than that. */
export function roundUp(value: number): number {
  const step = 10 ** Math.max(0, Math.floor(Math.log10(value)) - 1);
  return Math.ceil(value / step) * step;
}

export const joinNames = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
