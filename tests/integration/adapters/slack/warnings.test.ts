import { expect, it, onTestFinished } from 'vitest';
import { createBoltLogger, createSlackApiClients } from '../../../../adapters/slack/api.ts';
import { createSlackRateLimiters } from '../../../../adapters/slack/rate-limiter.ts';
import { uploadSlackFile } from '../../../../adapters/slack/upload.ts';
import { text } from '../../../../src/chat/index.ts';
import { silentLog } from '../../../support/runner/log.ts';
import { MAIN_SLACK_CHANNEL_ID as channel } from '../../../support/slack/driver.ts';
import { createImageBlock, createScriptedSlackBot } from '../../../support/slack/scripted-bot.ts';
import { BOT_TOKEN, FakeSlackServer } from '../../../support/slack/server.ts';
import { manifestScopes, startSlackOverSocket } from '../../../support/slack/start.ts';

function createWarningLog() {
  const warnings: object[] = [];
  return { warnings, log: { ...silentLog, warn: (details: object) => warnings.push(details) } };
}

it('logs no warning while it connects, and posts, edits and deletes a picture', async () => {
  const { warnings, log } = createWarningLog();
  const chat = await startSlackOverSocket(createScriptedSlackBot({}), log);
  onTestFinished(() => chat.close());
  const { adapter, server } = chat;
  server.world.processing = [0, 0];
  const channelRef = { platform: 'slack', workspaceId: server.world.team.id, channel } as const;
  const posted = await adapter.post(channelRef, { blocks: [text('First'), createImageBlock('A run')] });
  await adapter.edit(posted, { blocks: [text('Second'), createImageBlock('A run')] });
  expect(server.world.messages.at(-1)?.blocks.map(({ type }) => type)).toContain('image');
  await adapter.delete(posted);
  expect(warnings).toEqual([]);
});

it.each([
  ['superfluous_charset', 'application/x-www-form-urlencoded; charset=utf-8'],
  ['missing_charset', 'text/plain'],
])('logs %s, even beside the warning about a picture', async (reason, contentType) => {
  const { warnings, log } = createWarningLog();
  const server = await FakeSlackServer.start(manifestScopes);
  onTestFinished(() => server.close());
  server.world.processing = [0, 0];
  const api = createSlackApiClients(BOT_TOKEN, {
    apiUrl: server.apiUrl,
    logger: createBoltLogger(log),
    rateLimiter: {
      ...createSlackRateLimiters()(''),
      fetch(url, init) {
        const headers = new Headers(init?.headers);
        if (String(url).endsWith('chat.postMessage')) headers.set('content-type', contentType);
        return fetch(url, { ...init, headers });
      },
    },
  });
  const id = await uploadSlackFile(api, { name: 'run.png', bytes: Buffer.from('run') });
  const result = await api.client.chat.postMessage({
    channel,
    text: 'A run',
    blocks: [{ type: 'image', slack_file: { id }, alt_text: 'A run' }],
  });
  expect(result.response_metadata?.warnings).toEqual([reason, 'ignored_extra_attributes_for_image_block']);
  expect(warnings).toMatchObject([{ reason }]);
});
