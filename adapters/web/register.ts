import type { Bot, CommandSpec } from '../../src/chat/adapter.ts';
import { isGuestId } from '../../src/chat/guest-sessions.ts';
import type { WebChatStore } from '../../src/chat/web-store.ts';

/** Returns the sorted command definitions, which the browser uses for autocomplete and hints. */
export function listCommandSpecs(bot: Bot): readonly CommandSpec[] {
  return [...bot.commands].sort((a, b) => a.name.localeCompare(b.name, 'en'));
}

/** The channels that every installation starts with. Any user can add more. */
const DEFAULT_CHANNELS: readonly string[] = ['general', 'raft', 'consistency', 'aws', 'interviews'];

/** Lists the shared channels that a user can read. */
export const listSharedChannels = async (store: WebChatStore, userId: string): Promise<string[]> =>
  isGuestId(userId) ? [] : [...new Set([...DEFAULT_CHANNELS, ...(await store.listChannels())])];

/** Checks whether anyone else has joined. A guest always has a group, on the platform that they came from. */
export const hasOtherMembers = async (store: WebChatStore, userId: string): Promise<boolean> =>
  isGuestId(userId) || (await store.listMembers()).some(({ id }) => id !== userId);

/** Lists the default channels that have no messages, which are of no use to a user who is alone. */
export async function listUnusedChannels(store: WebChatStore, userId: string): Promise<string[]> {
  const histories = await Promise.all(
    DEFAULT_CHANNELS.map((channel) => store.listRecentMessages({ channel, viewerId: userId, limit: 1 })),
  );
  return DEFAULT_CHANNELS.filter((_, i) => histories[i]?.messages.length === 0);
}

export const hasChannel = async (store: WebChatStore, name: string) =>
  DEFAULT_CHANNELS.includes(name) || (await store.listChannels()).includes(name);

/**
 * Converts a name to lowercase words joined by dashes. It returns undefined if the result is empty or too
 * long.
 */
export function normalizeChannelName(typed: string, maxLength: number): string | undefined {
  const name = typed
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-+|-+$/g, '');
  return name.length > 0 && name.length <= maxLength ? name : undefined;
}
