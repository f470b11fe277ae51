/** Ends what was going on in channels that the bot was removed from. A team's card says so once the bot is back. */
import type { RemovedChannelPredicate } from '../../../bot/command.ts';
import { closeRound } from '../behavioral/timekeeper.ts';
import { applyUpdateAndConclude } from '../credit/conclude.ts';
import type { InterviewServices } from '../services.ts';
import { isInterviewOver } from './interview.ts';
import { endInterview } from './transitions.ts';

const REMOVAL_REASON = 'I was removed from the channel where it was taking place.';

export async function endRoundsInRemovedChannels(
  isRemoved: RemovedChannelPredicate,
  services: InterviewServices,
): Promise<void> {
  const { store, now } = services;
  const at = now();
  for (const { id, channelRef } of await store.interviews.listActive()) {
    if (!isRemoved(channelRef)) continue;
    await store.threads.release(channelRef);
    await applyUpdateAndConclude(services, id, 'removed', ({ state: before }) => {
      if (isInterviewOver(before)) return { state: before, lines: [] };
      return {
        state: endInterview(before, 'removed', at).interview,
        lines: [{ speaker: 'interviewer', text: `The interview has ended. ${REMOVAL_REASON}`, at }],
      };
    });
  }
  for (const { id, channelRef } of await store.behavioralRounds.listActive()) {
    if (!isRemoved(channelRef)) continue;
    await store.threads.release(channelRef);
    await closeRound(id, services);
  }
}
