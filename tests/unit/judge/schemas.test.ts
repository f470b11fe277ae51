import { readdirSync, readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { createBrief, formatFlowDesign, readFlowDesign } from '@quorum/judge/notation';
import { parseProblem } from '@quorum/judge/problem-text';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';

const { specification } = parseProblem(`problem "Handles"
data teams (team): identified by team
operation join (member, handle, team): identified by member, can refuse with taken
always "A handle has one owner."
  for each join: not exists (other join with the same handle)
when nothing fails "A free handle can be taken."
  for each refused join: exists (join with the same handle)`).problem!;
const brief = createBrief(specification);

const withFlow = (schema: string, ...statements: string[]) =>
  [schema, 'on join:', ...statements.map((line) => `  ${line}`)].join('\n');
const listMessages = (text: string) => readFlowDesign(brief, text).errors.map(({ message }) => message);

/** Returns the tables as the judge understands them. */
function describeTables(text: string): string[] {
  const { design, errors } = readFlowDesign(brief, text);
  expect(errors).toEqual([]);
  return formatFlowDesign(design)
    .split('\n')
    .filter((line) => line.startsWith('create table'));
}

const readFixture = (name: string) => readFileSync(`tests/fixtures/schemas/${name}.sql`, 'utf8');
const DUMP = readFixture('shop.dump');
const SIGN_UP = 'INSERT INTO public.members (handle) VALUES (:handle) RETURNING id else return taken';

describe('a dump', () => {
  it('means what the schema that it was made from means', () => {
    const flow = [SIGN_UP, 'INSERT INTO orders (member_id) VALUES (:id)', 'SELECT day FROM visits'];
    const [written, dumped] = [readFixture('shop'), DUMP].map((schema) =>
      readFlowDesign(brief, withFlow(schema, ...flow)),
    );
    const summarize = ({ design, errors }: NonNullable<typeof written>) => ({
      errors,
      tables: design.tables.map(({ name, key, uniqueKeys, indexes, foreignKeys = [], checks = [] }) => ({
        ...{ name, key, uniqueKeys, indexes },
        counts: [foreignKeys.length, checks.length],
      })),
      rows: design.flows[0]?.statements.map((one) => one.verb === 'insert' && one.values),
    });
    expect(written?.errors).toEqual([]);
    expect(summarize(dumped!)).toEqual(summarize(written!));
    expect(dumped?.design.unusedTables).toEqual(['audit_members', 'themes', 'visits_rest']);
  });

  it('is accepted with its unique constraint, and rejected once a migration drops it', () => {
    expect(judgeDesign(specification, withFlow(DUMP, SIGN_UP)).errors).toEqual([]);
    const insert = 'INSERT INTO members (id, handle) VALUES (:member, :handle) ON CONFLICT DO NOTHING';
    const judge = (migration: string) =>
      judgeDesign(
        specification,
        withFlow(
          `db: postgres, standby\n${DUMP}${migration}`,
          insert,
          'SELECT 1 FROM members WHERE id = :member else return taken',
        ),
      ).verdict;
    expect(judge('')).toBe('accepted');
    expect(judge('ALTER TABLE members DROP CONSTRAINT members_handle_key;')).toBe('rejected');
  });

  it('can follow the flows, and have more tables and characters than a design', () => {
    const unused = Array.from({ length: 60 }, (_, i) => `-- ${'x'.repeat(400)}\nCREATE TABLE t${i} (a INT);`);
    expect(describeTables([withFlow('', SIGN_UP), DUMP, ...unused].join('\n'))).toHaveLength(1);
    expect(listMessages(`${DUMP}${'# x\n'.repeat(6000)}`)).toEqual([expect.stringContaining('20,000')]);
  });

  it('never makes the reader throw, however it is edited', { tags: 'slow' }, () => {
    const words = withFlow(DUMP.replace(/^--.*\n+/gm, ''), SIGN_UP, 'SELECT * FROM orders').split(
      /(?<=[\s(])/,
    );
    const edit = fc.tuple(fc.nat(words.length - 1), fc.constantFrom('', ';', "'", '(', ')', ...words));
    fc.assert(
      fc.property(fc.array(edit, { minLength: 5, maxLength: 30 }), (edits) => {
        readFlowDesign(brief, edits.reduce((text, [index, word]) => text.with(index, word), words).join(''));
      }),
      { numRuns: 100 },
    );
  });
});

describe('migrations', () => {
  it('from Drizzle are read as they are', () => {
    const files = readdirSync('migrations/postgres').filter((name) => name.endsWith('.sql'));
    const text = files.map((name) => readFileSync(`migrations/postgres/${name}`, 'utf8')).join('\n');
    expect(describeTables(withFlow(text, 'SELECT * FROM learners'))).toHaveLength(1);
  });

  it('run in order', () => {
    const schema = `CREATE TYPE "Role" AS ENUM ('USER', 'GUEST');
CREATE TABLE "User" (
    "id" TEXT NOT NULL,
    "nickName" TEXT,
    "age" INTEGER CHECK ("age" > 0),
    "role" "Role" NOT NULL DEFAULT 'GUEST',
    CONSTRAINT "User_pkey" PRIMARY KEY ("id")
);
CREATE UNIQUE INDEX "User_nickName_key" ON "User"("nickName");
CREATE INDEX "User_age_idx" ON "User"("age");
CREATE INDEX "User_role_idx" ON "User"("role");
/*
  Warnings: it's not possible to undo this.
*/
BEGIN;
CREATE TYPE "Role_new" AS ENUM ('USER');
ALTER TABLE "User" ALTER COLUMN "role" DROP DEFAULT;
ALTER TABLE "User" ALTER COLUMN "role" TYPE "Role_new" USING ("role"::text::"Role_new");
ALTER TYPE "Role" RENAME TO "Role_old";
ALTER TYPE "Role_new" RENAME TO "Role";
DROP TYPE "Role_old";
COMMIT;
ALTER TYPE "Role" ADD VALUE 'ADMIN' BEFORE 'USER';
UPDATE "User" SET "nickName" = 'n/a' WHERE "nickName" IS NULL
ALTER TABLE "User" DROP COLUMN "age",
ADD COLUMN     "teamId" TEXT,
ALTER COLUMN "nickName" SET NOT NULL;
ALTER INDEX "User_role_idx" RENAME TO "by_role";
DROP INDEX "public"."by_role";
ALTER TABLE "User" RENAME COLUMN "nickName" TO "from";--> statement-breakpoint
CREATE TABLE IF NOT EXISTS "group" ("id" text PRIMARY KEY);--> statement-breakpoint
DO $$ BEGIN
 ALTER TABLE "User" ADD CONSTRAINT "fk" FOREIGN KEY ("teamId") REFERENCES "public"."group"("id") ON DELETE cascade;
EXCEPTION
 WHEN duplicate_object THEN null;
END $$;
DO $$ BEGIN
  IF NOT EXISTS (SELECT 1 FROM pg_constraint WHERE conname = 'fk') THEN
    ALTER TABLE "User" ADD CONSTRAINT "fk" UNIQUE ("role");
  END IF;
END $$;
ALTER TABLE "group" RENAME TO "teams";
ALTER TABLE "teams" RENAME COLUMN "id" TO "team";
ALTER TABLE "teams" ADD COLUMN "title" text NOT NULL;`;
    expect(
      describeTables(withFlow(schema, `INSERT INTO "User" VALUES (:member, :handle, 'USER', :team)`)),
    ).toEqual([
      "create table user (id text not null, from text not null, role text not null, teamid text, check (role in ('ADMIN', 'USER')), foreign key (teamid) references teams (team)) in postgres, key (id), unique (from)",
      'create table teams (team text, title text) in postgres, key (team), starts with (:team)',
    ]);
  });
});

const INSERT = 'INSERT INTO t (id, a) VALUES (:member, :handle)';
const INSERT_KEY = 'INSERT INTO t (id) VALUES (:member)';
const UPDATE = 'UPDATE t SET a = :handle WHERE id = :member';
const SELECT = 'SELECT a FROM t WHERE id = :member';
const SEARCH = 'SELECT id FROM t WHERE a = :handle';
const SORT = 'SELECT id FROM t ORDER BY a DESC';
const ELSEWHERE = 'return ok';
const table = (rest: string, after = '') => `CREATE TABLE t (id TEXT PRIMARY KEY, ${rest});\n${after}`;
const plain = (after: string) => table('a TEXT', after);

// Each row has a schema, the name by which it is refused, a statement for which it matters and one for which it doesn't.
it.each([
  [
    plain('CREATE TRIGGER x\nBEFORE UPDATE ON t\nFOR EACH ROW EXECUTE FUNCTION f();'),
    'trigger `x`',
    UPDATE,
    INSERT,
  ],
  [plain('CREATE RULE x AS ON INSERT TO t DO INSTEAD NOTHING;'), 'rule `x`', INSERT, UPDATE],
  [plain('ALTER TABLE t ENABLE ROW LEVEL SECURITY;'), 'ROW LEVEL SECURITY', SELECT, ELSEWHERE],
  [plain('CREATE VIEW v AS SELECT * FROM t;'), 'a view', 'SELECT a FROM v', SELECT],
  [plain('CREATE TABLE u (b INT) INHERITS (t);'), 'INHERITS', 'SELECT b FROM u', SELECT],
  [plain('ALTER TABLE t SET UNLOGGED;'), 'UNLOGGED', INSERT, ELSEWHERE],
  [
    plain('CREATE TABLE u (b TEXT REFERENCES t ON DELETE CASCADE);'),
    'ON DELETE CASCADE',
    'DELETE FROM t',
    UPDATE,
  ],
  [plain('CREATE UNIQUE INDEX ON t (lower(a));'), 'on an expression', INSERT, INSERT_KEY],
  [plain('CREATE INDEX ON t USING hash (a);'), 'USING hash', SEARCH, INSERT],
  [plain('CREATE INDEX ON t (a DESC NULLS LAST);'), 'NULLS LAST', SORT, SEARCH],
  [plain("INSERT INTO t VALUES ('x', 'y'), ('z', 'w');"), 'one insert', SELECT, ELSEWHERE],
  [plain("COPY t FROM stdin;\nx\tit's\n\\."), 'one insert', SELECT, ELSEWHERE],
  [plain("SELECT create_hypertable('t', 'a');"), 'create_hypertable', SELECT, ELSEWHERE],
  [plain('DO $$ BEGIN IF f() THEN ALTER TABLE t ADD UNIQUE (a); END IF; END $$;'), '`DO`', INSERT, ELSEWHERE],
  [plain('ALTER TABLE t DROP CONSTRAINT nothing;'), 'no constraint `nothing`', SELECT, ELSEWHERE],
  [table('a TEXT UNIQUE NULLS NOT DISTINCT'), 'NULLS NOT DISTINCT', INSERT_KEY, SELECT],
  [table('a TEXT UNIQUE DEFERRABLE'), 'DEFERRABLE', INSERT, SELECT],
  [table('a TSRANGE, EXCLUDE USING gist (a WITH &&)'), 'PRIMARY KEY (room, night)', INSERT, SELECT],
  [table('a TSRANGE, UNIQUE (id, a WITHOUT OVERLAPS)'), 'WITHOUT OVERLAPS', INSERT, SELECT],
  [table('a TEXT GENERATED ALWAYS AS (upper(id)) STORED'), 'generated column', SELECT, INSERT_KEY],
  [table('a INT GENERATED ALWAYS AS IDENTITY'), 'GENERATED ALWAYS', INSERT, INSERT_KEY],
  [table("a INT DEFAULT nextval('s')", 'CREATE SEQUENCE s CACHE 20;'), 'CACHE', INSERT_KEY, INSERT],
  [table('a TEXT UNIQUE DEFAULT nanoid()'), 'nanoid', INSERT_KEY, INSERT],
  [table("a TEXT CHECK (a ~ '^x')"), 'CHECK', INSERT, INSERT_KEY],
  [table('a CITEXT'), 'CITEXT', SEARCH, INSERT],
  [table('a TEXT COLLATE "de_DE"'), 'COLLATE', SORT, SEARCH],
  [`CREATE TYPE e AS ENUM ('z', 'y');\n${table('a e')}`, 'is an enum', SORT, SEARCH],
  [
    `CREATE TYPE e AS ENUM ('z', 'y');\n${table('a e')}`,
    'is an enum',
    "SELECT a INTO b FROM t; IF b > 'y' THEN RETURN taken; END IF;",
    SELECT,
  ],
  ['CREATE TABLE t (id TEXT PRIMARY KEY, a TEXT) PARTITION BY LIST (a);', 'PARTITION BY', INSERT, ELSEWHERE],
  [
    `CREATE TABLE p (id TEXT PRIMARY KEY);\n${table('a TEXT REFERENCES p DEFERRABLE INITIALLY DEFERRED')}`,
    'INITIALLY DEFERRED',
    `BEGIN; ${INSERT}; INSERT INTO p VALUES (:handle); COMMIT;`,
    `BEGIN; INSERT INTO p VALUES (:handle); ${INSERT}; COMMIT;`,
  ],
  [
    'CREATE TABLE members (a TEXT);\nCREATE INDEX ON membrs (a);',
    'Did you mean `members`?',
    'SELECT a FROM members',
    ELSEWHERE,
  ],
])('%j is refused for %s, but only where that matters', (schema, name, affected, unaffected) => {
  expect(listMessages(withFlow(schema, affected))).toEqual([expect.stringContaining(name)]);
  expect(listMessages(withFlow(schema, unaffected))).toEqual([]);
});

it.each([
  ["SET default_transaction_isolation = 'serializable';", 'BEGIN ISOLATION LEVEL'],
  ['ALTER SYSTEM SET synchronous_commit = off;', 'synchronous_commit'],
  ['CREATE TABEL t (a INT);', 'Did you mean `table`?'],
  ['CREATE TABLE t (a INT', 'Expected'],
])('%j is refused whatever the flows do', (schema, message) => {
  expect(listMessages(withFlow(schema, ELSEWHERE))).toEqual([expect.stringContaining(message)]);
});

it('leaves a flow its statements, whatever is above it', () => {
  const text =
    'CREATE TABLE t (id TEXT PRIMARY KEY)\nevery 1 s,\n  in worker:\n  DELETE FROM t;\n  DELETE FROM t;';
  const { design, errors } = readFlowDesign(brief, text);
  expect([errors, design.flows[0]?.statements.length]).toEqual([[], 2]);
  expect(listMessages(`${text}\nSET n = 1;`)).toHaveLength(1);
});

it('gives a column the default and the constraints of its domain', () => {
  const schema = `CREATE DOMAIN units AS INT NOT NULL DEFAULT '1' CHECK (VALUE > 0);\n${table('a units')}`;
  expect(describeTables(withFlow(schema, INSERT_KEY))[0]).toMatch(
    /a int not null default .*, check \(a > 0\)/,
  );
});
