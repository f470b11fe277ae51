import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AppLogger, PostedMessage } from '../../src/chat/adapter.ts';
import { type AckMode, footnote, type MessageBlock, type Reply, text } from '../../src/chat/index.ts';
import { GROUP_CONVERSATION_MESSAGE } from '../../src/chat/platforms.ts';
import { sendOrSimplify } from '../../src/chat/refusal.ts';
import { getCurrentWorkClaim } from '../../src/chat/request-context.ts';
import {
  describeSlackError,
  FOREIGN_CONVERSATION_ERROR,
  getSlackErrorCode,
  performAtMostOnce,
  type SlackApiClients,
} from './api.ts';
import type { DecodedSlackPayload } from './decode.ts';
import {
  createHomeView,
  packBlocksIntoSlackMessages,
  replaceSlackStatusLine,
  type SlackBlockEncoder,
  type SlackMessage,
  simplifySlackMessage,
} from './encode.ts';
import { SLACK_LIMITS } from './limits.ts';
import { addThreadTitle, getSlackDirectChannel, type SlackMessenger } from './messenger.ts';
import { createProgressMessage, type SlackProgressMessage } from './progress.ts';
import {
  isRouteClosed,
  SLACK_EDIT_REFUSAL_POLICY,
  SLACK_REFUSAL_POLICY,
  toSlackErrorLogFields,
} from './refusal.ts';
import type { SlackBotIdentity } from './register.ts';
import { deleteClickedMessage, postToResponseUrl } from './respond.ts';
import { createSlackBusyIndicator, type SlackBusyIndicator } from './status.ts';

/**
 * Displays a reply where its event came from: publicly, privately, in place of a message or on App Home.
 *
 * An ephemeral message cannot contain a file, because Slack cannot restrict the file to that user
 * (https://github.com/slackapi/node-slack-sdk/issues/1790). A private reply with an image is therefore sent
 * as a direct message, with an ephemeral note in the channel that links to it.
 */
export interface SlackResponder {
  /** Creates the busy indicator. `show` removes it, and if there is no reply, the caller must call `end`. */
  createStatus(ackMode: AckMode, delivery: DecodedSlackPayload): SlackBusyIndicator;
  createProgress(delivery: DecodedSlackPayload): SlackProgressMessage;
  show(
    ackMode: AckMode,
    delivery: DecodedSlackPayload,
    reply: Reply,
    status: SlackBusyIndicator,
  ): Promise<void>;
  /** Tells the user their place in a queue, and that a private reply will come as a direct message. It never rejects. */
  showQueueNotice(delivery: DecodedSlackPayload, notice: Reply): Promise<void>;
  /** Resolves to false if the reply could not be sent. */
  replyByDirectMessage(delivery: DecodedSlackPayload, reply: Reply): Promise<boolean>;
  /** Sends a note that only the user can see. */
  notifyUser(delivery: DecodedSlackPayload, notice: string): Promise<void>;
  /** Sends a second message that only the user can see. */
  followUp(delivery: DecodedSlackPayload, blocks: readonly MessageBlock[]): Promise<void>;
  publishHome(user: string, blocks: readonly MessageBlock[]): Promise<void>;
}

export function createSlackResponder(services: {
  api: SlackApiClients;
  messenger: SlackMessenger;
  encode: SlackBlockEncoder;
  botIdentity: SlackBotIdentity;
  log: AppLogger;
}): SlackResponder {
  const { api, messenger, encode, botIdentity, log } = services;

  /**
   * Publishes App Home immediately with alt text, and again with images, which take Slack seconds to process.
   */
  const publishHome = async (user: string, blocks: readonly MessageBlock[]) => {
    const show = (slackBlocks: SlackMessage['blocks']) =>
      api.client.views.publish({ user_id: user, view: createHomeView(slackBlocks) }).then(() => undefined);
    const withAltText = encode(blocks, () => undefined);
    await show(withAltText).catch((error: unknown) => {
      if (getSlackErrorCode(error) === undefined) throw error;
      log.warn(toSlackErrorLogFields(error), 'Slack rejected the App Home view; falling back to plain text');
      const simplified = packBlocksIntoSlackMessages(withAltText)
        .flatMap(simplifySlackMessage)
        .flatMap((piece) => piece.blocks);
      // The controls may be what Slack refused.
      return show(simplified).catch(() => show(simplified.filter(({ type }) => type === 'section')));
    });
    if (!blocks.some((b) => b.kind === 'image')) return;
    const images = await messenger.uploadImages(blocks);
    const showWithImages = () => show(encode(blocks, images));
    await showWithImages()
      .catch(() => sleep(IMAGE_RETRY_DELAY_MS).then(showWithImages))
      .catch((error: unknown) =>
        log.warn(toSlackErrorLogFields(error), 'failed to show App Home images; falling back to alt text'),
      );
  };

  /** Encodes a reply for ephemeral messages, which cannot contain files. */
  const encodeWithoutFiles = (reply: Reply): SlackMessage[] => {
    const { thread } = reply;
    return packBlocksIntoSlackMessages([
      ...encode(reply.blocks, () => undefined),
      ...(thread
        ? encode(
            addThreadTitle(thread.title, thread.firstMessageWithoutThread ?? thread.firstMessage),
            () => undefined,
          )
        : []),
    ]);
  };

  const postEphemeral = async (
    { event, surface }: DecodedSlackPayload,
    original: SlackMessage,
    index: number,
  ) => {
    const { channel, thread } = event.channelRef;
    let message = original;
    const markPossibleDuplicate = () =>
      (message =
        original.blocks.length > 0
          ? replaceSlackStatusLine(original.blocks, POSSIBLE_DUPLICATE_NOTICE)
          : { text: `${original.text}\n${POSSIBLE_DUPLICATE_NOTICE}`, blocks: [] });
    if (event.crashedAttemptCount) markPossibleDuplicate();
    // A response_url needs no channel membership, but it cannot post in a thread.
    const url = thread === undefined && index < SLACK_LIMITS.responses && surface.responseUrl;
    if (url && (await postToResponseUrl(url, message, false, log, markPossibleDuplicate))) return;
    await performAtMostOnce(
      () =>
        api.singleAttemptClient.chat.postEphemeral({
          channel,
          user: event.user.id,
          ...(thread !== undefined && { thread_ts: thread }),
          text: message.text,
          blocks: message.blocks,
        }),
      async () => {
        markPossibleDuplicate();
        await getCurrentWorkClaim()?.waitForStore?.();
        return undefined;
      },
    ).catch(async (error: unknown) => {
      // A reply shown outside its thread is better than none.
      const fallbackUrl = !url && isRouteClosed(error) && surface.responseUrl;
      if (!fallbackUrl || !(await postToResponseUrl(fallbackUrl, message, false, log))) throw error;
    });
  };

  /**
   * Sends a reply without its files, by the first private route that works.
   *
   * @param options `shouldReplace` replaces the clicked message if the reply fits in it. `isNote` marks a passing
   *   remark, which is not worth a direct message.
   */
  const sendEphemeral = async (
    delivery: DecodedSlackPayload,
    reply: Reply,
    { shouldReplace = false, isNote = false } = {},
  ) => {
    const { event, surface } = delivery;
    const slackMessages = encodeWithoutFiles(reply);
    const replaceUrl = shouldReplace && slackMessages.length === 1 && surface.responseUrl;
    let sentCount = 0;
    const send = async (message: SlackMessage) => {
      const isReplaced =
        replaceUrl && sentCount === 0 && (await postToResponseUrl(replaceUrl, message, true, log));
      if (!isReplaced)
        await postEphemeral(delivery, message, sentCount).catch(async (error: unknown) => {
          if (!isRouteClosed(error)) throw error;
          log.warn(toSlackErrorLogFields(error), 'Slack rejected an ephemeral message');
          if (isNote) return;
          const { user, crashedAttemptCount } = event;
          // The text tells an event's reply from its follow-up when they are looked up after a crash.
          const id = `${event.id}:private:${sentCount}:${hash('sha256', message.text).slice(0, 8)}`;
          await messenger.postMessage(getSlackDirectChannel(user), message, undefined, {
            id,
            crashedAttemptCount,
          });
        });
      sentCount++;
    };
    const policy = replaceUrl ? SLACK_EDIT_REFUSAL_POLICY : SLACK_REFUSAL_POLICY;
    for (const message of slackMessages) await sendOrSimplify(message, send, policy, log);
  };

  const formatDirectMessageLink = async (
    { channelRef, messageId }: PostedMessage,
    reason: string,
  ): Promise<string> => {
    // The message has been sent, so a failure here must not make the caller send it another way.
    const link = await api.client.chat
      .getPermalink({ channel: channelRef.channel, message_ts: messageId })
      .then(
        ({ permalink }) => `[direct message](${permalink})`,
        () => 'direct message',
      );
    return `I sent you a ${link}, because Slack can't ${reason} privately in a channel.`;
  };

  const createReroute = (delivery: DecodedSlackPayload) => (piece: SlackMessage) =>
    postEphemeral(delivery, piece, 0);

  const postInConversation = (
    delivery: DecodedSlackPayload,
    reply: Reply,
    beforeSend?: SlackBusyIndicator['beforeSend'],
  ) => {
    const { id, crashedAttemptCount, channelRef } = delivery.event;
    return messenger.post(channelRef, reply, {
      id,
      crashedAttemptCount,
      beforeSend,
      reroute: createReroute(delivery),
    });
  };

  const postDirectMessage = (delivery: DecodedSlackPayload, reply: Reply) => {
    const { event } = delivery;
    const replyTo = {
      id: `${event.id}:direct`,
      crashedAttemptCount: event.crashedAttemptCount,
      reroute: createReroute(delivery),
    };
    return messenger.sendDirect(event.user, { ...reply, private: false }, false, replyTo);
  };

  const sendAsDirectMessage = async (
    delivery: DecodedSlackPayload,
    reply: Reply,
  ): Promise<string | undefined> => {
    try {
      const posted = await postDirectMessage(delivery, reply);
      return posted && (await formatDirectMessageLink(posted, 'show images'));
    } catch (error) {
      log.warn({ err: error }, 'failed to send a direct message');
      return undefined;
    }
  };

  const sendPrivately = async (
    delivery: DecodedSlackPayload,
    reply: Reply,
    beforeSend?: SlackBusyIndicator['beforeSend'],
  ): Promise<void> => {
    if (delivery.event.channelRef.isDirect) {
      try {
        await postInConversation(delivery, reply, beforeSend);
        return;
      } catch (error) {
        // For example, the command was typed in a conversation between two users, which the bot is not part of.
        if (!isRouteClosed(error)) throw error;
        log.info(toSlackErrorLogFields(error), 'cannot post in a direct conversation');
      }
    }
    const link = await divertFilesToDm(delivery, reply);
    // An ephemeral message cannot be looked up, so it must be the last call. A crash during any later call
    // would repeat it.
    await beforeSend?.();
    if (replyHasFiles(reply)) await getCurrentWorkClaim()?.waitForStore?.();
    await sendEphemeral(delivery, link ?? reply, { isNote: link !== undefined });
  };

  /** If a private reply has files, sends it as a direct message and returns the link to show in its place. */
  const divertFilesToDm = async (delivery: DecodedSlackPayload, reply: Reply): Promise<Reply | undefined> => {
    const note = replyHasFiles(reply) ? await sendAsDirectMessage(delivery, reply) : undefined;
    return note === undefined ? undefined : { blocks: [text(note)] };
  };

  const sendPublicly = async (
    delivery: DecodedSlackPayload,
    reply: Reply,
    beforeSend: SlackBusyIndicator['beforeSend'],
  ) => {
    const { channelRef } = delivery.event;
    try {
      await postInConversation(delivery, reply, beforeSend);
    } catch (error) {
      const code = getSlackErrorCode(error);
      if (code === undefined || !CANNOT_POST_ERRORS.test(code)) throw error;
      log.warn(
        { channel: channelRef.channel, code },
        'missing permission to post; replying privately instead',
      );
      let reason = describeSlackError(error, botIdentity.name);
      if (channelRef.isDirect) reason = FOREIGN_CONVERSATION_ERROR;
      if (channelRef.isBotAbsent) reason = GROUP_CONVERSATION_MESSAGE;
      await sendPrivately(
        delivery,
        { ...reply, blocks: [text(`${reason} Only you can see this reply:`), ...reply.blocks] },
        beforeSend,
      );
    }
  };

  /** Replaces the ephemeral message whose button was clicked. */
  const updateEphemeral = async (delivery: DecodedSlackPayload, reply: Reply) => {
    const link = await divertFilesToDm(delivery, reply);
    await sendEphemeral(delivery, link ?? reply, { shouldReplace: true, isNote: link !== undefined });
  };

  /** Edits the message whose button was clicked, and resolves to false if it can no longer be edited. */
  const updateInPlace = async (
    { event, surface }: DecodedSlackPayload,
    reply: Reply,
    status: SlackBusyIndicator,
  ): Promise<boolean> => {
    const { responseUrl: url, message } = surface;
    if (message === undefined) return false;
    const replace = async (m: SlackMessage) =>
      url !== undefined && (await postToResponseUrl(url, m, true, log));
    try {
      const { id, crashedAttemptCount, channelRef } = event;
      await messenger.edit({ channelRef, messageId: message }, reply, {
        id,
        crashedAttemptCount,
        beforeSend: status.beforeSend,
        replace,
        canRepost: channelRef.isDirect,
        currentBlocks: surface.currentBlocks,
      });
      await status.end(true);
      return true;
    } catch (error) {
      if (!CANNOT_EDIT_ERRORS.has(getSlackErrorCode(error) ?? '')) throw error;
      return false;
    }
  };

  const sendNotice = (delivery: DecodedSlackPayload, notice: Reply) =>
    sendEphemeral(delivery, notice, { isNote: true }).catch((error: unknown) =>
      log.info({ err: error }, 'failed to send a notice'),
    );

  return {
    publishHome,
    createStatus: (ackMode, delivery) =>
      createSlackBusyIndicator(ackMode, delivery, services, (note) => sendNotice(delivery, note)),
    createProgress(delivery) {
      const linkToProgress = async (posted: PostedMessage) =>
        sendEphemeral(
          delivery,
          { blocks: [text(await formatDirectMessageLink(posted, 'show progress'))] },
          { isNote: true },
        );
      return createProgressMessage(delivery.event, linkToProgress, services);
    },
    showQueueNotice: (delivery, { blocks }) =>
      sendNotice(delivery, {
        blocks: [...blocks, footnote('I’ll send you the result in a direct message.')],
      }),
    replyByDirectMessage: (delivery, reply) =>
      postDirectMessage(delivery, reply).then(Boolean, (error: unknown) => {
        log.warn({ err: error }, 'failed to send a direct message');
        return false;
      }),
    notifyUser: (delivery, notice) => sendPrivately(delivery, { blocks: [text(notice)] }),
    followUp: (delivery, blocks) => sendEphemeral(delivery, { blocks }),
    async show(ackMode, delivery, reply, status) {
      const { event, surface } = delivery;
      // This comes first, because a crash during any call after an ephemeral message would repeat that message.
      if (reply.replacesMessage && surface.ephemeral && surface.responseUrl)
        await deleteClickedMessage(surface.responseUrl, log);
      if (ackMode.type === 'update' && !reply.private) {
        if (surface.home) return publishHome(event.user.id, reply.blocks);
        if (surface.ephemeral) return updateEphemeral(delivery, reply);
        if (await updateInPlace(delivery, reply, status)) return;
      }
      if (reply.private || (ackMode.type === 'reply' && ackMode.private))
        return sendPrivately(delivery, reply, () => status.end(false));
      return sendPublicly(delivery, reply, status.beforeSend);
    },
  };
}

const replyHasFiles = ({ blocks, thread }: Reply) =>
  [...blocks, ...(thread?.firstMessage ?? [])].some((b) => b.kind === 'image' || b.kind === 'file');

/**
 * Ephemeral messages cannot be deduplicated, because they have no key and no history. See
 * docs/reference/delivery-guarantees.md.
 */
export const POSSIBLE_DUPLICATE_NOTICE =
  'I was interrupted, so you may see this message twice. It only counts once.';
const IMAGE_RETRY_DELAY_MS = 1500;
/** These errors mean that the bot cannot post in the channel. The messenger has already tried without any images. */
const CANNOT_POST_ERRORS =
  /^(?:not_in_channel|channel_not_found|is_archived|restricted_action|posting_to_channel_denied)/;
/** These errors mean that the message can no longer be edited, so a new one is posted instead. */
const CANNOT_EDIT_ERRORS = new Set([
  'message_not_found',
  'thread_not_found',
  'cant_update_message',
  'edit_window_closed',
  'update_failed',
]);
