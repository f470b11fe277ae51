import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, it, onTestFinished } from 'vitest';
import { loadCookieSecret } from '../../../../adapters/web/cookie-secret.ts';
import { openStore } from '../../../../src/app/store/index.ts';
import { WEB_RETENTION_LIMITS } from '../../../../src/chat/web-store.ts';
import { silentLog } from '../../../support/runner/log.ts';

async function openEmptyStore() {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-web-'));
  const file = join(folder, 'q.db');
  const { webChat, close } = await openStore(`file:${file}`);
  onTestFinished(() => close().then(() => rmSync(folder, { recursive: true })));
  return { file, page: webChat };
}

it('evicts the oldest images when storage is full', async () => {
  const { file, page } = await openEmptyStore();
  const putImage = (at: number) =>
    page.putFile({ key: `${at}`, name: 'a.png', mime: 'image/png', bytes: Buffer.of(1), at });
  for (const at of [1, 2]) await putImage(at);
  new Database(file).exec(`update web_files set size = ${WEB_RETENTION_LIMITS.bytes / 2}`).close();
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
