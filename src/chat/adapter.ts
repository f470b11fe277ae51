/** The interfaces between the bot and its platform adapters. */
import type { FileConstraints } from './attachments.ts';
import type { EndpointRequest, EndpointResult } from './endpoints.ts';
import type {
  AckMode,
  ChannelRef,
  ChatEvent,
  ChatUser,
  MessageBlock,
  NamedUser,
  Platform,
  Reply,
  SelectOption,
} from './index.ts';

/**
 * Describes a command so that adapters can register and autocomplete it. It is derived from the command's
 * definition.
 */
export interface CommandSpec {
  readonly name: string;
  readonly summary: string;
  /**
   * True if the command is read-only regardless of its arguments, so a mention of it in text can be run with
   * one click.
   */
  readonly readOnly?: true;
  /** True if a picker should hide the command from ordinary members. The bot still checks permissions itself. */
  readonly isForManagers?: true;
  readonly options: readonly CommandOptionSpec[];
  readonly assistantTool?: AssistantToolSpec | undefined;
  /** The subcommands. If there are any, `options` is empty. */
  readonly subcommands?: readonly {
    readonly name: string;
    readonly summary: string;
    /** False if Discord's picker leaves it out. If only one subcommand is listed, it appears under the command's own name. */
    readonly isInPicker?: boolean;
    readonly options: readonly CommandOptionSpec[];
    readonly assistantTool?: AssistantToolSpec | undefined;
  }[];
}

/**
 * Gives a command or subcommand its own MCP tool. Clients pass on only a few dozen tools from all servers
 * together, so the other commands share one.
 */
export interface AssistantToolSpec {
  /** The tool's position in the list, where 1 is the most useful. */
  readonly listOrder: number;
  /** What an assistant needs to know, beyond the summary, to get its first call right. */
  readonly usageGuide: string;
  /** Set on a subcommand that has side effects although the rest of its command is read-only. */
  readonly writesData?: true;
}

/** Offers an endpoint to MCP assistants, for work that has no chat command. The endpoint must return `{ text }` or `{ blocks }`. */
export interface AssistantEndpointSpec {
  /** The tool's name. */
  readonly name: string;
  readonly description: string;
  /** The MCP prompt that teaches an assistant to use the tool. */
  readonly prompt?: {
    readonly name: string;
    readonly description: string;
    readonly text: string;
    /** The descriptions of its optional arguments, by name. */
    readonly arguments: Readonly<Record<string, string>>;
  };
}

export interface CommandOptionSpec {
  readonly name: string;
  readonly summary: string;
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'file' | 'channel' | 'member';
  readonly required: boolean;
  readonly min?: number;
  readonly max?: number;
  /** A fixed list of at most 25 allowed values. */
  readonly choices?: readonly string[];
  /** The constraints on a file option. */
  readonly accepts?: FileConstraints;
  /** True if the adapter should call `Bot.complete` while the user types. */
  readonly hasAutocomplete: boolean;
}

/** A placeholder message that is displayed until the final reply is ready. */
export interface InterimReply extends Reply {
  /**
   * True if this is a progress update for a private reply. Each update replaces the previous one, and the
   * reply replaces the last. Adapters may drop updates to stay within rate limits (see `throttle.ts`). Any
   * other interim reply is sent only once, except for a queue notice.
   */
  readonly progress?: true;
  /**
   * True if this gives the user's place in a queue, so the reply may come after they have stopped watching. It is sent
   * again as the place changes. An adapter that can't edit the first one drops the others.
   */
  readonly isQueueNotice?: true;
  /** True if the work has not begun, because other jobs are ahead of it. */
  readonly isWaiting?: boolean;
}

/** The bot, as seen by adapters. */
export interface Bot {
  readonly commands: readonly CommandSpec[];
  /** The endpoints that the MCP adapter offers as tools. */
  readonly assistantEndpoints?: readonly (AssistantEndpointSpec & {
    readonly endpoint: string;
    /** The endpoint's input, as a zod object schema. */
    readonly input: object;
  })[];
  /** Decides how to acknowledge an event, using only the command definitions and no I/O. It never throws. */
  getAckMode(event: ChatEvent): AckMode;
  /**
   * Checks whether the bot wants every message in this thread, even without a mention. This is true only for
   * threads that one of its replies opened, because other conversations are none of its business. It never
   * rejects.
   */
  isListening(thread: ChannelRef): Promise<boolean>;
  /**
   * Handles an event. Adapters call this when the event reaches the front of its conversation's queue (see
   * `createConversationQueue`). It never rejects: failures become a private reply that explains them.
   *
   * @param onProgress Receives a placeholder if the reply takes a while, typically with a cancel button.
   *   `EMPTY_REPLY` means that the bot is waiting in case the user keeps typing, so other events may proceed
   *   and nothing should be posted.
   * @returns The reply, or undefined if the event is a duplicate or its acknowledgment mode was `form` or
   *   `nothing`.
   */
  handle(event: ChatEvent, onProgress?: (notice: InterimReply) => void): Promise<Reply | undefined>;
  /** Runs an endpoint of the web app's JSON API. It never rejects. */
  callEndpoint(request: EndpointRequest): Promise<EndpointResult>;
  /** Returns autocomplete suggestions for a partly typed option. It never rejects. */
  complete(request: AutocompleteRequest): Promise<readonly SelectOption[]>;
  /** Parses a line such as `/quiz raft count=3` without validating its values, or returns undefined if it is no command. */
  parseCommandLine?(line: string): ParsedCommandLine | undefined;
  /**
   * For a form submission that was rejected unhandled, returns the user's input and a way to reopen the form.
   * For any other event, returns no blocks.
   */
  recoverFormInput?(event: ChatEvent): readonly MessageBlock[];
  /** Resolves once no event, endpoint call or autocompletion is in progress. The store must stay open until then. */
  waitUntilIdle?(): Promise<void>;
  readonly workspaces?: WorkspaceLifecycle;
  /** It is absent if the bot serves everyone. */
  readonly allowlist?: Allowlist;
}

/** Decides who may use the bot on Discord and Slack (see `src/pipeline/allowlist.ts`). Its methods never reject. */
export interface Allowlist {
  isPlaceAllowed(place: WorkspaceRef): boolean;
  /** Call this before storing or acknowledging a request, and show a refusal only to its sender. */
  findRefusal(request: ChatEvent | AutocompleteRequest): Promise<Refusal | undefined>;
  /** Checks whether someone who was once admitted no longer is. A platform that gives no answer excludes nobody. */
  isExcluded(userId: string, place: WorkspaceRef): Promise<boolean>;
}

export interface Refusal {
  readonly message: string;
  /** True if the sender may well be a member, so what they entered in a form must not be lost. */
  readonly isTemporary?: true;
}

export interface ParsedCommandLine {
  readonly name: string;
  readonly subcommand?: string;
  readonly options: Readonly<Record<string, unknown>>;
}

/** Identifies a Discord server or Slack workspace. Any channel reference within it also fits this type. */
export type WorkspaceRef = Pick<ChannelRef, 'platform' | 'workspaceId' | 'isDirect' | 'isBotAbsent'>;

/**
 * Handlers for when the bot is removed from or added to a workspace. They are idempotent and never reject.
 */
export interface WorkspaceLifecycle {
  /**
   * Pauses the workspace's schedules and ends its interviews and lobbies. Its data expires
   * unless it adds the bot again.
   */
  onRemoved(workspace: WorkspaceRef): Promise<void>;
  /** Resumes the schedules that a removal paused. */
  onAdded(workspace: WorkspaceRef): Promise<void>;
  /** Checks whether the workspace was without the bot until now. Ask before calling `onAdded`. */
  isNew(workspace: WorkspaceRef): Promise<boolean>;
  /** Introduces the bot in a channel that it has just joined, unless the channel's recent history has the greeting. */
  greet(channelRef: ChannelRef, messenger: Messenger): Promise<void>;
  /**
   * Catches up on removals and additions that were missed while disconnected. `isMember` returns undefined if
   * it cannot tell.
   *
   * @param joinedWorkspaceIds The ids of the workspaces that this connection knows the bot to be in.
   */
  reconcile(...args: [...WorkspaceMembership, joinedWorkspaceIds: readonly string[]]): Promise<void>;
}

export type WorkspaceMembership = [
  platform: Platform,
  isMember: (channelRef: WorkspaceRef) => boolean | undefined,
];

export type { Inbox, UnansweredChatEvent } from './inbox.ts';

export interface AutocompleteRequest {
  readonly name: string;
  readonly subcommand?: string;
  readonly option: string;
  readonly partialValue: string;
  /**
   * The options entered so far, if the platform provides them. For example, the available presets depend on
   * the scenario.
   */
  readonly enteredOptions?: Readonly<Record<string, string>>;
  readonly user: ChatUser;
  readonly channelRef: ChannelRef;
}

/** A running connection to one chat platform. */
export interface PlatformAdapter extends Messenger {
  /** Returns true if the adapter is connected and can answer events. */
  isReady(): boolean;
  /**
   * Asks the platform whether it still accepts the bot's token. A connection can stay open after the token has
   * expired or been revoked. It rejects if the platform gives no clear answer.
   */
  isTokenRejected?(): Promise<boolean>;
  /** Returns true if another installation seems to have used the bot's token in the last hour. */
  hasSecondCopy?(): boolean;
  /**
   * Starts recovering events that a process acknowledged but never answered (see `Inbox`). It never rejects.
   */
  resume(): Promise<void>;
  /** Handles the platform's HTTP callbacks, and returns undefined for any other path. */
  handle?(request: Request): Promise<Response> | undefined;
  close(): Promise<void>;
}

/**
 * The logging methods that adapters need. A pino logger satisfies this interface. A terminal or systemd's journal
 * shows an `info` message only if its details have `notice: true`.
 */
export interface AppLogger {
  debug(details: object, message: string): void;
  info(details: object, message: string): void;
  warn(details: object, message: string): void;
  error(details: object, message: string): void;
}

/** Identifies a message that the bot posted, so that it can be edited later. */
export interface PostedMessage {
  readonly channelRef: ChannelRef;
  readonly messageId: string;
}

/** The message that was to be edited has been deleted, or its thread or channel has. */
export class MessageNotFoundError extends Error {}

/** The thread that a call was for has been deleted, so no retry can succeed. The message explains it to a user. */
export class ThreadNotFoundError extends Error {
  constructor(options?: ErrorOptions) {
    super(THREAD_NOT_FOUND_MESSAGE, options);
  }
}

export const THREAD_NOT_FOUND_MESSAGE = 'That thread is no longer available.';

/** A channel has refused a post for a reason that `checkCanPost` can't see. The message explains it to a user. */
export class PostRefusedError extends Error {}

/** Lets the bot post and edit messages on its own initiative, without an incoming event. */
export interface Messenger {
  readonly platform: Platform;
  /** Returns false while users cannot reach the bot on this platform, even if posting still works. */
  isReady?(): boolean;
  /** @throws ThreadNotFoundError if the thread is gone. */
  post(channelRef: ChannelRef, reply: Reply): Promise<PostedMessage>;
  /**
   * Edits a message. If the reply has a thread, it is opened under the message, or reused if it already
   * exists.
   *
   * @throws MessageNotFoundError if the message is gone.
   */
  edit(posted: PostedMessage, reply: Reply): Promise<void>;
  /**
   * Deletes one of the bot's messages. Any replies under it stay. It resolves if the message is already
   * gone, so it is safe to repeat, and it rejects if the platform refuses.
   */
  delete(posted: PostedMessage): Promise<void>;
  /**
   * Sends a direct message, or resolves to undefined if the user does not accept them. If `isRetry` is true,
   * the message is first looked up by its deduplication key so that it is not sent twice.
   */
  sendDirect(user: ChatUser, reply: Reply, isRetry?: boolean): Promise<PostedMessage | undefined>;
  /**
   * Finds the message with this deduplication key in the channel's recent history.
   *
   * @throws ThreadNotFoundError if the thread is gone.
   */
  findByDedupeKey(channelRef: ChannelRef, dedupeKey: string): Promise<PostedMessage | undefined>;
  /** Reads the action IDs of a message's buttons and menus. It rejects if the message can't be read. */
  listActions?(posted: PostedMessage): Promise<readonly string[]>;
  /** The platform's limit on posts per second for the whole bot, or undefined if there is none. */
  readonly maxPostsPerSecond?: number;
  /** Set if the posting limit applies to each workspace separately. */
  readonly postLimitScope?: 'workspace';
  /**
   * Resolves to undefined if the bot can post in the channel. Otherwise, it explains which permission or
   * membership is missing.
   */
  checkCanPost(channelRef: ChannelRef): Promise<string | undefined>;
  /**
   * Resolves to undefined if mentioning the role in this channel would notify its members, and otherwise to the remedy,
   * as Markdown. It is absent on platforms without roles, and it rejects if the platform gives no answer.
   */
  checkCanNotify?(roleId: string, channelRef: ChannelRef): Promise<string | undefined>;
  /**
   * Resolves to undefined if the bot would receive every message in this thread, or in a thread opened in this
   * channel. It is absent on platforms where the bot always does.
   */
  checkCanListen?(channelRef: ChannelRef): Promise<ListeningLimit | undefined>;
  /**
   * Resolves to undefined if members can write in this thread, or in a thread opened in this channel, and otherwise to the
   * remedy. It is absent on platforms where everyone can, and it rejects if the platform gives no answer.
   *
   * @param userIds Whom to check. By default, it checks whether any ordinary member can.
   */
  checkMembersCanWrite?(channelRef: ChannelRef, userIds?: readonly string[]): Promise<string | undefined>;
  /**
   * Asks the platform why a user couldn't write in this channel or thread right now, and resolves to undefined if they
   * could. Every thread has its channel's rules, so the thread need not exist. It is absent on platforms where everyone
   * can write, and it rejects if the platform gives no answer.
   */
  findWriteRefusal?(userId: string, channelRef: ChannelRef): Promise<WriteRefusal | undefined>;
  /**
   * Asks the platform whether a user has joined the channel, without which a mention there doesn't notify them. It is
   * absent on platforms where being able to read a channel is enough, and it rejects if the platform gives no answer.
   */
  isChannelMember?(user: ChatUser, channelRef: ChannelRef): Promise<boolean>;
  /**
   * Asks the platform whether a user can read the channel or thread right now. It is absent on platforms where every
   * user can read every channel, and it rejects if the platform gives no answer.
   */
  getChannelAccess?(user: ChatUser, channelRef: ChannelRef): Promise<ChannelAccess>;
  /**
   * Asks the platform whether a user still belongs to their workspace. It is absent on platforms that nobody leaves,
   * and it rejects if the platform gives no answer.
   */
  isWorkspaceMember?(user: Pick<ChatUser, 'platform' | 'workspaceId' | 'id'>): Promise<boolean>;
  /**
   * Asks the platform whether a user belongs to one of these workspaces, wherever they wrote from. Sharing a channel
   * with one doesn't count, and another platform's ids are ignored. It rejects if the platform gives no answer.
   */
  isMemberOfAny?(
    user: Pick<ChatUser, 'workspaceId' | 'id'>,
    workspaceIds: readonly string[],
  ): Promise<boolean>;
  /**
   * Finds a person, but never a bot, by their id or, in the web app, by a name that only one member has.
   * It rejects if the platform gives no answer.
   */
  findMember?(idOrName: string, channelRef: ChannelRef): Promise<NamedUser | undefined>;
  /** Checks whether more than one person has joined. It is absent on platforms that don't list their members. */
  hasSeveralMembers?(): Promise<boolean>;
  /** Returns an address that opens the channel from outside the platform, if it has one. */
  getChannelUrl?(channelRef: ChannelRef): string;
  /** Returns the address of a user's message, given its event's ID. It is absent where messages don't keep their files. */
  getMessageUrl?(channelRef: ChannelRef, eventId: string): Promise<string | undefined>;
}

/** Describes why the bot does not receive the ordinary messages in a conversation. */
export interface ListeningLimit {
  /** One or two sentences for the user that give the cause and, if there is one, the remedy. */
  readonly reason: string;
  /** True if messages that mention the bot still arrive. */
  readonly receivesMentions?: true;
}

/** `denied` is for a member who cannot see the channel, and `departed` for a user who left or was deactivated. */
export type ChannelAccess = 'granted' | 'denied' | 'departed';

/** Why a user can't write somewhere. `read-only` applies to ordinary members in general, and the others to this one. */
export type WriteRefusal = Exclude<ChannelAccess, 'granted'> | 'timed-out' | 'muted' | 'read-only';
