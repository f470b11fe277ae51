/**
 * The variants of the design exam, and who gets which.
 *
 * No design can pass many of them, for two reasons:
 * - The four voting limits contradict one another, so a design meets at most one.
 * - Every vote takes CPU time, and a design must state its instances. Enough instances for one load cost more than the
 *   whole budget of a much smaller load, whichever stores the design uses.
 */
import { getElementOrThrow } from '@quorum/util';

export interface DesignVariant {
  /** Who may vote only once, and in what. */
  readonly limit: { readonly who: 'viewer' | 'household'; readonly per: 'contest' | 'act' };
  readonly votesPerSecond: number;
  /** The share (0 to 1) of the traffic that is for the most popular act. */
  readonly favoriteShare: number;
}

/** An attempt stores its task whole, so that it doesn't change when the variants or the judge do. */
export interface DesignTask extends DesignVariant {
  /** US dollars per month. */
  readonly monthlyBudget: number;
}

const LIMITS: readonly DesignVariant['limit'][] = [
  { who: 'viewer', per: 'contest' },
  { who: 'household', per: 'act' },
  { who: 'viewer', per: 'act' },
  { who: 'household', per: 'contest' },
];
const FAVORITE_SHARES = [0.05, 0.15, 0.4];
const MIN_VOTES_PER_SECOND = 1000;
const MAX_VOTES_PER_SECOND = 40_000;
const VARIANT_COUNT = 120;

/** The loads rise geometrically, and no two are the same. */
export const DESIGN_VARIANTS: readonly DesignVariant[] = Array.from({ length: VARIANT_COUNT }, (_, i) => {
  const factor = (MAX_VOTES_PER_SECOND / MIN_VOTES_PER_SECOND) ** (i / (VARIANT_COUNT - 1));
  return {
    limit: getElementOrThrow(LIMITS, i % LIMITS.length),
    votesPerSecond: Number((MIN_VOTES_PER_SECOND * factor).toPrecision(3)),
    favoriteShare: getElementOrThrow(FAVORITE_SHARES, i % FAVORITE_SHARES.length),
  };
});

/** It is coprime to the number of variants, so a learner gets every variant before any repeats. */
const ATTEMPT_STRIDE = 53;

/**
 * Returns an index into `DESIGN_VARIANTS`. A learner's first is random, so that nobody can know it in advance. Each
 * later one has another limit and a very different load.
 */
export const chooseVariantIndex = (previousIndex: number | undefined, random: () => number): number =>
  previousIndex === undefined
    ? Math.floor(random() * VARIANT_COUNT)
    : (previousIndex + ATTEMPT_STRIDE) % VARIANT_COUNT;
