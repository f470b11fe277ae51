import { expect, it, onTestFinished } from 'vitest';
import { createBoltLogger, createSlackApiClients } from '../../../../adapters/slack/api.ts';
import { encodeSlackBlocks } from '../../../../adapters/slack/encode.ts';
import { createSlackMessenger } from '../../../../adapters/slack/messenger.ts';
import { createSlackRateLimiters } from '../../../../adapters/slack/rate-limiter.ts';
import { authenticateSlackBot } from '../../../../adapters/slack/register.ts';
import { createSlackMessageCache } from '../../../../adapters/slack/shown-images.ts';
import { uploadSlackFile } from '../../../../adapters/slack/upload.ts';
import { text } from '../../../../src/chat/index.ts';
import { silentLog as log } from '../../../support/runner/log.ts';
import { MAIN_SLACK_CHANNEL_ID as channel } from '../../../support/slack/driver.ts';
import { createImageBlock } from '../../../support/slack/scripted-bot.ts';
import { BOT_TOKEN, FakeSlackServer } from '../../../support/slack/server.ts';
import { manifestScopes } from '../../../support/slack/start.ts';

const build = (caption: string, image: string) => ({
  blocks: [text(caption), createImageBlock(image, image)],
});

async function postFirstImage() {
  const server = await FakeSlackServer.start(manifestScopes);
  onTestFinished(() => server.close());
  server.world.processing = [0, 0];
  const api = createSlackApiClients(BOT_TOKEN, {
    apiUrl: server.apiUrl,
    logger: createBoltLogger(log),
    rateLimiter: createSlackRateLimiters()(''),
  });
  const botIdentity = await authenticateSlackBot(api.client);
  const restart = () =>
    createSlackMessenger({
      api,
      botIdentity,
      log,
      now: Date.now,
      encode: encodeSlackBlocks,
      messageCache: createSlackMessageCache(),
      // This skips the wait for Slack to process an image.
      files: {
        getFileId: (image) => uploadSlackFile(api, image),
        isUploaded: () => false,
        async evictMissingFiles() {},
      },
    });
  const messenger = restart();
  const posted = await messenger.post(
    { platform: 'slack', workspaceId: botIdentity.workspaceId, channel },
    build('first', 'A'),
  );
  const listTexts = () =>
    server.world.messages
      .filter(({ gone }) => !gone)
      .map((m) => `${m.thread ? '> ' : ''}${m.text.replace('\n\n', ' ')}`);
  return { server, api, messenger, restart, posted, listTexts };
}

it('fails a test in which an edit introduces an image', async () => {
  const { server, api, posted } = await postFirstImage();
  const id = await uploadSlackFile(api, { name: 'new.png', bytes: Buffer.from('new') });
  const blocks = encodeSlackBlocks([createImageBlock('new')], () => id);
  await api.client.chat.update({ channel, ts: posted.messageId, text: 'new', blocks });
  await expect(server.close()).rejects.toThrow('in a new message');
  server.world.brokenImages.length = 0;
});

it('posts nothing for edits that keep the image, and reads the message once after a restart', async () => {
  const { server, messenger, restart, posted, listTexts } = await postFirstImage();
  const restarted = restart();
  for (const [i, sender] of [messenger, restarted, restarted].entries())
    await sender.edit(posted, build(`count ${i}`, 'A'));
  expect(listTexts()).toEqual(['count 2 A']);
  expect(server.calls.filter(({ method }) => method === 'conversations.replies')).toHaveLength(1);
});

it('shows a stored message’s new image in its thread once, and removes it when it is outdated', async () => {
  const { server, messenger, restart, posted, listTexts } = await postFirstImage();
  server.failNext('chat.update', { status: 200, error: 'update_failed' });
  await expect(messenger.edit(posted, build('closed', 'B'))).rejects.toThrow('update_failed');
  await restart().edit(posted, build('closed', 'B'));
  expect([listTexts(), server.world.messages.length]).toEqual([['closed B', '> B'], 2]);
  await restart().edit(posted, build('erased', 'C'));
  expect(listTexts()).toEqual(['erased C', '> C']);
});

it('posts an image in the thread once while Slack keeps refusing the message’s layout', async () => {
  const { server, messenger, posted, listTexts } = await postFirstImage();
  for (const caption of ['one vote', 'two votes']) {
    server.failNext('chat.update', { status: 200, error: 'invalid_blocks' });
    await messenger.edit(posted, build(caption, 'B'));
  }
  expect([listTexts(), server.world.messages.length]).toEqual([['two votes B', '> B'], 2]);
});

it('still edits a message whose thread is locked', async () => {
  const { server, messenger, posted, listTexts } = await postFirstImage();
  server.failNext('chat.postMessage', { status: 200, error: 'restricted_action_thread_locked' });
  await messenger.edit(posted, build('closed', 'B'));
  expect(listTexts()).toEqual(['closed B']);
});

it('replaces a step once, despite a second press and a retry after a restart', async () => {
  const { server, messenger, restart, posted, listTexts } = await postFirstImage();
  for (const id of ['one', 'two']) await messenger.edit(posted, build('next', 'B'), { id, canRepost: true });
  await restart().edit(posted, build('next', 'B'), { id: 'one', canRepost: true, crashedAttemptCount: 1 });
  expect([listTexts(), server.world.messages.length]).toEqual([['next B'], 2]);
});

it('empties a replaced step that it may not delete', async () => {
  const { server, messenger, posted, listTexts } = await postFirstImage();
  server.failNext('chat.delete', { status: 200, error: 'cant_delete_message' });
  await messenger.edit(posted, build('next', 'B'), { id: 'one', canRepost: true });
  expect(listTexts()).toEqual(['This continues in a newer message.', 'next B']);
});
