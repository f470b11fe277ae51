// @module-tag slow
// @module-tag browser

/** Follows Open in browser from the real Discord and Slack clients, through the bot's own process, into a browser. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { startFromLobby } from '../../support/app/interviews.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import type { TestChatUser, VisibleMessage } from '../../support/platforms/test-chat.ts';
import { BotProcess } from '../../support/processes/process.ts';
import { createSlackTestChat } from '../../support/slack/driver.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';
import { launchBrowser } from '../../support/web/browser.ts';

const WEB_TOKEN = 'the-access-token';
const LABEL = 'Open in browser';

/** Runs a command, presses its button, and returns the private reply with the link. */
async function pressOpenInBrowser(user: TestChatUser, line: string): Promise<VisibleMessage> {
  const seen = new Set((await user.waitForMessages(() => true)).map(({ id }) => id));
  const waitForNew = async (isMatch: (message: VisibleMessage) => boolean) => {
    const find = (messages: readonly VisibleMessage[]) =>
      messages.find((one) => !seen.has(one.id) && isMatch(one));
    return find(await user.waitForMessages((messages) => find(messages) !== undefined))!;
  };
  await user.command(line);
  await user.press(await waitForNew(({ buttons }) => buttons.includes(LABEL)), LABEL);
  const reply = await waitForNew(({ text }) => text.includes('Open Quorum'));
  expect(reply.private).toBe(true);
  return reply;
}

const continueAs = (page: Page, name: string) =>
  page.getByRole('button', { name: `Continue as ${name}` }).click();

it('signs in from Discord and Slack, on the page that was asked for [LINK-2] [LINK-9]', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-sign-in-'));
  const [discord, slack, browser] = await Promise.all([
    startFakeDiscord(),
    FakeSlackServer.start(manifestScopes),
    launchBrowser(),
  ]);
  const { env, url } = await BotProcess.createForPlatforms(path.join(folder, 'quorum.db'), discord, slack);
  const quorum = new BotProcess({ ...env, PUBLIC_URL: url, WEB_TOKEN });
  // The adapter belongs to the bot's process, so the driver gets a stub.
  const slackChat = createSlackTestChat(slack, { async close() {} } as PlatformAdapter, async () => {});
  onTestFinished(async () => {
    await quorum.kill('SIGTERM');
    for (const resource of [slackChat, browser, discord]) await resource.close();
    rmSync(folder, { recursive: true, force: true });
  });
  await quorum.start();
  const [ana, ben] = [discord.person('Ana'), slackChat.person('Ben')];
  const requestLink = async (user: TestChatUser, line: string) => {
    const { id, text } = await pressOpenInBrowser(user, line);
    // Slack shows only a link's label.
    const source =
      user === ben ? JSON.stringify(slack.world.messages.find(({ ts }) => ts === id)?.blocks) : text;
    return /http:[^#]+#[0-9a-f]{64}/.exec(source)![0];
  };
  const page = await browser.newPage();
  page.setDefaultTimeout(20_000);

  const first = await requestLink(ana, '/design submit problem=tutorial-1-tables');
  await page.goto(first);
  await continueAs(page, 'Ana');
  await page.waitForURL(`${url}/problems/tutorial-1-tables`);
  await page.getByRole('button', { name: 'Ana: your account' }).waitFor();

  // A browser that is already signed in as the link's owner needs no click.
  await page.goto(await requestLink(ana, '/learn raft'));
  await page.waitForURL(/\/learn\/raft#./);
  await page.goto(await requestLink(ana, '/exercise show id=leader-election'));
  await page.waitForURL(`${url}/exercises/leader-election`);

  await ben.command('/mock start problem=payments');
  await startFromLobby(ben, 'Ben');
  await ben.waitForMessages((all) => all.some(({ text }) => text.includes('interview takes')));
  await page.goto(await requestLink(ben, '/mock status'));
  await page.getByText('signed in to another account, as Ana').waitFor();
  await continueAs(page, 'Ben');
  await page.getByRole('heading', { name: 'The conversation is in Slack' }).waitFor();
  await page.getByRole('button', { name: 'Ben: your account' }).click();
  await page.getByRole('button', { name: 'Sign out' }).click();
  await page.getByLabel('Access token').waitFor();

  await page.goto(first);
  await page.getByText('This link has expired').waitFor();

  const ofFormerMembers = {
    Ana: await requestLink(ana, '/learn raft'),
    Ben: await requestLink(ben, '/learn raft'),
  };
  discord.world.home.members.delete(ana.id);
  for (const user of slack.world.users.values()) if (user.name === 'Ben') user.deactivated = true;
  for (const [name, link] of Object.entries(ofFormerMembers)) {
    await page.goto(link);
    await continueAs(page, name);
    await page.getByText('This link has expired').waitFor();
  }
  expect(quorum.output).not.toContain(new URL(first).hash.slice(1));
});
