/** The chat's state, which every conversation on the page shares. */
import { create } from 'zustand';
import type { ConversationRef, WebChatMessage, WebReplyInProgress } from '../../adapters/web/wire.ts';

/** Describes how far back a conversation has been loaded. */
interface LoadedHistory {
  /** The `seq` of the oldest loaded message, or 0 if there are no earlier ones. */
  readonly oldestSeq: number;
  /** Increases with every page that arrives. */
  readonly loadCount: number;
}

interface ChatState {
  readonly messages: ReadonlyMap<string, WebChatMessage>;
  /** The keys come from `getConversationKey`. */
  readonly histories: Readonly<Record<string, LoadedHistory>>;
  /** Increases whenever the event stream starts after a gap, which makes every history stale. */
  readonly streamEpoch: number;
  /** The shared channels. The list is undefined until the event stream connects. */
  readonly channels?: readonly string[];
  readonly repliesInProgress: readonly WebReplyInProgress[];
  readonly unreadCounts: ReadonlyMap<string, number>;
  readonly isOnline: boolean;
}

export const useChatStore = create<ChatState>(() => ({
  messages: new Map(),
  histories: {},
  streamEpoch: 0,
  repliesInProgress: [],
  unreadCounts: new Map(),
  isOnline: true,
}));

export const getConversationKey = ({ channel, thread }: ConversationRef): string =>
  `${channel}/${thread ?? ''}`;

export const getChatDraftName = (conversation: ConversationRef): string =>
  `chat/${getConversationKey(conversation)}`;

export const isSameConversation = (a: ConversationRef, b: ConversationRef): boolean =>
  a.channel === b.channel && a.thread === b.thread;

export const isPrivateChannel = (channel: string): boolean => channel.startsWith('@');

export const formatChannelTitle = (channel: string): string =>
  isPrivateChannel(channel) ? 'You and Quorum' : `#${channel}`;

/** Returns the app path of a conversation. A user can open only their own private channel, so `@` identifies it. */
export const getConversationPath = ({ channel, thread }: ConversationRef): string =>
  `/chat/${isPrivateChannel(channel) ? '@' : encodeURIComponent(channel)}${thread ? `/${thread}` : ''}`;

/** Removes messages and then adds others. Of two revisions of a message, the newer one wins. */
export function updateMessages(added: readonly WebChatMessage[], removedIds: readonly string[] = []): void {
  const messages = new Map(useChatStore.getState().messages);
  for (const id of removedIds) messages.delete(id);
  for (const message of added) {
    const known = messages.get(message.id);
    if (known && known.rev > message.rev) continue;
    // A broadcast omits the number of replies that only this user can see.
    const own = message.replies?.own ?? known?.replies?.own;
    messages.set(message.id, own ? { ...message, replies: { count: 0, ...message.replies, own } } : message);
  }
  useChatStore.setState({ messages });
}

/** Lists a conversation's loaded messages, oldest first. A thread starts with its root message. */
export function listMessages(state: ChatState, conversation: ConversationRef): WebChatMessage[] {
  // An edit or an open thread can bring in an older message, which would hide the gap before the loaded page.
  const oldestSeq = state.histories[getConversationKey(conversation)]?.oldestSeq ?? 0;
  return [...state.messages.values()]
    .filter(
      (message) =>
        message.id === conversation.thread ||
        (isSameConversation(message, conversation) && message.seq >= oldestSeq),
    )
    .sort((a, b) => a.seq - b.seq);
}

export function addChannel(name: string): void {
  useChatStore.setState(({ channels }) => ({ channels: channels && [...new Set([...channels, name])] }));
}

export function setUnreadCount(channel: string, count: number): void {
  useChatStore.setState(({ unreadCounts }) => ({ unreadCounts: new Map(unreadCounts).set(channel, count) }));
}
