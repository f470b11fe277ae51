// @module-tag slow

import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { stories } from '../../../scenarios/saga/stories.ts';
import type { Bot, Messenger } from '../../../src/chat/adapter.ts';
import type { ChatEvent } from '../../../src/chat/index.ts';
import { expandReply, inOrder } from '../../support/app/replies.ts';
import { createGradingTestApp } from '../../support/grader/grading.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import type { TestChatUser, VisibleMessage } from '../../support/platforms/test-chat.ts';

let app: Awaited<ReturnType<typeof createGradingTestApp>>;
/** Slack shows a private image in a direct message, so sharing it takes a new post. */
let messenger: Messenger | undefined;
beforeAll(async () => {
  app = await createGradingTestApp({}, { messenger: () => messenger });
});
afterAll(() => app.close());

async function see(user: TestChatUser, text: string): Promise<VisibleMessage> {
  const isMatch = (message: VisibleMessage) => message.text.includes(text) && message.images.length > 0;
  return (await user.waitForMessages((seen) => seen.some(isMatch))).find(isMatch)!;
}

// Public messages from version 1.1 carry the `step` action instead of `explore`.
const cases = Object.keys(platformStarters).flatMap((platform) => [
  [platform, 'explore'],
  [platform, 'step'],
]);

it.each(cases)('steps in one private message on %s, starting with %s', async (platform, verb) => {
  const story = stories['orchestrated-compensate']!;
  const rewrite = (event: ChatEvent): ChatEvent =>
    event.kind === 'press' ? { ...event, action: event.action.replace('explore', verb) } : event;
  const bot: Bot = {
    ...app.bot,
    getAckMode: (event) => app.bot.getAckMode(rewrite(event)),
    handle: (event, ...rest) => app.bot.handle(rewrite(event), ...rest),
  };
  const chat = await platformStarters[platform]!(bot);
  onTestFinished(() => chat.close());
  const [ana, ben] = [chat.person(`Ana ${verb}`), chat.person(`Ben ${verb}`)];
  await ana.command('/simulate saga');
  const run = await see(ben, story.why);
  expect(run.buttons).toEqual(['Key moment ⏭', 'What if…?', 'Details']);
  expect(run.options).toHaveLength(Object.keys(stories).length - 1);

  await ben.press(run, 'Key moment ⏭');
  const copy = await see(ben, 'Key moment 1 of');
  for (const { reason } of story.moments.slice(0, -1))
    await ben.press(await see(ben, reason), 'Key moment ⏭');
  expect(await see(ben, story.moments.at(-1)!.reason)).toMatchObject({
    buttons: expect.arrayContaining(['What if…?']),
    ...(platform !== 'Slack' && { id: copy.id }),
    private: true,
  });
  await ben.press(await expandReply(ben, run), 'Full figure');
  await ben.waitForMessages((seen) => seen.flatMap(({ images }) => images).length === 3);

  const seenByAna = (await ana.waitForMessages(() => true)).filter(({ images }) => images.length > 0);
  expect(seenByAna).toMatchObject([{ id: run.id, text: run.text, buttons: run.buttons }]);
});

it.each(Object.keys(platformStarters))(
  'shows a contrast privately on %s, and shares it once',
  async (platform) => {
    const chat = await platformStarters[platform]!(app.bot);
    onTestFinished(() => chat.close());
    messenger = chat.adapter;
    const [cy, di] = [chat.person('Cy'), chat.person('Di')];
    // This story has no prediction, so its contrast has a button.
    const story = stories['orchestrator-crash']!;
    const { label, headline, tradeOff } = story.contrast;
    const listSeenByDi = async () =>
      (await di.waitForMessages(() => true)).filter(({ text }) => text.includes(tradeOff));
    await cy.command('/simulate saga preset=orchestrator-crash');
    await cy.press(await see(cy, story.why), label);
    const contrast = await see(cy, tradeOff);
    expect(contrast.text).toMatch(inOrder(story.headline, headline));
    expect(await listSeenByDi()).toEqual([]);

    await cy.press(contrast, 'Share with channel');
    await see(di, tradeOff);
    await cy.press(contrast, 'Share with channel');
    await cy.waitForMessages((seen) => seen.some(({ text }) => text.includes('already been shared')));
    expect(await listSeenByDi()).toHaveLength(1);
    await di.press(await see(di, tradeOff), 'Full figure');
    expect((await see(di, 'Two runs compared')).private).toBe(true);
  },
);
