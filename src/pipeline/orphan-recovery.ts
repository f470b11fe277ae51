/**
 * Recovers deliveries whose process died or whose reply failed, by queuing them for any process that serves
 * their platform. A job only refers to an inbox row, and whoever changes the row's owner claims it, so
 * duplicate jobs are harmless.
 */

import { HOUR_MS } from '@quorum/util';
import type { AppLogger, UnansweredChatEvent } from '../chat/adapter.ts';
import type { Platform } from '../chat/index.ts';
import { runWithWorkClaim } from '../chat/request-context.ts';
import type { AppCluster } from '../infra/cluster/index.ts';
import {
  type DeliveryRepository,
  type PendingChatDelivery,
  UNCLAIMED_DELIVERY_OWNER,
} from '../infra/db/repositories/deliveries.ts';
import type { ChatEventClaims, ErrorReporter } from './claims.ts';

/** Scans normally follow the death of a process. These periodic ones find work that an outage interrupted. */
const SCAN_INTERVAL_MS = 5000;
/** In a single process, scans only need to drop deliveries that are more than a day old. */
const SINGLE_PROCESS_SCAN_INTERVAL_MS = HOUR_MS;

export interface OrphanedChatEvent {
  readonly key: string;
  /** The owner at the time the delivery was found. */
  readonly owner: string;
}

export interface OrphanRecoveryDependencies {
  readonly deliveries: DeliveryRepository;
  readonly cluster: AppCluster;
  readonly claims: ChatEventClaims;
  readonly log: AppLogger;
  readonly reportError: ErrorReporter;
  now(): number;
}

/**
 * Starts recovering a platform's orphaned deliveries, and returns a function that requeues a delivery whose
 * reply failed in this process.
 */
export async function startOrphanedEventRecovery(
  platform: Platform,
  answer: (pending: UnansweredChatEvent) => Promise<void>,
  dependencies: OrphanRecoveryDependencies,
) {
  const { deliveries, cluster, claims, log, reportError, now } = dependencies;

  /**
   * The job completes as soon as the reply is shown or stops blocking later events, so a long grading run
   * does not hold up the queue.
   */
  const adopt = (orphan: OrphanedChatEvent) =>
    new Promise<void>((completeJob, failJob) => {
      claims.runSerialized(orphan.key, () => answerOrphan(orphan, completeJob)).then(completeJob, failJob);
    });
  const answerOrphan = async ({ key, owner: previousOwner }: OrphanedChatEvent, completeJob: () => void) => {
    const ownerProcess = cluster.getSelf();
    const pending =
      (previousOwner === UNCLAIMED_DELIVERY_OWNER
        ? undefined
        : await deliveries.transferOwnership(key, previousOwner, ownerProcess.id, 'ended')) ??
      (await deliveries.transferOwnership(key, UNCLAIMED_DELIVERY_OWNER, ownerProcess.id));
    if (!pending) return;
    const { conversation } = pending;
    let isJobCompleted = false;
    const onUnblock = () => {
      isJobCompleted = true;
      completeJob();
    };
    try {
      await claims.answer({ eventKey: key, conversationKey: conversation, ownerProcess, onUnblock }, () =>
        answer(pending),
      );
    } catch (error) {
      reportError(error, 'failed to handle a recovered event');
      // The job has already completed and cannot count this attempt, so the inbox row counts it.
      if (isJobCompleted) return enqueue({ key, conversation, owner: ownerProcess.id });
      await deliveries.transferOwnership(key, ownerProcess.id, UNCLAIMED_DELIVERY_OWNER, 'failed');
      throw error;
    }
  };
  const send = await cluster.queue.consume<OrphanedChatEvent>(`deliveries-${platform}`, (orphan) =>
    runWithWorkClaim(undefined, () => adopt(orphan)),
  );

  /**
   * The job is sent first, because a row marked as queued without a job would wait until the next startup.
   */
  const enqueue = async ({ key, conversation, owner }: PendingChatDelivery) => {
    await send(conversation, { key, owner });
    if (owner !== UNCLAIMED_DELIVERY_OWNER && owner !== cluster.getSelf().id)
      await deliveries.transferOwnership(key, owner, UNCLAIMED_DELIVERY_OWNER, 'ended');
  };

  /** The first scan also retries dead-lettered jobs and those that an in-memory queue lost. */
  let isFirstScan = true;
  const scan = async () => {
    const { rows, dropped } = await deliveries.pruneAndListPending(platform, now());
    if (dropped > 0) log.warn({ events: dropped }, 'dropped unhandled events older than one day');
    // Liveness is checked after the rows are read, so a process that has just joined is not mistaken for a
    // dead one.
    const alive = rows.length > 0 ? await cluster.listLiveProcesses() : [];
    // A database crash can undo a removal. Later events wait for that reply, or it would overwrite theirs.
    const forgotten = rows.filter(({ key, owner }) => owner === cluster.getSelf().id && !claims.has(key));
    for (const row of forgotten) if (!claims.has(row.key)) await requeue(row);
    const orphans = rows.filter(({ owner }) =>
      owner === UNCLAIMED_DELIVERY_OWNER ? isFirstScan : !alive.includes(owner),
    );
    if (orphans.length > 0)
      log.info({ platform, events: orphans.length }, 'recovering events from a stopped process');
    for (const orphan of orphans) await enqueue(orphan);
    isFirstScan = false;
  };
  const requeue = async ({ key, conversation, owner }: PendingChatDelivery, reason?: 'failed') => {
    if (!(await deliveries.transferOwnership(key, owner, UNCLAIMED_DELIVERY_OWNER, reason))) return;
    await send(conversation, { key, owner: UNCLAIMED_DELIVERY_OWNER }).catch((error) => {
      isFirstScan = true;
      throw error;
    });
  };

  let scanQueue = Promise.resolve();
  const requestScan = () => {
    scanQueue = scanQueue.then(async () => {
      if (await cluster.getSelf().isHeld())
        await scan().catch((error) => reportError(error, 'failed to scan for unhandled events'));
    });
    return scanQueue;
  };
  const scheduleNextScan = () => {
    if (!cluster.getSelf().lostSignal.aborted)
      setTimeout(
        () => requestScan().then(scheduleNextScan),
        cluster.isMultiProcess ? SCAN_INTERVAL_MS : SINGLE_PROCESS_SCAN_INTERVAL_MS,
      ).unref();
  };
  cluster.watch((hasProcessLeft) => hasProcessLeft && void requestScan());
  await requestScan();
  scheduleNextScan();
  return (delivery: PendingChatDelivery) => requeue(delivery, 'failed');
}
