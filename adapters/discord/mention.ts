import type { APIMessage } from 'discord.js';
import type { ChatEvent, Reply } from '../../src/chat/index.ts';
import {
  createOpenFormButtonReply,
  reply as createReply,
  footnote,
  formatChannelTag,
  text,
} from '../../src/chat/index.ts';
import { hasDiscordErrorCode, toRedactedErrorLogFields } from './api.ts';
import { DISCORD_ERROR_CODES } from './limits.ts';
import { DISCORD_REFUSAL_NOTICE, isDiscordRefusal } from './refusal.ts';
import type { DiscordMessageRef, DiscordServices } from './services.ts';
import { runWithTypingIndicator } from './typing.ts';

/**
 * Creates a handler for mentions and direct messages. They have no webhook, so replies are ordinary messages.
 */
export function createDiscordMessageHandler({
  bot,
  api,
  messenger,
  log,
  enqueue,
  openAttachments,
}: DiscordServices) {
  async function handleMention(raw: DiscordMessageRef, event: ChatEvent): Promise<void> {
    const ackMode = bot.getAckMode(event);
    const overheard = event.kind === 'message' && event.overheard;
    // Most thread messages without a mention get no reply, so only a model's turn gives them a typing indicator.
    if (!overheard) void api.showTyping(raw.channel_id);
    let notice: Promise<APIMessage | undefined> | undefined;
    /** Announces slow work in a separate message, which is deleted once the reply is posted. */
    const showNotice = (interim: Reply) => {
      // A channel has no private place to show a notice about a private reply.
      if (ackMode.type === 'reply' && ackMode.private && !event.channelRef.isDirect) return;
      notice ??= messenger
        .send(raw.channel_id, interim, `${raw.id}:notice`, raw.id)
        .catch((error: unknown) => {
          log.info({ ...toRedactedErrorLogFields(error), event: raw.id }, 'failed to send a notice');
          return undefined;
        });
    };
    const files = raw.attachments?.length ? { files: openAttachments({ file: raw.attachments }) } : {};
    const reply = await enqueue(event, ackMode, async (releaseTurn) =>
      ackMode.type === 'form'
        ? createOpenFormButtonReply(ackMode.form)
        : runWithTypingIndicator(api, event.channelRef, () =>
            bot.handle({ ...event, ...files }, (interim) => {
              releaseTurn();
              if (interim.blocks.length > 0) showNotice(interim);
            }),
          ),
    );
    if (!reply) return;
    try {
      if (reply.blocks.length > 0) await deliverReply(raw, event, reply);
    } catch (error) {
      if (isDiscordRefusal(error))
        await deliverReply(raw, event, { blocks: [text(DISCORD_REFUSAL_NOTICE)], private: reply.private });
      throw error;
    } finally {
      const noticeMessage = await notice;
      if (noticeMessage) await api.remove(raw.channel_id, noticeMessage.id);
    }
  }

  async function deliverReply(raw: DiscordMessageRef, event: ChatEvent, reply: Reply): Promise<void> {
    try {
      // Discord supports ephemeral messages only in response to interactions.
      if (reply.private && !event.channelRef.isDirect) await replyPrivately(event, reply);
      else await replyTo(raw, event, reply);
    } catch (error) {
      if (
        !hasDiscordErrorCode(error, DISCORD_ERROR_CODES.missingAccess, DISCORD_ERROR_CODES.missingPermissions)
      )
        throw error;
      const reason = await messenger.checkCanPost(event.channelRef);
      log.warn(
        { ...toRedactedErrorLogFields(error), event: raw.id, channel: raw.channel_id },
        'missing permission to reply in the channel',
      );
      const blocks = [text(reason ?? "I don't have permission to reply in that channel."), ...reply.blocks];
      await messenger.sendDirect(event.user, { blocks }, false, event.id);
    }
  }

  async function replyTo(raw: DiscordMessageRef, { id, channelRef }: ChatEvent, reply: Reply) {
    // The key is the event's id, because a message and each of its edits get separate replies.
    const sent = await messenger.send(raw.channel_id, reply, id, raw.id);
    if (reply.thread)
      await messenger.openThread(channelRef, sent, reply.thread, raw.id, async (first) => {
        await messenger.send(raw.channel_id, { blocks: first }, `${raw.id}:thread`);
      });
  }

  async function replyPrivately({ id, channelRef, user }: ChatEvent, reply: Reply): Promise<void> {
    const channel = channelRef.thread ?? channelRef.channel;
    // An error arrives far from the message that caused it, so it says where that message was.
    const source = reply.isRejection ? [footnote(`About your message in ${formatChannelTag(channel)}:`)] : [];
    if (await messenger.sendDirect(user, { ...reply, blocks: [...source, ...reply.blocks] }, false, id))
      return;
    const explanation =
      "That reply is private, but I can't send you direct messages. Use a slash command instead, and I'll reply here so that only you can see it.";
    await messenger.send(channel, createReply(text(explanation)), id, id);
  }

  return handleMention;
}
