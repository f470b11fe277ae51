import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DatabaseUrlError, isPostgresUrl, redactDatabaseUrl } from './index.ts';
import type { Database } from './sql/index.ts';
import { openSqlite } from './sqlite/index.ts';

/**
 * Opens an SQLite file or connects to Postgres, depending on the URL.
 *
 * @param initialize Runs before the database is returned. It normally applies the migrations.
 * @throws DatabaseOpenError with a one-line explanation if the database cannot be used.
 */
export async function openDatabase(
  url: string,
  initialize: (database: Database) => Promise<void>,
): Promise<Database> {
  if (!isPostgresUrl(url)) return openSqlite(toSqlitePath(url), initialize);
  // An unescaped delimiter would end the password early, and error messages would show the rest as a host or database.
  if (!URL.canParse(url) || !/^\w+:\/\/[^/?#]*[^@]*$/.test(url))
    throw new DatabaseUrlError(
      'must be postgres://user:password@host:5432/database, with any / ? # @ in the password encoded as %2F %3F %23 %40',
    );
  const { openPostgres } = await import('./postgres/index.ts');
  return openPostgres(url, initialize);
}

/**
 * Converts a `file:` URL to an absolute path, or to `:memory:`.
 *
 * @throws DatabaseUrlError for any other kind of URL.
 */
export function toSqlitePath(url: string): string {
  const path = /^file:(.+)$/.exec(url)?.[1];
  if (path === undefined)
    throw new DatabaseUrlError(
      `must be file:<path>, such as file:./data/quorum.db, or postgres://user:password@host/database; got \`${redactDatabaseUrl(url).slice(0, 60)}\``,
    );
  if (path === ':memory:') return path;
  return resolve(path.startsWith('//') ? fileURLToPath(url) : path);
}
