import { HOUR_MS } from '@quorum/util';

/** The protocol itself has no limits, so these come from its clients. */
export const MCP_LIMITS = {
  /**
   * The total bytes of images per result. Claude Desktop rejects results over 1 MB, and base64 adds a third.
   */
  imageBytes: 700_000,
  /** The total bytes of files per result. The official client disconnects if a message exceeds 10 MB. */
  fileBytes: 4_000_000,
  /** How long a call waits for its reply, in milliseconds. The official client times out after 60 seconds. */
  callTimeoutMs: 45_000,
  /**
   * The milliseconds between progress notifications. Grading reports progress after each of a thousand runs.
   */
  progressIntervalMs: 1000,
  /** The maximum length of a message, or of a field without its own limit. It matches Discord's. */
  textLength: 4000,
  /**
   * How many open forms, deduplication keys and undelivered messages are kept. The oldest are dropped first.
   */
  storedItems: 100,
  /** The total bytes of images and files in undelivered messages, not counting the newest message. */
  undeliveredBytes: 2_000_000,
  /** How many calls of one conversation can be running or queued. It matches the limit in chat. */
  unfinishedCalls: 25,
  /** How many members' conversations a server keeps. The least recently used is dropped first. */
  conversations: 200,
  /** How long a server keeps an unused conversation, in milliseconds. */
  idleConversationMs: 2 * HOUR_MS,
  /** How many recent messages have buttons and menus that can still be used. */
  messagesWithControls: 1000,
};
