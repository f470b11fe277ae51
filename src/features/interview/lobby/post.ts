/** Posts and edits a lobby's card, and opens its thread. Call these under the lobby's lock. They are safe to repeat after a crash. */

import { joinWithAnd } from '@quorum/util';
import type { Messenger } from '../../../chat/adapter.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { buildMentionBlocks } from '../card/invitation.ts';
import { hashBlocks } from '../card/live-card.ts';
import type { InterviewServices } from '../services.ts';
import type { Lobby, LobbyCard } from '../store/lobbies.ts';
import { buildLobbyCard, formatLobbyTitle, loadPeople } from './card.ts';
import { isOpenStage } from './lifecycle.ts';

/** A card that can't be edited this many times in a row may have been deleted. */
const MAX_FAILED_EDITS = 3;

/** A confirmed post needs its key no more. On Slack, clearing a reply's would also erase the nonce that a retry looks for. */
const getKeyForEdit = ({ postCount }: LobbyCard) => (postCount ? '' : undefined);

/**
 * Brings the card up to date. If the bot may not post it, the lobby's `card` becomes null, and replies must carry it.
 *
 * @param invited The learners whom the card notifies when it is posted. By default, they are the interviewers.
 * @throws Error if a post fails for another reason. The next call finishes the work.
 */
export async function syncLobbyCard(
  lobby: Lobby,
  services: InterviewServices,
  invited = lobby.interviewers,
): Promise<void> {
  const { id, channelRef } = lobby;
  const messenger = services.messenger(channelRef.platform);
  if (!messenger || !lobby.card) return;
  let { card } = lobby;
  const save = (next: LobbyCard) => {
    card = next;
    return services.store.lobbies.update(id, { card });
  };
  const postCount = (card.postCount ?? 0) + 1;
  const dedupeKey = `lobby-${id}-${postCount}`;
  const found = card.isPosting && (await messenger.findByDedupeKey(channelRef, dedupeKey));
  if (found) await save({ prompt: card.prompt, postCount, message: found });

  const blocks = await buildLobbyCard(lobby, services);
  const contentHash = hashBlocks(blocks);
  const { message: shown } = card;
  if (shown) {
    if (card.contentHash === contentHash) return;
    const isEdited = await messenger.edit(shown, { blocks, dedupeKey: getKeyForEdit(card) }).then(
      () => true,
      () => false,
    );
    const failedEditCount = isEdited ? 0 : (card.failedEditCount ?? 0) + 1;
    await save({ ...card, failedEditCount, ...(isEdited && { contentHash }) });
    if (failedEditCount < MAX_FAILED_EDITS) return;
  }
  // Only a card with controls is worth replacing, and only if they are really gone.
  if (!isOpenStage(lobby)) return;
  if (shown && (await messenger.listActions?.(shown).catch(() => []))?.length) return;

  const mentions = await buildMentionBlocks(
    await loadPeople(lobby, services, [...invited]),
    channelRef,
    services,
  );
  await save({ ...card, isPosting: true });
  try {
    const message = await messenger.post(channelRef, { blocks: [...mentions, ...blocks], dedupeKey });
    await save({ prompt: card.prompt, postCount, message, contentHash });
  } catch (error) {
    if (!(await messenger.checkCanPost(channelRef))) throw error;
    await services.store.lobbies.update(id, { card: shown ? { ...card, isPosting: undefined } : null });
  }
}

/** Returns the card's thread, which is opened on first use. If the bot can't have one or write in it, this is the card's channel. */
export async function openLobbyThread(
  lobby: Lobby,
  messenger: Messenger,
  services: InterviewServices,
): Promise<ChannelRef> {
  const { id, card, channelRef, setup } = lobby;
  if (!card?.message) return channelRef;
  let { thread } = card;
  if (!thread) {
    const names = (await loadPeople(lobby, services)).slice(0, 2).map(({ name }) => name);
    const blocks = await buildLobbyCard(lobby, services);
    await messenger.edit(card.message, {
      blocks,
      dedupeKey: getKeyForEdit(card),
      thread: {
        title: names.length > 1 ? `Mock interview: ${joinWithAnd(names)}` : formatLobbyTitle(setup),
        firstMessage: [],
        async onOpened(opened) {
          // Whoever can read a message can read the thread under it.
          thread = opened.thread === channelRef.thread ? opened : { isPrivateThread: false, ...opened };
          await services.store.lobbies.update(id, {
            card: { ...card, thread, contentHash: hashBlocks(blocks) },
          });
        },
      },
    });
  }
  if (!thread) return channelRef;
  // The channel is no better if it lacks a permission too.
  return (await messenger.checkCanPost(thread)) && !(await messenger.checkCanPost(channelRef))
    ? channelRef
    : thread;
}
