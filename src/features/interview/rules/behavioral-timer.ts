/** The timer of an Amazon round's stories. Nobody is cut off, and the design keeps all of its time. Times are epoch milliseconds. */

import { formatCountWithNoun, MINUTE_MS } from '@quorum/util';
import { UserError } from '../../../chat/user-error.ts';
import {
  abandonRound,
  type BehavioralRoundState,
  getCurrentStory,
  isHoldingThread,
  isRoundOver,
  updateAmazonPart,
} from './behavioral.ts';
import { callOutage, measureOutageMs, NO_OUTAGE_TEXT, type TimeCall } from './clock.ts';

export function describeStoryTime(state: BehavioralRoundState, now: number): string {
  const { amazon, plan } = state;
  if (!amazon) return 'It has no time limit.';
  if (amazon.pausedAt) return 'The timer is paused until your next answer or press.';
  const minutes = Math.ceil((amazon.storiesEndAt - now) / MINUTE_MS);
  if (minutes > 0) return `The design is due to start in ${formatCountWithNoun(minutes, 'minute')}.`;
  return getCurrentStory(state).number < plan.length
    ? 'Time is up for the stories. Finish this one, and keep the next one short.'
    : 'Time is up for the stories. Finish your thought, and move on to the design.';
}

/** Does for stories what `tickClock` does for a design. It returns the same state if there is nothing to save. */
export function tickStories(
  state: BehavioralRoundState,
  now: number,
): { state: BehavioralRoundState; call?: TimeCall } {
  const { amazon, isEnded } = state;
  if (isEnded) return { state };
  const isTimed =
    amazon && !amazon.isTimeAnnounced && !amazon.pausedAt && isHoldingThread(state, amazon.lastSeenAt);
  const seen = updateAmazonPart(state, { lastSeenAt: now });
  const outageMs = isTimed ? measureOutageMs(amazon.lastSeenAt, now) : 0;
  if (outageMs > 0)
    // Nobody could be heard meanwhile, so the silence starts over.
    return {
      state: updateAmazonPart(
        { ...seen, activeAt: now },
        { downtimeMs: (amazon?.downtimeMs ?? 0) + outageMs },
      ),
      call: callOutage(outageMs),
    };
  if (isRoundOver(state, now))
    return {
      state: abandonRound(state, now),
      call: { kind: 'end', text: 'This round ended after a day without activity.' },
    };
  if (!isTimed) return { state };
  if (now < amazon.storiesEndAt) return { state: seen };
  return {
    state: updateAmazonPart(seen, { isTimeAnnounced: true }),
    call: { kind: 'limit', text: describeStoryTime(state, now) },
  };
}

export const addStoryTime = (state: BehavioralRoundState, ms: number): BehavioralRoundState =>
  updateAmazonPart(state, { storiesEndAt: (state.amazon?.storiesEndAt ?? 0) + ms });

export function resumeStories(state: BehavioralRoundState, now: number): BehavioralRoundState {
  const pausedAt = state.amazon?.pausedAt;
  return pausedAt
    ? updateAmazonPart(addStoryTime(state, now - pausedAt), { pausedAt: undefined, lastSeenAt: now })
    : state;
}

/** @throws UserError if no time was lost. */
export function refundStoryTime(state: BehavioralRoundState, now: number): BehavioralRoundState {
  const downtimeMs = state.amazon?.downtimeMs;
  if (!downtimeMs) throw new UserError(NO_OUTAGE_TEXT);
  return updateAmazonPart(addStoryTime(state, downtimeMs), {
    downtimeMs: 0,
    isTimeAnnounced: undefined,
    lastSeenAt: now,
  });
}
