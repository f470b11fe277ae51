/**
 * Discord health checks. They use only REST, because a gateway connection would use up a session start and
 * take events from the running bot.
 */

import { MINUTE_MS } from '@quorum/util';
import {
  type APIApplication,
  type APIGatewayBotInfo,
  PermissionFlagsBits,
  type REST,
  type RESTGetAPICurrentUserGuildsResult,
  Routes,
} from 'discord.js';
import { createSingleProcessCluster } from '../../src/chat/cluster.ts';
import {
  checkCanPostInDailyChannels,
  createHealthOkResult,
  createHealthProblemResult,
  createHealthWarningResult,
  type HealthCheck,
} from '../../src/chat/diagnostics.ts';
import type { ChannelRef } from '../../src/chat/index.ts';
import { createDiscordApi, hasDiscordErrorCode } from './api.ts';
import { fetchDiscordApplication } from './application.ts';
import { createDiscordFollowUpTracker } from './follow-up-tracker.ts';
import { createGuildCache } from './guilds.ts';
import type { DiscordAdapterOptions } from './index.ts';
import { DISCORD_ERROR_CODES } from './limits.ts';
import { findReasonCannotPost, getInviteUrl, REQUIRED_PERMISSIONS } from './permissions.ts';
import { getCommandsRoute } from './register.ts';
import { createDiscordRestClients } from './rest-clients.ts';

type DiscordDoctorOptions = Pick<DiscordAdapterOptions, 'token' | 'apiUrl' | 'guildId' | 'shards' | 'log'>;

const MAX_LISTED_SERVERS = 10;

/** @param places The channels where a daily question is scheduled. */
export async function* checkDiscordHealth(
  settings: DiscordDoctorOptions,
  places: readonly ChannelRef[],
): HealthCheck {
  const clients = createDiscordRestClients(settings, () => [100]);
  const { rest } = clients;
  try {
    const { id, botUserId, messageContentIntent, gatewayInformation } = await fetchDiscordApplication(rest);
    yield createHealthOkResult(`DISCORD_TOKEN is valid for application ${id}.`);
    // https://docs.discord.com/developers/interactions/receiving-and-responding#receiving-an-interaction
    if (((await rest.get(Routes.currentApplication())) as APIApplication).interactions_endpoint_url)
      yield createHealthProblemResult(
        'Discord is sending commands to a URL instead of the bot. Clear “Interactions Endpoint URL” on your application’s “General Information” page.',
      );
    yield messageContentIntent.canReadMessages
      ? createHealthOkResult('The Message Content intent is enabled.')
      : createHealthWarningResult(
          'The Message Content intent is off, so interviews only receive mentions, buttons, and forms. To include regular messages, enable it under “Bot” and restart.',
        );
    yield* checkSessionLimit(gatewayInformation, settings.shards?.total);
    yield* checkCommands(rest, id, settings.guildId);
    yield* checkServers(rest, id);
    const api = createDiscordApi(clients, id, createDiscordFollowUpTracker(createSingleProcessCluster()));
    const guilds = createGuildCache(api, botUserId, () => true);
    yield* checkCanPostInDailyChannels(places, (channelRef) => findReasonCannotPost(channelRef, api, guilds));
  } finally {
    clients.close();
  }
}

/** https://docs.discord.com/developers/events/gateway#session-start-limit-object */
async function* checkSessionLimit(
  { shards, session_start_limit: limit }: APIGatewayBotInfo,
  total = shards,
): HealthCheck {
  if (total < shards)
    yield createHealthWarningResult(
      `DISCORD_SHARDS has a total of ${total}, but Discord recommends ${shards}. Stop all processes and restart them with \`auto\`.`,
    );
  const summary = `${limit.remaining} of today's ${limit.total} session starts are left, and starting the bot uses ${total}.`;
  yield limit.remaining >= total
    ? createHealthOkResult(summary)
    : createHealthProblemResult(
        `${summary} Check for a restart loop. The limit resets in ${Math.ceil(limit.reset_after / MINUTE_MS)} minutes.`,
      );
}

async function* checkCommands(rest: REST, application: string, guild: string | undefined): HealthCheck {
  try {
    const { length } = (await rest.get(getCommandsRoute(application, guild))) as unknown[];
    yield length > 0
      ? createHealthOkResult(`${length} commands are registered.`)
      : createHealthWarningResult(
          'No commands are registered yet. Start the bot to register them. If it is already running, check its log for errors.',
        );
  } catch (error) {
    if (!guild || !hasDiscordErrorCode(error, DISCORD_ERROR_CODES.missingAccess)) throw error;
    yield createHealthProblemResult(
      `DISCORD_GUILD_ID ${guild}: the bot is not in that server, or is missing the applications.commands scope there. Invite it: ${getInviteUrl(application)}`,
    );
  }
}

/**
 * Checks the bot's permissions in its first 200 servers. See
 * https://docs.discord.com/developers/resources/user#get-current-user-guilds.
 */
async function* checkServers(rest: REST, application: string): HealthCheck {
  const all = (await rest.get(Routes.userGuilds())) as RESTGetAPICurrentUserGuildsResult;
  const lacking = all.flatMap(({ id, permissions }) => {
    const missing = REQUIRED_PERMISSIONS.filter(
      ([bit]) => !(BigInt(permissions) & (bit | PermissionFlagsBits.Administrator)),
    );
    return missing.length > 0 ? [`${id} (${missing.map(([, name]) => name).join(', ')})`] : [];
  });
  if (all.length === 0)
    yield createHealthWarningResult(`The bot isn't in any servers. Invite it: ${getInviteUrl(application)}`);
  else if (lacking.length === 0)
    yield createHealthOkResult(
      `The bot has the required permissions in every server checked (${all.length}).`,
    );
  else
    yield createHealthWarningResult(
      `The bot is missing permissions in ${lacking.length} of ${all.length} servers checked: ${lacking.slice(0, MAX_LISTED_SERVERS).join(', ')}. Ask a server manager to grant them to its role or to invite it again: ${getInviteUrl(application)}`,
    );
}
