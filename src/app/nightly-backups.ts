import { HOUR_MS, MINUTE_MS } from '@quorum/util';
import type { AppLogger } from '../chat/adapter.ts';
import { AutomaticBackups, getNightNumber } from '../infra/backup/automatic.ts';
import { isPostgresUrl } from '../infra/db/index.ts';
import { toSqlitePath } from '../infra/db/open.ts';
import type { AppConfig } from '../lib/config.ts';

/**
 * Backs up an SQLite file every night, and at once if the last night was missed. A failure is logged and retried
 * hourly. The timer is separate from the scheduler, whose ticks depend on a database that works.
 * On Postgres, it only deletes the backup from before an upgrade once that has expired.
 *
 * @returns A function that stops the backups, and resolves when the one in progress has ended.
 */
export function startNightlyBackups(
  { DATABASE_URL: url, SECRET_KEY }: Pick<AppConfig, 'DATABASE_URL' | 'SECRET_KEY'>,
  log: AppLogger,
  now: () => number,
): () => Promise<void> {
  if (!isPostgresUrl(url) && toSqlitePath(url) === ':memory:') return async () => {};
  const runNightly = isPostgresUrl(url)
    ? (at: number) => AutomaticBackups.forPostgres(url, {}).deleteExpired(at)
    : (at: number) => new AutomaticBackups(toSqlitePath(url), SECRET_KEY).backUpIfDue(at);
  let finishedNight: number | undefined;
  let failedAt = Number.NEGATIVE_INFINITY;

  async function backUpIfDue(): Promise<void> {
    const at = now();
    if (getNightNumber(at) === finishedNight || Math.abs(at - failedAt) < HOUR_MS) return;
    try {
      const folder = await runNightly(at);
      finishedNight = getNightNumber(at);
      if (folder) log.info({ folder }, 'backed up the database');
    } catch (err) {
      failedAt = at;
      log.error({ err }, 'the nightly backup failed; trying again in an hour');
    }
  }

  let running = backUpIfDue();
  const timer = setInterval(() => {
    running = running.then(backUpIfDue);
  }, MINUTE_MS).unref();
  return () => {
    clearInterval(timer);
    return running;
  };
}
