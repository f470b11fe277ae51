import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../support/discord/index.ts';
import type { TestChat, TestChatUser, VisibleMessage } from '../../support/platforms/test-chat.ts';
import { BotProcess, getQuorumMain } from '../../support/processes/process.ts';
import { chooseSweepSize, sampleSweep } from '../../support/runner/sweep.ts';
import { createSlackTestChat } from '../../support/slack/driver.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';
import {
  type BrowserFixture,
  createBrowserFixture,
  createWebTestChat as pageChat,
} from '../../support/web/web-driver.ts';

/**
 * Runs the whole bot as one process that serves a browser, Discord and Slack at once, including kills and
 * restarts.
 */
describe('one process on three platforms', { tags: 'browser' }, () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-spine-'));
  const database = path.join(folder, 'quorum.db');
  let discord: FakeDiscordServer;
  let slack: FakeSlackServer;
  let quorum: BotProcess;
  let browser: BrowserFixture;
  const users: Record<string, TestChatUser> = {};
  const chatsToClose: TestChat[] = [];

  beforeAll(async () => {
    [discord, slack, browser] = await Promise.all([
      startFakeDiscord(),
      FakeSlackServer.start(manifestScopes),
      createBrowserFixture(),
    ]);
    quorum = await BotProcess.createForPlatforms(database, discord, slack);
    await quorum.start();
    // A test driver closes its adapter, but these adapters belong to the bot's process. The drivers get a
    // stub instead.
    const externalAdapter = { url: quorum.url, async close() {} } as unknown as PlatformAdapter & {
      url: string;
    };
    const page = pageChat(browser, externalAdapter);
    const slackDriver = createSlackTestChat(slack, externalAdapter, async () => {});
    chatsToClose.push(page, slackDriver);
    users.page = page.person('Ana');
    users.discord = discord.person('Ana');
    users.slack = slackDriver.person('Ana');
  });

  afterAll(async () => {
    await quorum?.kill('SIGTERM');
    for (const chat of chatsToClose) await chat.close();
    await browser?.close();
    await discord?.close();
    rmSync(folder, { recursive: true, force: true });
  });

  const platforms = ['page', 'discord', 'slack'] as const;
  const listImages = (seen: readonly VisibleMessage[]) => seen.flatMap((m) => m.images);
  const runOnEveryPlatform = <T>(action: (user: TestChatUser, platform: string) => Promise<T>) =>
    Promise.all(platforms.map((p) => action(users[p]!, p)));
  const findLastWithButton = (seen: readonly VisibleMessage[], label: string) =>
    seen.filter((m) => m.buttons.includes(label)).at(-1);

  it('answers /simulate with the same image on every platform, with the story as alt text and no passed checks', async () => {
    const shown = await runOnEveryPlatform(async (user) => {
      await user.command('/simulate raft preset=leader-crash seed=7');
      return user.waitForMessages(
        (s) => listImages(s).length === 1 && findLastWithButton(s, 'Key moment ⏭') !== undefined,
      );
    });
    const [first, ...others] = shown.map((seen) => listImages(seen)[0]!);
    expect(Buffer.from(first!.bytes).subarray(1, 4).toString()).toBe('PNG');
    for (const other of others) {
      expect(Buffer.from(other.bytes).equals(Buffer.from(first!.bytes))).toBe(true);
      expect(other.alt.slice(0, 300)).toBe(first!.alt.slice(0, 300));
    }
    expect(first!.alt).toMatch(/starts an election|crash/);
    for (const seen of shown) expect(seen.map((m) => m.text).join('\n')).not.toMatch(/checks passed/);
  });

  it('has no example group, because it serves a real one', async () => {
    expect((await fetch(`${quorum.url}/example/open`, { method: 'POST' })).status).toBe(404);
  });

  it('privately rejects an unknown scenario and suggests the closest match', async () => {
    await runOnEveryPlatform(async (user, platform) => {
      await user.command('/simulate rfat');
      const seen = await user.waitForMessages((s) =>
        s.some((m) => m.text.includes('Did you mean one of these')),
      );
      expect(seen.find((m) => m.text.includes('Did you mean one of these'))?.private, platform).toBe(true);
    });
  });

  describe('after kill -9 in the middle of a quiz', () => {
    const isQuestion = (m: VisibleMessage) => m.buttons.includes('A');
    const isScored = (m: VisibleMessage) => /Correct\.|Partially correct\.|Incorrect\./.test(m.text);
    const waitForMessages = async (predicate: (m: VisibleMessage) => boolean, minCount = 0) =>
      (await users.discord!.waitForMessages((s) => s.filter(predicate).length >= minCount)).filter(predicate);

    beforeAll(async () => {
      const user = users.discord!;
      const kills = chooseSweepSize({ quick: 1, full: 3 });
      // At this topic and level, generated questions are always multiple choice, regardless of what the bank
      // contains.
      for (let n = 1; n <= 3 * kills; n++) {
        await user.command('/quiz topic=consistency level=3 from=runs count=1');
        await waitForMessages(isQuestion, n);
      }
      const unanswered = await waitForMessages(isQuestion);
      while (unanswered.length > 0) {
        // Only the first of the three answers is awaited, so the kill interrupts the others at an arbitrary
        // point.
        const batch = unanswered.splice(0, 3);
        for (const question of batch) await user.press(question, 'A');
        await waitForMessages((m) => isScored(m) && batch.some(({ id }) => id === m.id), 1);
        await quorum.kill();
        await quorum.start();
      }
    });

    it('has stored every acknowledged answer exactly once', async () => {
      const seen = (await waitForMessages(isScored)).length;
      const db = new Database(database, { readonly: true });
      const rows = db
        .prepare('select count(*) as n, count(distinct eventKey) as events from reviews')
        .get() as {
        n: number;
        events: number;
      };
      db.close();
      expect(seen).toBeGreaterThan(0);
      expect(rows.n).toBeGreaterThanOrEqual(seen);
      expect(rows.events).toBe(rows.n);
    });

    it('steps and reseeds a run from an old message', async () => {
      await runOnEveryPlatform(async (user, platform) => {
        const old = findLastWithButton(
          await user.waitForMessages((s) => findLastWithButton(s, 'Key moment ⏭') !== undefined),
          'Key moment ⏭',
        )!;
        const before = listImages([old])[0]!;
        await user.press(old, 'Key moment ⏭');
        const stepped = findLastWithButton(
          await user.waitForMessages((s) => findLastWithButton(s, 'Break something here') !== undefined),
          'Break something here',
        )!;
        expect(stepped.private, platform).toBe(true);
        const after = listImages([stepped])[0]!;
        expect(Buffer.from(after.bytes).equals(Buffer.from(before.bytes)), platform).toBe(false);
        await user.press(old, 'Details');
        const seen = await user.waitForMessages((s) => findLastWithButton(s, 'New seed') !== undefined);
        await user.press(findLastWithButton(seen, 'New seed')!, 'New seed');
        await user.waitForMessages(
          (s) => listImages(s.filter((m) => m.buttons[0] === 'Key moment ⏭')).length === 2,
        );
      });
    });
  });

  it('opens the lesson page for a run and turns pages within one private message', async () => {
    await runOnEveryPlatform(async (user, platform) => {
      const run = findLastWithButton(
        await user.waitForMessages((s) => findLastWithButton(s, 'Lesson') !== undefined),
        'Lesson',
      )!;
      await user.press(run, 'Lesson');
      const matchLessonPage = (n: number) => (m: VisibleMessage) => m.text.includes(`page ${n} of`);
      const first = (await user.waitForMessages((s) => s.some(matchLessonPage(2)))).find(matchLessonPage(2))!;
      expect(first.private, platform).toBe(true);
      await user.press(first, 'Next ▶');
      const seen = await user.waitForMessages(
        (s) => s.some(matchLessonPage(3)) && !s.some(matchLessonPage(2)),
      );
      // On Slack, a page with a new image replaces the message instead of editing it.
      expect(seen.find(matchLessonPage(3))?.id === first.id, platform).toBe(platform !== 'slack');
    });
  });

  const INVALID_SETTINGS: [Record<string, string>, RegExp][] = [
    [{ PORT: 'abc' }, /^PORT must be a port/],
    [{ DATABASE_URL: 'mysql://x' }, /^DATABASE_URL must be/],
    [{ HOST: '0.0.0.0' }, /^WEB_TOKEN is missing/],
    [{ SLACK_CLIENT_ID: '1.2', SLACK_CLIENT_SECRET: 'secret' }, /^SECRET_KEY is missing/],
    [{ SLACK_CLIENT_ID: '1.2', SLACK_BOT_TOKEN: 'xoxb-secret' }, /^Set either SLACK_BOT_TOKEN/],
    [{ SLACK_BOT_TOKEN: 'xoxb-secret' }, /^SLACK_BOT_TOKEN requires/],
    [{ DISCORD_SHARDS: '5-3/2' }, /^DISCORD_SHARDS must/],
    [{ LOG_LEVEL: 'loud' }, /^LOG_LEVEL must be one of/],
  ];

  it.each(sampleSweep(INVALID_SETTINGS, 2))('refuses to start with a one-line error for %j', (env, line) => {
    const { status, stderr } = spawnSync(process.execPath, [getQuorumMain(), 'start'], {
      env: { PATH: process.env.PATH, ...env },
      encoding: 'utf8',
    });
    expect(status).toBe(2);
    expect(stderr).toMatch(line);
    expect(stderr.trim().split('\n')).toHaveLength(1);
    expect(stderr).not.toContain('secret');
  });
});
