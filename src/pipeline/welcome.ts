/**
 * Welcomes a new user privately, with their first reply. Discord and Slack report who joins a channel only with
 * permissions that the bot does not request. The web app has its own welcome.
 */
import { LRUCache } from 'lru-cache';
import { COMMAND_BUTTON_PREFIX } from '../bot/command-buttons.ts';
import { ROUTINE_BUTTON } from '../bot/links.ts';
import type { Bot } from '../chat/adapter.ts';
import { buttons, type ChatEvent, type MessageBlock, type Reply, text, toPlainText } from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import type { BotStore } from './services.ts';

/**
 * The largest reply that still fits in one Discord message together with the welcome. A larger one is followed
 * by a separate message.
 */
const MAX_REPLY_SIZE = { characters: 1400, rows: 3 };

/** @param buildRoutine Builds what the welcome says, which is what `/help` does. */
export function withWelcomeMessage(
  bot: Bot,
  { learners }: BotStore,
  buildRoutine: (event: ChatEvent) => Promise<MessageBlock[]>,
): Bot {
  const needsWelcome = new LRUCache<string, boolean>({ max: 1000 });
  return {
    ...bot,
    async handle(event, onProgress) {
      const { user, channelRef, kind } = event;
      if (!PLATFORM_TRAITS[channelRef.platform].isBotGuest) return bot.handle(event, onProgress);
      const key = `${user.platform} ${user.workspaceId} ${user.id}`;
      // If the lookup fails, skip the welcome. The reply itself will report the database error.
      const isKnownUser = needsWelcome.has(key) || (await learners.find(user).catch(() => true));
      if (!needsWelcome.has(key)) needsWelcome.set(key, !isKnownUser);
      const reply = await bot.handle(event, onProgress);
      if (!reply || !needsWelcome.get(key) || kind === 'home' || channelRef.thread) return reply;
      const ackMode = bot.getAckMode(event);
      if (reply.blocks.length === 0 || ackMode.type !== 'reply') return reply;
      if (isIntroduction(reply)) {
        needsWelcome.set(key, false);
        return reply;
      }
      const isPrivate = reply.private || ackMode.private || channelRef.isDirect;
      const canAppend = isPrivate && hasRoomForWelcome(reply);
      // The welcome waits for the user's next request if the reply has its own follow-up, or on Discord, which cannot
      // answer a message privately in a channel.
      const canFollow = !reply.privateFollowUp && !(kind === 'message' && channelRef.platform === 'discord');
      if (!canAppend && !canFollow) return reply;
      needsWelcome.set(key, false);
      // The reply has been made, and must not be lost for the sake of a welcome.
      const routine = await buildRoutine(event).catch(() => undefined);
      if (!routine) return reply;
      const welcome = [text('**Welcome!**'), ...(canAppend ? omitRepeatedButtons(routine, reply) : routine)];
      return canAppend
        ? { ...reply, blocks: [...reply.blocks, ...welcome] }
        : { ...reply, privateFollowUp: welcome };
    },
  };
}

const listActions = ({ blocks }: Reply): string[] =>
  blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons.map(({ action }) => action) : []));

/** Help, setup and the daily question already say what to do next, so a welcome would only compete with them. */
const isIntroduction = (reply: Reply): boolean =>
  listActions(reply).some((action) => /^(help|daily):/.test(action) || action === ROUTINE_BUTTON.action);

function hasRoomForWelcome({ blocks }: Reply): boolean {
  const rows = blocks.filter(({ kind }) => kind === 'buttons' || kind === 'select');
  // A reply that is never edited in place may overflow into a second message.
  const runsCommands = (row: MessageBlock) =>
    row.kind === 'buttons' && row.buttons.every(({ action }) => action.startsWith(COMMAND_BUTTON_PREFIX));
  if (rows.every(runsCommands)) return true;
  const replyText = toPlainText(blocks.filter((block) => block.kind !== 'image' && !rows.includes(block)));
  return rows.length <= MAX_REPLY_SIZE.rows && replyText.length <= MAX_REPLY_SIZE.characters;
}

function omitRepeatedButtons(blocks: readonly MessageBlock[], reply: Reply): MessageBlock[] {
  const shown = listActions(reply);
  return blocks.map((block) =>
    block.kind === 'buttons'
      ? buttons(...block.buttons.filter(({ action }) => !shown.includes(action)))
      : block,
  );
}
