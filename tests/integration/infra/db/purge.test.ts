// @module-tag slow

/** Searches the bytes of a live SQLite file and its log for what was deleted. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createRandomStream } from '@quorum/sim';
import Database from 'better-sqlite3';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { createInbox } from '../../../../src/pipeline/inbox.ts';
import { createChatUser } from '../../../support/database/store.ts';
import { createEmptyDatabase, createUsedDatabase } from '../../../support/database/used-database.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, eraseData } from '../../../support/group/steps.ts';
import { silentLog } from '../../../support/runner/log.ts';
import { joinWebAppOverHttp } from '../../../support/web/web-http-user.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';

/** Another process reads them, because closing a file here would release this process's locks on it. */
const readBytes = (file: string) =>
  execFileSync('cat', [file, `${file}-wal`], { encoding: 'latin1', maxBuffer: Infinity });
const search = (file: string, pattern: RegExp) => pattern.exec(readBytes(file))?.[0];

async function openGroup() {
  const { url, file } = await createEmptyDatabase('SQLite');
  return { file, group: await TestGroup.open({ store: await openStore(url) }) };
}

const writeStory = (member: Member, text = 'A secret.') =>
  member.callEndpoint('mock/write-story', { title: 'A story', text, principles: ['Ownership'] });

it('keeps neither the name nor the text of a member who has erased their data in chat [DATA-12]', async () => {
  const { group, file } = await openGroup();
  const { bot, store } = group;
  const inbox = createInbox({ store, now: () => group.now, log: silentLog });
  const web = await startTestWebApp({ bot, inbox, store: store.webChat });
  onTestFinished(web.close);
  const zelda = await joinWebAppOverHttp(web.url, 'Zeldina', 'general');
  await zelda.sendOnce('/privacy erase');
  const warning = await vi.waitUntil(
    async () => (await zelda.messages()).find(({ from }) => from.bot),
    30_000,
  );
  await writeStory(group.join('Zeldina', { id: warning.to }, { platform: 'page' }), 'A secret. '.repeat(100));
  expect([search(file, /Zeldina/), search(file, /A secret/)]).toEqual(['Zeldina', 'A secret']);
  await zelda.press(warning.id, /privacy:erased[^"]*/.exec(JSON.stringify(warning))![0]);
  await vi.waitUntil(async () => (await store.webChat.listMembers()).length === 0, 30_000);
  await web.close();
  expect(search(file, /Zeldina|A secret/)).toBeUndefined();
});

const DRAFT = { name: 'judge/payments', version: 'v1', replaces: [] };
const saveDraft = (ana: Member) => ana.callEndpoint('settings/save-draft', { ...DRAFT, text: 'A secret.' });

async function writeAnswer(ana: Member): Promise<void> {
  await ana.run('/daily post at=09:00 timezone=UTC content=season');
  await ana.group.advance({ hours: 2 });
  await answerPost(ana);
  await ana.fill('Say it in two sentences', { answer: 'A secret.', audience: 'me' });
}

type Step = (ana: Member) => Promise<unknown>;

it.each<[string, Step, Step]>([
  ['story', writeStory, (ana) => ana.callEndpoint('mock/delete-story', { id: 1 })],
  ['answer', writeAnswer, (ana) => ana.press('Delete mine')],
  ['draft', saveDraft, (ana) => ana.callEndpoint('settings/save-draft', DRAFT)],
  ['set of drafts', saveDraft, (ana) => ana.callEndpoint('settings/delete-drafts')],
])('keeps nothing of a deleted %s', async (_kind, write, remove) => {
  const { group, file } = await openGroup();
  const ana = group.join('Ana', { isManager: true });
  await write(ana);
  expect(search(file, /A secret/)).toBeDefined();
  await remove(ana);
  expect(search(file, /A secret/)).toBeUndefined();
});

it('finishes once another process, such as a backup, has stopped reading', async () => {
  const { group, file } = await openGroup();
  await writeStory(group.join('Zeldina'));
  const script = `const db = new (require('better-sqlite3'))(process.argv[1], { readonly: true });
    db.exec('begin; select * from learners');
    process.stdin.on('data', () => db.exec('commit'));
    console.log('reading');`;
  const reader = spawn(process.execPath, ['--input-type=commonjs', '--eval', script, file]);
  onTestFinished(() => void reader.kill());
  await once(reader.stdout, 'data');
  expect(await eraseData(group.join('Zeldina'))).toContain('has been erased');
  expect(search(file, /A secret/)).toBeDefined();
  reader.stdin.write('done');
  await expect.poll(() => search(file, /Zeldina|A secret/), { timeout: 30_000 }).toBeUndefined();
});

it('leaves no copy of a row in a page that it was moved out of', async () => {
  const { url, file } = await createEmptyDatabase('SQLite');
  const store = await openStore(url);
  onTestFinished(store.close);
  const ids: number[] = [];
  for (let i = 0; i < 30; i++) ids.push((await store.learners.getOrCreate(createChatUser(`M${i}`), 0)).id);
  const random = createRandomStream(1, 'drafts');
  const pick = (count: number) => Math.floor(random() * count);
  await store.transaction(async () => {
    for (let i = 0; i < 2000; i++) {
      const id = ids[pick(ids.length)]!;
      const text = `<secret ${id}>`.repeat(1 + pick(60));
      await store.drafts.save(id, { name: `d${pick(20)}`, version: 'v', replaces: [], text }, 0);
    }
  });
  for (const id of ids) {
    await store.learners.erase(id, 1);
    expect(search(file, new RegExp(`<secret ${id}>`))).toBeUndefined();
  }
});

it('vacuums what 6.0 left in the file, and only once', async () => {
  const { url, file } = await createUsedDatabase('SQLite', 'played-6.0');
  const leaveDeletedRow = () =>
    new Database(file)
      .exec(`insert into deliveries values ('${'A secret. '.repeat(9000)}', 0); delete from deliveries`)
      .close();
  const isKeptByStart = async () => {
    leaveDeletedRow();
    await (await openStore(url)).close();
    return readFileSync(file).includes('A secret');
  };
  expect([await isKeptByStart(), await isKeptByStart()]).toEqual([false, true]);
});
