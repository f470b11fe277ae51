// @module-tag slow

/** The judge reads SQL as PostgreSQL does. `npm run bench -- judge-servers postgres` can run more texts. */
import { sum } from 'es-toolkit';
import { expect, it } from 'vitest';
import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../../support/database/postgres.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';
import { compareTexts } from '../../support/servers/compare-texts.ts';

const TEXTS = chooseSweepSize({ quick: 2000, full: 10_000 });

it('agrees with the server on random texts, and would not with a wrong meaning', async ({ skip }) => {
  skip(isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
  const { unexplained, missedMistakes, refusals, explained, endings } = await compareTexts(TEXTS);
  expect(unexplained.slice(0, 3).join('\n\n')).toBe('');
  expect(missedMistakes).toEqual([]);
  // The agreement would mean little if the judge refused most texts, or if they never came to an error.
  expect(refusals.length).toBeLessThan(TEXTS / 4);
  expect(sum(Object.values(explained))).toBeLessThan(TEXTS / 30);
  expect(Object.keys(endings).sort()).toEqual(['23502', '23505', '23514', 'P0003', 'reply']);
});
