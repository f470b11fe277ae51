import { type APIMessage, GatewayIntentBits, MessageFlags } from 'discord.js';
import { resolveAttachments } from './components.ts';
import type { DiscordJson, FakeDiscordChannel, StoredDiscordMessage } from './entities.ts';
import type { FakeDiscordGateway } from './gateway.ts';
import type { DiscordRestCall } from './http.ts';
import {
  checkDiscordMessage,
  checkFileSizes,
  checkMessageNotEmpty,
  createInvalidFormError,
} from './rules.ts';
import { findMessageSchemaErrors, findRequestSchemaErrors } from './schema.ts';
import { assignComponentIds, type FakeDiscordState } from './state.ts';

const SENDABLE_FLAGS = MessageFlags.SuppressEmbeds | MessageFlags.IsComponentsV2;

/**
 * Returns the body of a request after validating it.
 *
 * @throws DiscordRejectionError if it violates the schema or `rules`.
 */
export function validateRequestBody(
  operation: string,
  { body }: DiscordRestCall,
  rules?: (body: DiscordJson) => void,
): DiscordJson {
  const errors = findRequestSchemaErrors(operation, body);
  if (errors) throw createInvalidFormError(errors);
  rules?.(body);
  return body;
}

export type DiscordMessageWriter = ReturnType<typeof createMessageWriter>;

/** Returns functions that create and edit the bot's messages and announce them on the gateway. */
export function createMessageWriter(world: FakeDiscordState, gateway: FakeDiscordGateway) {
  /** Checks the fake server's own response against the published schema. */
  const assertValidMessage = (message: APIMessage): APIMessage => {
    const errors = findMessageSchemaErrors(JSON.parse(JSON.stringify(message)));
    if (errors) throw new Error(`the local server made a bad message: ${JSON.stringify(errors)}`);
    return message;
  };
  /**
   * Dispatches a message event. An ephemeral message reaches the bot without a guild id, and any other only
   * if the bot is a member: https://docs.discord.com/developers/events/gateway-events#message-create
   */
  const announce = (event: string, { message, only }: StoredDiscordMessage, extra: DiscordJson = {}) => {
    const channel = world.channels.get(message.channel_id)!;
    if (!only && !world.canReceive(world.bot.id, channel)) return;
    const guild = only ? undefined : channel.guild;
    const intent = guild ? GatewayIntentBits.GuildMessages : GatewayIntentBits.DirectMessages;
    gateway.dispatch(event, { ...message, guild_id: guild, ...extra } as DiscordJson, { guild, intent });
  };

  const edit = async (
    stored: StoredDiscordMessage,
    { files }: DiscordRestCall,
    body: DiscordJson,
    skipEditTimestamp = false,
  ): Promise<APIMessage> => {
    const { message } = stored;
    const next = {
      content: body.content === undefined ? message.content : String(body.content ?? '').trim(),
      components: body.components === undefined ? message.components : assignComponentIds(body.components),
      attachments: world.attach(message, body, files),
      embeds: (body.embeds === undefined ? message.embeds : body.embeds) ?? [],
      // An edit can set this flag, but never remove it.
      flags: (message.flags ?? 0) | (Number(body.flags ?? 0) & MessageFlags.IsComponentsV2),
    };
    checkDiscordMessage(
      next,
      next.attachments.map(({ filename }) => filename),
    );
    checkMessageNotEmpty(next);
    checkFileSizes(files);
    await world.storeFiles(next.attachments, files);
    Object.assign(message, next, skipEditTimestamp ? {} : { edited_timestamp: new Date().toISOString() });
    resolveAttachments(message);
    announce('MESSAGE_UPDATE', stored);
    return assertValidMessage(message);
  };

  const create = async (
    channel: FakeDiscordChannel,
    { files }: DiscordRestCall,
    body: DiscordJson,
    extra: { only?: string; nonce?: string; [key: string]: unknown } = {},
  ): Promise<APIMessage> => {
    const attachments = world.attach({ channel_id: channel.id, attachments: [] }, body, files);
    checkDiscordMessage(
      body,
      attachments.map(({ filename }) => filename),
    );
    checkMessageNotEmpty({ ...body, attachments: files });
    checkFileSizes(files);
    const flags = Number(body.flags ?? 0) & SENDABLE_FLAGS;
    const stored = world.addMessage(channel, world.bot, { ...body, flags }, { ...extra, attachments });
    resolveAttachments(stored.message);
    await world.storeFiles(attachments, files);
    announce('MESSAGE_CREATE', stored, body.nonce ? { nonce: body.nonce } : {});
    return assertValidMessage(stored.message);
  };

  return { edit, create, announce };
}
