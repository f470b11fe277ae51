import { judgeDesign, listWhatIfs } from '@quorum/judge';
import { LineForm } from '@quorum/judge/forms';
import { createBrief, formatFlowDesign, parseFlowDesign, readFlowDesign } from '@quorum/judge/notation';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';

const { specification } = (await loadJudgedProblem('ticket-sales'))!;
const brief = createBrief(specification);
const judgeRaces = (text: string) => judgeDesign({ ...specification, traffic: [] }, text);

const SEATS = `/* The table starts with the problem's seats,
   because no flow inserts into it. */
CREATE TABLE seats (
seat INT PRIMARY KEY,
section INT NOT NULL,
"status" VARCHAR(10) NOT NULL DEFAULT 'FREE' CHECK (status IN ('FREE', 'HELD', 'SOLD')),
order_id UUID,
expires TIMESTAMP WITH TIME ZONE
);
CREATE INDEX seats_by_section ON seats (section);

on hold:
  BEGIN;
    SELECT * FROM seats WHERE seat = :seat FOR UPDATE;
    IF :status = 'FREE' OR (:status = 'HELD' AND :expires < NOW()) THEN
      UPDATE seats
      SET status = 'HELD', order_id = :order_id, expires = CURRENT_TIMESTAMP + INTERVAL '8 minutes'
      WHERE seat = :seat;
      COMMIT;
      RETURN ok;
    ELSE
      ROLLBACK;
      RETURN taken;
    END IF;

on pay:
  send to orders

on message in orders:
  call charge idempotency key :order_id else return
  UPDATE seats s SET status = 'SOLD' WHERE s.seat = :seat AND s.order_id = :order_id;
  IF NOT FOUND THEN call refund; RETURN; END IF;
  call issue

on browse:
  SELECT seat AS taken_seats FROM seats WHERE section = :section AND (status = 'SOLD' OR expires > NOW());
  RETURN taken_seats;
`;

/** The same design, in which only the schema and these statements keep two fans from holding one seat. */
const withHolds = (schema: string, ...statements: string[]) => `${schema}
on hold:
${statements.map((line) => `  ${line}`).join('\n')}
on pay:
  send to orders
on message in orders:
  call charge idempotency key :order_id else return
  UPDATE holds SET sold = TRUE WHERE seat = :seat AND order_id = :order_id else call refund; return
  call issue
on browse:
  SELECT seat FROM holds WHERE section = :section AND (sold OR expires > NOW());
  return :seat
`;
const COLUMNS = 'section INT, order_id UUID, expires TIMESTAMP, sold BOOLEAN DEFAULT FALSE';
const INSERT =
  "INSERT INTO holds (seat, section, order_id, expires) VALUES (:seat, :section, :order_id, NOW() + INTERVAL '8 min')";
const DELETE_EXPIRED = 'DELETE FROM holds WHERE seat = :seat AND NOT sold AND expires < NOW();';

describe('a design in SQL', () => {
  it('is accepted with its lock, and rejected without it', { tags: 'slow' }, () => {
    expect(judgeRaces(SEATS)).toMatchObject({ errors: [], verdict: 'accepted' });
    expect(judgeRaces(SEATS.replace(' FOR UPDATE', ''))).toMatchObject({
      verdict: 'rejected',
      test: 'Races',
    });
  });

  it('prints back with the same meaning', () => {
    const printed = formatFlowDesign(parseFlowDesign(SEATS).design);
    const resolve = (text: string) => formatFlowDesign(readFlowDesign(brief, text).design);
    expect(readFlowDesign(brief, printed).errors).toEqual([]);
    expect(resolve(printed)).toBe(resolve(SEATS));
  });

  it('is left alone by the menus', () => {
    const { design, usesSql } = readFlowDesign(brief, SEATS);
    expect(usesSql).toBe(true);
    expect(new LineForm({ brief, design, line: 14 }, 'SELECT * FROM seats').isValid).toBe(false);
  });

  it('gets only what-ifs that keep its statements whole', () => {
    const whatIfs = listWhatIfs(readFlowDesign(brief, SEATS).design, SEATS).map(
      ({ description }) => description,
    );
    expect(whatIfs.filter((one) => /without a transaction|`UPDATE seats`/.test(one))).toEqual([]);
  });

  it('never makes the reader throw, however it is edited', { tags: 'slow' }, () => {
    const words = SEATS.split(/(?<=[\s(])/);
    const edits = fc.array(fc.tuple(fc.nat(words.length - 1), fc.constantFrom('', '\n', ';', ...words)), {
      maxLength: 3,
    });
    fc.assert(
      fc.property(edits, (replacements) => {
        readFlowDesign(
          brief,
          replacements.reduce((edited, [index, word]) => edited.with(index, word), words).join(''),
        );
      }),
      { numRuns: chooseSweepSize({ quick: 100, full: 1000 }) },
    );
  });
});

describe('constraints', () => {
  it('an upsert can name a unique column that is not the key', () => {
    const upsert = `${INSERT} ON CONFLICT (seat) DO UPDATE SET order_id = EXCLUDED.order_id, expires = EXCLUDED.expires`;
    const judge = (guard: string) =>
      judgeRaces(
        withHolds(
          `CREATE TABLE holds (seat INT UNIQUE, ${COLUMNS});`,
          `${upsert} ${guard} else return taken`,
        ),
      ).verdict;
    expect(judge('WHERE NOT holds.sold AND holds.expires < NOW()')).toBe('accepted');
    expect(judge('')).toBe('rejected');
  });

  it('a table without a key lets rows repeat', () => {
    const judge = (index: string) =>
      judgeRaces(
        withHolds(
          `CREATE TABLE holds (seat INT, ${COLUMNS}); ${index}`,
          DELETE_EXPIRED,
          `${INSERT} else return taken`,
        ),
      ).verdict;
    expect(judge('CREATE UNIQUE INDEX ON holds (seat);')).toBe('accepted');
    expect(judge('CREATE INDEX ON holds (seat);')).toBe('rejected');
  });

  it.each([
    ['fan TEXT, CHECK (sold)', "CHECK (sold = 'true')"],
    ['FOREIGN KEY (order_id) REFERENCES orders', '(order_id) REFERENCES orders'],
  ])('a write that violates %s is an error', (constraint, violation) => {
    const schema = `CREATE TABLE orders (id UUID PRIMARY KEY);\nCREATE TABLE holds (seat INT PRIMARY KEY, ${COLUMNS}, ${constraint});`;
    const verdict = judgeRaces(
      withHolds(
        schema,
        `${INSERT} ON CONFLICT (seat) DO NOTHING;`,
        'IF NOT FOUND THEN RETURN taken; END IF;',
      ),
    );
    expect(verdict.verdict).toBe('rejected');
    expect(JSON.stringify(verdict.counterexample)).toContain(
      `violates \`${violation}\`, and nothing handles the error`,
    );
  });
});

describe('branches and loops', () => {
  const judgeHold = (...statements: string[]) =>
    judgeRaces(
      SEATS.replace(/(?<=on hold:\n).*?(?=on pay:)/s, statements.map((line) => `  ${line}\n`).join('')),
    );
  const HOLD =
    "UPDATE seats SET status = 'HELD', order_id = :order_id, expires = NOW() + INTERVAL '8 min' WHERE seat = :seat;";

  it('both branches of an IF can write, and keep the locks of their transaction', () => {
    const judge = (lock: string) =>
      judgeHold(
        'BEGIN;',
        `SELECT status, expires FROM seats WHERE seat = :seat ${lock};`,
        "IF status = 'FREE' THEN",
        `  ${HOLD}`,
        "ELSIF status = 'HELD' AND expires < NOW() THEN",
        `  ${HOLD}`,
        'ELSE',
        '  ROLLBACK; RETURN taken;',
        'END IF;',
        'COMMIT;',
      );
    expect(judge('FOR UPDATE')).toMatchObject({ errors: [], verdict: 'accepted' });
    expect(judge('').verdict).toBe('rejected');
  });

  it('CASE is evaluated on the row, in the same step as the write', () => {
    const isFree = "status = 'FREE' OR (status = 'HELD' AND expires < NOW())";
    const judge = (condition: string) =>
      judgeHold(
        `UPDATE seats SET status = CASE WHEN ${condition} THEN 'HELD' ELSE status END,`,
        `order_id = CASE WHEN ${condition} THEN :order_id ELSE order_id END,`,
        `expires = CASE WHEN ${condition} THEN NOW() + INTERVAL '8 min' ELSE expires END`,
        'WHERE seat = :seat RETURNING order_id INTO holder;',
        'IF holder <> :order_id THEN RETURN taken; END IF;',
      ).verdict;
    expect(judge(isFree)).toBe('accepted');
    expect(judge("status <> 'SOLD'")).toBe('rejected');
  });

  it('a loop is judged row by row, and its LIMIT must keep up', { tags: 'slow' }, async () => {
    const payments = (await loadJudgedProblem('payments'))!.specification;
    const text = `db: postgres, 32 vCPUs, standby
CREATE TABLE purchases (reader BIGINT, purchase_id UUID, book TEXT, state TEXT DEFAULT 'new', PRIMARY KEY (reader, purchase_id));
CREATE INDEX ON purchases (state);
on buy:
  INSERT INTO purchases VALUES (:reader, :purchase_id, :book) ON CONFLICT DO NOTHING;
on receipts:
  SELECT count(*) FROM purchases WHERE reader = :reader AND state = 'paid';
every 1 s:
  FOR p IN SELECT * FROM purchases WHERE state = 'new' LIMIT 100000 LOOP
    CALL charge(p.purchase_id, idempotency_key => p.purchase_id);
    IF NOT refused THEN CALL unlock; END IF;
    UPDATE purchases SET state = CASE WHEN refused THEN 'declined' ELSE 'paid' END
    WHERE reader = p.reader AND purchase_id = p.purchase_id;
  END LOOP;`;
    expect(judgeDesign(payments, text).passedTests).toContain('Capacity');
    expect(judgeDesign(payments, text.replace('100000', '5')).headline).toContain(
      'falls further and further behind',
    );
    expect(judgeDesign(payments, text.replace('NOT refused', 'refused'))).toMatchObject({
      verdict: 'rejected',
      test: 'Races',
    });
  });
});

const TABLE = 'CREATE TABLE t (seat INT PRIMARY KEY, n INT DEFAULT 0, note TEXT);';
const inFlow = (...lines: string[]) => [TABLE, 'on hold:', ...lines.map((line) => `  ${line}`)].join('\n');

it.each([
  [
    'INSERT INTO t VALUES (:seat, DEFAULT, NULL) ON CONFLICT DO NOTHING',
    'insert into t (seat, note, n) values (:seat, null, 0) on conflict do nothing',
  ],
  [
    'INSERT INTO t (seat, n) VALUES (:seat, 2) ON DUPLICATE KEY UPDATE n = n + VALUES(n)',
    'on conflict do update set n = n + 2',
  ],
  [
    'UPDATE t SET n = 1 WHERE seat = (SELECT seat FROM t WHERE n = 0 ORDER BY note LIMIT 1 FOR UPDATE SKIP LOCKED)',
    'update t set n = 1 where n = 0 order by note limit 1 skip locked',
  ],
  [
    "IF NOT EXISTS (SELECT * FROM t) THEN RETURN 'taken'; END IF;",
    'select 1 from t\n  if not found: return taken',
  ],
  ['SELECT n FROM t\n  FOR NO KEY UPDATE SKIP LOCKED', 'from t for no key update skip locked'],
  ['SELECT n FROM t; RETURN n + 1', 'return :n + 1'],
  ['CALL charge(:order_id)', 'call charge'],
  ['SELECT * FROM t', 'select n, note from t'],
  ['SELECT COALESCE(SUM(n), 0) AS total FROM t', 'select coalesce(sum(n), 0) as total from t'],
  ['SELECT n FROM t ORDER BY n DESC, seat FETCH FIRST 3 ROWS ONLY', 'order by n desc, seat limit 3'],
  ['DELETE FROM t WHERE n NOT BETWEEN 1 AND 5 RETURNING note', 'where n < 1 or n > 5 returning note'],
  ["DELETE FROM t WHERE n < NOW() - INTERVAL '1 hour 30 minutes'", 'n < now - 90 min'],
  [
    'BEGIN; DELETE FROM t;\n  IF :seat > 1 THEN COMMIT; ELSE ROLLBACK; END IF;',
    'if :seat > 1:\n      commit\n    else:\n      rollback',
  ],
  [
    'IF :seat = 1 THEN SELECT n FROM t; ELSE SELECT note FROM t; END IF;',
    'select n from t\n    return :n\n  else:\n    select note from t\n    return :note',
  ],
  [
    'IF (SELECT n FROM t) > 1 THEN RETURN taken; END IF;',
    'select n into result_3 from t\n  if :result_3 > 1: return taken',
  ],
  ["SELECT CASE :seat WHEN 1 THEN 'taken' ELSE 'ok' END", 'if :seat = 1: return taken\n  return ok'],
  ['SELECT COALESCE(MAX(n), 0) + 1 INTO next FROM t', 'next := coalesce(:aggregate_3, 0) + 1'],
  ['DECLARE x INT := 1;\n  x := x + 1;\n  UPDATE t SET n = x', 'x := :x + 1\n  update t set n = :x'],
  ['SELECT n FROM t WHERE seat = :seat FROM REPLICA', 'on replica'],
  ['call charge with key :order_id', 'call charge idempotency key :order_id'],
  ['SELECT n FROM public.t WHERE seat IN :seat; else return taken', 'in (:seat) else return taken'],
  ['if :seat == 1:\n    return ok\n  elif :seat = 2:\n    return (:seat, :fan)', 'return :seat, :fan'],
  [':total = 1 + 2', ':total := 1 + 2'],
])('%s is understood', (statement, meaning) => {
  const { design, errors } = readFlowDesign(brief, inFlow(statement));
  expect(errors).toEqual([]);
  expect(formatFlowDesign(design)).toContain(meaning);
});

it.each([
  ['db: postgresql, 2 read replicas', 'db: postgres, 2 replicas'],
  ['memory: redis, standby', 'memory: redis, 1 replica'],
  ['CREATE TABLE t (a INT, b INT, c INT, PRIMARY KEY (a, b, c)) DISTRIBUTED BY (a, b)', 'key ((a, b), c)'],
  [
    'a: redis\nb: postgres\nCREATE TABLE a.t (n INT PRIMARY KEY) SHARD BY n TTL 5 s\non hold:\n  INSERT INTO a.t VALUES (1) ON CONFLICT DO NOTHING',
    'insert into t (n) values (1) ttl 5 s',
  ],
  [
    'CREATE TABLE t (seat INT PRIMARY KEY, area INT NOT NULL) starts with (:seat, :section)',
    'area = :section',
  ],
  [
    `${TABLE}\nevery 1 s:\n  FOR :id, :n IN SELECT seat, n FROM t LOOP\n    DELETE FROM t WHERE seat = :id;\n  END LOOP;`,
    'for each row in t:\n  id := :seat',
  ],
])('%j is understood', (text, meaning) => {
  const { design, errors } = readFlowDesign(brief, text);
  expect(errors).toEqual([]);
  expect(formatFlowDesign(design)).toContain(meaning);
});

it.each([
  ['CREATE TABLE t (a INT PRIMARY KEY, b INT) SHARD BY (b)', 'Write `PRIMARY KEY (b, a)`'],
  ['CREATE TABLE t (a INT PRIMARY KEY) ENGINE = MEMORY', 'End the table with `IN memory`'],
  ['CREATE TABLE t (seat INT PRIMARY KEY) TTL 2 days', 'cannot expire'],
  [inFlow('SELECT n FROM t FOR KEY SHARE'), 'no `FOR KEY SHARE`'],
  [inFlow('SELECT n FROM t FOR UPDATE NOWAIT'), 'no `NOWAIT`'],
  [inFlow(':paid = call charge'), 'Write `call charge`.'],
  [inFlow('UPDATE t SET note = "HELD"'), "For a string, write `'HELD'`"],
  [
    inFlow('SELECT a.n FROM t a JOIN u b ON a.seat = b.seat WHERE b.fan = :fan'),
    'Write `SELECT b.seat AS joined FROM u b WHERE b.fan = :fan` and then `SELECT a.n FROM t a WHERE a.seat IN (:joined)`.',
  ],
  [
    inFlow('DELETE FROM t WHERE seat IN (SELECT seat FROM u WHERE fan = :fan)'),
    'Write `SELECT seat AS result FROM u WHERE fan = :fan` and then `DELETE FROM t WHERE seat IN (:result)`.',
  ],
  [inFlow('SELECT count(*) FROM t GROUP BY n'), 'There is no `GROUP BY`'],
  [inFlow('RETURN SELECT n FROM t'), 'Write `SELECT n FROM t` and then `RETURN :n`.'],
  [inFlow('SELECT n FROM t WHERE section = :section'), 'has no column `section`'],
  [inFlow('BEGIN;', 'DELETE FROM t;'), 'This transaction has no `COMMIT`'],
  [
    inFlow('INSERT INTO t (seat) VALUES (1) ON CONFLICT (n) DO NOTHING'),
    'You can write `ON CONFLICT (seat)`',
  ],
  [inFlow('DELETE FROM t WHERE note'), "doesn't hold `true` or `false`"],
  [`${inFlow('DELETE FROM t')}\nCREATE TABLE u (seat INT REFERENCES t);`, 'Leave out `REFERENCES t`'],
  [`a: dynamodb\nb: redis\n${inFlow('DELETE FROM t')}`, 'Say which store holds `t`'],
  [`db: cassandra\n${inFlow('INSERT INTO t (seat) VALUES (:seat)')}`, 'Say what happens if the key is taken'],
  ['db: redis\nCREATE TABLE t (n INT PRIMARY KEY CHECK (n > 0)) IN db;', 'Only PostgreSQL enforces'],
])('%j is refused', (text, message) => {
  expect(readFlowDesign(brief, text).errors.map((error) => error.message)).toEqual([
    expect.stringContaining(message),
  ]);
});

it("SQL's keywords still work as names, and double quotes as strings, in a design that has no SQL", () => {
  const text = `values: postgres
table begin in values, key (interval, between)
on hold:
  insert into begin (interval = 1, between = 2, current_timestamp = 3, then = "HELD") on conflict do nothing
  select then from begin where between = 2 and interval in (1) and current_timestamp = 3`;
  const { design, errors } = readFlowDesign(brief, text);
  expect(errors).toEqual([]);
  expect(formatFlowDesign(design)).toContain("then = 'HELD'");
  expect(formatFlowDesign(design)).toContain(
    'where between = 2 and interval in (1) and current_timestamp = 3',
  );
});
