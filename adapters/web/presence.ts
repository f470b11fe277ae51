/**
 * Tracks the "Quorum is working" indicator as soft state. The working process sends heartbeats, and the
 * others expire entries when those stop. This needs no database writes and recovers from crashes and lost
 * broadcasts.
 */

import type { MessageAudience } from '../../src/chat/web-store.ts';
import { BUSY_INDICATOR_HEARTBEAT } from './limits.ts';
import type { WebServices } from './options.ts';
import { createBroadcastTopic } from './topic.ts';
import type { WebReplyInProgress } from './wire.ts';

interface ActiveBusyIndicator {
  readonly busy: WebReplyInProgress;
  readonly audience: MessageAudience;
}

export interface BusyIndicatorTracker {
  /** Shows the busy indicator until the returned function is called. */
  showBusy(busy: WebReplyInProgress, audience: MessageAudience): () => void;
  listActive(): readonly ActiveBusyIndicator[];
  close(): void;
}

export function createBusyIndicatorTracker(
  cluster: WebServices['cluster'],
  show: (event: 'busy' | 'idle', data: object, audience: MessageAudience) => void,
): BusyIndicatorTracker {
  const localWork = new Set<ActiveBusyIndicator>();
  const knownWork = new Map<string, ActiveBusyIndicator & { missedHeartbeats: number }>();
  const end = ({ busy: { id }, audience }: ActiveBusyIndicator) => {
    if (knownWork.delete(id)) show('idle', { id }, audience);
  };
  const busyTopic = createBroadcastTopic<ActiveBusyIndicator & { over?: true }>(cluster, 'busy', (work) => {
    if (work.over) return end(work);
    if (!knownWork.has(work.busy.id)) show('busy', work.busy, work.audience);
    knownWork.set(work.busy.id, { ...work, missedHeartbeats: 0 });
  });
  const timer = setInterval(() => {
    for (const work of knownWork.values())
      if (++work.missedHeartbeats > BUSY_INDICATOR_HEARTBEAT.maxMissed) end(work);
    for (const work of localWork) busyTopic.publish(work);
  }, BUSY_INDICATOR_HEARTBEAT.intervalMs).unref();
  return {
    showBusy(busy, audience) {
      const work = { busy, audience };
      localWork.add(work);
      busyTopic.publish(work);
      return () => {
        if (localWork.delete(work)) busyTopic.publish({ ...work, over: true });
      };
    },
    listActive: () => [...knownWork.values()],
    close() {
      clearInterval(timer);
      busyTopic.close();
    },
  };
}
