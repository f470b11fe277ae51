import { createRandomStream } from '@quorum/sim';
import { range } from 'es-toolkit';
import { expect, it } from 'vitest';
import { parseLink } from '../../../../src/features/interview/rules/meeting-place.ts';
import { drawPairs, type PairSeat } from '../../../../src/features/interview/rules/pairing.ts';

it.each([2, 3, 4, 7, 8, 9, 12, 40])(
  'pairs all of %i members, with no repeat while each has met fewer than half',
  (size) => {
    for (const seed of range(50)) {
      const random = createRandomStream(seed, 'pairs');
      const members = range(1, size + 1).map((learner) => ({ learner, joinedAt: 0, doubledAt: 0 }));
      const history: PairSeat[] = [];
      const met = new Set<string>();
      const freshWeeks = Math.floor(size / 2) - (size % 2);
      for (const week of range(1, 7)) {
        const pairs = drawPairs(members, history, random);
        expect([pairs.length, new Set(pairs.flat()).size]).toEqual([Math.ceil(size / 2), size]);
        for (const [pair, [a, b]] of pairs.entries()) {
          const key = [a, b].sort().join();
          expect(a === b || (week <= freshWeeks && met.has(key)), `seed ${seed}, week ${week}`).toBe(false);
          met.add(key);
          history.unshift(
            ...[a, b].map((learner) => ({ pairing: week, pair, learner, hasResponded: true, at: week })),
          );
        }
        for (const member of members)
          if (pairs.filter((pair) => pair.includes(member.learner)).length > 1) member.doubledAt = week;
      }
    }
  },
);

it.each([
  ['meet.google.com/abc-defg-hij', 'https://meet.google.com/abc-defg-hij'],
  [' <HTTPS://Zoom.us/j/1?pwd=a.1> ', 'https://zoom.us/j/1?pwd=a.1'],
  [
    'https://a.example/)[x](*b*)?{time:1}|<@1>',
    'https://a.example/%29%5Bx%5D%28%2Ab%2A%29?%7Btime:1%7D%7C%3C@1%3E',
  ],
])('reads the link %s', (typed, link) => {
  expect(parseLink(typed)).toBe(link);
});

it.each([
  'zoom',
  'javascript:alert(1)',
  'ana@example.com',
  'https://bank.example@evil.example',
  'Join: https://zoom.us/j/1',
  'ftp://a.example',
])('refuses %s as a link', (typed) => {
  expect(() => parseLink(typed)).toThrow('can’t read that as a link');
});
