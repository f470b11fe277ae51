import { randomUUID } from 'node:crypto';
import { webApi } from '@slack/bolt';
import type { AppLogger } from '../../src/chat/adapter.ts';
import type { SampleChannel } from '../../src/chat/diagnostics.ts';
import type { ChannelRef } from '../../src/chat/index.ts';
import { createBoltLogger, createSlackApiClients, type SlackApiClients } from './api.ts';
import type { SlackDoctorOptions } from './doctor.ts';
import { encodeSlackBlocks } from './encode.ts';
import { createSlackMessenger } from './messenger.ts';
import { createSlackRateLimiters } from './rate-limiter.ts';
import { authenticateSlackBot } from './register.ts';
import { createSlackMessageCache } from './shown-images.ts';
import { createTokenKeyring } from './tokens.ts';
import { createImageUploaderFactory, ignoreMissingFile } from './upload.ts';

/**
 * @param target `workspaceId` is needed only if the bot serves many workspaces.
 * @throws Error if there is no valid token for the workspace, or the bot can't post in the channel.
 */
export async function openSlackSampleChannel(
  settings: SlackDoctorOptions,
  target: { readonly channel: string; readonly workspaceId?: string },
): Promise<SampleChannel> {
  const { channel } = target;
  const clients = createSlackApiClients(await findToken(settings, target.workspaceId), {
    apiUrl: settings.apiUrl,
    logger: createBoltLogger(settings.log),
    rateLimiter: createSlackRateLimiters()(''),
  });
  const { client } = clients;
  const botIdentity = await authenticateSlackBot(clients.singleAttemptClient);
  const { workspaceId, userId: botUserId } = botIdentity;
  const channelRef: ChannelRef = { platform: 'slack', workspaceId, channel };

  const deletions: SampleChannel['deletions'] = [];
  /** The messenger itself deletes a message that it replaces. */
  const deleteMessage = (messageId: string): Promise<void> => messenger.delete({ channelRef, messageId });
  /** Sharing a file posts a message, whose id Slack doesn't return. */
  const deleteShare = async (file: string, thread: string) => {
    const { messages = [] } = await client.conversations.replies({ channel, ts: thread });
    for (const { ts, files } of messages)
      if (ts && files?.some(({ id }) => id === file)) await client.chat.delete({ channel, ts });
  };
  const api: SlackApiClients = {
    ...clients,
    onCreated(created) {
      if ('ts' in created) return void deletions.push(() => deleteMessage(created.ts));
      const { file, thread } = created;
      deletions.push(() => client.files.delete({ file }).catch(ignoreMissingFile));
      if (thread) deletions.push(() => deleteShare(file, thread));
    },
  };

  // The messenger works around a refused image or file, and only logs a warning about it.
  const warnings: unknown[] = [];
  const warn: AppLogger['warn'] = (details, message) =>
    warnings.push('err' in details ? details.err : message);
  const log: AppLogger = { debug() {}, info() {}, warn, error: warn };
  const failOnWarning = async <T>(send: () => Promise<T>) => {
    warnings.length = 0;
    const result = await send();
    if (warnings.length > 0) throw warnings[0];
    return result;
  };

  const files = createImageUploaderFactory(log)(api, workspaceId);
  const messenger = createSlackMessenger({
    api,
    files,
    messageCache: createSlackMessageCache(),
    encode: encodeSlackBlocks,
    botIdentity,
    log,
    now: Date.now,
  });
  const reason = await messenger.checkCanPost(channelRef);
  if (reason) throw new Error(`Could not open channel ${channel}: ${reason}`);
  return {
    id: channel,
    botUserId,
    post: (reply) => failOnWarning(() => messenger.post(channelRef, reply)),
    // A file is already in the message's thread, and an edit would share it again.
    edit: (posted, reply) =>
      failOnWarning(() =>
        messenger.edit(posted, { ...reply, blocks: reply.blocks.filter(({ kind }) => kind !== 'file') }),
      ),
    step: (posted, reply) =>
      failOnWarning(() => messenger.edit(posted, reply, { id: randomUUID(), canRepost: true })),
    deletions,
    describeError: (error) =>
      error instanceof webApi.WebAPIPlatformError
        ? [error.data.error, ...(error.data.response_metadata?.messages ?? [])].join(' ')
        : String(error),
  };
}

async function findToken(
  { botToken, multiWorkspace }: SlackDoctorOptions,
  workspaceId = '',
): Promise<string> {
  const row = await multiWorkspace?.installations?.get(workspaceId);
  const token =
    multiWorkspace && row
      ? createTokenKeyring(multiWorkspace.secretKey, multiWorkspace.fallbackKey).decrypt(row)
      : botToken;
  if (!token)
    throw new Error('Name a workspace that has installed the bot, as in `--post T0123456/C0123456`.');
  return token;
}
