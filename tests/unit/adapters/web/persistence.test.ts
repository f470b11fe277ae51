import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, it, onTestFinished } from 'vitest';
import { loadCookieSecret } from '../../../../adapters/web/cookie-secret.ts';
import { openStore } from '../../../../src/app/store/index.ts';
import { copyStoreToDatabase } from '../../../../src/app/store/move.ts';
import { WEB_RETENTION_LIMITS } from '../../../../src/chat/web-store.ts';
import { importAndDeleteLegacyWebFiles } from '../../../../src/infra/db/legacy-web-import.ts';
import { silentLog } from '../../../support/log.ts';

const SECRET = 's'.repeat(64);
const LEGACY_DATABASE_SQL = `
  create table page_messages (seq, id, rev, channel, thread, owner, author, once, marker, replies, body);
  create table page_channels (name, position);
  create table page_images (key, owner, name, mime, bytes, at);
  insert into page_messages values
    (7, 'root', 3, 'paxos', null, null, 'quorum', null, 'day', 1, '{"from":{"id":"quorum","bot":true},"title":"Why?","edited":true}'),
    (9, 'below', 1, 'paxos', 'root', 'ana', 'ana', 'ana:1', null, 0, '{"from":{"id":"ana","name":"Ana"},"typed":"hi"}');
  insert into page_channels values ('paxos', 1);
  insert into page_images values ('k', 'ana', 'a.png', 'image/png', x'00ff', 1);`;

async function openEmptyStore() {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-earlier-'));
  const file = join(folder, 'q.db');
  const { webChat, close } = await openStore(`file:${file}`);
  onTestFinished(() => close().then(() => rmSync(folder, { recursive: true })));
  return { folder, file, url: `file:${file}`, page: webChat };
}

it('imports the legacy web database, even after an interrupted first attempt', async () => {
  const { folder, url, page } = await openEmptyStore();
  new Database(join(folder, 'page.db')).exec(LEGACY_DATABASE_SQL).close();
  writeFileSync(join(folder, 'page-secret'), SECRET);
  expect(
    await importAndDeleteLegacyWebFiles(url, { ...page, getOrCreateSecret: async () => 'another' }),
  ).toBe('other-installation');
  const addChannel = () => Promise.reject(Object.assign(new Error(), { code: 'SQLITE_FULL' }));
  await expect(importAndDeleteLegacyWebFiles(url, { ...page, addChannel })).rejects.toThrow(
    'the disk is full. No data was lost',
  );
  expect(await importAndDeleteLegacyWebFiles(url, page)).toBe('imported');
  expect(readdirSync(folder).join()).not.toContain('page');
  expect([await page.getOrCreateSecret('new'), await page.listChannels()]).toEqual([SECRET, ['paxos']]);
  expect(await page.findByDedupeKey('paxos', undefined, 'day')).toMatchObject({
    id: 'root',
    seq: 7,
    rev: 3,
    edited: true,
    replies: { title: 'Why?', count: 1 },
  });
  expect(await page.exportUserMessages('ana')).toEqual([await page.findByIdempotencyKey('ana:1')]);
  expect(await page.get('below')).toMatchObject({ thread: 'root', to: 'ana', typed: 'hi' });
  expect(await page.getFile('k')).toMatchObject({ onlyUserId: 'ana', bytes: Buffer.from([0, 255]) });
  expect((await page.assignName('newcomer', 'Ana')).name).toBe('Ana (2)');
});

it('includes the legacy web database when migrating to another database without starting first', {
  tags: 'slow',
}, async () => {
  const { folder } = await openEmptyStore();
  const [from, to] = [`file:${folder}/from.db`, `file:${folder}/elsewhere/to.db`];
  await (await openStore(from)).close();
  new Database(join(folder, 'page.db')).exec(LEGACY_DATABASE_SQL).close();
  expect(await copyStoreToDatabase(from, to)).toContainEqual(
    expect.objectContaining({ table: 'page_messages', rowCount: 2 }),
  );
});

it('evicts the oldest images when storage is full', async () => {
  const { file, page } = await openEmptyStore();
  const putImage = (at: number) =>
    page.putFile({ key: `${at}`, name: 'a.png', mime: 'image/png', bytes: Buffer.of(1), at });
  for (const at of [1, 2]) await putImage(at);
  new Database(file).exec(`update page_files set size = ${WEB_RETENTION_LIMITS.bytes / 2}`).close();
  await putImage(3);
  expect(await Promise.all(['1', '2', '3'].map(async (key) => (await page.getFile(key))?.at))).toEqual([
    undefined,
    2,
    3,
  ]);
});

it('encrypts the cookie secret and keeps it through a key rotation, unless its key is lost [DATA-5]', async () => {
  const { page: store } = await openEmptyStore();
  const load = (secretKey?: string, fallbackKey?: string) =>
    loadCookieSecret({ store, log: silentLog, secretKey, fallbackKey });
  const secret = await load();
  expect(await load('old')).toBe(secret);
  expect(await store.getOrCreateSecret('')).not.toContain(secret);
  await expect(load()).rejects.toThrow(/^SECRET_KEY is missing/);
  await expect(load('new')).rejects.toThrow(/^SECRET_KEY is not the key .*SECRET_KEY_FALLBACK/);
  expect([await load('new', 'old'), await load('new'), await load('new', 'lost')]).toEqual([
    secret,
    secret,
    secret,
  ]);
  const replacements = new Set(await Promise.all([load('third', 'lost'), load('third', 'lost')]));
  expect([...replacements]).toEqual([await load('third')]);
  expect(replacements).not.toContain(secret);
});
