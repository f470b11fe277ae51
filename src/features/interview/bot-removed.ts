/**
 * Ends interviews and meetings in channels that the bot was removed from. Nobody is notified, because the bot
 * can no longer reach them.
 */
import type { RemovedChannelPredicate } from '../../bot/command.ts';
import { isInterviewOver } from './interview.ts';
import type { InterviewServices } from './services.ts';
import { endInterview } from './transitions.ts';

const REMOVAL_REASON = 'I was removed from the channel where it was taking place.';

export async function endInterviewsInRemovedChannels(
  isRemoved: RemovedChannelPredicate,
  { store, now }: InterviewServices,
): Promise<void> {
  const at = now();
  for (const { id, channelRef } of await store.interviews.listActive()) {
    if (!isRemoved(channelRef)) continue;
    await store.threads.release(channelRef);
    await store.interviews.applyUpdate(id, 'removed', ({ state: before }) => {
      if (isInterviewOver(before)) return { state: before, lines: [] };
      return {
        state: endInterview(before, 'left', at).interview,
        lines: [{ speaker: 'interviewer', text: `The interview has ended. ${REMOVAL_REASON}`, at }],
      };
    });
  }
  for (const pool of (await store.partners.listMatchableWorkspaces()).filter(isRemoved))
    for (const { waitingSince: _, ...partner } of await store.partners.listWaiting(pool))
      await store.partners.save(partner);
  for (const { id, channelRef } of await store.meetings.listActive())
    if (isRemoved(channelRef))
      await store.meetings.update(id, at, ({ stage, revision }) =>
        stage === 'over'
          ? undefined
          : {
              stage: 'over',
              endReason: 'cannot-post',
              failureReason: REMOVAL_REASON,
              revision: revision + 1,
            },
      );
}
