import { remove } from 'es-toolkit';
import {
  MessageNotFoundError,
  type Messenger,
  type PostedMessage,
  THREAD_NOT_FOUND_MESSAGE,
  ThreadNotFoundError,
  type WriteRefusal,
} from '../../../src/chat/adapter.ts';
import {
  type AckMode,
  type ChannelRef,
  type ChatEvent,
  type ChatUser,
  type MessageBlock,
  type Platform,
  type Reply,
  type SelectOption,
  text,
} from '../../../src/chat/index.ts';
import { listMentions } from '../../../src/chat/mentions.ts';
import { ReplySeriesTracker } from '../../../src/chat/reply-series.ts';

export interface ChatMessage extends PostedMessage {
  readonly at: number;
  /** The name of the member who wrote it. It is absent from the bot's messages. */
  readonly author?: string;
  /** The ID of the only user who can see it, if it is a private reply in a channel. */
  readonly onlyFor?: string;
  /** The IDs of the users and roles whom its mentions notified. */
  readonly notified: readonly string[];
  readonly isPost?: boolean;
  /** What it shows now. */
  blocks: readonly MessageBlock[];
  dedupeKey?: string;
  threadTitle?: string;
  /** What it first showed, and each edit since. */
  readonly reply: Reply;
  readonly edits: Reply[];
  /** The chat's revision when it was posted or last edited. */
  revision: number;
}

/** A button, or a menu, whose label is its placeholder. */
export interface Control {
  readonly message: ChatMessage;
  readonly action: string;
  readonly label: string;
  readonly options?: readonly SelectOption[];
}

export const listControls = (message: ChatMessage): Control[] =>
  message.blocks.flatMap((block): Control[] => {
    if (block.kind === 'select') return [{ ...block, label: block.placeholder, message }];
    return block.kind === 'buttons'
      ? block.buttons.flatMap((button) => (button.disabled ? [] : { ...button, message }))
      : [];
  });

export const isSameChannel = (a: ChannelRef, b: ChannelRef): boolean =>
  a.workspaceId === b.workspaceId && a.channel === b.channel;

/** On Discord, a direct conversation is a workspace of its own. */
export const getDirectChannel = ({ platform, workspaceId, id }: ChatUser): ChannelRef => ({
  platform,
  workspaceId: platform === 'discord' ? `@${id}` : workspaceId,
  channel: `@${id}`,
  isDirect: true,
});

/** One platform's messages, placed by the same rules as its adapter's. It outlives restarts of the bot. */
export class FakePlatform implements Messenger {
  readonly platform: Platform;
  /** Oldest first. */
  readonly messages: ChatMessage[] = [];
  /** The messages that the bot sent on its own, rather than in reply. */
  readonly posts: ChatMessage[] = [];
  readonly directMessages: { person: ChatUser; reply: Reply }[] = [];
  readonly users: ChatUser[] = [];
  /** The reason that the bot can't post, by channel ID. */
  readonly blockedChannels = new Map<string, string>();
  readonly usersBlockingDms = new Set<string>();
  /** The IDs of users who can't read any channel. */
  readonly nonMembers = new Set<string>();
  /** Why a user can't write in any channel, by their ID. */
  readonly writeRefusals = new Map<string, WriteRefusal>();
  readonly #deletedThreads = new Set<string | undefined>();
  /** Counts every post and edit. */
  revision = 0;
  maxPostsPerSecond?: number;
  isWorkspaceMember?: Messenger['isWorkspaceMember'];
  readonly #series = new ReplySeriesTracker<ChatMessage>();
  readonly #now: () => number;

  constructor(now: () => number, platform: Platform = 'page') {
    this.#now = now;
    this.platform = platform;
  }

  async post(channelRef: ChannelRef, reply: Reply): Promise<PostedMessage> {
    if (this.blockedChannels.has(channelRef.channel)) throw new Error('Missing Permissions');
    this.#assertThreadExists(channelRef);
    return this.add(channelRef, reply, { isPost: true });
  }

  async edit(posted: PostedMessage, reply: Reply): Promise<void> {
    const message = this.#get(posted);
    message.blocks = reply.blocks;
    message.dedupeKey = reply.dedupeKey ?? message.dedupeKey;
    message.edits.push(reply);
    message.revision = ++this.revision;
    await this.#openThread(message, reply);
  }

  async delete({ messageId }: PostedMessage): Promise<void> {
    const index = this.messages.findIndex((message) => message.messageId === messageId);
    if (index >= 0) this.messages.splice(index, 1);
  }

  /** Deletes a thread with its messages, as a moderator would on Discord. */
  deleteThread(thread: string): void {
    this.#deletedThreads.add(thread);
    remove(this.messages, ({ channelRef }) => channelRef.thread === thread);
  }

  async sendDirect(user: ChatUser, reply: Reply, isRetry = false): Promise<PostedMessage | undefined> {
    if (this.usersBlockingDms.has(user.id)) return undefined;
    const channelRef = getDirectChannel(user);
    const sent = isRetry && reply.dedupeKey && (await this.findByDedupeKey(channelRef, reply.dedupeKey));
    if (!sent) this.directMessages.push({ person: user, reply });
    return sent || this.post(channelRef, reply);
  }

  async findByDedupeKey(channelRef: ChannelRef, key: string): Promise<PostedMessage | undefined> {
    if (this.blockedChannels.has(channelRef.channel)) throw new Error('Missing Access');
    this.#assertThreadExists(channelRef);
    const found = this.messages.findLast(
      ({ dedupeKey, onlyFor, channelRef: place }) =>
        dedupeKey === key &&
        !onlyFor &&
        isSameChannel(place, channelRef) &&
        place.thread === channelRef.thread,
    );
    return found && { channelRef, messageId: found.messageId };
  }

  checkCanPost: Messenger['checkCanPost'] = async ({ channel, thread }) =>
    this.#deletedThreads.has(thread) ? THREAD_NOT_FOUND_MESSAGE : this.blockedChannels.get(channel);
  listActions: Messenger['listActions'] = async (posted) =>
    listControls(this.#get(posted)).map(({ action }) => action);
  getChannelAccess: Messenger['getChannelAccess'] = async ({ id }) =>
    this.nonMembers.has(id) ? 'denied' : 'granted';
  findWriteRefusal = async (id: string): Promise<WriteRefusal | undefined> =>
    this.nonMembers.has(id) ? 'denied' : this.writeRefusals.get(id);
  findMember: Messenger['findMember'] = async (id, { workspaceId }) => {
    const found = this.users.find((user) => user.id === id && user.workspaceId === workspaceId);
    return found && { id, name: found.name };
  };

  /** Shows the bot's reply to an event. `source` is the message whose control was used. */
  async showReply(event: ChatEvent, ackMode: AckMode, reply: Reply, source?: ChatMessage): Promise<void> {
    const { channelRef, user, kind } = event;
    if (reply.blocks.length === 0) return;
    const edited = ackMode.type === 'update' && !reply.private ? source : undefined;
    const isPrivate = reply.private || edited?.onlyFor || (ackMode.type === 'reply' && ackMode.private);
    const onlyFor = isPrivate && !channelRef.isDirect ? user.id : undefined;
    // Discord can't answer a message privately in a channel, and Slack can't show a file privately there.
    const needsDm =
      this.platform === 'discord' ? kind === 'message' : this.platform === 'slack' && hasFiles(reply);
    const isDiverted = onlyFor && needsDm && !this.usersBlockingDms.has(user.id);
    if (isDiverted) await this.add(getDirectChannel(user), reply);
    if (isDiverted && this.platform === 'discord') return;
    const shown = isDiverted ? { blocks: [text('I sent you a direct message.')] } : reply;
    if (edited) await this.edit(edited, shown);
    else await this.add(channelRef, shown, { onlyFor, ...(onlyFor && { notified: [] }) });
    if (reply.replacesMessage && source) await this.delete(source);
    const latest = edited ?? this.messages.findLast((one) => one.reply === shown);
    const previous = latest && this.platform !== 'slack' && this.#series.swap(event, reply, latest);
    if (previous && previous !== latest) await this.delete(previous);
    if (reply.privateFollowUp)
      await this.add(channelRef, { blocks: reply.privateFollowUp }, { onlyFor: user.id });
  }

  async add(
    channelRef: ChannelRef,
    reply: Reply,
    details: Partial<ChatMessage> = {},
  ): Promise<PostedMessage> {
    const { blocks, dedupeKey } = reply;
    const notified = listMentions(reply);
    const revision = ++this.revision;
    const posted = { channelRef, messageId: `m${revision}` };
    const content = { reply, edits: [], blocks, dedupeKey, notified };
    const message = { ...posted, ...content, at: this.#now(), revision, ...details };
    this.messages.push(message);
    if (message.isPost) this.posts.push(message);
    await this.#openThread(message, reply);
    return posted;
  }

  async #openThread(message: ChatMessage, { thread }: Reply): Promise<void> {
    if (!thread) return;
    const { channelRef, messageId, onlyFor, isPost } = message;
    const canOpen = !onlyFor && !channelRef.isBotAbsent;
    // An existing thread or a direct conversation serves as the thread.
    const isNew = canOpen && !channelRef.isDirect && !channelRef.thread;
    const place = isNew ? { ...channelRef, thread: messageId } : channelRef;
    if (isNew) message.threadTitle ??= thread.title;
    if (canOpen) await thread.onOpened?.(place);
    const blocks = (!canOpen && thread.firstMessageWithoutThread) || thread.firstMessage;
    if (blocks.length > 0) await this.add(place, { blocks }, { onlyFor, isPost });
  }

  #assertThreadExists({ thread }: ChannelRef): void {
    if (this.#deletedThreads.has(thread)) throw new ThreadNotFoundError();
  }

  #get({ messageId }: PostedMessage): ChatMessage {
    const message = this.messages.findLast((one) => one.messageId === messageId);
    if (!message) throw new MessageNotFoundError('Unknown Message');
    return message;
  }
}

const hasFiles = ({ blocks, thread }: Reply): boolean =>
  [...blocks, ...(thread?.firstMessage ?? [])].some(({ kind }) => kind === 'image' || kind === 'file');
