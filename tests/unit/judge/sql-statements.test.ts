/** SQL's statements that become several of the judge's, and those that are refused. */
import { judgeDesign } from '@quorum/judge';
import { createBrief, formatFlowDesign, parseFlowDesign, readFlowDesign } from '@quorum/judge/notation';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

const { specification } = (await loadJudgedProblem('ticket-sales'))!;
const brief = createBrief(specification);
const indent = (statements: string) => statements.replace(/^/gm, '  ');

const write = (statements: string) => `CREATE TABLE t (seat INT PRIMARY KEY, n INT, note TEXT);
CREATE TABLE u (fan TEXT, seat INT, n INT, PRIMARY KEY (fan, seat));
on hold:
${indent(statements)}`;
const read = (statements: string) => readFlowDesign(brief, write(statements));

function format(statements: string): string {
  const { design, errors } = read(statements);
  expect(errors).toEqual([]);
  return formatFlowDesign(design)
    .replace(/.*on hold:/s, '')
    .trim()
    .replace(/\n +/g, ' / ');
}

const PICK = 'SELECT seat FROM t WHERE n = 0 LIMIT 1 FOR UPDATE SKIP LOCKED';

it.each([
  [
    'update t set n = 1 where n = 0 limit 1 skip locked',
    [
      `WITH due AS (${PICK}) UPDATE t SET n = 1 FROM due WHERE t.seat = due.seat`,
      `WITH due AS MATERIALIZED (\n  ${PICK}\n)\nUPDATE public.t AS x\nSET n = 1\nFROM due d\nWHERE ((d.seat) = x.seat) AND x.n = 0`,
      `WITH due AS (${PICK.replace('seat', '*')}) UPDATE t SET n = 1 WHERE (t.seat IN (SELECT d.seat FROM due AS d))`,
      `UPDATE t SET n = 1 FROM (${PICK.replace('seat', 'seat AS id')}) d WHERE d.id = t.seat`,
      `UPDATE ONLY t SET n = 1 WHERE ((${PICK})) = public.t.seat`,
      'UPDATE t SET n = 1 WHERE seat = ANY (SELECT q.seat FROM t q WHERE (q.n = 0) FOR UPDATE OF q SKIP LOCKED LIMIT 1)',
    ],
  ],
  [
    'select 1 from t where n = 0 / if not found: return taken',
    [
      'IF NOT EXISTS (SELECT 1 FROM t WHERE n = 0) THEN RETURN taken; END IF;',
      'IF (NOT (EXISTS (SELECT x.n, x.note FROM t AS x WHERE x.n = 0))) THEN RETURN taken; END IF;',
      "IF EXISTS (SELECT FROM t WHERE n = 0) THEN NULL; ELSE RAISE NOTICE 'none'; RETURN taken; END IF;",
      'PERFORM * FROM t WHERE n = 0;\nIF NOT FOUND THEN RETURN taken; END IF;',
    ],
  ],
  [
    'select n from t / for each row: / delete from u where n = :n',
    [
      'FOR r IN SELECT n FROM t LOOP\n  DELETE FROM u WHERE n = r.n;\nEND LOOP;',
      'FOR r IN ((SELECT (x.n) FROM t AS x))\nLOOP\n  DELETE FROM u WHERE u.n = (r.n);\nEND LOOP;',
    ],
  ],
  [
    'select n as t.seat from t order by n / return :t.seat',
    ['RETURN QUERY SELECT n AS seat FROM t ORDER BY seat NULLS LAST'],
  ],
  [
    'select n into r_n from t where seat = 1 / return :r_n',
    ['DECLARE\n  a INT;\n  r RECORD;\nSELECT * INTO r FROM t WHERE seat = 1;\nRETURN r.n;'],
  ],
  [
    'transaction: / insert into t (seat) values (1) / insert into t (seat) values (2)',
    ['INSERT INTO t (seat) VALUES (1), (2)', 'BEGIN; INSERT INTO t (seat) VALUES (1), (2); COMMIT;'],
  ],
  [
    'select n into n_4 from t limit 1 / x := case when found then coalesce(:n_4, 0) else null end',
    ['SELECT COALESCE(n, 0) INTO x FROM t'],
  ],
  ['if :seat = 1: return ok / delete from t', ['IF :seat = 1 THEN\n  RETURN\nEND IF\n  DELETE FROM t']],
  ['delete from t', ['DECLARE v INT;\n  w t.n%TYPE;\n  DELETE FROM t;']],
  ['select n into r_n from t limit 1 / return :r_n', ['SELECT n INTO r FROM t;\nRETURN r.n;']],
  ['select n into :fan from t limit 1 / return :fan', ['SELECT n INTO :fan FROM t;\nRETURN :fan;']],
  [
    'select n into n_4_2 from t where seat = 1 / select case when found then :n_4_2 + 1 else null end as t.fan / n_4 := :fan',
    ['SELECT n + 1 AS fan FROM t WHERE seat = 1;\nn_4 := :fan;'],
  ],
])('reads every spelling of %s', (meaning, spellings) => {
  for (const spelling of spellings) expect(format(spelling), spelling).toBe(meaning);
});

it.each([
  'DECLARE v INT := 0;\nIF :seat = 1 THEN v := 2; END IF;\nUPDATE t SET n = v WHERE seat = :seat;',
  'SELECT n + 1, n - 1 INTO a, b FROM t WHERE seat = :seat;\nIF FOUND THEN UPDATE t SET n = a + b; END IF;',
  'INSERT INTO t AS x (seat, n) VALUES (:seat, 1) ON CONFLICT (seat) DO UPDATE SET n = x.n + EXCLUDED.n WHERE x.n < 5',
])('writes %j so that it reads the same', (statements) => {
  const text = formatFlowDesign(parseFlowDesign(write(statements)).design);
  const { design, errors } = readFlowDesign(brief, text);
  expect(errors).toEqual([]);
  expect(formatFlowDesign(design).replaceAll('; ', '\n  ')).toBe(
    formatFlowDesign(read(statements).design).replaceAll('; ', '\n  '),
  );
});

it.each([
  [
    "CREATE TYPE e AS ENUM ('a');\nCREATE TABLE v (k e PRIMARY KEY);",
    "SELECT k FROM v WHERE k <> 'b'",
    'not a label',
  ],
  ['CREATE TABLE v (k TIMESTAMP(0) PRIMARY KEY);', 'SELECT k FROM v ORDER BY k', '`timestamp(0)` rounds'],
  [
    'CREATE TABLE v (id SERIAL, seat INT PRIMARY KEY);\nINSERT INTO v (seat) VALUES (1);',
    'SELECT id FROM v',
    'cannot number',
  ],
])('refuses %j for %j', (schema, statement, reason) => {
  const { errors } = readFlowDesign(brief, `${schema}\non hold:\n  ${statement}`);
  expect(errors.map(({ message }) => message)).toEqual([expect.stringContaining(reason)]);
});

it('gives a variable the type that it is declared with', () => {
  const divide = (type: string) =>
    read(`DECLARE x ${type} := 1;\nRETURN x / 2;`).design.flows[0]?.statements[1];
  expect(divide('INT')).toHaveProperty('values.0.isInteger');
  expect(divide('NUMERIC')).not.toHaveProperty('values.0.isInteger');
});

it('replies with a final query, whatever its letter case', () => {
  const [upper, lower] = ['SELECT', 'select'].map((verb) =>
    formatFlowDesign(
      readFlowDesign(brief, `table t in postgres, key (seat)\non hold:\n  ${verb} seat from t`).design,
    ),
  );
  expect(lower).toBe(upper);
  expect(lower).toContain('return :seat');
});

it.each([
  ['SELECT count(*) FILTER (WHERE n > 0) FROM t', '`FILTER`'],
  ['SELECT row_number() OVER (ORDER BY n) FROM t', '`OVER`'],
  ['SELECT avg(n) FROM t', '`AVG`'],
  ['SELECT DISTINCT ON (n) n FROM t', '`SELECT DISTINCT`'],
  ['SELECT n FROM t\nUNION ALL\nSELECT n FROM u', '`UNION`'],
  ['SELECT count(*) FROM t HAVING count(*) > 1', '`HAVING`'],
  ['SELECT n FROM t ORDER BY n NULLS FIRST', '`NULLS FIRST`'],
  ['SELECT n FROM t LIMIT 1 OFFSET 3', '`OFFSET`'],
  ['SELECT n INTO STRICT x FROM t', '`INTO STRICT`'],
  ['SELECT a.n FROM t a, u b WHERE a.seat = b.seat', 'no joins'],
  ['SELECT n FROM t WHERE NOT EXISTS (SELECT 1 FROM u WHERE u.seat = t.seat)', 'correlated subqueries'],
  ['SELECT n - seat FROM t', 'can match several rows'],
  ['INSERT INTO u (fan, seat) SELECT :fan, seat FROM t', 'can match several rows'],
  ['DELETE FROM t USING u WHERE u.seat = t.seat', '`USING`'],
  ['UPDATE t SET n = 1 WHERE n = 0 AND NOT EXISTS (SELECT 1 FROM u)', 'a statement of its own'],
  [`UPDATE t SET n = 1 WHERE seat IN (${PICK}) AND note = 'new'`, 'a statement of its own'],
  ['WITH a AS (DELETE FROM t RETURNING n) DELETE FROM u', 'A `WITH` can have'],
  ['MERGE INTO t USING u ON t.seat = u.seat\nWHEN MATCHED THEN DELETE', '`MERGE`'],
  ['LOCK TABLE t IN EXCLUSIVE MODE', '`LOCK TABLE`'],
  ['BEGIN READ ONLY; DELETE FROM t; COMMIT;', '`READ ONLY`'],
  ["SET default_transaction_isolation = 'serializable'", 'no settings'],
  ["RAISE EXCEPTION 'taken'", '`RAISE`'],
  ['DECLARE c CURSOR FOR SELECT n FROM t', '`CURSOR`'],
  ['RETURN QUERY SELECT n FROM t;\nDELETE FROM t;', '`RETURN QUERY`'],
  ['BEGIN\n  DELETE FROM t;\nEXCEPTION WHEN others THEN NULL;\nEND;', '`EXCEPTION`'],
  ['SELECT n FROM t;\nGET DIAGNOSTICS c = ROW_COUNT;', '`GET DIAGNOSTICS`'],
  [
    'DELETE FROM t;\nx := (SELECT count(*) FROM u);\nDELETE FROM u WHERE n = CASE WHEN FOUND THEN 1 END',
    '`FOUND`',
  ],
  ['DELETE FROM t;\nVACUUM t', 'has no `VACUUM`'],
  ['IF :seat = 1 THEN RETURN; END IF DELETE FROM t;', 'after `END IF`'],
  ['FOR r IN SELECT n FROM t LOOP\n  DELETE FROM u;\nEND LOOP DELETE FROM t;', 'after `END LOOP`'],
  ['DECLARE v INT\n  DELETE FROM t;', 'indented more'],
  ["RAISE NOTICE 'seat %', :seat\n  DELETE FROM t;", 'indented more'],
  ['SELECT n FROM t\nfor each row\n  DELETE FROM u', 'A loop must be'],
  ['SELECT n INTO fan FROM t;\nRETURN :fan;', 'a variable and a field'],
  ['SELECT n INTO n FROM t;\nUPDATE t SET n = n + 1;', 'a variable and a column'],
  ['DECLARE v INT;\nIF :seat = 1 THEN v := 1; END IF;\nUPDATE t SET n = v;', '`v := NULL`'],
  ['INSERT INTO t (seat) VALUES (1), (:seat) ON CONFLICT (seat) DO UPDATE SET n = 1', 'two rows'],
  ['INSERT INTO t (seat) VALUES (1) ON CONFLICT DO UPDATE SET n = 1', '`ON CONFLICT (seat) DO UPDATE`'],
  ['UPDATE t SET n = 1, n = 2', 'twice'],
  ['UPDATE t SET t.n = 1', 'without its table'],
  ['UPDATE t x SET n = t.n', '`x.n`'],
  ['UPDATE t SET m = 1', 'no column `m`'],
  ['WITH a AS (DELETE FROM t) DELETE FROM u WHERE EXISTS (SELECT 1 FROM a)', 'no `RETURNING`'],
  [
    'WITH a AS (DELETE FROM t RETURNING n) DELETE FROM u WHERE EXISTS (SELECT count(*) FROM a)',
    'always true',
  ],
  ['PERFORM 1', 'needs a table'],
  ['PERFORM pg_advisory_xact_lock(1)', 'no advisory locks'],
])('refuses %j by name', (statements, name) => {
  expect(read(statements).errors.map(({ message }) => message)).toEqual([expect.stringContaining(name)]);
});

describe('a statement that becomes several keeps its meaning under concurrency', {
  tags: 'slow',
}, async () => {
  const deposits = (await loadJudgedProblem('tutorial-3-transactions'))!.specification;
  const judge = (statements: string, key = 'PRIMARY KEY') => {
    const { verdict, errors } = judgeDesign(
      { ...deposits, traffic: [] },
      `db: postgres, standby
CREATE TABLE accounts (account TEXT PRIMARY KEY, balance BIGINT NOT NULL DEFAULT 0);
CREATE TABLE deposits (deposit_id TEXT ${key}, account TEXT, amount BIGINT);
on deposit:
${indent(statements)}
on balance:
  RETURN (SELECT balance FROM accounts WHERE account = :account);`,
    );
    expect(errors).toEqual([]);
    return verdict;
  };
  const INSERT = 'INSERT INTO deposits VALUES (:deposit_id, :account, :amount)';
  const ADD = 'UPDATE accounts SET balance = balance + :amount WHERE account = :account';
  const LOCK = 'PERFORM 1 FROM accounts WHERE account = :account FOR UPDATE;';

  it('WITH runs its two writes atomically', () => {
    const first = `WITH new AS (${INSERT} ON CONFLICT DO NOTHING RETURNING *)`;
    expect(
      judge(
        `${first}\nUPDATE accounts a SET balance = balance + new.amount FROM new WHERE a.account = new.account`,
      ),
    ).toBe('accepted');
    expect(judge(`${first}\n${ADD} AND EXISTS (SELECT 1 FROM new)`)).toBe('accepted');
    expect(judge(`${INSERT} ON CONFLICT DO NOTHING;\nIF FOUND THEN ${ADD}; END IF;`)).toBe('rejected');
  });

  it('WHERE NOT EXISTS needs a lock', () => {
    const insert = `INSERT INTO deposits SELECT :deposit_id, :account, :amount
WHERE NOT EXISTS (SELECT 1 FROM deposits WHERE deposit_id = :deposit_id);
IF FOUND THEN ${ADD}; END IF;
COMMIT;`;
    expect(judge(`BEGIN;\n${LOCK}\n${insert}`, '')).toBe('accepted');
    expect(judge(`BEGIN;\n${insert}`, '')).toBe('rejected');
  });

  it('ROW_COUNT and EXCEPTION tell a repeat from a first try', () => {
    const count = `BEGIN;\n${INSERT} ON CONFLICT DO NOTHING;\nGET DIAGNOSTICS n = ROW_COUNT;`;
    expect(judge(`${count}\nIF n = 1 THEN ${ADD}; END IF;\nCOMMIT;`)).toBe('accepted');
    expect(judge(`${count}\nIF n >= 0 THEN ${ADD}; END IF;\nCOMMIT;`)).toBe('rejected');
    const handle = (step: string) =>
      judge(
        `BEGIN;\nBEGIN\n  ${INSERT};\nEXCEPTION WHEN unique_violation THEN\n  ${step};\nEND;\n${ADD};\nCOMMIT;`,
      );
    expect(handle('ROLLBACK; RETURN ok')).toBe('accepted');
    expect(handle('NULL')).toBe('rejected');
  });

  it('a formula is computed from the row as it was read', () => {
    const add = (lock: string) =>
      judge(`BEGIN;\n${INSERT} ON CONFLICT DO NOTHING;\nIF NOT FOUND THEN RETURN ok; END IF;
SELECT balance + :amount INTO total FROM accounts WHERE account = :account ${lock};
UPDATE accounts SET balance = total WHERE account = :account;\nCOMMIT;`);
    expect(add('FOR UPDATE')).toBe('accepted');
    expect(add('')).toBe('rejected');
  });
});
