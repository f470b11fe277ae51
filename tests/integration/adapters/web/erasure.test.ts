import { expect, it, onTestFinished, vi } from 'vitest';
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
