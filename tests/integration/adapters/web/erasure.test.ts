import { expect, it, onTestFinished, vi } from 'vitest';
import { CHANGE_LOG_START } from '../../../../src/chat/web-store.ts';
import { storyActions } from '../../../../src/features/interview/actions.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { joinWebAppOverHttp } from '../../../support/web/web-http-user.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';

it('tells nobody else in the channel that a member has erased their data', { tags: 'slow' }, async () => {
  const { bot, store } = await openSampleGroup();
  const web = await startTestWebApp({ bot, store: store.webChat });
  onTestFinished(web.close);
  const ana = await joinWebAppOverHttp(web.url, 'Ana', 'general');
  const ben = await joinWebAppOverHttp(web.url, 'Ben', 'general');
  await ana.sendOnce('/privacy erase');
  const warning = await vi.waitUntil(async () => (await ana.messages()).find(({ from }) => from.bot), 30_000);
  await ana.press(warning.id, /privacy:erased[^"]*/.exec(JSON.stringify(warning))![0]);
  await expect
    .poll(async () => (await ana.listBotReplies()).join(), { timeout: 30_000 })
    .toContain('has been erased');
  expect(await ben.listBotReplies()).toEqual([]);
});

it('keeps no title or text of a deleted story in the chat or its change log', { tags: 'slow' }, async () => {
  const group = await openSampleGroup();
  const { webChat } = group.store;
  const web = await startTestWebApp({ bot: group.bot, store: webChat });
  onTestFinished(web.close);
  const ana = await joinWebAppOverHttp(web.url, 'Ana', 'general');
  const waitForReply = (pattern: RegExp) =>
    vi.waitUntil(
      async () => (await ana.messages()).findLast((one) => one.from.bot && pattern.test(JSON.stringify(one))),
      30_000,
    );
  await ana.sendOnce('/mock stories');
  const { to: id } = await waitForReply(/No story yet \(16\)/);
  const story = { title: 'The firewall rule', text: 'Brazil couldn’t pay.', principles: ['Ownership'] };
  await group.join('Ana', { id }, { platform: 'page' }).callEndpoint('mock/write-story', story);
  await ana.sendOnce('/mock stories');
  const oldMenu = await waitForReply(/firewall/);
  await ana.sendOnce('/mock stories');
  const menu = await waitForReply(new RegExp(`^(?!.*${oldMenu.id}).*firewall`));
  await ana.choose(menu.id, storyActions['story-open'].id(), '1');
  for (const pattern of [/mock:story-delete:[^"]*/, /mock:story-deleted[^"]*/])
    await ana.press(menu.id, pattern.exec(JSON.stringify(await waitForReply(pattern)))![0]);
  expect(await waitForReply(/The story is deleted/)).toMatchObject({ to: id });
  const kept = [await ana.messages(), await webChat.readLogSince(CHANGE_LOG_START)];
  expect(JSON.stringify(kept)).not.toMatch(/firewall|Brazil/);
});
