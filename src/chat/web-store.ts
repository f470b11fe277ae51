/**
 * Storage for the web app, which has no chat platform to store its messages. `Block` is the adapter's own
 * JSON, which the store treats as opaque. Every method rejects if the database is unavailable.
 */
export interface WebChatStore<Block = unknown> {
  /**
   * Appends a message. If its idempotency key (`idempotencyKey`) was used before, this returns the existing message
   * instead.
   */
  append(draft: WebMessageDraft<Block>): Promise<StoredWebMessage<Block>>;
  /** Updates a message, or resolves to undefined if it has been deleted. */
  update(id: string, change: WebMessageUpdate<Block>): Promise<StoredWebMessage<Block> | undefined>;
  /** Deletes a message, if it still exists. */
  delete(id: string): Promise<void>;
  /**
   * Loads a message. If `viewerId` is given, the result also counts the replies that only that user can see.
   */
  get(id: string, viewer?: string): Promise<StoredWebMessage<Block> | undefined>;
  findByIdempotencyKey(idempotencyKey: string): Promise<StoredWebMessage<Block> | undefined>;
  /** Returns the matching messages, oldest first. */
  listRecentMessages(
    query: WebHistoryQuery,
  ): Promise<{ messages: readonly StoredWebMessage<Block>[]; more: boolean }>;
  /** Finds the newest message with this deduplication key. */
  findByDedupeKey(
    channel: string,
    thread: string | undefined,
    marker: string,
  ): Promise<StoredWebMessage<Block> | undefined>;
  /** Lists the channels that users created, in order of creation. */
  listChannels(): Promise<readonly string[]>;
  addChannel(name: string): Promise<void>;

  /** Returns the position of the newest log entry, or `CHANGE_LOG_START` if the log is empty. */
  getLogHead(): Promise<ChangeLogPosition>;
  /**
   * Returns the entries after a position, in order. It resolves to undefined if the position is too old or
   * was lost in a database restore.
   */
  readLogSince(position: ChangeLogPosition): Promise<readonly ChangeLogEntry[] | undefined>;

  putFile(file: StoredWebFile): Promise<void>;
  getFile(key: string): Promise<StoredWebFile | undefined>;

  getMember(id: string): Promise<WebChatMember | undefined>;
  /**
   * Says what has become of a user id. Linking two browsers keeps one member, who is then found under both ids. It
   * resolves to undefined for an id that is unknown, as after the restore of a backup that predates it.
   */
  findAccount(id: string): Promise<WebChatMember | 'erased' | undefined>;
  /** Finds the member who has this name, or one that resembles it. */
  findMemberByName(name: string): Promise<WebChatMember | undefined>;
  /** Assigns a name to a user. If it resembles another user's name, a number is appended, as in `Ada (2)`. */
  assignName(id: string, requestedName: string): Promise<WebChatMember>;
  /** Lists all members, sorted by name. */
  listMembers(): Promise<readonly WebChatMember[]>;
  setAdministrator(id: string, manages: boolean): Promise<void>;
  /** Returns the token of a link that signs a member in, once. It replaces their earlier link. Only its hash is stored. */
  createSignInLink(id: string, expiresAt: number): Promise<string>;
  /** Says whom a link signs in, without using it up. */
  previewSignInLink(token: string, now: number): Promise<WebChatMember | undefined>;
  /** Uses up a link. Of several concurrent calls in any processes, one gets the member. */
  redeemSignInLink(token: string, now: number): Promise<WebChatMember | undefined>;
  getSecret(): Promise<string | undefined>;
  /** Stores the candidate if there is no secret yet, and returns the stored secret. */
  getOrCreateSecret(candidate: string): Promise<string>;
  /** Replaces the stored secret, unless it is no longer `expected`. */
  replaceSecret(expected: string, replacement: string): Promise<void>;

  /** Returns every message that the user wrote or received privately. */
  exportUserMessages(userId: string): Promise<readonly StoredWebMessage<Block>[]>;
  /**
   * Deletes those messages along with their log entries, the user's name, their event records and their
   * private files.
   */
  deleteUserData(userId: string): Promise<void>;
}

/**
 * The oldest data is deleted soon after these limits are exceeded: messages per channel (including threads),
 * total bytes of files, and log entries.
 */
export const WEB_RETENTION_LIMITS = { messages: 2000, bytes: 256 * 1024 * 1024, entries: 500 };

/**
 * A position in the change log. Each change writes an entry in its own transaction, and `sequence` numbers the
 * entries in commit order without gaps. `nonce` is random, because a restored database reuses numbers for
 * different entries.
 */
export interface ChangeLogPosition {
  readonly sequence: number;
  readonly nonce: string;
}

export const CHANGE_LOG_START: ChangeLogPosition = { sequence: 0, nonce: '0' };

export interface ChangeLogEntry extends ChangeLogPosition {
  /** The type of change. A `blank` entry only fills its place in the sequence. */
  readonly event: 'message' | 'gone' | 'channel' | 'blank';
  /** The payload as JSON: a message, `{ids}` or `{name}`. */
  readonly data: string;
  readonly audience: MessageAudience;
}

/** Describes who may see a message or event. */
export interface MessageAudience {
  readonly channel?: string;
  readonly to?: string;
  /** The id of a user to exclude. */
  readonly exceptUserId?: string;
}

/** Returns the name of a user's direct channel with the bot. Ordinary channel names cannot contain `@`. */
export const getDirectMessageChannelName = (userId: string) => `@${userId}`;
export const isDirectChannel = (channel: string) => channel.startsWith('@');

export interface WebChatMember {
  readonly id: string;
  readonly name: string;
  /** True if the member is an administrator. */
  readonly isAdministrator: boolean;
}

export interface StoredWebFile {
  readonly key: string;
  readonly name: string;
  readonly mime: string;
  readonly bytes: Uint8Array;
  /** If set, only the user with this id may fetch the file. */
  readonly onlyUserId?: string;
  /** When the file was stored, in epoch milliseconds. */
  readonly at: number;
}

interface WebMessageBase<Block> {
  readonly channel: string;
  /** The id of the thread's root message, if this message is in a thread. */
  readonly thread?: string;
  readonly from: { readonly id: string; readonly name: string; readonly bot?: boolean };
  /** When the message was sent, in epoch milliseconds. */
  readonly at: number;
  /** If set, only the user with this id can see the message. */
  readonly to?: string;
  /** The client's id for the event that this message records or answers. */
  readonly event?: string;
  readonly blocks: readonly Block[];
  /** The text as the user typed it, for editing or resending. The bot's messages do not have it. */
  readonly typed?: string;
}

export interface WebMessageDraft<Block = unknown> extends WebMessageBase<Block> {
  /** An idempotency key. At most one message is stored for each key. */
  readonly idempotencyKey?: string;
  /** If set, a thread with this title opens under the message. */
  readonly title?: string;
  readonly dedupeKey?: string;
}

type WebMessageUpdate<Block = unknown> = Partial<
  Pick<WebMessageDraft<Block>, 'blocks' | 'title' | 'to' | 'dedupeKey'>
>;

export interface StoredWebMessage<Block = unknown> extends WebMessageBase<Block> {
  readonly id: string;
  /** A sequence number that orders messages across all channels. */
  readonly seq: number;
  /** A revision number that increases with each edit. */
  readonly rev: number;
  readonly edited?: boolean;
  /** Present if the message has a thread. */
  readonly replies?: {
    readonly title?: string;
    /** The number of replies visible to everyone who can see this message. */
    readonly count: number;
    /** The number of replies that only the viewer can see. It is omitted when the message is broadcast. */
    readonly own?: number;
  };
}

/** Selects the newest `limit` messages that `viewerId` may see and whose `seq` is less than `beforeSeq`. */
interface WebHistoryQuery {
  readonly channel: string;
  readonly thread?: string;
  readonly viewerId: string;
  readonly beforeSeq?: number;
  readonly limit: number;
}

/** Returns the prefix shared by the ids of all of this user's events. */
export const getWebEventIdPrefix = (userId: string): string => `page:${userId}:`;
