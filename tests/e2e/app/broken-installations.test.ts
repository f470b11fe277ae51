// @module-tag slow

import { spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { openCertificateKeyStore } from '../../../src/features/exam/store/key-store.ts';
import { isTransactionPooler } from '../../../src/infra/db/postgres/pooler.ts';
import { SqliteProcessLock } from '../../../src/infra/db/sqlite/process-lock.ts';
import type { HealthReport } from '../../../src/infra/ops/health.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  withPostgresClient,
} from '../../support/database/postgres.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import { BotProcess, findFreePort, runCliAsync } from '../../support/processes/process.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';

const root = mkdtempSync(join(tmpdir(), 'quorum-broken-'));
afterAll(() => rmSync(root, { recursive: true }));

async function storeCertificateAndLoseKey(folder: string): Promise<void> {
  const store = await openStore(`file:${join(folder, 'q.db')}`);
  const { id } = await store.learners.getOrCreate(
    { platform: 'page', workspaceId: 'page', id: 'ana', name: 'Ana' },
    1,
  );
  const { did } = await openCertificateKeyStore(store.certificateKeys).ensureSigningKey();
  await store.certificates.reserve(id, { code: 'c', scope: 'page:page', at: 1 });
  await store.certificates.saveCredential('c', JSON.stringify({ issuer: { id: did } }));
  expect(await store.certificates.hasAnySignedByOtherKey([did])).toBe(false);
  await store.certificateKeys.delete(did);
  await store.close();
}

it('reports a lost certificate key, a second process and revoked tokens, and keeps a public app closed', async () => {
  const folder = mkdtempSync(join(root, 'data-'));
  await storeCertificateAndLoseKey(folder);
  const [discord, slack] = [await startFakeDiscord(), await FakeSlackServer.start(manifestScopes)];
  const { env } = await BotProcess.createForPlatforms(join(folder, 'q.db'), discord, slack);
  const bot = new BotProcess({
    ...env,
    PUBLIC_URL: 'https://quorum.example.org',
    SECRET_KEY: 'key'.repeat(12),
  });
  onTestFinished(async () => void (await Promise.all([bot.kill(), discord.close(), slack.close()])));
  await bot.start();
  expect(bot.output).toContain('the key that signed some stored certificates is missing');
  expect(existsSync(join(folder, 'certificate-keys'))).toBe(false);
  for (const path of ['/', '/metrics', '/api/start']) expect((await fetch(bot.url + path)).status).toBe(403);

  const secondEnv = { DATABASE_URL: env.DATABASE_URL, PORT: String(await findFreePort()) };
  const [second, doctor] = await Promise.all([
    runCliAsync('start', [], secondEnv),
    runCliAsync('doctor', [], secondEnv),
  ]);
  expect([second.status, second.stderr]).toEqual([2, expect.stringContaining('another Quorum process')]);
  expect(doctor.stdout).toMatch(
    /^PROBLEM +keys +The key that signed.*SECRET_KEY is missing.*^PROBLEM +status +Another Quorum process/ms,
  );

  // Deleting the lock file lets a second process in, which the first one then notices.
  rmSync(join(folder, 'q.db.lock'));
  const intruder = new SqliteProcessLock(join(folder, 'q.db'));
  expect(intruder.tryAcquire()).toBe(true);
  slack.oauth.uninstall(slack.world);
  discord.fail({ method: 'GET', path: /\/users\/(@|%40)me$/, status: 401 });
  const getProblems = async () => ((await (await fetch(`${bot.url}/healthz`)).json()) as HealthReport).why;
  await expect.poll(getProblems).toEqual({
    certificates: expect.stringContaining('key'),
    database: expect.stringContaining('another Quorum process'),
    discord: expect.stringContaining('revoked'),
    slack: expect.stringContaining('revoked'),
  });
  expect(intruder.tryAcquire()).toBe(true);
});

it('lets MCP servers share a file with each other, but not with a bot', () => {
  const path = join(root, 'assistant.db');
  const locks = [true, true, false].map((isShared) => new SqliteProcessLock(path, { isShared }));
  expect(locks.map((lock) => lock.tryAcquire())).toEqual([true, true, false]);
});

const pgbouncer = ['/usr/sbin', ...(process.env.PATH ?? '').split(':')]
  .map((folder) => join(folder, 'pgbouncer'))
  .find(existsSync);

it('refuses PgBouncer in transaction mode, and accepts it in session mode', async ({ skip }) => {
  skip(isPostgresUnavailable || !pgbouncer, 'This test needs Postgres and PgBouncer.');
  const database = await createTestDatabase();
  const { hostname, port, pathname, username, password } = new URL(database.url);
  const target = `host=${hostname} port=${port} dbname=${pathname.slice(1)} user=${username} password=${password}`;
  const poolerPort = await findFreePort();
  const config = join(root, 'pgbouncer.ini');
  const lines = [
    '[databases]',
    ...['session', 'transaction', 'statement'].map((mode) => `${mode} = ${target} pool_mode=${mode}`),
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${poolerPort}`,
    'unix_socket_dir =',
    'auth_type = any',
  ];
  writeFileSync(config, lines.join('\n'));
  // PgBouncer refuses to run as root, so another user must be able to read its file, whatever the umask is.
  chmodSync(config, 0o644);
  chmodSync(root, 0o755);
  const pooler = spawn(pgbouncer!, [config], {
    stdio: 'ignore',
    ...(process.getuid?.() === 0 && { uid: 65534 }),
  });
  onTestFinished(async () => {
    pooler.kill('SIGKILL');
    await database.drop();
  });
  const getUrl = (mode: string) => `postgres://${username}@127.0.0.1:${poolerPort}/${mode}`;
  await expect.poll(() => withPostgresClient(getUrl('session'), async () => true)).toBe(true);
  const urls = [database.url, ...['session', 'transaction', 'statement'].map(getUrl)];
  expect(await Promise.all(urls.map(isTransactionPooler))).toEqual([false, false, true, true]);
  const env = { DATABASE_URL: getUrl('transaction') };
  const [start, doctor] = await Promise.all([
    runCliAsync('start', [], env, root),
    runCliAsync('doctor', [], env, root),
  ]);
  expect([start.status, start.stderr]).toEqual([2, expect.stringContaining('pool_mode = session')]);
  expect([doctor.status, doctor.stdout]).toEqual([1, expect.stringContaining('pooler in transaction mode')]);
});
