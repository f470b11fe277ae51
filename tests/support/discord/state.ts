import { createHash } from 'node:crypto';
import {
  type APIAttachment,
  type APIMessage,
  type APIUser,
  ChannelType,
  MessageFlags,
  MessageType,
  PermissionFlagsBits,
} from 'discord.js';
import { PLATFORM_DEADLINE_MS } from '../runner/wait.ts';
import { getDisplayedText } from './components.ts';
import type {
  DiscordJson,
  FakeDiscordChannel,
  FakeDiscordGuild,
  OpenInteraction,
  StoredDiscordMessage,
} from './entities.ts';

const BOT_PERMISSIONS =
  PermissionFlagsBits.ViewChannel |
  PermissionFlagsBits.SendMessages |
  PermissionFlagsBits.SendMessagesInThreads |
  PermissionFlagsBits.AttachFiles |
  PermissionFlagsBits.EmbedLinks |
  PermissionFlagsBits.ReadMessageHistory |
  PermissionFlagsBits.CreatePublicThreads;
const MEMBER_PERMISSIONS = BOT_PERMISSIONS | PermissionFlagsBits.UseApplicationCommands;
/** https://docs.discord.com/developers/topics/permissions#permissions-for-timed-out-members */
const TIMED_OUT_PERMISSIONS = PermissionFlagsBits.ViewChannel | PermissionFlagsBits.ReadMessageHistory;

const DISCORD_EPOCH_MS = 1_420_070_400_000n;

/** The state of the fake Discord: its users, guilds, channels, messages and commands. */
export class FakeDiscordState {
  /** An interaction is lost unless it is acknowledged in this time. */
  ackTimeoutMs = PLATFORM_DEADLINE_MS;
  /** Whether the privileged message content intent is enabled in the developer portal. */
  messageContent = false;
  /** The interactions endpoint URL that is set in the developer portal. */
  interactionsEndpoint: string | null = null;
  readonly users = new Map<string, APIUser>();
  readonly guilds = new Map<string, FakeDiscordGuild>();
  readonly channels = new Map<string, FakeDiscordChannel>();
  readonly messages = new Map<string, StoredDiscordMessage>();
  /** Message ids by nonce. */
  readonly nonces = new Map<string, string>();
  readonly files = new Map<string, { readonly bytes: Buffer; readonly type: string }>();
  readonly interactions = new Map<string, OpenInteraction>();
  /** The registered commands by scope, which is a guild id or `global`. */
  readonly commands = new Map<string, DiscordJson[]>();
  /** The ids of users who do not accept direct messages. */
  readonly usersBlockingDms = new Set<string>();
  /** The installation types that are enabled in the developer portal: 0 for guilds and 1 for users. */
  installs: readonly number[] = [0, 1];
  readonly bot: APIUser;
  readonly application: string;
  readonly home: FakeDiscordGuild;
  readonly main: FakeDiscordChannel;
  /** The base URL of attachments. */
  cdn = '';
  #last = 0n;

  constructor() {
    this.bot = this.user('Quorum', true);
    // New applications share their bot's id. Only old ones have a separate id.
    this.application = this.bot.id;
    this.home = this.guild('Study group');
    this.main = this.channel('general', this.home);
  }

  nextSnowflake(): string {
    const now = (BigInt(Date.now()) - DISCORD_EPOCH_MS) << 22n;
    this.#last = now > this.#last ? now : this.#last + 1n;
    return String(this.#last);
  }

  /** Returns the user with the given name, creating it on first use. */
  user(name: string, bot = false): APIUser {
    const id = hashToSnowflake(`user:${name}`);
    let user = this.users.get(id);
    if (!user) {
      const username = name.toLowerCase().replace(/[^a-z0-9_.]/g, '_');
      user = {
        id,
        username,
        global_name: bot ? null : name,
        discriminator: '0',
        avatar: null,
        bot,
        public_flags: 0,
        flags: 0,
        primary_guild: null,
      } satisfies DiscordJson as APIUser;
      this.users.set(id, user);
    }
    return user;
  }

  guild(name: string, joined = true): FakeDiscordGuild {
    const id = hashToSnowflake(`guild:${name}`);
    const everyone = { id, name: '@everyone', permissions: MEMBER_PERMISSIONS };
    const botRole = {
      id: hashToSnowflake(`role:${name}:bot`),
      name: 'Quorum',
      permissions: BOT_PERMISSIONS,
      isManaged: true,
    };
    const manager = {
      id: hashToSnowflake(`role:${name}:manager`),
      name: 'Manager',
      permissions: PermissionFlagsBits.ManageGuild,
    };
    const owner = this.user('Owner').id;
    const members = new Map<string, string[]>([[owner, []]]);
    if (joined) members.set(this.bot.id, [botRole.id]);
    const guild: FakeDiscordGuild = {
      id,
      name,
      owner,
      roles: [everyone, botRole, manager],
      members,
      timeouts: new Map(),
    };
    this.guilds.set(id, guild);
    return guild;
  }

  channel(
    name: string,
    guild: FakeDiscordGuild,
    type: ChannelType = ChannelType.GuildText,
  ): FakeDiscordChannel {
    const channel: FakeDiscordChannel = {
      id: hashToSnowflake(`channel:${guild.id}:${name}`),
      type,
      name,
      guild: guild.id,
      denied: 0n,
    };
    this.channels.set(channel.id, channel);
    return channel;
  }

  /** Creates a private thread in the main channel, with the bot and the named users as its members. */
  privateThread(name: string, members: readonly string[]): FakeDiscordChannel {
    const threadMembers = new Set([this.bot.id, ...members.map((member) => this.user(member).id)]);
    const thread = this.channel(name, this.home, ChannelType.PrivateThread);
    return Object.assign(thread, { parent: this.main.id, threadMembers });
  }

  /** Creates a group chat that does not include the bot. */
  group(name: string): FakeDiscordChannel {
    const id = hashToSnowflake(`group:${name}`);
    const channel: FakeDiscordChannel = { id, type: ChannelType.GroupDM, name, denied: 0n };
    this.channels.set(id, channel);
    return channel;
  }

  join(name: string, guild: FakeDiscordGuild, manager = false): APIUser {
    const user = this.user(name);
    const role = guild.roles.find((r) => r.name === 'Manager')!.id;
    if (!guild.members.has(user.id) || manager) guild.members.set(user.id, manager ? [role] : []);
    return user;
  }

  direct(person: string): FakeDiscordChannel {
    const found = [...this.channels.values()].find((c) => c.person === person);
    if (found) return found;
    const id = hashToSnowflake(`dm:${person}`);
    const channel: FakeDiscordChannel = { id, type: ChannelType.DM, name: 'direct', person, denied: 0n };
    this.channels.set(id, channel);
    return channel;
  }

  /**
   * Returns whether a channel's messages reach the user. A direct message channel includes only its user and
   * the bot.
   */
  canReceive(user: string, channel: FakeDiscordChannel): boolean {
    if (channel.guild) return this.guilds.get(channel.guild)!.members.has(user);
    return channel.person !== undefined && (user === this.bot.id || user === channel.person);
  }

  /** Returns a user's permission bits in a channel. A thread has its parent's denials. */
  permissions(user: string, channel: FakeDiscordChannel): bigint {
    if (!this.canReceive(user, channel)) return 0n;
    if (!channel.guild) return MEMBER_PERMISSIONS;
    const guild = this.guilds.get(channel.guild)!;
    if (guild.owner === user) return (1n << 53n) - 1n;
    const roleIds = [guild.id, ...(guild.members.get(user) ?? [])];
    const bits = guild.roles
      .filter((r) => roleIds.includes(r.id))
      .reduce((all, r) => all | r.permissions, 0n);
    const field = user === this.bot.id ? 'denied' : 'deniedToMembers';
    const source = this.channels.get(channel.parent ?? '') ?? channel;
    const denied = [...roleIds, user].reduce(
      (all, id) => all | (source.deniedTo?.[id] ?? 0n),
      (channel[field] ?? 0n) | (source[field] ?? 0n),
    );
    const isTimedOut = (guild.timeouts.get(user) ?? 0) > Date.now();
    return bits & ~denied & (isTimedOut ? TIMED_OUT_PERMISSIONS : bits);
  }

  /** Creates a role in the home guild, and gives it to a member. */
  addRole(user: string, name: string, permissions = 0n): string {
    const id = hashToSnowflake(`role:${this.home.name}:${name}`);
    this.home.roles.push({ id, name, permissions });
    this.home.members.get(user)!.push(id);
    return id;
  }

  /** Deletes a channel or a thread, with its messages. */
  deleteChannel(id: string): void {
    this.channels.delete(id);
    for (const [key, { message }] of this.messages) if (message.channel_id === id) this.messages.delete(key);
  }

  addMessage(
    channel: FakeDiscordChannel,
    author: APIUser,
    body: DiscordJson,
    more: { only?: string; nonce?: string; [key: string]: unknown } = {},
  ): StoredDiscordMessage {
    const { only, nonce, ...extra } = more;
    const id = this.nextSnowflake();
    const content = String(body.content ?? '').trim();
    const message = {
      id,
      channel_id: channel.id,
      type: MessageType.Default,
      author,
      content,
      timestamp: new Date().toISOString(),
      edited_timestamp: null,
      tts: false,
      pinned: false,
      mention_everyone: /@(everyone|here)\b/.test(getDisplayedText(body)) && canMention(body, 'everyone'),
      mentions: [...getDisplayedText(body).matchAll(/<@!?(\d+)>/g)]
        .filter(([, id]) => canMention(body, 'users', id))
        .flatMap(([, id]) => this.users.get(id!) ?? []),
      mention_roles: [...getDisplayedText(body).matchAll(/<@&(\d+)>/g)]
        .map(([, role]) => role)
        .filter((role) => canMention(body, 'roles', role)),
      attachments: [],
      embeds: [],
      components: assignComponentIds(body.components),
      flags: Number(body.flags ?? 0) | (only ? MessageFlags.Ephemeral : 0),
      ...extra,
    } as unknown as APIMessage;
    const stored: StoredDiscordMessage = { message, only };
    this.messages.set(id, stored);
    if (nonce) this.nonces.set(nonce, id);
    return stored;
  }

  /**
   * Returns a message's attachments after a request: those that it retains by id, plus the newly uploaded
   * files.
   */
  attach(
    message: Pick<APIMessage, 'attachments' | 'channel_id'>,
    body: DiscordJson,
    files: readonly File[],
  ): APIAttachment[] {
    const listed = (body.attachments ?? []) as {
      id: string | number;
      filename?: string;
      description?: string;
    }[];
    const retained = body.attachments
      ? message.attachments.filter((a) => listed.some((l) => String(l.id) === a.id))
      : message.attachments;
    const added = files.map((file, i): APIAttachment => {
      const metadata = listed.find((l) => String(l.id) === String(i));
      const id = this.nextSnowflake();
      const filename = (metadata?.filename ?? file.name).replace(/[^\w.-]/g, '_');
      return {
        id,
        filename,
        size: file.size,
        url: `${this.cdn}/attachments/${message.channel_id}/${id}/${filename}`,
        proxy_url: `${this.cdn}/attachments/${message.channel_id}/${id}/${filename}`,
        content_type: file.type || 'application/octet-stream',
        ...(metadata?.description ? { description: metadata.description } : {}),
        ...(file.type.startsWith('image/') ? { width: 1, height: 1 } : {}),
      };
    });
    return [...retained, ...added];
  }

  async storeFiles(attachments: readonly APIAttachment[], files: readonly File[]): Promise<void> {
    const fresh = files.length === 0 ? [] : attachments.slice(-files.length);
    for (const [i, a] of fresh.entries())
      this.files.set(a.id, { bytes: Buffer.from(await files[i]!.arrayBuffer()), type: a.content_type! });
  }
}

/** Numbers the components of a message, as Discord does. */
export function assignComponentIds(components: unknown): unknown[] {
  let next = 0;
  const visit = (node: unknown): unknown => {
    if (Array.isArray(node)) return node.map(visit);
    if (node === null || typeof node !== 'object' || !('type' in node)) return node;
    const out: DiscordJson = { ...node, id: ++next };
    for (const key of ['components', 'component', 'accessory']) if (key in out) out[key] = visit(out[key]);
    return out;
  };
  return visit(structuredClone(components ?? [])) as unknown[];
}

function canMention(body: DiscordJson, mentionType: string, id = ''): boolean {
  const allowed = body.allowed_mentions as Record<string, string[]> | undefined | null;
  return (
    !allowed ||
    (allowed.parse?.includes(mentionType) ?? false) ||
    (allowed[mentionType]?.includes(id) ?? false)
  );
}

export function hashToSnowflake(text: string): string {
  const hash = createHash('sha256').update(text).digest().readBigUInt64BE();
  return String(100_000_000_000_000_000n + (hash % 800_000_000_000_000_000n));
}
