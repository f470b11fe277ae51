// @module-tag slow

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../support/discord/index.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { BotProcess } from '../../support/processes/process.ts';
import { createSlackTestChat, type SlackTestChat } from '../../support/slack/driver.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';
import { joinWebAppOverHttp } from '../../support/web/web-http-user.ts';

/**
 * Every acknowledged request is answered exactly once, no matter when the process exits. The process also
 * survives a disk that rejects writes.
 */
const folder = mkdtempSync(path.join(tmpdir(), 'quorum-restart-'));
const database = path.join(folder, 'quorum.db');
let discord: FakeDiscordServer;
let slack: SlackTestChat;
let quorum: BotProcess;
/** Everyone in a channel sees all answers, so this count accumulates across tests. */
let expectedAnswers = 0;

beforeAll(async () => {
  const server = await FakeSlackServer.start(manifestScopes);
  discord = await startFakeDiscord();
  quorum = await BotProcess.createForPlatforms(database, discord, server);
  slack = createSlackTestChat(server, { async close() {} } as PlatformAdapter, async () => {});
  await quorum.start();
});
afterAll(async () => {
  await quorum?.kill('SIGTERM');
  await slack?.close();
  await discord?.close();
  rmSync(folder, { recursive: true, force: true });
});

const SIMULATE_COMMAND = 'simulate raft preset=leader-crash seed=7';
const countRunMessages = (seen: readonly VisibleMessage[]) =>
  seen.filter((m) => m.buttons.includes('Key moment ⏭')).length;

const STOPS: [name: string, signal: NodeJS.Signals, delayMs: number, isLate?: true][] = [
  ['kill -9 while it is shown', 'SIGKILL', 500],
  ['kill -9 at once', 'SIGKILL', 0],
  ['kill -9 while it is drawn', 'SIGKILL', 100],
  ['being asked to stop', 'SIGTERM', 20],
  ['kill -9 while Slack looks at it', 'SIGKILL', 1600],
  // A Discord interaction token expires after 15 minutes, so the answer arrives as a separate message.
  ['kill -9 and a long pause', 'SIGKILL', 0, true],
];

it.each(STOPS)('answers exactly once after %s', async (name, signal, delayMs, isLate) => {
  const [ana, ben, cem] = [
    await joinWebAppOverHttp(quorum.url, name),
    discord.person(name),
    slack.person(name),
  ];
  const commandsSent = Promise.all([
    ana.sendWithRetry(`/${SIMULATE_COMMAND}`),
    ben.command(`/${SIMULATE_COMMAND}`),
    cem.mention(SIMULATE_COMMAND),
  ]);
  const isAcknowledged = () => [...discord.world.interactions.values()].at(-1)?.acked !== undefined;
  await expect.poll(isAcknowledged, { interval: 2 }).toBe(true);
  await sleep(delayMs);
  await quorum.kill(signal);
  if (isLate) discord.expireInteractions();
  await quorum.start();
  await commandsSent;
  const countAnswers = async () => [
    (await ana.listBotReplies()).length,
    countRunMessages(await ben.waitForMessages(() => true)),
    countRunMessages(await cem.waitForMessages(() => true)),
  ];
  expectedAnswers += 1;
  await expect.poll(countAnswers).toEqual([1, expectedAnswers, expectedAnswers]);
  await sleep(500);
  expect(await countAnswers()).toEqual([1, expectedAnswers, expectedAnswers]);
  if (!isLate) expect(ben.countLoadingMessages()).toBe(0);
});

it('does not resend a private answer or its file after it has reached the Slack direct message', async () => {
  const { server } = slack;
  const countPosts = () =>
    server.calls.filter(({ method, error }) => method === 'chat.postMessage' && !error).length;
  const [dee, before] = [slack.person('Dee'), countPosts()];
  const killed = new Promise((resolve) => {
    server.chooseFault = (method) =>
      void (method.endsWith('chat.getPermalink') && resolve(quorum.kill('SIGKILL')));
  });
  await dee.command('/privacy export');
  await killed;
  server.chooseFault = () => undefined;
  await quorum.start();
  await dee.waitForMessages(hasMessageMatching(/I sent you a/));
  expect(countPosts()).toBe(before + 1);
  const directChannel = server.world.im(dee.user.id).id;
  expect(
    server.world.messages.filter((m) => m.channel === directChannel).flatMap((m) => m.files),
  ).toHaveLength(1);
});

const LONG_RUN_COMMAND = '/simulate raft election set="duration=3600000 nodes=15 clients=9 think=fixed:1"';
const hasCancelButton = (m: VisibleMessage) => m.buttons.includes('Cancel');

it('does not resume a canceled run', async () => {
  const ben = discord.person('Ben');
  await ben.command(LONG_RUN_COMMAND);
  await ben.press(
    (await ben.waitForMessages((seen) => seen.some(hasCancelButton))).find(hasCancelButton)!,
    'Cancel',
  );
  await ben.waitForMessages(hasMessageMatching(/^Canceled/));
  await expect.poll(listPendingEvents).toEqual([]);
});

const hasMessageMatching = (pattern: RegExp) => (seen: readonly VisibleMessage[]) =>
  seen.some((m) => pattern.test(m.text));

/** Makes the kernel reject all of the bot's file writes, as a full disk would, or allows them again. */
const limitDiskWrites = (allowedWrites: 'nothing' | 'all') =>
  spawnSync('prlimit', [
    '--pid',
    String(quorum.pid),
    `--fsize=${allowedWrites === 'all' ? 'unlimited' : '1'}:unlimited`,
  ]);

it.skipIf(spawnSync('prlimit', ['--version']).error)(
  'keeps running while the disk rejects writes, reports the problem and recovers on its own (needs `prlimit`)',
  async () => {
    const [ana, ben] = [await joinWebAppOverHttp(quorum.url, 'Ana'), discord.person('Ben')];
    await ben.command('/settings set timezone=Europe/Lisbon');
    await ben.waitForMessages(hasMessageMatching(/Lisbon/));
    await ben.command(LONG_RUN_COMMAND);
    const run = (await ben.waitForMessages((seen) => seen.some(hasCancelButton))).find(hasCancelButton)!;
    expect(limitDiskWrites('nothing').status).toBe(0);
    // The request was stored when it arrived, but its answer cannot be stored.
    await ben.press(run, 'Cancel');
    await ben.waitForMessages((seen) => seen.some((m) => m.id === run.id && m.text === 'Canceled.'));
    const response = await ana.sendOnce('/help');
    expect(response.status).toBe(503);
    expect(await response.json()).toMatchObject({ error: expect.stringContaining('the disk'), retry: 10 });
    await ben.command('/help');
    await ben.waitForMessages(hasMessageMatching(/helps you prepare/));
    await ben.command('/settings set timezone=Europe/Madrid');
    await ben.waitForMessages(hasMessageMatching(/can’t save anything right now because the disk/));
    limitDiskWrites('all');
    await ben.command('/settings set timezone=Europe/Madrid');
    expect(hasMessageMatching(/Madrid/)(await ben.waitForMessages(hasMessageMatching(/Madrid/)))).toBe(true);
    expect((await ana.sendOnce('/help')).status).toBe(200);
    expect(quorum.output).toContain('"reason":"the disk');
    await expect.poll(listPendingEvents).toEqual([]);
  },
);

it('stays responsive while another program holds the database write lock, then completes its write', async () => {
  const ben = discord.person('Ben');
  const otherConnection = new Database(database);
  otherConnection.exec('begin immediate');
  await ben.command('/settings set timezone=Asia/Tokyo');
  const latenciesMs: number[] = [];
  for (let i = 0; i < 15; i++) {
    const start = performance.now();
    await fetch(`${quorum.url}/healthz`);
    latenciesMs.push(performance.now() - start);
    await sleep(50);
  }
  otherConnection.exec('commit');
  otherConnection.close();
  expect(hasMessageMatching(/Tokyo/)(await ben.waitForMessages(hasMessageMatching(/Tokyo/)))).toBe(true);
  // SQLite's own busy timeout would block the event loop. The median tolerates occasional stalls on a loaded
  // machine.
  expect(latenciesMs.sort((a, b) => a - b)[7]).toBeLessThan(1000);
});

/** Lists the inbox events that would be recovered after a restart. */
function listPendingEvents() {
  const db = new Database(database, { readonly: true });
  const rows = db.prepare('select key, "crashedAttemptCount" from inbox').all();
  db.close();
  return rows;
}

it('leaves no pending events or progress messages behind', async () => {
  await expect.poll(listPendingEvents).toEqual([]);
  const shown = slack.server.world.messages.filter((m) => !m.gone).map((m) => m.text);
  expect(shown.filter((messageText) => messageText.includes('Working on it'))).toEqual([]);
});
