/**
 * A sweep repeats one check over many seeds or inputs. `npm test` and CI run a fixed sample of each sweep, and
 * `npm run test:full` runs all of it. Both must pass the same assertions.
 */
export const IS_FULL_SWEEP = process.env.TEST_SWEEPS === 'full';

/** Chooses how many seeds, samples or years a sweep covers. */
export const chooseSweepSize = ({
  quick,
  full,
}: {
  readonly quick: number;
  readonly full: number;
}): number => (IS_FULL_SWEEP ? full : quick);

/**
 * Chooses the cases that a sweep covers: all of them in `npm run test:full`, and otherwise `quickCount` evenly spaced
 * ones, starting with the first.
 *
 * @example
 * it.each(sampleSweep(lessons, 5))('$id fits in a message', (lesson) => {});
 */
export function sampleSweep<Case>(cases: readonly Case[], quickCount: number): readonly Case[] {
  if (IS_FULL_SWEEP || cases.length <= quickCount) return cases;
  return Array.from({ length: quickCount }, (_, i) => cases[Math.floor((i * cases.length) / quickCount)]!);
}
