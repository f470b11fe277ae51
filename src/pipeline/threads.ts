/** Passes ordinary messages in a thread to the command that opened it. */

import type { Command, CommandRegistry, RequestContext } from '../bot/command.ts';
import type { ChannelRef, ChatMessageEvent, MessageBlock, Reply, ReplyThread } from '../chat/index.ts';
import { createKeyedQueue } from '../chat/ordering.ts';
import { retryOnDatabaseOutage } from '../chat/outage.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import { isCommandInThread } from './route.ts';
import type { BotServices } from './services.ts';

interface ThreadRouter {
  /** Implements `RequestContext.createThread`. */
  open(
    creator: { readonly command: string; readonly learner: number },
    title: string,
    firstMessage: readonly MessageBlock[],
    subject?: string,
  ): ReplyThread;
  /**
   * Whether a command listens in this thread. Calls resolve in order, so that messages do not overtake each
   * other.
   */
  hasListener(thread: ChannelRef): Promise<boolean>;
  /** Returns the listening command's reply, or `undefined` if there is none. */
  dispatch(
    event: ChatMessageEvent,
    createContext: (command: Command) => Promise<RequestContext>,
  ): Promise<Reply | undefined>;
}

export function createThreadRouter(
  commands: CommandRegistry,
  { store, now }: Pick<BotServices, 'store' | 'now'>,
): ThreadRouter {
  const lookupQueue = createKeyedQueue();
  const findListener = async (thread: ChannelRef) => {
    const threadOwner =
      (await store.threads.getOwner(thread)) ??
      // In Slack, a user can also answer in a thread under any message of a direct conversation.
      (thread.isDirect && thread.thread !== undefined && PLATFORM_TRAITS[thread.platform].isBotGuest
        ? await store.threads.getOwner({ ...thread, thread: undefined })
        : undefined);
    if (!threadOwner) return undefined;
    const command = commands.get(threadOwner.command);
    return command?.onThreadMessage && { command, subject: threadOwner.subject };
  };
  return {
    open: (creator, title, firstMessage, subject = '') => ({
      title,
      firstMessage,
      onOpened: (thread) =>
        retryOnDatabaseOutage(() => store.threads.assign(thread, { ...creator, subject, at: now() })),
    }),
    async hasListener(thread) {
      const startedAt = performance.now();
      const lookUp = () => retryOnDatabaseOutage(() => findListener(thread), startedAt);
      return (await lookupQueue(`${thread.channel}:${thread.thread}`, '', lookUp)) !== undefined;
    },
    async dispatch({ channelRef, text, overheard, ignoredContent }, createContext) {
      if (channelRef.thread === undefined && !channelRef.isDirect) return undefined;
      // Mentioning the bot with a command such as `/quiz` runs that command, in any thread.
      const allowsBareCommands =
        channelRef.thread !== undefined && PLATFORM_TRAITS[channelRef.platform].isBotGuest;
      if (!overheard && isCommandInThread(text, commands, !allowsBareCommands)) return undefined;
      const listener = await findListener(channelRef);
      if (listener === undefined) return undefined;
      const { command, subject } = listener;
      return command.onThreadMessage?.(
        { text, threadSubject: subject, isMention: !overheard, ignoredContent },
        await createContext(command),
      );
    },
  };
}
