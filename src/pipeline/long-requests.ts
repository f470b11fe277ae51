import { createHash } from 'node:crypto';
import { formatCountWithNoun } from '@quorum/util';
import type { AppLogger, InterimReply } from '../chat/adapter.ts';
import type { ClusterCoordination, NamedLease } from '../chat/cluster.ts';
import {
  buttons,
  type ChatEvent,
  getAccountKey,
  getChatEventKey,
  privateReply,
  type Reply,
  reply,
  text,
} from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import {
  getCurrentWorkClaim,
  getParkingListener,
  type JobWaitEstimate,
  type Requester,
  runAsRequester,
} from '../chat/request-context.ts';
import type { DeliveryRepository } from '../infra/db/index.ts';
import type { ButtonPressEvent } from './route.ts';

/** Warns users before a slow request starts, and lets them cancel it. */
export interface LongRequestTracker {
  /**
   * Runs `work` on behalf of the requesting user, so that its jobs are queued fairly and can be canceled.
   * @param erased Cancels the jobs too.
   */
  run(
    event: ChatEvent,
    onProgress: (notice: InterimReply) => void,
    erased: AbortSignal,
    work: () => Promise<Reply | undefined>,
  ): Promise<Reply | undefined>;
  /**
   * Handles the Cancel button. It returns a reply only if cancellation fails, because a canceled request
   * sends its own.
   */
  cancel(event: ButtonPressEvent): Promise<Reply | undefined>;
}

export function createLongRequestTracker(
  deliveries: Pick<DeliveryRepository, 'isHandled' | 'markHandled'>,
  now: () => number,
  log: AppLogger,
  cluster: ClusterCoordination,
): LongRequestTracker {
  const active = new Map<string, { readonly owner: string; readonly controller: AbortController }>();
  const abortRequest = (action: string) => active.get(action)?.controller.abort();
  cluster.subscribe('cancel', abortRequest);
  /**
   * The click may reach a different process, which finds the request through a lease named after the button
   * and its owner.
   */
  const findRemoteOwner = async (action: string) => {
    const [name] = (
      await cluster.listLeaseHolders(`${action} `).catch(() => new Map<string, string>())
    ).keys();
    return name?.slice(action.length + 1);
  };
  return {
    async run(event, onProgress, erased, work) {
      const cancelActionId = getCancelActionId(event);
      // If the bot restarted after the user clicked Cancel, the request must not start over.
      if (event.crashedAttemptCount && (await deliveries.isHandled(cancelActionId)))
        return buildCanceledReply(event);
      const controller = new AbortController();
      const owner = getAccountKey(event.user);
      let announcement: Promise<NamedLease | undefined> | undefined;
      const announce = () => (announcement ??= cluster.tryAcquireLease(`${cancelActionId} ${owner}`));
      const onLeaseLost = () => controller.abort();
      const lost = getCurrentWorkClaim()?.lease.lostSignal;
      lost?.addEventListener('abort', onLeaseLost);
      erased.addEventListener('abort', () => controller.abort());
      const onParked = getParkingListener();
      let shownPlace: number | undefined;
      const requester: Requester = {
        fairnessKey: [event.networkId ?? owner, owner],
        signal: controller.signal,
        onLongWait(wait) {
          // The user is notified only once, even if the request involves several long runs. A place is replaced,
          // because the work has left that queue.
          if (announcement && shownPlace === undefined) return;
          shownPlace = undefined;
          announce();
          onProgress(buildLongRunNotice(wait, cancelActionId));
        },
        onQueued(place) {
          onParked?.();
          if (!isWorthShowing(place, shownPlace)) return;
          const isFirst = shownPlace === undefined;
          shownPlace = place;
          announce();
          onProgress(buildQueueNotice(place, isFirst, cancelActionId));
        },
        onProgress(blocks) {
          announce();
          onProgress({ blocks: [...blocks, buildCancelButton(cancelActionId)], progress: true });
        },
      };
      active.set(cancelActionId, { owner, controller });
      try {
        return await runAsRequester(requester, work);
      } catch (error) {
        if (controller.signal.aborted && !lost?.aborted) return buildCanceledReply(event);
        throw error;
      } finally {
        active.delete(cancelActionId);
        lost?.removeEventListener('abort', onLeaseLost);
        void announcement?.then((lease) => lease?.release());
      }
    },
    async cancel(event) {
      const { action } = event;
      const owner = active.get(action)?.owner ?? (await findRemoteOwner(action));
      // The result may have replaced the button by now, and a private reply does not overwrite it.
      if (owner === undefined) return privateReply(text('This run has already finished.'));
      if (owner !== getAccountKey(event.user))
        return privateReply(text('Only the person who started this run can cancel it.'));
      await deliveries
        .markHandled(action, now())
        .catch((error) => log.warn({ err: error }, 'failed to record a cancellation'));
      abortRequest(action);
      await cluster.publish('cancel', action);
      return undefined;
    },
  };
}

const buildCanceledReply = ({ channelRef }: ChatEvent): Reply =>
  (PLATFORM_TRAITS[channelRef.platform].hasPrivateProgress ? privateReply : reply)(text('Canceled.'));

/** The id is deterministic, so a Cancel button that was shown before a restart still works afterward. */
const getCancelActionId = (event: ChatEvent): string =>
  `cancel:${createHash('sha256').update(getChatEventKey(event)).digest('hex').slice(0, 24)}`;

const buildCancelButton = (action: string) => buttons({ action, label: 'Cancel' });

const buildLongRunNotice = (
  { budgetMs, jobsAhead }: JobWaitEstimate,
  cancelActionId: string,
): InterimReply => ({
  blocks: [
    text(
      `This is a long run and may take up to **${budgetMs / 1000} s**.${jobsAhead > 0 ? ` It is queued behind ${formatCountWithNoun(jobsAhead, 'other run')}.` : ''}`,
    ),
    buildCancelButton(cancelActionId),
  ],
  isWaiting: jobsAhead > 0,
});

/**
 * The job that is next starts too soon to need a notice. Far back in a queue, an edit for every step would use up a
 * platform's rate limit, so the place has to change by a tenth.
 */
const isWorthShowing = (place: number, shownPlace: number | undefined): boolean =>
  shownPlace === undefined
    ? place > 1
    : Math.abs(place - shownPlace) >= Math.max(1, Math.floor(shownPlace / 10));

/** The first notice has to stay true, because some platforms never replace it. */
const buildQueueNotice = (place: number, isFirst: boolean, cancelActionId: string): InterimReply => ({
  blocks: [
    text(
      place === 0
        ? 'Your design is being judged.'
        : `${isFirst ? 'Received as' : 'You’re now'} **number ${place}** in the queue.`,
    ),
    buildCancelButton(cancelActionId),
  ],
  isQueueNotice: true,
  isWaiting: place > 0,
});
