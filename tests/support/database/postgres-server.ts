/** Runs the system's Postgres in a temporary folder, which is removed when the owning process exits. */
import { execFile, spawn } from 'node:child_process';
import { randomInt, randomUUID } from 'node:crypto';
import { appendFileSync, chownSync, globSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { POSTGRES } from '../../../tools/lab/experiments/postgres.ts';
import { findServer } from '../../../tools/lab/servers.ts';

/** The folder that contains initdb and pg_ctl, or undefined if Postgres is not installed. */
export const postgresBinFolder = await findServer(POSTGRES, process.env).then(
  ({ path }) => dirname(path),
  () => undefined,
);

/** Postgres refuses to run as root. */
const NOBODY_UID = 65534;
const user = process.getuid?.() === 0 ? { uid: NOBODY_UID, gid: NOBODY_UID } : undefined;
const run = (program: string, ...args: string[]) =>
  promisify(execFile)(join(postgresBinFolder!, program), args, { ...user, cwd: '/' });
const runPgCtl = (folder: string, ...args: string[]) =>
  run('pg_ctl', '-D', join(folder, 'data'), '-t', '300', ...args);

export const getServerFolder = (ownerPid: number, name: string) =>
  join(tmpdir(), `quorum-postgres-${ownerPid}-${name}`);

export interface TestPostgresServer {
  /** The superuser's URL for the `postgres` database. */
  readonly url: string;
  /**
   * Stops the server. `fast` notifies clients; `immediate` acts like a crash and triggers recovery on the
   * next start.
   */
  stop(mode?: 'fast' | 'immediate'): Promise<void>;
  /** Restarts the server at the same address and resolves once it accepts connections. */
  start(): Promise<void>;
  /** Stops the server and deletes its files. */
  close(): Promise<void>;
}

/**
 * Initializes and starts a server.
 *
 * @param folder An empty folder named by `getServerFolder`.
 */
export async function startPostgresServer(
  folder: string,
  ownerPid: number,
  durable: boolean,
): Promise<TestPostgresServer> {
  await clearLeftovers();
  if (user) chownSync(folder, user.uid, user.gid);
  stopWhenOwnerExits(ownerPid, folder);
  const password = randomUUID();
  writeFileSync(join(folder, 'password'), password);
  if (user) chownSync(join(folder, 'password'), user.uid, user.gid);
  // Without a flag, the encoding follows the shell and is SQL_ASCII if LANG is not set.
  const flags = ['--encoding=UTF8', '--locale=C', '--no-sync', '--auth=scram-sha-256', '--username=quorum'];
  await run('initdb', '-D', join(folder, 'data'), `--pwfile=${join(folder, 'password')}`, ...flags);
  const appendConfig = (...lines: string[]) =>
    appendFileSync(join(folder, 'data/postgresql.conf'), `${lines.join('\n')}\n`);
  appendConfig("listen_addresses = '127.0.0.1'", "unix_socket_directories = ''", 'max_connections = 300');
  if (!durable) appendConfig('fsync = off', 'full_page_writes = off');
  const start = async () => void (await runPgCtl(folder, '-l', join(folder, 'log'), 'start'));
  for (let tries = 1; ; tries++) {
    // Stay below the ephemeral port range, so that the system does not reassign the port while the server is
    // stopped.
    const port = randomInt(15_000, 20_000);
    appendConfig(`port = ${port}`);
    try {
      await start();
    } catch {
      if (tries < 5) continue;
      throw new Error(`Postgres does not start:\n${readFileSync(join(folder, 'log'), 'utf8')}`);
    }
    return {
      url: `postgres://quorum:${password}@127.0.0.1:${port}/postgres`,
      start,
      stop: async (mode = 'fast') => void (await runPgCtl(folder, '-m', mode, 'stop')),
      close: () => remove(folder),
    };
  }
}

async function remove(folder: string): Promise<void> {
  const ignoreAlreadyStopped = () => {};
  await runPgCtl(folder, '-m', 'immediate', 'stop').catch(ignoreAlreadyStopped);
  rmSync(folder, { recursive: true, force: true });
}

/** Starts a separate watcher process, because the owner cannot clean up after `kill -9`. */
function stopWhenOwnerExits(ownerPid: number, folder: string): void {
  const watch = `while kill -0 "$1" && [ -d "$2" ]; do sleep 1; done
    kill -QUIT "$(head -1 "$2/data/postmaster.pid")" && sleep 1; rm -rf "$2"`;
  spawn('sh', ['-c', watch, 'sh', String(ownerPid), folder], { detached: true, stdio: 'ignore' }).unref();
}

/** Removes the servers whose owner and watcher were both killed. */
async function clearLeftovers(): Promise<void> {
  for (const folder of globSync(join(tmpdir(), 'quorum-postgres-*'))) {
    const ownerPid = /quorum-postgres-(\d+)-[^/]+$/.exec(folder)?.[1];
    const isOurs = statSync(folder, { throwIfNoEntry: false })?.uid === (user?.uid ?? process.getuid?.());
    if (ownerPid && isOurs && !isAlive(Number(ownerPid))) await remove(folder);
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
