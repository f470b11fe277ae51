/** Definitions shared by the interaction handler and the message handler. */
import type { GatewayMessageCreateDispatchData } from 'discord.js';
import type { AppLogger, Bot, Inbox } from '../../src/chat/adapter.ts';
import type { ConversationQueue } from '../../src/chat/ordering.ts';
import type { DiscordApi } from './api.ts';
import type { DiscordInteraction } from './decode.ts';
import type { DiscordAttachmentOpener } from './files.ts';
import type { DiscordMessenger } from './messenger.ts';

export interface DiscordServices {
  readonly bot: Bot;
  readonly api: DiscordApi;
  readonly messenger: DiscordMessenger;
  readonly log: AppLogger;
  readonly inbox: Inbox;
  readonly enqueue: ConversationQueue;
  readonly openAttachments: DiscordAttachmentOpener;
  /** Called when something else has acknowledged an interaction that this process had never seen. */
  onAcknowledgedElsewhere(): void;
  now(): number;
}

/**
 * The data stored with an event until it is answered. An interaction includes a token that is valid for 15
 * minutes.
 */
export type DiscordReplyDestination =
  | { readonly interaction: DiscordInteraction }
  | { readonly message: DiscordMessageRef };

/** Identifies the user's message that a reply responds to, and its files. */
export type DiscordMessageRef = Pick<GatewayMessageCreateDispatchData, 'id' | 'channel_id'> &
  Partial<Pick<GatewayMessageCreateDispatchData, 'attachments'>>;
