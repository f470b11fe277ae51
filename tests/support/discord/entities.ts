import type {
  APIInteraction,
  APIMessage,
  APIModalInteractionResponseCallbackData,
  ChannelType,
} from 'discord.js';
/** A JSON object in a Discord request, response or event. */

export type DiscordJson = Record<string, unknown>;

interface FakeDiscordRole {
  readonly id: string;
  readonly name: string;
  permissions: bigint;
  isMentionable?: boolean;
  /** Whether Discord created the role for a bot. */
  readonly isManaged?: boolean;
}

export interface FakeDiscordGuild {
  readonly id: string;
  readonly name: string;
  readonly owner: string;
  readonly roles: FakeDiscordRole[];
  /** The role ids of each member, by user id. */
  readonly members: Map<string, string[]>;
  /** When each member's timeout ends, in epoch milliseconds, by user id. */
  readonly timeouts: Map<string, number>;
  /** Whether the "Use External Apps" permission is denied to everyone. */
  blocksExternalApps?: boolean;
  /** Whether the guild is in an outage. */
  unavailable?: boolean;
}

export interface FakeDiscordChannel {
  readonly id: string;
  readonly type: ChannelType;
  readonly name: string;
  readonly guild?: string;
  /** The parent channel's id, if this is a thread. */
  readonly parent?: string;
  /**
   * The user's id, if this is a direct message channel with the bot. A group chat has neither a guild nor a
   * user.
   */
  readonly person?: string;
  /** The permission bits that are denied to the bot in this channel. */
  denied: bigint;
  /** The permission bits that the channel denies to @everyone, and allows to the bot. */
  deniedToMembers?: bigint;
  /** The permission bits that the channel's other overwrites deny, by the id of a role or a member. */
  deniedTo?: Readonly<Record<string, bigint>>;
  /** The ids of the members to whom the channel denies View Channel. */
  hiddenFrom?: readonly string[];
  /** The ids of the roles that may view the channel, if it is private. */
  allowedRoles?: readonly string[];
  /** The ids of the users who were added, if this is a private thread. */
  readonly threadMembers?: Set<string>;
  /** Discord archives an idle thread by itself. Here, a test does. */
  archived?: boolean;
  locked?: boolean;
}

export interface StoredDiscordMessage {
  readonly message: APIMessage;
  /** The id of the only user who can see the message, if it is ephemeral. */
  readonly only?: string;
}

export interface OpenInteraction {
  readonly raw: APIInteraction;
  readonly person: string;
  /** When the interaction was created, in epoch milliseconds. */
  readonly at: number;
  acked?: 'loading' | 'message' | 'update' | 'modal' | 'choices';
  onAck?(): void;
  /** The id of the message that `@original` refers to. */
  original?: string;
  modal?: APIModalInteractionResponseCallbackData;
  choices?: readonly { name: string; value: string | number }[];
  /** Whether the interaction's token has expired. */
  expired?: boolean;
  followUps?: number;
}
