/**
 * Edits and deletes posts that span several messages. Each part is a reply to the previous one, so the channel's
 * history shows which parts belong together, even after a restart.
 */
import { randomUUID } from 'node:crypto';
import type { APIMessage } from 'discord.js';
import type { Reply } from '../../src/chat/index.ts';
import { type DiscordApi, hasDiscordErrorCode } from './api.ts';
import { encodeDiscordReply } from './encode.ts';
import { DISCORD_ERROR_CODES, DISCORD_LIMITS } from './limits.ts';

interface EditableDiscordPost {
  readonly channelId: string;
  /** The id of the part with the images and buttons, which keeps that role after the edit. */
  readonly messageId: string;
  readonly authorId: string;
}

/** Edits the existing parts, posts any additional ones and deletes those that are no longer needed. */
export async function editMultipartDiscordPost(
  api: DiscordApi,
  post: EditableDiscordPost,
  { blocks, dedupeKey }: Reply,
): Promise<void> {
  const { channelId, messageId } = post;
  const existingIds = await findPartIds(api, post);
  const { parts, mainPartIndex } = encodeDiscordReply(blocks, {
    extras: existingIds.indexOf(messageId),
    dedupeKey,
  });
  const reusedIds = existingIds.splice(existingIds.indexOf(messageId) - mainPartIndex, parts.length);
  for (const [i, part] of parts.entries()) {
    const id = reusedIds[i];
    if (id) await api.edit(channelId, id, part);
    else reusedIds.push((await api.post(channelId, part, randomUUID(), i, reusedIds.at(-1))).id);
  }
  for (const unusedId of existingIds) await api.remove(channelId, unusedId);
}

/** Deletes every part that still exists. It works from both ends inward, so that a retry can find the rest. */
export async function deleteMultipartDiscordPost(api: DiscordApi, post: EditableDiscordPost): Promise<void> {
  try {
    const ids = await findPartIds(api, post);
    const earlierIds = ids.splice(0, ids.indexOf(post.messageId));
    for (const id of [...earlierIds, ...ids.reverse()]) await api.remove(post.channelId, id);
  } catch (error) {
    if (!hasDiscordErrorCode(error, DISCORD_ERROR_CODES.unknownChannel)) throw error;
  }
}

/**
 * Returns the ids of a post's parts in order. It searches the newest messages and those around the post, so
 * it can miss a part in a long history between them.
 */
async function findPartIds(
  api: DiscordApi,
  { channelId, messageId, authorId }: EditableDiscordPost,
): Promise<string[]> {
  const history = [...(await api.listRecentMessages(channelId))];
  if (!history.slice(0, DISCORD_LIMITS.history / 2).some(({ id }) => id === messageId))
    history.push(...(await api.listRecentMessages(channelId, messageId)));
  // A response to a button click also references the message, but is not one of its parts.
  const botMessages = history.filter((m) => m.author.id === authorId && !m.interaction_metadata);
  const getReferencedId = (m?: APIMessage) => m?.message_reference?.message_id;
  const ids = [messageId];
  for (;;) {
    const first = botMessages.find(({ id }) => id === ids[0]);
    const before = history.find((m) => m.id === getReferencedId(first) && m.author.id === authorId);
    const after = botMessages.find((m) => getReferencedId(m) === ids.at(-1));
    if (before) ids.unshift(before.id);
    else if (after) ids.push(after.id);
    else return ids;
  }
}
