// @module-tag slow

/** The judge's contract for PostgreSQL holds on a real server. `npm run bench -- judge-servers` runs more, and other stores. */
import { beforeEach, expect, it } from 'vitest';
import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../../support/database/postgres.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';
import { ANOMALIES, LEVELS, observeAnomaly, toSequence } from '../../support/servers/anomalies.ts';
import { compareWithServer } from '../../support/servers/compare.ts';
import { compareFailover, POSTGRES_COPIES } from '../../support/servers/failover.ts';
import { JudgeSession } from '../../support/servers/judge-session.ts';
import { POSTGRES_UNDER_TEST } from '../../support/servers/postgres.ts';

const SEQUENCES = chooseSweepSize({ quick: 800, full: 3000 });

beforeEach(({ skip }) => {
  skip(isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
});

it('agrees with the server on random sequences, and would not with a wrong contract', async () => {
  const { unexplained, explained, missedMistakes, coverage } = await compareWithServer(
    POSTGRES_UNDER_TEST,
    SEQUENCES,
  );
  expect(unexplained.slice(0, 3).join('\n\n')).toBe('');
  expect(missedMistakes).toEqual([]);
  // The agreement would mean little if the connections never met, or if an explanation covered most sequences.
  expect(coverage.wait).toBeGreaterThan(SEQUENCES / 10);
  expect(coverage.deadlock).toBeGreaterThan(0);
  expect(coverage.abort).toBeGreaterThan(SEQUENCES / 100);
  for (const count of Object.values(explained)) expect(count).toBeLessThan(SEQUENCES / 50);
});

it('agrees with the server on the classic anomalies at each isolation level', () =>
  POSTGRES_UNDER_TEST.use(async (server) => {
    for (const anomaly of ANOMALIES)
      for (const level of LEVELS) {
        const sequence = toSequence(anomaly, level);
        expect(
          await observeAnomaly(sequence, new JudgeSession(sequence)),
          `${anomaly.name} at ${level}`,
        ).toEqual(await observeAnomaly(sequence, await server.openSession(sequence)));
      }
  }));

it.for(POSTGRES_COPIES)('agrees with the server on what a failover with $copy loses', async (one) => {
  expect(await compareFailover(one)).toEqual({
    isLostInJudge: one.isWriteLost,
    isLostOnServer: one.isWriteLost,
  });
});
