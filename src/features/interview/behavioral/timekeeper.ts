/** Runs once a minute to call time on an Amazon round's stories, and to close the rounds that everyone has left. */

import type { Messenger } from '../../../chat/adapter.ts';
import { type MessageBlock, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { postOnce } from '../../../chat/post-once.ts';
import { settleAll } from '../../../lib/settle.ts';
import { syncCard } from '../card/live-card.ts';
import { createRoundCardSource } from '../card/round-card.ts';
import { concludeIfOver } from '../credit/conclude.ts';
import type { InterviewServices } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { endRound, formatThreadSubject, isHoldingThread, isRoundOver, updateAmazonPart } from './round.ts';
import { buildEndBlocks, describeStoryTime } from './views.ts';

export async function tickBehavioralRounds(services: InterviewServices): Promise<void> {
  const rounds = await services.store.behavioralRounds.listActive();
  await settleAll(rounds.map((round) => tickRound(round, services)));
}

async function tickRound(round: BehavioralRound, services: InterviewServices): Promise<void> {
  const { store, now } = services;
  const { id, state, channelRef, partner } = round;
  const messenger = services.messenger(channelRef.platform);
  if (!messenger) return;
  if (isRoundOver(state, now())) {
    await closeRound(id, services);
    if (partner || state.cardPosts) await syncCard(createRoundCardSource(id, services), services);
    // A pair's card has said it, and another interview may have taken the thread.
    if (partner || (await store.threads.getOwner(channelRef))?.subject !== formatThreadSubject(id)) return;
    const blocks = [text('This round ended after a day without activity.'), ...buildEndBlocks(round)];
    return announce(round, 'end', blocks, messenger);
  }
  // A card whose post failed has no message yet.
  if (partner && state.cardPosts?.live?.messageId === undefined)
    await syncCard(createRoundCardSource(id, services), services);
  // Nobody is cut off, and the design keeps all of its time.
  if (!state.amazon || now() < state.amazon.storiesEndAt || !isHoldingThread(state, now())) return;
  if (!state.amazon.isTimeAnnounced) {
    if (!partner) await announce(round, 'time', [text(describeStoryTime(state, now()))], messenger);
    await store.behavioralRounds.update(id, (stored) => ({
      state: updateAmazonPart(stored.state, { isTimeAnnounced: true }),
    }));
  }
  // A team's card says it. Later ticks repair a failed post.
  if (partner) await syncCard(createRoundCardSource(id, services), services);
}

async function announce(
  { id, channelRef }: BehavioralRound,
  key: string,
  blocks: MessageBlock[],
  messenger: Messenger,
) {
  // An assistant finds out in the result of its next call.
  if (PLATFORM_TRAITS[channelRef.platform].isReadByModel || (await messenger.checkCanPost(channelRef)))
    return;
  await postOnce(messenger, channelRef, { blocks, dedupeKey: `round-${id}-${key}` }, true);
}

/** Ends a round that no move has ended, and concludes it. It is safe to repeat. */
export const closeRound = (id: number, services: InterviewServices): Promise<void> =>
  services.store.transaction(async () => {
    const closed = await services.store.behavioralRounds.update(id, ({ state }) => ({
      state: state.isEnded ? state : { ...endRound(state), closedAt: services.now() },
    }));
    if (closed) await concludeIfOver(closed.round, services);
  });
