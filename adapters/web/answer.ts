/** Passes an event to the bot and displays the reply. */

import {
  type AckMode,
  type ChatEvent,
  describeUnsavedReply,
  getDatabaseUnwritableReason,
  privateReply,
  type Reply,
  text,
} from '../../src/chat/index.ts';
import { assertLeaseHeld } from '../../src/chat/lease.ts';
import { listMentions } from '../../src/chat/mentions.ts';
import type { ConversationQueue } from '../../src/chat/ordering.ts';
import { retryOnDatabaseOutage } from '../../src/chat/outage.ts';
import type { ReplySeriesTracker } from '../../src/chat/reply-series.ts';
import { runWithModelTurnListener } from '../../src/chat/request-context.ts';
import { throttleLatest } from '../../src/chat/throttle.ts';
import type { SerializedAttachments } from './files.ts';
import type { EventStreamHub } from './hub.ts';
import { MIN_PROGRESS_EDIT_INTERVAL_MS } from './limits.ts';
import type { WebMessageWriter } from './message-writer.ts';
import type { WebServices } from './options.ts';
import type { ClientEvent } from './wire.ts';

/** The data stored with an event, as JSON, until it is answered. */
export interface StoredWebEventPayload {
  readonly event: ClientEvent;
  /** The id of the message that contains the user's own text. */
  readonly userMessageId?: string;
  /** True if the message being answered is private. */
  readonly isPrivate?: boolean;
  readonly files?: SerializedAttachments;
}

export interface PendingWebEvent extends StoredWebEventPayload {
  readonly chatEvent: ChatEvent;
  readonly ackMode: AckMode;
}

export interface WebReplyServices extends WebServices {
  readonly hub: EventStreamHub;
  readonly messageWriter: WebMessageWriter;
  readonly series: ReplySeriesTracker<string>;
  readonly enqueue: ConversationQueue;
  /** Clears the busy indicator of a message that is waiting for more of an answer, by its user and conversation. */
  readonly waitingIndicators: Map<string, () => void>;
  /** Aborts when the web app has shut down and can no longer display anything. */
  readonly closeSignal: AbortSignal;
}

/**
 * Answers an event. It rejects if not even an error message could be shown, in which case the inbox keeps the
 * event.
 */
export async function answerWebEvent(services: WebReplyServices, request: PendingWebEvent): Promise<void> {
  const { chatEvent, ackMode } = request;
  const busy = showBusyIndicator(services, request);
  const notice = createProgressNotice(services, request);
  // Display the reply before releasing the turn, because a reply with an image takes longer to store and
  // could be overtaken.
  const handleAndShow = async (releaseTurn: () => void) => {
    const reply = await runWithModelTurnListener(busy.showModelTurn, () =>
      services.bot.handle(chatEvent, (interim) => {
        releaseTurn();
        if (interim.blocks.length > 0) notice.update(interim);
        else busy.markWaiting();
      }),
    );
    await notice.end();
    services.closeSignal.throwIfAborted();
    if (!reply || reply.blocks.length === 0) return;
    busy.clearWaiting();
    await retryOnDatabaseOutage(async () => {
      await showReply(services, request, reply, await notice.id());
      if (reply.privateFollowUp)
        await services.messageWriter.post(chatEvent.channelRef, privateReply(...reply.privateFollowUp), {
          idempotencyKey: `follow-up ${chatEvent.id}`,
          to: chatEvent.user.id,
        });
    }).catch((error) => reportDisplayFailure(services, request, error));
  };
  await services.enqueue(chatEvent, ackMode, handleAndShow).finally(busy.clear);
}

/**
 * The indicator stays while the bot waits for more of an answer, because a reply is coming either way. A later event,
 * such as a press of Done, may bring that reply before the wait is over.
 */
function showBusyIndicator({ hub, waitingIndicators }: WebReplyServices, request: PendingWebEvent) {
  const { id, user, channelRef } = request.chatEvent;
  const { channel, thread } = channelRef;
  const busy = { id, channel, thread, person: user.id };
  const audience = { channel, ...((isPrivate(request.ackMode) || request.isPrivate) && { to: user.id }) };
  const key = `${user.id} ${channel} ${thread}`;
  const clearBusy = hub.showBusy({ ...busy, message: getEditedMessageId(request) }, audience);
  const clearWaiting = () => waitingIndicators.get(key)?.();
  let clearModelTurn: (() => void) | undefined;
  return {
    clearWaiting,
    markWaiting() {
      clearWaiting();
      waitingIndicators.set(key, clearBusy);
    },
    showModelTurn() {
      // The first indicator may be gone, and for an edit it only dims the message's buttons.
      clearModelTurn = hub.showBusy({ ...busy, id: `${id} model` }, audience);
    },
    clear() {
      if (waitingIndicators.get(key) === clearBusy) waitingIndicators.delete(key);
      clearBusy();
      clearModelTurn?.();
    },
  };
}

const isPrivate = (ackMode: AckMode) => ackMode.type === 'reply' && ackMode.private;

/** Returns the id of the message that the reply will edit in place, if any. */
const getEditedMessageId = ({ ackMode, event }: PendingWebEvent) =>
  ackMode.type === 'update' && event.kind !== 'write' ? event.message : undefined;

/** Manages the placeholder that the reply will replace, including one left behind by a crashed process. */
function createProgressNotice(
  { store, messageWriter, log, closeSignal }: WebReplyServices,
  { chatEvent, ackMode, event }: PendingWebEvent,
) {
  const idempotencyKey = `notice ${chatEvent.id}`;
  let mayExist = chatEvent.crashedAttemptCount !== undefined;
  const findNoticeId = async () =>
    mayExist ? (await store.findByIdempotencyKey(idempotencyKey))?.id : undefined;
  const showNotice = async (interim: Reply) => {
    // A message that will be edited in place stays unchanged until the reply is ready.
    if (ackMode.type === 'update' || closeSignal.aborted) return;
    const existingId = await findNoticeId();
    mayExist = true;
    const to = isPrivate(ackMode) ? chatEvent.user.id : undefined;
    await (existingId
      ? messageWriter.edit(existingId, interim)
      : messageWriter.post(chatEvent.channelRef, interim, { event: event.id, idempotencyKey, to }));
  };
  const logFailure = (err: unknown) => log.info({ err }, 'failed to send a notice');
  return {
    id: findNoticeId,
    ...throttleLatest(
      (interim: Reply) => showNotice(interim).catch(logFailure),
      MIN_PROGRESS_EDIT_INTERVAL_MS,
    ),
  };
}

/** Displays a reply. It is idempotent, even across a crash. */
async function showReply(
  { messageWriter, store, series }: WebReplyServices,
  request: PendingWebEvent,
  reply: Reply,
  noticeId: string | undefined,
): Promise<void> {
  const { chatEvent, ackMode, event, userMessageId } = request;
  const to = reply.private || isPrivate(ackMode) ? chatEvent.user.id : undefined;
  // Make the user's message private too, so that a mistyped command does not clutter the channel.
  if (to && !isPrivate(ackMode))
    for (const id of [userMessageId, noticeId]) if (id) await messageWriter.makePrivate(to, id);
  const idempotencyKey = `answer ${chatEvent.id}`;
  const earlier = event.kind === 'press' && event.replaces ? await store.get(event.replaces) : undefined;
  const replacedId = earlier?.from.bot && earlier.to === chatEvent.user.id ? earlier.id : undefined;
  const existingId = noticeId ?? (to ? replacedId : getEditedMessageId(request));
  // Only a new message counts as unread, so a reply that mentions someone doesn't fill its placeholder.
  if (noticeId && !to && listMentions(reply).length > 0) await messageWriter.delete(noticeId);
  else if (existingId && (await messageWriter.edit(existingId, reply, idempotencyKey))) return;
  // If the message to edit is gone, as after an erasure, its replacement must be just as private.
  const recipient = ackMode.type === 'update' && chatEvent.private ? chatEvent.user.id : to;
  const posted = await messageWriter.post(chatEvent.channelRef, reply, {
    event: event.id,
    idempotencyKey,
    to: recipient,
  });
  const pressedId = reply.replacesMessage && getEditedMessageId(request);
  for (const id of new Set([pressedId, series.swap(chatEvent, reply, posted.id)]))
    if (id) await messageWriter.delete(id);
}

async function reportDisplayFailure(
  { log, messageWriter, closeSignal }: WebReplyServices,
  { chatEvent, event }: PendingWebEvent,
  error: unknown,
) {
  closeSignal.throwIfAborted();
  await assertLeaseHeld();
  const reason = getDatabaseUnwritableReason(error);
  log.error(
    { ...(reason ? { reason } : { err: error }), event: chatEvent.id },
    'failed to show a reply in the web app',
  );
  const apology =
    describeUnsavedReply(error) ?? "I couldn't display my reply. Please try again in a few minutes.";
  await messageWriter
    .post(chatEvent.channelRef, privateReply(text(apology)), { to: chatEvent.user.id, event: event.id })
    .catch(() => messageWriter.sendTransient(chatEvent, event, apology));
}
