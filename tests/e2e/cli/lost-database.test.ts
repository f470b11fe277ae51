// @module-tag slow

import { exec, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  existsSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import Database from 'better-sqlite3';
import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { AutomaticBackups } from '../../../src/infra/backup/automatic.ts';
import { createChatUser } from '../../support/database/store.ts';
import { findFreePort, runCliAsync } from '../../support/processes/process.ts';

/** The printed commands run in another folder, and with none of Quorum's variables but the one that keeps a test out of the clone. */
const getShellOptions = (home: string) => ({
  cwd: tmpdir(),
  env: { PATH: [dirname(process.execPath), '/bin'].join(delimiter), QUORUM_HOME: join(home, 'elsewhere') },
});
const listCommands = (message: string) => [...message.matchAll(/`(.+?)`/g)].map((match) => match[1]!);

/** Makes an automatic backup, lets Sam join, runs `quorum backup` and loses the database. */
async function loseDatabase(path = 'data/quorum.db') {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'quorum’s home ')));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const file = join(home, path);
  const url = `file:${file}`;
  const env = { DATABASE_URL: `file:${path}`, PORT: String(await findFreePort()) };
  const run = (name: string, ...args: string[]) => runCliAsync(name, args, env, home);
  const store = await openStore(url);
  const nightly = (await new AutomaticBackups(file).backUpIfDue(Date.now()))!;
  await store.learners.getOrCreate(createChatUser('Sam'), 0);
  await store.close();
  const manual = /to (.+)/.exec((await run('backup')).stdout)![1]!;
  rmSync(file);
  return { home, file, url, env, run, nightly, manual };
}

it.each(['data/quorum.db', 'my data/study.db'])(
  'doesn’t start without %s, and prints the command that restores the newest backup',
  async (path) => {
    const { home, file, url, run, manual } = await loseDatabase(path);
    const { status, stderr } = await run('start');
    expect([status, existsSync(file)]).toEqual([2, false]);
    const [restore] = listCommands(stderr);
    expect(restore).toContain(manual);
    await promisify(exec)(restore!, getShellOptions(home));
    const store = await openStore(url);
    expect(await store.learners.find(createChatUser('Sam')).finally(store.close)).toBeDefined();
  },
);

it('lets no other command create the database, and takes a blank file for a lost one', async () => {
  const { file, url, run } = await loseDatabase();
  for (const [name, ...args] of [['mcp'], ['doctor'], ['admin', 'list'], ['backup']]) {
    const { status, stdout, stderr } = await run(name!, ...args);
    expect([status !== 0, existsSync(file), stdout + stderr], name).toEqual([
      true,
      false,
      expect.stringContaining('--empty'),
    ]);
  }
  writeFileSync(file, '');
  writeFileSync(`${file}-wal`, 'commits');
  await expect(openStore(url)).rejects.toThrow('but it has backups');
  expect(statSync(`${file}-wal`).size).toBe(7);
  new Database(file).exec('pragma journal_mode = wal').close();
  await expect(openStore(url)).rejects.toThrow('but it has backups');
});

it('skips damaged backups and those of another database', async () => {
  const { home, env, run, nightly, manual } = await loseDatabase();
  // This one starts although the home folder has backups, and makes the newest of them.
  const other = { DATABASE_URL: 'file:data/assistant/quorum.db' };
  for (const name of ['reports', 'backup'])
    expect((await runCliAsync(name, name === 'backup' ? ['backups/other'] : [], other, home)).status).toBe(0);
  appendFileSync(join(manual, 'quorum.db'), 'damage');
  const inDocker = await runCliAsync(
    'start',
    [],
    { ...env, QUORUM_COMMAND: 'docker compose run --rm bot quorum' },
    home,
  );
  expect(listCommands(inDocker.stderr)).toEqual([
    `docker compose run --rm bot quorum restore "${nightly}"`,
    'docker compose run --rm bot quorum start --empty',
  ]);
  rmSync(join(nightly, 'quorum.db'));
  expect(await run('start')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('All of them are damaged'),
  });
});

it('starts empty with the other printed command, but never over a database', async () => {
  const { home, env, run } = await loseDatabase();
  writeFileSync(join(home, '.env'), `PORT=${env.PORT}`);
  const startEmpty = listCommands((await run('start')).stderr)[1]!;
  const server = spawn('sh', ['-c', startEmpty], {
    ...getShellOptions(home),
    detached: true,
    stdio: 'ignore',
  });
  const exited = once(server, 'exit');
  try {
    await expect
      .poll(() => fetch(`http://127.0.0.1:${env.PORT}/healthz/ready`).then(({ ok }) => ok), {
        timeout: 120_000,
      })
      .toBe(true);
  } finally {
    process.kill(-server.pid!, 'SIGKILL');
    await exited;
  }
  expect(await run('start', '--empty')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('Start without it'),
  });
});
