import { onTestFinished, TestRunner } from 'vitest';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import type { Bot } from '../../../src/chat/adapter.ts';
import { startFakeDiscord } from '../discord/index.ts';
import { silentLog } from '../runner/log.ts';
import { startSlackOverSocket } from '../slack/start.ts';
import { BROWSER_REQUIRED_MESSAGE, isBrowserUnavailable } from '../web/installed-browser.ts';
import { createBrowserFixture, createWebTestChat } from '../web/web-driver.ts';
import type { TestChat } from './test-chat.ts';

/** Functions that connect a bot to each platform's real client library for the duration of a test. */
export const platformStarters: Record<string, (bot: Bot) => Promise<TestChat>> = {
  async Discord(bot) {
    const server = await startFakeDiscord();
    onTestFinished(() => server.close());
    const { apiUrl, token, guildId } = server;
    const adapter = await startDiscordAdapter({ bot, log: silentLog, token, apiUrl, guildId });
    return { adapter, person: (name) => server.person(name), close: () => adapter.close() };
  },
  Slack: startSlackOverSocket,
  async 'the web app'(bot) {
    // These tests can't have the `browser` tag, because they share their definition with the other platforms.
    TestRunner.getCurrentTest()?.context.skip(isBrowserUnavailable, BROWSER_REQUIRED_MESSAGE);
    const browser = await createBrowserFixture();
    onTestFinished(() => browser.close());
    return createWebTestChat(browser, await browser.serve(bot));
  },
};
