import { DiscordAPIError } from 'discord.js';
import { createSingleProcessCluster } from '../../src/chat/cluster.ts';
import type { SampleChannel } from '../../src/chat/diagnostics.ts';
import { createDiscordApi, type DiscordApi } from './api.ts';
import { fetchDiscordApplication } from './application.ts';
import { createDiscordFollowUpTracker } from './follow-up-tracker.ts';
import { createGuildCache } from './guilds.ts';
import type { DiscordAdapterOptions } from './index.ts';
import { createDiscordMessenger } from './messenger.ts';
import { createDiscordRestClients } from './rest-clients.ts';

const describeError = (error: unknown): string =>
  error instanceof DiscordAPIError ? `${error.message} (code ${error.code})` : String(error);

/** @throws Error if Discord rejects the token, or the bot can't see the channel. */
export async function openDiscordSampleChannel(
  settings: Pick<DiscordAdapterOptions, 'token' | 'apiUrl' | 'log'>,
  channel: string,
): Promise<SampleChannel> {
  const clients = createDiscordRestClients(settings, () => [100]);
  try {
    const { id, botUserId, messageContentIntent } = await fetchDiscordApplication(clients.rest);
    const api = createDiscordApi(clients, id, createDiscordFollowUpTracker(createSingleProcessCluster()));
    const found = await api.getChannel(channel).catch((cause: unknown) => {
      throw new Error(`Could not open channel ${channel}: ${describeError(cause)}`, { cause });
    });
    const workspaceId = ('guild_id' in found && found.guild_id) || channel;
    const deletions: SampleChannel['deletions'] = [];
    const post: DiscordApi['post'] = async (...args) => {
      const message = await api.post(...args);
      deletions.push(() => api.remove(channel, message.id));
      return message;
    };
    const guilds = createGuildCache(api, botUserId, () => true);
    const messenger = createDiscordMessenger(guilds, { ...api, post }, messageContentIntent, settings.log);
    return {
      id: channel,
      botUserId,
      post: (reply) => messenger.post({ platform: 'discord', workspaceId, channel }, reply),
      edit: messenger.edit,
      deletions,
      describeError,
      close: () => clients.close(),
    };
  } catch (error) {
    clients.close();
    throw error;
  }
}
