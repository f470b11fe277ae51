/**
 * Keeps an empty database from taking the place of one that has backups. Members would otherwise start over in it, and
 * its nightly backups would replace those that have their work.
 */
import { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { DatabaseOpenError } from '../../infra/db/index.ts';
import { openDatabaseForReading } from '../../infra/db/inspect.ts';
import { openDatabase, toSqlitePath } from '../../infra/db/open.ts';
import { listTableNames } from '../../infra/db/sql/migrations.ts';
import { formatCommandForDatabase, quoteForShell } from '../../infra/installation.ts';
import { ConfigError } from '../../lib/config-error.ts';
import { migrateDatabase } from './migrate.ts';

type ServerSubcommand = 'start' | 'mcp';

/** Returns whether the URL names an SQLite file that is missing or has no tables. Opening explains any other problem. */
async function isBlankFile(url: string): Promise<boolean> {
  try {
    if (toSqlitePath(url) === ':memory:') return false;
    if (!statSync(toSqlitePath(url), { throwIfNoEntry: false })?.size) return true;
    const database = await openDatabaseForReading(url);
    return (await database.read(listTableNames).finally(() => database.close())).length === 0;
  } catch {
    return false;
  }
}

/** If the database is blank but has backups or is elsewhere, explains in one line how to get it back. */
export async function describeLostDatabase(
  url: string,
  subcommand: ServerSubcommand = 'start',
): Promise<string | undefined> {
  if (!(await isBlankFile(url))) return undefined;
  const file = toSqlitePath(url);
  // Where `~` isn't expanded, as in 6.0, the same setting names a folder called `~`.
  const misplaced = file.startsWith(homedir()) && resolve(`~${file.slice(homedir().length)}`);
  if (misplaced && existsSync(misplaced))
    return `the database ${file} is missing or empty, but there is one at ${misplaced}. Move everything in ${dirname(misplaced)} to ${dirname(file)}.`;
  const { listBackups } = await import('../../infra/backup/search.ts');
  const backups = await listBackups(file, Date.now());
  if (backups.length === 0) return undefined;
  const { findGoodBackup } = await import('../../infra/backup/index.ts');
  const newest = await findGoodBackup(backups);
  const quote = (args: string) => `\`${formatCommandForDatabase(args, file)}\``;
  const advice = newest
    ? `To restore the newest good one, from ${newest.made}, run ${quote(`restore ${quoteForShell(newest.folder)}`)}.`
    : 'All of them are damaged, so restore a copy from elsewhere.';
  return `the database ${file} is missing or empty, but it has backups. ${advice} To start with an empty database instead, run ${quote(`${subcommand} --empty`)} once. The automatic backups then expire within a week.`;
}

/** @throws DatabaseOpenError if the database is blank but has backups. */
export async function assertDatabaseIsNotLost(url: string): Promise<void> {
  const description = await describeLostDatabase(url);
  if (description) throw new DatabaseOpenError(description);
}

/**
 * Creates an empty database if the operator has asked for one.
 *
 * @throws ConfigError if the database is lost and they haven't, or if they have and it exists. A service that kept
 *   `--empty` in its command line would otherwise never be protected again.
 */
export async function prepareToStart(
  url: string,
  subcommand: ServerSubcommand,
  startsEmpty: boolean,
): Promise<void> {
  if (!startsEmpty) {
    const description = await describeLostDatabase(url, subcommand);
    if (description) throw new ConfigError(`DATABASE_URL: ${description}`);
  } else if (await isBlankFile(url)) await (await openDatabase(url, migrateDatabase)).close();
  else throw new ConfigError('--empty is only for an SQLite file that is missing. Start without it.');
}
