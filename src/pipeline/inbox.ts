/**
 * The durable inbox, which stores each event before it is acknowledged. An admitted event (`admission.ts`) is
 * answered by the process that received it (`claims.ts`) or, failing that, by any other
 * (`orphan-recovery.ts`).
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { AppLogger, Inbox } from '../chat/adapter.ts';
import { createNonDurableInbox } from '../chat/inbox.ts';
import { getChatEventKey, getDatabaseUnwritableReason, type Platform } from '../chat/index.ts';
import { createKeyedQueue, getConversationKey, shouldSkipConversationQueue } from '../chat/ordering.ts';
import { MAX_DATABASE_OUTAGE_WAIT_MS, retryOnDatabaseOutage } from '../chat/outage.ts';
import { type AppCluster, createStandaloneAppCluster } from '../infra/cluster/index.ts';
import type { PendingChatDelivery, StoredChatDelivery } from '../infra/db/index.ts';
import { retry } from '../lib/retry.ts';
import { createChatEventClaims, type ErrorReporter } from './claims.ts';
import { startOrphanedEventRecovery } from './orphan-recovery.ts';
import type { BotStore } from './services.ts';

/**
 * How long an acknowledgment waits while another program has the database file locked. Platforms allow three
 * seconds.
 */
const SQLITE_WRITE_TIMEOUT_MS = 800;
/** The delay before trying again to store an event or to open the job queue. */
const RETRY_DELAY_MS = 1000;
/** Threads older than this are not checked for missed messages. No interview lasts this long. */
const MAX_THREAD_AGE_MS = 2 * 86_400_000;

export function createInbox(
  {
    store: { deliveries, threads },
    now,
    log,
  }: {
    readonly store: Pick<BotStore, 'deliveries' | 'threads'>;
    now(): number;
    readonly log: AppLogger;
  },
  cluster: AppCluster = createStandaloneAppCluster(),
): Inbox {
  const reportError: ErrorReporter = (error, message) => {
    const reason = getDatabaseUnwritableReason(error);
    log.error(reason === undefined ? { err: error } : { reason }, message);
  };
  const claims = createChatEventClaims(deliveries, cluster, reportError);
  const requeueByPlatform = new Map<Platform, (delivery: PendingChatDelivery) => Promise<void>>();
  /** Writes are serialized per conversation, because pooled connections can overtake each other. */
  const writeQueue = createKeyedQueue();
  /** A duplicate is not acknowledged until the original has been stored. */
  const pendingWrites = new Map<string, Promise<unknown>>();

  /**
   * A request that waits for the judge can outlast a full disk, and from then on it should survive a crash. This waits
   * for a save in progress, which could otherwise insert the row after it has been deleted.
   */
  const retrySaveUntilAnswered = async (delivery: StoredChatDelivery, answered: Promise<void>) => {
    const controller = new AbortController();
    const { signal } = controller;
    void Promise.allSettled([answered]).then(() => controller.abort());
    const save = async () => {
      // It has lost its place in the conversation, so later events must not wait for it.
      if (await deliveries.saveAndClaim(delivery)) await deliveries.markNonBlocking(delivery.key);
    };
    try {
      await sleep(RETRY_DELAY_MS, undefined, { signal });
      await retry(save, { delayMs: RETRY_DELAY_MS, signal });
    } catch {
      // The event has been answered, and the first failure has been logged.
    }
  };

  const accept: Inbox['accept'] = (event, ackMode, replyContext, answer) => {
    if (ackMode.type === 'nothing')
      return createNonDurableInbox(log).accept(event, ackMode, replyContext, answer);
    const eventKey = getChatEventKey(event);
    if (claims.has(eventKey))
      return {
        persisted: Promise.resolve(pendingWrites.get(eventKey)).then(() => false),
        done: Promise.resolve(),
      };
    const ownerProcess = cluster.getSelf();
    const conversationKey = shouldSkipConversationQueue(ackMode) ? eventKey : getConversationKey(event);
    const storableEvent = 'files' in event ? { ...event, files: undefined } : event;
    const delivery = {
      key: eventKey,
      conversation: conversationKey,
      owner: ownerProcess.id,
      event: storableEvent,
      replyContext,
      at: now(),
    };
    const startedAt = performance.now();
    const written = writeQueue(conversationKey, '', () =>
      retryOnDatabaseOutage(() => deliveries.saveAndClaim(delivery), startedAt),
    )
      .catch((error) => {
        reportError(error, 'failed to save an event; a restart now would lose it');
        return 'not-stored' as const;
      })
      .finally(() => pendingWrites.delete(eventKey));
    const claimed = withWriteTimeout(
      cluster.isMultiProcess ? MAX_DATABASE_OUTAGE_WAIT_MS : SQLITE_WRITE_TIMEOUT_MS,
      written,
    );
    pendingWrites.set(eventKey, claimed);
    const done = claims.runSerialized(eventKey, async () => {
      const predecessorKeys = await claimed;
      if (predecessorKeys === undefined) return;
      try {
        if (predecessorKeys !== 'not-stored')
          return await claims.answer({ eventKey, conversationKey, ownerProcess, predecessorKeys }, answer);
        const answered = answer();
        const saved = written.then(async (result) => {
          if (result === 'not-stored') await retrySaveUntilAnswered(delivery, answered);
        });
        await Promise.all([answered, saved]);
        await claims.recordCompletion(eventKey, ownerProcess.id);
      } catch (error) {
        reportError(error, 'failed to handle an event; retrying');
        await requeueByPlatform
          .get(event.channelRef.platform)?.(delivery)
          .catch((requeueError) => reportError(requeueError, 'failed to requeue an event'));
      }
    });
    return { persisted: claimed.then((ahead) => ahead !== undefined), done };
  };

  const resume: Inbox['resume'] = async (platform, answer) => {
    try {
      const dependencies = { deliveries, cluster, claims, log, reportError, now };
      requeueByPlatform.set(platform, await startOrphanedEventRecovery(platform, answer, dependencies));
    } catch (error) {
      reportError(error, 'failed to start recovering events from other processes; retrying');
      void sleep(RETRY_DELAY_MS, undefined, { ref: false }).then(
        async () => (await cluster.getSelf().isHeld()) && resume(platform, answer),
      );
    }
  };

  return {
    accept,
    resume,
    listFollowedThreads: (platform) =>
      retryOnDatabaseOutage(() => threads.listAssignedSince(platform, now() - MAX_THREAD_AGE_MS)).catch(
        (error) => {
          reportError(error, 'failed to list followed threads');
          return [];
        },
      ),
    async hasEvent(event) {
      const key = getChatEventKey(event);
      return claims.has(key) || retryOnDatabaseOutage(() => deliveries.isKnown(key));
    },
  };
}

function withWriteTimeout<T>(timeoutMs: number, written: Promise<T>): Promise<T | 'not-stored'> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve('not-stored'), timeoutMs).unref();
    void written.then(resolve).finally(() => clearTimeout(timer));
  });
}
