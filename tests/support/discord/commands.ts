import { ApplicationFlags } from 'discord.js';
import type { DiscordJson } from './entities.ts';
import type { DiscordRestCall, DiscordRouteTuple } from './http.ts';
import { validateRequestBody } from './message-writer.ts';
import { checkCommandDefinitions, DiscordRejectionError } from './rules.ts';
import type { FakeDiscordState } from './state.ts';

/**
 * Creates the routes for the application and its commands:
 * https://docs.discord.com/developers/interactions/application-commands
 */
export function createCommandRoutes(world: FakeDiscordState): DiscordRouteTuple[] {
  const listCommands = (scope: string) => ({ body: world.commands.get(scope) ?? [] });
  const setCommands = (scope: string, operation: string, call: DiscordRestCall) => {
    validateRequestBody(operation, call, (body) =>
      checkCommandDefinitions(body as unknown as DiscordJson[], world.installs),
    );
    const before = world.commands.get(scope) ?? [];
    const list = (call.body as unknown as DiscordJson[]).map((c) => ({
      id: before.find((b) => b.name === c.name)?.id ?? world.nextSnowflake(),
      application_id: world.application,
      version: world.nextSnowflake(),
      type: 1,
      nsfw: false,
      name_localizations: null,
      description_localizations: null,
      integration_types: [0],
      contexts: null,
      ...(scope === 'global' ? {} : { guild_id: scope }),
      ...omitDefaults(c),
      default_member_permissions: c.default_member_permissions?.toString() ?? null,
    }));
    world.commands.set(scope, list);
    return { body: list };
  };
  const requireGuild = (id: string) => {
    if (!world.guilds.has(id)) throw new DiscordRejectionError(403, 50001, 'Missing Access');
    return id;
  };
  const application = () => ({
    body: {
      ...{ id: world.application, name: 'Quorum', bot: world.bot, description: '', icon: null },
      // https://docs.discord.com/developers/resources/application#application-object-application-flags
      flags: world.messageContent ? ApplicationFlags.GatewayMessageContentLimited : 0,
      interactions_endpoint_url: world.interactionsEndpoint,
      integration_types_config: Object.fromEntries(world.installs.map((type) => [type, {}])),
    },
  });

  return [
    ['GET', '/applications/@me', application],
    ['GET', '/oauth2/applications/@me', application],
    ['GET', '/applications/{}/commands', () => listCommands('global')],
    [
      'PUT',
      '/applications/{}/commands',
      (c) => setCommands('global', 'PUT /applications/{application_id}/commands', c),
    ],
    ['GET', '/applications/{}/guilds/{}/commands', (c) => listCommands(requireGuild(c.params[1]!))],
    [
      'PUT',
      '/applications/{}/guilds/{}/commands',
      (c) =>
        setCommands(
          requireGuild(c.params[1]!),
          'PUT /applications/{application_id}/guilds/{guild_id}/commands',
          c,
        ),
    ],
  ];
}

/** Removes fields that have their default value, as Discord does when it returns options. */
function omitDefaults(value: unknown): DiscordJson {
  const visit = (node: unknown): unknown => {
    if (Array.isArray(node)) return node.map(visit);
    if (node === null || typeof node !== 'object') return node;
    return Object.fromEntries(
      Object.entries(node)
        .filter(([, v]) => v !== false && !(Array.isArray(v) && v.length === 0))
        .map(([k, v]) => [k, visit(v)]),
    );
  };
  return visit(value) as DiscordJson;
}
