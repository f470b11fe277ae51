// @module-tag slow

import { hash } from 'node:crypto';
import {
  appendFileSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import Database from 'better-sqlite3';
import { afterAll, expect, it } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { openCertificateKeyStore } from '../../../src/features/exam/store/key-store.ts';
import { createBackup, createDeploymentStorage, restoreBackup } from '../../../src/infra/backup/index.ts';
import { redactDatabaseUrl } from '../../../src/infra/db/index.ts';
import {
  createTestDatabase,
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../support/database/postgres.ts';
import { postgresBinFolder } from '../../support/database/postgres-server.ts';
import {
  createAnswer,
  createChatUser,
  createFixedDecider,
  TEST_NOON_MS,
} from '../../support/database/store.ts';
import { runCliAsync } from '../../support/processes/process.ts';

const root = mkdtempSync(join(tmpdir(), 'quorum-backup-'));
const PATH = [postgresBinFolder, process.env.PATH].join(delimiter);
const databaseCleanups: (() => Promise<void>)[] = [];
afterAll(async () => {
  for (const drop of databaseCleanups) await drop();
  rmSync(root, { recursive: true });
});

/** Creates a deployment that has no data yet. */
async function createEmptyMachine(engine = 'SQLite') {
  const home = mkdtempSync(join(root, 'home-'));
  const data = join(home, 'data');
  const database = engine === 'Postgres' ? await createTestDatabase({ empty: true }) : undefined;
  if (database) databaseCleanups.push(database.drop);
  const url = database?.url ?? `file:${data}/quorum.db`;
  return { ...createDeploymentStorage(url, { PATH }), home, data, url, backup: join(home, 'backup') };
}

const listExposedFiles = (folder: string) =>
  globSync(`${folder}/**`).filter((path) => statSync(path).mode & 0o077);

it.for(['SQLite', 'Postgres'])(
  'restores a consistent snapshot from a %s backup that was taken during writes [DATA-1]',
  async (engine, { skip }) => {
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
    const [source, target] = [await createEmptyMachine(engine), await createEmptyMachine(engine)];
    const store = await openStore(source.url);
    const { did } = await openCertificateKeyStore(store.certificateKeys).rotateKey();
    const { id } = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
    let written = 0;
    const writeAnswer = (destination = store) =>
      destination.answers.record(
        createAnswer(id, `e${written}`, { question: `q${written++}` }),
        createFixedDecider(10),
      );
    while (written < 5) await writeAnswer();
    const backupProcess = runCliAsync(
      'backup',
      [source.backup],
      { PATH, DATABASE_URL: source.url, SECRET_KEY: 'k'.repeat(32) },
      source.home,
    );
    while (!(await Promise.race([backupProcess, sleep(10)]))) await writeAnswer();
    await store.close();
    expect(await backupProcess).toMatchObject({
      status: 0,
      stderr: '',
      stdout: expect.stringContaining(
        `${engine} database ${redactDatabaseUrl(source.url).replace('file:', '')} to `,
      ),
    });

    expect(
      await runCliAsync('restore', [source.backup], { PATH, DATABASE_URL: target.url }, target.home),
    ).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('SECRET_KEY differs'),
    });
    expect([source.backup, target.data].flatMap(listExposedFiles)).toEqual([]);
    const restoredStore = await openStore(target.url);
    expect(await restoredStore.certificateKeys.list()).toMatchObject([{ did }]);
    const cards = (await restoredStore.cards.listByLearner(id)).map(({ question }) =>
      Number(question.slice(1)),
    );
    expect(cards.length).toBeGreaterThanOrEqual(5);
    expect(cards.sort((a, b) => a - b)).toEqual([...cards.keys()]);
    expect(await restoredStore.leaderboards.list({ scope: 'page:page' })).toMatchObject([
      { points: 10 * cards.length },
    ]);
    expect(await restoredStore.answers.rebuildActivity()).toBe(cards.length);
    expect(await writeAnswer(restoredStore)).toMatchObject({ isNew: true });
    if (engine === 'Postgres')
      await expect(restoreBackup(target, source.backup)).rejects.toThrow('will not be overwritten');
    expect(await restoredStore.cards.listByLearner(id)).toHaveLength(cards.length + 1);
    await restoredStore.close();

    if (engine === 'SQLite') return;
    await expect(restoreBackup(await createEmptyMachine(), source.backup)).rejects.toThrow(
      'a Postgres backup',
    );
    await expect(
      createBackup(createDeploymentStorage(source.url, { PATH: root }), target.backup, TEST_NOON_MS),
    ).rejects.toThrow('pg_dump is not on the PATH');
  },
);

it('never overwrites data, rejects damaged backups and leaves no partial results [DATA-9]', async () => {
  const [source, target] = [await createEmptyMachine(), await createEmptyMachine()];
  await expect(createBackup(source, source.backup, TEST_NOON_MS)).rejects.toThrow('there is no database');
  expect(globSync(`${source.home}/*`)).toEqual([]);
  await (await openStore(source.url)).close();
  await createBackup(source, source.backup, TEST_NOON_MS);
  const third = await createEmptyMachine();
  await restoreBackup(third, source.backup);
  expect(globSync('**', { cwd: third.data }).sort()).toEqual(globSync('**', { cwd: source.data }).sort());
  await expect(createBackup(source, source.backup, TEST_NOON_MS)).rejects.toThrow('Choose a new folder');

  mkdirSync(target.data);
  for (const name of ['quorum.db', 'quorum.db-wal']) writeFileSync(join(target.data, name), name);
  const bot = new Database(join(target.data, 'quorum.db.lock')).exec('begin; select * from sqlite_schema');
  const readFiles = (pattern: string) =>
    globSync(`${target.data}/${pattern}`)
      .sort()
      .map((file) => readFileSync(file, 'utf8'));
  const before = readFiles('*');
  const expectRefusal = async (
    message: string,
    folder = source.backup,
    storage = createDeploymentStorage(target.url, {}),
  ) => {
    await expect(restoreBackup(storage, folder)).rejects.toThrow(message);
    expect(readFiles('*')).toEqual(before);
  };
  await expectRefusal('is in use');
  bot.close();
  await expectRefusal('data/backups/', join(target.home, 'quorum-nightly'));
  await expectRefusal('is not a file', source.backup, createDeploymentStorage(`file:${target.data}`, {}));
  await createBackup(source, third.backup, TEST_NOON_MS);
  appendFileSync(join(third.backup, 'quorum.db'), 'x');
  await expectRefusal('quorum.db is missing or has changed', third.backup);
  const manifestFile = join(source.backup, 'backup.json');
  const manifest = JSON.parse(readFileSync(manifestFile, 'utf8'));
  const addToManifest = (name: string) =>
    writeFileSync(
      manifestFile,
      JSON.stringify({ ...manifest, files: { ...manifest.files, [name]: hash('sha256', '') } }),
    );
  addToManifest('../data/quorum.db');
  await expectRefusal('no valid backup.json');

  // Version 4.0 also backed up the key files that it had left in the data folder.
  mkdirSync(join(source.backup, 'certificate-keys'));
  writeFileSync(join(source.backup, 'certificate-keys/1.pem'), '');
  addToManifest('certificate-keys/1.pem');
  const { stdout } = await runCliAsync('restore', [source.backup], { DATABASE_URL: target.url }, target.home);
  expect(stdout).toContain(join(target.data, 'replaced.'));
  expect(readFiles('replaced.*/*')).toEqual(['quorum.db', 'quorum.db-wal']);
  expect(readFiles('quorum.db{,-*}')).toEqual([readFileSync(join(source.backup, 'quorum.db'), 'utf8')]);
});
