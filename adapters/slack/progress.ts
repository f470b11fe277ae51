import type { AppLogger, PostedMessage } from '../../src/chat/adapter.ts';
import type { ChatEvent, Reply } from '../../src/chat/index.ts';
import { text } from '../../src/chat/index.ts';
import { throttleLatest } from '../../src/chat/throttle.ts';
import type { SlackApiClients } from './api.ts';
import { SLACK_LIMITS } from './limits.ts';
import { getSlackDirectChannel, type SlackMessenger } from './messenger.ts';

/** A message that shows progress and is eventually replaced by the reply. */
export interface SlackProgressMessage {
  update(notice: Reply): void;
  /**
   * Resolves to false if there is no progress message to replace, in which case the reply must be posted
   * normally.
   */
  replaceWithReply(reply: Reply): Promise<boolean>;
}

/**
 * Shows progress in a direct message, because an ephemeral message cannot contain images or be edited more
 * than five times.
 *
 * @param linkFromChannel Posts a link to the progress message in the original channel.
 */
export function createProgressMessage(
  { id, crashedAttemptCount, channelRef, user }: ChatEvent,
  linkFromChannel: (posted: PostedMessage) => Promise<void>,
  {
    api,
    messenger,
    log,
  }: { readonly api: SlackApiClients; readonly messenger: SlackMessenger; readonly log: AppLogger },
): SlackProgressMessage {
  const directChannel = getSlackDirectChannel(user);
  let posted: PostedMessage | undefined;
  const show = async (notice: Reply) => {
    if (!posted) {
      posted = await messenger.post(directChannel, notice, { id: `${id}:progress`, crashedAttemptCount });
      if (posted.channelRef.channel !== channelRef.channel && !crashedAttemptCount)
        await linkFromChannel(posted);
    } else if (api.getRemainingCalls('chat.update') > SLACK_LIMITS.reservedUpdates)
      await messenger.edit(posted, notice);
  };
  const logFailure = (err: unknown) => {
    log.info({ err }, 'failed to send a progress update');
    return false;
  };
  const notices = throttleLatest(
    (notice: Reply) => show(notice).catch(logFailure),
    SLACK_LIMITS.progressIntervalMs,
  );
  return {
    update: notices.update,
    async replaceWithReply(reply) {
      await notices.end();
      // A request that was canceled silently must not look as if it were still running.
      const shown = reply.blocks.length > 0 ? reply : { blocks: [text('Canceled.')] };
      return (
        posted !== undefined &&
        messenger
          .edit(posted, shown, { id, crashedAttemptCount, canRepost: true })
          .then(() => true, logFailure)
      );
    },
  };
}
