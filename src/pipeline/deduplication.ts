import { InvalidInputError } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { type ChatEventHandler, UserError } from '../bot/command.ts';
import type { AppLogger, Bot, InterimReply } from '../chat/adapter.ts';
import { EMPTY_REPLY, getChatEventKey, text } from '../chat/index.ts';
import { recordMeasurement } from '../chat/metrics.ts';
import { createKeyedQueue } from '../chat/ordering.ts';
import { retryOnDatabaseOutage } from '../chat/outage.ts';
import { getCurrentWorkClaim } from '../chat/request-context.ts';
import { createErrorReply } from './error-replies.ts';
import type { RejectedFormRecovery } from './forms.ts';
import { deserializeReply, serializeReply } from './reply-serialization.ts';
import type { BotServices } from './services.ts';

/**
 * After `isolate` crashes during a delivery, it is retried alone as a suspected poison message. After
 * `abandon` crashes, it is given up.
 */
const CRASH_LIMITS = { isolate: 2, abandon: 8 };
const ABANDONED_MESSAGE =
  'I restarted several times while working on this request, so I gave up on it. It may have taken effect anyway. If it didn’t, please try again, with a smaller request if you can.';
const ALREADY_DONE_MESSAGE = 'I restarted before I could reply, but your request was completed.';

/** This notice lets the adapter find the progress message that another process left behind. */
const READY_NOTICE: InterimReply = { blocks: [text('Your result is ready.')], progress: true };

export interface EventDeduplicationDependencies
  extends Pick<BotServices, 'store' | 'now' | 'random'>,
    Pick<Bot, 'getAckMode'>,
    Pick<RejectedFormRecovery, 'buildRecoveryBlocks'> {
  readonly log: AppLogger;
}

/**
 * Wraps a handler so that each delivery runs once. A redelivery gets `undefined`, a recovered delivery gets
 * its stored reply, and user errors become replies.
 */
export function withChatEventDeduplication(
  handler: ChatEventHandler,
  { store: { deliveries }, now, getAckMode, buildRecoveryBlocks, log }: EventDeduplicationDependencies,
): ChatEventHandler {
  const isolationQueue = createKeyedQueue();
  /** Events that failed, or were handled while the database rejected writes. This process still recognizes their duplicates. */
  const unrecordedKeys = new LRUCache<string, true>({ max: 10_000 });

  const markHandled = (eventKey: string, serializedReply?: string) =>
    retryOnDatabaseOutage(() => deliveries.markHandled(eventKey, now(), serializedReply))
      .then(() => recordMeasurement({ type: 'database-write' }))
      .catch((error) => {
        unrecordedKeys.set(eventKey, true);
        log.warn({ err: error, event: eventKey }, 'failed to record that an event was handled');
      });

  /**
   * A crash takes down every in-flight delivery. Retrying suspects one at a time reveals which of them causes
   * it. A trial is void if the suspect has to wait behind other jobs, since any of them could be the cause.
   */
  const runIsolated: ChatEventHandler = (event, onProgress) =>
    isolationQueue('', '', async (pass) => {
      const { crashedAttemptCount = 0 } = event;
      const getTrialKey = (crashes: number) => `${getChatEventKey(event)} trial ${crashes}`;
      const getVoidKey = (crashes: number) => `${getTrialKey(crashes)} void`;
      for (let crashes = CRASH_LIMITS.isolate; crashes < crashedAttemptCount; crashes++)
        if (
          (await deliveries.isHandled(getTrialKey(crashes))) &&
          !(await deliveries.isHandled(getVoidKey(crashes)))
        )
          throw new UserError(ABANDONED_MESSAGE);
      await markHandled(getTrialKey(crashedAttemptCount));
      return handler(event, (notice) => {
        if (notice.isWaiting) void markHandled(getVoidKey(crashedAttemptCount));
        pass();
        onProgress(notice);
      });
    });

  return async (event, onProgress) => {
    const key = getChatEventKey(event);
    const { crashedAttemptCount = 0 } = event;
    const wasHandled = getCurrentWorkClaim()?.unhandledEventKey !== key && (await deliveries.isHandled(key));
    if ((wasHandled || unrecordedKeys.has(key)) && crashedAttemptCount === 0) return undefined;
    const storedReply = crashedAttemptCount > 0 ? await deliveries.getStoredReply(key) : undefined;
    const isAbandoned = crashedAttemptCount >= CRASH_LIMITS.abandon;
    // On SQLite, a process can die between storing the reply and marking the delivery as handled.
    if (!wasHandled && (isAbandoned || storedReply !== undefined)) await markHandled(key);
    if (isAbandoned) return createErrorReply(ABANDONED_MESSAGE, buildRecoveryBlocks(event));
    if (storedReply !== undefined) {
      const { reply, progress } = deserializeReply(storedReply);
      if (progress) onProgress(READY_NOTICE);
      return reply;
    }
    let progress = false;
    const reply = await (crashedAttemptCount >= CRASH_LIMITS.isolate && !wasHandled ? runIsolated : handler)(
      event,
      (notice) => {
        progress ||= notice.progress === true;
        onProgress(notice);
      },
    ).catch((error) => {
      if (!(error instanceof UserError || error instanceof InvalidInputError)) {
        // The user will be asked to try again, so a late duplicate must not take effect as well.
        unrecordedKeys.set(key, true);
        throw error;
      }
      // An error reply would have been stored, so the first attempt succeeded and this error comes from
      // repeating it.
      return createErrorReply(wasHandled ? ALREADY_DONE_MESSAGE : error.message, buildRecoveryBlocks(event));
    });
    await markHandled(
      key,
      serializeReply({ reply: reply ?? EMPTY_REPLY, progress }, event, getAckMode(event)),
    );
    return reply;
  };
}
