import {
  type APIInteraction,
  type APIMessage,
  ComponentType,
  EmbedType,
  GatewayIntentBits,
  InteractionType,
  MessageFlags,
  MessageType,
  PermissionFlagsBits,
} from 'discord.js';
import type { TestChatUser, TestUpload, VisibleMessage } from '../platforms/test-chat.ts';
import { waitFor, waitForVisibleMessages } from '../runner/wait.ts';
import { uploadAttachment } from './cdn.ts';
import {
  buildModalSubmission,
  getMessageComponents,
  getModalInputs,
  toFieldName,
  toVisibleDiscordMessage,
} from './client.ts';
import {
  buildCachedSubcommand,
  getInteractionContext,
  parseSlashCommand,
  toPickerCommand,
} from './command-parser.ts';
import type {
  DiscordJson,
  FakeDiscordChannel,
  FakeDiscordGuild,
  OpenInteraction,
  StoredDiscordMessage,
} from './entities.ts';
import type { FakeDiscordGateway } from './gateway.ts';
import { buildMemberPayload } from './payloads.ts';
import { type FakeDiscordState, hashToSnowflake } from './state.ts';

/** A user of the fake Discord client. Actions that the real client would not allow throw an error. */
export interface DiscordTestUser extends TestChatUser {
  readonly id: string;
  /**
   * Runs a slash command. `files` holds uploads by option name, and `direct` sends it in a direct message.
   */
  command(
    line: string,
    options?: {
      readonly files?: Readonly<Record<string, TestUpload>>;
      readonly direct?: boolean;
      /** Sends a subcommand that has left the picker as an outdated client would, instead of as a mention. */
      readonly isCached?: boolean;
      /**
       * Another channel to use. If the bot is not a member there, the user is assumed to have installed the
       * app personally.
       */
      readonly at?: FakeDiscordChannel;
    },
  ): Promise<void>;
  redeliver(): Promise<void>;
  /**
   * Returns the suggestions that the client shows for a partial command, such as `/simulate raft preset=lea`.
   */
  autocomplete(line: string): Promise<readonly { name: string; value: string | number }[]>;
  /** Uses Discord's Reply, which pings the message's author, so they are in `mentions` whatever the text says. */
  replyTo(target: VisibleMessage, text: string): Promise<void>;
  /** Sends the bot a direct message. */
  direct(text: string): Promise<void>;
  /** Writes in the main channel or a thread without mentioning anyone. */
  writeMessage(text: string, thread?: string, file?: TestUpload): Promise<void>;
  /** Edits the user's latest message. Without a text, Discord adds a link preview to it instead. */
  updateLastMessage(text?: string): Promise<void>;
  /** Returns how many "Quorum is thinking…" placeholders the user sees. */
  countLoadingMessages(): number;
}

export function createDiscordTestUser(
  world: FakeDiscordState,
  gateway: FakeDiscordGateway,
  name: string,
  guild: FakeDiscordGuild,
  isManager: boolean,
): DiscordTestUser {
  const user = world.join(name, guild, isManager);
  let dispatchLastEvent: (() => void) | undefined;
  let current: OpenInteraction | undefined;

  const interact = (
    type: InteractionType,
    channel: FakeDiscordChannel,
    extra: DiscordJson,
  ): OpenInteraction => {
    const id = world.nextSnowflake();
    const token = `${hashToSnowflake(`token:${id}`)}-local-secret`;
    const raw = {
      id,
      application_id: world.application,
      type,
      token,
      version: 1,
      channel: {
        id: channel.id,
        type: channel.type,
        name: channel.name,
        ...(channel.parent ? { parent_id: channel.parent } : {}),
      },
      channel_id: channel.id,
      locale: 'en-GB',
      app_permissions: String(world.permissions(world.bot.id, channel)),
      entitlements: [],
      attachment_size_limit: 20_971_520,
      authorizing_integration_owners: world.canReceive(world.bot.id, channel)
        ? { '0': channel.guild ?? '0' }
        : { '1': user.id },
      context: getInteractionContext(channel),
      ...(channel.guild
        ? {
            guild_id: channel.guild,
            guild_locale: 'en-US',
            guild: { id: channel.guild, locale: 'en-US', features: [] },
            member: {
              ...buildMemberPayload(world.guilds.get(channel.guild)!, user),
              permissions: String(world.permissions(user.id, channel)),
            },
          }
        : { user }),
      ...extra,
    } as unknown as APIInteraction;
    const open: OpenInteraction = { raw, person: user.id, at: Date.now() };
    world.interactions.set(token, open);
    dispatchLastEvent = () =>
      gateway.dispatch('INTERACTION_CREATE', raw as unknown as DiscordJson, { guild: channel.guild });
    dispatchLastEvent();
    current = open;
    return open;
  };

  const isVisible = ({ message, only }: StoredDiscordMessage): boolean => {
    const { person, threadMembers } = world.channels.get(message.channel_id)!;
    if (threadMembers && !threadMembers.has(user.id)) return false;
    const soleViewer = only ?? person;
    return (soleViewer ?? user.id) === user.id && message.author.id === world.bot.id;
  };
  const listRawMessages = (): APIMessage[] =>
    [...world.messages.values()].filter(isVisible).map((m) => m.message);
  const isLoading = (m: APIMessage) => ((m.flags ?? 0) & MessageFlags.Loading) !== 0;
  const listVisibleMessages = (): VisibleMessage[] =>
    listRawMessages()
      .filter((m) => !isLoading(m))
      .map((m) => toVisibleDiscordMessage(world, m));
  const requireMessage = ({ id }: VisibleMessage): APIMessage => {
    const stored = world.messages.get(id);
    if (!stored || !isVisible(stored)) throw new Error(`${name} does not see message ${id}`);
    return stored.message;
  };

  const interactWithComponent = (message: APIMessage, type: ComponentType, data: DiscordJson) =>
    interact(InteractionType.MessageComponent, world.channels.get(message.channel_id)!, {
      message: { ...message },
      data: { component_type: type, ...data },
    });

  const write = (channel: FakeDiscordChannel, content: string, file?: TestUpload) => {
    const needed = PermissionFlagsBits[channel.parent ? 'SendMessagesInThreads' : 'SendMessages'];
    if (
      channel.guild === guild.id &&
      guild.members.has(user.id) &&
      !(world.permissions(user.id, channel) & needed)
    )
      throw new Error(`${name} may not write in ${channel.name}`);
    const attachments = file ? [uploadAttachment(world, file)] : [];
    const { message } = world.addMessage(
      channel,
      user,
      { content },
      { type: MessageType.Default, attachments },
    );
    dispatchMessage('MESSAGE_CREATE', message);
  };

  const dispatchMessage = (eventName: string, message: APIMessage) => {
    const channel = world.channels.get(message.channel_id)!;
    const direct = channel.person !== undefined;
    const mentioned = message.mentions.some((m) => m.id === world.bot.id);
    const { user: _, ...member } = buildMemberPayload(guild, user);
    dispatchLastEvent = () =>
      gateway.dispatch(
        eventName,
        {
          ...message,
          channel_type: channel.type,
          ...(direct ? {} : { guild_id: channel.guild, member }),
        } as unknown as DiscordJson,
        {
          guild: channel.guild,
          intent: direct ? GatewayIntentBits.DirectMessages : GatewayIntentBits.GuildMessages,
          hidesContent: !direct && !mentioned,
        },
      );
    dispatchLastEvent();
  };

  return {
    id: user.id,
    async command(line, options = {}) {
      const channel = options.at ?? (options.direct ? world.direct(user.id) : world.main);
      const command = toPickerCommand(world, line);
      if (command === undefined && !options.isCached) return write(channel, `<@${world.bot.id}> ${line}`);
      interact(
        InteractionType.ApplicationCommand,
        channel,
        command
          ? parseSlashCommand(world, channel, command, options.files)
          : buildCachedSubcommand(world, line),
      );
    },
    async press(target, label) {
      const message = requireMessage(target);
      const button = getMessageComponents(message).find(
        (c) => c.type === ComponentType.Button && c.label === label,
      );
      if (!button)
        throw new Error(
          `no button “${label}” on: ${toVisibleDiscordMessage(world, message).buttons.join(', ')}`,
        );
      if (button.disabled) throw new Error(`the button “${label}” is disabled`);
      interactWithComponent(message, ComponentType.Button, { id: button.id, custom_id: button.custom_id });
    },
    async choose(target, values) {
      const message = requireMessage(target);
      const select = getMessageComponents(message).find(
        (c) =>
          c.type === ComponentType.StringSelect && values.every((v) => c.options!.some((o) => o.value === v)),
      );
      if (!select) throw new Error(`no select offers ${values.join(', ')}`);
      if (values.length < (select.min_values ?? 1) || values.length > (select.max_values ?? 1))
        throw new Error(`that select takes ${select.min_values ?? 1} to ${select.max_values ?? 1} values`);
      interactWithComponent(message, ComponentType.StringSelect, {
        id: select.id,
        custom_id: select.custom_id,
        values,
      });
    },
    async getOpenForm() {
      const open = current;
      if (!open) return undefined;
      await waitFor('an answer to the last action', () => open.acked);
      return (
        open.modal && {
          title: open.modal.title,
          about: open.modal.components.flatMap((c) => ('content' in c ? [c.content] : [])).join('\n'),
          fields: getModalInputs(open.modal as unknown as DiscordJson).map((c) => toFieldName(c.custom_id!)),
        }
      );
    },
    async submit(fields, files) {
      const open = current;
      const modal = open && (await waitFor('a form', () => open.modal));
      if (!open || !modal) throw new Error('no form is open');
      const unknownFields = Object.keys(fields).filter(
        (k) => !getModalInputs(modal as unknown as DiscordJson).some((c) => toFieldName(c.custom_id!) === k),
      );
      if (unknownFields.length > 0) throw new Error(`the form has no field ${unknownFields.join(', ')}`);
      const from = 'message' in open.raw ? open.raw.message : undefined;
      interact(InteractionType.ModalSubmit, world.channels.get(open.raw.channel!.id)!, {
        data: {
          custom_id: modal.custom_id,
          ...buildModalSubmission(world, modal as unknown as DiscordJson, fields, files),
        },
        ...(from ? { message: from } : {}),
      });
    },
    async mention(text, thread) {
      const channel = thread ? world.channels.get(thread) : world.main;
      if (!channel) throw new Error(`no thread ${thread}`);
      write(channel, `<@${world.bot.id}> ${text}`);
    },
    async replyTo(target, content) {
      const { id, channel_id, author } = world.messages.get(target.id)!.message;
      const { message } = world.addMessage(
        world.channels.get(channel_id)!,
        user,
        { content },
        { type: MessageType.Reply, message_reference: { type: 0, channel_id, message_id: id } },
      );
      if (!message.mentions.some((one) => one.id === author.id)) message.mentions.push(author);
      dispatchMessage('MESSAGE_CREATE', message);
    },
    async direct(text) {
      write(world.direct(user.id), text);
    },
    async writeMessage(text, thread, file) {
      write(thread ? world.channels.get(thread)! : world.main, text, file);
    },
    async updateLastMessage(text) {
      const { message } = [...world.messages.values()].findLast((m) => m.message.author.id === user.id)!;
      if (text === undefined) message.embeds = [{ type: EmbedType.Link, url: 'https://example.org' }];
      else Object.assign(message, { content: text, edited_timestamp: new Date().toISOString() });
      dispatchMessage('MESSAGE_UPDATE', message);
    },
    async redeliver() {
      if (!dispatchLastEvent) throw new Error('nothing was delivered yet');
      dispatchLastEvent();
    },
    async autocomplete(line) {
      const command = parseSlashCommand(world, world.main, line, {}, true);
      const open = interact(InteractionType.ApplicationCommandAutocomplete, world.main, command);
      return waitFor('completions', () => open.choices);
    },
    waitForMessages: (isDone) => waitForVisibleMessages(listVisibleMessages, isDone),
    countLoadingMessages: () => listRawMessages().filter(isLoading).length,
  };
}
