import { range, sum } from 'es-toolkit';
import { expect, it } from 'vitest';
import { decideBand, type PostResults } from '../../../../src/features/daily/rules/bands.ts';

/** Each post lists who played it. A world has one bit for each answer, which is set if that was right. */
function playWorld(posts: number[][], world: number): PostResults[] {
  let bit = 0;
  return posts.map((players) => {
    const others = players.map((learner) => ({ learner, isRight: Boolean((world >> bit++) & 1) }));
    const correct = others.filter(({ isRight }) => isRight).length;
    const isSplit = others.length === 5 && [2, 3].includes(correct);
    return isSplit ? { split: { total: 5, correct, wrongByOption: {} }, others: [] } : { others };
  });
}

it.each([
  ['three who play every post', Array(5).fill([0, 1, 2]), 3],
  ['three in a short week', Array(3).fill([0, 1, 2]), 2],
  ['three, of whom one plays most', [[0], [0], [0, 1, 2], [0, 1, 2], [0, 1, 2]], 2],
  [
    'two to five a day',
    [
      [0, 1],
      [0, 1, 2, 3, 4],
      [2, 3, 4],
      [0, 4],
      [1, 3],
    ],
    3,
  ],
  ['five who may be unanimous', Array(3).fill([0, 1, 2, 3, 4]), 2],
  ['three who play once', [[0, 1, 2]], 0],
])('lets nobody work out another’s answer among %s', (_name, posts: number[][], bandCount) => {
  const owners = posts.flat();
  const all = 2 ** owners.length - 1;
  const seen = range(all + 1).map((world) => {
    const results = playWorld(posts, world);
    return { world, band: decideBand(results), splits: results.map(({ split }) => split?.correct).join() };
  });
  expect(new Set(seen.flatMap(({ band }) => (band === 'unknown' ? [] : band))).size).toBeGreaterThanOrEqual(
    bandCount,
  );
  for (const viewer of new Set(owners)) {
    const own = sum(owners.map((owner, bit) => (owner === viewer ? 2 ** bit : 0)));
    const alike = Map.groupBy(seen, ({ world, band, splits }) => `${world & own} ${band} ${splits}`);
    const givenAway = [...alike].filter(([, worlds]) => {
      const differing = worlds.reduce((bits, { world }) => bits | (world ^ worlds[0]!.world), 0);
      return (differing | own) !== all;
    });
    expect(givenAway.map(([key]) => key)).toEqual([]);
  }
});

it.each([
  [80, 'weak'],
  [81, 'mixed'],
  [139, 'mixed'],
  [140, 'strong'],
])('calls %i right answers of 200 %s', (correct, band) => {
  expect(decideBand([{ split: { total: 200, correct, wrongByOption: {} }, others: [] }])).toBe(band);
});
