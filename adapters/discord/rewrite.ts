/**
 * Edits posts that span several messages. Each part is a reply to the previous one, so the channel's history
 * shows which parts belong together, even after a restart.
 */
import { randomUUID } from 'node:crypto';
import type { APIMessage } from 'discord.js';
import type { Reply } from '../../src/chat/index.ts';
import type { DiscordApi } from './api.ts';
import { encodeDiscordReply } from './encode.ts';
import { DISCORD_LIMITS } from './limits.ts';

interface Post {
  readonly channel: string;
  /** The id of the part with the images and buttons, which keeps that role after the edit. */
  readonly message: string;
  readonly author: string;
}

/** Edits the existing parts, posts any additional ones and deletes those that are no longer needed. */
export async function editMultipartDiscordPost(
  api: DiscordApi,
  post: Post,
  { blocks, dedupeKey }: Reply,
): Promise<void> {
  const { channel, message } = post;
  const existingIds = await findPartIds(api, post);
  const { parts, mainIndex } = encodeDiscordReply(blocks, {
    extras: existingIds.indexOf(message),
    dedupeKey,
  });
  const reusedIds = existingIds.splice(existingIds.indexOf(message) - mainIndex, parts.length);
  for (const [i, part] of parts.entries()) {
    const id = reusedIds[i];
    if (id) await api.edit(channel, id, part);
    else reusedIds.push((await api.post(channel, part, randomUUID(), i, reusedIds.at(-1))).id);
  }
  for (const unusedId of existingIds) await api.remove(channel, unusedId);
}

/**
 * Returns the ids of a post's parts in order. It searches the newest messages and those around the post, so
 * it can miss a part in a long history between them.
 */
async function findPartIds(api: DiscordApi, { channel, message, author }: Post): Promise<string[]> {
  const history = [...(await api.listRecentMessages(channel))];
  if (!history.slice(0, DISCORD_LIMITS.history / 2).some(({ id }) => id === message))
    history.push(...(await api.listRecentMessages(channel, message)));
  // A response to a button click also references the message, but is not one of its parts.
  const botMessages = history.filter((m) => m.author.id === author && !m.interaction_metadata);
  const getReferencedId = (m?: APIMessage) => m?.message_reference?.message_id;
  const ids = [message];
  for (;;) {
    const first = botMessages.find(({ id }) => id === ids[0]);
    const before = history.find((m) => m.id === getReferencedId(first) && m.author.id === author);
    const after = botMessages.find((m) => getReferencedId(m) === ids.at(-1));
    if (before) ids.unshift(before.id);
    else if (after) ids.push(after.id);
    else return ids;
  }
}
