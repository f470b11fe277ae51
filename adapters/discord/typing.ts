import type { ChannelRef } from '../../src/chat/index.ts';
import { runWithModelTurnListener } from '../../src/chat/request-context.ts';
import { DISCORD_LIMITS } from './limits.ts';
import type { DiscordServices } from './services.ts';

/** Shows the bot as typing from the moment that `work` asks a language model until it ends. */
export function runWithTypingIndicator<T>(
  api: Pick<DiscordServices['api'], 'showTyping'>,
  { channel, thread, isBotAbsent }: ChannelRef,
  work: () => Promise<T>,
): Promise<T> {
  if (isBotAbsent) return work();
  let timer: NodeJS.Timeout | undefined;
  const showTyping = () => {
    void api.showTyping(thread ?? channel);
    timer = setTimeout(showTyping, DISCORD_LIMITS.typingIntervalMs).unref();
  };
  return runWithModelTurnListener(showTyping, work).finally(() => clearTimeout(timer));
}
