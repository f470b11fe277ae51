/** Values and conditions mean what they do in PostgreSQL. `postgres-text.test.ts` checks that on a real server. */
import { judgeDesign } from '@quorum/judge';
import type { Value } from '@quorum/judge/problem';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { createRule, judgeScenario } from '../../support/judge/judge-scenarios.ts';
import { createEmptyProblem } from '../../support/servers/sequences.ts';

const SCHEMA = `CREATE TABLE t (k INT PRIMARY KEY, value BIGINT CHECK (value IN (10,200)), cents INT DEFAULT '25', price NUMERIC(8, 2), note TEXT, tag UUID);`;

/** Judges statements that follow two inserts, in a request whose `:value` is 7. */
function judge(statements: string, onReply: (values: readonly Value[]) => void = () => {}) {
  const rule = createRule('normally', ({ observations }) => {
    for (const { values } of Object.values(observations.replies)) onReply(values);
    return false;
  });
  return judgeScenario(
    { fields: { value: 7 }, clients: [['C', 'write']], rules: [rule] },
    `${SCHEMA}
on write:
  INSERT INTO t (k, value, note) VALUES (1, 10, 'b') ON CONFLICT DO NOTHING;
  INSERT INTO t (k, value, note) VALUES (2, NULL, 'a') ON CONFLICT DO NOTHING;
  ${statements}`,
  );
}

it.each([
  ['SELECT MAX(value) INTO n FROM t WHERE k > 5; RETURN n + 1, COALESCE(n, 0) + 1;', [null, 1]],
  ['SELECT value INTO n FROM t WHERE k = 9; RETURN CASE WHEN 1 NOT IN (n) THEN 1 ELSE 2 END;', [2]],
  ['SELECT COUNT(*) FROM t WHERE NOT (value IS NOT DISTINCT FROM 10);', [1]],
  ['SELECT COUNT(*) FROM t WHERE value <> ALL (ARRAY[1, NULL]);', [0]],
  ['SELECT COUNT(*) FROM t WHERE value IN (10,200);', [1]],
  [
    'SELECT k AS note INTO v FROM t ORDER BY note; SELECT k AS note INTO w FROM t ORDER BY t.note; RETURN v, w;',
    [1, 2],
  ],
  ['SELECT note INTO v FROM t ORDER BY note; RETURN v;', ['a']],
  ["SELECT MIN(note), MAX(note) FROM t WHERE note < 'c';", ['a', 'b']],
  ["SELECT k FROM t WHERE (note, k) > ('a', 2);", [1]],
  ['SELECT value FROM t WHERE k = 1; RETURN :value, value;', [7, 10]],
  [
    'SELECT cents INTO n FROM t WHERE k = 1; RETURN n / 10, -n / 10, n / 10.0, n::numeric / 10;',
    [2, -2, 2.5, 2.5],
  ],
  ['DECLARE n NUMERIC; SELECT cents INTO n FROM t WHERE k = 1; RETURN n / 10;', [2.5]],
  ['SELECT SUM(value), SUM(cents) INTO a, b FROM t; RETURN a / 4, b / 4;', [2.5, 12]],
  [
    'UPDATE t SET cents = 2.5, price = 1.005 WHERE k = 1 RETURNING cents, price INTO a, b; RETURN a, b;',
    [3, 1.01],
  ],
  [
    'RETURN :value % 4, ABS(3 - :value), NULLIF(:value, 7), CAST(2.5 AS INT), 0.1 + 0.2;',
    [3, 4, null, 3, 0.3],
  ],
])('%s replies with %j', (statements, expected) => {
  const replies = new Set<string>();
  judge(statements, (values) => replies.add(JSON.stringify(values)));
  expect([...replies]).toEqual([JSON.stringify(expected)]);
});

it.each([
  ['INSERT INTO t (k) VALUES (1) ON CONFLICT (k) DO UPDATE SET cents = cents + 1;', '`cents` is ambiguous'],
  ['SELECT k FROM t WHERE tag::text = note;', 'the cast of `tag` to `text`'],
  ["UPDATE t SET cents = 'many' WHERE k = 1;", 'is not an integer'],
  ['SELECT MAX(value), note FROM t;', 'cannot also use `note`'],
  ['RETURN EXTRACT(HOUR FROM now());', '`EXTRACT` takes only `EPOCH`'],
  [`RETURN ${'NULLIF('.repeat(40)}1${', 2)'.repeat(40)};`, 'This value is too long'],
])('%s is refused', (statements, reason) => {
  const { errors } = judgeDesign(createEmptyProblem(['write']), `${SCHEMA}\non write:\n  ${statements}`);
  expect(errors[0]?.message).toContain(reason);
});

it('gives no verdict if a run divides by zero', () => {
  expect(judge('RETURN 1 / (:value - 7);')).toMatchObject({
    verdict: 'not-judged',
    headline: expect.stringContaining('`1 / (:value - 7)` can divide by zero'),
  });
});

it.each([
  ['SELECT MAX(k) INTO n FROM t WHERE k > 5; INSERT INTO t (k) VALUES (n + 1);', 'violates `k NOT NULL`'],
  ['UPDATE t SET cents = 1 RETURNING k INTO n;', 'returns several rows'],
  ['IF (SELECT k FROM t) > 0 THEN RETURN 1; END IF;', 'returns several rows'],
])('%s is an error, which the verdict names', (statements, error) => {
  const { verdict, counterexample } = judge(statements);
  expect(verdict).toBe('rejected');
  expect(counterexample.find(({ cause }) => cause)?.text).toContain(error);
});

describe('the order of IDs', () => {
  it('keeps the search from taking one client for the other', () => {
    // Only a client whose ID is the greater can be refused, so each order of the two must be searched.
    for (const operator of ['<', '>']) {
      const { verdict } = judgeScenario(
        {
          clients: [
            ['A', 'write'],
            ['B', 'write'],
          ],
          rules: [
            createRule(
              'normally',
              (history) => history.getTotal('A', 'write') + history.getTotal('B', 'write') > 0,
            ),
          ],
        },
        `CREATE TABLE t (k INT PRIMARY KEY, id TEXT);
on write:
  INSERT INTO t VALUES (1, :id) ON CONFLICT DO NOTHING;
  SELECT COUNT(*) FROM t WHERE k = 1 AND id ${operator} :id;`,
      );
      expect(verdict).toBe('rejected');
    }
  });

  it('is not the order in which random ones were made', () => {
    const replies: unknown[] = [];
    judge(
      'UPDATE t SET tag = gen_random_uuid() WHERE k = 1; UPDATE t SET tag = gen_random_uuid() WHERE k = 2; SELECT k FROM t ORDER BY tag DESC LIMIT 1;',
      (values) => replies.push(...values),
    );
    expect(replies).toContain(1);
  });

  it('lets two likes meet in one row', { tags: 'slow' }, async () => {
    const { specification } = (await loadJudgedProblem('dating-app'))!;
    const text = `db: postgres, 16 vCPUs, 8 shards, standby
CREATE TABLE pairs (low TEXT, high TEXT, pair TEXT, liker TEXT, liked TEXT, status TEXT, PRIMARY KEY (low, high));
CREATE TABLE swipes (swiper TEXT, target TEXT, choice TEXT, PRIMARY KEY (swiper, target));
CREATE TABLE matches (person TEXT, target TEXT, PRIMARY KEY (person, target));
on swipe:
  INSERT INTO swipes VALUES (:user, :target, :choice) ON CONFLICT DO NOTHING;
  IF :choice = 'pass' THEN RETURN ok; END IF;
  INSERT INTO pairs VALUES (LEAST(:user, :target), GREATEST(:user, :target), :pair, :user, :target, 'waiting')
  ON CONFLICT (low, high) DO UPDATE SET status = 'matched' WHERE pairs.liker <> :user;
on change in pairs where status = 'matched':
  INSERT INTO matches VALUES (:liker, :liked) ON CONFLICT DO NOTHING;
  INSERT INTO matches VALUES (:liked, :liker) ON CONFLICT DO NOTHING;
  CALL announce;
on matches:
  SELECT target FROM matches WHERE person = :user LIMIT 50;
on seen:
  SELECT target FROM swipes WHERE swiper = :user AND target IN (:candidates);`;
    expect(judgeDesign(specification, text)).toMatchObject({ errors: [], verdict: 'accepted' });
  });
});

it('keeps the test for null in a check, which would otherwise pass as unknown', async () => {
  const { specification } = (await loadJudgedProblem('tutorial-2-conditions'))!;
  const text = `CREATE TABLE names (username TEXT PRIMARY KEY, owner TEXT, price INT CHECK (price IS NOT NULL AND price > 0));
on claim:
  INSERT INTO names (username, owner) VALUES (:username, :user) ON CONFLICT DO NOTHING;
  IF NOT FOUND THEN RETURN taken; END IF;`;
  expect(judgeDesign(specification, text).headline).toContain('violates `CHECK');
});
