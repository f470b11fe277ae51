/** A lobby's card, and the thread under it. Deliver the card and open the thread only under the lobby's lock. */

import { UserError } from '../../../bot/command.ts';
import type { MessageKind } from '../../../bot/outbox.ts';
import { findPublishRefusal } from '../../../bot/publishing.ts';
import { MessageNotFoundError } from '../../../chat/adapter.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { hasClosedUnused, type Lobby, type LobbyCard } from '../rules/lobby.ts';
import { isOpenStage } from '../rules/lobby-rules.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { LOBBY_MESSAGES } from '../store/lobbies.ts';
import { buildClosedCard, buildLobbyCard, formatLobbyTitle, loadPeople } from '../views/lobby-card.ts';
import { buildMentionBlocks } from '../views/names.ts';

/** On Slack, clearing a reply's key would also erase the nonce that a retry looks for. */
const getKeyForEdit = ({ wasReply }: LobbyCard) => (wasReply ? undefined : '');

/** Its details are the learners whom the post notifies, or null for the interviewers. */
export const lobbyCard: MessageKind<InterviewServices, readonly number[] | null> = {
  name: LOBBY_MESSAGES.card,
  async render({ subject, messageId, attemptCount, details: invited }, services) {
    const { lobbies } = services.store;
    const lobby = await lobbies.get(Number(subject));
    // A lobby is erased with its candidate, whom the card may still name.
    if (!lobby) return { blocks: buildClosedCard(), isEditOnly: true, isFinal: true };
    const { id, card, channelRef, interviewers } = lobby;
    if (!card) return undefined;
    if (hasClosedUnused(lobby)) {
      // Slack keeps a placeholder for a deleted message that has replies.
      for (const news of card.news ?? []) await services.messenger(channelRef.platform)?.delete(news);
      return { blocks: [] };
    }
    const blocks = await buildLobbyCard(lobby, services);
    if (messageId !== null) return { blocks, edit: { dedupeKey: getKeyForEdit(card) } };
    // The request checked the first attempt.
    const isRefused =
      attemptCount > 1 &&
      lobby.setup.question &&
      (await findPublishRefusal(lobby.learner, channelRef, services));
    const people = await loadPeople(lobby, services, [...(invited ?? interviewers)]);
    return {
      blocks: [...(await buildMentionBlocks(people, channelRef, services)), ...blocks],
      // Only a card with controls is worth posting.
      isEditOnly: !isOpenStage(lobby) || Boolean(isRefused),
      onSent: (message) => lobbies.update(id, { card: { prompt: card.prompt, message } }),
    };
  },
  async onDeleted({ subject }, { store }) {
    const { id, card } = (await store.lobbies.get(Number(subject))) ?? {};
    if (id && card) await store.lobbies.update(id, { card: { prompt: card.prompt } });
  },
  // From here on, replies carry the card.
  onUndeliverable: ({ subject }, { store }) => store.lobbies.update(Number(subject), { card: null }),
};

export const createCannotPostError = (reason = 'This channel’s settings don’t allow me to post.') =>
  new UserError(
    `${reason} To hold an interview, use \`/mock start\` in a channel that I can post in, or in a direct message with me.`,
  );

/** @throws UserError if the bot can't post here, on a platform where nobody else would see its replies either. */
export async function assertCanHostInterview({ channelRef, messenger }: InterviewContext): Promise<void> {
  if (!PLATFORM_TRAITS[channelRef.platform].needsAccessToReply) return;
  const reason = await messenger(channelRef.platform)?.checkCanPost(channelRef);
  if (reason) throw createCannotPostError(reason);
}

/** Returns the card's thread, which is opened on first use. If the bot can't have one or write in it, this is the card's channel. */
export async function openLobbyThread(lobby: Lobby, services: InterviewServices): Promise<ChannelRef> {
  const { id, card, channelRef, setup, interviewers } = lobby;
  const messenger = services.messenger(channelRef.platform);
  if (!card?.message || !messenger) return channelRef;
  let { thread } = card;
  if (!thread) {
    // A thread keeps its title, so that names nobody who may erase their data, and no problem that may yet change.
    const title = setup.isMutual || interviewers.length > 0 ? 'Mock interview' : formatLobbyTitle(setup);
    const onOpened = async (opened: ChannelRef) => {
      // Whoever can read a message can read the thread under it.
      thread = opened.thread === channelRef.thread ? opened : { isPrivateThread: false, ...opened };
      await services.store.lobbies.update(id, { card: { ...card, thread } });
    };
    const blocks = await buildLobbyCard(lobby, services);
    await messenger
      .edit(card.message, {
        blocks,
        dedupeKey: getKeyForEdit(card),
        thread: { title, firstMessage: [], onOpened },
      })
      .catch((error: unknown) => {
        if (!(error instanceof MessageNotFoundError)) throw error;
      });
  }
  if (!thread) return channelRef;
  // The channel is no better if it lacks a permission too.
  return (await messenger.checkCanPost(thread)) && !(await messenger.checkCanPost(channelRef))
    ? channelRef
    : thread;
}
