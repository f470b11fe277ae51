import { once } from 'es-toolkit/function';
import type { AppLogger } from '../../src/chat/adapter.ts';
import {
  type AckMode,
  type ChatEvent,
  EMPTY_REPLY,
  footnote,
  type Reply,
  reply,
} from '../../src/chat/index.ts';
import type { SlackApiClients } from './api.ts';
import type { DecodedSlackPayload } from './decode.ts';
import { replaceSlackStatusLine } from './encode.ts';
import { SLACK_LIMITS } from './limits.ts';
import { getSlackDirectChannel, type SlackMessenger } from './messenger.ts';
import { postToResponseUrl } from './respond.ts';

/** How long a user waits before the busy indicator appears. */
const STATUS_DELAY_MS = 1000;
const STATUS_TEXT = '⏳ Working on it…';
/** A note can't be removed, so it waits longer. */
const NOTE_DELAY_MS = 4000;
export const SLOW_REPLY_NOTE = 'This is taking a little longer than usual.';
/** A new image takes seconds. This leaves time to look up the user and to tell them so within the first. */
const IMAGE_DELAY_MS = 400;
export const IMAGE_NOTE = 'Preparing the picture…';

/**
 * Tells the user that a reply is being prepared. In a direct conversation, a new reply gets a
 * temporary message, and a message that will be edited gets a status line. In a channel, the user gets an ephemeral
 * note, which stays: chat.delete does not support those, and a command's response_url cannot replace messages
 * (https://github.com/slackapi/bolt-js/issues/2287).
 */
export interface SlackBusyIndicator {
  /**
   * Replaces the indicator's text, typically with the reason for the wait and a cancel button. An
   * empty reply stops the indicator from appearing.
   */
  update(notice: Reply): void;
  /** Shows the indicator early, because the reply is waiting for an image. */
  expectImage(): void;
  /**
   * Says that a language model is taking a turn. Slack gives bots no typing indicator, so a public reply in a thread gets
   * a temporary message there. An interview has dozens of turns, and a note for each would pile up.
   */
  showModelTurn(): void;
  /** Call this just before sending the reply. It cancels the indicator and deletes the temporary message. */
  beforeSend(): Promise<void>;
  /** Removes the indicator. `wasReplaced` is true if the reply has already overwritten the status line. */
  end(wasReplaced: boolean): Promise<void>;
}

type Indicator = Omit<SlackBusyIndicator, 'showModelTurn'>;

interface IndicatorServices {
  readonly api: Pick<SlackApiClients, 'getRemainingCalls'>;
  readonly messenger: SlackMessenger;
  readonly log: AppLogger;
}

interface VisibleStatus {
  /** Edits the indicator. It exists only for a temporary message and not for a status line. */
  update?(notice: Reply): Promise<void>;
  remove(): Promise<unknown>;
}

/** @param sendNote Sends an ephemeral message to the user, and never rejects. */
export function createSlackBusyIndicator(
  ackMode: AckMode,
  delivery: DecodedSlackPayload,
  services: IndicatorServices,
  sendNote: (note: Reply) => Promise<void>,
): SlackBusyIndicator {
  const { event, surface } = delivery;
  const { thread, isDirect } = event.channelRef;
  const isPublicInThread =
    thread !== undefined && !isDirect && !surface.ephemeral && ackMode.type === 'reply' && !ackMode.private;
  let indicator = chooseIndicator(ackMode, delivery, services, sendNote);
  return {
    update: (notice) => indicator.update(notice),
    expectImage: () => indicator.expectImage(),
    beforeSend: () => indicator.beforeSend(),
    end: (wasReplaced) => indicator.end(wasReplaced),
    showModelTurn() {
      if (!isPublicInThread) return indicator.update(reply(footnote(STATUS_TEXT)));
      void indicator.end(false);
      indicator = createRemovableIndicator(
        () => postTemporaryMessage(event, services.messenger),
        { delayMs: STATUS_DELAY_MS, mayExist: Boolean(event.crashedAttemptCount) },
        services.log,
      );
    },
  };
}

function chooseIndicator(
  ackMode: AckMode,
  delivery: DecodedSlackPayload,
  { api, messenger, log }: IndicatorServices,
  sendNote: (note: Reply) => Promise<void>,
): Indicator {
  const { event, surface } = delivery;
  const { channelRef, user, crashedAttemptCount = 0 } = event;
  // A user who did not address the bot is not waiting for a reply.
  const isOverheard = event.kind === 'message' && event.overheard;
  if (surface.home || isOverheard || (ackMode.type !== 'reply' && ackMode.type !== 'update'))
    return NO_INDICATOR;
  const isEphemeral =
    surface.ephemeral || (ackMode.type === 'reply' && ackMode.private && !channelRef.isDirect);
  // After a crash, there may already be a temporary message to delete.
  const canRemove =
    ackMode.type === 'update' ||
    crashedAttemptCount > 0 ||
    api.getRemainingCalls('chat.delete') > SLACK_LIMITS.reservedDeletes;
  if (channelRef.isDirect && !isEphemeral && canRemove) {
    const show = () =>
      ackMode.type === 'reply' ? postTemporaryMessage(event, messenger) : addStatusLine(delivery, log);
    return createRemovableIndicator(
      show,
      { delayMs: STATUS_DELAY_MS, mayExist: crashedAttemptCount > 0 },
      log,
    );
  }
  if (crashedAttemptCount === 0)
    return createNoteIndicator(sendNote, isEphemeral ? EMPTY_REPLY : reply(footnote(SLOW_REPLY_NOTE)));
  if (isEphemeral) return NO_INDICATOR;
  // The first attempt's note can't be looked up, so another could double it. A direct message is removed afterward.
  const direct = getSlackDirectChannel(user);
  const show = () => postTemporaryMessage({ ...event, channelRef: direct }, messenger);
  return createRemovableIndicator(show, { delayMs: NOTE_DELAY_MS, mayExist: crashedAttemptCount > 1 }, log);
}

const NO_INDICATOR: Indicator = {
  update() {},
  expectImage() {},
  async beforeSend() {},
  async end() {},
};

/** Returns a `setTimeout` whose delays all count from this moment. */
function createTimerFromNow() {
  const startMs = performance.now();
  return (act: () => void, delayMs: number) =>
    setTimeout(act, Math.max(0, startMs + delayMs - performance.now()));
}

function createNoteIndicator(sendNote: (note: Reply) => Promise<void>, defaultNote: Reply): Indicator {
  const schedule = createTimerFromNow();
  let timer: NodeJS.Timeout | undefined;
  let imageTimer: NodeJS.Timeout | undefined;
  let sending = Promise.resolve();
  const send = (note: Reply) => {
    sending = sending.then(() => sendNote(note));
  };
  const sendImageNote = once(() => send(reply(footnote(IMAGE_NOTE))));
  const end = () => {
    clearTimeout(timer);
    clearTimeout(imageTimer);
    return sending;
  };
  const update = (note: Reply) => {
    clearTimeout(timer);
    if (note.blocks.length > 0) timer = schedule(() => send(note), NOTE_DELAY_MS);
    else clearTimeout(imageTimer);
  };
  const expectImage = () => {
    void end();
    imageTimer = schedule(sendImageNote, IMAGE_DELAY_MS);
  };
  update(defaultNote);
  return { update, expectImage, beforeSend: end, end };
}

function createRemovableIndicator(
  show: () => Promise<VisibleStatus | undefined>,
  { delayMs, mayExist }: { readonly delayMs: number; readonly mayExist: boolean },
  log: AppLogger,
): Indicator {
  let visible: Promise<VisibleStatus | undefined> | undefined;
  const logFailure = (error: unknown) => {
    log.info({ err: error }, 'failed to set or clear a status');
    return undefined;
  };
  const appear = () => {
    visible ??= show().catch(logFailure);
  };
  // After a crash, look for the previous process's indicator immediately, so that it is removed even if the
  // reply is fast.
  if (mayExist) appear();
  const schedule = createTimerFromNow();
  let timer = schedule(appear, delayMs);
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
      visible = Promise.resolve(visible ?? show())
        .then(async (status) => {
          await status?.update?.(notice).catch(logFailure);
          return status;
        })
        .catch(logFailure);
    },
    expectImage() {
      clearTimeout(timer);
      timer = schedule(appear, IMAGE_DELAY_MS);
    },
    beforeSend: () => end((status) => status.update === undefined),
    async end(wasReplaced) {
      await end(() => wasReplaced);
      visible = undefined;
    },
  };
}

async function postTemporaryMessage(
  { id, crashedAttemptCount, channelRef }: ChatEvent,
  messenger: SlackMessenger,
): Promise<VisibleStatus> {
  const posted = await messenger.post(channelRef, reply(footnote(STATUS_TEXT)), {
    id: `${id}:status`,
    crashedAttemptCount,
  });
  return { update: (notice) => messenger.edit(posted, notice), remove: () => messenger.delete(posted) };
}

async function addStatusLine(
  { surface }: DecodedSlackPayload,
  log: AppLogger,
): Promise<VisibleStatus | undefined> {
  const { responseUrl: url, currentBlocks } = surface;
  if (url === undefined || currentBlocks === undefined) return undefined;
  await postToResponseUrl(url, replaceSlackStatusLine(currentBlocks, STATUS_TEXT), true, log);
  return { remove: () => postToResponseUrl(url, replaceSlackStatusLine(currentBlocks), true, log) };
}
