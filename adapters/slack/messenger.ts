import { randomUUID } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import {
  type AppLogger,
  type Messenger,
  type PostedMessage,
  THREAD_NOT_FOUND_MESSAGE,
  ThreadNotFoundError,
} from '../../src/chat/adapter.ts';
import type { ChannelRef, ChatUser, MessageBlock, Reply, ReplyThread } from '../../src/chat/index.ts';
import { GROUP_CONVERSATION_MESSAGE } from '../../src/chat/platforms.ts';
import { describeMissingFile, sendOrSimplify } from '../../src/chat/refusal.ts';
import { retry } from '../../src/lib/retry.ts';
import {
  areSlackFilesDenied,
  describeSlackError,
  FOREIGN_CONVERSATION_ERROR,
  formatMissingScopeError,
  formatNotInChannelError,
  getSlackErrorCode,
  isSlackImageUnavailable,
  performAtMostOnce,
  type SlackApiClients,
} from './api.ts';
import { isForeignConversation } from './channel-access.ts';
import { fetchChannel } from './channel-info.ts';
import {
  type ImageIdLookup,
  packBlocksIntoSlackMessages,
  replaceImagesWithAltText,
  type SlackBlockEncoder,
  type SlackMessage,
  stripActionIdSuffix,
} from './encode.ts';
import { createSlackHistorySearch, SLACK_METADATA_EVENT_TYPE } from './history.ts';
import {
  isRouteClosed,
  SLACK_EDIT_REFUSAL_POLICY,
  SLACK_REFUSAL_POLICY,
  toSlackErrorLogFields,
} from './refusal.ts';
import type { SlackBotIdentity } from './register.ts';
import { type createSlackMessageCache, getImageKey, readImages, type ShownImages } from './shown-images.ts';
import { createSlackMessageUpdater, type EditTarget, type ReplyTarget } from './update.ts';
import { type ImageUploader, type SlackFileShareThread, uploadSlackFile } from './upload.ts';

/** Posts public messages exactly once, with their images inline. */

type ImageBlock = Extract<MessageBlock, { kind: 'image' }>;

export interface SlackMessenger
  extends Pick<Required<Messenger>, 'delete' | 'findByDedupeKey' | 'listActions' | 'checkCanPost'> {
  sendDirect(
    user: ChatUser,
    reply: Reply,
    isRetry?: boolean,
    target?: ReplyTarget,
  ): Promise<PostedMessage | undefined>;
  post(channelRef: ChannelRef, reply: Reply, target?: ReplyTarget): Promise<PostedMessage>;
  /** Posts one message that is already encoded, with no fallback. */
  postMessage(
    channelRef: ChannelRef,
    message: SlackMessage,
    dedupeKey?: string,
    target?: ReplyTarget,
  ): Promise<unknown>;
  /** Uploads the images in the blocks. An image that fails to upload is shown as its alt text. */
  uploadImages(blocks: readonly MessageBlock[]): Promise<ImageIdLookup>;
  /** Whether sending the blocks would have to wait for an upload. */
  hasNewImage(blocks: readonly MessageBlock[]): boolean;
  edit(posted: PostedMessage, reply: Reply, target?: EditTarget): Promise<void>;
}

/** The delays before resending a message whose image Slack rejected. */
const IMAGE_RETRY_DELAYS_MS = [700, 1000, 1500, 3000];
const POST_ACTIONS_TTL_MS = 600_000;

export function createSlackMessenger(services: {
  api: SlackApiClients;
  files: ImageUploader;
  messageCache: ReturnType<typeof createSlackMessageCache>;
  encode: SlackBlockEncoder;
  botIdentity: SlackBotIdentity;
  log: AppLogger;
  now: () => number;
}): SlackMessenger {
  const { api, files: uploads, encode, botIdentity, log, now } = services;
  const { client, singleAttemptClient } = api;

  const uploadImages = async (
    blocks: readonly MessageBlock[],
    shown?: ShownImages,
  ): Promise<ImageIdLookup> => {
    const images = blocks.filter((b): b is ImageBlock => b.kind === 'image');
    const ids = new Map<ImageBlock, string>();
    await Promise.all(
      images.map(async (image) => {
        try {
          ids.set(image, shown?.get(getImageKey(image)) ?? (await uploads.getFileId(image)));
        } catch (error) {
          log.warn(toSlackErrorLogFields(error), 'failed to upload an image; showing its alt text instead');
        }
      }),
    );
    return (image) => ids.get(image);
  };

  const { resolveConversation, findByMetadata, findFromEarlierProcess, findSharedFile, fetchMessageRecord } =
    createSlackHistorySearch(client, botIdentity, now);

  // Reading a thread to see whether it exists would use up the history's rate limit, so `checkCanPost` relies on this.
  const deletedThreads = new LRUCache<string, true>({ max: 200 });
  const getThreadKey = ({ channel, thread }: ChannelRef) => `${channel} ${thread}`;
  const throwThreadNotFound = (channelRef: ChannelRef, cause?: unknown): never => {
    deletedThreads.set(getThreadKey(channelRef), true);
    throw new ThreadNotFoundError({ cause });
  };
  const detectDeletedThread = <T>(channelRef: ChannelRef, call: Promise<T>): Promise<T> =>
    call.catch((cause: unknown) =>
      getSlackErrorCode(cause) === 'thread_not_found'
        ? throwThreadNotFound(channelRef, cause)
        : Promise.reject(cause),
    );

  const postMessage = async (
    channelRef: ChannelRef,
    message: SlackMessage,
    dedupeKey?: string,
    target?: ReplyTarget,
  ): Promise<{ channel: string; ts: string }> => {
    const nonce = target?.id ?? randomUUID();
    const since = now() - 60_000;
    const existingTs = target?.crashedAttemptCount
      ? await findFromEarlierProcess(channelRef, 'nonce', nonce)
      : undefined;
    if (existingTs !== undefined)
      return { channel: await resolveConversation(channelRef.channel), ts: existingTs };
    const sent = await performAtMostOnce(
      () =>
        singleAttemptClient.chat.postMessage({
          channel: channelRef.channel,
          ...(channelRef.thread !== undefined && { thread_ts: channelRef.thread }),
          text: message.text,
          blocks: message.blocks,
          unfurl_links: false,
          unfurl_media: false,
          metadata: {
            event_type: SLACK_METADATA_EVENT_TYPE,
            event_payload: { nonce, ...(dedupeKey !== undefined && { marker: dedupeKey }) },
          },
        }),
      async () => {
        const ts = await findByMetadata(channelRef, 'nonce', nonce, since);
        if (ts === undefined) return undefined;
        return { ok: true, ts, channel: await resolveConversation(channelRef.channel) };
      },
    );
    if (sent.ts) api.onCreated?.({ ts: sent.ts });
    const { channel = channelRef.channel, ts = '' } = sent;
    // Slack may accept a reply to a deleted message, and post it in the channel (https://github.com/slack-go/slack/issues/1571).
    // Only the answer to a request may stay there.
    if (!target && channelRef.thread !== undefined && 'message' in sent && !sent.message?.thread_ts) {
      await client.chat.delete({ channel, ts });
      throwThreadNotFound(channelRef);
    }
    updater.remember(channel, ts, { images: readImages(message.blocks) });
    return { channel, ts };
  };

  const updater = createSlackMessageUpdater({ ...services, postMessage, fetchMessageRecord });

  /**
   * Sends a reply's messages. A message whose images Slack rejects is retried, and finally sent with alt text
   * instead, in which case `shouldShareImages` is true. A channel that takes no images gets only their alt text.
   *
   * @param send `part` is the message's index, or a name for the overflow of a simplified one.
   * @param shown Files to use instead of new uploads, unless Slack rejects them.
   */
  const sendAll = async <T>(
    blocks: readonly MessageBlock[],
    send: (message: SlackMessage, part: number | string) => Promise<T>,
    shown?: ShownImages,
    policy = SLACK_REFUSAL_POLICY,
  ): Promise<{ sent: T[]; shouldShareImages: boolean }> => {
    const compose = async (reused?: ShownImages) =>
      packBlocksIntoSlackMessages(encode(blocks, await uploadImages(blocks, reused)));
    const sent: T[] = [];
    let hasInlineImages = true;
    let shouldShareImages = false;
    let all = await compose(shown);
    const sendNext = async (attempt: number) => {
      const rejectedMessage = attempt > 1 && all[sent.length];
      if (rejectedMessage) {
        await uploads.evictMissingFiles([...readImages(rejectedMessage.blocks).values()]);
        all = await compose();
      }
      const message = all[sent.length];
      const sendPiece = (piece: SlackMessage, earlier: readonly T[]) =>
        send(piece, earlier.length === 0 ? sent.length : `${sent.length}.${earlier.length}`);
      if (message) sent.push(await sendOrSimplify(message, sendPiece, policy, log));
    };
    const shouldRetry = (error: unknown) => hasInlineImages && isSlackImageUnavailable(error);
    while (sent.length < all.length)
      try {
        await retry(sendNext, { delayMs: IMAGE_RETRY_DELAYS_MS, shouldRetry });
      } catch (error) {
        const hasImage = all[sent.length]?.blocks.some(({ type }) => type === 'image');
        shouldShareImages = shouldRetry(error);
        if (!shouldShareImages && !(hasImage && areSlackFilesDenied(error))) throw error;
        log.warn(
          toSlackErrorLogFields(error),
          shouldShareImages
            ? 'Slack rejected an inline image; sharing it in the thread instead'
            : 'the channel takes no images; showing their alt text instead',
        );
        hasInlineImages = false;
        all = all.map(replaceImagesWithAltText);
      }
    return { sent, shouldShareImages };
  };

  const shareFiles = async (
    blocks: readonly MessageBlock[],
    to: ChannelRef & SlackFileShareThread,
    includeImages: boolean,
    target?: ReplyTarget,
  ) => {
    for (const block of blocks)
      if (block.kind === 'file' || (includeImages && block.kind === 'image'))
        try {
          if (!(target?.crashedAttemptCount && (await findSharedFile(to, block))))
            await uploadSlackFile(api, block, to);
        } catch (error) {
          // The reply is already posted. If this error reached the caller, it would post the reply again.
          log.warn({ err: error, channel: to.channel }, 'failed to share a file');
          // Only channel members can share files, and the reply already includes an image's alt text.
          if (getSlackErrorCode(error) === 'not_in_channel') continue;
          const notice = `${describeMissingFile(block.name)} ${describeSlackError(error, botIdentity.name)}`;
          for (const message of packBlocksIntoSlackMessages(
            encode([{ kind: 'text', markdown: notice }], () => undefined),
          ))
            await postMessage(to, message, undefined, getPartTarget(target, `file ${block.name}`));
        }
  };

  const openThread = async (
    channelRef: ChannelRef,
    thread: string,
    { title, firstMessage, onOpened }: ReplyThread,
    target?: ReplyTarget,
  ) => {
    // A direct conversation serves as the thread, because users type in its main box.
    const location = channelRef.isDirect ? channelRef : { ...channelRef, thread };
    await onOpened?.(location);
    // In Slack, a thread exists as soon as it has a reply.
    if (firstMessage.length === 0) return;
    const threadTarget = getPartTarget(target, 'thread');
    await post(location, { blocks: addThreadTitle(title, firstMessage) }, threadTarget);
  };

  const post: SlackMessenger['post'] = async (channelRef, reply, target) => {
    const { sent, shouldShareImages } = await sendAll(reply.blocks, async (message, i) => {
      await target?.beforeSend?.();
      return postMessage(
        channelRef,
        message,
        i === 0 ? reply.dedupeKey : undefined,
        getPartTarget(target, i),
      ).catch(async (error: unknown) => {
        const isOverflow = typeof i === 'string';
        if (!isOverflow || !target?.reroute || !isRouteClosed(error)) throw error;
        log.warn(toSlackErrorLogFields(error), 'Slack rejected a route for the rest of a message');
        await target.reroute(message);
        return undefined;
      });
    });
    const [firstSent] = sent;
    if (!firstSent) throw new Error('The reply produced no Slack message.');
    const { channel, ts } = firstSent;
    const threadTs = channelRef.thread ?? ts;
    await shareFiles(reply.blocks, { ...channelRef, channel, thread: threadTs }, shouldShareImages, target);
    if (reply.thread) await openThread({ ...channelRef, channel }, threadTs, reply.thread, target);
    return { channelRef: { ...channelRef, channel }, messageId: ts };
  };

  /** Edits a message and posts any overflow as new messages. */
  const edit: SlackMessenger['edit'] = async (posted, reply, target) => {
    const { channelRef } = posted;
    const update = await updater.prepare(posted, reply, getPartTarget(target, 0));
    const send = async (message: SlackMessage, i: number | string) => {
      if (i !== 0) return (await postMessage(channelRef, message, undefined, getPartTarget(target, i))).ts;
      await target?.beforeSend?.();
      return update.send(message);
    };
    const { sent, shouldShareImages } = await sendAll(
      reply.blocks,
      send,
      update.shownImages,
      SLACK_EDIT_REFUSAL_POLICY,
    );
    const threadTs = channelRef.thread ?? sent[0] ?? posted.messageId;
    await shareFiles(reply.blocks, { ...channelRef, thread: threadTs }, shouldShareImages, target);
    if (reply.thread) await openThread(channelRef, threadTs, reply.thread, target);
  };

  const findByDedupeKey = async (channelRef: ChannelRef, dedupeKey: string) => {
    const ts = await detectDeletedThread(channelRef, findFromEarlierProcess(channelRef, 'marker', dedupeKey));
    return ts === undefined ? undefined : { channelRef, messageId: ts };
  };

  // Slack may allow one read of the history a minute, so the questions in a thread share one, even if it is late.
  const postActions = new LRUCache<string, string[], PostedMessage>({
    max: 200,
    ttl: POST_ACTIONS_TTL_MS,
    async fetchMethod(_key, _stale, { context: { channelRef, messageId: ts } }) {
      const { messages } = await client.conversations.replies({ channel: channelRef.channel, ts, limit: 1 });
      return (messages?.find((message) => message.ts === ts)?.blocks ?? [])
        .flatMap(({ elements = [] }) => elements)
        .flatMap(({ action_id }) => (action_id ? stripActionIdSuffix(action_id) : []));
    },
  });

  return {
    uploadImages,
    hasNewImage: (blocks) => blocks.some((block) => block.kind === 'image' && !uploads.isUploaded(block)),
    post: (channelRef, reply, target) =>
      target ? post(channelRef, reply, target) : detectDeletedThread(channelRef, post(channelRef, reply)),
    postMessage,
    edit,
    async delete({ channelRef, messageId }) {
      await client.chat.delete({ channel: channelRef.channel, ts: messageId }).catch((error: unknown) => {
        if (getSlackErrorCode(error) !== 'message_not_found') throw error;
      });
    },
    async sendDirect(user, reply, isRetry, target) {
      const channelRef = getSlackDirectChannel(user);
      try {
        const existing =
          isRetry && reply.dedupeKey !== undefined
            ? await findByDedupeKey(channelRef, reply.dedupeKey)
            : undefined;
        // Skip conversations.open, because Slack allows only 50 of those per minute but several hundred
        // messages.
        return existing ?? (await post(channelRef, reply, target));
      } catch (error) {
        if (UNREACHABLE_USER_ERRORS.has(getSlackErrorCode(error) ?? '')) return undefined;
        throw error;
      }
    },
    findByDedupeKey,
    listActions: (posted) =>
      postActions.forceFetch(`${posted.channelRef.channel} ${posted.messageId}`, { context: posted }),
    async checkCanPost(channelRef) {
      if (botIdentity.missingScopes.includes('chat:write')) return formatMissingScopeError('chat:write');
      if (channelRef.isBotAbsent) return GROUP_CONVERSATION_MESSAGE;
      if (deletedThreads.has(getThreadKey(channelRef))) return THREAD_NOT_FOUND_MESSAGE;
      if (channelRef.isDirect)
        return (await isForeignConversation(channelRef.channel, client))
          ? FOREIGN_CONVERSATION_ERROR
          : undefined;
      try {
        const channel = await fetchChannel(channelRef.channel, client);
        if (channel?.is_archived) return "This channel is archived, so I can't post in it.";
        const needsMembership =
          channel?.is_private || botIdentity.missingScopes.includes('chat:write.public');
        if (!channel?.is_member && needsMembership) return formatNotInChannelError(botIdentity.name);
        return undefined;
      } catch (error) {
        return describeSlackError(error, botIdentity.name);
      }
    },
  };
}

/** Slack takes a user's id in place of the id of the direct conversation with them. */
export const getSlackDirectChannel = ({ workspaceId, id }: ChatUser): ChannelRef => ({
  platform: 'slack',
  workspaceId,
  channel: id,
  isDirect: true,
});

const getPartTarget = <Target extends ReplyTarget>(target: Target | undefined, part: number | string) =>
  target && { ...target, id: `${target.id}:${part}` };

/** These errors mean that the user is deactivated, invisible to the app or a bot. */
const UNREACHABLE_USER_ERRORS = new Set([
  'cannot_dm_bot',
  'channel_not_found',
  'messages_tab_disabled',
  'user_disabled',
  'user_not_found',
  'user_not_visible',
]);

/** Slack's threads have no titles, so the first message gets one, unless it has a heading of its own. */
export const addThreadTitle = (title: string, blocks: readonly MessageBlock[]): readonly MessageBlock[] =>
  blocks[0]?.kind === 'heading' ? blocks : [{ kind: 'heading', text: title }, ...blocks];
