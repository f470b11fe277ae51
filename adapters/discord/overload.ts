import { InteractionResponseType, MessageFlags } from 'discord.js';
import type { Refusal } from '../../src/chat/adapter.ts';
import { type ChatEvent, formatChannelTag, reply, text } from '../../src/chat/index.ts';
import type { DiscordInteraction } from './decode.ts';
import { encodeDiscordReply } from './encode.ts';
import type { DiscordMessageRef, DiscordServices } from './services.ts';

/**
 * Sends a refusal as the acknowledgment itself, which takes one call and does not count against the
 * rate limit. If it arrives too late, Discord has already shown a failure and left any form open.
 */
export async function rejectInteraction(
  { api, bot }: DiscordServices,
  raw: DiscordInteraction,
  event: ChatEvent,
  { message, isTemporary }: Refusal,
): Promise<void> {
  const ackResult = await api.acknowledge(
    raw,
    {
      type: InteractionResponseType.ChannelMessageWithSource,
      data: { content: message, flags: MessageFlags.Ephemeral, allowed_mentions: { parse: [] } },
    },
    // Under overload, a slow call is hedged only if the user's form input depends on it.
    event.kind === 'submit' ? undefined : 0,
  );
  const recoveredInput = isTemporary && ackResult === 'done' ? bot.recoverFormInput?.(event) : undefined;
  if (recoveredInput?.length)
    for (const part of encodeDiscordReply(recoveredInput, { extras: 'last' }).parts)
      await api.followUp(raw, part, true);
}

/**
 * Messages cannot be answered privately, so this sends a direct message, or a public reply if the user blocks
 * direct messages.
 */
export async function rejectMessageAsBusy(
  { messenger }: DiscordServices,
  { id, channel_id }: DiscordMessageRef,
  { channelRef, user }: ChatEvent,
  notice: string,
): Promise<void> {
  const directNotice = `About your message in ${formatChannelTag(channel_id)}: ${notice}`;
  if (!channelRef.isDirect && (await messenger.sendDirect(user, reply(text(directNotice))))) return;
  await messenger.send(channel_id, reply(text(notice)), `${id}:busy`, id);
}
