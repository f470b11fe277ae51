// @module-tag slow

import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../support/discord/index.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { BotProcess, getQuorumMain } from '../../support/processes/process.ts';
import { createSlackTestChat } from '../../support/slack/driver.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';

/**
 * Starts the real bot in a folder that an earlier version left world-readable and that also contains
 * unrelated files.
 */
const folder = mkdtempSync(join(tmpdir(), 'quorum-owner-'));
const resolvePath = (name: string) => join(folder, name);
let quorum: BotProcess;
let discord: FakeDiscordServer;
let slack: FakeSlackServer;
beforeAll(async () => {
  mkdirSync(resolvePath('certificate-keys'));
  for (const name of ['q.db', 'notes.txt']) writeFileSync(resolvePath(name), '');
  for (const name of ['q.db', 'notes.txt', 'certificate-keys', '.']) chmodSync(resolvePath(name), 0o755);
  symlinkSync(resolvePath('notes.txt'), resolvePath('certificate-keys/link'));
  [discord, slack] = await Promise.all([startFakeDiscord(), FakeSlackServer.start(manifestScopes)]);
  quorum = await BotProcess.createForPlatforms(resolvePath('q.db'), discord, slack);
  await quorum.start();
  await vi.waitUntil(() => readdirSync(folder, { recursive: true }).join().includes('nightly'), 30_000);
});
afterAll(async () => {
  await quorum.kill();
  await Promise.all([discord.close(), slack.close()]);
  rmSync(folder, { recursive: true });
});

it('prevents other accounts from reading new and existing files of the bot and its tools [DATA-1]', () => {
  execFileSync(process.execPath, [
    getQuorumMain(),
    'simulate',
    'lock',
    '--format',
    'json',
    '--out',
    resolvePath('run.json'),
  ]);
  const names = ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })];
  expect(names).toEqual(
    expect.arrayContaining(['q.db-wal', 'run.json', expect.stringMatching(/nightly\/quorum\.db/)]),
  );
  expect(names.filter((name) => statSync(resolvePath(name)).mode & 0o077).sort()).toEqual([
    '.',
    'certificate-keys/link',
    'notes.txt',
  ]);
});

it('sends a data export only to its owner, whether it is requested by command or in a channel [DATA-2]', async () => {
  const filterExports = (seen: readonly VisibleMessage[]) =>
    seen.filter(({ text }) => text.includes('all of your data'));
  const chats = [discord, createSlackTestChat(slack, {} as PlatformAdapter, async () => {})].map(
    async (chat) => {
      const [ana, ben] = [chat.person('Ana'), chat.person('Ben')];
      await ana.command('/privacy export');
      await ana.mention('privacy export');
      const anaExports = filterExports(await ana.waitForMessages((seen) => filterExports(seen).length === 2));
      expect(anaExports.map((message) => message.private)).toEqual([true, true]);
      expect(await ben.waitForMessages(() => true)).toEqual([]);
    },
  );
  await Promise.all(chats);
});
