#!/usr/bin/env bash
# drizzle-kit 0.31.11, drizzle-orm 0.45.4, PGlite 0.6.4: removing a table and the column that refers to it in one change gives a Postgres
# migration that can't run. It drops the table with CASCADE, which also drops the foreign key, and then drops that key again by name,
# without IF EXISTS. Dropping the column first, by hand or in a migration of its own, avoids it.
# Seen: `constraint "answers_question_questions_id_fk" of relation "answers" does not exist`.
# Wants the npm registry. Exit status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
echo '{"private":true}' > package.json
npm install --ignore-scripts --no-audit --no-fund drizzle-kit@0.31.11 drizzle-orm@0.45.4 @electric-sql/pglite@0.6.4 > /dev/null 2>&1

generate() { # the tables
  echo "import { integer, pgTable } from 'drizzle-orm/pg-core'; $1" > schema.mjs
  timeout 120 node node_modules/drizzle-kit/bin.cjs generate --dialect postgresql --schema schema.mjs --out migrations > /dev/null
}
generate "export const questions = pgTable('questions', { id: integer().primaryKey() });
export const answers = pgTable('answers', { id: integer().primaryKey(), question: integer().references(() => questions.id) });"
generate "export const answers = pgTable('answers', { id: integer().primaryKey() });"

cat > migrate.mjs << 'END'
import { drizzle } from 'drizzle-orm/pglite';
import { migrate } from 'drizzle-orm/pglite/migrator';

const db = drizzle();
console.log(await migrate(db, { migrationsFolder: 'migrations' }).then(() => 'migrated', (error) => error.cause.message));
await db.$client.close();
END
seen=$(timeout 120 node migrate.mjs)
echo "$seen"
[ "$seen" = 'constraint "answers_question_questions_id_fk" of relation "answers" does not exist' ]
