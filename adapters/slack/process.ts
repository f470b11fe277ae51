import type { AppLogger, Bot, InterimReply } from '../../src/chat/adapter.ts';
import { type AckMode, describeUnsavedReply, EMPTY_REPLY, type Reply } from '../../src/chat/index.ts';
import { createConversationQueue, createKeyedQueue, getConversationKey } from '../../src/chat/ordering.ts';
import {
  runSpeculatively,
  runWithModelTurnListener,
  runWithRenderingListener,
} from '../../src/chat/request-context.ts';
import type { DecodedSlackPayload } from './decode.ts';
import { SLACK_LIMITS } from './limits.ts';
import { toSlackErrorLogFields } from './refusal.ts';
import type { SlackBusyIndicator } from './status.ts';
import type { SlackWorkspace } from './workspace.ts';

/** Creates a function that passes a delivery to the bot and displays the reply. */
export function createSlackPayloadProcessor({
  bot,
  log,
}: {
  readonly bot: Bot;
  readonly log: AppLogger;
}): (delivery: DecodedSlackPayload, ackMode: AckMode, workspace: SlackWorkspace) => Promise<void> {
  const enqueue = createConversationQueue();
  const displayQueue = createKeyedQueue();

  const handle = async (
    delivery: DecodedSlackPayload,
    ackMode: AckMode,
    workspace: SlackWorkspace,
    releaseTurn: () => void,
  ): Promise<{ enriched: DecodedSlackPayload; status: SlackBusyIndicator; reply: Reply | undefined }> => {
    const { responder, openAttachments } = workspace;
    const attachments = delivery.surface.files;
    const event = await workspace.enrichEvent({
      ...delivery.event,
      ...(attachments && { files: openAttachments(attachments) }),
    });
    const enriched = { ...delivery, event };
    const status = responder.createStatus(ackMode, enriched);
    const progress = responder.createProgress(enriched);
    // An ephemeral message is lost if the user has left by then, so a private reply that had to queue or is very late
    // goes by direct message.
    const isEphemeral = ackMode.type === 'reply' && ackMode.private && !event.channelRef.isDirect;
    let queueNotice: Promise<void> | undefined;
    let hasShownPlace = false;
    // A notice already explains the wait, and an image that is rendered after the reply is not part of it.
    let canAnnounceImage = true;
    const showNotice = (notice: InterimReply) => {
      canAnnounceImage = false;
      // An ephemeral notice can't be edited, and edits of the others would use up the rate limit that replies need.
      if (notice.isQueueNotice && hasShownPlace) return;
      hasShownPlace ||= notice.isQueueNotice === true;
      if (notice.isQueueNotice && isEphemeral) queueNotice = responder.showQueueNotice(enriched, notice);
      status.update(notice.progress || queueNotice ? EMPTY_REPLY : notice);
      if (notice.progress) progress.update(notice);
      releaseTurn();
    };
    const reply = await runWithRenderingListener(
      () => canAnnounceImage && status.expectImage(),
      () => runWithModelTurnListener(status.showModelTurn, () => bot.handle(event, showNotice)),
    );
    canAnnounceImage = false;
    const alreadyShown = {
      enriched,
      status,
      reply: { ...EMPTY_REPLY, privateFollowUp: reply?.privateFollowUp },
    };
    if (reply && (await progress.replaceWithReply(reply))) return alreadyShown;
    if ((queueNotice || (isEphemeral && delivery.isExpired)) && reply?.blocks.length) {
      const [isSent] = await Promise.all([responder.replyByDirectMessage(enriched, reply), queueNotice]);
      if (isSent) return alreadyShown;
    }
    // Only new images are slow from here on. A busy indicator for anything else would waste the channel's
    // rate limit.
    if (reply && workspace.messenger.hasNewImage(reply.blocks)) status.expectImage();
    else status.update(EMPTY_REPLY);
    return { enriched, status, reply };
  };

  /**
   * The next event is handled while the previous reply waits on Slack's rate limits. Replies in a
   * conversation are still displayed in order.
   */
  return async (delivery, ackMode, workspace) => {
    const { responder } = workspace;
    const { enriched, status, reply } = await enqueue(delivery.event, ackMode, (releaseTurn) =>
      handle(delivery, ackMode, workspace, releaseTurn),
    );
    const { event } = enriched;
    try {
      if (reply?.blocks.length && event.kind === 'home')
        await responder.publishHome(event.user.id, reply.blocks);
      else if (reply && reply.blocks.length > 0)
        await displayQueue(getConversationKey(event), '', () =>
          responder.show(ackMode, enriched, reply, status),
        );
      if (reply?.privateFollowUp)
        await responder
          .followUp(enriched, reply.privateFollowUp)
          .catch((error: unknown) => log.info({ err: error }, 'failed to send a follow-up'));
      if (reply)
        runSpeculatively(() => prepareNextImages(reply, workspace)).catch((err: unknown) =>
          log.info({ err }, 'failed to prepare an image'),
        );
    } catch (error) {
      log.error(
        { ...toSlackErrorLogFields(error), kind: event.kind, channel: event.channelRef.channel },
        'failed to send a reply',
      );
      if (event.kind !== 'home')
        await responder.notifyUser(
          enriched,
          describeUnsavedReply(error) ?? "Slack couldn't display my reply. Please try again in a moment.",
        );
    } finally {
      await status.end(false);
    }
  };
}

/** Starts to upload the images that may follow a reply, as long as the workspace has calls to spare. */
async function prepareNextImages(reply: Reply, { api, messenger }: SlackWorkspace): Promise<void> {
  const hasSpareCalls = () =>
    ['files.getUploadURLExternal', 'files.info'].every(
      (method) => api.getRemainingCalls(method) > SLACK_LIMITS.reservedFileCalls,
    );
  if (!reply.renderNextImages || !hasSpareCalls()) return;
  for await (const image of reply.renderNextImages()) {
    if (!hasSpareCalls()) return;
    void messenger.uploadImages([image]);
  }
}
