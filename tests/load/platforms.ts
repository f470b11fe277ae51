/**
 * A common interface to the fake Discord and the fake Slack. Load tests count results here and never rely on
 * the bot's own numbers.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { MessageFlags } from 'discord.js';
import type { ChatUser } from '../../src/chat/index.ts';
import { toVisibleDiscordMessage as toDiscordMessage } from '../support/discord/client.ts';
import type { OpenInteraction } from '../support/discord/entities.ts';
import type { FakeDiscordServer } from '../support/discord/index.ts';
import { createDiscordTestUser } from '../support/discord/users.ts';
import type { TestChatUser, VisibleMessage } from '../support/platforms/test-chat.ts';
import { toVisibleSlackMessage as toSlackMessage } from '../support/slack/client.ts';
import { UnacknowledgedError } from '../support/slack/delivery.ts';
import { createSlackTestUser } from '../support/slack/driver.ts';
import type { FakeSlackServer } from '../support/slack/server.ts';
import {
  DEFAULT_SLACK_BOT,
  DEFAULT_SLACK_TEAM,
  type FakeSlackMessage,
  generateSlackId,
} from '../support/slack/workspace.ts';

export interface LoadTestPlatform {
  readonly name: 'Discord' | 'Slack';
  /**
   * Returns the user with the given name.
   *
   * @param workspace The index of a Discord server, which is created on first use. Slack has only one
   *   workspace.
   */
  person(name: string, workspace?: number): ChatUser;
  /** Creates a channel. */
  channel(manager: string, workspace?: number): LoadTestChannel;
  /** Models the network path to the bot. Replace it to delay or duplicate deliveries. */
  transmit(send: () => void): void;
  /** Returns the contents of the JSON files that the bot has sent. */
  listJsonFiles(): string[];
}

export interface LoadTestChannel {
  readonly id: string;
  /**
   * Returns the bot's current messages in the channel and its threads, oldest first, or only the `last` few.
   */
  listMessages(last?: number): PostedBotMessage[];
  member(name: string): LoadTestUser;
}

export interface LoadTestUser {
  readonly id: string;
  readonly name: string;
  /**
   * Returns whether the action was acknowledged in time. If not, the platform has shown the user an error.
   */
  perform(act: UserAction): Promise<boolean>;
  /** Returns the bot's direct messages to the user, oldest first. */
  listDirectMessages(): PostedBotMessage[];
}

export type UserAction = (client: TestChatUser) => Promise<void>;

export interface PostedBotMessage extends VisibleMessage {
  /** The id of the only user who can see the message, if it is ephemeral or a direct message. */
  readonly only?: string;
  /** Identifies the delivery whose response URL or token was used to send the message. */
  readonly replyTo?: unknown;
  /** When the message was posted, in epoch milliseconds. */
  readonly at: number;
  /** The message as the platform stores it, which includes the targets of its links. */
  readonly raw: unknown;
}

/** Both platforms allow three seconds. The rest is slack for timer imprecision. */
const ACK_TIMEOUT_MS = 3100;
const decodeText = (bytes: Uint8Array | undefined) => new TextDecoder().decode(bytes);

export function wrapFakeDiscord({ world, gateway }: FakeDiscordServer): LoadTestPlatform {
  const guilds = [world.home];
  const guild = (workspace: number) => (guilds[workspace] ??= world.guild(`Server ${workspace}`));
  /** The ids of the bot's messages by channel, or by recipient for direct messages. */
  const posted = new Map<string, string[]>();
  /** Each user's latest interaction, which may be in a direct message. */
  const latest = new Map<string, OpenInteraction>();

  const dispatch = gateway.dispatch.bind(gateway);
  gateway.dispatch = (event, data, to) => {
    const open = event === 'INTERACTION_CREATE' ? world.interactions.get(String(data.token)) : undefined;
    const message = event === 'MESSAGE_CREATE' ? world.messages.get(String(data.id))?.message : undefined;
    const channel = world.channels.get(String(data.channel_id));
    const channelId = channel?.parent ?? channel?.id ?? '';
    if (open) latest.set(open.person, open);
    if (message?.author.bot) posted.get(channel?.person ?? channelId)?.push(message.id);
    if (open || (message && !message.author.bot)) platform.transmit(() => dispatch(event, data, to));
    else dispatch(event, data, to);
  };

  const listMessages = (key: string): PostedBotMessage[] => {
    const { message, only } = world.messages.get(key) ?? {};
    if (!message) return [];
    const thinking = ((message.flags ?? 0) & MessageFlags.Loading) !== 0 && { text: 'Quorum is thinking…' };
    const [answers, at] = [message.interaction_metadata?.id, Date.parse(message.timestamp)];
    return [{ ...toDiscordMessage(world, message), ...thinking, only, replyTo: answers, at, raw: message }];
  };

  const platform: LoadTestPlatform = {
    name: 'Discord',
    transmit: (send) => send(),
    person: (name, workspace = 0) => ({
      platform: 'discord',
      workspaceId: guild(workspace).id,
      id: world.user(name).id,
      name,
    }),
    listJsonFiles: () =>
      [...world.files.values()].filter((f) => f.bytes[0] === 0x7b).map((f) => decodeText(f.bytes)),
    channel(manager, workspace = 0) {
      const at = world.channel(`room-${posted.size}`, guild(workspace));
      const ids: string[] = [];
      posted.set(at.id, ids);
      const member = (name: string): LoadTestUser => {
        const client = createDiscordTestUser(world, gateway, name, guild(workspace), name === manager);
        const perform = async (act: UserAction) => {
          latest.delete(client.id);
          // A mention is never acknowledged, so a flow couldn't tell whether to repeat it.
          await act({ ...client, command: (line) => client.command(line, { at, isCached: true }) });
          const open = latest.get(client.id);
          // Plain messages are not acknowledged. Their author only sees them appear in the thread.
          if (!open || open.acked) return true;
          const acked = new Promise<void>((done) => Object.assign(open, { onAck: done }));
          await Promise.race([acked, sleep(ACK_TIMEOUT_MS)]);
          return open.acked !== undefined;
        };
        const directIds = posted.get(client.id) ?? [];
        posted.set(client.id, directIds);
        const listDirectMessages = () =>
          directIds.flatMap(listMessages).map((message) => ({ ...message, only: client.id }));
        return { id: client.id, name, perform, listDirectMessages };
      };
      return { id: at.id, listMessages: (last = 0) => ids.slice(-last).flatMap(listMessages), member };
    },
  };
  return platform;
}

export function wrapFakeSlack(server: FakeSlackServer): LoadTestPlatform {
  const { world } = server;
  /** The bot's messages by channel, including the channels of direct messages. */
  const posted = new Map<string, FakeSlackMessage[]>();
  let readCount = 0;

  const deliver = server.deliver.bind(server);
  server.deliver = (kind, payload) =>
    new Promise((acknowledged, failed) => {
      let retry = 0;
      platform.transmit(() => void deliver(kind, payload, retry++).then(acknowledged, failed));
    });

  const listMessages = (channel: string, last = 0): PostedBotMessage[] => {
    for (const message of world.messages.slice(readCount))
      if (message.byBot) posted.get(message.channel)?.push(message);
    readCount = world.messages.length;
    const remaining = posted.get(channel)!.filter(({ gone }) => !gone);
    return remaining.slice(-last).map((m) => ({
      ...toSlackMessage(world, m),
      only: m.only,
      replyTo: m.via,
      at: Math.floor(Number(m.ts.replace('.', '')) / 1000),
      raw: m.blocks,
    }));
  };

  const platform: LoadTestPlatform = {
    name: 'Slack',
    transmit: (send) => send(),
    person: (name) => ({
      platform: 'slack',
      workspaceId: DEFAULT_SLACK_TEAM.id,
      id: world.user(name).id,
      name,
    }),
    listJsonFiles: () =>
      world.messages
        .flatMap(({ files }) => files.map((file) => world.files.get(file)!))
        .filter(({ name }) => name.endsWith('.json'))
        .map(({ bytes }) => decodeText(bytes)),
    channel(manager) {
      const [at, members, creator] = [
        generateSlackId('C'),
        new Set([DEFAULT_SLACK_BOT.user]),
        world.user(manager).id,
      ];
      world.channels.set(at, {
        id: at,
        name: `room-${posted.size}`,
        kind: 'public',
        archived: false,
        members,
        creator,
      });
      posted.set(at, []);
      const member = (name: string): LoadTestUser => {
        const client = createSlackTestUser(server, world.user(name), at);
        members.add(client.user.id);
        const perform = (act: UserAction) =>
          act(client).then(
            () => true,
            // An overloaded bot leaves a form open, with an error that asks the user to try again.
            (error) =>
              error instanceof UnacknowledgedError || /the form says:.*too many requests/.test(error.message)
                ? false
                : Promise.reject(error),
          );
        const { id } = client.user;
        const directChannel = world.im(id).id;
        posted.set(directChannel, posted.get(directChannel) ?? []);
        const listDirectMessages = () =>
          listMessages(directChannel).map((message) => ({ ...message, only: id }));
        return { id, name, perform, listDirectMessages };
      };
      return { id: at, listMessages: (last) => listMessages(at, last), member };
    },
  };
  return platform;
}
