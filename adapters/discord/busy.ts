import { InteractionResponseType, MessageFlags } from 'discord.js';
import { channelMark, type Incoming, reply, text } from '../../src/chat/index.ts';
import type { Heard } from './decode.ts';
import { encode } from './encode.ts';
import { LIMITS } from './limits.ts';
import type { Parts, Said } from './parts.ts';

/**
 * Says it in the acknowledgement itself: one call, outside the bot's rate limit. Where that comes too late, Discord has
 * shown a failure and left a form open.
 */
export async function sayBusy(
  { api, bot }: Parts,
  raw: Heard,
  incoming: Incoming,
  words: string,
): Promise<void> {
  const acked = await api.acknowledge(
    raw,
    {
      type: InteractionResponseType.ChannelMessageWithSource,
      data: { content: words, flags: MessageFlags.Ephemeral, allowed_mentions: { parse: [] } },
    },
    // A slow call is not repeated under overload, unless somebody's words hang on its outcome.
    incoming.kind === 'submit' ? undefined : LIMITS.acknowledgeMs,
  );
  const back = acked === 'done' ? bot.back?.(incoming) : undefined;
  if (back?.length)
    for (const part of encode(back, { extras: 'last' }).parts) await api.followUp(raw, part, true);
}

/** To a message, which has no private answer: directly, or below it for who takes no direct messages. */
export async function sayBusyTo(
  { outbox }: Parts,
  { id, channel_id }: Said,
  { place, person }: Incoming,
  words: string,
): Promise<void> {
  const about = `About your message in ${channelMark(channel_id)}: ${words}`;
  if (!place.direct && (await outbox.direct(person, reply(text(about))))) return;
  await outbox.say(channel_id, reply(text(words)), `${id}:busy`, id);
}
