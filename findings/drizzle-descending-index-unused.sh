#!/usr/bin/env bash
# drizzle-orm 0.45.4 with drizzle-kit 0.31.11: an index on `column.desc()` is created as `DESC NULLS LAST`, while
# `orderBy(desc(column))` sends a plain `DESC`, which PostgreSQL reads as `NULLS FIRST`. The index then can't serve that
# order, even on a `NOT NULL` column, so asking for the newest row sorts the whole table. An index without `.desc()` works.
# Seen: `descending: sorts` and `plain: uses the index`.
# Needs the npm registry. Exits with status 0 while this is still the case.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --ignore-scripts --no-audit --no-fund drizzle-orm@0.45.4 drizzle-kit@0.31.11 @electric-sql/pglite@0.3 > /dev/null 2>&1
cat > try.cjs << 'END'
const { PGlite } = require('@electric-sql/pglite');
const { generateDrizzleJson, generateMigration } = require('drizzle-kit/api');
const { desc } = require('drizzle-orm');
const { QueryBuilder, index, integer, pgTable } = require('drizzle-orm/pg-core');
async function doesSort(db, name, toKey) {
  const table = pgTable(name, { at: integer().notNull() }, ({ at }) => [index().on(toKey(at))]);
  for (const text of await generateMigration(generateDrizzleJson({}), generateDrizzleJson({ table }))) await db.exec(text);
  await db.exec(`insert into ${name} select generate_series(1, 10000); analyze`);
  const { sql } = new QueryBuilder().select().from(table).orderBy(desc(table.at)).toSQL();
  const sorts = JSON.stringify((await db.query(`explain ${sql} limit 1`)).rows).includes('Sort');
  console.log(`${name}: ${sorts ? 'sorts' : 'uses the index'}`);
  return sorts;
}
PGlite.create().then(async (db) => {
  const isSo = (await doesSort(db, 'descending', (at) => at.desc())) && !(await doesSort(db, 'plain', (at) => at));
  process.exit(isSo ? 0 : 1);
});
END
node try.cjs
