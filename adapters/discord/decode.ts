import {
  type APIApplicationCommandInteractionDataOption,
  type APIInteraction,
  type APIMessage,
  type APIUser,
  ApplicationCommandOptionType,
  ApplicationCommandType,
  ApplicationIntegrationType,
  ChannelType,
  ComponentType,
  type GatewayMessageCreateDispatchData,
  InteractionContextType,
  InteractionType,
  MessageFlags,
  MessageType,
  type ModalSubmitComponent,
  PermissionFlagsBits,
} from 'discord.js';
import type { AutocompleteRequest } from '../../src/chat/adapter.ts';
import type { ChannelRef, ChatEvent, ChatMessageEvent, ChatUser } from '../../src/chat/index.ts';
import { removeMention } from '../../src/chat/mentions.ts';
import { parseDiscordCustomId } from './encode.ts';
import type { DiscordAttachments } from './files.ts';
import { MULTI_SELECT_SUFFIX } from './form.ts';
import { parseDiscordFormId } from './form-id.ts';

export type DiscordInteraction = Exclude<APIInteraction, { type: InteractionType.Ping }>;

export interface DecodedInteraction {
  readonly event: ChatEvent;
  /** The attachments are kept separate because the event is stored as JSON and read back. */
  readonly files: DiscordAttachments;
}

export const THREAD_TYPES: readonly ChannelType[] = [
  ChannelType.AnnouncementThread,
  ChannelType.PublicThread,
  ChannelType.PrivateThread,
];

/** Returns undefined for anything other than a slash command, a component or a form. */
export function decodeInteraction(raw: DiscordInteraction): DecodedInteraction | undefined {
  const base = { id: raw.id, channelRef: decodeChannel(raw), user: decodeUser(raw), locale: raw.locale };
  switch (raw.type) {
    case InteractionType.ApplicationCommand: {
      if (raw.data.type !== ApplicationCommandType.ChatInput) return undefined;
      const { subcommand, options: givenOptions } = unwrapSubcommand(raw.data.options);
      const files: Record<string, DiscordAttachments[string]> = {};
      const options: Record<string, string | number | boolean> = {};
      for (const option of givenOptions) {
        if (option.type === ApplicationCommandOptionType.Attachment) {
          const file = raw.data.resolved?.attachments?.[option.value];
          if (file) files[option.name] = [file];
        } else if ('value' in option) options[option.name] = option.value;
      }
      return { event: { ...base, kind: 'command', name: raw.data.name, subcommand, options }, files };
    }
    case InteractionType.MessageComponent: {
      const { action } = parseDiscordCustomId(raw.data.custom_id);
      const common = {
        ...base,
        action,
        message: raw.message.id,
        ...(isEphemeral(raw.message) && { private: true }),
      };
      return raw.data.component_type === ComponentType.Button
        ? { event: { ...common, kind: 'press' }, files: {} }
        : { event: { ...common, kind: 'choose', values: raw.data.values }, files: {} };
    }
    case InteractionType.ModalSubmit: {
      const fields: Record<string, string | readonly string[]> = {};
      const files: Record<string, DiscordAttachments[string]> = {};
      const attached = raw.data.resolved?.attachments ?? {};
      for (const row of raw.data.components) {
        const parts = 'component' in row ? [row.component] : 'components' in row ? row.components : [];
        for (const component of parts)
          if (component.type === ComponentType.FileUpload)
            files[component.custom_id] = component.values.flatMap((id) => attached[id] ?? []);
          else Object.assign(fields, decodeField(component));
      }
      const action = parseDiscordFormId(raw.data.custom_id);
      const common = {
        ...base,
        message: raw.message?.id,
        ...(isEphemeral(raw.message) && { private: true }),
      };
      const selectedUsers = Object.values(raw.data.resolved?.users ?? {})
        .filter(({ bot }) => !bot)
        .map((user) => ({ id: user.id, name: getDisplayName(user, raw.data.resolved?.members?.[user.id]) }));
      const chosen = selectedUsers.length > 0 && { selectedUsers };
      return { event: { ...common, kind: 'submit', action, fields, ...chosen }, files };
    }
    default:
      return undefined;
  }
}

export const isEphemeral = (message: Pick<APIMessage, 'flags'> | undefined): boolean =>
  ((message?.flags ?? 0) & MessageFlags.Ephemeral) !== 0;

function decodeField(component: ModalSubmitComponent): Record<string, string | readonly string[]> {
  if ('values' in component)
    return component.custom_id.endsWith(MULTI_SELECT_SUFFIX)
      ? { [component.custom_id.slice(0, -MULTI_SELECT_SUFFIX.length)]: component.values }
      : { [component.custom_id]: component.values[0] ?? '' };
  return { [component.custom_id]: String(component.value ?? '') };
}

/**
 * Extracts the option being typed and its current value. `numeric` is true if Discord expects numbers as
 * suggestions.
 */
export function decodeAutocomplete(
  raw: DiscordInteraction,
): { request: AutocompleteRequest; numeric: boolean } | undefined {
  if (raw.type !== InteractionType.ApplicationCommandAutocomplete) return undefined;
  const { subcommand, options: givenOptions } = unwrapSubcommand(raw.data.options);
  const focused = givenOptions.find((option) => 'focused' in option && option.focused);
  if (!focused || !('value' in focused)) return undefined;
  const numeric =
    focused.type === ApplicationCommandOptionType.Integer ||
    focused.type === ApplicationCommandOptionType.Number;
  return {
    request: {
      name: raw.data.name,
      subcommand,
      option: focused.name,
      partialValue: String(focused.value ?? ''),
      enteredOptions: Object.fromEntries(
        givenOptions.flatMap((option) =>
          option !== focused && 'value' in option ? [[option.name, String(option.value)]] : [],
        ),
      ),
      user: decodeUser(raw),
      channelRef: decodeChannel(raw),
    },
    numeric,
  };
}

type InteractionOption = APIApplicationCommandInteractionDataOption<
  InteractionType.ApplicationCommand | InteractionType.ApplicationCommandAutocomplete
>;

function unwrapSubcommand(options: readonly InteractionOption[] = []): {
  subcommand?: string;
  options: readonly InteractionOption[];
} {
  const first = options[0];
  return first?.type === ApplicationCommandOptionType.Subcommand
    ? { subcommand: first.name, options: first.options ?? [] }
    : { options };
}

function decodeChannel(raw: DiscordInteraction): ChannelRef {
  const channel = raw.channel;
  const id = channel?.id ?? raw.channel_id ?? '';
  const inThread = channel !== undefined && THREAD_TYPES.includes(channel.type);
  const parent = inThread && 'parent_id' in channel ? channel.parent_id : undefined;
  const isGroupDm = raw.context === InteractionContextType.PrivateChannel;
  return {
    platform: 'discord',
    workspaceId: raw.guild_id ?? id,
    channel: parent ?? id,
    ...(inThread && { thread: id }),
    ...(!raw.guild_id && !isGroupDm && { isDirect: true }),
    ...((isGroupDm || (raw.guild_id && isUserInstallOnly(raw))) && { isBotAbsent: true }),
  };
}

/**
 * Checks whether the user has installed the bot personally while the server has not. See
 * https://docs.discord.com/developers/interactions/receiving-and-responding#interaction-object-authorizing-integration-owners-object.
 */
const isUserInstallOnly = ({ authorizing_integration_owners: owners }: DiscordInteraction): boolean =>
  owners[ApplicationIntegrationType.UserInstall] !== undefined &&
  owners[ApplicationIntegrationType.GuildInstall] === undefined;

function decodeUser(raw: DiscordInteraction): ChatUser {
  const user = raw.member?.user ?? raw.user;
  if (!user) throw new Error('The interaction has neither a member nor a user.');
  return {
    platform: 'discord',
    workspaceId: decodeChannel(raw).workspaceId,
    id: user.id,
    name: getDisplayName(user, raw.member),
    ...getManagerFlagsFromPermissions(raw.member && BigInt(raw.member.permissions)),
    ...(raw.member && mayBeRestricted(raw.member) && { isRestricted: true }),
  };
}

const WRITING_PERMISSIONS = PermissionFlagsBits.SendMessages | PermissionFlagsBits.SendMessagesInThreads;

/** An interaction has the member's permissions in its channel, with every overwrite applied. A timeout may have run out. */
const mayBeRestricted = (member: NonNullable<DiscordInteraction['member']>): boolean =>
  (BigInt(member.permissions) & WRITING_PERMISSIONS) !== WRITING_PERMISSIONS ||
  Boolean(member.communication_disabled_until || member.pending);

export const getDisplayName = (user: APIUser, member?: { readonly nick?: string | null }): string =>
  member?.nick ?? user.global_name ?? user.username;

/**
 * Derives manager status from permission bits. Manage Channels may have been granted for just one channel, so
 * it counts only in the current one. Undefined permissions indicate a direct message, which the user always
 * manages.
 */
export function getManagerFlagsFromPermissions(
  permissions: bigint | undefined,
): Pick<ChatUser, 'isManager' | 'managesChannelOnly' | 'isModerator'> {
  const { Administrator, ManageGuild, ManageChannels, ManageMessages } = PermissionFlagsBits;
  if (permissions === undefined || permissions & (Administrator | ManageGuild)) return { isManager: true };
  if (permissions & ManageChannels) return { isManager: true, managesChannelOnly: true };
  return permissions & ManageMessages ? { isManager: false, isModerator: true } : { isManager: false };
}

/** Provides server information that a message does not include. */
export interface GuildInfoProvider {
  readonly botUserId: string;
  /** Resolves to a thread's parent channel, or to undefined if the channel is not a thread. */
  getParentChannel(channel: string, type?: ChannelType): Promise<string | undefined>;
  /** Lists the roles whose mention counts as a mention of the bot. */
  listAliasRoles(guild: string): Promise<readonly string[]>;
  getPermissions(guild: string, userId: string, roles: readonly string[]): Promise<bigint>;
}

/**
 * Decodes a typed mention, a direct message or a message in a thread, and returns undefined for anything else.
 * Without the privileged Message Content intent, thread messages that do not mention the bot have no text.
 * See https://docs.discord.com/developers/events/gateway#message-content-intent.
 */
export async function decodeDiscordMessage(
  raw: GatewayMessageCreateDispatchData,
  guildContext: GuildInfoProvider,
): Promise<ChatMessageEvent | undefined> {
  if (raw.author.bot || raw.webhook_id) return undefined;
  if (raw.type !== MessageType.Default && raw.type !== MessageType.Reply) return undefined;
  const guild = raw.guild_id;
  const roles = guild && raw.mention_roles.length > 0 ? await guildContext.listAliasRoles(guild) : [];
  const mentionsUser =
    raw.mentions.some(({ id }) => id === guildContext.botUserId) &&
    // Reply pings the message's author by default, which puts the bot in `mentions` although nobody asked it anything.
    new RegExp(`<@!?${guildContext.botUserId}>`).test(raw.content);
  const overheard =
    guild !== undefined && !mentionsUser && !roles.some((id) => raw.mention_roles.includes(id));
  const content = removeMention(
    raw.content,
    new RegExp(`<@[!&]?(?:${[guildContext.botUserId, ...roles].join('|')})>`),
  );
  const parent = guild ? await guildContext.getParentChannel(raw.channel_id, raw.channel_type) : undefined;
  if (overheard && !parent) return undefined;
  return {
    id: raw.id,
    kind: 'message',
    ...(overheard && { overheard }),
    ...(hasAttachment(raw) && { ignoredContent: 'attachment' }),
    ...(raw.type === MessageType.Reply && { replyTo: raw.message_reference?.message_id }),
    text: content,
    channelRef: {
      platform: 'discord',
      workspaceId: guild ?? raw.channel_id,
      channel: parent ?? raw.channel_id,
      ...(parent ? { thread: raw.channel_id } : {}),
      ...(guild ? {} : { isDirect: true }),
    },
    user: {
      platform: 'discord',
      workspaceId: guild ?? raw.channel_id,
      id: raw.author.id,
      name: getDisplayName(raw.author, raw.member),
      ...getManagerFlagsFromPermissions(
        guild ? await guildContext.getPermissions(guild, raw.author.id, raw.member?.roles ?? []) : undefined,
      ),
    },
  };
}

/** Decodes an edit as a notice that a message changed. Each edit of the same message is a separate event. */
export async function decodeDiscordEdit(
  raw: GatewayMessageCreateDispatchData,
  guildContext: GuildInfoProvider,
): Promise<ChatMessageEvent | undefined> {
  const event = await decodeDiscordMessage({ ...raw, mentions: [], mention_roles: [] }, guildContext);
  return (
    event && {
      ...event,
      id: `${raw.id}:${raw.edited_timestamp}`,
      text: '',
      overheard: true,
      ignoredContent: 'edit',
    }
  );
}

/** Whether a message has content besides its text. A long paste counts, because Discord turns it into a file. */
export const hasAttachment = (
  message: Pick<APIMessage, 'attachments' | 'sticker_items' | 'message_snapshots' | 'poll'>,
): boolean =>
  message.poll !== undefined ||
  [message.attachments, message.sticker_items, message.message_snapshots].some((list) => list?.length);
