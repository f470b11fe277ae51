import { PermissionFlagsBits } from 'discord.js';
import { expect, it, onTestFinished } from 'vitest';
import { openDiscordSampleChannel } from '../../../adapters/discord/sample-channel.ts';
import { openSlackSampleChannel } from '../../../adapters/slack/sample-channel.ts';
import type { SampleChannel } from '../../../src/chat/diagnostics.ts';
import { checkSampleMessages, parseSampleTarget } from '../../../src/cli/doctor/samples.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import { silentLog as log } from '../../support/runner/log.ts';
import { BOT_TOKEN, FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';

async function listProblems(
  channel: SampleChannel,
  options: Partial<Parameters<typeof checkSampleMessages>[2]> = {},
): Promise<string[]> {
  const problems: string[] = [];
  for await (const { level, message } of checkSampleMessages(channel, Date.now(), {
    ask: async () => true,
    ...options,
  }))
    if (level !== 'ok') problems.push(message);
  return problems;
}

async function openDiscord() {
  const server = await startFakeDiscord();
  onTestFinished(() => server.close());
  const { token, apiUrl, channelId } = server;
  return { server, channel: await openDiscordSampleChannel({ token, apiUrl, log }, channelId) };
}

it('tells the platform from a channel’s ID or link', () => {
  const id = '123456789012345678';
  for (const input of [id, `https://discord.com/channels/9${id}/${id}`])
    expect(parseSampleTarget(input)).toEqual({ platformName: 'Discord', channel: id });
  for (const input of ['C0123456', 'https://group.slack.com/archives/C0123456'])
    expect(parseSampleTarget(input)).toEqual({ platformName: 'Slack', channel: 'C0123456' });
  expect(parseSampleTarget('https://app.slack.com/client/T0123456/C0123456').workspaceId).toBe('T0123456');
  expect(() => parseSampleTarget('#general')).toThrow('ID or link');
});

it('posts, edits and deletes every sample on Discord', async () => {
  const { server, channel } = await openDiscord();
  expect(await listProblems(channel)).toEqual([]);
  for (const method of ['POST', 'PATCH', 'DELETE'])
    expect(server.requests.filter((request) => request.method === method)).toHaveLength(12);
  expect(server.world.messages.size).toBe(0);
});

it('reports what Discord refused, and goes on', async () => {
  const { server, channel } = await openDiscord();
  server.deny(PermissionFlagsBits.AttachFiles);
  expect(await listProblems(channel)).toEqual(
    ['an image', 'a changed image', 'an animation', 'a file'].map(
      (name) => `Could not post the sample with ${name}: Missing Permissions (code 50013)`,
    ),
  );
});

it.each([
  [undefined, 'until you delete them'],
  [false, 'looks wrong'],
])('leaves the samples if the operator’s answer is %s', async (answer, advice) => {
  const { server, channel } = await openDiscord();
  expect(await listProblems(channel, { ask: async () => answer })).toEqual([expect.stringContaining(advice)]);
  expect(server.world.messages.size).toBe(12);
});

it('deletes the samples when it is interrupted', async () => {
  const { server, channel } = await openDiscord();
  const interruption = new AbortController();
  const problems = await listProblems(
    { ...channel, edit: async () => interruption.abort() },
    { signal: interruption.signal },
  );
  expect([problems, server.world.messages.size]).toEqual([[expect.stringContaining('interrupted')], 0]);
});

it('reports what Slack refused, even if the bot has a fallback, and leaves nothing', {
  tags: 'slow',
}, async () => {
  const server = await FakeSlackServer.start(manifestScopes);
  onTestFinished(() => server.close());
  const { world, apiUrl } = server;
  const [channel = ''] = world.channels.keys();
  server.failNext('chat.postMessage', { status: 200, error: 'invalid_blocks' });
  server.failNext('chat.update', { status: 200, error: 'cant_update_message' });
  server.failNext('files.getUploadURLExternal', { status: 200, error: 'file_uploads_disabled' });
  expect(
    await listProblems(await openSlackSampleChannel({ log, apiUrl, botToken: BOT_TOKEN }, { channel })),
  ).toEqual([
    'Could not post the sample with formatted text: invalid_blocks',
    'Could not edit the sample with a mention: cant_update_message',
    'Could not post the sample with an image: file_uploads_disabled',
  ]);
  expect(world.messages.filter(({ gone }) => !gone)).toEqual([]);
  expect([...world.files.values()].map(({ deleted }) => deleted)).toEqual(Array(5).fill(true));
});
