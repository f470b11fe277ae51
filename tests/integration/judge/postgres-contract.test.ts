// @module-tag slow

/** The judge's contract for PostgreSQL holds on a real server. `npm run bench -- judge-servers` runs more, and other stores. */
import { beforeEach, expect, it } from 'vitest';
import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../../support/database/postgres.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';
import { ANOMALIES, LEVELS, observeAnomaly, toSequence } from '../../support/servers/anomalies.ts';
import { compareWithServer } from '../../support/servers/compare.ts';
import { compareFailover, POSTGRES_COPIES } from '../../support/servers/failover.ts';
import { JudgeSession } from '../../support/servers/judge-session.ts';
import { POSTGRES_SHAPES, POSTGRES_UNDER_TEST } from '../../support/servers/postgres.ts';
import { readScripts, type Sequence } from '../../support/servers/sequences.ts';
import { recordTrace } from '../../support/servers/trace.ts';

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

it('agrees with the server on which writes that change no value reach the change stream', () =>
  POSTGRES_UNDER_TEST.use(async (server) => {
    const insert = 'insert into plain (id = 1, n = 1, s = null) on conflict';
    const isReported = {
      'update plain set n = 1 where id = 1': true,
      [`${insert} do update`]: true,
      [`${insert} do update set n = n`]: true,
      [`${insert} do update where n = 2`]: false,
      [`${insert} do nothing`]: false,
      'update plain set n = 1 where id = 1 and n = 2': false,
      'select n from plain where id = 1 for update': false,
    };
    for (const [statement, isChange] of Object.entries(isReported))
      for (const lines of [[statement], ['transaction:', `  ${statement}`]]) {
        const scripts = {
          setup: [[`${insert} do nothing`, 'return ok']],
          a: [[...lines, 'return ok']],
          b: [],
        };
        const sequence: Sequence = {
          ...readScripts('postgres', POSTGRES_SHAPES[0]!, scripts),
          seed: 1,
          ids: [1],
          schedule: [0, 0],
        };
        const row = { id: 1, n: 1, s: null };
        for (const session of [await server.openSession(sequence), new JudgeSession(sequence)])
          expect((await recordTrace(sequence, session)).entries.at(-1), lines.join('\n')).toEqual({
            changes: isChange ? [row, row] : [row],
          });
      }
  }));
