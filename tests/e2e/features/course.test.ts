// @module-tag slow

import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { expandReply } from '../../support/app/replies.ts';
import type { TestCore } from '../../support/app/test-app.ts';
import { createGradingTestApp } from '../../support/grader/grading.ts';
import { run } from '../../support/platforms/guest-bot.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { startSlackOverSocket } from '../../support/slack/start.ts';
import {
  createBrowserFixture,
  getComposer,
  openUserPage,
  sendComposerMessage,
} from '../../support/web/web-driver.ts';

let site: TestCore;
beforeAll(async () => {
  site = await createGradingTestApp({});
});
afterAll(async () => {
  await site.close();
  expect(site.errors).toEqual([]);
});
const POLL_OPTIONS = { timeout: 60_000 };

it.each(['Discord', 'Slack'])(
  'follows a command link, runs a lesson simulation and answers a question with an experiment on %s',
  async (platform) => {
    const platformChat = await platformStarters[platform]!(site.bot);
    onTestFinished(() => platformChat.close());
    const ana = platformChat.person('Ana');
    const waitForText = async (expectedText: string, imageCount = 0) => {
      const isMatch = (m: VisibleMessage) => m.text.includes(expectedText) && m.images.length === imageCount;
      return (await ana.waitForMessages((seen) => seen.some(isMatch))).findLast(isMatch)!;
    };
    await ana.command('/help');
    await waitForText('helps you prepare');
    await ana.command('/help learn');
    await ana.press(await waitForText('Examples'), platform === 'Slack' ? '/quorum learn' : '/learn');
    await ana.choose(await waitForText('Your course'), ['patterns']);
    await waitForText('lessons read');
    await ana.command('/learn consensus');
    await ana.press(await waitForText('Paxos'), 'Raft');
    await ana.press(await waitForText('page 1 of'), 'Next ▶');
    expect(await waitForText('page 2 of', 1)).toMatchObject({
      private: true,
      images: [{ name: 'raft-leader-crash.png' }],
    });

    await ana.mention('can a Raft leader return stale data?');
    const answer = await waitForText('deposed leader', 1);
    expect(answer).toMatchObject({ private: false, images: [{ name: 'raft-stale-leader-read.png' }] });
    expect((await expandReply(ana, answer)).text).toMatch(
      /deposed leader[\s\S]*still returns x=8[\s\S]*violates linearizability/,
    );

    await ana.choose(await run(ana, '/simulate', /n1 takes over/), ['dynamodb']);
    expect((await expandReply(ana, await waitForText('DynamoDB', 1))).buttons).toContain('Lesson');
  },
);

it('shows the course in the Slack App Home', async () => {
  const slack = await startSlackOverSocket(site.bot);
  onTestFinished(() => slack.close());
  const ben = slack.person('Ben');
  const expectHomeToContain = (expectedText: string) =>
    expect.poll(() => ben.home()?.text, POLL_OPTIONS).toContain(expectedText);
  await ben.command('/learn saga');
  await ben.waitForMessages((seen) => seen.length > 0);
  await ben.openHome();
  await expectHomeToContain('Today');
  await ben.pressHome('Course');
  await expectHomeToContain('Your course');
  await ben.pressHome('Resume reading');
  await expectHomeToContain('page 1 of');
  await ben.pressHome('Next ▶');
  await expect.poll(() => JSON.stringify(ben.user.home), POLL_OPTIONS).toContain('slack_file');
});

it('makes the commands in a lesson clickable in the web app’s chat', { tags: 'browser' }, async () => {
  const browser = await createBrowserFixture();
  onTestFinished(() => browser.close());
  const served = await browser.serve(site.bot);
  onTestFinished(() => served.close());
  const page = await openUserPage(browser.browser, served.url, 'Cleo');
  const chat = page.getByRole('log', { name: 'Messages' });
  const clickButton = (name: string) => chat.getByRole('button', { name, exact: true }).last().click();
  await sendComposerMessage(page, '/learn raft');
  await chat.getByRole('combobox').selectOption('raft:entries-from-earlier-terms');
  for (const name of ['Submit', '/simulate raft preset=figure-8']) await clickButton(name);
  await chat.locator('img[data-name="raft-figure-8.png"]').last().waitFor();

  await sendComposerMessage(page, '/help');
  for (const name of ['All commands', '/privacy export']) await clickButton(name);
  expect(await getComposer(page).inputValue()).toBe('/privacy export');
});
