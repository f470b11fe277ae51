/** How requests spread over the values of a key, and what follows for hot keys, batches and caches. */
import { sortBy, sumBy } from 'es-toolkit';
import type { Specification, Traffic } from '../problem/specification.ts';

/** Groups of equally popular values, most popular first. The shares add up to 1. */
export type Popularity = readonly { readonly count: number; readonly share: number }[];

const ONE_VALUE: Popularity = [{ count: 1, share: 1 }];
const ALWAYS_NEW: Popularity = [{ count: 1e18, share: 1 }];

export const getHottestShare = ([first]: Popularity): number => (first ? first.share / first.count : 1);

function getOriginPopularity({ fields }: Specification, traffic: Traffic, origin: string): Popularity {
  const field = fields[origin];
  if (!field) return origin.startsWith("'") ? ONE_VALUE : ALWAYS_NEW;
  const hottest = traffic.hottest?.[origin];
  const cumulative = [
    ...(hottest ? [[1, hottest] as const] : []),
    ...(traffic.popularity?.[origin] ?? []),
    [field.distinct, 1] as const,
  ];
  return cumulative
    .map(([count, share], index) => {
      const [earlierCount, earlierShare] = cumulative[index - 1] ?? [0, 0];
      return { count: count - earlierCount, share: share - earlierShare };
    })
    .filter(({ count, share }) => count > 0 && share > 0);
}

/** Returns the probability that two requests have the same value. */
const getCollisionRate = (popularity: Popularity): number =>
  sumBy(popularity, ({ count, share }) => share ** 2 / count);

/**
 * A key is taken to be as spread out as the most varied of the origins of its columns. Where their hottest values are
 * equally hot, the other values decide, so that the order of the columns doesn't.
 */
export const getPopularity = (
  specification: Specification,
  traffic: Traffic,
  origins: readonly string[],
): Popularity =>
  sortBy(
    origins.map((origin) => getOriginPopularity(specification, traffic, origin)),
    [getHottestShare, getCollisionRate],
  )[0] ?? ONE_VALUE;

/** Returns how many different keys are touched per second if repeats within a window count once. Arrivals are Poisson. */
export const getDistinctRate = (popularity: Popularity, perSecond: number, windowSeconds: number): number =>
  sumBy(popularity, ({ count, share }) => -count * Math.expm1((-perSecond * windowSeconds * share) / count)) /
  windowSeconds;

/** Returns the popularity of the keys of a read that has several. The hottest value is only one of them. */
export function spreadOverKeys(popularity: Popularity, keys: number): Popularity {
  const [hottest, ...others] = popularity;
  if (hottest?.count !== 1 || others.length === 0) return popularity;
  const share = hottest.share / keys;
  return [
    { count: 1, share },
    ...others.map((group) => ({ ...group, share: (group.share * (1 - share)) / (1 - hottest.share) })),
  ];
}

/**
 * Returns the share of the reads that miss a cache, and how those misses spread over the keys. They are mostly for
 * unpopular keys, so a second cache behind this one does worse than it would alone.
 *
 * The cache keeps each entry for a fixed time after a miss. A key that is read r times per second hits with
 * probability rT / (1 + rT) (Jung, Berger & Balakrishnan, "Modeling TTL-based Internet caches", INFOCOM 2003).
 * If the entries would not fit, eviction acts like a shorter time, which a bisection finds.
 */
export function estimateMisses(
  popularity: Popularity,
  perSecond: number,
  ttlSeconds: number,
  maxEntries: number,
): { missRate: number; missed: Popularity } {
  const getMissRate = ({ count, share }: Popularity[number], seconds: number) =>
    1 / (1 + (perSecond * share * seconds) / count);
  const countEntries = (seconds: number) =>
    sumBy(
      popularity,
      ({ count, share }) => perSecond * share * seconds * getMissRate({ count, share }, seconds),
    );
  let [fits, overflows] = [0, ttlSeconds];
  for (let round = 0; round < 40; round++) {
    const seconds = (fits + overflows) / 2;
    if (countEntries(seconds) <= maxEntries) fits = seconds;
    else overflows = seconds;
  }
  const misses = popularity.map((group) => ({ ...group, share: group.share * getMissRate(group, fits) }));
  const missRate = sumBy(misses, ({ share }) => share);
  return { missRate, missed: misses.map((group) => ({ ...group, share: group.share / missRate })) };
}
