/** Chooses how many seeds a sweep covers: a sample in `npm test`, and all of them in `npm run test:full`. */
export const chooseSweepSize = ({
  quick,
  full,
}: {
  readonly quick: number;
  readonly full: number;
}): number => (process.env.TEST_SWEEPS === 'full' ? full : quick);
