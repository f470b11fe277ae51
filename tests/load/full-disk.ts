/** Makes the database's writes fail. Each function resolves with one that frees the space again. */
import { execFileSync, spawnSync } from 'node:child_process';
import type { TestDeployment } from './deployment.ts';
import { queryDeployment } from './resource-usage.ts';

export type FreeSpace = () => Promise<unknown>;

/** `prlimit` comes with Linux, and unlike mounting a small file system, it doesn't need root. */
export const canFillDisk = spawnSync('prlimit', ['--version']).status === 0;

/** Has the kernel reject every write to a file by the processes that hold the database. */
export async function fillDisk(deployment: TestDeployment): Promise<FreeSpace> {
  const { postgres, processes } = deployment;
  if (!postgres) {
    const limitFileSize = (bytes: string) =>
      execFileSync('prlimit', [`--pid=${processes[0]!.pid}`, `--fsize=${bytes}:`]);
    limitFileSize('1');
    return async () => limitFileSize('unlimited');
  }
  // The server runs the command, because it may belong to another user. A backend can exit in the meantime.
  await queryDeployment(
    deployment,
    `copy (
      select split_part(pg_read_file('postmaster.pid'), E'\\n', 1)::int union all select pid from pg_stat_activity
    ) to program 'xargs -I PID prlimit --pid=PID --fsize=1: || true'`,
  ).catch(ignoreShutdown);
  return () => postgres.stop('immediate').catch(ignoreShutdown).then(postgres.start);
}

/** Postgres shuts down as soon as it can't write its log, and its service manager has to start it again. */
const ignoreShutdown = () => {};

/**
 * Has Postgres refuse writes to about half of the learners' tables. That is how a full disk looks while the log still has
 * room, because only the tables that need another page fail.
 */
export async function fillTables(deployment: TestDeployment, random: () => number): Promise<FreeSpace> {
  const run = (text: string) => queryDeployment<{ name: string }>(deployment, text);
  await run(
    `create or replace function report_full_disk() returns trigger language plpgsql as 'begin raise disk_full; end'`,
  );
  const tables = await run(
    `select table_name as name from information_schema.columns where column_name = 'learner' order by 1`,
  );
  const fullTables = tables.filter(() => random() < 0.5);
  // Locking one table at a time can't deadlock with the bot.
  const alterEach = (toStatement: (name: string) => string) =>
    run(fullTables.map(({ name }) => `begin; ${toStatement(name)}; commit;`).join(''));
  await alterEach(
    (name) =>
      `create trigger full_disk before insert or update on "${name}" for each row execute function report_full_disk()`,
  );
  return () => alterEach((name) => `drop trigger full_disk on "${name}"`);
}
