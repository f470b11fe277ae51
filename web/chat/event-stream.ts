/** Keeps the chat's state current with server-sent events, and resumes where a connection broke off. */
import type { ServerSentEventPayloads, WebChatMessage } from '../../adapters/web/wire.ts';
import { flushOutbox, removeFromOutbox, restoreOutbox } from './outbox.ts';
import { addChannel, getConversationKey, setUnreadCount, updateMessages, useChatStore } from './store.ts';

/** After two missed heartbeats, the connection is dead even if the browser has not noticed. */
const SILENCE_TIMEOUT_MS = 50_000;
const MAX_RECONNECT_DELAY_MS = 15_000;

/** The keys of the conversations on screen, whose new messages do not count as unread. */
export const openConversations = new Set<string>();

let userId: string | undefined;
let source: EventSource | undefined;
let lastEventId = '';
let failureCount = 0;
/** Detects silence while connected, and schedules the next attempt while disconnected. */
let timer: ReturnType<typeof setTimeout> | undefined;

const { getState, setState } = useChatStore;

const HANDLERS: { [Name in keyof ServerSentEventPayloads]: (data: ServerSentEventPayloads[Name]) => void } = {
  hello({ channels, busy, missed }) {
    failureCount = 0;
    setState(({ streamEpoch }) => ({
      channels,
      repliesInProgress: busy,
      isOnline: true,
      streamEpoch: streamEpoch + Number(missed),
    }));
    void flushOutbox();
  },
  message: receiveMessage,
  gone: ({ ids }) => updateMessages([], ids),
  busy: (reply) => setState({ repliesInProgress: [...listOtherReplies(reply.id), reply] }),
  idle: ({ id }) => setState({ repliesInProgress: listOtherReplies(id) }),
  channel: ({ name }) => addChannel(name),
  // A browser that reports being offline can still reach a server on the same machine.
  beat: () => setState({ isOnline: true }),
};

const listOtherReplies = (id: string) => getState().repliesInProgress.filter((reply) => reply.id !== id);

function receiveMessage(message: WebChatMessage): void {
  const { messages, unreadCounts } = getState();
  const isOwn = message.from.id === userId;
  const isSeen = !document.hidden && openConversations.has(getConversationKey(message));
  if (!isOwn && !isSeen && !messages.has(message.id))
    setUnreadCount(message.channel, (unreadCounts.get(message.channel) ?? 0) + 1);
  updateMessages([message]);
  // The message can arrive before its acknowledgment, or instead of it.
  if (isOwn && message.event) removeFromOutbox(message.event);
}

/** Connects on the first call. The connection then stays open, so that unread counts keep up on other pages. */
export function startEventStream(currentUserId: string): void {
  if (userId) return;
  userId = currentUserId;
  restoreOutbox(userId);
  window.addEventListener('online', reconnectNow);
  window.addEventListener('offline', () => setState({ isOnline: false }));
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden && !getState().isOnline) reconnectNow();
  });
  reconnectNow();
}

export function reconnectNow(): void {
  failureCount = 0;
  connect();
  void flushOutbox();
}

function connect(): void {
  source?.close();
  source = new EventSource(`api/stream${lastEventId && `?after=${encodeURIComponent(lastEventId)}`}`);
  source.onerror = reconnectLater;
  schedule(reconnectLater, SILENCE_TIMEOUT_MS);
  for (const [name, handle] of Object.entries(HANDLERS))
    source.addEventListener(name, (event) => {
      schedule(reconnectLater, SILENCE_TIMEOUT_MS);
      lastEventId = event.lastEventId || lastEventId;
      handle(JSON.parse(event.data));
    });
}

/** Backs off exponentially, with jitter. A single failure is routine and does not show the offline banner. */
function reconnectLater(): void {
  source?.close();
  if (++failureCount > 1) setState({ isOnline: false });
  schedule(connect, Math.min(MAX_RECONNECT_DELAY_MS, 250 * 2 ** failureCount) * (0.75 + Math.random() / 2));
}

function schedule(action: () => void, delayMs: number): void {
  clearTimeout(timer);
  timer = setTimeout(action, delayMs);
}
