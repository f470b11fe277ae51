// @module-tag slow

/** A restore must not bring back erased data or make a revoked certificate valid. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { openStore, type Store } from '../../../../src/app/store/index.ts';
import { copyStoreToDatabase } from '../../../../src/app/store/move.ts';
import { restoreStore } from '../../../../src/app/store/restore.ts';
import { createBackup } from '../../../../src/infra/backup/index.ts';
import {
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';
import {
  createEmptyDatabase,
  createUsedDatabase,
  PATH,
  query,
  readTables,
} from '../../../support/database/used-database.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, eraseData, linkAccounts } from '../../../support/group/steps.ts';
import { runCliAsync } from '../../../support/processes/process.ts';

type TestDatabase = Awaited<ReturnType<typeof createEmptyDatabase>>;

/** An installation whose group goes on playing through backups and restores. */
async function openInstallation(engine: string, initial?: TestDatabase) {
  let database = initial ?? (await createEmptyDatabase(engine));
  const { folder } = database;
  const group = await TestGroup.open({ store: await openStore(database.url) });
  return {
    group,
    getDatabase: () => database,
    readRows: async () => JSON.stringify(await readTables(database.url)),
    async backUp(name: string): Promise<string> {
      await createBackup(database.storage, join(folder, name), group.now);
      return join(folder, name);
    },
    async restore(backup: string) {
      await group.store.close();
      const replacedUrl = engine === 'Postgres' ? database.url : undefined;
      if (replacedUrl) database = await createEmptyDatabase(engine);
      const result = await restoreStore({ ...database.storage, url: database.url }, backup, replacedUrl);
      const store = await openStore(database.url);
      onTestFinished(store.close);
      group.store = store;
      await group.restart({ store });
      return result;
    },
  };
}

const saveDraft = async (member: Member, text: string) =>
  member.group.store.drafts.save(
    await member.getLearnerId(),
    { name: 'judge/chat', version: 'v', replaces: [], text },
    0,
  );

const issueCertificate = (store: Store, learner: number, code: string) =>
  store.certificates.reserve(learner, { code, scope: 'discord:T1', at: 1 });

describe.each(['SQLite', 'Postgres'])('a restore on %s', (engine) => {
  beforeEach(({ skip }) =>
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE),
  );

  it('erases every account that was erased since the backup, and nobody else [DATA-14]', async () => {
    const { group, backUp, restore, readRows, getDatabase } = await openInstallation(engine);
    const [olga, zelda] = [group.join('Olga', { isManager: true }), group.join('Zeldina')];
    const inBrowser = group.join('Zeldina', { id: 'z'.repeat(16) }, { platform: 'page' });
    const newcomer = group.join('Newtonia', { id: 'n'.repeat(16) }, { platform: 'page' });
    const stranded = group.join('Strandberg', {}, { platform: 'slack' });
    await olga.run('/daily post at=09:00 timezone=UTC content=season');
    await group.advance({ hours: 2 });
    await answerPost(zelda);
    await zelda.fill('Say it in two sentences', {
      answer: 'A secret answer, with the ten words that a thread needs.',
      audience: 'channel',
    });
    await group.advance({ days: 1 });
    for (const member of [inBrowser, stranded]) await saveDraft(member, 'A secret draft.');
    await saveDraft(olga, 'Olga stays.');
    for (const {
      user: { id, name },
    } of [inBrowser, newcomer]) {
      await group.store.webChat.assignName(id, name);
      await group.store.webChat.append({ channel: 'general', from: { id, name }, at: group.now, blocks: [] });
    }
    const backup = await backUp('backup');

    await linkAccounts(zelda, inBrowser);
    // The answer's message outlasts the erasure, so the restored database has to delete it.
    const deleteMessage = group.chat.delete;
    group.chat.delete = () => Promise.reject(new Error('unavailable'));
    for (const member of [zelda, newcomer]) await eraseData(member);
    group.chat.delete = deleteMessage;
    await query(
      getDatabase().url,
      `delete from workspaces`,
      `insert into workspaces (platform, "workspaceId", "removedAt") values ('slack', 'T1', 1)`,
    );
    await group.tick();
    // A row that is merely missing is no erasure.
    await query(getDatabase().url, `delete from identities where "userId" = 'Olga'`);

    expect(await restore(backup)).toMatchObject({ applied: { erasureCount: 3 }, warnings: [] });
    const ERASED = /Zeldina|Newtonia|Strandberg|A secret/;
    expect(await readRows()).not.toMatch(ERASED);
    expect(await readRows()).toContain('Olga stays.');
    if (engine === 'SQLite') {
      await group.store.close();
      for (const file of globSync(`${getDatabase().file}*`))
        expect(readFileSync(file, 'latin1')).not.toMatch(ERASED);
      await restore(backup);
    }
    const readThreads = () =>
      JSON.stringify(group.chat.messages.filter(({ channelRef }) => channelRef.thread));
    expect(readThreads()).toContain('A secret answer');
    await group.advance({ minutes: 2 });
    expect(readThreads()).not.toContain('A secret answer');
  });

  it('keeps the work of someone who came back, through any order of restores', async () => {
    const { group, backUp, restore, readRows } = await openInstallation(engine);
    const ana = group.join('Ana');
    // The clock stands still, so only the records can tell her lives apart.
    await saveDraft(ana, 'First life.');
    const first = await backUp('first');
    await eraseData(ana);
    await saveDraft(ana, 'Second life.');
    const second = await backUp('second');
    const restoreAndRead = (backup: string) =>
      restore(backup).then(async () => (await readRows()).match(/\w+ life/g));
    expect(await restoreAndRead(second)).toEqual(['Second life']);
    expect(await restoreAndRead(first)).toBeNull();
    expect(await restoreAndRead(first)).toBeNull();
    expect(await restoreAndRead(second)).toEqual(['Second life']);
    await eraseData(ana);
    expect(await restoreAndRead(second)).toBeNull();
  });

  it('revokes again, as whoever revoked, including certificates from after the backup', async () => {
    const { group, backUp, restore } = await openInstallation(engine);
    const ids: number[] = [];
    for (const name of ['Ana', 'Ben', 'Cem', 'Dee']) ids.push(await group.join(name).getLearnerId());
    for (const [i, code] of ['A', 'B', 'C'].entries()) await issueCertificate(group.store, ids[i]!, code);
    const backup = await backUp('backup');
    await issueCertificate(group.store, ids[3]!, 'D');
    for (const code of ['A', 'B', 'D']) await group.store.certificates.revoke(code, 50, code === 'A');
    const readAll = () => Promise.all(['A', 'B', 'C', 'D'].map(group.store.certificates.get));
    const before = await readAll();
    for (const _ of [1, 2]) {
      expect(await restore(backup)).toMatchObject({ applied: { revocationCount: 3 } });
      expect(await readAll()).toEqual(before);
    }
    expect(await issueCertificate(group.store, ids[0]!, 'E')).toMatchObject({ serial: 5 });
  });

  it.each(['played', 'played-6.0'] as const)(
    'migrates a backup of %s to erase a member from it',
    async (fixture) => {
      const database = await createUsedDatabase(engine, fixture);
      const backup = join(database.folder, 'old');
      await createBackup(database.storage, backup, 0);
      const { group, restore, readRows } = await openInstallation(engine, database);
      await eraseData(group.join('Ana', {}, { platform: 'slack' }));
      expect(await restore(backup)).toMatchObject({ applied: { erasureCount: 1 } });
      expect(await readRows()).not.toMatch(/firewall|is SQS better/);
      expect(await readRows()).toContain('Ben');
    },
  );

  it('applies the revocations of a 6.0 database, and says that it has no record of erasures', async () => {
    const [old, target] = [await createUsedDatabase(engine, 'played-6.0'), await createEmptyDatabase(engine)];
    const backup = join(old.folder, 'backup');
    await createBackup(old.storage, backup, 0);
    await query(old.url, 'update certificates set "revokedAt" = 7 where serial = 1');
    const restore = (...args: string[]) =>
      runCliAsync('restore', [backup, ...args], { PATH, DATABASE_URL: target.url }, old.folder);
    expect(await restore('--replaces', `${old.url}x`)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('Nothing was changed'),
    });
    expect((await restore('--replaces', old.url)).stdout).toMatch(
      /1 certificate revocation.*kept no record of erasures/s,
    );
    expect(Number((await readTables(target.url)).certificates![0]!.revokedAt)).toBe(7);
  });

  it('says when it had no database to read', async () => {
    const [old, target] = [await createUsedDatabase(engine), await createEmptyDatabase(engine)];
    await createBackup(old.storage, join(old.folder, 'backup'), 0);
    const { warnings } = await restoreStore(
      { ...target.storage, url: target.url },
      join(old.folder, 'backup'),
    );
    expect(warnings.join()).toMatch(/No previous database was read.*--replaces/);
  });

  it('says when the database that it replaces was started empty, and so knows of no erasures', async () => {
    const [lost, empty] = [await openInstallation(engine), await openInstallation(engine)];
    await lost.group.store.webChat.getOrCreateSecret('the lost one’s');
    await empty.group.store.webChat.getOrCreateSecret('the empty one’s');
    const backup = await lost.backUp('backup');
    expect((await empty.restore(backup)).warnings.join()).toContain(
      'not the one that this backup was made from',
    );
    expect((await lost.restore(backup)).warnings).toEqual([]);
  });

  it('leaves no usable database with erased data if it stops halfway, and can be repeated', async () => {
    const { group, backUp, getDatabase } = await openInstallation(engine);
    await saveDraft(group.join('Ana'), 'A secret draft.');
    const backup = await backUp('backup');
    await eraseData(group.join('Ana'));
    await group.store.close();
    const old = getDatabase();
    const target = engine === 'SQLite' ? old : await createEmptyDatabase(engine);
    const script = `
      import { createDeploymentStorage, restoreBackup } from './src/infra/backup/index.ts';
      await restoreBackup(createDeploymentStorage(process.argv[1], process.env), process.argv[2], () => process.kill(process.pid, 'SIGKILL'));`;
    expect(
      spawnSync(process.execPath, ['--eval', script, target.url, backup], { env: { PATH } }).signal,
    ).toBe('SIGKILL');
    if (engine === 'Postgres')
      await expect(openStore(target.url)).rejects.toThrow('restore into this database did not finish');
    else expect(JSON.stringify(await readTables(target.url))).not.toContain('A secret');

    await restoreStore({ ...target.storage, url: target.url }, backup, target === old ? undefined : old.url);
    await (await openStore(target.url)).close();
    expect(JSON.stringify(await readTables(target.url))).not.toContain('A secret');
    expect(globSync(`${target.folder}/*.restoring`)).toEqual([]);
  });

  it('follows a move to the database that has the later erasures', async () => {
    const { group, backUp, getDatabase } = await openInstallation('SQLite');
    const [source, moved] = [getDatabase(), await createEmptyDatabase(engine)];
    for (const name of ['Ana', 'Ben']) await saveDraft(group.join(name), `${name}’s secret.`);
    const [backup, ben] = [await backUp('backup'), await group.join('Ben').getLearnerId()];
    await eraseData(group.join('Ana'));
    await group.store.close();
    await copyStoreToDatabase(source.url, moved.url);
    const store = await openStore(moved.url);
    await store.learners.erase(ben, group.now).finally(store.close);
    const restore = (replacedUrl?: string) =>
      restoreStore({ ...source.storage, url: source.url }, backup, replacedUrl);
    expect(await restore()).toMatchObject({
      applied: { erasureCount: 1 },
      warnings: [expect.stringContaining('had been moved to')],
    });
    expect(await restore(moved.url)).toMatchObject({ applied: { erasureCount: 2 }, warnings: [] });
  });
});

it.each<[string, (file: string) => void]>([
  ['empty', truncateSync],
  ['overwritten', (file) => writeFileSync(file, 'damage'.repeat(1000))],
  ['cut short', (file) => truncateSync(file, 8192)],
])('restores over a file that is %s, and says that it could not be read', async (_state, damage) => {
  const { storage, url, file, folder } = await createUsedDatabase('SQLite', 'played-6.0');
  await createBackup(storage, join(folder, 'backup'), 0);
  damage(file);
  const damaged = readFileSync(file);
  const { warnings, replacedFolder } = await restoreStore({ ...storage, url }, join(folder, 'backup'));
  expect(warnings.join()).toContain('could not be read');
  expect(readFileSync(join(replacedFolder!, 'quorum.db'))).toEqual(damaged);
  expect((await readTables(url)).learners).toHaveLength(6);
});
