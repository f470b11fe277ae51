import type { AppLogger } from '../../src/chat/adapter.ts';
import { type AckMode, footnote, type Reply } from '../../src/chat/index.ts';
import type { DecodedSlackPayload } from './decode.ts';
import { replaceSlackStatusLine } from './encode.ts';
import type { SlackOutbox } from './outbox.ts';
import { postToResponseUrl } from './respond.ts';

/** How long a user waits before the busy indicator appears. */
const STATUS_DELAY_MS = 1000;
const STATUS_TEXT = '⏳ Working on it…';

/**
 * Indicates that a reply is being prepared, and never outlives the work. A new reply gets a temporary
 * message, and a message that will be edited gets a status line. Both work wherever the bot can post, whereas
 * assistant.threads.setStatus works only in threads. Ephemeral replies get no indicator because it could not
 * be removed: chat.delete does not support them, and a command's response_url cannot replace messages
 * (https://github.com/slackapi/bolt-js/issues/2287).
 */
export interface SlackBusyIndicator {
  /**
   * Replaces the temporary message's text, typically with the reason for the wait and a cancel button. An
   * empty reply stops the indicator from appearing.
   */
  update(notice: Reply): void;
  /** Call this just before sending the reply. It cancels the indicator and deletes the temporary message. */
  beforeSend(): Promise<void>;
  /** Removes the indicator. `wasReplaced` is true if the reply has already overwritten the status line. */
  end(wasReplaced: boolean): Promise<void>;
}

interface VisibleStatus {
  /** Edits the indicator. It exists only for a temporary message and not for a status line. */
  update?(notice: Reply): Promise<void>;
  remove(): Promise<unknown>;
}

export function createSlackBusyIndicator(
  ackMode: AckMode,
  delivery: DecodedSlackPayload,
  outbox: SlackOutbox,
  log: AppLogger,
): SlackBusyIndicator {
  const show = chooseDisplayMethod(ackMode, delivery, outbox, log);
  let visible: Promise<VisibleStatus | undefined> | undefined;
  const logFailure = (error: unknown) => {
    log.info({ err: error }, 'failed to set or clear a status');
    return undefined;
  };
  const appear = () => {
    visible ??= show?.().catch(logFailure);
  };
  // After a crash, look for the previous process's indicator immediately, so that it is removed even if the
  // reply is fast.
  if (delivery.event.crashedAttemptCount !== undefined) appear();
  const timer = show && setTimeout(appear, STATUS_DELAY_MS);
  const end = async (shouldKeep: (status: VisibleStatus) => boolean) => {
    clearTimeout(timer);
    const status = await visible;
    if (status === undefined || shouldKeep(status)) return;
    visible = undefined;
    await status.remove().catch(logFailure);
  };
  return {
    update(notice) {
      clearTimeout(timer);
      if (notice.blocks.length === 0) return;
      visible = Promise.resolve(visible ?? show?.())
        .then(async (status) => {
          await status?.update?.(notice).catch(logFailure);
          return status;
        })
        .catch(logFailure);
    },
    beforeSend: () => end((status) => status.update === undefined),
    async end(wasReplaced) {
      await end(() => wasReplaced);
      visible = undefined;
    },
  };
}

function chooseDisplayMethod(
  ackMode: AckMode,
  { event, surface }: DecodedSlackPayload,
  outbox: SlackOutbox,
  log: AppLogger,
): (() => Promise<VisibleStatus>) | undefined {
  const { id, crashedAttemptCount, channelRef } = event;
  if (surface.home || surface.ephemeral) return undefined;
  // The user did not address the bot, so they are not waiting for a reply.
  if (event.kind === 'message' && event.overheard) return undefined;
  if (ackMode.type === 'reply' && (channelRef.isDirect || !ackMode.private))
    return async () => {
      const posted = await outbox.post(
        channelRef,
        { blocks: [footnote(STATUS_TEXT)] },
        { id: `${id}:status`, crashedAttemptCount },
      );
      return { update: (notice) => outbox.edit(posted, notice), remove: () => outbox.remove(posted) };
    };
  const { responseUrl: url, currentBlocks } = surface;
  if (ackMode.type !== 'update' || url === undefined || currentBlocks === undefined) return undefined;
  return async () => {
    await postToResponseUrl(url, replaceSlackStatusLine(currentBlocks, STATUS_TEXT), true, log);
    return { remove: () => postToResponseUrl(url, replaceSlackStatusLine(currentBlocks), true, log) };
  };
}
