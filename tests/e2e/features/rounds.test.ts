// @module-tag slow

import { PermissionFlagsBits } from 'discord.js';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { TestChat, TestChatUser, VisibleMessage } from '../../contracts/adapter.ts';
import { startOnAllPlatforms } from '../../support/all-platforms.ts';
import { type BrowserFixture, createBrowserFixture, createWebTestChat } from '../../support/web-driver.ts';

/** Tests every kind of round in a browser and through the Discord and Slack clients. */
let browser: BrowserFixture;
let site: Awaited<ReturnType<typeof startOnAllPlatforms>>;
let chats: Record<string, Pick<TestChat, 'person'>>;
beforeAll(async () => {
  browser = await createBrowserFixture();
  site = await startOnAllPlatforms('file::memory:', browser.serve);
  site.slack.server.world.processing = [0, 0];
  chats = { Discord: site.discord, Slack: site.slack, 'the web app': createWebTestChat(browser, site.page) };
});
afterAll(async () => {
  await browser.close();
  await site.close();
});

/** Returns a function that waits for a matching message, ignoring those that the user can already see. */
async function watchNewMessages(user: TestChatUser) {
  const existingIds = new Set((await user.waitForMessages(() => true)).map(({ id }) => id));
  return async (pattern: RegExp, imageCount = 0): Promise<VisibleMessage> => {
    const isMatch = (m: VisibleMessage) =>
      !existingIds.has(m.id) && pattern.test(m.text) && m.images.length === imageCount;
    const found = (await user.waitForMessages((seen) => seen.some(isMatch))).filter(isMatch);
    expect(found, `${pattern}`).toHaveLength(1);
    return found[0]!;
  };
}

const kinds = [
  { kind: 'next', about: 'raft', ends: /of 2 correct/ },
  { kind: 'rule', about: 'lock', ends: /of 2 correct.*exposes the bug earliest/s },
  { kind: 'duel', about: 'raft', ends: /The best of the \d+ faults.*simulate \w+/s },
  {
    kind: 'incident',
    about: 'checkout',
    ends: /Ben requested “Metrics for orders”.*Ana proposed option A.*metastable/s,
  },
];

const cases = ['Discord', 'Slack', 'the web app'].flatMap((on) => kinds.map((kind) => ({ on, ...kind })));

// This sample still has every kind and every platform.
it.each(cases)('plays a round of kind $kind on $on', async ({ on, kind, about, ends }) => {
  const [ana, ben] = [chats[on]!.person('Ana'), chats[on]!.person('Ben')];
  const [waitForAna, waitForBen] = [await watchNewMessages(ana), await watchNewMessages(ben)];
  await ana.command(`/round start kind=${kind} about=${about}`);
  const host = await waitForAna(/Your round has started/);
  const question = await waitForBen(/Votes are hidden/, 1);
  if (kind === 'incident') {
    await ben.choose(question, ['3']);
    await waitForAna(/That evidence cost one minute/, 1);
  }
  await (kind === 'duel' ? ana.choose(question, ['crash.n1']) : ana.press(question, 'A'));
  expect((await waitForAna(/You voted for/)).private).toBe(true);
  await (kind === 'duel' ? ben.choose(question, ['isolate.n2.n3']) : ben.press(question, 'B'));
  await waitForBen(/You voted for/);
  await ana.press(host, 'Reveal now');
  const result = await waitForBen(/Standings/, 2);
  await waitForBen(ends, kind === 'incident' ? 0 : 2);
  expect(result.images[1]!.alt).toMatch(/Ana.*Ben|Ben.*Ana/);
  expect(await waitForBen(/Voting is closed/, 1)).toMatchObject({
    id: question.id,
    buttons: [],
    options: [],
  });
});

it('names the missing permission when the bot cannot post in a channel', async () => {
  const cy = site.discord.person('Cy');
  const waitForMessage = await watchNewMessages(cy);
  site.discord.deny(PermissionFlagsBits.SendMessages);
  await cy.command('/round start');
  await waitForMessage(/can’t start a round here.*Send Messages/s);
});
