/**
 * The scheduler. Once a minute it asks the database what is due, and it holds nothing that a restart would lose.
 * Platforms do not wait for each other, and posting leaves part of each rate limit free for interactive replies.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { AppLogger } from '../../../../chat/adapter.ts';
import { createSingleProcessCluster } from '../../../../chat/cluster.ts';
import type { Platform } from '../../../../chat/index.ts';
import { startMinuteTicker } from '../../../../infra/minute-ticker.ts';
import { createPendingWork } from '../../../../lib/pending-work.ts';
import type { DueTime } from '../../rules/schedule.ts';
import type { DailyPostingServices } from '../../services.ts';
import { computeNextDueTime } from '../../views/due-time.ts';
import { dispatchDuePosts } from './dispatcher.ts';
import { createSchedulerLeadership, expireAbandonedPostClaims } from './leadership.ts';

export interface DailyScheduler {
  /**
   * Does everything that is due on every connected platform. It never rejects. The first call behaves like
   * `wake`.
   */
  tick(): Promise<void>;
  /** Recomputes the due time of every schedule, as after a restart, and then ticks. */
  wake(): Promise<void>;
  /** Ticks now and at the start of every minute. */
  start(): void;
  /** Stops ticking. Resolves when the work in progress has finished, or after a few seconds. */
  stop(): Promise<void>;
}

export interface DailySchedulerServices extends DailyPostingServices {
  readonly log: AppLogger;
  getPlatforms(): readonly Platform[];
  /**
   * Other jobs to run every minute. Their `messenger` argument covers only the platforms that this process
   * leads.
   */
  readonly scheduledJobs?: readonly ((messenger: DailyPostingServices['messenger']) => Promise<void>)[];
}

const SHUTDOWN_GRACE_MS = 5000;
/** If the system clock jumps back by more than this, every due time is recomputed. */
const MAX_CLOCK_REGRESSION_MS = 90_000;

export function createDailyScheduler(services: DailySchedulerServices): DailyScheduler {
  const { store, now, messenger, log, cluster = createSingleProcessCluster() } = services;
  const leadership = createSchedulerLeadership(cluster);
  /** The platforms whose abandoned claims have been released since a process last left the cluster. */
  const reclaimed = new Set<Platform>();
  let unwatch: (() => void) | undefined;
  const dispatchers = new Map<Platform, { shouldRerun: boolean; readonly done: Promise<void> }>();
  let lastTickAt = Number.POSITIVE_INFINITY;
  let isStopping = false;
  let stopTicker: (() => void) | undefined;

  /**
   * Recomputes every due time from what has been posted. This runs at startup, since time zone rules may have
   * changed, and after the clock jumps back.
   */
  const recomputeDueTimes = async () => {
    // Allow a margin for rows that other processes are writing right now, and repair nothing if our own clock
    // is skewed.
    if (!cluster.hasClockSkew())
      await store.repairFutureTimestamps(now() + (cluster.isMultiProcess ? MAX_CLOCK_REGRESSION_MS : 0));
    const updates: DueTime[] = [];
    for (const schedule of await store.schedules.listActive()) {
      if (cluster.isMultiProcess && !leadership.isLeader(schedule.channelRef.platform)) continue;
      const nextDueAt = await computeNextDueTime(schedule, services);
      if (nextDueAt !== undefined && nextDueAt !== schedule.nextDueAt)
        updates.push({ id: schedule.id, nextDueAt });
    }
    if (updates.length > 0) await store.schedules.updateDueTimes(updates);
  };

  const drain = async (platform: Platform, hasNewTick: () => boolean) => {
    if (services.cluster && !reclaimed.has(platform)) {
      reclaimed.add(platform);
      await expireAbandonedPostClaims(platform, cluster, services);
    }
    const { lostSignal } = cluster.getSelf();
    await dispatchDuePosts({
      ...services,
      platform,
      hasNewTick,
      isStopped: () => isStopping || lostSignal.aborted,
    });
  };

  /**
   * Runs at most one dispatcher per platform. A tick that arrives during a long run makes it run again
   * afterward.
   */
  const runDispatcher = (platform: Platform): Promise<void> => {
    const running = dispatchers.get(platform);
    if (running) {
      running.shouldRerun = true;
      return running.done;
    }
    const work = async () => {
      try {
        do {
          state.shouldRerun = false;
          if (leadership.isLeader(platform))
            await leadership.runFenced(() => drain(platform, () => state.shouldRerun));
        } while (state.shouldRerun && !isStopping);
      } catch (error) {
        log.error({ err: error, platform }, 'failed to look up due posts');
      } finally {
        dispatchers.delete(platform);
      }
    };
    const state = { shouldRerun: false, done: Promise.resolve() };
    dispatchers.set(platform, state);
    state.done = work();
    return state.done;
  };

  const getMessengerIfLeader = (platform: Platform) =>
    leadership.isLeader(platform) ? messenger(platform) : undefined;
  const runScheduledJob = (work: (messenger: typeof getMessengerIfLeader) => Promise<void>) =>
    leadership
      .runFenced(() => work(getMessengerIfLeader))
      .catch((error) => log.error({ err: error }, 'a scheduled job failed'));

  const runTick = async () => {
    if (isStopping) return;
    const platforms = services.getPlatforms();
    const shouldRecompute =
      (await leadership.tryAcquire(platforms)) || now() < lastTickAt - MAX_CLOCK_REGRESSION_MS;
    lastTickAt = now();
    if (shouldRecompute)
      await recomputeDueTimes().catch((error) => {
        log.error({ err: error }, 'failed to recompute schedule times');
        lastTickAt = Number.POSITIVE_INFINITY;
      });
    await Promise.all([
      ...platforms.filter(leadership.isLeader).map(runDispatcher),
      ...(services.scheduledJobs ?? []).map(runScheduledJob),
    ]);
  };
  const ticks = createPendingWork();
  const tick = () => ticks.track(runTick());

  return {
    tick,
    wake() {
      lastTickAt = Number.POSITIVE_INFINITY;
      return tick();
    },
    start() {
      unwatch ??= cluster.watch((hasPeerLeft) => {
        if (!hasPeerLeft) return;
        reclaimed.clear();
        void tick();
      });
      void tick();
      stopTicker ??= startMinuteTicker(() => void tick());
    },
    async stop() {
      isStopping = true;
      unwatch?.();
      stopTicker?.();
      // Work that does not finish in time leaves a claim that expires and is picked up after the next start.
      await Promise.race([ticks.waitUntilIdle(), sleep(SHUTDOWN_GRACE_MS)]);
    },
  };
}
