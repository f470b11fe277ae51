import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { openCertificateKeyStore } from '../../../../src/features/exam/store/key-store.ts';
import { openStore } from '../../../support/database/engine.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';

describe.each(['SQLite', 'Postgres'])('certificate keys on %s', (engine) => {
  beforeEach(({ skip }) => skip(engine === 'Postgres' && isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE));

  async function createInstallation() {
    const folder = mkdtempSync(join(tmpdir(), 'quorum-keys-'));
    const postgres = engine === 'Postgres' ? await createTestDatabase() : undefined;
    const store = await openStore(postgres?.url ?? `file:${folder}/q.db`);
    onTestFinished(async () => {
      await store.close();
      await postgres?.drop();
      rmSync(folder, { recursive: true });
    });
    const open = (secretKey?: string, fallbackKey?: string) =>
      openCertificateKeyStore(store.certificateKeys, { secretKey, fallbackKey });
    return { folder, store, open };
  }

  it('keeps one key while a secret is set, mistyped, rotated, lost and found', async () => {
    const { folder, store, open } = await createInstallation();
    await Promise.all([1, 2, 3].map(() => open().ensureSigningKey()));
    const [plain, ...others] = await store.certificateKeys.list();
    expect(others).toEqual([]);
    const { did, privateKey } = plain!;
    // A row that shrinks leaves its old version in the free part of its page.
    for (const length of [3000, 1])
      await open().saveStatusLists(did, {
        url: 'x'.repeat(length),
        lastSerial: 1,
        revokedCount: 0,
        documents: [],
      });
    await open('a').encryptKeys();
    const encrypted = await store.certificateKeys.list();
    const contents = [
      JSON.stringify(encrypted),
      ...globSync(`${folder}/*`).map((file) => readFileSync(file)),
    ];
    expect(contents.some((content) => content.includes(privateKey.split('\n')[1]!))).toBe(false);

    await expect(open().ensureSigningKey()).rejects.toThrow(/^SECRET_KEY is missing/);
    await expect(open('typo').rotateKey()).rejects.toThrow(/^SECRET_KEY is not the key/);
    expect(await store.certificateKeys.list()).toEqual(encrypted);
    await open('b', 'a').encryptKeys();
    expect((await open('b').ensureSigningKey()).did).toBe(did);

    const successor = await open('c', 'lost').ensureSigningKey();
    await open('c').assertSecretFits();
    expect(await open('c').listKeys()).toMatchObject([
      { did, privateKey: undefined },
      { did: successor.did },
    ]);
    await open('c', 'b').encryptKeys();
    expect((await open('c').listKeys())[0]!.privateKey).toBeDefined();
  });
});
