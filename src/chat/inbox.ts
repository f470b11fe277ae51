/**
 * The inbox guarantees that every acknowledged event is answered exactly once. An adapter stores and claims
 * an event before acknowledging it. If a process dies before answering, another process or the next startup
 * recovers the event.
 */
import type { AckMode, ChannelRef, ChatEvent, Platform } from './index.ts';

export interface Inbox {
  /**
   * Call this before `accept`. It returns undefined if there is capacity, and otherwise the event must be
   * rejected.
   */
  checkOverload?(event: ChatEvent, ackMode: AckMode): OverloadRejection | undefined;
  /**
   * Stores and claims an event, then answers it.
   *
   * @param replyContext Adapter-specific JSON that lets any process send the reply and read the attachments.
   * @param answer Handles the event and displays the reply. It runs after earlier events of the same
   *   conversation in other processes, and never for a duplicate. If it rejects, the event is passed to
   *   `resume` a little later.
   */
  accept(
    event: ChatEvent,
    ackMode: AckMode,
    replyContext: object,
    answer: () => Promise<void>,
  ): AcceptedEvent;
  /**
   * Starts passing the platform's unanswered events to `answer`, in order within each conversation. It never
   * rejects.
   */
  resume(platform: Platform, answer: (pending: UnansweredChatEvent) => Promise<void>): Promise<void>;
  /**
   * Lists the threads that the bot has followed in the last few days. This is for platforms that do not
   * replay the messages sent while the bot was disconnected. It never rejects.
   */
  listFollowedThreads(platform: Platform): Promise<readonly FollowedThread[]>;
  /** Checks whether an event has been answered or is being answered. */
  hasEvent(event: Pick<ChatEvent, 'id' | 'channelRef'>): Promise<boolean>;
}

export interface FollowedThread {
  readonly channelRef: ChannelRef;
  /** When the bot began to listen, in epoch milliseconds. What was said earlier wasn't meant for it. */
  readonly since: number;
}

export interface OverloadRejection {
  /** A one-sentence explanation, for clients that keep the user's input and resend the same event. */
  readonly reason: string;
  /**
   * Rejects the event permanently and tells the user. The promise rejects if `send` does.
   *
   * @param send Shows the message privately. It is not called for a duplicate of an accepted or rejected
   *   event.
   * @returns False if too many rejections are already in flight, in which case the event must not be
   *   acknowledged.
   */
  notifyUser(send: (message: string) => Promise<void>): Promise<boolean>;
}

/** Tracks an event that the inbox accepted. Neither promise rejects. */
interface AcceptedEvent {
  /**
   * Resolves when it is safe to acknowledge: the event is stored, or cannot be stored and will be answered
   * anyway. It resolves to false for a duplicate.
   */
  readonly persisted: Promise<boolean>;
  /** Resolves when this process has finished with the event. */
  readonly done: Promise<void>;
}

/** An event that was acknowledged but not answered. */
export interface UnansweredChatEvent {
  readonly event: ChatEvent;
  /** The reply context that was passed to `accept`. */
  readonly replyContext: unknown;
  /** When the event arrived, in epoch milliseconds. */
  readonly at: number;
}

/** Creates an inbox for an adapter without a database. A restart loses the events in progress. */
export const createNonDurableInbox = (log: { error(details: object, message: string): void }): Inbox => ({
  accept(_event, _ackMode, _replyContext, answer) {
    const persisted = Promise.resolve(true);
    return {
      persisted,
      done: persisted.then(answer).catch((err) => log.error({ err }, 'failed to handle an event')),
    };
  },
  async resume() {},
  listFollowedThreads: async () => [],
  hasEvent: async () => false,
});
