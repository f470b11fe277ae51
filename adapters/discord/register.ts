import {
  type APIApplication,
  type APIApplicationCommand,
  type APIApplicationCommandBasicOption,
  ApplicationCommandOptionType,
  ApplicationCommandType,
  ApplicationIntegrationType,
  ChannelType,
  InteractionContextType,
  PermissionFlagsBits,
  type REST,
  type RESTPostAPIChatInputApplicationCommandsJSONBody,
  Routes,
} from 'discord.js';
import type { AppLogger, CommandOptionSpec, CommandSpec } from '../../src/chat/adapter.ts';
import { getAllowedFileExtensions } from './form.ts';
import { DISCORD_LIMITS } from './limits.ts';
import { truncateAtSentence } from './text.ts';

/**
 * Discord's OpenAPI description has the permissions as a number, where discord.js has a string. Discord accepts both, and
 * returns a string. See https://github.com/discord/discord-api-spec/issues/11 and
 * tools/findings/discord-clients-disagree-on-command-permissions.sh.
 */
type CommandBody = Omit<RESTPostAPIChatInputApplicationCommandsJSONBody, 'default_member_permissions'> & {
  default_member_permissions?: number;
};

const OPTION_TYPES = {
  string: ApplicationCommandOptionType.String,
  integer: ApplicationCommandOptionType.Integer,
  number: ApplicationCommandOptionType.Number,
  boolean: ApplicationCommandOptionType.Boolean,
  file: ApplicationCommandOptionType.Attachment,
  channel: ApplicationCommandOptionType.Channel,
  member: ApplicationCommandOptionType.User,
} as const satisfies Record<CommandOptionSpec['type'], ApplicationCommandOptionType>;

/**
 * Encodes a command for registration. `installs` lists the application's installation types. It is omitted
 * for server-specific commands, where Discord rejects it.
 */
function encodeCommand(
  spec: CommandSpec,
  installs: readonly ApplicationIntegrationType[] | undefined,
): CommandBody {
  const entries = spec.subcommands?.filter(({ isInPicker = true }) => isInPicker) ?? [];
  return {
    type: ApplicationCommandType.ChatInput,
    name: spec.name,
    description: truncateAtSentence(spec.summary, DISCORD_LIMITS.commandSummary),
    // Discord would require all of several permissions, so this names the one that adding a bot takes.
    ...(spec.isForManagers && { default_member_permissions: Number(PermissionFlagsBits.ManageGuild) }),
    options:
      entries.length > 1
        ? entries.map((v) => ({
            type: ApplicationCommandOptionType.Subcommand as const,
            name: v.name,
            description: truncateAtSentence(v.summary, DISCORD_LIMITS.commandSummary),
            options: encodeOptions(v.options),
          }))
        : encodeOptions((entries[0] ?? spec).options),
    ...(installs && {
      contexts: [
        InteractionContextType.Guild,
        InteractionContextType.BotDM,
        // The bot is available in conversations between users only if one of them has installed it
        // personally.
        ...(installs.includes(ApplicationIntegrationType.UserInstall)
          ? [InteractionContextType.PrivateChannel]
          : []),
      ],
      integration_types: [...installs],
    }),
  };
}

/**
 * Fetches the installation types enabled in the developer portal. A command cannot declare any others. See
 * https://docs.discord.com/developers/interactions/application-commands#installation-context.
 */
async function fetchInstallTypes(rest: REST): Promise<readonly ApplicationIntegrationType[]> {
  const { integration_types_config: config } = (await rest.get(
    Routes.currentApplication(),
  )) as APIApplication;
  const types = Object.keys(config ?? {}).map(Number);
  return types.length > 0 ? types : [ApplicationIntegrationType.GuildInstall];
}

/** Discord requires that required options come first. The order is otherwise preserved. */
function encodeOptions(options: readonly CommandOptionSpec[]): APIApplicationCommandBasicOption[] {
  return [...options].sort((a, b) => Number(b.required) - Number(a.required)).map(encodeOption);
}

function encodeOption(option: CommandOptionSpec): APIApplicationCommandBasicOption {
  const numeric = option.type === 'integer' || option.type === 'number';
  const body = {
    type: OPTION_TYPES[option.type],
    name: option.name,
    description: truncateAtSentence(option.summary || option.name, DISCORD_LIMITS.commandSummary),
    required: option.required,
    choices: option.choices
      ?.slice(0, DISCORD_LIMITS.choices)
      .map((c) => ({ name: c, value: numeric ? Number(c) : c })),
    // Discord does not allow both fixed choices and autocomplete.
    autocomplete:
      option.hasAutocomplete && !option.choices && (numeric || option.type === 'string') ? true : undefined,
    min_value: numeric ? option.min : undefined,
    max_value: numeric ? option.max : undefined,
    min_length: option.type === 'string' ? option.min : undefined,
    max_length: option.type === 'string' ? option.max : undefined,
    file_types: option.accepts && getAllowedFileExtensions(option.accepts),
    channel_types:
      option.type === 'channel' ? [ChannelType.GuildText, ChannelType.GuildAnnouncement] : undefined,
  };
  return body as APIApplicationCommandBasicOption;
}

export const getCommandsRoute = (application: string, guild: string | undefined): `/${string}` =>
  guild ? Routes.applicationGuildCommands(application, guild) : Routes.applicationCommands(application);

/**
 * Registers the commands if they differ from those that Discord has. A bulk overwrite preserves the ids of
 * commands whose names are unchanged, along with the settings that server owners made for them.
 *
 * @returns The commands as Discord has them, with their ids.
 * @throws DiscordAPIError or HTTPError if Discord rejects a request.
 * @see
 *   https://docs.discord.com/developers/interactions/application-commands#bulk-overwrite-global-application-commands
 */
export async function registerDiscordCommands(
  rest: REST,
  application: string,
  guild: string | undefined,
  specs: readonly CommandSpec[],
  log: AppLogger,
): Promise<readonly APIApplicationCommand[]> {
  const route = getCommandsRoute(application, guild);
  const installs = guild ? undefined : await fetchInstallTypes(rest);
  if (installs && !installs.includes(ApplicationIntegrationType.UserInstall))
    log.info(
      {},
      'the bot can only be installed in servers because “User Install” is off in the Discord developer portal',
    );
  const wanted = specs.map((s) => encodeCommand(s, installs));
  const registered = (await rest.get(route)) as APIApplicationCommand[];
  const scope = guild ? `server ${guild}` : 'all servers';
  if (toCanonicalJson(registered, guild) === toCanonicalJson(wanted, guild)) {
    log.info({ commands: wanted.length, scope }, 'Discord commands are up to date');
    return registered;
  }
  const saved = (await rest.put(route, { body: wanted })) as APIApplicationCommand[];
  log.info({ commands: wanted.length, scope }, 'Discord commands registered');
  return saved;
}

/**
 * Serializes only the fields that we set, sorted and without defaults. Discord adds ids, versions, contexts
 * and nulls of its own.
 */
function toCanonicalJson(commands: readonly object[], guild: string | undefined): string {
  const isManagedKey = (key: string) => MANAGED_KEYS.has(key) && !(guild && GLOBAL_ONLY.has(key));
  const normalize = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(normalize);
    if (value === null || typeof value !== 'object') return String(value);
    const entries = Object.entries(value)
      .filter(
        ([key, v]) => isManagedKey(key) && v !== undefined && v !== null && v !== false && !isEmptyArray(v),
      )
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, v]) => [
        key,
        UNORDERED_KEYS.has(key) ? [...(v as (number | string)[])].sort() : normalize(v),
      ]);
    return Object.fromEntries(entries);
  };
  const named = commands as readonly { name: string }[];
  return JSON.stringify([...named].sort((a, b) => (a.name < b.name ? -1 : 1)).map(normalize));
}

const isEmptyArray = (v: unknown) => Array.isArray(v) && v.length === 0;
const GLOBAL_ONLY = new Set(['contexts', 'integration_types']);
const UNORDERED_KEYS = new Set([...GLOBAL_ONLY, 'channel_types', 'file_types']);
const MANAGED_KEYS = new Set([
  ...['type', 'name', 'description', 'options', 'required', 'choices', 'value', 'autocomplete'],
  ...['min_value', 'max_value', 'min_length', 'max_length', 'default_member_permissions', ...UNORDERED_KEYS],
]);
