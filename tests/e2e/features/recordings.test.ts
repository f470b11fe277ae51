// @module-tag slow

import sharp from 'sharp';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import type { SimulateApi } from '../../../src/features/simulate/api.ts';
import { expandReply } from '../../support/app/replies.ts';
import { createGradingTestApp } from '../../support/grader/grading.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import type { TestChatUser, VisibleMessage } from '../../support/platforms/test-chat.ts';

let app: Awaited<ReturnType<typeof createGradingTestApp>>;
beforeAll(async () => {
  app = await createGradingTestApp();
});
afterAll(() => app.close());

async function waitForMessage(user: TestChatUser, isMatch: (message: VisibleMessage) => boolean) {
  return (await user.waitForMessages((seen) => seen.some(isMatch))).findLast(isMatch)!;
}

it.each(['Discord', 'Slack'])('shows a recording next to its simulation on %s', async (platform) => {
  const chat = await platformStarters[platform]!(app.bot);
  onTestFinished(() => chat.close());
  const ana = chat.person('Ana');
  await ana.command('/simulate rds preset=promote-replica-loss');
  const label = 'On real PostgreSQL';
  await ana.press(
    await expandReply(ana, await waitForMessage(ana, ({ images }) => images.length === 1)),
    label,
  );

  const shown = await waitForMessage(ana, ({ images }) => images.length === 2);
  expect(shown.text).toMatch(/PostgreSQL [\d.]+, recorded on \d{4}-\d\d-\d\d/);
  expect(shown.text).toMatch(/lost.*npm run task -- lab postgres-failover --variant async/s);
  expect(shown.buttons).toEqual(expect.arrayContaining(['Promoting a synchronous standby']));
  expect(app.errors).toEqual([]);
});

const requestRecording = (id: string, theme: string) =>
  app.bot.callEndpoint({
    endpoint: 'simulate/recording',
    input: { id, theme },
    id: `${id}-${theme}`,
    user: { platform: 'page', workspaceId: 'page', id: 'ana', name: 'Ana' },
    channelRef: { platform: 'page', workspaceId: 'page', channel: 'general' },
  });

it.each(['light', 'dark'])('draws both diagrams in the %s theme', async (theme) => {
  const result = await requestRecording('postgres-failover-async', theme);
  const { recording, simulation } = (result as { output: SimulateApi['simulate/recording']['output'] })
    .output;
  for (const { image } of [recording, simulation]) {
    const pixels = await sharp(Buffer.from(image.url.split(',')[1]!, 'base64'))
      .raw()
      .toBuffer();
    expect(pixels[0]! > 128).toBe(theme === 'light');
  }
});

it('says that a removed recording is gone, and reads no other file', async () => {
  expect(await requestRecording('../package', 'dark')).toMatchObject({
    message: expect.stringContaining('no longer available'),
  });
});
