import { resolve } from 'node:path';
import { HOUR_MS, MINUTE_MS } from '@quorum/util';
import type { AppLogger } from '../chat/adapter.ts';
import { AutomaticBackups, getNightNumber } from '../infra/backup/automatic.ts';
import { isPostgresUrl } from '../infra/db/index.ts';
import { toSqlitePath } from '../infra/db/open.ts';
import { formatQuorumCommand, quoteForShell } from '../infra/installation.ts';
import type { AppConfig } from '../lib/config.ts';

/**
 * Backs up an SQLite file every night, and at once if the last night was missed. A failure is logged and retried
 * hourly. The timer is separate from the scheduler, whose ticks depend on a database that works.
 * It first warns about any backup of a database that went missing.
 *
 * @returns A function that stops the backups, and resolves when the one in progress has ended.
 */
export function startNightlyBackups(
  { DATABASE_URL: url, SECRET_KEY }: Pick<AppConfig, 'DATABASE_URL' | 'SECRET_KEY'>,
  log: AppLogger,
  now: () => number,
): () => Promise<void> {
  if (isPostgresUrl(url) || toSqlitePath(url) === ':memory:') return async () => {};
  const backups = new AutomaticBackups(toSqlitePath(url), SECRET_KEY);
  // This repeats at every start, because nobody may be watching when a service manager restarts Quorum.
  for (const folder of backups.listKept().map((kept) => resolve(kept)))
    log.warn(
      { folder },
      `The database went missing, and Quorum created an empty one. To get the data back, stop Quorum and run \`${formatQuorumCommand(`restore ${quoteForShell(folder)}`)}\`. If you have done so or don't need the data, delete that backup.`,
    );
  let finishedNight: number | undefined;
  let failedAt = Number.NEGATIVE_INFINITY;

  async function backUpIfDue(): Promise<void> {
    const at = now();
    if (getNightNumber(at) === finishedNight || Math.abs(at - failedAt) < HOUR_MS) return;
    try {
      const folder = await backups.backUpIfDue(at);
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
